package dev.rollcall.chaos.consul.deployment;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.testkit.node.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Three servers of Consul, with its default times. Not thread-safe. */
public final class ConsulDeployment implements Deployment {
  private static final int SERVERS = 3;
  private static final String LOOPBACK = "127.0.0.1";

  private final Launcher launcher;
  private final List<Integer> gossipPorts = Stream.generate(Ports::next).limit(SERVERS).toList();
  private final List<Integer> raftPorts = Stream.generate(Ports::next).limit(SERVERS).toList();
  private final List<Agent> servers = new ArrayList<>();

  /**
   * Starts Consul's program with the options that all its agents have.
   *
   * @param isRecent whether it knows the options of Consul 1.14
   */
  private record Launcher(Path program, Path directory, boolean isRecent) {
    static Launcher of(Path program, Path directory) throws IOException {
      Files.createDirectories(directory);
      var help = new ProcessBuilder(program.toString(), "agent", "-help");
      try (var process = ChildProcess.start(help, directory.resolve("help.log"))) {
        process.awaitExit();
        boolean isRecent = process.lines().stream().anyMatch(it -> it.contains("-grpc-tls-port"));
        return new Launcher(program, directory, isRecent);
      }
    }

    Agent start(String name, String address, int gossipPort, List<String> options) {
      int httpPort = Ports.next();
      int dnsPort = Ports.next();
      var command = new ArrayList<>(List.of(program.toString(), "agent", "-node=" + name));
      command.addAll(List.of("-bind=" + address, "-serf-lan-port=" + gossipPort));
      command.addAll(List.of("-http-port=" + httpPort, "-dns-port=" + dnsPort));
      command.addAll(List.of("-client=" + LOOPBACK, "-grpc-port=-1"));
      command.add("-hcl=disable_update_check = true");
      if (isRecent) {
        command.add("-grpc-tls-port=-1");
      }
      command.addAll(options);
      return new Agent(httpPort, dnsPort, command, directory.resolve(name + ".log"));
    }
  }

  /** Starts the servers, and waits for a leader. */
  public ConsulDeployment(Path program, Path directory) throws IOException {
    launcher = Launcher.of(program, directory);
    for (int i = 0; i < SERVERS; i++) {
      String name = "server" + i;
      List<String> options = memberOptions(name);
      options.addAll(List.of("-server", "-bootstrap-expect=" + SERVERS));
      options.add("-server-port=" + raftPorts.get(i));
      servers.add(launcher.start(name, LOOPBACK, gossipPorts.get(i), options));
    }
    awaitLeader();
  }

  /** Starts {@code consul agent -dev}, which is a server and the agent of a host at once. */
  public static Agent startAlone(Path program, Path directory, String host) throws IOException {
    var launcher = Launcher.of(program, directory);
    var options = new ArrayList<>(List.of("-dev", "-server-port=" + Ports.next()));
    options.add("-serf-wan-port=" + Ports.next());
    // Rollcall answers as a Consul without a service mesh and without coordinates.
    options.addAll(List.of("-hcl=connect { enabled = false }", "-hcl=disable_coordinates = true"));
    // Without a mesh, its gauges are NaN at first, and Consul fails to write any metrics as JSON.
    options.add("-hcl=telemetry { disable_hostname = true, prefix_filter = [\"-consul.mesh\"] }");
    if (launcher.isRecent) {
      // With streaming, Consul answers blocking queries with "X-Consul-KnownLeader: false" although
      // it has a leader.
      options.add("-hcl=use_streaming_backend = false");
    }
    return launcher.start(host, LOOPBACK, Ports.next(), options).awaitCatalog(host);
  }

  private List<String> memberOptions(String name) {
    var options = new ArrayList<String>();
    options.add("-data-dir=" + launcher.directory.resolve("data-" + name));
    options.addAll(List.of("-retry-interval=1s", "-serf-wan-port=-1"));
    gossipPorts.forEach(port -> options.add("-retry-join=%s:%d".formatted(LOOPBACK, port)));
    return options;
  }

  @Override
  public Agent startAgent(String host, String address) {
    return launcher.start(host, address, Ports.next(), memberOptions(host)).awaitCatalog(host);
  }

  @Override
  public void withLeaderKilled(Runnable action) {
    Agent leader = leader();
    leader.close();
    action.run();
    leader.restart();
    awaitLeader();
  }

  private Agent leader() {
    String address = servers.getFirst().http().retry("GET", "/v1/status/leader", "");
    for (int i = 0; i < SERVERS; i++) {
      if (address.contains(":" + raftPorts.get(i))) {
        return servers.get(i);
      }
    }
    throw new ChaosFailure("the leader of Consul is " + address);
  }

  @Override
  public void restartServers() {
    servers.forEach(server -> server.process().handle().destroyForcibly());
    servers.forEach(Agent::restart);
    awaitLeader();
  }

  private void awaitLeader() {
    for (int i = 0; i < SERVERS; i++) {
      servers.get(i).awaitCatalog("server" + i);
    }
  }

  @Override
  public void close() {
    servers.forEach(Agent::close);
  }
}
