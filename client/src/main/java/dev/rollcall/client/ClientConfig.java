package dev.rollcall.client;

import dev.rollcall.client.internal.transport.BoundedTime;
import dev.rollcall.client.internal.transport.NodeDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a client. Immutable.
 *
 * @param endpoints host:port of nodes; at least one unless {@code directory} lists nodes
 * @param directory finds further nodes, for example in DNS
 * @param namespace default namespace of names
 * @param callTimeout timeout of a blocking call with all its retries. With a short timeout, calls
 *     fail during elections; with a long one, callers wait
 * @param closeTimeout timeout of the deregistrations when the client is closed
 * @param discoverMembers whether to request the addresses of further nodes from the cluster
 * @param takeBack whether to register an instance again after another process has registered it
 * @param channels creates the connections to nodes
 * @param metrics receives all events
 * @param cacheDirectory directory for copies of caches; empty for no copies
 */
record ClientConfig(
    List<String> endpoints,
    NodeDirectory directory,
    String namespace,
    Duration callTimeout,
    Duration closeTimeout,
    boolean discoverMembers,
    boolean takeBack,
    ChannelFactory channels,
    ClientMetrics metrics,
    Optional<Path> cacheDirectory) {
  ClientConfig {
    endpoints = List.copyOf(endpoints);
    if (endpoints.isEmpty() && directory.equals(NodeDirectory.NONE)) {
      throw new IllegalArgumentException("endpoints must contain at least one host:port");
    }
    Rules.requireName("namespace", namespace);
    requirePositive("callTimeout", callTimeout);
    requirePositive("closeTimeout", closeTimeout);
    callTimeout = BoundedTime.of(callTimeout);
    closeTimeout = BoundedTime.of(closeTimeout);
  }

  private static void requirePositive(String what, Duration value) {
    if (value.isNegative() || value.isZero()) {
      throw new IllegalArgumentException(what + " must be positive, not " + value);
    }
  }
}
