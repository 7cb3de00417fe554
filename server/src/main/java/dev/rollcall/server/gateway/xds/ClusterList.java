package dev.rollcall.server.gateway.xds;

import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.instance.ServiceSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The clusters of all services in the namespace {@code default}, for clients that subscribe to all
 * clusters, as Envoy does. Used only by the xds thread.
 */
final class ClusterList {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long the clusters of a service stay after its last instance, which may be restarting. */
  private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final int SERVICES_AT_ONCE = 1_000;

  private final XdsPump pump;
  private final Set<Subscriptions> readers = new LinkedHashSet<>();
  private Map<ServiceKey, Listed> services = Map.of();

  /** The clusters that no longer exist, with the time until which they stay; the latest is last. */
  private final LinkedHashMap<ResourceName, Long> kept = new LinkedHashMap<>();

  private boolean isExpiryScheduled;
  private Set<ResourceName> names = Set.of();

  private int version;

  /** The names are at least as new as this revision. */
  private long knownRevision;

  private CompletableFuture<Void> changed = new CompletableFuture<>();

  /**
   * The clusters of a service at one revision.
   *
   * @param endpoints those of single endpoints
   */
  private record Listed(
      long revision, ResourceName name, List<ResourceName> subsets, List<ResourceName> endpoints) {
    static Listed of(ServiceSummary summary, ServiceSnapshot service) {
      ResourceName name = ResourceName.parse(summary.service().name()).orElseThrow();
      var subsets = new ArrayList<String>();
      service
          .spec()
          .map(registered -> registered.spec())
          .ifPresent(spec -> {
            spec.subsets().keySet().forEach(subset -> subsets.add(name.text() + "@" + subset));
            ServiceState.canaries(spec).keySet().forEach(it -> subsets.add(name.canary(it)));
          });
      return new Listed(
          summary.revision(),
          name,
          subsets.stream().flatMap(text -> ResourceName.parse(text).stream()).toList(),
          new ServiceProtocols(service.instances())
              .httpAndGrpc().stream().map(name::withEndpoint).toList());
    }
  }

  ClusterList(XdsPump pump) {
    this.pump = pump;
  }

  /** Adds a client. It gets each change of the list. */
  void add(Subscriptions reader) {
    if (readers.add(reader) && readers.size() == 1) {
      refresh();
    }
  }

  /** Refreshes the list, unless it is already at least as new as this revision. */
  void refreshTo(long revision) {
    if (knownRevision < revision) {
      refresh();
    }
  }

  void remove(Subscriptions reader) {
    if (readers.remove(reader) && readers.isEmpty()) {
      changed.complete(null); // ends the wait
      services = Map.of();
      names = Set.of();
      kept.clear();
    }
  }

  /** Returns the names. They are refreshed only while there are clients. */
  Set<ResourceName> names() {
    return names;
  }

  /** Returns a number that changes with the set of names. */
  int version() {
    return version;
  }

  private void refresh() {
    if (readers.isEmpty()) {
      return;
    }
    knownRevision = pump.revision();
    long revision = pump.servicesRevision();
    services = findServices();
    Set<ResourceName> latest = listNames();
    if (!latest.equals(names)) {
      names = latest;
      version++;
      readers.forEach(reader -> reader.stream.schedule());
    }
    refreshAfter(pump.changed(Optional.empty(), revision));
  }

  /**
   * Lists the services with their subsets. Further clusters are listed only while they leave a
   * fifth of a stream's limit free; each takes a second name for its endpoints.
   */
  private Set<ResourceName> listNames() {
    var all = new LinkedHashSet<ResourceName>();
    var further = new LinkedHashSet<ResourceName>();
    for (Listed service : services.values()) {
      all.add(service.name());
      all.addAll(service.subsets());
      further.addAll(service.endpoints());
    }
    keepRemoved(name -> all.contains(name) || further.contains(name));
    further.addAll(kept.reversed().keySet());
    int room = pump.limits().streamMax() * 2 / 5 - all.size();
    further.stream().limit(Math.max(0, room)).forEach(all::add);
    return all;
  }

  private void keepRemoved(Predicate<ResourceName> exists) {
    long now = pump.now();
    for (ResourceName name : names) {
      if (name.choice().subset().isEmpty() && !exists.test(name)) {
        kept.putIfAbsent(name, now + KEEP_NANOS);
      }
    }
    kept.entrySet().removeIf(each -> exists.test(each.getKey()) || each.getValue() - now <= 0);
    if (!kept.isEmpty() && !isExpiryScheduled) {
      isExpiryScheduled = true;
      pump.runAt(
          kept.firstEntry().getValue(),
          () -> {
            isExpiryScheduled = false;
            refresh();
          });
    }
  }

  private void refreshAfter(CompletableFuture<Void> change) {
    changed.complete(null);
    changed = change;
    long soon = pump.now() + PAUSE_NANOS;
    var unused =
        change.whenComplete((nothing, thrown) ->
            pump.run(() -> {
              if (isLatest(change)) {
                pump.runAt(soon, this::refresh);
              }
            }));
  }

  @SuppressWarnings("ReferenceEquality") // each wait is a different object
  private boolean isLatest(CompletableFuture<Void> wait) {
    return wait == changed;
  }

  private Map<ServiceKey, Listed> findServices() {
    var all = new LinkedHashMap<ServiceKey, Listed>();
    var after = Optional.<String>empty();
    List<ServiceSummary> page;
    do {
      page = pump.services(ServiceKey.DEFAULT_NAMESPACE, after, SERVICES_AT_ONCE);
      for (ServiceSummary summary : page) {
        ServiceKey key = summary.service();
        after = Optional.of(key.foldedName());
        Listed known = services.get(key);
        if (known == null || known.revision() != summary.revision()) {
          known = Listed.of(summary, pump.snapshot(key));
        }
        all.put(key, known);
      }
    } while (page.size() == SERVICES_AT_ONCE);
    return all;
  }
}
