package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.consul.deployment.ConsulDeployment;
import dev.rollcall.chaos.consul.deployment.Deployment;
import dev.rollcall.chaos.consul.deployment.InstalledPrograms;
import dev.rollcall.chaos.consul.deployment.RollcallDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;

/** Runs the programs with Consul and with Rollcall at the same time, and so under equal load. */
public final class SideBySide {
  static final String CONSUL = "Consul";
  static final String ROLLCALL = "Rollcall";

  private final List<Program> programs;
  private final InstalledPrograms installed;
  private final Path consul;
  private final Consumer<String> progress;

  /** The programs start when the servers and agents of both products run. */
  private final Phaser started = new Phaser(2);

  private SideBySide(
      List<Program> programs, InstalledPrograms installed, Consumer<String> progress) {
    this.programs = programs;
    this.installed = installed;
    this.progress = progress;
    consul = installed.consul();
  }

  /** Runs all stages, and returns what the programs have shown. */
  public static Table run(
      List<Program> programs,
      InstalledPrograms installed,
      Path directory,
      Consumer<String> progress)
      throws IOException {
    // PostgreSQL runs as another user.
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    var both = new SideBySide(programs, installed, progress);
    var results = Tasks.map(List.of(CONSUL, ROLLCALL), product -> both.runWith(product, directory));
    return new Table(results.getFirst(), results.getLast());
  }

  private Map<String, List<Cell>> runWith(String product, Path parent) throws IOException {
    Path directory = parent.resolve(product.toLowerCase(Locale.ROOT));
    Consumer<String> events = event -> progress.accept(product + ": " + event);
    try (Deployment servers =
            product.equals(CONSUL)
                ? new ConsulDeployment(consul, directory)
                : new RollcallDeployment(installed.home(), directory, 3);
        var host1 = new Host(1, servers, directory);
        var host2 = new Host(2, servers, directory);
        var run = new Run(servers, new Site(host1, host2, installed), events)) {
      started.arriveAndAwaitAdvance();
      events.accept("the programs start");
      return run.run(programs);
    } finally {
      started.forceTermination(); // After a failure, the other product must not wait for this one.
    }
  }
}
