package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.Cluster;
import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.client.Endpoint;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.testkit.node.ChildProcess;
import dev.rollcall.testkit.node.NodeProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/** An {@link Instance} in a process of its own, which can be killed. Not thread-safe. */
public final class InstanceProcess implements AutoCloseable {
  /** The time that it remains registered after a kill. */
  private static final Duration TTL = Duration.ofSeconds(8);

  /** The maximum time until a caller notices a broken connection, also on a busy machine. */
  private static final long DETECTION_MILLIS = 2_000;

  private static final String REGISTERED = "registered";

  private final XdsTestbed testbed;
  private final ServiceInstance instance;
  private final List<Kill> kills = new ArrayList<>();
  private ChildProcess process;

  /** Starts the process, and waits until the instance is registered. */
  InstanceProcess(XdsTestbed testbed, ServiceInstance instance) {
    this.testbed = testbed;
    this.instance = instance;
    process = start(testbed, instance);
  }

  /** Runs the instance. Arguments: nodes, service, id, and a URL for each endpoint. */
  public static void main(String[] arguments) throws InterruptedException {
    var instance = ServiceInstance.builder(arguments[1]).id(arguments[2]);
    for (String url : List.of(arguments).subList(3, arguments.length)) {
      Endpoint endpoint = Endpoint.parse(url);
      instance.endpoint(endpoint.protocol(), endpoint.protocol(), endpoint.host(), endpoint.port());
    }
    var registry =
        RegistryClient.builder().endpoints(arguments[0]).callTimeout(Cluster.TIMEOUT).build();
    var unused = new Instance(registry, instance.build(), TTL, () -> {});
    System.out.println(REGISTERED);
    new CountDownLatch(1).await();
  }

  private static ChildProcess start(XdsTestbed testbed, ServiceInstance instance) {
    NodeCluster cluster = testbed.cluster();
    String nodes = cluster.nodes().stream().map(cluster::endpoint).collect(Collectors.joining(","));
    var arguments = new ArrayList<>(List.of(nodes, instance.service(), instance.id()));
    instance.endpoints().forEach(endpoint -> arguments.add(endpoint.url()));
    ChildProcess started =
        NodeProgram.onClassPath(InstanceProcess.class.getName(), "-Xmx64m", "-XX:+UseSerialGC")
            .start(testbed.directory(), testbed.newFile(instance.id() + ".log"), arguments);
    started.awaitOutput(REGISTERED);
    return started;
  }

  String id() {
    return instance.id();
  }

  /** Kills the process with SIGKILL, and waits until the lease of the instance has ended. */
  void kill() {
    long begin = System.currentTimeMillis();
    process.kill();
    kills.add(new Kill(begin, System.currentTimeMillis()));
    Polling.await(
        "the lease of " + id() + " to end",
        () ->
            testbed.registry().resolve(instance.service()).instances().stream()
                .noneMatch(each -> each.id().equals(id())));
  }

  /** Restarts the process at the same ports, and waits until the instance is registered. */
  void restart() {
    process = start(testbed, instance);
  }

  /**
   * Returns whether a call failed because the instance may have received it before a kill. A caller
   * must not repeat such a call. Envoy must repeat one for which it could not connect (UF).
   */
  boolean isLostByKill(Call call) {
    return call.isTo(instance.service())
        && (Kind.PROGRAMS.contains(call.caller()) || call.response().matches("(UC|UR) .*"))
        && kills.stream()
            .anyMatch(kill ->
                call.endMillis() >= kill.beginMillis()
                    && call.startMillis() < kill.endMillis() + DETECTION_MILLIS);
  }

  @Override
  public void close() {
    process.close();
  }

  private record Kill(long beginMillis, long endMillis) {}
}
