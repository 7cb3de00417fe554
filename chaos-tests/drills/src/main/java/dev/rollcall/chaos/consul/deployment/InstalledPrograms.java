package dev.rollcall.chaos.consul.deployment;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.testkit.Programs;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The programs of {@code chaos-tests/programs}, and those that its {@code consul/install} provides.
 *
 * @param home the root of the source tree
 */
public record InstalledPrograms(Path home) {
  /** Returns a file or directory of {@code chaos-tests/programs}. */
  public Path source(String path) {
    return home.resolve("chaos-tests/programs").resolve(path).toAbsolutePath();
  }

  /** Returns the path of an installed program. */
  public String path(String name) {
    return source("consul/target/bin/" + name).toString();
  }

  /** Returns the program that the variable CONSUL names, or else Debian's Consul. */
  public Path consul() {
    String name = System.getenv().getOrDefault("CONSUL", "");
    Path file = Path.of(name.isEmpty() ? path("consul") : name);
    if (Files.isRegularFile(file) && Files.isExecutable(file)) {
      return file.toAbsolutePath();
    }
    return Programs.find(file.toString())
        .orElseThrow(() ->
            new ChaosFailure("%s is no program: set CONSUL to one, or unset it".formatted(file)));
  }
}
