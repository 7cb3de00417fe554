package dev.rollcall.agent.registry;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Wakes the registrar for a round of requests, and lets other threads wait for that round.
 * Thread-safe.
 */
final class Rounds {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Condition finished = lock.newCondition();

  /** Numbers of changes: all, those before the latest round, and those before a finished round. */
  private long changes = 1;

  private long begun;
  private long done;
  private boolean isUnreachable;

  /** Requests a round. */
  void request() {
    locked(() -> {
      changes++;
      changed.signal();
    });
  }

  /** Begins a round, which covers all changes so far. */
  void begin() {
    locked(() -> begun = changes);
  }

  /** Ends the round. */
  void end(boolean wasUnreachable) {
    locked(() -> {
      done = begun;
      isUnreachable = wasUnreachable;
      finished.signalAll();
    });
  }

  /** Waits until a round is requested, or the time is over. */
  void awaitRequest(Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long nanos = timeout.toNanos();
      while (begun == changes && nanos > 0) {
        nanos = changed.awaitNanos(nanos);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until a round has covered all changes so far, or the time is over. Does not wait while
   * the registry is unreachable.
   */
  void awaitEnd(Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long needed = changes;
      long nanos = timeout.toNanos();
      while (done < needed && !isUnreachable && nanos > 0) {
        nanos = finished.awaitNanos(nanos);
      }
    } finally {
      lock.unlock();
    }
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }
}
