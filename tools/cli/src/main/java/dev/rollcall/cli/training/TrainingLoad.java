package dev.rollcall.cli.training;

import dev.rollcall.client.Endpoint;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.KeptLease;
import dev.rollcall.client.Locality;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.keys.Value;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Sends each frequent kind of request often enough for the JVM of a node to compile its methods. In
 * production, methods that this load misses run with profiling code at first, which is slower.
 */
public final class TrainingLoad {
  /** During the training, the JVM compiles a method after 64 calls. */
  private static final int REPEATS = 100;

  /** Enough for the heartbeats of Eureka clients, which wait up to half a second for a batch. */
  private static final int THREADS = 24;

  private static final int INSTANCES_PER_SERVICE = 20;
  private static final Duration TTL = Duration.ofMinutes(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private TrainingLoad() {}

  /**
   * Runs the load once.
   *
   * @param arguments the HTTP address and the client address of the recording node; then the client
   *     addresses of other nodes, which forward requests to it if it leads
   */
  public static void main(String[] arguments) {
    String prefix = "training-" + UUID.randomUUID() + "-";
    var http = new HttpRequests(arguments[0]);
    List<String> nodes = List.of(arguments).subList(1, arguments.length);
    List<RegistryClient> clients = nodes.stream().map(TrainingLoad::connect).toList();
    IntConsumer round =
        number -> {
          String service = prefix + number / INSTANCES_PER_SERVICE;
          for (int i = 0; i < clients.size(); i++) {
            requests(clients.get(i), instance(service, "node-" + i + "-" + number));
          }
          shortLivedProgram(nodes.getFirst(), instance(service, "program-" + number));
          http.eurekaClient(service, number);
          http.consulClient(service, number);
          http.restClient(service, REPEATS + number);
        };
    try {
      repeat(round);
    } finally {
      clients.forEach(RegistryClient::close);
    }
  }

  /** Tolerates some failed rounds: new nodes on a busy machine may miss deadlines. */
  private static void repeat(IntConsumer round) {
    List<CompletableFuture<Void>> rounds;
    try (var threads = Executors.newFixedThreadPool(THREADS)) {
      rounds =
          IntStream.range(0, REPEATS)
              .mapToObj(number -> CompletableFuture.runAsync(() -> round.accept(number), threads))
              .toList();
    }
    var failed = rounds.stream().filter(CompletableFuture::isCompletedExceptionally).toList();
    if (failed.size() > REPEATS / 2) {
      throw new IllegalStateException(
          "%d of %d rounds failed".formatted(failed.size(), REPEATS),
          failed.getFirst().exceptionNow());
    }
  }

  /** Connects, registers, watches its service, changes its status and deregisters. */
  private static void shortLivedProgram(String node, ServiceInstance instance) {
    try (RegistryClient client = connect(node);
        var cache = client.cache(instance.service())) {
      var registration = client.registerAndWait(instance, TTL);
      cache.ready().join();
      registration.statusConfirmed(InstanceStatus.DOWN).join();
    }
  }

  private static void requests(RegistryClient client, ServiceInstance instance) {
    long leaseId = client.registerOnce(instance, TTL).registered().leaseId();
    // The client sends the first renewal immediately.
    KeptLease kept = client.leases().keep(leaseId, () -> {});
    var unused = client.resolve(instance.service());
    String key = instance.service() + "/" + instance.id();
    var unusedPut = client.keys().put(key, Value.of(instance.id()));
    var unusedGet = client.keys().get(key);
    kept.close();
  }

  private static ServiceInstance instance(String service, String id) {
    return ServiceInstance.builder(service)
        .id(id)
        .endpoint(Endpoint.parse("http://127.0.0.1:8080"))
        .locality(new Locality("region", "zone", ""))
        .version("1.0")
        .metadata("build", id)
        .tag("training")
        .build();
  }

  private static RegistryClient connect(String node) {
    return RegistryClient.builder()
        .endpoints(node)
        .discoverMembers(false)
        .callTimeout(TIMEOUT)
        .build();
  }
}
