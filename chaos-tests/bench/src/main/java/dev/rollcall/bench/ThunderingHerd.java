package dev.rollcall.bench;

import dev.rollcall.testkit.node.NodeProcess;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bin/bench herd}: thousands of Eureka clients register and fetch the registry at the same
 * time, from three nodes that have just started, as after an outage of the whole registry. No
 * request may fail other than with a retry delay, and the leader must not change.
 */
@Command(name = "herd", mixinStandardHelpOptions = true)
final class ThunderingHerd implements Callable<Integer> {
  private static final int NODES = 3;
  private static final long ARRIVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final String TERM = "rollcall_raft_term";

  @Option(names = "--clients", defaultValue = "2000", description = "${DEFAULT-VALUE}.")
  private int clients;

  @Option(names = "--rounds", defaultValue = "5", description = "${DEFAULT-VALUE}.")
  private int rounds;

  @Option(names = "--directory", defaultValue = "target/bench-data")
  private String directory;

  @Override
  public Integer call() throws InterruptedException {
    boolean isPassed = true;
    for (int round = 1; round <= rounds; round++) {
      isPassed &= run(round);
    }
    return isPassed ? 0 : 1;
  }

  private boolean run(int round) throws InterruptedException {
    try (var scratch = Scratch.below(directory)) {
      List<NodeProcess> nodes = Bench.startNodes(scratch.directory().toAbsolutePath(), NODES);
      try {
        return measure(round, nodes);
      } finally {
        nodes.forEach(NodeProcess::close);
      }
    }
  }

  private boolean measure(int round, List<NodeProcess> nodes) throws InterruptedException {
    List<Integer> ports = nodes.stream().map(NodeProcess::httpPort).toList();
    double term = nodes.getFirst().metric(TERM);
    long start = System.nanoTime();
    try (var fleet = new EurekaFleet(ports, clients, ARRIVAL_NANOS, PERIOD_NANOS, 0, round)) {
      fleet.awaitRegistered();
      double seconds = (System.nanoTime() - start) / 1e9;
      boolean isSameLeader = term == nodes.getFirst().metric(TERM);
      System.out.printf(
          Locale.ROOT,
          "%,d simultaneous clients with new nodes: all registered and fetched after %.1f s, %d"
              + " failed connections, %s%n",
          clients,
          seconds,
          fleet.failedConnections(),
          isSameLeader ? "same leader" : "leader CHANGED");
      return isSameLeader && fleet.failedConnections() == 0;
    }
  }
}
