package dev.rollcall.spring.balance;

import dev.rollcall.client.balance.Outcome;
import dev.rollcall.client.balance.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * One call of the application to a service, with the instances that were tried. The load balancer
 * finds this object in the context of a reactive call, or in a thread local for a blocking call.
 */
final class BalancedCall {
  private static final ThreadLocal<@Nullable BalancedCall> OF_THREAD = new ThreadLocal<>();

  /** Code that runs as part of a blocking call. */
  interface Work<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  private final String service;
  private final AtomicInteger failures = new AtomicInteger();
  private volatile List<CalledInstance> tried = List.of();
  private volatile Attempt attempt = new Attempt();

  BalancedCall(String service) {
    this.service = service;
  }

  /**
   * Returns the current call to a service, or a new one when the HTTP client has not started one.
   */
  static BalancedCall of(String service, ContextView context) {
    return context
        .<BalancedCall>getOrEmpty(BalancedCall.class)
        .or(() -> Optional.ofNullable(OF_THREAD.get()))
        .filter(call -> call.service.equals(service))
        .orElseGet(() -> new BalancedCall(service));
  }

  Context in(Context context) {
    return context.put(BalancedCall.class, this);
  }

  /**
   * Makes this the current call of the thread while the code runs, so that the load balancer finds
   * it.
   */
  <T extends @Nullable Object, E extends Exception> T run(Work<T, E> work) throws E {
    BalancedCall outer = OF_THREAD.get();
    OF_THREAD.set(this);
    try {
      return work.run();
    } finally {
      if (outer == null) {
        OF_THREAD.remove();
      } else {
        OF_THREAD.set(outer);
      }
    }
  }

  String service() {
    return service;
  }

  /** Adds the instance for the next attempt. */
  CalledInstance addInstance(Target target) {
    var instance = new CalledInstance(this, target);
    var all = new ArrayList<>(tried);
    all.add(instance);
    tried = List.copyOf(all);
    return instance;
  }

  /** Begins another attempt. */
  Attempt beginAttempt() {
    Attempt next = new Attempt();
    attempt = next;
    return next;
  }

  /** Returns the attempt that was begun last. */
  Attempt attempt() {
    return attempt;
  }

  /**
   * Records a failed attempt.
   *
   * @return the number of attempts, including those at instances of other registries
   */
  int recordFailure() {
    // Neither count is complete: `tried` omits instances of other registries, and `failures` omits
    // attempts that got a response.
    return Math.max(tried.size(), failures.incrementAndGet());
  }

  boolean hasFailed() {
    return failures.get() > 0;
  }

  boolean hasTried(Target target) {
    return tried.stream().anyMatch(it -> it.target().equals(target));
  }

  /** Returns the instance of the last attempt; null before the first. */
  @Nullable Target last() {
    List<CalledInstance> all = tried;
    return all.isEmpty() ? null : all.get(all.size() - 1).target();
  }

  /**
   * Records that the caller canceled the call, which Spring does not report.
   *
   * @param outcome outcome of a partial response; null without a response
   */
  void cancel(@Nullable Outcome outcome) {
    tried.forEach(instance -> instance.cancel(outcome));
  }
}
