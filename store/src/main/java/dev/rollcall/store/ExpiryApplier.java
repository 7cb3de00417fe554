package dev.rollcall.store;

import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.catalog.CatalogEditor;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.lease.Guard;
import dev.rollcall.store.lease.GuardTable;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.store.lease.LeaseTable;
import java.util.List;
import java.util.TreeMap;

/**
 * Applies the leader's decisions about leases that were not renewed in time, and about the guards
 * against mass expiry (docs/architecture.md, decision 9): which leases end, which become suspect,
 * and which guards are engaged. Also enforces the floors of services; the leader does not decide
 * about them. Used only by the apply thread.
 *
 * <p>Engaging a guard cannot be watched, so it creates no revision. Marking an instance as suspect
 * creates one.
 */
final class ExpiryApplier {
  private final Counters counters;
  private final RegistryState state;
  private final RevisionWriter writer;
  private final RowWriter rows;
  private final CatalogEditor catalog;

  ExpiryApplier(RegistryState state, RevisionWriter writer, RowWriter rows, CatalogEditor catalog) {
    this.counters = state.counters;
    this.state = state;
    this.writer = writer;
    this.rows = rows;
    this.catalog = catalog;
  }

  Outcome apply(Command.EngageGuard command) {
    String namespace = command.foldedNamespace();
    if (!guards().isEngaged(namespace)) {
      put(Guard.engaged(namespace, counters.wallMillis, leases().size(namespace)));
    }
    return new Outcome.GuardEngaged(counters.revision);
  }

  Outcome apply(Command.ReleaseGuard command) {
    var guard = guards().find(command.foldedNamespace()).filter(Guard::isEngaged);
    if (guard.isEmpty()) {
      return new Outcome.GuardNotEngaged(counters.revision);
    }
    put(guard.get().released(counters.wallMillis, command.actor()));
    return new Outcome.GuardReleased(
        counters.revision, leases().suspects(command.foldedNamespace()));
  }

  Outcome apply(Command.ExpireLeases command) {
    int expired = 0;
    int removed = 0;
    for (long leaseId : command.leaseIds()) {
      var found = leases().find(leaseId);
      // The lease may have ended since the leader proposed the command, or be in the list twice.
      if (found.isEmpty()) {
        continue;
      }
      var lease = found.get();
      if (isNeededForFloor(lease)) {
        if (!lease.isSuspect()) {
          setSuspect(lease, true);
        }
      } else {
        catalog.ending(lease, Change.Cause.EXPIRED);
        writer.endLease(lease, Change.Cause.EXPIRED);
        expired++;
        removed += lease.instances().size();
      }
    }
    return new Outcome.LeasesExpired(writer.commitIfChanged(), expired, removed);
  }

  Outcome apply(Command.SuspectLeases command) {
    return mark(command.leaseIds(), true);
  }

  Outcome apply(Command.TrustLeases command) {
    return mark(command.leaseIds(), false);
  }

  private Outcome mark(List<Long> leaseIds, boolean areSuspect) {
    int marked = 0;
    int changed = 0;
    for (long leaseId : leaseIds) {
      var lease = leases().find(leaseId);
      // Since the leader proposed the command, the lease may have ended, been marked already, or
      // got keys.
      if (lease.isPresent()
          && lease.get().isSuspect() != areSuspect
          && !(areSuspect && leases().hasKeys(leaseId))) {
        marked++;
        changed += setSuspect(lease.get(), areSuspect);
      }
    }
    return new Outcome.LeasesMarked(writer.commitIfChanged(), marked, changed);
  }

  /**
   * Returns whether a service would fall below its floor without the instances of the lease. A
   * lease with keys always ends, since a lock must not outlive its holder.
   */
  private boolean isNeededForFloor(Lease lease) {
    if (leases().hasKeys(lease.id())) {
      return false;
    }
    var countByService = new TreeMap<ServiceKey, Integer>();
    lease.instances().forEach(key -> countByService.merge(key.service(), 1, Integer::sum));
    for (var each : countByService.entrySet()) {
      var spec = state.instances.spec(each.getKey());
      if (spec != null
          && state.instances.size(each.getKey()) - each.getValue() < spec.spec().floor()) {
        return true;
      }
    }
    return false;
  }

  /** Marks a lease and its instances as suspect or not; returns the number of changed instances. */
  private int setSuspect(Lease lease, boolean isSuspect) {
    leases().setSuspect(lease.id(), isSuspect);
    rows.putLease(lease.withSuspicion(isSuspect));
    catalog.suspicionChanged(lease.id());
    int changed = 0;
    for (var key : lease.instances()) {
      var live = state.instances.live(key);
      if (live == null) {
        throw new Invariant.Violation(
            "lease %d has %s, which is not registered".formatted(lease.id(), key));
      }
      // An instance that was registered after the lease had become suspect is not suspect.
      if (live.state().isSuspect() != isSuspect) {
        writer.setSuspect(live, isSuspect);
        changed++;
      }
    }
    return changed;
  }

  private void put(Guard guard) {
    guards().put(guard);
    rows.putGuard(guard);
  }

  private GuardTable guards() {
    return state.guards;
  }

  private LeaseTable leases() {
    return state.leases;
  }
}
