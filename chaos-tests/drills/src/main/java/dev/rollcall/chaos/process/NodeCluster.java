package dev.rollcall.chaos.process;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.clients.Cluster;
import dev.rollcall.client.NodeStatus;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.backup.BackupCommands;
import dev.rollcall.server.config.ConfigReader;
import dev.rollcall.server.config.Invocation;
import dev.rollcall.store.command.Features;
import dev.rollcall.testkit.node.NodeProcess;
import dev.rollcall.testkit.node.NodeProgram;
import dev.rollcall.testkit.node.ProcessFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A cluster of {@link WriteBackNode}s on loopback, numbered from 0, each with a directory and an
 * output file below one directory. A restarted node uses its existing files.
 *
 * <p>Methods that wait poll the nodes until the condition is true, or throw a {@link ChaosFailure}
 * after a timeout. Not thread-safe, except {@link #close}, {@link #endpoint} and the methods that
 * create clients.
 */
public final class NodeCluster extends Cluster {
  /** A small segment size, so that log files are created and deleted often. */
  private static final String LOG_SEGMENT_SIZE = "--log-segment-size=4MiB";

  private static final NodeProgram PROGRAM =
      NodeProgram.onClassPath(
          WriteBackNode.class.getName(), "-Xms64m", "-Xmx384m", "-XX:+UseSerialGC");

  private final List<NodeProcess> processes;
  private final List<Integer> initialMembers;
  private final Optional<Network> network;
  private final Map<Integer, Duration> wallClocks = new HashMap<>();
  private List<String> settings = List.of();
  private NodeProgram program = PROGRAM;

  private NodeCluster(List<NodeProcess> nodes, int initialCount, boolean hasNetwork)
      throws IOException {
    processes = nodes;
    initialMembers = IntStream.range(0, initialCount).boxed().toList();
    network =
        hasNetwork
            ? Optional.of(new Network(processes.stream().map(NodeProcess::peerPort).toList()))
            : Optional.empty();
    createObservers();
  }

  /** Creates nodes that are connected directly; none is started. */
  public static NodeCluster direct(Path directory, int nodes) throws IOException {
    return withSpares(directory, nodes, 0);
  }

  /**
   * Creates nodes with a common host name: their endpoints have the same port at different
   * addresses.
   */
  public static NodeCluster ofOneName(Path directory, int nodes) throws IOException {
    return new NodeCluster(
        NodeProcess.ofOneName(Files.createDirectories(directory), nodes), nodes, false);
  }

  /**
   * Creates nodes that are connected directly; none is started. The first ones form the cluster,
   * and the others can only {@linkplain #startJoining join} it.
   */
  public static NodeCluster withSpares(Path directory, int initialMembers, int spares)
      throws IOException {
    return new NodeCluster(below(directory, initialMembers + spares), initialMembers, false);
  }

  /** Creates nodes with a simulated {@link #network}; none is started. */
  public static NodeCluster withNetwork(Path directory, int nodes) throws IOException {
    return withNetwork(directory, nodes, 0);
  }

  /**
   * Creates nodes with a simulated {@link #network}, including spare nodes that can only
   * {@linkplain #startJoining join}; none is started.
   */
  public static NodeCluster withNetwork(Path directory, int initialMembers, int spares)
      throws IOException {
    return new NodeCluster(below(directory, initialMembers + spares), initialMembers, true);
  }

  private static List<NodeProcess> below(Path directory, int nodes) throws IOException {
    return NodeProcess.below(Files.createDirectories(directory), nodes);
  }

  /** Sets additional flags for nodes that are started from now on; replaces earlier ones. */
  public void configure(List<String> flags) {
    settings = List.copyOf(flags);
  }

  /** Sets the program of nodes that are started from now on. */
  void run(NodeProgram other) {
    program = other;
  }

  /**
   * Starts nodes from now on by a command that executes its arguments, such as {@code setpriv}.
   *
   * @param classPath a copy of the class path of this process
   */
  public void runBy(List<String> starter, String classPath) {
    var command = new ArrayList<>(starter);
    command.addAll(program.command());
    command.set(command.indexOf("-cp") + 1, classPath);
    program = new NodeProgram(command, program.environment());
  }

  /** Creates the first administrator's token in this file. */
  public void initAccess(Path tokenFile) throws IOException {
    try (var client = client(List.of(0), TIMEOUT)) {
      String key = Files.readString(dataDirectory(0).resolve("access.key"));
      client.access().init(endpoint(0), key).writeTo(tokenFile);
    }
  }

  @Override
  public int size() {
    return processes.size();
  }

  /** Returns the network between the nodes. */
  public Network network() {
    return network.orElseThrow();
  }

  @Override
  public String endpoint(int node) {
    return processes.get(node).clientAddress();
  }

  /** Returns the address of a node for its peers, as host:port. */
  public String peerAddress(int node) {
    return processes.get(node).peerAddress();
  }

  /** Returns the address of a node for HTTP, as host:port. */
  public String httpAddress(int node) {
    return processes.get(node).httpAddress();
  }

  /** Starts an initial member of the cluster; does not wait for it. */
  public void start(int node) {
    start(node, program);
  }

  /**
   * Starts a node with the flags of its last start, or as an initial member; does not wait for it.
   */
  public void restart(int node) {
    NodeProcess process = processes.get(node);
    if (process.wasStarted()) {
      wallClocks.remove(node);
      process.restart();
    } else {
      start(node);
    }
  }

  /**
   * Starts an initial member of the cluster with another program, of another version for example.
   */
  void start(int node, NodeProgram program) {
    start(node, program, NodeProcess.members(initialMembers.stream().map(processes::get).toList()));
  }

  /** Starts a node that will join the cluster; does not wait for it. */
  public void startJoining(int node, int contact) {
    start(node, program, "--join=" + peerAddress(contact));
  }

  /** Starts a new node, and adds it to the cluster. */
  public void addMember(int node, int contact) {
    startJoining(node, contact);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        observer(contact).membership().add(peerAddress(node));
        awaitServing();
        return;
      } catch (RegistryException e) {
        // A new node may not be reachable yet. Repeating the request is safe.
        boolean isTemporary =
            e instanceof RegistryException.Indeterminate || e.reason() == Reason.MEMBER_UNREACHABLE;
        if (!isTemporary || System.nanoTime() - deadline > 0) {
          throw new ChaosFailure(
              "node %d could not be added: %s".formatted(node, e.getMessage()), e);
        }
      }
    }
  }

  /**
   * Restores a backup on a stopped node without files, with {@code registryd snapshot restore}: the
   * node becomes the only member of a new history.
   *
   * @return the output of the command
   */
  public String restore(int node, Path backup) {
    var arguments = new ArrayList<>(List.of("snapshot", "restore", backup.toString()));
    arguments.addAll(processes.get(node).flags());
    arguments.add(LOG_SEGMENT_SIZE);
    Invocation invocation = ConfigReader.read(arguments, Map.of());
    return BackupCommands.run(
        (Invocation.RestoreSnapshot) invocation,
        Features.CURRENT,
        new SecureRandom(),
        Clock.SYSTEM);
  }

  private void start(int node, NodeProgram program, String membership) {
    NodeProgram linked =
        network
            .map(peerNetwork -> program.with(WriteBackNode.LINKS, links(peerNetwork, node)))
            .orElse(program);
    var flags = new ArrayList<>(List.of(LOG_SEGMENT_SIZE, membership));
    flags.addAll(settings);
    wallClocks.remove(node);
    processes.get(node).start(linked, flags);
  }

  /** Starts all initial members of the cluster; does not wait for them. */
  public void startAll() {
    initialMembers.forEach(this::start);
  }

  /** Waits until all started nodes serve. */
  public void awaitServing() {
    awaitAll(NodeProcess::awaitServing);
  }

  /** Waits until every running node has printed this text since its start. */
  void awaitOutput(String text) {
    awaitAll(node -> node.process().awaitOutput(text));
  }

  /** Waits until every node responds to a linearizable read, and so has caught up. */
  void awaitResponses() {
    nodes().forEach(this::awaitResponse);
  }

  /** Waits until every started node is ready, and so has caught up. */
  void awaitReady() {
    awaitAll(NodeProcess::awaitReady);
  }

  /** Waits until a started node is ready. */
  void awaitReady(int node) {
    await(processes.get(node), NodeProcess::awaitReady);
  }

  /** Kills all running nodes at the same time with SIGKILL. */
  public void killAll() {
    List<NodeProcess> killed = processes.stream().filter(NodeProcess::isStarted).toList();
    killed.forEach(node -> node.process().handle().destroyForcibly());
    killed.forEach(NodeProcess::close);
  }

  /** Kills all running nodes with SIGKILL, and deletes their files. */
  public void destroyAll() throws IOException {
    killAll();
    for (int node : nodes()) {
      destroy(node);
    }
  }

  /** Deletes the files of a node that does not run. */
  public void destroy(int node) throws IOException {
    if (Files.exists(dataDirectory(node))) {
      Scratch.delete(dataDirectory(node));
    }
  }

  /** Kills one node with SIGKILL. */
  public void kill(int node) {
    running(node).close();
  }

  /** Stops a node with SIGTERM, and waits for its end; returns its exit code. */
  public int terminate(int node) {
    return running(node).stop();
  }

  /** Waits for a node that stops by itself; returns its exit code. */
  public int awaitEnd(int node) {
    try {
      return processes.get(node).awaitExit();
    } catch (ProcessFailure e) {
      throw new ChaosFailure("node " + node + ": " + e.getMessage(), e);
    }
  }

  /** Stops a node with SIGSTOP. */
  public void pause(int node) {
    running(node).process().pause();
  }

  /** Resumes a stopped node with SIGCONT. */
  public void resume(int node) {
    running(node).process().resume();
  }

  /** Throws when a node is not running. */
  void requireRunning(int node) {
    var unused = running(node);
  }

  /** Returns the process id of a node. */
  public long pid(int node) {
    return running(node).process().handle().pid();
  }

  /** Sets the difference between a node's wall clock and the true time; reset by a restart. */
  public void setWallClock(int node, Duration offset) {
    long before = wallClocks.getOrDefault(node, Duration.ZERO).toMillis();
    wallClocks.put(node, offset);
    if (processes.get(node).isRunning()) {
      setClock(node, new ClockJump(0, offset.toMillis() - before));
    }
  }

  /** Moves both clocks of a node forward or back. */
  public void jumpClocks(int node, Duration by) {
    setClock(node, new ClockJump(by.toNanos(), by.toMillis()));
  }

  private void setClock(int node, ClockJump jump) {
    running(node).process().sendLine(jump.encode());
  }

  /** Makes each force of a node's log take this much longer; reset by a restart. */
  public void delayForces(int node, Duration delay) {
    running(node).process().sendLine(ForceDelay.encode(delay));
  }

  /** Returns the sum of a node's metric over all its labels. */
  public double metric(int node, String name) {
    return running(node).metric(name);
  }

  /** Returns the lines that a node has printed since its last start. */
  public List<String> outputLines(int node) {
    return running(node).process().lines();
  }

  /** Returns the commit index in the log of a killed node. */
  public long recordedCommit(int node, NodeStatus before) {
    Path data = dataDirectory(node);
    return StoppedLog.commitIndex(data, before, data.resolveSibling("log-" + System.nanoTime()));
  }

  /** Returns the directory of a node's files. */
  public Path dataDirectory(int node) {
    return processes.get(node).directory();
  }

  /** Returns the file with a node's standard error. */
  public Path output(int node) {
    return processes.get(node).output();
  }

  /** Kills the running nodes, and keeps their directory. */
  @Override
  public void close() {
    killAll();
    network.ifPresent(Network::close);
    super.close();
  }

  private NodeProcess running(int node) {
    NodeProcess process = processes.get(node);
    if (!process.isRunning()) {
      throw new ChaosFailure("node " + node + " is not running");
    }
    return process;
  }

  private void awaitAll(Consumer<NodeProcess> condition) {
    processes.stream().filter(NodeProcess::isStarted).forEach(node -> await(node, condition));
  }

  private static void await(NodeProcess node, Consumer<NodeProcess> condition) {
    try {
      condition.accept(node);
    } catch (ProcessFailure e) {
      throw new ChaosFailure(node.directory().getFileName() + ": " + e.getMessage(), e);
    }
  }

  private String links(Network peerNetwork, int from) {
    var proxies = new HashMap<Integer, Integer>();
    others(from)
        .forEach(to -> proxies.put(processes.get(to).peerPort(), peerNetwork.port(from, to)));
    return LinkResolver.encode(proxies);
  }
}
