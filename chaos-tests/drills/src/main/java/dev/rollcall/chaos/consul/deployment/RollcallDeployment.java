package dev.rollcall.chaos.consul.deployment;

import dev.rollcall.chaos.process.LeaderFault;
import dev.rollcall.chaos.process.NodeCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Nodes of Rollcall. Not thread-safe. */
public final class RollcallDeployment implements Deployment {
  private final Path home;
  private final Path directory;
  private final NodeCluster cluster;

  /**
   * Starts the nodes, and waits for a leader.
   *
   * @param home the root of the source tree
   */
  public RollcallDeployment(Path home, Path directory, int nodes) throws IOException {
    this.home = home;
    this.directory = directory;
    cluster = NodeCluster.direct(directory, nodes);
    cluster.startAll();
    awaitLeader();
  }

  public NodeCluster cluster() {
    return cluster;
  }

  @Override
  public Agent startAgent(String host, String address) {
    int httpPort = Ports.next();
    int dnsPort = Ports.next();
    var command =
        List.of(
            home.resolve("bin/rollcall-agent").toString(),
            "--endpoints=" + ofAllNodes(cluster::endpoint),
            "--http-nodes=" + ofAllNodes(cluster::httpAddress),
            "--consul-listen=127.0.0.1:" + httpPort,
            "--dns-listen=127.0.0.1:" + dnsPort,
            "--host-name=" + host,
            "--host-address=" + address,
            "--listen=none",
            "--engine=none",
            "--state-dir=" + directory.resolve("agent-" + host));
    return new Agent(httpPort, dnsPort, command, directory.resolve("agent-" + host + ".log"))
        .awaitLeader();
  }

  private String ofAllNodes(Function<Integer, String> address) {
    return cluster.nodes().stream().map(address).collect(Collectors.joining(","));
  }

  @Override
  public void withLeaderKilled(Runnable action) {
    LeaderFault.KILLED.during(cluster, action);
  }

  @Override
  public void restartServers() {
    cluster.killAll();
    cluster.nodes().forEach(cluster::restart);
    awaitLeader();
  }

  private void awaitLeader() {
    cluster.awaitServing();
    cluster.awaitLeader(cluster.nodes());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
