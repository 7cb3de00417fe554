package dev.rollcall.raft.core;

import java.util.List;

/**
 * The current log: its last entries are in memory, and the others on disk ({@link LogReader}).
 *
 * <pre>
 *   … lastDropped | first … tail.first - 1 | tail.first … last index
 *   dropped       |  on disk only          |  in memory (the last ones may not be on disk yet)
 * </pre>
 *
 * <p>Of the dropped entries, only the id of the last one is known, {@code lastDropped}. Some
 * dropped entries may still be on disk, but they are not read.
 *
 * <p>Invariants: indexes are consecutive; terms never decrease along the log; the commit index
 * never decreases and is never above the last index; entries up to the commit index are never
 * replaced (Raft §5.4.3); only committed entries are dropped from the beginning.
 */
final class RaftLog {
  /** Consecutive entries and their total size. */
  record Slice(List<Entry> entries, long bytes) {
    static final Slice EMPTY = new Slice(List.of(), 0);

    long lastIndex() {
      return entries.getLast().index();
    }
  }

  private final LogReader reader;
  private final Outbox out;
  private final EntryRing tail;
  private final LogSizeEstimate sizes = new LogSizeEstimate();
  private EntryId lastDropped;
  private EntryId last;
  private long commitIndex;

  /** The last returned slice, since the disk and the peers usually need the same entries. */
  private Slice recent = Slice.EMPTY;

  RaftLog(LogReader reader, RecoveredState restored, Outbox out) {
    this.reader = reader;
    this.out = out;
    long lastIndex = reader.lastIndex();
    this.tail = new EntryRing(lastIndex + 1);
    this.lastDropped = idOnDisk(reader.firstIndex() - 1);
    this.last = idOnDisk(lastIndex);
    Invariant.check(
        restored.commitIndex() <= lastIndex,
        "commit %d > last %d in the recovered log",
        restored.commitIndex(),
        lastIndex);
    this.commitIndex = Math.max(restored.commitIndex(), lastDropped.index());
  }

  private EntryId idOnDisk(long index) {
    return index == 0 ? EntryId.NONE : new EntryId(reader.term(index), index);
  }

  /**
   * The last dropped entry, before the first one in this log; {@link EntryId#NONE} when nothing was
   * dropped.
   */
  EntryId lastDropped() {
    return lastDropped;
  }

  EntryId last() {
    return last;
  }

  long lastIndex() {
    return last.index();
  }

  long commitIndex() {
    return commitIndex;
  }

  /** Bytes of the entries in memory above {@code index}. */
  long bytesAfter(long index) {
    return tail.bytesAfter(index);
  }

  /** The id of the entry at {@code index}; {@link EntryId#NONE} for 0. */
  EntryId idAt(long index) {
    return index == 0 ? EntryId.NONE : new EntryId(term(index), index);
  }

  /**
   * Returns whether the log contains this entry, or has contained it and dropped it. For a dropped
   * index, the entry must be committed: dropped entries are too, so it is the same entry.
   */
  boolean contains(EntryId id) {
    return id.index() < lastDropped.index()
        || (id.index() <= last.index() && term(id.index()) == id.term());
  }

  /**
   * Term of the entry at {@code index}, which is not before {@link #lastDropped}; 0 for index 0.
   */
  long term(long index) {
    if (index == last.index()) {
      return last.term();
    }
    if (index == lastDropped.index()) {
      return lastDropped.term();
    }
    Invariant.check(index < last.index(), "term of %d, beyond last %d", index, last.index());
    if (index >= tail.first()) {
      return tail.at(index).term();
    }
    Invariant.check(
        index > lastDropped.index(), "term of %d, known from %d", index, lastDropped.index());
    return reader.term(index);
  }

  /**
   * The highest index, up to {@code bound}, whose term is not above {@code term}; an index before
   * {@link #lastDropped} if that entry was dropped. Used to find out where two logs match: if the
   * other log has {@code term} at {@code bound}, it cannot contain the entries above the result,
   * because terms never decrease along a log.
   */
  long lastWithTermAtMost(long term, long bound) {
    if (bound < lastDropped.index()) {
      return bound;
    }
    if (lastDropped.term() > term) {
      return lastDropped.index() - 1;
    }
    long low = lastDropped.index();
    long high = bound;
    while (low < high) {
      long middle = low + (high - low + 1) / 2;
      if (term(middle) <= term) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Appends the next entry. */
  void append(Entry entry) {
    EntryId id = entry.id();
    if (id.index() != last.index() + 1 || id.term() < last.term()) {
      throw new Invariant.Violation("entry " + id + " appended after " + last);
    }
    tail.append(entry);
    sizes.appended(id.index(), entry.sizeBytes());
    last = id;
  }

  /** Drops the entries before {@code first}, which are committed and no longer needed. */
  void dropBefore(long first) {
    Invariant.check(
        first - 1 <= commitIndex, "dropping entries before %d, commit %d", first, commitIndex);
    lastDropped = idAt(first - 1);
    while (tail.first() < first && tail.first() < tail.end()) {
      tail.dropFirst();
    }
    sizes.dropBefore(first);
    out.trace(new TraceEvent.Compacted(first));
  }

  /** Restarts the log after a committed entry that it does not contain. */
  void restartAfter(EntryId start) {
    Invariant.check(
        start.index() > commitIndex, "restart at %d, commit %d", start.index(), commitIndex);
    tail.clear(start.index() + 1);
    sizes.clear();
    recent = Slice.EMPTY;
    lastDropped = start;
    last = start;
    out.trace(new TraceEvent.Restarted(start));
    commitTo(start.index());
  }

  /**
   * The lowest index from which on the log has at most {@code bytesMax} bytes; see {@link
   * LogSizeEstimate}.
   */
  long firstIndexOfLast(long bytesMax) {
    return sizes.firstIndexOfLast(bytesMax);
  }

  /**
   * Drops the uncommitted entries from this index on, since a new leader has other entries there.
   */
  void truncateFrom(long index) {
    Invariant.check(index > commitIndex, "truncating %d, commit %d", index, commitIndex);
    Invariant.check(index <= last.index(), "truncating %d, last %d", index, last.index());
    out.trace(new TraceEvent.Truncated(index, last.index()));
    EntryId newLast = idAt(index - 1);
    tail.truncateFrom(index);
    sizes.truncateFrom(index);
    last = newLast;
    recent = Slice.EMPTY;
  }

  /** Moves the commit index forward, never back; returns whether it moved. */
  boolean commitTo(long index) {
    if (index <= commitIndex) {
      return false;
    }
    Invariant.check(
        index <= last.index(),
        "commit %d, last %d: this node's disk has lost entries that the node had acknowledged",
        index,
        last.index());
    commitIndex = index;
    out.trace(new TraceEvent.Committed(index));
    return true;
  }

  /**
   * Returns consecutive entries from {@code from} on, at least one. Ends at {@code to} (inclusive),
   * before {@code bytesMax} would be exceeded, or at the last entry that is only on disk.
   */
  Slice slice(long from, long to, long bytesMax) {
    Invariant.check(
        lastDropped.index() < from && from <= to && to <= last.index(),
        "slice %d to %d of %s to %s",
        from,
        to,
        lastDropped,
        last);
    if (from < tail.first()) {
      return readSlice(from, Math.min(to, tail.first() - 1), bytesMax);
    }
    long end = tail.lastThatFits(from, to, bytesMax);
    boolean isRecent =
        !recent.entries().isEmpty()
            && recent.entries().getFirst().index() == from
            && recent.lastIndex() == end;
    if (!isRecent) {
      recent = new Slice(tail.copy(from, end), tail.bytes(from, end));
    }
    return recent;
  }

  /**
   * Drops the oldest entries from memory until at most {@code bytesMax} bytes are left, but only
   * durable and committed ones. If a member still needs them, which is rare, they are read from
   * disk.
   */
  void evict(long durableIndex, long bytesMax) {
    recent = Slice.EMPTY;
    long evictable = Math.min(durableIndex, commitIndex);
    while (tail.first() <= evictable && tail.bytesAfter(tail.first() - 1) > bytesMax) {
      tail.dropFirst();
    }
  }

  private Slice readSlice(long from, long to, long bytesMax) {
    List<Entry> entries = reader.entries(from, to, bytesMax);
    Invariant.check(!entries.isEmpty(), "no entries read from disk for %d to %d", from, to);
    long bytes = 0;
    long index = from;
    for (Entry entry : entries) {
      Invariant.check(entry.index() == index, "read entry %d instead of %d", entry.index(), index);
      bytes += entry.sizeBytes();
      index++;
    }
    return new Slice(entries, bytes);
  }
}
