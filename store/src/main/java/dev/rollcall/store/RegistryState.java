package dev.rollcall.store;

import dev.rollcall.store.access.AccessTable;
import dev.rollcall.store.instance.InstanceTable;
import dev.rollcall.store.instance.Interner;
import dev.rollcall.store.instance.OverrideTable;
import dev.rollcall.store.kv.KeyTable;
import dev.rollcall.store.lease.GuardTable;
import dev.rollcall.store.lease.LeaseTable;

/**
 * The whole state of a registry in memory. It is loaded when the rows are opened, or from a
 * snapshot, which replaces the whole object. Any thread may read the published parts of {@link
 * #instances} and {@link #keys}; everything else is used only by the thread that loads the state,
 * and then by the apply thread.
 */
final class RegistryState {
  final Counters counters;
  final InstanceTable instances = new InstanceTable();
  final LeaseTable leases = new LeaseTable();
  final GuardTable guards = new GuardTable();
  final OverrideTable overrides = new OverrideTable();
  final KeyTable keys = new KeyTable();
  final SessionTable sessions = new SessionTable();
  final AccessTable access = new AccessTable();
  final Interner interner = new HeapInterner(instances);
  final ChangeLogSize changeLog = new ChangeLogSize();

  /** Creates an empty registry with these counters. */
  RegistryState(Counters counters) {
    this.counters = counters;
  }

  StoreStatus status() {
    return new StoreStatus(
        counters.lastApplied,
        counters.revision,
        counters.compactRevision,
        counters.digest,
        instances.instances(),
        leases.size(),
        sessions.size(),
        counters.wallMillis,
        counters.featureLevel,
        counters.foundingLevel);
  }
}
