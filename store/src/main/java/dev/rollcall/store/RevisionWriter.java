package dev.rollcall.store;

import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.codec.RegistrationReader;
import dev.rollcall.store.command.AppliedRange;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.RevisionChanges;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InstanceState;
import dev.rollcall.store.instance.InstanceTable;
import dev.rollcall.store.instance.OverrideTable;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.RegisteredSpec;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceListChanges;
import dev.rollcall.store.instance.ServiceSpec;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.KeyEdit;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyTable;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.store.lease.LeaseTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Executes the changes of a command in memory, in rows and in the change log, all at one revision.
 * The revision begins with the first change and ends with {@link #commit}. Used only by the apply
 * thread.
 */
final class RevisionWriter {
  private static final byte[] NO_ROW = {};

  /**
   * Once clients choose lease ids, the registry assigns ids above this one. Clients choose small
   * numbers or random ones, and the client of an ended lease must not renew that of another.
   */
  private static final long CHOSEN_IDS_END = 1L << 48;

  private final Counters counters;
  private final InstanceTable instances;
  private final LeaseTable leases;
  private final OverrideTable overrides;
  private final KeyTable keys;
  private final ChangeLogSize changeLog;
  private final RowWriter rows;
  private final RegistrationReader registrations;

  // The changes of the current revision.
  private final List<Change> changes = new ArrayList<>();
  private final List<ChangeCodec.Encoded> encodedChanges = new ArrayList<>();
  private final TreeMap<ServiceKey, Long> previousRevisions = new TreeMap<>();

  // The results of the current range of entries.
  private final List<RevisionChanges> changesOfRange = new ArrayList<>();
  private final List<Long> leasesCreated = new ArrayList<>();
  private final List<Long> leasesEnded = new ArrayList<>();
  private final List<Long> leasesWithNewKeys = new ArrayList<>();

  RevisionWriter(RegistryState state, RowWriter rows, RegistrationReader registrations) {
    counters = state.counters;
    instances = state.instances;
    leases = state.leases;
    overrides = state.overrides;
    keys = state.keys;
    changeLog = state.changeLog;
    this.rows = rows;
    this.registrations = registrations;
  }

  /**
   * Creates a lease for instances; call {@link #register} for each of them. The lease ends when it
   * has neither instances nor keys left.
   */
  Lease createLease(long ttlMillis, String foldedNamespace, List<InstanceKey> keys) {
    return add(new Lease(nextLeaseId(), ttlMillis, foldedNamespace, true, keys));
  }

  /**
   * Creates a lease without instances. This creates no revision.
   *
   * @param chosenId an id that no lease has; 0 for the next one
   */
  Lease grantLease(long ttlMillis, String foldedNamespace, long chosenId) {
    if (chosenId != 0) {
      counters.lastLeaseId = Math.max(counters.lastLeaseId, CHOSEN_IDS_END);
    }
    long id = chosenId == 0 ? nextLeaseId() : chosenId;
    return add(new Lease(id, ttlMillis, foldedNamespace, false, List.of()));
  }

  private long nextLeaseId() {
    do {
      counters.lastLeaseId++;
    } while (leases.contains(counters.lastLeaseId));
    return counters.lastLeaseId;
  }

  private Lease add(Lease created) {
    var lease = created.withOwner(counters.caller);
    leases.put(lease);
    rows.putLease(lease);
    leasesCreated.add(lease.id());
    return lease;
  }

  /**
   * Registers an instance under a lease that already lists it. Replaces the earlier registration,
   * if there is one.
   */
  void register(Instance instance, long leaseId, @Nullable RegisteredInstance before) {
    if (before != null && before.leaseId() != leaseId) {
      detach(before);
    }
    var state = InstanceState.ofNewRegistration(overrides.override(instance.key()));
    if (before != null) {
      overrides.updateDrainDeadline(instance.key(), before.state(), state);
      dropRegisteredContent(instance.key());
    }
    var registered = new RegisteredInstance(instance, state, leaseId, revision(), revision());
    upsert(registered, before);
    instances.register(registered);
  }

  /** Replaces the content of a registered instance. */
  RegisteredInstance update(RegisteredInstance live, Instance content) {
    var updated =
        new RegisteredInstance(
            content, live.state(), live.leaseId(), live.createRevision(), revision());
    upsert(updated, live);
    if (instances.addRegisteredContent(live)) {
      rows.putOriginalRegistration(live.instance());
    }
    instances.update(updated);
    return updated;
  }

  /** Replaces the {@link InstanceState} of a registered instance. */
  RegisteredInstance setState(RegisteredInstance live, InstanceState state) {
    var changed =
        new RegisteredInstance(
            live.instance(), state, live.leaseId(), live.createRevision(), revision());
    upsert(changed, live);
    instances.update(changed);
    overrides.updateDrainDeadline(live.instance().key(), live.state(), state);
    return changed;
  }

  /** Marks a registered instance as suspect or not. */
  RegisteredInstance setSuspect(RegisteredInstance live, boolean isSuspect) {
    return setState(live, live.state().suspect(isSuspect));
  }

  /**
   * Stores an override. This creates no revision: call {@link #setState} if the instance is
   * registered.
   */
  void putOverride(InstanceKey key, StatusOverride override) {
    overrides.putOverride(key, override);
    rows.putOverride(key, override);
  }

  /** Deletes an override; see {@link #putOverride}. */
  void removeOverride(InstanceKey key) {
    overrides.removeOverride(key);
    rows.deleteOverride(key);
  }

  /** Sets the spec of a service, and replaces the earlier spec, if there is one. */
  RegisteredSpec putSpec(ServiceSpec content, @Nullable RegisteredSpec before) {
    long created = before == null ? revision() : before.createRevision();
    var spec = new RegisteredSpec(content, created, revision());
    byte[] row = RowCodec.encode(spec);
    addChange(new Change.SpecPut(spec, Optional.ofNullable(before)), row);
    instances.putSpec(spec);
    rows.putSpec(content.service(), row);
    return spec;
  }

  /** Deletes the spec of a service. */
  void removeSpec(RegisteredSpec spec) {
    var service = spec.spec().service();
    addChange(new Change.SpecRemoved(spec), NO_ROW);
    instances.removeSpec(service, revision());
    rows.deleteSpec(service);
  }

  /** Removes a registered instance on request. */
  void deregister(RegisteredInstance live) {
    remove(live, Change.Cause.DEREGISTERED);
    detach(live);
  }

  /**
   * Executes edits of keys, in order. Then ends the leases that have become empty, unless a client
   * had granted them.
   */
  void edit(List<KeyEdit> edits) {
    var leasesWithFewerKeys = new TreeSet<Long>();
    for (var edit : edits) {
      switch (edit) {
        case KeyEdit.Put(var entry, var previous) -> {
          previous.ifPresent(before -> detach(before, leasesWithFewerKeys));
          putKey(entry, previous);
        }
        case KeyEdit.Delete(var previous) -> {
          detach(previous, leasesWithFewerKeys);
          deleteKey(previous, Change.KeyCause.DELETED);
        }
      }
    }
    for (long leaseId : leasesWithFewerKeys) {
      if (leases.endIfEmpty(leaseId)) {
        leaseEnded(leaseId);
      }
    }
  }

  /** Ends a lease, with its instances and keys. An empty one creates no revision. */
  void endLease(Lease lease, Change.Cause cause) {
    for (var key : lease.instances()) {
      var live = instances.live(key);
      if (live == null) {
        throw new Invariant.Violation(
            "lease %d has %s, which is not registered".formatted(lease.id(), key));
      }
      remove(live, cause);
    }
    var keyNames = leases.keys(lease.id());
    for (String key : keyNames) {
      var live = keys.live(lease.foldedNamespace(), key);
      if (live == null) {
        throw new Invariant.Violation(
            "lease %d has key '%s', which does not exist".formatted(lease.id(), key));
      }
      deleteKey(live, Change.KeyCause.LEASE_ENDED);
    }
    leases.remove(lease.id());
    leaseEnded(lease.id());
  }

  /** Ends the revision if it has changes; returns the revision of the registry. */
  long commitIfChanged() {
    return changes.isEmpty() ? counters.revision : commit();
  }

  /** Ends the revision, and writes its row to the change log. */
  long commit() {
    counters.revision = revision();
    byte[] row = ChangeCodec.row(counters.wallMillis, encodedChanges, counters.caller);
    rows.putChanges(counters.revision, row);
    changeLog.add(counters.revision, counters.wallMillis, row.length);
    changesOfRange.add(
        new RevisionChanges(
            counters.revision, counters.wallMillis, counters.caller, changes, previousRevisions));
    changes.clear();
    encodedChanges.clear();
    previousRevisions.clear();
    return counters.revision;
  }

  /**
   * Returns the results of the range of entries, with these outcomes, and begins the next range.
   */
  AppliedRange drain(List<Outcome> outcomes, ServiceListChanges serviceListChanges) {
    var range =
        new AppliedRange(
            outcomes,
            changesOfRange,
            leasesCreated,
            leasesEnded,
            leasesWithNewKeys,
            serviceListChanges);
    changesOfRange.clear();
    leasesCreated.clear();
    leasesEnded.clear();
    leasesWithNewKeys.clear();
    return range;
  }

  private long revision() {
    return counters.revision + 1;
  }

  /**
   * Records a new or changed instance, and writes its row. Must be called before the table is
   * changed; see {@link #addChange}.
   */
  private void upsert(RegisteredInstance instance, @Nullable RegisteredInstance before) {
    byte[] row = RowCodec.encode(instance, registrations.bytes(instance.instance()));
    addChange(new Change.Upserted(instance, Optional.ofNullable(before)), row);
    rows.putInstance(instance.instance().key(), row);
  }

  private void remove(RegisteredInstance live, Change.Cause cause) {
    var key = live.instance().key();
    addChange(new Change.Removed(live, cause), NO_ROW);
    instances.remove(live, revision());
    overrides.updateDrainDeadline(key, live.state(), InstanceState.NORMAL);
    rows.deleteInstance(key);
    dropRegisteredContent(key);
  }

  private void putKey(KeyEntry entry, Optional<KeyEntry> previous) {
    byte[] row = RowCodec.encode(entry);
    addChange(new Change.KeyPut(entry, previous), row);
    keys.put(entry);
    rows.putKey(entry, row);
    if (entry.leaseId() != 0) {
      if (!leases.hasKeys(entry.leaseId())) {
        leasesWithNewKeys.add(entry.leaseId());
      }
      leases.attach(entry);
    }
  }

  private void deleteKey(KeyEntry entry, Change.KeyCause cause) {
    addChange(new Change.KeyDeleted(entry, cause), NO_ROW);
    keys.remove(entry);
    rows.deleteKey(entry);
  }

  private void detach(KeyEntry entry, Set<Long> leasesWithFewerKeys) {
    if (entry.leaseId() != 0) {
      leases.detach(entry);
      leasesWithFewerKeys.add(entry.leaseId());
    }
  }

  /**
   * Records a change. Must be called before the table is changed, since the result contains the
   * previous revision of the service. The parameter {@code after} is that of {@link
   * ChangeCodec#encode}.
   */
  private void addChange(Change change, byte[] after) {
    if (change instanceof Change.OfService ofService) {
      // After the first change of a revision, the table no longer has the service's previous
      // revision.
      previousRevisions.computeIfAbsent(ofService.service(), instances::revision);
    }
    changes.add(change);
    encodedChanges.add(ChangeCodec.encode(change, after));
  }

  private void dropRegisteredContent(InstanceKey key) {
    if (instances.removeRegisteredContent(key)) {
      rows.deleteOriginalRegistration(key);
    }
  }

  private void detach(RegisteredInstance instance) {
    if (leases.detach(instance.leaseId(), instance.instance().key())) {
      leaseEnded(instance.leaseId());
    }
  }

  private void leaseEnded(long leaseId) {
    rows.deleteLease(leaseId);
    leasesEnded.add(leaseId);
  }
}
