package dev.rollcall.client;

import dev.rollcall.client.internal.transport.LossExecutor;
import dev.rollcall.client.internal.transport.SingleThreadFactory;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs code of the application: listeners and continuations of futures, one at a time and in order.
 * Listeners for a lost lock or lease run on {@link #losses}, so that no other listener delays them.
 * Exceptions are logged.
 */
final class Callbacks implements Executor, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("dev.rollcall.client");
  private static final long IDLE_SECONDS = 30;

  private final Executor executor;
  private final Executor losses;
  private final Runnable close;

  private Callbacks(Executor executor, Executor losses, Runnable close) {
    this.executor = executor;
    this.losses = losses;
    this.close = close;
  }

  /**
   * Returns callbacks on a daemon thread named {@code rollcall-callbacks}, which stops while it is
   * idle.
   */
  static Callbacks onThread() {
    var thread = new SingleThreadFactory("rollcall-callbacks");
    var pool =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            thread,
            (task, closed) -> {}); // a closed client has no listeners
    pool.allowCoreThreadTimeOut(true);
    var losses = new LossExecutor();
    return new Callbacks(
        pool,
        losses,
        () -> {
          pool.shutdown();
          losses.close();
          thread.awaitEnd();
        });
  }

  /**
   * Returns callbacks on the program's own executor, which must run tasks one at a time in order.
   */
  static Callbacks on(Executor executor) {
    return new Callbacks(executor, executor, () -> {});
  }

  /**
   * The executor for listeners of a lost lock or lease, which must not wait for other callbacks.
   */
  Executor losses() {
    return task -> losses.execute(() -> runLogged(task));
  }

  @Override
  public void execute(Runnable task) {
    executor.execute(() -> runLogged(task));
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "a listener of the registry client failed", e);
    }
  }

  /** Closes this executor. Waits up to 2 s for the tasks already enqueued. */
  @Override
  public void close() {
    close.run();
  }
}
