package dev.rollcall.agent.consul;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs actions later, at most one for each key. Callers and actions hold the same lock, so an
 * action never runs after it was cancelled or replaced.
 *
 * @param <K> type of the keys
 */
final class Timers<K> implements AutoCloseable {
  private final Object lock;
  private final Map<K, Timer> pending = new HashMap<>();
  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().daemon().name("consul-timers").factory(),
          new ThreadPoolExecutor.DiscardPolicy());
  private long lastNumber;

  private record Timer(long number, Future<?> future) {}

  Timers(Object lock) {
    this.lock = lock;
    executor.setRemoveOnCancelPolicy(true);
  }

  /** Schedules an action, in place of an earlier one with this key. */
  void set(K key, Duration delay, Runnable action) {
    cancel(key);
    long number = ++lastNumber;
    Runnable run = () -> run(key, number, action);
    pending.put(
        key, new Timer(number, executor.schedule(run, delay.toNanos(), TimeUnit.NANOSECONDS)));
  }

  private void run(K key, long number, Runnable action) {
    synchronized (lock) {
      Timer timer = pending.get(key);
      if (timer != null && timer.number == number) {
        pending.remove(key);
        action.run();
      }
    }
  }

  boolean isSet(K key) {
    return pending.containsKey(key);
  }

  void cancel(K key) {
    Timer timer = pending.remove(key);
    if (timer != null) {
      timer.future.cancel(false);
    }
  }

  @Override
  public void close() {
    pending.clear();
    executor.shutdownNow();
  }
}
