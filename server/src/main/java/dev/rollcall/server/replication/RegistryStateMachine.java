package dev.rollcall.server.replication;

import dev.rollcall.raft.core.Entry;
import dev.rollcall.raft.core.EntryKind;
import dev.rollcall.raft.core.LogStart;
import dev.rollcall.raft.core.Payload;
import dev.rollcall.raft.driver.LogStartCodec;
import dev.rollcall.raft.driver.SnapshotStaging;
import dev.rollcall.raft.driver.StateMachine;
import dev.rollcall.raft.driver.StateSnapshot;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.command.AppliedRange;
import dev.rollcall.store.command.LogEntry;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.watch.WatchHub;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies the log to the store, and returns the outcomes to the waiting callers. For each range, in
 * this order: the store, lease deadlines, watches, reads. Used only by the apply thread.
 */
final class RegistryStateMachine implements StateMachine<Outcome> {
  private static final byte[] NO_COMMAND = new byte[0];

  private final RegistryStore store;
  private final LeaseExpirer expirer;
  private final Founding founding;
  private final DeadlineProposer deadlines;
  private final ChangeLogCompactor compactor;
  private final WatchHub hub;
  private final RevisionWaits revisions;
  private final ServiceWaits services;

  /** The parts that propose a leader's own commands, apart from the ends of leases. */
  record LeaderTasks(Founding founding, DeadlineProposer deadlines, ChangeLogCompactor compactor) {}

  RegistryStateMachine(
      RegistryStore store,
      LeaseExpirer expirer,
      LeaderTasks tasks,
      WatchHub hub,
      RevisionWaits revisions,
      ServiceWaits services) {
    this.store = store;
    this.expirer = expirer;
    this.founding = tasks.founding();
    this.deadlines = tasks.deadlines();
    this.compactor = tasks.compactor();
    this.hub = hub;
    this.revisions = revisions;
    this.services = services;
  }

  @Override
  public long lastApplied() {
    return store.status().lastApplied();
  }

  @Override
  public List<Outcome> apply(List<Entry> entries) {
    var remaining = logEntries(entries);
    var outcomes = new ArrayList<Outcome>(remaining.size());
    while (!remaining.isEmpty()) {
      var range = store.apply(remaining);
      applied(range);
      outcomes.addAll(range.outcomes());
      remaining = remaining.subList(range.outcomes().size(), remaining.size());
    }
    return outcomes;
  }

  private void applied(AppliedRange range) {
    expirer.applied(range.leasesCreated(), range.leasesEnded());
    expirer.keysAttached(range.leasesWithNewKeys());
    expirer.changed(range.changes());
    for (Outcome outcome : range.outcomes()) {
      switch (outcome) {
        case Outcome.Registered registered -> expirer.reportedAlive(registered.leaseId());
        case Outcome.LeaseGranted granted -> expirer.reportedAlive(granted.leaseId());
        default -> {}
      }
    }
    hub.publish(range);
    revisions.reached(store.status().revision());
    services.changed(range.changes());
  }

  @Override
  public Payload digest() {
    return Payload.wrap(store.status().digest().toBytes());
  }

  @Override
  public long durableIndex() {
    return store.flushedIndex();
  }

  @Override
  public StateSnapshot snapshot() {
    return new RegistrySnapshot(store.snapshot());
  }

  @Override
  public SnapshotStaging stage(LogStart start) {
    return RegistryStaging.of(store, start);
  }

  @Override
  public void install(SnapshotStaging staged) {
    if (!(staged instanceof RegistryStaging registry)) {
      throw new IllegalArgumentException("not a staged registry: " + staged);
    }
    store.install(registry.registry());
    // This node does not lead, so it has no deadlines of leases. When it becomes the leader, each
    // lease in the new state gets its full TTL.
    hub.reset();
    revisions.reached(store.status().revision());
    services.releaseAll();
  }

  @Override
  public Optional<LogStart> installed() {
    return store.origin().map(origin -> LogStartCodec.decode(Payload.wrap(origin)));
  }

  @Override
  public void leadershipStarted(long term) {
    expirer.leadershipStarted(term);
    deadlines.leadershipStarted(term);
    compactor.leadershipStarted(term);
    founding.leadershipStarted(term);
  }

  @Override
  public void leadershipConfirmed() {
    expirer.leadershipConfirmed();
    deadlines.leadershipConfirmed();
    compactor.leadershipConfirmed();
    founding.leadershipConfirmed();
  }

  @Override
  public void leadershipEnded() {
    expirer.leadershipEnded();
    deadlines.leadershipEnded();
    compactor.leadershipEnded();
    founding.leadershipEnded();
  }

  @Override
  public void close() {
    store.flush();
  }

  /** Converts entries for the store. */
  static List<LogEntry> logEntries(List<Entry> entries) {
    var converted = new ArrayList<LogEntry>(entries.size());
    for (Entry entry : entries) {
      // Entries without a command have an index too, which the store must record.
      byte[] command = entry.kind() == EntryKind.COMMAND ? entry.payload().bytes() : NO_COMMAND;
      converted.add(new LogEntry(entry.index(), entry.wallMillis(), command));
    }
    return converted;
  }
}
