package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.clients.Cluster;
import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.client.InstancePatch;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.ServiceSpec;
import dev.rollcall.testkit.node.FreePorts;
import dev.rollcall.testkit.node.ProcessFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The nodes, the instances of services, and the files of a run. Not thread-safe. */
final class XdsTestbed implements AutoCloseable {
  /** Long enough that no instance expires on a busy machine. */
  private static final Duration TTL = Duration.ofSeconds(60);

  private final Path home;
  private final Path directory;
  private final Page page;
  private final NodeCluster cluster;
  private final RegistryClient registry;
  private final List<Instance> instances = new ArrayList<>();
  private int instanceCount;
  private int fileCount;

  /**
   * Starts the nodes.
   *
   * @param home of the source tree
   */
  XdsTestbed(Path home, Path directory, int nodes) throws IOException {
    this.home = home;
    this.directory = directory;
    page = Page.read(home);
    cluster = NodeCluster.ofOneName(directory, nodes);
    registry = cluster.client(cluster.nodes(), Cluster.TIMEOUT);
    cluster.startAll();
    awaitNodes();
  }

  Path home() {
    return home;
  }

  Path directory() {
    return directory;
  }

  Page page() {
    return page;
  }

  NodeCluster cluster() {
    return cluster;
  }

  RegistryClient registry() {
    return registry;
  }

  /** Waits until all nodes serve, and have a leader. */
  void awaitNodes() {
    cluster.awaitServing();
    cluster.awaitLeader(cluster.nodes());
  }

  /** Throws if a client has rejected a response of a node since the start of that node. */
  void requireResponsesAccepted() {
    for (int node : cluster.nodes()) {
      Polling.await("the metrics of node " + node, () -> hasCheckedRejections(node));
    }
  }

  private boolean hasCheckedRejections(int node) {
    try {
      if (cluster.metric(node, "rollcall_xds_refused_total") > 0) {
        throw new ChaosFailure("a client rejected a response; see " + cluster.output(node));
      }
      return true;
    } catch (ProcessFailure e) {
      return false; // on a busy machine, a node that has just started responds too late
    }
  }

  /** Returns a new instance with an endpoint for each protocol, which is not started. */
  ServiceInstance.Builder next(String service, String... protocols) {
    instanceCount++;
    var instance = ServiceInstance.builder(service).id(service + "-" + instanceCount);
    List<Integer> ports = FreePorts.choose(protocols.length);
    for (int i = 0; i < protocols.length; i++) {
      instance.endpoint(protocols[i], protocols[i], "127.0.0.1", ports.get(i));
    }
    return instance;
  }

  /** Starts an instance, and waits until it is registered. */
  Instance start(ServiceInstance.Builder instance) {
    return start(instance, () -> {});
  }

  /** Starts an instance that runs an action before each response. */
  Instance start(ServiceInstance.Builder instance, Runnable onRequest) {
    var started = new Instance(registry, instance.build(), TTL, onRequest);
    instances.add(started);
    return started;
  }

  /** Starts several instances with an endpoint for each protocol. */
  List<Instance> start(int count, String service, String... protocols) {
    var started = new ArrayList<Instance>();
    while (started.size() < count) {
      started.add(start(next(service, protocols)));
    }
    return started;
  }

  /** Deregisters and stops the instances that were started so far. */
  void stopInstances() {
    instances.forEach(Instance::close);
    instances.clear();
  }

  void setWeight(Instance instance, int weight) {
    var patch =
        new InstancePatch(
            Optional.empty(), OptionalInt.of(weight), Optional.empty(), Optional.empty(), 0);
    registry.operations().update(instance.service(), instance.id(), patch);
  }

  void put(ServiceSpec spec) {
    registry.operations().putSpec(spec, OptionalLong.empty());
  }

  /** Gives the instances of version 2 a share of the calls, as a subset of this name. */
  void putCanary(String service, String subset, int percent) {
    put(
        ServiceSpec.of(service)
            .withSubsets(Map.of(subset, "version == 2"))
            .withLabels(Map.of("rollcall.canary", subset + "=" + percent)));
  }

  void deleteSpec(String service) {
    registry.operations().deleteSpec(service, OptionalLong.empty());
  }

  /** Returns the path of a new file, whose name ends with this one. */
  Path newFile(String name) {
    fileCount++;
    return directory.resolve(fileCount + "-" + name);
  }

  /** Writes a {@linkplain #newFile new file}. */
  Path write(String name, String content) {
    try {
      return Files.writeString(newFile(name), content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    registry.close(); // deregisters all instances
    stopInstances();
    cluster.close();
  }
}
