package dev.rollcall.client.internal.watch;

import com.google.protobuf.ByteString;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.internal.transport.Backoff;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.WatchResponse;
import java.time.Duration;

/**
 * The client's side of the watch protocol for one watch. Checks the order of messages, and passes
 * only complete revisions to the listener. Has no access to the stream and the clock: a {@link
 * Verdict} tells the owner of the stream how to continue.
 */
abstract class Watch {
  /** What the stream's owner has to do after a message. */
  enum Verdict {
    /** Nothing to do. */
    CONTINUE,
    /**
     * The node has violated the protocol: cancel the watch, and create it again when the node has
     * confirmed the cancellation.
     */
    CANCEL,
    /** This watch has ended: create it again on the same stream. */
    CREATE,
    /**
     * The node refused the token. Open a new stream with the current token. But if other watches
     * work on this stream, its token is valid: then create only this watch again.
     */
    REAUTHENTICATE,
    /** This node cannot serve the watch: move all watches to another node. */
    LEAVE_NODE,
    /** This watch has ended, and its listener was called: remove it. */
    END
  }

  /** The phases of a watch. */
  enum Phase {
    /** The watch is not on the stream. */
    IDLE,
    /** The watch was requested, and the node has not confirmed it yet. */
    CREATING,
    /** The node has confirmed the watch; the first snapshot is not complete yet. */
    LOADING,
    /** The first state is complete; changes follow. */
    FOLLOWING,
    /** The watch was canceled; the node has not confirmed it yet. */
    CANCELING
  }

  private final Backoff restarts;
  Phase phase = Phase.IDLE;
  ByteString historyId = ByteString.EMPTY;
  private long watchId;
  private boolean isNodeStale;
  private boolean isUpToDate;
  private String problem = "";
  private long lastMessageNanos;

  Watch(Backoff restarts) {
    this.restarts = restarts;
  }

  /** The pause before this watch is created again. */
  final Duration restartDelay() {
    return restarts.next();
  }

  /** Resets the pause after a complete revision. */
  final void advanced() {
    restarts.reset();
  }

  /**
   * Returns the request that creates the watch with a new id. The watch continues from its current
   * revision.
   */
  final CreateWatch create(long newWatchId, long nowNanos) {
    watchId = newWatchId;
    phase = Phase.CREATING;
    isNodeStale = false;
    lastMessageNanos = nowNanos;
    dropParts();
    return request().setWatchId(newWatchId).build();
  }

  /** Returns the request for the watch, without the id. */
  abstract CreateWatch.Builder request();

  /** Drops the parts of an incomplete revision or snapshot. */
  abstract void dropParts();

  final long watchId() {
    return watchId;
  }

  /** The last revision that was delivered completely. */
  abstract long appliedRevision();

  /** Returns whether so many changes wait for the listener that the client has to stop reading. */
  boolean isFull() {
    return false;
  }

  /** The reason for the last verdict other than CONTINUE; one line. */
  final String problem() {
    return problem;
  }

  final boolean isFollowing() {
    return phase == Phase.FOLLOWING;
  }

  final boolean isNodeStale() {
    return isNodeStale;
  }

  /** Returns whether an expected message of the node is overdue. */
  final boolean isOverdue(long nowNanos, long timeoutNanos) {
    return phase != Phase.FOLLOWING
        && phase != Phase.IDLE
        && nowNanos - lastMessageNanos > timeoutNanos;
  }

  /** Records that the stream of the watch has ended, with the cause. */
  final void disconnected(String cause) {
    phase = Phase.IDLE;
    isNodeStale = false;
    dropParts();
    // Reported even if the state was already out of date, because the cause may have changed.
    isUpToDate = false;
    notifyStale(cause);
  }

  /** Reports the state as up to date. */
  abstract void notifyFresh();

  /** Reports that the state may be out of date. */
  abstract void notifyStale(String cause);

  /** Handles the next message of the current watch id. */
  final Verdict receive(WatchResponse response, long nowNanos) {
    lastMessageNanos = nowNanos;
    if (phase == Phase.CANCELING) {
      return response.hasCanceled() ? Verdict.CREATE : Verdict.CONTINUE;
    }
    try {
      Verdict verdict = dispatch(response);
      notifyFreshness(problem);
      return verdict;
    } catch (RegistryException e) {
      return broken("this client cannot read the message: " + e.getMessage());
    }
  }

  abstract Verdict dispatch(WatchResponse response);

  /** Reports when the state becomes up to date, or stops being so. */
  private void notifyFreshness(String cause) {
    boolean isUpToDateNow = phase == Phase.FOLLOWING && !isNodeStale;
    if (isUpToDateNow && !isUpToDate) {
      isUpToDate = true;
      notifyFresh();
    } else if (!isUpToDateNow && isUpToDate) {
      isUpToDate = false;
      notifyStale(cause);
    }
  }

  final Verdict freshness(boolean stale) {
    isNodeStale = stale;
    problem = stale ? "the node has no contact with its leader" : "";
    if (stale && !isUpToDate) {
      notifyStale(problem); // still out of date, but possibly with another cause
    }
    return Verdict.CONTINUE;
  }

  final Verdict broken(String cause) {
    problem = cause;
    phase = Phase.CANCELING;
    dropParts();
    notifyFreshness(cause);
    return Verdict.CANCEL;
  }

  final Verdict leaveNode(String cause) {
    removedFromStream(cause);
    return Verdict.LEAVE_NODE;
  }

  /** Records that the watch is no longer on the stream. */
  final void removedFromStream(String cause) {
    problem = cause;
    phase = Phase.IDLE;
    dropParts();
  }
}
