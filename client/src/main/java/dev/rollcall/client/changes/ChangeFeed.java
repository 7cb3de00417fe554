package dev.rollcall.client.changes;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.watch.ChangesListener;
import dev.rollcall.client.internal.watch.Watches;
import java.util.OptionalLong;
import java.util.concurrent.Executor;

/**
 * Delivers all changes, beginning with a given revision, to one listener. A program that stores
 * {@link #position} can continue later: pass the revision after it to {@link ChangeQuery#from(long,
 * String)}. Thread-safe.
 */
public final class ChangeFeed implements AutoCloseable {
  /**
   * The limit for the size of the changes that wait for the listener. Above it, the client stops
   * reading from the node.
   */
  private static final int WAITING_BYTES_MAX = 1 << 20;

  /** The assumed memory overhead of each waiting call of the listener. */
  private static final int CALL_OVERHEAD_BYTES = 256;

  private final EventLoop loop;
  private final Executor callbacks;
  private final Watches watches;
  private final ChangeListener listener;
  private final String namespace;
  private final Runnable removeFeed;
  private volatile Position position = new Position(0, "");
  private volatile boolean isClosed;

  // Accessed only on the event loop.
  private ChangeQuery query;
  private String historyId = "";
  private int waitingBytes;
  private boolean isDegraded;
  private Runnable endWatch = () -> {};

  /**
   * The position of the listener.
   *
   * @param revision last revision that was delivered completely; 0 before the feed has started
   * @param historyId id of the history to which the revision belongs, in hexadecimal digits
   */
  public record Position(long revision, String historyId) {}

  /** Creates a feed. It owns {@code watches}, and closes them when it ends. */
  ChangeFeed(
      EventLoop loop,
      Executor callbacks,
      Watches watches,
      String namespace,
      ChangeQuery query,
      ChangeListener listener,
      Runnable removeFeed) {
    this.loop = loop;
    this.callbacks = callbacks;
    this.watches = watches;
    this.namespace = namespace;
    this.query = query;
    this.listener = listener;
    this.removeFeed = removeFeed;
  }

  /** Starts the feed. Called only on the event loop. */
  void start() {
    endWatch = watches.watchChanges(namespace, query, new WatchHandler());
  }

  /** The position of the listener. */
  public Position position() {
    return position;
  }

  /** Closes the feed: the listener is not called again. Does not block. */
  @Override
  public void close() {
    isClosed = true;
    loop.execute(this::end);
  }

  /** Closes the feed. Called only on the event loop. */
  void end() {
    isClosed = true;
    endWatch.run();
    watches.close();
    removeFeed.run();
  }

  private void deliver(Runnable call, int bytes) {
    waitingBytes += bytes;
    callbacks.execute(() -> {
      try {
        if (!isClosed) {
          call.run();
        }
      } finally {
        loop.execute(() -> delivered(bytes));
      }
    });
  }

  private void delivered(int bytes) {
    waitingBytes -= bytes;
    watches.changeHandled();
  }

  /**
   * Continues from the revision that the listener returned for a gap, or ends the feed. Called on
   * the callback thread.
   */
  private void resumeAfter(ChangeGap gap, OptionalLong resumeRevision) {
    if (resumeRevision.isEmpty()) {
      fail(
          new RegistryException.Refused(
              Reason.named(gap.kind().name()),
              "the changes from revision " + gap.wantedRevision() + " on are no longer available",
              0,
              null));
      return;
    }
    loop.execute(() -> {
      if (!isClosed) {
        query = query.from(resumeRevision.getAsLong(), gap.historyId());
        start();
      }
    });
  }

  private void fail(RegistryException cause) {
    isClosed = true;
    loop.execute(this::end);
    listener.ended(cause);
  }

  /** Receives the events of the watch. Used only on the event loop. */
  private final class WatchHandler implements ChangesListener {
    @Override
    public void begun(long nextRevision, String history) {
      historyId = history;
      progress(nextRevision - 1, false);
    }

    @Override
    public void changed(RevisionChanges changes, int bytes) {
      var newPosition = new Position(changes.revision(), historyId);
      deliver(
          () -> {
            try {
              listener.changed(changes);
            } finally {
              position = newPosition;
            }
          },
          CALL_OVERHEAD_BYTES + bytes);
    }

    @Override
    public void progressed(long revision) {
      progress(revision, true);
    }

    private void progress(long revision, boolean notifiesListener) {
      var newPosition = new Position(revision, historyId);
      deliver(
          () -> {
            position = newPosition;
            if (notifiesListener) {
              listener.progressed(revision);
            }
          },
          CALL_OVERHEAD_BYTES);
    }

    @Override
    public long appliedRevision() {
      return position.revision();
    }

    @Override
    public boolean isFull() {
      return waitingBytes >= WAITING_BYTES_MAX;
    }

    @Override
    public void fresh() {
      if (isDegraded) {
        isDegraded = false;
        deliver(listener::live, CALL_OVERHEAD_BYTES);
      }
    }

    @Override
    public void stale(String cause) {
      if (!isDegraded) {
        isDegraded = true;
        deliver(() -> listener.degraded(cause), CALL_OVERHEAD_BYTES);
      }
    }

    @Override
    public void gap(ChangeGap gap) {
      deliver(() -> resumeAfter(gap, listener.gap(gap)), 0);
    }

    @Override
    public void refused(RegistryException cause) {
      deliver(() -> fail(cause), 0);
    }
  }
}
