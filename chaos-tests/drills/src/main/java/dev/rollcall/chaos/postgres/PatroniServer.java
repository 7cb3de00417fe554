package dev.rollcall.chaos.postgres;

import dev.rollcall.testkit.Programs;
import dev.rollcall.testkit.node.ChildProcess;
import dev.rollcall.testkit.node.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/** One PostgreSQL server with its Patroni. */
public final class PatroniServer implements AutoCloseable {
  /** The status of a request without a response. */
  public static final int NO_RESPONSE = 0;

  private final HttpClient http = HttpClient.newHttpClient();
  private final int restPort;
  private final Path data;
  private final ChildProcess process;

  /**
   * Starts the server without waiting for it.
   *
   * @param registry the settings of Patroni for the registry
   * @param times Patroni's {@code ttl}, {@code loop_wait} and {@code retry_timeout}, in YAML
   * @param parent a directory that this opens to all users, since PostgreSQL does not run as root
   */
  public PatroniServer(String name, String registry, String times, Path parent) throws IOException {
    Path directory = Files.createDirectories(parent.resolve("postgres"));
    Files.setPosixFilePermissions(parent, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    List<Integer> ports = FreePorts.choose(2);
    restPort = ports.get(0);
    data = directory.resolve(name);
    String settings =
        """
        scope: shop
        name: %1$s
        restapi: {listen: "127.0.0.1:%2$d", connect_address: "127.0.0.1:%2$d"}
        %3$s
        bootstrap:
          dcs: %8$s
          initdb: [{encoding: UTF8}, {locale: C}]
        postgresql:
          listen: 127.0.0.1:%4$d
          connect_address: 127.0.0.1:%4$d
          data_dir: %5$s
          bin_dir: %6$s
          pgpass: %5$s.pass
          authentication:
            replication: {username: replicator, password: secret}
            superuser: {username: postgres, password: secret}
          pg_hba: ["host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"]
          parameters: {unix_socket_directories: "%7$s"}
        """
            .formatted(name, restPort, registry, ports.get(1), data, postgres(), directory, times);
    Path file = Files.writeString(directory.resolve(name + ".yml"), settings);
    var command =
        List.of(
            "setpriv",
            "--reuid=postgres",
            "--regid=postgres",
            "--clear-groups",
            "patroni",
            file.toString());
    var program = new ProcessBuilder(command).directory(directory.toFile());
    process = ChildProcess.start(program, directory.resolve(name + ".log"));
  }

  /** Returns the directory of PostgreSQL's programs. The PATH may contain only links to them. */
  private static Path postgres() throws IOException {
    return Programs.find("postgres").orElseThrow().toRealPath().resolveSibling("");
  }

  /** Returns the process of Patroni. */
  public ChildProcess process() {
    return process;
  }

  public boolean isPrimary() {
    return status("/primary") == 200;
  }

  public boolean isReplica() {
    return status("/replica") == 200;
  }

  /** Returns the status with which Patroni answers a path, or {@link #NO_RESPONSE}. */
  public int status(String path) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + restPort + path))
            .timeout(Duration.ofSeconds(5))
            .build();
    try {
      return http.send(request, BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      return NO_RESPONSE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return NO_RESPONSE;
    }
  }

  /** Kills Patroni, and PostgreSQL, which would continue without it. */
  public void kill() {
    process.kill();
    Path file = data.resolve("postmaster.pid");
    try {
      String pid = Files.readAllLines(file).getFirst();
      ProcessHandle.of(Long.parseLong(pid.strip())).ifPresent(ProcessHandle::destroyForcibly);
      Files.delete(file); // the process id may be reused later
    } catch (NoSuchFileException e) {
      // PostgreSQL has stopped normally.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      process.stop(); // Patroni also stops its PostgreSQL
    }
    kill();
    http.shutdownNow();
  }
}
