package dev.rollcall.http;

import dev.rollcall.client.balance.Attempts;
import dev.rollcall.client.balance.Balancer;
import dev.rollcall.client.balance.Retries;
import dev.rollcall.client.cache.CacheState;
import dev.rollcall.client.cache.ServiceCache;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A service with its cache, balancer and retry budgets. Thread-safe. */
final class Service {
  private static final long CALL_TIME_PRECISION_NANOS = 1_000_000_000L;

  /** The time to wait for the registry before a call uses the instances of {@link #previous}. */
  private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(1);

  private final ServiceCache cache;
  private final Balancer balancer;
  private final int attempts;
  private final Retries repeatable;
  private final Retries unsent;

  /**
   * The object that served this name until it was closed as idle. Calls use its instances until the
   * registry has responded.
   */
  private volatile @Nullable Service previous;

  private volatile long calledNanos = System.nanoTime();
  private volatile boolean isOpen = true;
  private volatile boolean isCachePrivate = true;

  Service(ServiceCache cache, Balancer balancer, int attempts, @Nullable Service previous) {
    this.cache = cache;
    this.balancer = balancer;
    this.attempts = attempts;
    this.previous = previous;
    repeatable = Retries.ofRepeatable().attempts(attempts);
    unsent = Retries.ofUnsent().attempts(attempts);
  }

  /** Records a call. Returns false when this object was closed because it was idle. */
  boolean markCalled() {
    long now = System.nanoTime();
    // Writes the field only when needed, which avoids contention.
    if (now - calledNanos > CALL_TIME_PRECISION_NANOS) {
      calledNanos = now;
    }
    return isOpen;
  }

  /**
   * Closes the cache if the service is idle. Concurrent calls can still use its instances.
   *
   * @param caches the application's function for caches. If it returns the same cache again, the
   *     application may use that cache elsewhere, and it is not closed
   */
  void release(Duration idle, Function<String, ServiceCache> caches) {
    boolean isIdle = System.nanoTime() - calledNanos > idle.toNanos();
    if (isIdle && isOpen && isCachePrivate && cache.state().isLive()) {
      ServiceCache secondCache = caches.apply(name());
      isCachePrivate = secondCache != cache;
      if (isCachePrivate) {
        secondCache.close();
        isOpen = false;
        cache.close();
      }
    }
  }

  String name() {
    return cache.service();
  }

  /** Begins a call. Must be called after {@link #ready} has completed. */
  Attempts attempts(boolean isRepeatable) {
    Service source = previous;
    if (source == null || hasState()) {
      previous = null;
      source = this;
    }
    return source.balancer.attempts(isRepeatable ? repeatable : unsent);
  }

  /** Starts the deadline of a call. */
  Deadline deadline(Duration timeout, boolean isRepeatable) {
    return new Deadline(timeout, isRepeatable ? attempts : 1);
  }

  /** Returns a future that completes when the instances are known, or at the deadline. */
  CompletableFuture<Void> ready(Deadline deadline) {
    if (hasState()) {
      return CompletableFuture.completedFuture(null);
    }
    Duration left = deadline.remaining();
    Duration time =
        previous == null || left.compareTo(REGISTRY_TIMEOUT) < 0 ? left : REGISTRY_TIMEOUT;
    return cache
        .ready()
        .exceptionally(refused -> null) // noInstanceFailure() reports the cause
        .completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS);
  }

  private boolean hasState() {
    return !(cache.state() instanceof CacheState.Empty);
  }

  /** Returns the exception for a service without an instance that can be called. */
  ConnectException noInstanceFailure() {
    String cause = "";
    if (cache.state() instanceof CacheState.Empty empty) {
      cause = "the registry has not answered yet" + (empty.cause().isEmpty() ? "" : ": ");
      cause += empty.cause();
    } else if (cache.state() instanceof CacheState.Refused refused) {
      cause = "the registry refuses the request: " + refused.cause().getMessage();
    } else if (cache.instances().isEmpty()) {
      cause = "no instance is registered";
    } else {
      cause =
          "none of the %d registered instances is UP and has a suitable endpoint"
              .formatted(cache.instances().size());
    }
    return new ConnectException("no instance of " + name() + " can be called: " + cause);
  }
}
