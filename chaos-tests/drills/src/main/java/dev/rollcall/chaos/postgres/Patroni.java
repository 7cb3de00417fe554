package dev.rollcall.chaos.postgres;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.process.LeaderFault;
import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.chaos.process.Timing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Two PostgreSQL servers under Patroni, which stores its leader in the registry. Not thread-safe.
 */
public final class Patroni implements AutoCloseable {
  /** The required programs. */
  public static final List<String> PROGRAMS = List.of("patroni", "postgres", "setpriv");

  private static final String TIMES = "{ttl: 30, loop_wait: 10, retry_timeout: 10}";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Longer than the lease of the primary. */
  private static final Duration OBSERVED = Duration.ofSeconds(35);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final List<PatroniServer> servers = new ArrayList<>();

  /**
   * Starts the servers, and waits for a primary.
   *
   * @param registry the settings of Patroni for the registry
   */
  public Patroni(String registry, Path parent) throws IOException {
    for (int i = 0; i < 2; i++) {
      servers.add(new PatroniServer("pg" + i, registry, TIMES, parent));
    }
    awaitPrimary(servers);
    awaitReplica();
  }

  private PatroniServer awaitPrimary(List<PatroniServer> candidates) {
    long start = System.nanoTime();
    while (Timing.since(start).compareTo(TIMEOUT) < 0) {
      Optional<PatroniServer> primary =
          candidates.stream().filter(PatroniServer::isPrimary).findFirst();
      if (primary.isPresent()) {
        return primary.get();
      }
      candidates.forEach(server -> server.process().requireAlive());
      Timing.pass(POLL_INTERVAL);
    }
    throw new ChaosFailure("no PostgreSQL server has become the primary; " + outputOf(candidates));
  }

  private static String outputOf(List<PatroniServer> servers) {
    return servers.stream()
        .map(server -> server.process().summary())
        .collect(Collectors.joining("; "));
  }

  private void awaitReplica() {
    long start = System.nanoTime();
    while (servers.stream().noneMatch(PatroniServer::isReplica)) {
      if (Timing.since(start).compareTo(TIMEOUT) > 0) {
        throw new ChaosFailure("no PostgreSQL server follows the primary; " + outputOf(servers));
      }
      servers.forEach(server -> server.process().requireAlive());
      Timing.pass(POLL_INTERVAL);
    }
  }

  /**
   * Kills and pauses the leader of the registry and restarts all nodes, during which the primary
   * must not change; then kills the primary.
   *
   * @param progress receives each successful step
   */
  public void checkFailover(NodeCluster cluster, Consumer<String> progress) {
    progress.accept("PostgreSQL has a primary and a replica");
    for (LeaderFault fault : LeaderFault.values()) {
      requireSamePrimary(fault.title(), () -> fault.during(cluster, () -> {}), progress);
    }
    requireSamePrimary(
        "all nodes restart",
        () -> {
          cluster.killAll();
          cluster.nodes().forEach(cluster::restart);
          cluster.awaitServing();
        },
        progress);
    progress.accept("the primary was killed: new primary after " + Timing.seconds(killPrimary()));
  }

  private void requireSamePrimary(String event, Runnable fault, Consumer<String> progress) {
    PatroniServer primary = awaitPrimary(servers);
    fault.run();
    long start = System.nanoTime();
    while (Timing.since(start).compareTo(OBSERVED) < 0) {
      if (!primary.isPrimary()) {
        throw new ChaosFailure("the primary has changed: " + event);
      }
      Timing.pass(POLL_INTERVAL);
    }
    progress.accept("the primary has not changed: " + event);
  }

  /**
   * Kills the primary with its Patroni.
   *
   * @return the time without a primary
   */
  private Duration killPrimary() {
    PatroniServer primary = awaitPrimary(servers);
    long start = System.nanoTime();
    primary.kill();
    awaitPrimary(servers.stream().filter(it -> !it.equals(primary)).toList());
    return Timing.since(start);
  }

  @Override
  public void close() {
    servers.forEach(PatroniServer::close);
  }
}
