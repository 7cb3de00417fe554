package dev.rollcall.chaos.consul.deployment;

/** The running servers of Consul or of Rollcall. */
public interface Deployment extends AutoCloseable {
  /**
   * Starts the agent of a host, and waits until it reaches the servers. The caller closes it.
   *
   * @param address the host's address, on loopback
   */
  Agent startAgent(String host, String address);

  /** Kills the leader, runs the action, and starts that server again. */
  void withLeaderKilled(Runnable action);

  /** Kills all servers at the same time, starts them again, and waits for a leader. */
  void restartServers();

  @Override
  void close();
}
