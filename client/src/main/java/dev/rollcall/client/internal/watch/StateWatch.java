package dev.rollcall.client.internal.watch;

import com.google.protobuf.ByteString;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.internal.transport.Backoff;
import dev.rollcall.client.internal.transport.LastWrite;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.v1.WatchCanceled;
import dev.rollcall.v1.WatchCreated;
import dev.rollcall.v1.WatchDelta;
import dev.rollcall.v1.WatchDeltas;
import dev.rollcall.v1.WatchMode;
import dev.rollcall.v1.WatchResponse;
import dev.rollcall.v1.WatchSnapshot;

/** A STATE watch. Delivers a snapshot, and then deltas without gaps. */
final class StateWatch extends Watch {
  private final StateParts parts;
  private final StateListener listener;
  private final LastWrite lastWrite;

  /** The revision of the last complete snapshot or delta. */
  private long revision;

  /**
   * The revision up to which the state is known to be complete: {@link #revision}, or a later one
   * that the node has reported as progress.
   */
  private long confirmedRevision;

  /**
   * The number of remaining attempts in which the watch requires a state that includes the client's
   * own writes. After these the client accepts an older state, because it is possible that no node
   * has a newer one.
   */
  private int lastWriteAttempts = 3;

  /**
   * The number of consecutive refusals before the listener is called: a node that is slightly
   * behind may refuse a watch that another node has just allowed.
   */
  private static final int REFUSALS_TO_REPORT = 3;

  /** Whether any node ever accepted this watch. */
  private boolean wasCreated;

  /** The number of refusals since a node last accepted this watch. */
  private int refusals;

  /** Whether further parts of {@code partRevision} will follow. */
  private boolean isPartial;

  private boolean isPartOfDelta;
  private long partRevision;

  StateWatch(StateParts parts, StateListener listener, LastWrite lastWrite, Backoff restarts) {
    super(restarts);
    this.parts = parts;
    this.listener = listener;
    this.lastWrite = lastWrite;
  }

  @Override
  CreateWatch.Builder request() {
    var request = CreateWatch.newBuilder().setMode(WatchMode.WATCH_MODE_STATE);
    if (confirmedRevision > 0) {
      // The new state must not be older than the current one.
      request.setMinRevision(confirmedRevision).setHistoryId(historyId);
    } else if (lastWriteAttempts > 0) {
      lastWriteAttempts--;
      request.setMinRevision(lastWrite.revision()).setHistoryId(lastWrite.historyId());
    }
    parts.describe(request);
    return request;
  }

  @Override
  long appliedRevision() {
    return confirmedRevision;
  }

  @Override
  void dropParts() {
    isPartial = false;
    parts.drop();
  }

  @Override
  void notifyFresh() {
    listener.fresh();
  }

  @Override
  void notifyStale(String cause) {
    listener.stale(cause);
  }

  @Override
  Verdict dispatch(WatchResponse response) {
    return switch (response.getResponseCase()) {
      case CREATED -> created(response.getCreated());
      case SNAPSHOT -> snapshot(response.getSnapshot());
      case DELTAS -> deltas(response.getDeltas());
      case PROGRESS -> progress(response.getProgress().getRevision());
      case FRESHNESS -> freshness(response.getFreshness().getStale());
      case CANCELED -> canceled(response.getCanceled());
      case CHANGES, RESPONSE_NOT_SET -> Verdict.CONTINUE; // a message that only newer servers send
    };
  }

  private Verdict progress(long reached) {
    if (phase == Phase.FOLLOWING && reached > confirmedRevision) {
      confirmedRevision = reached;
      listener.progressed(confirmedRevision);
    }
    return Verdict.CONTINUE;
  }

  private Verdict created(WatchCreated created) {
    if (phase != Phase.CREATING) {
      return broken("the watch was created twice");
    }
    ByteString history = created.getHeader().getHistoryId();
    if (!history.equals(historyId)) {
      resetHistory();
      historyId = history;
    }
    if (created.getHeader().getRevision() < confirmedRevision) {
      return leaveNode("the node is behind the state that the client has");
    }
    wasCreated = true;
    refusals = 0;
    phase = Phase.LOADING;
    return freshness(created.getStale());
  }

  private Verdict snapshot(WatchSnapshot snapshot) {
    if (phase != Phase.LOADING && phase != Phase.FOLLOWING) {
      return broken("a snapshot arrived before the watch was created");
    }
    if (isPartial && (isPartOfDelta || snapshot.getRevision() != partRevision)) {
      return broken("a snapshot arrived between the parts of another message");
    }
    begin(false, snapshot.getRevision());
    parts.add(snapshot);
    if (!snapshot.getLast()) {
      return Verdict.CONTINUE;
    }
    // For an unknown service a node sends revision 0. Whether the node is behind was already
    // checked when the watch was created.
    if (partRevision < revision && !(partRevision == 0 && parts.isEmpty())) {
      return leaveNode("the snapshot is older than the state that the client has");
    }
    isPartial = false;
    revision = partRevision;
    confirmedRevision = Math.max(confirmedRevision, revision);
    phase = Phase.FOLLOWING;
    parts.notifyReplaced(revision);
    return Verdict.CONTINUE;
  }

  private void begin(boolean delta, long ofRevision) {
    isPartial = true;
    isPartOfDelta = delta;
    partRevision = ofRevision;
  }

  private Verdict deltas(WatchDeltas deltas) {
    Verdict verdict = Verdict.CONTINUE;
    for (int i = 0; i < deltas.getDeltasCount() && verdict == Verdict.CONTINUE; i++) {
      verdict = delta(deltas.getDeltas(i));
    }
    return verdict;
  }

  private Verdict delta(WatchDelta delta) {
    if (phase != Phase.FOLLOWING) {
      return broken("a delta arrived before the snapshot");
    }
    if (isPartial && (!isPartOfDelta || delta.getRevision() != partRevision)) {
      return broken("a delta arrived between the parts of another message");
    }
    if (delta.getRevision() <= revision) {
      return Verdict.CONTINUE; // already in the snapshot
    }
    if (delta.getPreviousRevision() > revision) {
      return broken(
          "deltas are missing: expected one after revision "
              + revision
              + ", but got one after "
              + delta.getPreviousRevision());
    }
    begin(true, delta.getRevision());
    parts.add(delta);
    if (delta.getMore()) {
      return Verdict.CONTINUE;
    }
    isPartial = false;
    revision = partRevision;
    confirmedRevision = Math.max(confirmedRevision, revision);
    advanced();
    parts.notifyChanged(revision);
    return Verdict.CONTINUE;
  }

  private Verdict canceled(WatchCanceled canceled) {
    ErrorReason reason = canceled.getReason();
    removedFromStream(reason + ": " + canceled.getMessage());
    return switch (reason) {
      case HISTORY_CHANGED -> {
        resetHistory();
        yield Verdict.CREATE;
      }
      case NOT_READY, NO_QUORUM, TOO_FAR_BEHIND, OVERLOADED -> Verdict.LEAVE_NODE;
      case UNAUTHENTICATED -> {
        disconnected(problem());
        denied(reason);
        yield Verdict.REAUTHENTICATE;
      }
      case INVALID_FILTER, INVALID_NAME, INVALID_KEY, INVALID_REQUEST -> refused(reason);
      default -> createAgain(reason);
    };
  }

  private Verdict refused(ErrorReason reason) {
    if (wasCreated) {
      // A node has accepted this watch before, so it is valid. The refusing node may run an older
      // version.
      return createAgain(reason);
    }
    listener.refused(new RegistryException.InvalidRequest(Reason.named(reason.name()), problem()));
    return Verdict.END;
  }

  private Verdict createAgain(ErrorReason reason) {
    // Reports the cause, even if the state was not up to date before.
    disconnected(problem());
    denied(reason);
    return Verdict.CREATE;
  }

  private void denied(ErrorReason reason) {
    refusals++;
    if (refusals >= REFUSALS_TO_REPORT) {
      Reason named = Reason.named(reason.name());
      listener.denied(new RegistryException.Refused(named, problem(), 0, null));
    }
  }

  private void resetHistory() {
    if (!historyId.isEmpty()) {
      listener.historyChanged();
    }
    historyId = ByteString.EMPTY;
    revision = 0;
    confirmedRevision = 0;
  }
}
