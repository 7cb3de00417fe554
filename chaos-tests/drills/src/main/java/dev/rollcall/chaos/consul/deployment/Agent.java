package dev.rollcall.chaos.consul.deployment;

import dev.rollcall.testkit.node.ChildProcess;
import java.nio.file.Path;
import java.util.List;

/**
 * A process that serves Consul's interface: an agent of Rollcall, or an agent of Consul, which may
 * also be a server. Only one thread starts and kills it.
 */
public final class Agent implements AutoCloseable {
  private final LocalHttp http;
  private final int dnsPort;
  private final List<String> command;
  private final Path output;
  private ChildProcess process;

  /** Starts the process without waiting for it. */
  Agent(int httpPort, int dnsPort, List<String> command, Path output) {
    http = new LocalHttp(httpPort);
    this.dnsPort = dnsPort;
    this.command = List.copyOf(command);
    this.output = output;
    process = ChildProcess.start(new ProcessBuilder(command), output);
  }

  public LocalHttp http() {
    return http;
  }

  public int dnsPort() {
    return dnsPort;
  }

  ChildProcess process() {
    return process;
  }

  /** Kills the process if it runs, and starts it again without waiting for it. */
  public void restart() {
    process.kill();
    process = ChildProcess.start(new ProcessBuilder(command), output);
  }

  /** Waits until the process reaches servers that have a leader. */
  public Agent awaitLeader() {
    return awaitCatalog("");
  }

  /** Waits until the servers have a leader, and their list of hosts contains this text. */
  Agent awaitCatalog(String text) {
    process.await(
        () -> http.answers("/v1/catalog/nodes?consistent", text), "reach servers with a leader");
    return this;
  }

  /** Kills the process with SIGKILL. */
  @Override
  public void close() {
    process.kill();
  }
}
