package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.chaos.process.Timing;
import dev.rollcall.client.LoadBalancing;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.ServiceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs one {@link Experiment} against a single node. Not thread-safe. */
final class Experiments {
  private static final List<Kind> ADS = List.of(Kind.ADS_DELTA, Kind.ADS_SOTW);
  private static final int PER_SECOND = 50;
  private static final int CANARIES = 20;
  private static final int CANARY_PERCENT = 20;
  private static final int CANARY_PER_SECOND = 1_000;
  private static final int SLOW_REQUESTS = 2_000;
  private static final int RESTARTS = 3;
  private static final Duration ABSENCE = Duration.ofSeconds(100);

  /** The examples let Envoy try every 2 s at least. By default it tries about 15 times. */
  private static final long ATTEMPTS_MIN = ABSENCE.toSeconds() / 3;

  private final XdsTestbed testbed;
  private final Callers callers;
  private final List<Call> singleCalls = new ArrayList<>();
  private Predicate<Call> isExcused = call -> false;

  private Experiments(XdsTestbed testbed, Callers callers) {
    this.testbed = testbed;
    this.callers = callers;
  }

  /** Runs an experiment, and stops its Envoys and instances. */
  static Row run(XdsTestbed testbed, Experiment experiment) {
    try (var callers = new Callers(testbed)) {
      return new Experiments(testbed, callers).run(experiment);
    } finally {
      testbed.stopInstances();
    }
  }

  private Row run(Experiment experiment) {
    String reaction =
        switch (experiment) {
          case PROTOCOL -> callBothProtocols();
          case CLUSTER -> changeCluster();
          case CANARIES_DELTA -> setCanaries(Kind.ADS_DELTA, "canaries-delta");
          case CANARIES_SOTW -> setCanaries(Kind.ADS_SOTW, "canaries-sotw");
          case ROUTES -> callByRoutes();
          case CONNECTIONS -> changeWeight();
          case SLOW -> openRequests();
          case RESTART -> restartInstance();
          case CRASH -> killInstance();
          case ABSENCE -> stopNode();
        };
    callers.stop(callers.running());
    testbed.requireResponsesAccepted();
    var calls = new ArrayList<>(callers.calls(0));
    calls.addAll(singleCalls);
    return Row.of(experiment.title(), calls, isExcused, reaction);
  }

  /** Starts Envoys, and waits for the first calls through them. */
  private List<EnvoyCaller> call(List<Kind> kinds, int perSecond, Target... targets) {
    List<EnvoyCaller> envoys =
        kinds.stream().map(kind -> callers.startEnvoy(kind, List.of(targets))).toList();
    envoys.forEach(envoy -> envoy.begin(perSecond));
    callers.awaitCalls(PER_SECOND);
    return envoys;
  }

  private String callBothProtocols() {
    testbed.start(testbed.next("both", "http", "grpc"));
    call(
        ADS,
        PER_SECOND,
        Target.grpc("both"),
        Target.http("both:http"),
        Target.http("default/both"));
    return "";
  }

  /** The Envoys are paused, so that they see the change only on their next stream. */
  private String changeCluster() {
    testbed.start(3, "changed", "http");
    List<EnvoyCaller> envoys =
        ADS.stream()
            .map(kind -> callers.startEnvoy(kind, List.of(Target.http("changed"))))
            .toList();
    envoys.forEach(each -> each.envoy().awaitReady());
    envoys.forEach(each -> each.envoy().pause());
    testbed.cluster().terminate(0);
    testbed.cluster().restart(0);
    testbed.awaitNodes();
    testbed.put(ServiceSpec.of("changed").withLoadBalancing(LoadBalancing.LEAST_REQUEST));
    var times = new ArrayList<String>();
    for (EnvoyCaller each : envoys) {
      Envoy envoy = each.envoy();
      envoy.resume();
      each.begin(PER_SECOND);
      Polling.await("the changed cluster", () -> envoy.count("\\.cluster_modified$") > 0);
      long start = System.nanoTime();
      Polling.await("its endpoints", () -> envoy.count("\\.warming_clusters$") == 0);
      times.add(Timing.seconds(Timing.since(start)) + " in " + each.kind().title());
    }
    callers.awaitCalls(PER_SECOND);
    return "warming for " + String.join(", ", times);
  }

  /** Each canary has another name, so that its cluster is new to Envoy. */
  private String setCanaries(Kind kind, String service) {
    testbed.start(2, service, "http");
    testbed.start(testbed.next(service, "http").version("2"));
    Envoy envoy = call(List.of(kind), CANARY_PER_SECOND, Target.http(service)).getFirst().envoy();
    long since = System.currentTimeMillis();
    for (int i = 0; i < CANARIES; i++) {
      String subset = "next" + i;
      testbed.putCanary(service, subset, CANARY_PERCENT);
      String requests = "^cluster\\.%s.%s\\W\\.upstream_rq_total$".formatted(service, subset);
      Polling.await("requests to the canary", () -> envoy.count(requests) > 0);
      String reloads = "\\.rds\\..*\\.config_reload$";
      long before = envoy.count(reloads);
      testbed.deleteSpec(service);
      Polling.await("the route without the canary", () -> envoy.count(reloads) > before);
    }
    long rate = 1000L * callers.calls(since).size() / (System.currentTimeMillis() - since);
    return "%d times no cluster, at %d requests a second"
        .formatted(envoy.count("\\.no_cluster$"), rate);
  }

  private String callByRoutes() {
    testbed.start(testbed.next("routed", "grpc", "http"));
    testbed.start(testbed.next("bills", "http").namespace("pay"));
    List<EnvoyCaller> envoys =
        call(
            ADS,
            PER_SECOND,
            Target.http("routed:http"),
            Target.http("pay/bills"),
            Target.grpc("default/routed"),
            Target.grpc("ROUTED"));
    return "called " + String.join(", ", envoys.getFirst().names());
  }

  /** Envoy has exactly one connection to each instance of a gRPC service. */
  private String changeWeight() {
    List<Instance> instances = testbed.start(10, "weighted", "grpc");
    Envoy envoy =
        call(List.of(Kind.ADS_DELTA), 2 * PER_SECOND, Target.grpc("weighted")).getFirst().envoy();
    String updates = "^cluster\\.weighted\\.update_success$";
    String connections = "^cluster\\.weighted\\.upstream_cx_total$";
    instances.forEach(each -> callers.awaitCalled(each.id()));
    var opened = new ArrayList<Long>();
    for (int weight : List.of(50, 60, ServiceInstance.WEIGHT_DEFAULT)) {
      long updatesBefore = envoy.count(updates);
      long before = envoy.count(connections);
      testbed.setWeight(instances.getFirst(), weight);
      Polling.await("the new weight", () -> envoy.count(updates) > updatesBefore);
      instances.forEach(each -> callers.awaitCalled(each.id()));
      opened.add(envoy.count(connections) - before);
    }
    if (opened.stream().anyMatch(count -> count > 1)) {
      throw new ChaosFailure("the changes of one weight opened connections: " + opened);
    }
    return "new connections: " + opened;
  }

  /** The instance responds only when each request has arrived, or has been refused. */
  private String openRequests() {
    var open = new ArrayList<String>();
    for (Kind kind : List.of(Kind.ADS_DELTA, Kind.EDS_DELTA)) {
      var arrived = new AtomicInteger();
      var release = new CompletableFuture<Void>();
      testbed.start(
          testbed.next("slow", "http"),
          () -> {
            arrived.incrementAndGet();
            release.join();
          });
      EnvoyCaller caller = callers.startEnvoy(kind, List.of(Target.http("slow")));
      caller.envoy().awaitReady();
      var finished = new ConcurrentLinkedQueue<Call>();
      try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int i = 0; i < SLOW_REQUESTS; i++) {
          threads.execute(() -> finished.add(caller.client().call()));
        }
        Polling.await("all requests", () -> arrived.get() + finished.size() >= SLOW_REQUESTS);
        open.add(arrived.get() + " open in " + kind.title());
        release.complete(null);
      }
      singleCalls.addAll(finished);
      callers.stop(List.of(caller));
      testbed.stopInstances();
    }
    return String.join(", ", open);
  }

  /** Requests must fail while there is no instance, but never for want of a cluster (NC). */
  private String restartInstance() {
    Instance instance = testbed.start(testbed.next("single", "http"));
    List<EnvoyCaller> envoys = call(ADS, PER_SECOND, Target.http("single"));
    var times = new ArrayList<Duration>();
    for (int i = 0; i < RESTARTS; i++) {
      instance.drain();
      callers.awaitAvoided("single", "the drained instance", call -> !call.isFailed());
      instance.close();
      callers.awaitCalls(3 * PER_SECOND);
      instance = testbed.start(testbed.next("single", "http"));
      times.add(callers.awaitCalled(instance.id()));
    }
    isExcused = call -> call.response().startsWith("UH ");
    return "%d times no cluster, first calls after %s"
        .formatted(
            envoys.stream().mapToLong(each -> each.envoy().count("\\.no_cluster$")).sum(),
            times.stream().map(Timing::seconds).collect(Collectors.joining(", ")));
  }

  private String killInstance() {
    testbed.start(4, "crashing", "http");
    try (var process = new InstanceProcess(testbed, testbed.next("crashing", "http").build())) {
      List<EnvoyCaller> envoys = call(Kind.ENVOYS, PER_SECOND, Target.http("crashing"));
      callers.awaitCalled(process.id());
      process.kill();
      callers.awaitCalls(PER_SECOND);
      isExcused = process::isLostByKill;
      return "retries %s, ejections %s"
          .formatted(
              counts(envoys, "^cluster\\.crashing\\.upstream_rq_retry$"),
              counts(envoys, "^cluster\\.crashing\\..*ejections_enforced_total$"));
    }
  }

  private String stopNode() {
    testbed.start(2, "lasting", "http");
    List<EnvoyCaller> envoys = call(Kind.ENVOYS, PER_SECOND / 2, Target.http("lasting"));
    NodeCluster cluster = testbed.cluster();
    cluster.terminate(0);
    Timing.pass(ABSENCE);
    List<Long> attempts = counts(envoys, "^cluster\\.rollcall\\.upstream_cx_connect_fail$");
    cluster.restart(0);
    testbed.awaitNodes();
    Duration took = callers.awaitCalled(testbed.start(testbed.next("lasting", "http")).id());
    if (attempts.stream().anyMatch(count -> count < ATTEMPTS_MIN)) {
      throw new ChaosFailure("the Envoys tried to connect too seldom: " + attempts);
    }
    return "attempts to connect %s, a new instance is called after %s"
        .formatted(attempts, Timing.seconds(took));
  }

  private static List<Long> counts(List<EnvoyCaller> envoys, String names) {
    return envoys.stream().map(each -> each.envoy().count(names)).toList();
  }
}
