package dev.rollcall.chaos.consul;

import dev.rollcall.chaos.consul.deployment.Agent;
import dev.rollcall.chaos.consul.deployment.LocalHttp;
import dev.rollcall.chaos.consul.deployment.RollcallDeployment;
import dev.rollcall.chaos.process.NodeCluster;
import java.io.IOException;
import java.nio.file.Path;

/** Three nodes, and an agent with Consul's interface. Not thread-safe. */
final class ConsulTestbed implements AutoCloseable {
  private final RollcallDeployment nodes;
  private final Agent agent;

  /** Starts all processes, and waits until they are ready. */
  ConsulTestbed(Path home, Path directory) throws IOException {
    nodes = new RollcallDeployment(home, directory, 3);
    agent = nodes.startAgent("host1", "127.0.0.1");
  }

  NodeCluster cluster() {
    return nodes.cluster();
  }

  /** Returns the port of the agent. */
  int port() {
    return agent.http().port();
  }

  /** Returns a client of the agent. */
  LocalHttp http() {
    return agent.http();
  }

  /** Kills the agent with SIGKILL, and starts it again. */
  void restartAgent() {
    agent.restart();
    agent.awaitLeader();
  }

  @Override
  public void close() {
    agent.close();
    nodes.close();
  }
}
