package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.consul.deployment.Agent;
import dev.rollcall.chaos.consul.deployment.Deployment;
import dev.rollcall.chaos.consul.deployment.LocalHttp;
import dev.rollcall.testkit.node.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/** A simulated host: an agent, and programs that die with it. Thread-safe. */
final class Host implements AutoCloseable {
  private final String name;
  private final String address;
  private final Path directory;
  private final Agent agent;
  private final Deque<Runnable> kills = new ConcurrentLinkedDeque<>();
  private final Deque<Runnable> preparations = new ConcurrentLinkedDeque<>();
  private volatile boolean isAlive = true;

  /** Starts the agent of the host with this number. */
  Host(int number, Deployment servers, Path parent) throws IOException {
    name = "host" + number;
    address = "127.0.1." + number; // The servers have 127.0.0.1.
    directory = Files.createDirectories(parent.resolve(name));
    agent = servers.startAgent(name, address);
    kills.add(agent::close);
  }

  String name() {
    return name;
  }

  String address() {
    return address;
  }

  Path directory() {
    return directory;
  }

  /** Returns a client of the agent. */
  LocalHttp agent() {
    return agent.http();
  }

  int dnsPort() {
    return agent.dnsPort();
  }

  boolean isAlive() {
    return isAlive;
  }

  /** Writes a file in the host's directory, and returns its path. */
  String write(String file, String text) throws IOException {
    return Files.writeString(directory.resolve(file), text).toString();
  }

  /** Starts a program in the host's directory, with its output in {@code NAME.log}. */
  ChildProcess start(String logName, List<String> command) {
    var program = new ProcessBuilder(command).directory(directory.toFile());
    // The user's settings could lead a program to other servers than those of the drill.
    program.environment().keySet().retainAll(List.of("PATH"));
    program.environment().put("HOME", directory.toString());
    // Otherwise a library of Vault starts a D-Bus daemon, which outlives it.
    program.environment().put("DBUS_SESSION_BUS_ADDRESS", "disabled:");
    var process = ChildProcess.start(program, directory.resolve(logName + ".log"));
    onDeath(process::kill);
    return process;
  }

  /** Adds the action that kills a further program of this host. */
  void onDeath(Runnable kill) {
    kills.add(kill);
  }

  /** Adds an action that gives this host a role, so that its death has an effect. */
  void beforeDeath(Runnable preparation) {
    preparations.add(preparation);
  }

  void prepareDeath() {
    preparations.forEach(Runnable::run);
  }

  /** Kills the agent first, so that it reports nothing more, and then the programs. */
  @Override
  public void close() {
    isAlive = false;
    for (Runnable kill = kills.poll(); kill != null; kill = kills.poll()) {
      kill.run();
    }
  }
}
