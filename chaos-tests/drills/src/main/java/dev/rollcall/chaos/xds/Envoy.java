package dev.rollcall.chaos.xds;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.testkit.node.ChildProcess;
import dev.rollcall.testkit.node.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An Envoy process and its statistics. Thread-safe. */
final class Envoy implements AutoCloseable {
  /** The place where {@code bin/prepare envoy} installs it, in the source tree. */
  private static final String INSTALLED = "chaos-tests/programs/envoy/target/envoy/_bin/envoy";

  private static final int TIMEOUT_MILLIS = 60_000;

  private final ChildProcess process;
  private final int adminPort = FreePorts.choose(1).getFirst();

  /** Starts an Envoy with a configuration in YAML or JSON; does not wait for it. */
  Envoy(XdsTestbed testbed, String name, String config) {
    String admin =
        "admin: {address: {socket_address: {address: 127.0.0.1, port_value: %d}}}"
            .formatted(adminPort);
    var command =
        List.of(
            program(testbed.home()),
            "--config-path",
            testbed.write(name + ".yaml", config).toString(),
            "--config-yaml",
            admin,
            "--disable-hot-restart",
            "--concurrency",
            "1");
    process = ChildProcess.start(new ProcessBuilder(command), testbed.newFile(name + ".log"));
  }

  /**
   * Returns the program: the one that {@code ENVOY} names, or else the installed one.
   *
   * @throws ChaosFailure if there is none
   */
  static String program(Path home) {
    String named = System.getenv().getOrDefault("ENVOY", "");
    if (named.isEmpty() && !Files.isExecutable(home.resolve(INSTALLED))) {
      throw new ChaosFailure("needs Envoy: run 'bin/prepare envoy', or name a program in ENVOY");
    }
    return named.isEmpty() ? home.resolve(INSTALLED).toString() : named;
  }

  /** Waits until it has its configuration, and serves requests. */
  void awaitReady() {
    process.awaitOutput("starting main dispatch loop");
    Polling.await("Envoy to start", () -> count("^listener_manager.workers_started$") > 0);
  }

  /** Returns the sum of the counters and gauges in whose names this expression is found. */
  long count(String names) {
    process.requireAlive();
    String url =
        "http://127.0.0.1:%d/stats?filter=%s".formatted(adminPort, URLEncoder.encode(names, UTF_8));
    try {
      URLConnection connection = URI.create(url).toURL().openConnection();
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try (InputStream page = connection.getInputStream()) {
        return new String(page.readAllBytes(), UTF_8)
            .lines()
            .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
            .sum();
      }
    } catch (IOException e) {
      throw new ChaosFailure("Envoy does not return its statistics: " + e, e);
    }
  }

  /** Throws if it has rejected an update, or has waited in vain for a resource. */
  void requireUpdatesAccepted() {
    long rejected = count("\\.update_rejected$");
    long missed = count("\\.init_fetch_timeout$");
    if (rejected + missed > 0) {
      throw new ChaosFailure(
          "Envoy rejected %d updates, and waited in vain for %d: %s"
              .formatted(rejected, missed, process.summary()));
    }
  }

  /** Stops the process with SIGSTOP. */
  void pause() {
    process.pause();
  }

  void resume() {
    process.resume();
  }

  @Override
  public void close() {
    process.close();
  }
}
