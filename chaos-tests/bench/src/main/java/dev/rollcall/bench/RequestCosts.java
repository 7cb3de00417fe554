package dev.rollcall.bench;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rollcall.testkit.node.NodeProcess;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegisterResponse;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResolveRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Compares the CPU time of a node for registrations, keepalives and lookups between two variants.
 * The first variant is the baseline; the second uses the feature to measure, such as TLS. The
 * variants alternate on the same node, since even two nodes with equal settings differ by more than
 * the effect to measure.
 */
final class RequestCosts {
  private static final int IN_FLIGHT = 64;
  private static final int WARM_UP_ROUNDS = 4;
  private static final long TTL_MILLIS = 86_400_000;

  private final String name;
  private final double goal;
  private final int rounds;
  private final int calls;
  private final AtomicLong registered = new AtomicLong(Instances.PER_SERVICE);
  private boolean isGoalReached = true;

  /**
   * Creates the comparison.
   *
   * @param goal highest cost of the second variant relative to the first
   * @param rounds number of rounds for each variant
   * @param calls number of calls per round
   */
  RequestCosts(String name, double goal, int rounds, int calls) {
    this.name = name;
    this.goal = goal;
    this.rounds = rounds;
    this.calls = calls;
  }

  /**
   * A variant.
   *
   * @param connections to the node
   * @param prepare prepares the node for a round with this variant
   */
  record Variant(
      NodeProcess node, Supplier<ManagedChannelBuilder<?>> connections, Runnable prepare) {
    private InFlight connect(String method) {
      return new InFlight(connections, method);
    }
  }

  /** Executes the requests of a round; returns their number. */
  private interface Requests {
    long run();
  }

  /** Compares two variants, and prints the results; returns whether all of them reach the goal. */
  boolean compare(Variant first, Variant second) throws InvalidProtocolBufferException {
    String register = RegistrationGrpc.getRegisterMethod().getFullMethodName();
    try (var one = first.connect(register);
        var other = second.connect(register)) {
      long lease = registerService(one);
      compare("registration", first, () -> registrations(one), second, () -> registrations(other));
      keepalives(first, second, lease);
    }
    byte[] request =
        ResolveRequest.newBuilder().setService(Instances.service(0)).build().toByteArray();
    String resolve = DiscoveryGrpc.getResolveMethod().getFullMethodName();
    try (var one = first.connect(resolve);
        var other = second.connect(resolve)) {
      compare(
          "lookup of 100 instances",
          first,
          () -> lookups(one, request),
          second,
          () -> lookups(other, request));
    }
    return isGoalReached;
  }

  private static long registerService(InFlight client) throws InvalidProtocolBufferException {
    var request = RegisterRequest.newBuilder().setTtlMillis(TTL_MILLIS);
    for (int number = 0; number < Instances.PER_SERVICE; number++) {
      request.addInstances(Instances.message(number));
    }
    return RegisterResponse.parseFrom(client.call(request.build().toByteArray())).getLeaseId();
  }

  private long registrations(InFlight client) {
    client.run(
        IN_FLIGHT,
        calls,
        number ->
            RegisterRequest.newBuilder()
                .setTtlMillis(TTL_MILLIS)
                .addInstances(Instances.message(registered.getAndIncrement()))
                .build()
                .toByteArray());
    return calls;
  }

  private long lookups(InFlight client, byte[] request) {
    client.run(IN_FLIGHT, calls, number -> request);
    return calls;
  }

  private void keepalives(Variant first, Variant second, long lease) {
    ManagedChannel toFirst = first.connections().get().build();
    ManagedChannel toSecond = second.connections().get().build();
    try (var one = new Renewals(toFirst);
        var other = new Renewals(toSecond)) {
      long[] ids = {lease, lease};
      long nanos = TimeUnit.MILLISECONDS.toNanos(500);
      compare(
          "keepalive", first, () -> one.run(ids, 1, nanos), second, () -> other.run(ids, 1, nanos));
    } finally {
      toFirst.shutdownNow();
      toSecond.shutdownNow();
    }
  }

  private void compare(String what, Variant first, Requests one, Variant second, Requests other) {
    var firstCost = new Cost(first, one);
    var secondCost = new Cost(second, other);
    for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
      boolean isMeasured = round >= 0;
      if (round % 2 == 0) {
        firstCost.runRound(isMeasured);
        secondCost.runRound(isMeasured);
      } else {
        secondCost.runRound(isMeasured);
        firstCost.runRound(isMeasured);
      }
    }
    double ratio = secondCost.micros() / firstCost.micros();
    isGoalReached &= ratio <= goal;
    System.out.printf(
        "%s: %s: node CPU per request: baseline %s us, with the feature %s us;"
            + " ratio over all rounds %.2f, goal %.2f%n",
        name,
        what,
        Spread.of(firstCost.rounds).show("%.1f"),
        Spread.of(secondCost.rounds).show("%.1f"),
        ratio,
        goal);
  }

  /** The CPU time of a node for one kind of request. */
  private static final class Cost {
    private final Variant variant;
    private final Requests requests;
    private final List<Double> rounds = new ArrayList<>();
    private long totalNanos;
    private long totalRequests;

    Cost(Variant variant, Requests requests) {
      this.variant = variant;
      this.requests = requests;
    }

    void runRound(boolean isMeasured) {
      variant.prepare().run();
      var before = variant.node().process().cpu();
      long requestsOfRound = requests.run();
      long nanosOfRound = variant.node().process().cpu().minus(before).toNanos();
      if (isMeasured) {
        totalNanos += nanosOfRound;
        totalRequests += requestsOfRound;
        rounds.add(nanosOfRound / 1e3 / requestsOfRound);
      }
    }

    double micros() {
      return totalNanos / 1e3 / totalRequests;
    }
  }
}
