package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.ChaosFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Starts callers, collects their calls, and waits until they follow changes. Not thread-safe. */
final class Callers implements AutoCloseable {
  /**
   * The number of calls in a row that show that a caller avoids an instance. A random choice among
   * four instances misses one of them so often once in a million times.
   */
  private static final int AVOIDED_MIN = 48;

  private final XdsTestbed testbed;
  private final List<Caller> all = new ArrayList<>();
  private final List<Caller> running = new ArrayList<>();

  Callers(XdsTestbed testbed) {
    this.testbed = testbed;
  }

  /** Starts a gRPC program, which calls each name at this rate. */
  Caller startProgram(Kind kind, List<String> names, int perSecond) {
    return add(new GrpcProgram(testbed, kind, names, perSecond));
  }

  /** Starts an Envoy, without requests. */
  EnvoyCaller startEnvoy(Kind kind, List<Target> targets) {
    return add(new EnvoyCaller(testbed, kind, targets));
  }

  private <C extends Caller> C add(C caller) {
    all.add(caller);
    running.add(caller);
    return caller;
  }

  /** Returns the callers that have not been stopped. */
  List<Caller> running() {
    return List.copyOf(running);
  }

  /** Waits until each caller has finished so many further calls to each of its names. */
  void awaitCalls(int count) {
    long since = System.currentTimeMillis();
    for (Caller caller : running) {
      for (String name : caller.names()) {
        await(caller, "call " + name, () -> caller.calls(name, since).size() >= count);
      }
    }
  }

  /** Waits until each of these kinds has called an instance; returns the time that this took. */
  Duration awaitCalled(String instance, Predicate<Kind> kinds) {
    long since = System.currentTimeMillis();
    Predicate<Call> isAwaited = call -> call.startMillis() >= since && call.isFrom(instance);
    long last = since;
    for (Caller caller : running) {
      if (kinds.test(caller.kind())) {
        await(caller, "call " + instance, () -> caller.calls().anyMatch(isAwaited));
        long first =
            caller.calls().filter(isAwaited).mapToLong(Call::startMillis).min().orElseThrow();
        last = Math.max(last, first);
      }
    }
    return Duration.ofMillis(last - since);
  }

  /** Waits until each caller has called an instance; returns the time that this took. */
  Duration awaitCalled(String instance) {
    return awaitCalled(instance, kind -> true);
  }

  /**
   * Waits until no caller makes certain calls to a service any more; returns the time until the
   * last of them.
   *
   * @param what the calls to avoid, for the error message
   */
  Duration awaitAvoided(String service, String what, Predicate<Call> isUnwanted) {
    long since = System.currentTimeMillis();
    for (Caller caller : running) {
      await(
          caller,
          "avoid " + what,
          () ->
              caller.calls(service, since).reversed().stream()
                      .takeWhile(isUnwanted.negate())
                      .count()
                  >= AVOIDED_MIN);
    }
    long last =
        calls(since).stream()
            .filter(call -> call.isTo(service) && isUnwanted.test(call))
            .mapToLong(Call::startMillis)
            .max()
            .orElse(since);
    return Duration.ofMillis(last - since);
  }

  private static void await(Caller caller, String what, BooleanSupplier condition) {
    try {
      Polling.await(caller.kind().title() + " to " + what, condition);
    } catch (ChaosFailure e) {
      String last =
          caller.calls().reduce((earlier, later) -> later).map(Call::text).orElse("no call");
      throw new ChaosFailure(e.getMessage() + "; last: " + last, e);
    }
  }

  /** Returns the finished calls of all callers that began at this time or later. */
  List<Call> calls(long sinceMillis) {
    return all.stream()
        .flatMap(Caller::calls)
        .filter(call -> call.startMillis() >= sinceMillis)
        .toList();
  }

  /** Stops callers after their last calls. */
  void stop(List<? extends Caller> callers) {
    running.removeAll(callers);
    callers.forEach(Caller::stop);
  }

  @Override
  public void close() {
    all.forEach(Caller::close);
  }
}
