package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.process.LeaderFault;
import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.chaos.process.Timing;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.ServiceSpec;
import dev.rollcall.client.balance.Policy;
import dev.rollcall.testkit.node.FreePorts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Causes events while a caller of each kind calls three services, and checks which instances they
 * call. After each event there are three instances of each service. Not thread-safe.
 */
final class Events implements AutoCloseable {
  private static final String ORDERS = "orders";
  private static final String PAYMENTS = "payments";
  private static final String STOCK = "stock";
  private static final List<String> SERVICES = List.of(ORDERS, PAYMENTS, STOCK);
  private static final String[] PROTOCOLS = {"grpc", "http"};

  /** Calls per second of each caller to each service. */
  private static final int PER_SECOND = 20;

  private static final Duration OUTAGE = Duration.ofSeconds(4);
  private static final int CANARY_PERCENT = 50;

  /** The number of calls of each caller from which its shares are calculated. */
  private static final int SAMPLE = 120;

  /** A sample is repeated if it began before a caller on a busy machine followed a change. */
  private static final int SAMPLES_MAX = 3;

  /**
   * The permitted deviation, as a multiple of the standard deviation. A correct share exceeds it in
   * one of 15,000 samples.
   */
  private static final double DEVIATIONS_MAX = 4;

  private final XdsTestbed testbed;
  private final Callers callers;
  private final Deque<Instance> orders;
  private final InstanceProcess killable;
  private final List<Instance> stock = new ArrayList<>();

  /** Starts the instances. */
  Events(XdsTestbed testbed) {
    this.testbed = testbed;
    callers = new Callers(testbed);
    orders = new ArrayDeque<>(testbed.start(3, ORDERS, PROTOCOLS));
    testbed.start(2, PAYMENTS, PROTOCOLS);
    killable = new InstanceProcess(testbed, testbed.next(PAYMENTS, PROTOCOLS).build());
    stock.addAll(startStock(Kind.JAVA));
  }

  /**
   * Starts the callers, causes the events, and evaluates the calls that began during each.
   *
   * @param progress is told the title of each event at its start
   */
  List<Row> run(List<Event> events, Consumer<String> progress) {
    var finished = new ArrayList<Finished>();
    String start = "the callers start";
    progress.accept(start);
    startCallers();
    finished.add(new Finished(start, 0, System.currentTimeMillis(), ""));
    for (Event event : events) {
      progress.accept(event.title());
      long begin = finished.getLast().endMillis();
      String reaction = run(event);
      testbed.requireResponsesAccepted();
      finished.add(new Finished(event.title(), begin, System.currentTimeMillis(), reaction));
    }
    callers.stop(callers.running());
    return finished.stream().map(this::row).toList();
  }

  private String run(Event event) {
    return switch (event) {
      case QUIET -> doNothing();
      case DRAIN -> replace();
      case KILL -> kill();
      case LEADER -> killLeader();
      case NODES -> restartNodes();
      case CANARY -> canary();
      case WEIGHT -> changeWeight();
      case ZONES -> fillZones();
      case POLICY -> changePolicies();
      case NAMES -> callParts();
      case START -> startWithOneNode();
      case OUTAGE -> killNodes();
    };
  }

  private Row row(Finished event) {
    List<Call> calls =
        callers.calls(event.beginMillis()).stream()
            .filter(call -> call.startMillis() < event.endMillis())
            .toList();
    return Row.of(event.title(), calls, killable::isLostByKill, event.reaction());
  }

  /** Starts a caller of each kind, and waits until each has called all services. */
  private List<Caller> startCallers() {
    var started = new ArrayList<Caller>();
    Kind.PROGRAMS.forEach(kind -> started.add(callers.startProgram(kind, SERVICES, PER_SECOND)));
    List<EnvoyCaller> envoys =
        Kind.ENVOYS.stream().map(kind -> callers.startEnvoy(kind, targets(kind))).toList();
    envoys.forEach(envoy -> envoy.begin(PER_SECOND));
    started.addAll(envoys);
    callers.awaitCalls(1);
    return started;
  }

  /** One Envoy gets gRPC calls. Without routes from the registry, HTTP needs its endpoint. */
  private static List<Target> targets(Kind kind) {
    return SERVICES.stream()
        .map(service ->
            new Target(kind.hasRoutes() ? service : service + ":http", kind == Kind.ADS_DELTA))
        .toList();
  }

  private String doNothing() {
    callers.awaitCalls(SAMPLE);
    return "";
  }

  /** Starts a new instance, then drains and stops the oldest one. */
  private String replace() {
    Instance latest = testbed.start(testbed.next(ORDERS, PROTOCOLS));
    Duration took = callers.awaitCalled(latest.id());
    orders.addLast(latest);
    return firstCalls(took) + ", " + drain(List.of(orders.removeFirst()));
  }

  private static String firstCalls(Duration took) {
    return "first calls after " + Timing.seconds(took);
  }

  /** Drains instances of a service, and stops them when they get no more calls. */
  private String drain(List<Instance> instances) {
    instances.forEach(Instance::drain);
    Duration took =
        callers.awaitAvoided(
            instances.getFirst().service(), "drained instances", call -> isFrom(instances, call));
    instances.forEach(Instance::close);
    return "no calls after " + Timing.seconds(took);
  }

  private static boolean isFrom(List<Instance> instances, Call call) {
    return instances.stream().anyMatch(instance -> call.isFrom(instance.id()));
  }

  private String kill() {
    callers.awaitCalled(killable.id());
    killable.kill();
    killable.restart();
    return firstCalls(callers.awaitCalled(killable.id()));
  }

  private String killLeader() {
    var seen = new ArrayList<String>();
    LeaderFault.KILLED.during(testbed.cluster(), () -> seen.add(replace()));
    return seen.getFirst();
  }

  private String restartNodes() {
    NodeCluster cluster = testbed.cluster();
    for (int node : cluster.nodes()) {
      cluster.terminate(node);
      cluster.restart(node);
      testbed.awaitNodes();
    }
    return replace();
  }

  private String killNodes() {
    testbed.cluster().killAll();
    Timing.pass(OUTAGE);
    testbed.cluster().startAll();
    testbed.awaitNodes();
    return replace();
  }

  private String startWithOneNode() {
    List<Integer> down = testbed.cluster().nodes().subList(0, 2);
    down.forEach(testbed.cluster()::kill);
    long start = System.nanoTime();
    List<Caller> started = startCallers();
    Duration took = Timing.since(start);
    callers.stop(started);
    down.forEach(testbed.cluster()::restart);
    testbed.awaitNodes();
    return firstCalls(took);
  }

  /**
   * Starts a canary, checks its share of the calls, and stops it, which leaves its subset empty.
   */
  private String canary() {
    testbed.putCanary(ORDERS, "next", CANARY_PERCENT);
    Instance canary = testbed.start(testbed.next(ORDERS, PROTOCOLS).version("2"));
    Duration took = callers.awaitCalled(canary.id(), Kind::hasRoutes);
    String shares = shares(canary, kind -> kind.hasRoutes() ? CANARY_PERCENT / 100.0 : 0);
    drain(List.of(canary));
    testbed.deleteSpec(ORDERS);
    callers.awaitCalls(PER_SECOND);
    return firstCalls(took) + ", " + shares;
  }

  private String changeWeight() {
    Instance instance = stock.getFirst();
    testbed.setWeight(instance, 3 * ServiceInstance.WEIGHT_DEFAULT);
    callers.awaitCalls(PER_SECOND);
    String shares = shares(instance, kind -> 0.6);
    testbed.setWeight(instance, ServiceInstance.WEIGHT_DEFAULT);
    callers.awaitCalls(PER_SECOND);
    return shares;
  }

  /** Checks the share of an instance in the calls of each caller. */
  private String shares(Instance instance, ToDoubleFunction<Kind> expected) {
    for (int samples = 1; ; samples++) {
      long since = System.currentTimeMillis();
      callers.awaitCalls(SAMPLE);
      List<Share> shares =
          callers.running().stream().map(caller -> Share.of(caller, instance, since)).toList();
      String text = shares.stream().map(Share::text).collect(Collectors.joining(", "));
      if (shares.stream().allMatch(share -> share.isNear(expected.applyAsDouble(share.kind())))) {
        return "got " + text;
      }
      if (samples == SAMPLES_MAX) {
        throw new ChaosFailure("%s got wrong shares: %s".formatted(instance.id(), text));
      }
    }
  }

  /** Starts as many instances in the second zone as there are in the first. */
  private String fillZones() {
    List<Instance> others = startStock(Kind.NODE);
    callers.awaitAvoided(
        STOCK,
        "the other zone",
        call ->
            isFrom(call.caller().locality().equals(Kind.JAVA.locality()) ? others : stock, call));
    drain(others);
    return "all calls stay in their zone";
  }

  private List<Instance> startStock(Kind neighbour) {
    return Stream.generate(
            () -> testbed.start(testbed.next(STOCK, PROTOCOLS).locality(neighbour.locality())))
        .limit(3)
        .toList();
  }

  /** Sets each policy. A client that does not know a policy would reject the cluster. */
  private String changePolicies() {
    for (Policy policy : Policy.values()) {
      String name = policy.name().toLowerCase(Locale.ROOT);
      testbed.put(ServiceSpec.of(STOCK).withLabels(Map.of("rollcall.balance", name)));
      callers.awaitCalls(PER_SECOND);
    }
    testbed.deleteSpec(STOCK);
    callers.awaitCalls(PER_SECOND);
    return "";
  }

  /** Calls parts of a service by the spellings that are valid in the URLs of all libraries. */
  private String callParts() {
    testbed.put(ServiceSpec.of("parts").withSubsets(Map.of("next", "version == 2")));
    Instance plain = testbed.start(testbed.next("parts", "grpc"));
    Instance next =
        testbed.start(
            testbed
                .next("parts", "grpc")
                .endpoint("admin", "grpc", "127.0.0.1", FreePorts.choose(1).getFirst())
                .version("2"));
    Map<String, String> responses =
        Map.of(
            "parts~next", next.id(),
            "parts=admin", next.id() + ":admin",
            "default/parts=admin~next+", next.id() + ":admin");
    List<String> names = responses.keySet().stream().sorted().toList();
    List<Caller> programs =
        Kind.PROGRAMS.stream().map(kind -> callers.startProgram(kind, names, PER_SECOND)).toList();
    callers.awaitCalls(PER_SECOND);
    callers.stop(programs);
    plain.close();
    next.close();
    for (Call call : programs.stream().flatMap(Caller::calls).toList()) {
      if (!call.response().equals(responses.get(call.name()))) {
        throw new ChaosFailure("wrong response: " + call.text());
      }
    }
    return "called " + String.join(", ", names);
  }

  @Override
  public void close() {
    callers.close();
    killable.close();
  }

  private record Finished(String title, long beginMillis, long endMillis, String reaction) {}

  /** The part of a caller's calls to a service that one instance got. */
  private record Share(Kind kind, long hits, int calls) {
    static Share of(Caller caller, Instance instance, long sinceMillis) {
      List<Call> calls = caller.calls(instance.service(), sinceMillis);
      long hits = calls.stream().filter(call -> call.isFrom(instance.id())).count();
      return new Share(caller.kind(), hits, calls.size());
    }

    boolean isNear(double expected) {
      double deviation = Math.sqrt(calls * expected * (1 - expected));
      return Math.abs(hits - calls * expected) <= DEVIATIONS_MAX * deviation;
    }

    String text() {
      return "%.0f %% of %s".formatted(100.0 * hits / calls, kind.title());
    }
  }
}
