package dev.rollcall.client.internal.transport;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * The single thread that owns all mutable state of a client, with its clock and random numbers.
 * Tests replace it with virtual time. Tasks run one at a time, in the order in which they were
 * added. A task never blocks, and never calls code of the application. Thread-safe.
 */
public interface EventLoop extends AutoCloseable {
  /** Runs a task after those already enqueued; drops it when the loop is closed. */
  void execute(Runnable task);

  /** Runs a task after a delay, unless the task is canceled or the loop is closed first. */
  Timer schedule(Duration delay, Runnable task);

  /** Nanoseconds of a monotonic clock. */
  long nanoTime();

  /** Microseconds since 1970, by the wall clock, which may jump. */
  long wallMicros();

  /** Returns a random number, uniform in [0, 1). */
  double random();

  /**
   * Waits for a future that a task completes. Must not be called on the loop itself.
   *
   * @throws TimeoutException when the future is not complete in time
   * @throws ExecutionException when the future completed exceptionally
   * @throws IllegalStateException when called on the loop, which would cause a deadlock
   */
  <T> T await(CompletableFuture<T> future, Duration timeout)
      throws InterruptedException, TimeoutException, ExecutionException;

  /**
   * Stops the thread after the tasks that are already enqueued, and waits briefly for it. Scheduled
   * tasks are dropped.
   */
  @Override
  void close();

  /** A scheduled task. */
  interface Timer {
    /** Does nothing. */
    Timer NONE = () -> {};

    /** Cancels the task, unless it has already run. */
    void cancel();
  }
}
