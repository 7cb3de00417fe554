package dev.rollcall.spring.balance;

import dev.rollcall.client.balance.Balancer;
import dev.rollcall.client.balance.Outcome;
import dev.rollcall.client.balance.Retries;
import dev.rollcall.client.balance.Target;
import dev.rollcall.client.cache.ServiceCache;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A service that this application calls. Thread-safe. */
final class BalancedService {
  /** The highest number of picks in the search for an instance that was not tried yet. */
  private static final int PICKS_MAX = 16;

  private final String name;
  private final CompletableFuture<ServiceCache> cache;
  private final Balancer balancer;
  private final Optional<String> keyHeader;
  private final Retries retries = Retries.ofUnsent();

  /**
   * The budget for Spring's own retries. Spring's properties set the number of retries per call.
   */
  private final Retries springRetries = Retries.ofRepeatable();

  /**
   * Creates a service.
   *
   * @param cache completes when the instances are known, or after a timeout
   */
  BalancedService(
      String name,
      CompletionStage<ServiceCache> cache,
      Balancer balancer,
      Optional<String> keyHeader) {
    this.name = name;
    this.cache = cache.toCompletableFuture();
    this.balancer = balancer;
    this.keyHeader = keyHeader;
  }

  String name() {
    return name;
  }

  /** Begins a call. */
  BalancedCall begin() {
    retries.began();
    springRetries.began();
    return new BalancedCall(name);
  }

  /** The name of the header with the key of a call. */
  Optional<String> keyHeader() {
    return keyHeader;
  }

  /** Returns the number of instances in the registry, whatever their status. */
  Mono<Integer> count() {
    return cache.isDone()
        ? Mono.just(instanceCount())
        // The future completes on a shared thread, which must not be blocked.
        : Mono.fromFuture(cache, true).publishOn(Schedulers.parallel()).map(it -> instanceCount());
  }

  private int instanceCount() {
    return cache.isDone() ? cache.join().instances().size() : 0;
  }

  /**
   * Picks an instance, if possible one that was not tried for this call.
   *
   * @param key key of the call; empty for a call without a key
   * @return null when no instance can be called
   */
  @Nullable Target pick(Optional<String> key, BalancedCall call) {
    Target avoid = call.last();
    Target target = null;
    for (int i = 0; i < PICKS_MAX && (target == null || call.hasTried(target)); i++) {
      target =
          key.isPresent()
              ? balancer.pick(Balancer.key(i == 0 ? key.get() : key.get() + '#' + i), avoid)
              : balancer.pick(avoid);
      if (target == null) {
        return null;
      }
    }
    return target;
  }

  /**
   * Returns whether to retry a failed call: if it was certainly not executed, there is another
   * instance, and the budget allows it.
   */
  boolean mayRetry(Throwable failure, BalancedCall call) {
    int attempts = call.recordFailure();
    if (!call.attempt().isRefused() || isTlsFailure(failure)) {
      return false;
    }
    Target other = pick(Optional.empty(), call);
    return (other == null ? instanceCount() == 0 : !call.hasTried(other))
        && retries.allow(Outcome.NOT_SENT, attempts);
  }

  /** Returns whether the budget allows a retry by Spring. */
  boolean isRetryAllowed() {
    return springRetries.allow(Outcome.FAILED, 1);
  }

  /**
   * Returns whether TLS failed. Then the body of the request may have been read already, and it can
   * be read only once.
   */
  private static boolean isTlsFailure(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(SSLException.class::isInstance);
  }
}
