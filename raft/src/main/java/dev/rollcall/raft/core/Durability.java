package dev.rollcall.raft.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Tracks which writes to the log are durable, and holds back the messages that depend on the
 * others.
 *
 * <table>
 *   <caption>States of a change to the log, the term or the vote</caption>
 *   <tr><th>state</th><th>next</th></tr>
 *   <tr><td>unwritten: changed since the last Persist</td><td>in flight, by {@link
 *       #write}</td></tr>
 *   <tr><td>in flight: in a Persist with a sequence</td><td>durable, by {@link #persisted} of that
 *       sequence or a later one (writes are first in, first out)</td></tr>
 * </table>
 *
 * <p>The durable index is the last index up to which the <em>current</em> log is on disk. It is the
 * last index of the latest durable write, reduced by each later change (in flight or unwritten)
 * that replaces entries. An acknowledgement identifies its write by the sequence, not by a term:
 * entries can be overwritten and then written again with the same term while older writes are still
 * in flight.
 *
 * <p>A held message is released when its write is durable. It is dropped when the term changes,
 * since it is valid only for the old term.
 */
final class Durability {
  private static final long NONE = Long.MAX_VALUE;

  /** {@code firstIndex} is NONE for a write without entries. */
  private record Write(long sequence, long firstIndex, long lastIndex, long handedOutAt) {}

  private record Held(long sequence, Outbound message) {}

  private final int commitRecordTicks;
  private final ArrayDeque<Write> inFlight = new ArrayDeque<>();
  private final List<Held> held = new ArrayList<>();
  private List<Outbound> released = new ArrayList<>();
  private long lastSequence;
  private long durableSequence;
  private long diskLastIndex;
  private long durableIndex;
  private long unwrittenFrom = NONE;
  private Optional<LogStart> unwrittenStart = Optional.empty();
  private boolean hardStateUnwritten;

  /** The sequences of the writes that contain the current term and the current vote. */
  private long termSequence;

  private long voteSequence;

  private long now;
  private long recordedCommit;
  private int ticksUnrecorded;

  Durability(long lastIndex, long commitIndex, int commitRecordTicks) {
    this.diskLastIndex = lastIndex;
    this.durableIndex = lastIndex;
    this.recordedCommit = commitIndex;
    this.commitRecordTicks = commitRecordTicks;
  }

  /** Highest index up to which the current log is durable on this node. */
  long durableIndex() {
    return durableIndex;
  }

  /** Records that the log has changed from this index on. */
  void logChangedFrom(long index) {
    unwrittenFrom = Math.min(unwrittenFrom, index);
    durableIndex = Math.min(durableIndex, index - 1);
  }

  /**
   * Records that the log was restarted: nothing is durable until the log on disk is restarted too.
   */
  void logRestarted(LogStart start) {
    unwrittenStart = Optional.of(start);
    logChangedFrom(1);
  }

  /** Records a new term, which also changes the vote. Drops the messages held for the old term. */
  void termChanged() {
    held.clear();
    released.clear();
    termSequence = lastSequence + 1;
    voteChanged();
  }

  /** Records a changed vote. */
  void voteChanged() {
    voteSequence = lastSequence + 1;
    hardStateUnwritten = true;
  }

  /** Holds the message until everything up to {@code index} and the current term are durable. */
  void holdForEntries(long index, Outbound message) {
    hold(Math.max(sequenceCovering(index), termSequence), message);
  }

  /**
   * Holds the message until the current vote is durable. The writes are done in order, so the log
   * as of the vote is then durable too.
   */
  void holdForVote(Outbound message) {
    hold(voteSequence, message);
  }

  /** Records that everything up to this sequence is durable. */
  void persisted(long sequence) {
    Invariant.check(
        sequence <= lastSequence,
        "write %d reported as durable, last write %d",
        sequence,
        lastSequence);
    if (sequence <= durableSequence) {
      return;
    }
    durableSequence = sequence;
    while (!inFlight.isEmpty() && inFlight.peek().sequence() <= sequence) {
      diskLastIndex = inFlight.remove().lastIndex();
    }
    long index = diskLastIndex;
    for (Write write : inFlight) {
      index = Math.min(index, write.firstIndex() - 1);
    }
    durableIndex = Math.min(index, unwrittenFrom - 1);
    Iterator<Held> each = held.iterator();
    while (each.hasNext()) {
      Held next = each.next();
      if (next.sequence() <= sequence) {
        released.add(next.message());
        each.remove();
      }
    }
  }

  /** Returns the messages released since the last call, in the order in which they were held. */
  List<Outbound> takeReleased() {
    if (released.isEmpty()) {
      return List.of();
    }
    List<Outbound> taken = released;
    released = new ArrayList<>();
    return taken;
  }

  /**
   * Counts one tick: the writes in flight get older, and so does a commit index that is not yet
   * written.
   */
  void tick(long commitIndex) {
    now++;
    ticksUnrecorded = commitIndex > recordedCommit ? ticksUnrecorded + 1 : 0;
  }

  /**
   * Returns whether the disk has stalled: a write has been in flight for at least this many ticks.
   */
  boolean isStalled(int ticks) {
    return !inFlight.isEmpty() && now - inFlight.peek().handedOutAt() >= ticks;
  }

  /** Returns whether a write is in flight. */
  boolean isWriting() {
    return !inFlight.isEmpty();
  }

  /** Returns whether {@link #write} would return a write. */
  boolean mustWrite() {
    return hardStateUnwritten || unwrittenFrom != NONE || ticksUnrecorded >= commitRecordTicks;
  }

  /** Returns one write with all changes since the last one; empty if there are none. */
  Optional<Ready.Persist> write(HardState hardState, RaftLog log) {
    if (!mustWrite()) {
      return Optional.empty();
    }
    long from = Math.max(unwrittenFrom, log.lastDropped().index() + 1);
    List<Entry> entries =
        from > log.lastIndex()
            ? List.of()
            : log.slice(from, log.lastIndex(), Long.MAX_VALUE).entries();
    lastSequence++;
    inFlight.add(new Write(lastSequence, unwrittenFrom, log.lastIndex(), now));
    unwrittenFrom = NONE;
    hardStateUnwritten = false;
    recordedCommit = log.commitIndex();
    ticksUnrecorded = 0;
    Optional<LogStart> start = unwrittenStart;
    unwrittenStart = Optional.empty();
    return Optional.of(new Ready.Persist(lastSequence, hardState, recordedCommit, start, entries));
  }

  private void hold(long sequence, Outbound message) {
    if (sequence <= durableSequence) {
      released.add(message);
    } else {
      held.add(new Held(sequence, message));
    }
  }

  /**
   * The sequence of the last write that contains {@code index} or an earlier entry; 0 when the log
   * is durable up to {@code index}.
   */
  private long sequenceCovering(long index) {
    if (index <= durableIndex) {
      return 0;
    }
    if (index >= unwrittenFrom) {
      return lastSequence + 1;
    }
    Iterator<Write> newestFirst = inFlight.descendingIterator();
    while (newestFirst.hasNext()) {
      Write write = newestFirst.next();
      if (write.firstIndex() <= index) {
        return write.sequence();
      }
    }
    throw new Invariant.Violation("entry " + index + " is neither durable nor being written");
  }
}
