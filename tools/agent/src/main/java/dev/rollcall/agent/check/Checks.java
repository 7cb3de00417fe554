package dev.rollcall.agent.check;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Runs the health checks of services, each on its own thread, and reports changes. Thread-safe.
 *
 * @param <K> type of the services' keys
 */
public final class Checks<K> implements AutoCloseable {
  private static final long SPREAD_MILLIS_MAX = 1_000;

  private final Map<K, Thread> running = new ConcurrentHashMap<>();
  private final Prober prober;

  /** Executes a check once. */
  @FunctionalInterface
  public interface Prober {
    /** Returns the result, within the timeout of the check. */
    CheckResult probe(Check check) throws InterruptedException;
  }

  /** Receives changes of the health. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Called when the state, its cause or the output has changed, or when the service was down for
     * too long.
     *
     * @param isRegistrable whether the service stays registered
     */
    void changed(Health health, boolean isRegistrable);
  }

  /** Creates an instance without checks. */
  public Checks(Prober prober) {
    this.prober = prober;
  }

  /** Starts a check, in place of an earlier one with this key. */
  public void start(K key, Check check, Listener listener) {
    Thread thread = Thread.ofVirtual().unstarted(() -> run(key, check, listener));
    Thread before = running.put(key, thread);
    if (before != null) {
      before.interrupt();
    }
    thread.start();
  }

  /** Stops a check. */
  public void stop(K key) {
    Thread thread = running.remove(key);
    if (thread != null) {
      thread.interrupt();
    }
  }

  private void run(K key, Check check, Listener listener) {
    Health health = Health.beginning(check);
    boolean wasRegistrable = true;
    try {
      // The random delay keeps checks from all running at the same time. It is short, so that
      // registrations by an earlier agent do not expire.
      long delayMax = Math.min(SPREAD_MILLIS_MAX, check.interval().toMillis() / 10);
      long delay = ThreadLocalRandom.current().nextLong(1 + delayMax);
      TimeUnit.MILLISECONDS.sleep(delay);
      while (true) {
        CheckResult result = probe(check);
        if (running.get(key) != Thread.currentThread()) {
          return; // another check has replaced this one
        }
        long now = System.nanoTime();
        Health next = health.after(result, check, now);
        boolean isRegistrable = next.isRegistrable(check, now);
        if (!health.isKnown()
            || next.isUp() != health.isUp()
            || !next.cause().equals(health.cause())
            || !next.output().equals(health.output())
            || isRegistrable != wasRegistrable) {
          listener.changed(next, isRegistrable);
        }
        health = next;
        wasRegistrable = isRegistrable;
        TimeUnit.NANOSECONDS.sleep(check.interval().toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the check was stopped
    }
  }

  /** Executes the check; an exception counts as a failure. */
  private CheckResult probe(Check check) throws InterruptedException {
    try {
      return prober.probe(check);
    } catch (RuntimeException e) {
      return CheckResult.bad(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() {
    running.values().forEach(Thread::interrupt);
  }
}
