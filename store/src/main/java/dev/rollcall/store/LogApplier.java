package dev.rollcall.store;

import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.base.OrderedStore;
import dev.rollcall.store.codec.CommandCodec;
import dev.rollcall.store.codec.RegistrationReader;
import dev.rollcall.store.command.AppliedRange;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.LogEntry;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.ServiceListChanges;
import java.util.List;

/**
 * Applies log entries to the state in memory, and collects the changed rows. Used only by the apply
 * thread.
 *
 * <p>For each entry: {@link RegistrationReader} or {@link CommandCodec} decodes it, the applier of
 * its command decides the outcome, and {@link RevisionWriter} makes the changes.
 */
final class LogApplier {
  private final RegistryState state;
  private final RegistrationReader registrations;
  private final RowWriter rows;
  private final RevisionWriter revisions;
  private final RequestExecutor executor;

  /**
   * @param store rows from which the state was loaded
   */
  LogApplier(RegistryState state, OrderedStore store, Features features) {
    this.state = state;
    registrations = new RegistrationReader(state.interner);
    rows = new RowWriter(store);
    revisions = new RevisionWriter(state, rows, registrations);
    var counters = state.counters;
    var instances = state.instances;
    var usableLeases = new UsableLeases(counters, state.leases, state.access);
    var catalog = new CatalogApplier(state, usableLeases, revisions);
    var appliers =
        new RequestExecutor.Appliers(
            new RegistrationApplier(
                counters, instances, state.leases, usableLeases, revisions, catalog.editor()),
            new InstanceStateApplier(counters, instances, state.overrides, revisions),
            new SpecApplier(counters, instances, revisions),
            new ExpiryApplier(state, revisions, rows, catalog.editor()),
            new KeyApplier(counters, state.keys, state.leases, usableLeases, revisions),
            new FeatureLevelApplier(counters, features, rows),
            new CompactionApplier(counters, instances, state.changeLog, rows),
            new AccessApplier(counters, state.access, rows),
            catalog);
    executor = new RequestExecutor(counters, state.sessions, appliers, rows);
  }

  /**
   * Applies the next entry.
   *
   * @throws Invariant.Violation when the entry is not the next one, or contains a command that this
   *     version does not support
   */
  Outcome apply(LogEntry entry) {
    var counters = state.counters;
    Invariant.check(
        entry.index() == counters.lastApplied + 1,
        "entry %d after entry %d",
        entry.index(),
        counters.lastApplied);
    executor.advanceTo(entry.wallMillis());
    var outcome =
        entry.command().length == 0
            ? new Outcome.Nothing(counters.revision)
            : executor.execute(decode(entry));
    counters.lastApplied = entry.index();
    counters.digest = rows.endEntry(counters.digest, entry.index());
    return outcome;
  }

  private Request decode(LogEntry entry) {
    try {
      return registrations
          .read(entry.command())
          .orElseGet(() -> CommandCodec.decode(entry.command(), state.interner));
    } catch (InvalidRequest e) {
      throw new Invariant.Violation(
          "this version cannot apply entry %d: %s".formatted(entry.index(), e.getMessage()), e);
    }
  }

  /** Size of the collected rows in bytes. */
  long bytes() {
    return rows.bytes();
  }

  /** Returns the collected rows, and begins the next range. */
  OrderedStore.Batch drainRows() {
    return rows.drain(state.counters);
  }

  /** Returns the results of the range, with these outcomes, and begins the next range. */
  AppliedRange drain(List<Outcome> outcomes, ServiceListChanges serviceListChanges) {
    return revisions.drain(outcomes, serviceListChanges);
  }
}
