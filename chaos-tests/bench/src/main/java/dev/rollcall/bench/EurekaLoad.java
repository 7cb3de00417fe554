package dev.rollcall.bench;

import dev.rollcall.testkit.load.KeptConnection;
import dev.rollcall.testkit.node.ChildProcess;
import dev.rollcall.testkit.node.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bin/bench eureka}: compares the CPU cost of a fleet of Eureka clients for three nodes with
 * that of an equal fleet for a single Spring Eureka server. Both run at the same time, since the
 * speed of the machine varies.
 */
@Command(name = "eureka", mixinStandardHelpOptions = true)
final class EurekaLoad implements Callable<Integer> {
  private static final int NODES = 3;
  private static final int ARRIVAL_PERIODS = 20;

  @Option(names = "--clients", defaultValue = "1000", description = "${DEFAULT-VALUE}.")
  private int clients;

  @Option(
      names = "--period",
      defaultValue = "3",
      description =
          "Seconds between two heartbeats of a client; ${DEFAULT-VALUE}. Eureka's default"
              + " is 30.")
  private int periodSeconds;

  @Option(
      names = "--changes",
      defaultValue = "1",
      description = "Repeated registrations of all clients per second; ${DEFAULT-VALUE}.")
  private double changes;

  @Option(
      names = "--warm-up",
      defaultValue = "100",
      description = {
        "Warm-up seconds, with four times as many heartbeats; ${DEFAULT-VALUE}. Without a warm-up,",
        "the result would mostly show the cost of Java's JIT compilers."
      })
  private int warmUpSeconds;

  @Option(
      names = "--settle",
      defaultValue = "200",
      description = {
        "Seconds before the measurement; ${DEFAULT-VALUE}. Deltas cover the last 180 s,",
        "so until then they contain the registrations of all clients."
      })
  private int settleSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description = "Length of the measurement; ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(
      names = "--idle",
      defaultValue = "3000",
      description = "Connections opened at the end, with one request each; ${DEFAULT-VALUE}.")
  private int idle;

  @Option(names = "--seed", defaultValue = "7")
  private long seed;

  @Option(names = "--directory", defaultValue = "target/bench-data")
  private String directory;

  /** The server processes. */
  private record Servers(String name, List<Integer> ports, List<ChildProcess> processes) {
    Duration cpu() {
      return processes.stream().map(ChildProcess::cpu).reduce(Duration.ZERO, Duration::plus);
    }

    long residentBytes() {
      return processes.stream().mapToLong(ChildProcess::residentBytes).sum();
    }
  }

  /** Servers with their clients, and the counts at the start of the measurement. */
  private final class Side implements AutoCloseable {
    private final Servers servers;
    private final EurekaFleet fleet;
    private Duration cpuBefore = Duration.ZERO;
    private EurekaFleet.Counts before = new EurekaFleet.Counts(0, 0, 0, 0, 0);

    Side(Servers servers) {
      this.servers = servers;
      // The benchmark "herd" measures simultaneous starts.
      long arrivalNanos = ARRIVAL_PERIODS * periodNanos();
      fleet = new EurekaFleet(servers.ports(), clients, arrivalNanos, periodNanos(), changes, seed);
    }

    void begin() {
      cpuBefore = servers.cpu();
      before = fleet.counts();
    }

    /** Prints the results since the start; returns the CPU seconds. */
    double end() throws IOException {
      double cpu = servers.cpu().minus(cpuBefore).toNanos() / 1e9;
      EurekaFleet.Counts counts = fleet.counts().minus(before);
      var hashes = new ArrayList<String>();
      for (int port : servers.ports()) {
        hashes.add(EurekaFleet.hash(port));
      }
      System.out.printf(
          Locale.ROOT,
          "%s: %.2f s of CPU, %.0f us per request; %,d heartbeats, %,d fetches, %,d changes, %,d"
              + " KiB of responses; %,d error responses, %d failed connections; %,d MiB resident;"
              + " final hashes %s%n",
          servers.name(),
          cpu,
          cpu * 1e6 / counts.requests(),
          counts.heartbeats(),
          counts.fetches(),
          counts.changes(),
          counts.bytes() >> 10,
          counts.errorResponses(),
          fleet.failedConnections(),
          servers.residentBytes() >> 20,
          String.join(" ", hashes));
      return cpu;
    }

    @Override
    public void close() {
      fleet.close();
    }
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    System.out.printf(
        "%,d clients, each with a heartbeat and a delta every %d s, %.1f changes per second, seed"
            + " %d; %d s measured after %d s%n",
        clients, periodSeconds, changes, seed, seconds, warmUpSeconds + settleSeconds);
    try (var scratch = Scratch.below(directory)) {
      List<NodeProcess> nodes = Bench.startNodes(scratch.directory().toAbsolutePath(), NODES);
      try (var spring = SpringEureka.start(scratch.directory().toAbsolutePath())) {
        compare(
            new Servers(
                "three Rollcall nodes",
                nodes.stream().map(NodeProcess::httpPort).toList(),
                nodes.stream().map(NodeProcess::process).toList()),
            new Servers(
                "one Spring Eureka server", List.of(spring.port()), List.of(spring.process())));
      } finally {
        nodes.forEach(NodeProcess::close);
      }
    }
    return 0;
  }

  private void compare(Servers rollcall, Servers spring) throws InterruptedException, IOException {
    try (var rollcallSide = new Side(rollcall);
        var springSide = new Side(spring)) {
      var sides = List.of(rollcallSide, springSide);
      for (Side side : sides) {
        side.fleet.awaitRegistered();
      }
      sides.forEach(side -> side.fleet.setPeriod(periodNanos() / 4));
      pause(warmUpSeconds);
      sides.forEach(side -> side.fleet.setPeriod(periodNanos()));
      pause(settleSeconds);
      sides.forEach(Side::begin);
      pause(seconds);
      double ratio = rollcallSide.end() / springSide.end();
      System.out.printf(
          Locale.ROOT, "CPU of three nodes / CPU of one Spring server: %.2f (goal: 0.25)%n", ratio);
      measureIdle(rollcall);
      measureIdle(spring);
    }
  }

  private long periodNanos() {
    return TimeUnit.SECONDS.toNanos(periodSeconds);
  }

  /** Measures the cost of an idle connection. */
  private void measureIdle(Servers servers) throws IOException {
    if (idle == 0) {
      return;
    }
    var kept = new ArrayList<KeptConnection>();
    try {
      long before = servers.residentBytes();
      for (int i = 0; i < idle; i++) {
        var connection = new KeptConnection(servers.ports().get(i % servers.ports().size()));
        connection.send("GET", "/eureka/apps/nobody");
        kept.add(connection);
      }
      System.out.printf(
          "%s: %,d additional idle connections: %.1f KiB resident each%n",
          servers.name(), idle, (servers.residentBytes() - before) / 1024.0 / idle);
    } finally {
      for (KeptConnection connection : kept) {
        connection.close();
      }
    }
  }

  private static void pause(int seconds) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }
}
