package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSnapshot;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A service and the catalog, both at the same revision.
 *
 * @param showsLost whether the instances of silent hosts are entries too
 */
record ServiceState(ServiceSnapshot snapshot, Catalog catalog, boolean showsLost) {
  private static final int ATTEMPTS_MAX = 1_000;
  private static final long PAUSE_NANOS = 50_000;

  /**
   * Reads a service. The store publishes instances, the catalog and its revision one after the
   * other. A read in between would miss an instance that has just been lost, so it is repeated.
   */
  static ServiceState read(ReadView view, ServiceKey key, boolean showsLost) {
    for (int attempt = 1; ; attempt++) {
      long published = view.status().revision();
      var state = new ServiceState(view.service(key), view.catalog(), showsLost);
      if (state.revision() <= published || attempt == ATTEMPTS_MAX) {
        return state;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Returns a revision at or after the last change of the entries; 0 if none is known. */
  long revision() {
    return Math.max(snapshot.revision(), catalog.changedAt(snapshot.key()));
  }

  /** Returns the entries in order of instance id, which begins with the host. */
  Stream<ConsulEntry> entries() {
    Stream<ConsulEntry> registered =
        snapshot.instances().stream().map(it -> ConsulEntry.of(catalog, it));
    if (!showsLost || catalog.lost(snapshot.key()).findAny().isEmpty()) {
      return registered;
    }
    var byId = new TreeMap<String, Supplier<ConsulEntry>>();
    catalog
        .lost(snapshot.key())
        .forEach(it ->
            byId.put(
                it.instance().id(), () -> ConsulEntry.ofLost(catalog, it.host(), it.instance())));
    snapshot.instances().forEach(it -> byId.put(it.id(), () -> ConsulEntry.of(catalog, it)));
    return byId.values().stream().map(Supplier::get);
  }

  /** Returns the entries on a node. Looks closely only at instances that may be there. */
  Stream<ConsulEntry> entriesOn(ConsulNode node, List<Long> leaseIds) {
    return snapshot.instances().stream()
        .filter(it ->
            leaseIds.contains(it.leaseId())
                || (it.instance().mainEndpoint().host().equalsIgnoreCase(node.name())
                    && catalog.hostOf(it).isEmpty()))
        .map(it -> ConsulEntry.of(catalog, it));
  }
}
