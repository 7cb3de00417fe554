package dev.rollcall.raft.core;

import dev.rollcall.raft.core.Message.AppendEntries;
import dev.rollcall.raft.core.Message.AppendEntriesResponse;
import java.util.List;

/**
 * Handles AppendEntries on a follower (Raft figure 2).
 *
 * <p>A message covers only the entry {@code previous} and the entries that it contains. Later
 * entries in the follower's log may come from an older leader, so they are neither acknowledged nor
 * committed. They may also be newer than a delayed message, so they are replaced only from the
 * first conflicting entry on.
 */
final class Follower {
  private final RaftLog log;
  private final Durability durability;
  private final ConfigurationHistory configurations;
  private final Outbox out;

  Follower(RaftLog log, Durability durability, ConfigurationHistory configurations, Outbox out) {
    this.log = log;
    this.durability = durability;
    this.configurations = configurations;
    this.out = out;
  }

  /** Appends the entries of the leader of the current term. */
  void append(NodeId leader, AppendEntries message) {
    EntryId previous = message.previous();
    if (!log.contains(previous)) {
      refuse(leader, message.term(), previous);
      return;
    }
    List<Entry> entries = message.entries();
    Invariant.check(
        entries.isEmpty() || entries.getFirst().index() == previous.index() + 1,
        "entries received do not follow %s",
        previous);
    if (contradictsSnapshot(entries)) {
      return;
    }
    int known = countKnown(entries);
    if (known < entries.size()) {
      appendFrom(entries, known);
    }
    long matched = previous.index() + entries.size();
    var success = new AppendEntriesResponse(message.term(), true, matched, 0, previous.index());
    durability.holdForEntries(matched, new Outbound(leader, success));
    log.commitTo(Math.min(message.commitIndex(), matched));
  }

  /**
   * Handles a snapshot offer of a leader whose log begins after {@code last}. If this log contains
   * that entry, the node needs no snapshot, and reports this to the leader once the entry is
   * durable. Later entries are not acknowledged: only an AppendEntries shows whether the leader's
   * log contains them, too.
   */
  void snapshotOffered(NodeId leader, long term, EntryId last) {
    if (!log.contains(last)) {
      out.snapshot(new Ready.SnapshotOffer(leader, term, last));
      return;
    }
    var success = new AppendEntriesResponse(term, true, last.index(), 0, last.index());
    durability.holdForEntries(last.index(), new Outbound(leader, success));
  }

  /**
   * Refuses an AppendEntries that begins after {@code previous}, and reports the highest index at
   * which the two logs may match.
   */
  void refuse(NodeId leader, long term, EntryId previous) {
    long bound = Math.min(previous.index(), log.lastIndex());
    // Dropped entries are committed, so they match.
    long mayMatch =
        Math.max(log.lastDropped().index(), log.lastWithTermAtMost(previous.term(), bound));
    out.send(
        leader,
        new AppendEntriesResponse(term, false, mayMatch, log.term(mayMatch), previous.index()));
  }

  /**
   * Returns whether the entries conflict with the last entry in this node's snapshot, which is
   * committed. If so, the sender is no longer the leader, but this node has not received a message
   * from the new leader yet.
   */
  private boolean contradictsSnapshot(List<Entry> entries) {
    EntryId dropped = log.lastDropped();
    for (Entry entry : entries) {
      if (entry.index() >= dropped.index()) {
        return entry.index() == dropped.index() && entry.term() != dropped.term();
      }
    }
    return false;
  }

  /** The number of entries at the beginning of the list that the log already contains. */
  private int countKnown(List<Entry> entries) {
    int known = 0;
    while (known < entries.size() && log.contains(entries.get(known).id())) {
      known++;
    }
    return known;
  }

  private void appendFrom(List<Entry> entries, int known) {
    long from = entries.get(known).index();
    if (from <= log.lastIndex()) {
      log.truncateFrom(from);
      configurations.truncatedFrom(from);
    }
    for (int i = known; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      log.append(entry);
      configurations.appended(entry);
    }
    durability.logChangedFrom(from);
  }
}
