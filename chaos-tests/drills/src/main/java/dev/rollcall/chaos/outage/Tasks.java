package dev.rollcall.chaos.outage;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Virtual threads that are stopped together. They do not wait on a shared latch, because each of
 * its timeouts would walk the queue of all waiting threads. Thread-safe.
 */
final class Tasks {
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private volatile boolean isStopped;

  void start(Runnable task) {
    threads.add(Thread.startVirtualThread(task));
  }

  boolean isStopped() {
    return isStopped;
  }

  /** Pauses the calling task; returns false as soon as the tasks are stopped. */
  boolean pause(Duration duration) {
    long endNanos = System.nanoTime() + duration.toNanos();
    while (!isStopped && endNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(endNanos - System.nanoTime());
    }
    return !isStopped;
  }

  /** Waits until all tasks have ended, but not beyond this time. */
  void awaitEnd(long deadlineNanos) throws InterruptedException {
    for (Thread thread : threads) {
      thread.join(Duration.ofNanos(deadlineNanos - System.nanoTime()));
    }
  }

  /** Ends the pauses, and waits for requests in progress. */
  void stop() throws InterruptedException {
    isStopped = true;
    threads.forEach(LockSupport::unpark);
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
