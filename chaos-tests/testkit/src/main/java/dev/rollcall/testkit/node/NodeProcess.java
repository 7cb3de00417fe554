package dev.rollcall.testkit.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A real node on loopback. It can be restarted with the same ports and data directory, also with
 * another program. Its output is appended to a file next to the data directory, with the same name
 * and {@code .log}.
 *
 * <p>Only one thread may start and stop the node; the other methods are thread-safe.
 */
public final class NodeProcess implements AutoCloseable {
  private static final int HTTP_TIMEOUT_MILLIS = 5_000;

  private final Path directory;
  private final String clientAddress;
  private final int peerPort;
  private final int httpPort;
  private @Nullable Start last;
  private volatile @Nullable ChildProcess process;

  private record Start(NodeProgram program, List<String> flags) {}

  private NodeProcess(Path directory, String clientAddress, int peerPort, int httpPort) {
    this.directory = directory;
    this.clientAddress = clientAddress;
    this.peerPort = peerPort;
    this.httpPort = httpPort;
  }

  /**
   * Creates nodes with data directories {@code node-0} and so on in this directory; does not start
   * them.
   */
  public static List<NodeProcess> below(Path directory, int count) {
    return below(directory, count, false);
  }

  /**
   * Creates nodes that can share a host name: they have the same client port, at different
   * addresses.
   */
  public static List<NodeProcess> ofOneName(Path directory, int count) {
    return below(directory, count, true);
  }

  private static List<NodeProcess> below(Path directory, int count, boolean haveOneName) {
    List<Integer> ports = FreePorts.choose(3 * count);
    Path absolute = directory.toAbsolutePath();
    return IntStream.range(0, count)
        .mapToObj(node ->
            new NodeProcess(
                absolute.resolve("node-" + node),
                haveOneName
                    ? "127.0.0." + (1 + node) + ":" + ports.get(0)
                    : "127.0.0.1:" + ports.get(3 * node),
                ports.get(3 * node + 1),
                ports.get(3 * node + 2)))
        .toList();
  }

  /**
   * Starts the nodes of a new cluster, with data directories in this directory; does not wait for
   * them.
   */
  public static List<NodeProcess> startCluster(
      NodeProgram program, Path directory, int count, String... flags) {
    List<NodeProcess> nodes = below(directory, count);
    var all = new ArrayList<>(List.of(flags));
    all.add(members(nodes));
    nodes.forEach(node -> node.start(program, all));
    return nodes;
  }

  /** Returns the flag with the initial members of a cluster. */
  public static String members(Collection<NodeProcess> initialMembers) {
    return initialMembers.stream()
        .map(NodeProcess::peerAddress)
        .collect(Collectors.joining(",", "--members=", ""));
  }

  /** Starts the node without waiting for it. */
  public void start(NodeProgram program, List<String> flags) {
    last = new Start(program, flags);
    restart();
  }

  /** Returns whether the node was started before, so that {@link #restart} is possible. */
  public boolean wasStarted() {
    return last != null;
  }

  /** Starts the node with the same program and flags as the last time. */
  public void restart() {
    if (last == null) {
      throw new IllegalStateException("the node was never started");
    }
    var all = new ArrayList<>(flags());
    all.addAll(last.flags);
    process = last.program.start(directory.resolveSibling(""), output(), all);
  }

  /** Returns the flags that are the same at each start: the data directory and the addresses. */
  public List<String> flags() {
    return List.of(
        "--data-dir=" + directory,
        "--client-listen=" + clientAddress(),
        "--peer-listen=" + peerAddress(),
        "--http-listen=" + httpAddress());
  }

  /** Waits until the node accepts requests of clients, with or without a quorum. */
  public void awaitServing() {
    process().awaitOutput("serving: clients ");
  }

  /**
   * Waits until {@code /readyz} reports that the node is ready: it has a leader and has applied the
   * leader's log.
   */
  public void awaitReady() {
    process().await(this::isReady, "become ready");
  }

  public boolean isRunning() {
    ChildProcess started = process;
    return started != null && started.isAlive();
  }

  /** Returns whether the node was started, and not stopped or killed since. */
  public boolean isStarted() {
    return process != null;
  }

  /** Returns the process of the last start. */
  public ChildProcess process() {
    ChildProcess started = process;
    if (started == null) {
      throw new IllegalStateException(directory.getFileName() + " is not started");
    }
    return started;
  }

  /** Stops the node as {@link ChildProcess#stop} does. */
  public int stop() {
    int code = process().stop();
    process = null;
    return code;
  }

  /** Waits until the node ends without a signal; returns its exit code. */
  public int awaitExit() {
    int code = process().awaitExit();
    process = null;
    return code;
  }

  /** Returns host:port for clients. */
  public String clientAddress() {
    return clientAddress;
  }

  /** Returns host:port for the other nodes. */
  public String peerAddress() {
    return "127.0.0.1:" + peerPort;
  }

  /** Returns host:port for HTTP. */
  public String httpAddress() {
    return "127.0.0.1:" + httpPort;
  }

  public int peerPort() {
    return peerPort;
  }

  public int httpPort() {
    return httpPort;
  }

  /** Returns the data directory. */
  public Path directory() {
    return directory;
  }

  /** Returns the file with the output of all starts. */
  public Path output() {
    return directory.resolveSibling(directory.getFileName() + ".log");
  }

  /** Kills the node with SIGKILL if it is running. Keeps its data directory. */
  @Override
  public void close() {
    ChildProcess started = process;
    if (started != null) {
      started.kill();
      process = null;
    }
  }

  /** Returns whether {@code /readyz} reports that the node is ready. */
  public boolean isReady() {
    try {
      return get("/readyz").getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false; // not listening yet
    }
  }

  /** Returns the sum of a metric over all its labels. */
  public double metric(String name) {
    try (InputStream page = get("/metrics").getInputStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
          .reduce(Double::sum)
          .orElseThrow(() -> new ProcessFailure("/metrics has no " + name));
    } catch (IOException e) {
      throw new ProcessFailure("/metrics of %s cannot be read: %s".formatted(httpAddress(), e));
    }
  }

  private HttpURLConnection get(String path) throws IOException {
    var page = URI.create("http://" + httpAddress() + path).toURL();
    var connection = (HttpURLConnection) page.openConnection();
    connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
    connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
    return connection;
  }
}
