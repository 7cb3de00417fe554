package dev.rollcall.agent.sidecar;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches values by name, and returns the last one while the source fails or is slow. Concurrent
 * callers share one request. Thread-safe.
 */
final class LastKnown<V> {
  /** The waits are shorter than the timeouts of resolvers. */
  private static final Duration FIRST_WAIT = Duration.ofSeconds(3);

  private static final Duration LATER_WAIT = Duration.ofMillis(300);

  private final int namesMax;

  /** In order of use. Guards itself and its entries. */
  private final SequencedMap<String, Entry<V>> entries = new LinkedHashMap<>();

  private static final class Entry<V> {
    @Nullable V last;
    @Nullable CompletableFuture<V> request;

    /** Whether callers have waited in vain; later ones then wait less. */
    boolean isFailing;
  }

  LastKnown(int namesMax) {
    this.namesMax = namesMax;
  }

  /**
   * Returns a value.
   *
   * @param isCurrent returns whether the last value may be used without a request
   * @throws IllegalStateException if there is neither a new nor an earlier value
   */
  V get(String name, Predicate<V> isCurrent, Supplier<V> source) {
    V last;
    CompletableFuture<V> request;
    Entry<V> entry;
    Duration wait;
    synchronized (entries) {
      entry = entries.getOrDefault(name, new Entry<>());
      entries.putLast(name, entry);
      if (entries.size() > namesMax) {
        entries.pollFirstEntry();
      }
      last = entry.last;
      if (last != null && isCurrent.test(last)) {
        return last;
      }
      wait = last == null && !entry.isFailing ? FIRST_WAIT : LATER_WAIT;
      request = entry.request;
      if (request == null || request.isDone()) {
        request =
            CompletableFuture.supplyAsync(() -> fetch(entry, source), Thread::startVirtualThread);
        entry.request = request;
      }
    }
    try {
      return request.get(wait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      synchronized (entries) {
        entry.isFailing = true;
      }
      if (last == null) {
        throw new IllegalStateException("no data of " + name, e);
      }
      return last;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private V fetch(Entry<V> entry, Supplier<V> source) {
    V value = source.get();
    synchronized (entries) {
      entry.last = value;
    }
    return value;
  }
}
