package dev.rollcall.store;

import dev.rollcall.store.access.AccessTable;
import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.base.OrderedStore;
import dev.rollcall.store.base.UnknownFormat;
import dev.rollcall.store.codec.OutcomeCodec;
import dev.rollcall.store.codec.RegistrationReader;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.UnknownFeatureLevel;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InstanceState;
import dev.rollcall.store.instance.InstanceTable;
import dev.rollcall.store.instance.Interner;
import dev.rollcall.store.instance.OverrideTable;
import dev.rollcall.store.instance.Tombstone;
import dev.rollcall.store.kv.KeyTable;
import dev.rollcall.store.lease.GuardTable;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.store.lease.LeaseTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/** Loads the state from the rows when a store is opened. */
final class StateLoader {
  private final OrderedStore rows;
  private final Interner interner;
  private final RegistrationReader registrationReader;
  private byte[] lastRow = {};
  private Lease lastLease = new Lease(0, 0, "", false, List.of());

  private StateLoader(OrderedStore rows, Interner interner) {
    this.rows = rows;
    this.interner = interner;
    registrationReader = new RegistrationReader(interner);
  }

  /**
   * Loads the state.
   *
   * @param features of this version
   * @throws UnknownFormat when a later version wrote the rows
   * @throws UnknownFeatureLevel when the rows need a later version
   * @throws Invariant.Violation when the rows contradict each other
   */
  static RegistryState restore(OrderedStore rows, Features features) {
    // Checked first, since this version may be unable to read the other rows.
    var state = new RegistryState(requireKnown(rows, features));
    new StateLoader(rows, state.interner).restore(state);
    return state;
  }

  /**
   * Returns the counters, after checking that this version can read all rows.
   *
   * @throws UnknownFeatureLevel when the rows need a later version
   */
  static Counters requireKnown(OrderedStore rows, Features features) {
    var counters = counters(rows.get(RowKeys.meta()));
    var levels = rows.get(RowKeys.featureLevel());
    counters.featureLevel = featureLevel(levels);
    counters.foundingLevel = levels.map(RowCodec::foundingLevel).orElse(0);
    features.requireKnown("the state up to entry " + counters.lastApplied, counters.featureLevel);
    return counters;
  }

  private static int featureLevel(Optional<byte[]> row) {
    try {
      return row.map(RowCodec::featureLevel).orElse(Features.FIRST_LEVEL);
    } catch (IllegalArgumentException e) {
      throw new Invariant.Violation(
          "the row of the feature level cannot be read: " + e.getMessage(), e);
    }
  }

  /** Decodes the counters; without a row, returns those of an empty registry. */
  static Counters counters(Optional<byte[]> row) {
    try {
      return row.map(RowCodec::counters).orElseGet(Counters::new);
    } catch (IllegalArgumentException e) {
      throw new Invariant.Violation("the row of counters cannot be read: " + e.getMessage(), e);
    }
  }

  /** Fills the tables of an empty state. */
  private void restore(RegistryState state) {
    var keysByLease = restoreInstances(state.instances, state.overrides);
    var emptyLeases = restoreLeases(state.leases, keysByLease);
    restoreKeys(state.keys, state.leases);
    for (long id : emptyLeases) {
      Invariant.check(state.leases.hasKeys(id), "lease %d has neither instances nor keys", id);
    }
    restoreGuards(state.guards);
    restoreSpecs(state.instances);
    restoreOverrides(state.instances, state.overrides);
    restoreRegistered(state.instances);
    restoreRevisions(state.instances);
    restoreChanges(state);
    state.instances.publish();
    state.keys.publish(state.counters.revision);
    restoreSessions(state.sessions);
    restoreAccess(state.access);
  }

  private void restoreAccess(AccessTable access) {
    forEach(RowKeys.ACCESS, (key, value) -> RowCodec.restoreAccess(value, access));
    forEach(RowKeys.ROLES, (key, value) -> access.restore(RowKeys.name(key), RowCodec.role(value)));
    forEach(RowKeys.TOKENS, (key, value) -> access.restore(RowCodec.token(value)));
  }

  private Map<Long, List<InstanceKey>> restoreInstances(
      InstanceTable instances, OverrideTable overrides) {
    var keysByLease = new HashMap<Long, List<InstanceKey>>();
    forEach(
        RowKeys.INSTANCES,
        (key, value) -> {
          var instance =
              registrationReader
                  .registered(value)
                  .orElseGet(() -> RowCodec.instance(value, interner));
          instances.restore(instance);
          overrides.updateDrainDeadline(
              instance.instance().key(), InstanceState.NORMAL, instance.state());
          keysByLease.merge(
              instance.leaseId(), List.of(instance.instance().key()), StateLoader::concatenated);
        });
    return keysByLease;
  }

  /**
   * Adds an instance to the list of a lease. Most leases have one instance, so an {@link ArrayList}
   * for each would waste memory.
   */
  private static List<InstanceKey> concatenated(List<InstanceKey> keys, List<InstanceKey> added) {
    var list = keys.size() == 1 ? new ArrayList<>(keys) : keys;
    list.addAll(added);
    return list;
  }

  /** Loads the leases; returns those without instances that must have keys. */
  private List<Long> restoreLeases(LeaseTable leases, Map<Long, List<InstanceKey>> keysByLease) {
    var emptyLeases = new ArrayList<Long>();
    forEach(
        RowKeys.LEASES,
        (key, value) -> {
          long id = RowKeys.number(key, 1);
          var instanceKeys = keysByLease.remove(id);
          var lease = lease(id, value, instanceKeys == null ? List.of() : instanceKeys);
          if (instanceKeys == null && lease.endsWithLastInstance()) {
            emptyLeases.add(id);
          }
          leases.put(lease);
        });
    Invariant.check(keysByLease.isEmpty(), "instances whose leases do not exist: %s", keysByLease);
    return emptyLeases;
  }

  /** Decodes a lease. Most rows are equal to the previous row, and are not parsed again. */
  private Lease lease(long id, byte[] row, List<InstanceKey> instanceKeys) {
    if (!Arrays.equals(row, lastRow)) {
      lastLease = RowCodec.lease(id, row, List.of(), interner);
      lastRow = row;
    }
    return new Lease(
        id,
        lastLease.ttlMillis(),
        lastLease.foldedNamespace(),
        lastLease.endsWithLastInstance(),
        lastLease.isSuspect(),
        instanceKeys,
        lastLease.owner());
  }

  private void restoreKeys(KeyTable keys, LeaseTable leases) {
    forEach(
        RowKeys.KEYS,
        (key, value) -> {
          var entry = RowCodec.key(value);
          if (entry.leaseId() != 0) {
            boolean hasLease =
                leases
                    .find(entry.leaseId())
                    .filter(lease -> lease.foldedNamespace().equals(entry.foldedNamespace()))
                    .isPresent();
            Invariant.check(
                hasLease,
                "key '%s' of %s has lease %d, which does not exist in that namespace",
                entry.key(),
                entry.foldedNamespace(),
                entry.leaseId());
            leases.attach(entry);
          }
          keys.put(entry);
        });
  }

  private void restoreGuards(GuardTable guards) {
    forEach(RowKeys.GUARDS, (key, value) -> guards.put(RowCodec.guard(RowKeys.name(key), value)));
  }

  private void restoreSpecs(InstanceTable instances) {
    forEach(RowKeys.SPECS, (key, value) -> instances.putSpec(RowCodec.spec(value)));
  }

  /** Loads the overrides, and checks that the registered instances have them. */
  private void restoreOverrides(InstanceTable instances, OverrideTable overrides) {
    forEach(
        RowKeys.OVERRIDES,
        (key, value) -> {
          var override = RowCodec.override(value);
          var live = instances.live(override.getKey());
          Invariant.check(
              live == null || live.state().override().equals(Optional.of(override.getValue())),
              "instance %s does not have its override %s",
              live,
              override);
          overrides.putOverride(override.getKey(), override.getValue());
        });
  }

  private void restoreRegistered(InstanceTable instances) {
    forEach(
        RowKeys.REGISTERED,
        (key, value) -> {
          var content = RowCodec.registered(value, interner);
          Invariant.check(
              instances.live(content.key()) != null, "%s is not registered", content.key());
          instances.restoreRegistered(content);
        });
  }

  private void restoreRevisions(InstanceTable instances) {
    forEach(
        RowKeys.REVISIONS,
        (key, value) -> {
          var kept = RowCodec.revision(value);
          instances.restoreRevision(kept.getKey(), kept.getValue());
        });
  }

  /**
   * Loads the change log. Only removals are needed in memory, so most rows are not decoded
   * completely.
   */
  private void restoreChanges(RegistryState state) {
    var counters = state.counters;
    var next = new AtomicLong(counters.compactRevision);
    forEach(
        RowKeys.change(counters.compactRevision),
        RowKeys.to(RowKeys.CHANGES),
        (key, value) -> {
          long revision = RowKeys.number(key, 1);
          requireNext(next.getAndIncrement(), revision);
          var outline = ChangeCodec.outline(value);
          state.changeLog.add(revision, outline.wallMillis(), value.length);
          if (outline.hasRemovals()) {
            ChangeCodec.decode(revision, value, interner)
                .changes()
                .forEach(change -> restoreRemoval(state.instances, change, revision));
          }
        });
    requireNext(next.get(), counters.revision + 1);
  }

  private static void requireNext(long expected, long found) {
    Invariant.check(
        expected == found, "the change log has revision %d instead of %d", found, expected);
  }

  private static void restoreRemoval(InstanceTable instances, Change change, long revision) {
    switch (change) {
      case Change.Removed removed ->
          instances.restoreRemoval(removed.key(), new Tombstone(removed.incarnation(), revision));
      case Change.SpecRemoved removed -> instances.restoreSpecRemoval(removed.service(), revision);
      case Change.Upserted upserted -> {}
      case Change.SpecPut put -> {}
      case Change.OfKey ofKey -> {}
    }
  }

  private void restoreSessions(SessionTable table) {
    var sessions = new TreeMap<Long, Session>();
    forEach(
        RowKeys.SESSIONS,
        (key, value) -> {
          long id = RowKeys.number(key, 1);
          sessions.put(id, RowCodec.session(id, value));
        });
    forEach(
        RowKeys.OUTCOMES,
        (key, value) -> {
          long sessionId = RowKeys.number(key, 1);
          var session = sessions.get(sessionId);
          if (session == null) {
            throw new Invariant.Violation("an outcome without its session: " + sessionId);
          }
          // An outcome that this version cannot read is detected now, not when the client repeats
          // its write.
          var unused = OutcomeCodec.decode(value);
          session.addOutcome(RowKeys.number(key, 1 + Long.BYTES), value.length);
        });
    table.restore(List.copyOf(sessions.values()));
  }

  private void forEach(byte table, BiConsumer<byte[], byte[]> visitor) {
    forEach(RowKeys.from(table), RowKeys.to(table), visitor);
  }

  private void forEach(byte[] from, byte[] to, BiConsumer<byte[], byte[]> visitor) {
    rows.scan(
        from,
        to,
        (key, value) -> {
          try {
            visitor.accept(key, value);
          } catch (IllegalArgumentException e) {
            throw new Invariant.Violation(
                "row %s cannot be read: %s"
                    .formatted(HexFormat.of().formatHex(key), e.getMessage()),
                e);
          }
          return true;
        });
  }
}
