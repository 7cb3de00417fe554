package dev.rollcall.raft.core;

import dev.rollcall.raft.core.Message.AppendEntries;
import dev.rollcall.raft.core.Message.AppendEntriesResponse;
import dev.rollcall.raft.core.Message.Heartbeat;
import dev.rollcall.raft.core.Message.InstallSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the leader's log to its peers: tracks which entries each peer has, sends the missing
 * ones, and determines what is durable on a quorum. Has no peers while this node is not the leader.
 *
 * <p>A new leader does not know up to which index a peer's log matches its own. To find out, it
 * sends one AppendEntries at a time. Each contains the id of the entry before its first one. A peer
 * without that entry refuses the message and reports its own term there, so that both nodes can
 * skip whole terms. After the first success the leader sends further messages without waiting for
 * responses, up to the limit of the peer's window (for the modes see {@link Progress}). If the peer
 * answers heartbeats but not an AppendEntries, the leader sends an empty AppendEntries. Its
 * response shows what the peer has, so no entry is sent twice because of a lost response.
 *
 * <p>The leader's own disk counts like any other for a quorum ({@link #quorumMatch}), and may be
 * the slowest one. {@link Leader} commits up to that index only if its entry is of the leader's own
 * term: an older entry on a quorum could still be replaced by another leader (figure 8 of the
 * paper).
 *
 * <p>A read needs no log entry. It only needs proof that no newer leader was elected before the
 * read arrived. For this, the leader starts a confirmation round: one Heartbeat to every peer, with
 * a number that is used only once. When a quorum has answered this round or a later one, no leader
 * of a higher term was elected before the round began. The leader chooses the numbers itself: with
 * numbers chosen by followers, a late response could confirm a newer read (etcd#20418).
 *
 * <p>Sources: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (2014),
 * section 5.3; for reads, windows and removed members, Ongaro's thesis "Consensus: Bridging Theory
 * and Practice" (2014), sections 6.4, 10.2 and 4.2.
 */
final class Replication {
  private final NodeId self;
  private final RaftConfig config;
  private final RaftLog log;
  private final Durability durability;
  private final ConfigurationHistory configurations;
  private final Outbox out;

  /** The peers in order of id. */
  private final List<Progress> peers = new ArrayList<>();

  private long term;
  private long round;
  private long now;
  private int ticksToHeartbeat;
  private boolean roundDue;

  Replication(
      NodeId self,
      RaftConfig config,
      RaftLog log,
      Durability durability,
      ConfigurationHistory configurations,
      Outbox out) {
    this.self = self;
    this.config = config;
    this.log = log;
    this.durability = durability;
    this.configurations = configurations;
    this.out = out;
  }

  /**
   * Starts a leadership. Each peer counts as reachable for an election timeout, until its first
   * message arrives.
   */
  void start(long leaderTerm) {
    term = leaderTerm;
    round = 0;
    roundDue = false;
    ticksToHeartbeat = config.timing().heartbeatTicks();
    addPeers(log.lastIndex() + 1);
  }

  private void addPeers(long nextIndex) {
    long bytesMax = (long) config.flow().appendsInFlightMax() * config.flow().appendBytesMax();
    for (Member member : configurations.current().members()) {
      if (!member.id().equals(self) && find(member.id()) == null) {
        var window = new AppendWindow(config.flow().appendsInFlightMax(), bytesMax);
        peers.add(new Progress(member.id(), nextIndex, now, window));
      }
    }
    peers.sort(Comparator.comparing(Progress::peer));
  }

  /**
   * Updates the peers after a new configuration was appended. Peers in both configurations keep
   * their progress. A removed member no longer counts for quorums, but still gets messages for a
   * while, so that it finds out about its removal.
   */
  void membersChanged() {
    addPeers(log.lastIndex());
    for (Progress peer : peers) {
      if (configurations.current().member(peer.peer()).isEmpty()) {
        peer.markRemoved(now);
      }
    }
  }

  /** Ends the leadership. */
  void stop() {
    peers.clear();
  }

  /** Counts one tick; a round becomes due at every heartbeat interval. */
  void tick() {
    now++;
    ticksToHeartbeat--;
    if (ticksToHeartbeat <= 0) {
      roundDue = true;
    }
    for (Progress peer : peers) {
      peer.tickCaughtUp(isCaughtUp(peer));
    }
    int timeoutTicks = 2 * config.timing().electionTimeoutTicks();
    peers.removeIf(peer -> peer.mayBeDropped(configurations.currentIndex(), now, timeoutTicks));
  }

  /**
   * The number of ticks in which no heartbeat becomes due and the leader does not lose its quorum.
   */
  int idleTicks() {
    long quorumContactAt = configurations.current().quorumValue(this::lastContactOf);
    long ticksToQuorumLoss = config.timing().electionTimeoutTicks() - (now - quorumContactAt);
    return (int) Math.max(0, Math.min(ticksToHeartbeat, ticksToQuorumLoss) - 1);
  }

  /** Returns whether the peer is reachable and has nearly all committed entries on its disk. */
  private boolean isCaughtUp(Progress peer) {
    return peer.isReplicating()
        && now - peer.lastContact() <= 2L * config.timing().heartbeatTicks()
        && peer.matchIndex() + config.promotion().gapEntries() >= log.commitIndex();
  }

  /** Returns whether this peer is caught up, and has been for this many ticks. */
  boolean isCaughtUp(NodeId id, int ticks) {
    Progress peer = find(id);
    return peer != null && isCaughtUp(peer) && peer.ticksCaughtUp() >= ticks;
  }

  /**
   * The lowest index that a reachable peer still needs; {@link Long#MAX_VALUE} when no peer is
   * reachable.
   */
  long neededFrom() {
    long needed = Long.MAX_VALUE;
    for (Progress peer : peers) {
      if (now - peer.lastContact() < config.timing().electionTimeoutTicks()) {
        needed = Math.min(needed, peer.neededFrom());
      }
    }
    return needed;
  }

  /** Updates the peers after entries were dropped from the beginning of the log. */
  void logPrefixDropped() {
    peers.forEach(this::checkSnapshotNeeded);
  }

  private void checkSnapshotNeeded(Progress peer) {
    long first = log.lastDropped().index() + 1;
    if (peer.updateLogStart(first)) {
      out.trace(new TraceEvent.SnapshotNeeded(peer.peer(), first));
    }
  }

  boolean isRoundDue() {
    return roundDue;
  }

  /** Begins a confirmation round; returns its number. */
  long beginRound(Optional<StateDigest> agreed) {
    round++;
    roundDue = false;
    ticksToHeartbeat = config.timing().heartbeatTicks();
    for (Progress peer : peers) {
      long commit = peer.heartbeatCommit(log.commitIndex());
      out.send(peer.peer(), new Heartbeat(term, commit, round, agreed));
      if (peer.isFetchingSnapshot()) {
        out.send(peer.peer(), new InstallSnapshot(term, log.lastDropped()));
      }
    }
    return round;
  }

  /** The highest round that a quorum has answered. */
  long confirmedRound() {
    return configurations.current().quorumValue(this::roundOf);
  }

  /**
   * Returns whether messages from a quorum have arrived within an election timeout (thesis §6.2).
   */
  boolean hasRecentQuorum() {
    long quorumContactAt = configurations.current().quorumValue(this::lastContactOf);
    return now - quorumContactAt < config.timing().electionTimeoutTicks();
  }

  /** The members from which no message has arrived for an election timeout. */
  Set<NodeId> silentMembers() {
    Set<NodeId> silent = new HashSet<>();
    for (Member member : configurations.current().members()) {
      if (now - lastContactOf(member.id()) >= config.timing().electionTimeoutTicks()) {
        silent.add(member.id());
      }
    }
    return silent;
  }

  /**
   * For each member, including this node, the index up to which its durable log matches this log.
   */
  Map<NodeId, Long> matchIndexes() {
    Map<NodeId, Long> matches = new HashMap<>();
    for (Member member : configurations.current().members()) {
      matches.put(member.id(), matchOf(member.id()));
    }
    return matches;
  }

  /** The highest index that is durable on a quorum; this node's own disk counts like any other. */
  long quorumMatch() {
    return configurations.current().quorumValue(this::matchOf);
  }

  /** Handles a peer's response to a heartbeat of this term. */
  void heartbeatAnswered(NodeId from, long answeredRound) {
    Progress peer = find(from);
    if (peer == null) {
      return;
    }
    Invariant.check(
        answeredRound <= round, "response to round %d, last round %d", answeredRound, round);
    peer.recordContact(now);
    peer.roundAnswered(answeredRound);
    if (peer.hasStalled(now, config.timing().heartbeatTicks())) {
      // The peer refuses an empty message if an earlier one was lost, and accepts it late if its
      // disk is slow. So no entry is sent twice.
      send(peer, RaftLog.Slice.EMPTY);
    }
  }

  /**
   * Handles a peer's response to an AppendEntries of this term; returns whether {@link
   * #quorumMatch} may have increased.
   */
  boolean appendAnswered(NodeId from, AppendEntriesResponse answer) {
    Progress peer = find(from);
    if (peer == null) {
      return false;
    }
    peer.recordContact(now);
    if (answer.success()) {
      Invariant.check(
          answer.index() <= log.lastIndex(),
          "response of a peer matches up to %d, last %d",
          answer.index(),
          log.lastIndex());
      boolean isNew = peer.accepted(answer.index(), now);
      checkSnapshotNeeded(peer);
      return isNew;
    }
    if (peer.isCurrentRefusal(answer.previousIndex())) {
      // Both nodes skip whole terms, so that a follower that is far behind does not need a message
      // for each entry.
      long bound = Math.min(answer.index(), answer.previousIndex() - 1);
      peer.refused(log.lastWithTermAtMost(answer.hintTerm(), bound));
      out.trace(new TraceEvent.Mismatched(from, answer.previousIndex(), peer.nextIndex()));
      checkSnapshotNeeded(peer);
    }
    return false;
  }

  /** The configuration in force. */
  Configuration configuration() {
    return configurations.current();
  }

  /** Returns whether the node is another member with a vote. */
  boolean isVotingPeer(NodeId id) {
    return find(id) != null && configurations.current().isVoter(id);
  }

  /** The reachable voter, other than this node, with the longest durable log. */
  Optional<NodeId> mostCaughtUpVoter() {
    Progress best = null;
    for (Progress peer : peers) {
      boolean isReachable = now - peer.lastContact() < config.timing().electionTimeoutTicks();
      if (isReachable
          && isVotingPeer(peer.peer())
          && (best == null || peer.matchIndex() > best.matchIndex())) {
        best = peer;
      }
    }
    return Optional.ofNullable(best).map(Progress::peer);
  }

  /** Returns whether the peer has the leader's whole log on its disk. */
  boolean hasWholeLog(NodeId id) {
    Progress peer = find(id);
    return peer != null && peer.matchIndex() == log.lastIndex();
  }

  /** Returns whether {@link #sendAppends} has something to send. */
  boolean hasAppends() {
    for (Progress peer : peers) {
      if (hasEntriesFor(peer) || peer.needsCommitIndex(log.commitIndex())) {
        return true;
      }
    }
    return false;
  }

  /** Sends each peer the entries that it lacks, up to the limit of its window. */
  void sendAppends() {
    for (Progress peer : peers) {
      peer.endBatch();
      while (hasEntriesFor(peer)) {
        long from = peer.nextIndex();
        send(peer, log.slice(from, log.lastIndex(), config.flow().appendBytesMax()));
      }
      if (peer.needsCommitIndex(log.commitIndex())) {
        send(peer, RaftLog.Slice.EMPTY);
      }
    }
  }

  private boolean hasEntriesFor(Progress peer) {
    return peer.nextIndex() <= log.lastIndex() && peer.maySend();
  }

  private void send(Progress peer, RaftLog.Slice slice) {
    EntryId previous = log.idAt(peer.nextIndex() - 1);
    List<Entry> entries = slice.entries();
    Invariant.check(
        entries.isEmpty() || entries.getFirst().index() == previous.index() + 1,
        "entries sent do not follow %s",
        previous);
    out.send(peer.peer(), new AppendEntries(term, previous, log.commitIndex(), entries));
    peer.sent(slice, log.commitIndex(), now);
  }

  private long matchOf(NodeId id) {
    Progress peer = find(id);
    return peer != null ? peer.matchIndex() : ofSelf(id, durability.durableIndex());
  }

  private long roundOf(NodeId id) {
    Progress peer = find(id);
    return peer != null ? peer.roundAnswered() : ofSelf(id, round);
  }

  private long lastContactOf(NodeId id) {
    Progress peer = find(id);
    return peer != null ? peer.lastContact() : ofSelf(id, now);
  }

  private long ofSelf(NodeId id, long value) {
    Invariant.check(id.equals(self), "no progress is kept for member %s", id);
    return value;
  }

  private @Nullable Progress find(NodeId id) {
    for (Progress peer : peers) {
      if (peer.peer().equals(id)) {
        return peer;
      }
    }
    return null;
  }
}
