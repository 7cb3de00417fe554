package dev.rollcall.demo;

import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryClientBuilder;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.access.AccessMode;
import dev.rollcall.client.cache.ServiceCache;
import dev.rollcall.testkit.node.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Starts and stops the processes of the quickstart: nodes, and instances of one service. */
final class DemoProcesses implements AutoCloseable {
  static final String SERVICE = "greeter";
  static final Duration TTL = Duration.ofSeconds(5);
  static final int INSTANCES = 3;

  private final Path directory;
  private final DemoCluster cluster;
  private final Optional<Path> token;
  private final List<Optional<ChildProcess>> instances = new ArrayList<>();
  private RegistryClient client;
  private Traffic traffic;
  private boolean isClosed;

  /**
   * Prepares the processes without starting them.
   *
   * @param home directory with bin/registryd
   * @param requiresToken whether the nodes require a token
   */
  DemoProcesses(Path home, boolean requiresToken) {
    try {
      directory = Files.createTempDirectory("rollcall-quickstart-");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary directory", e);
    }
    cluster = new DemoCluster(home, directory);
    token = requiresToken ? Optional.of(directory.resolve("demo.token")) : Optional.empty();
    client = clientBuilder().build();
    traffic = new Traffic(client, SERVICE);
    for (int instance = 0; instance < INSTANCES; instance++) {
      instances.add(Optional.empty());
    }
  }

  private RegistryClientBuilder clientBuilder() {
    return RegistryClient.builder()
        .endpoints(cluster.endpoints())
        .callTimeout(Duration.ofSeconds(10));
  }

  /** The file with the token that the demo's processes use, if access is enforced. */
  Optional<Path> token() {
    return token;
  }

  Path directory() {
    return directory;
  }

  DemoCluster cluster() {
    return cluster;
  }

  RegistryClient client() {
    return client;
  }

  Traffic traffic() {
    return traffic;
  }

  static String instanceId(int instance) {
    return SERVICE + "-" + (instance + 1);
  }

  void startNodes() {
    for (int node = 0; node < DemoCluster.NODES; node++) {
      cluster.start(node);
    }
  }

  /** Waits until all nodes are ready, and enforces access if requested. */
  void awaitNodes() {
    cluster.awaitReady(this::progress);
    token.ifPresent(this::enforceAccess);
  }

  private void enforceAccess(Path file) {
    try {
      client.access().init(cluster.endpoint(0), cluster.accessKey()).writeTo(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the token", e);
    }
    traffic.close();
    client.close();
    client = clientBuilder().tokenFile(file).build();
    client.access().setMode(AccessMode.ENFORCE);
    traffic = new Traffic(client, SERVICE);
  }

  void startInstance(int instance) {
    String id = instanceId(instance);
    var command = new ArrayList<String>();
    command.addAll(
        List.of(
            ChildProcess.java(),
            "-Xmx64m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            DemoService.class.getName(),
            "--endpoints=" + cluster.endpoints(),
            "--service=" + SERVICE,
            "--id=" + id,
            "--ttl-millis=" + TTL.toMillis()));
    token.ifPresent(file -> command.add("--token-file=" + file));
    instances.set(
        instance,
        Optional.of(
            ChildProcess.start(new ProcessBuilder(command), directory.resolve(id + ".log"))));
  }

  /** Waits until the cache of {@link Traffic} shows all instances. */
  void awaitInstances() {
    ServiceCache cache = traffic.cache();
    if (!Await.until(this::progress, () -> cache.instances().size() == INSTANCES)) {
      List<String> ids = cache.instances().stream().map(ServiceInstance::id).toList();
      throw new Report.Failed(
          "only " + ids + " registered, and the other instances make no progress");
    }
  }

  /** Returns the progress of nodes and instances, for {@link Await}. */
  Object progress() {
    List<String> registered =
        traffic.cache().instances().stream().map(ServiceInstance::id).toList();
    var state = new ArrayList<Object>(registered);
    for (int node = 0; node < DemoCluster.NODES; node++) {
      state.add(cluster.progress(client, node));
    }
    for (int instance = 0; instance < INSTANCES; instance++) {
      if (!registered.contains(instanceId(instance))) {
        state.add(
            instances.get(instance).filter(ChildProcess::isAlive).map(it -> it.cpu().toSeconds()));
      }
    }
    return state;
  }

  /** Returns the file whose creation restarts all stopped processes. */
  static Path startFile(Path directory) {
    return directory.resolve("start");
  }

  /** Restarts killed processes, if the user has created the {@link #startFile}. */
  void restart() {
    try {
      if (!Files.deleteIfExists(startFile(directory))) {
        return;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cluster.restart();
    for (int instance = 0; instance < INSTANCES; instance++) {
      if (instances.get(instance).filter(ChildProcess::isAlive).isEmpty()) {
        startInstance(instance);
      }
    }
  }

  /** Returns the process ids of the running instances, by instance id. */
  Map<String, Long> instancePids() {
    var pids = new TreeMap<String, Long>();
    for (int instance = 0; instance < INSTANCES; instance++) {
      String id = instanceId(instance);
      instances
          .get(instance)
          .filter(ChildProcess::isAlive)
          .ifPresent(process -> pids.put(id, process.handle().pid()));
    }
    return pids;
  }

  void killInstance(int instance) {
    instances.get(instance).ifPresent(ChildProcess::kill);
  }

  /**
   * Stops all processes, and deletes their output unless {@code keepOutput} is set.
   *
   * @return false when the processes were already stopped, as after Ctrl-C
   */
  synchronized boolean close(boolean keepOutput) {
    if (isClosed) {
      return false;
    }
    isClosed = true;
    traffic.close();
    instances.forEach(instance -> instance.ifPresent(ChildProcess::stop));
    client.close();
    cluster.close();
    if (!keepOutput) {
      delete(directory);
    }
    return true;
  }

  @Override
  public void close() {
    close(false);
  }

  private static void delete(Path directory) {
    try (Stream<Path> paths = Files.walk(directory)) {
      paths
          .sorted(Comparator.reverseOrder())
          .forEach(path -> {
            if (!path.toFile().delete()) {
              System.err.println("quickstart: cannot delete " + path);
            }
          });
    } catch (IOException e) {
      System.err.println("quickstart: cannot delete " + directory + ": " + e.getMessage());
    }
  }
}
