package dev.rollcall.store.catalog;

import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.wire.HostRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rules of the catalog: applies the commands about hosts, and follows the leases and instances
 * of hosts. The caller ends the revision. Used only by the apply thread.
 */
public final class CatalogEditor {
  private final CatalogState state;
  private final CatalogWriter writer;

  /** Creates the editor of a state. */
  public CatalogEditor(CatalogState state) {
    this.state = state;
    writer = new CatalogWriter(state);
  }

  /** Records a host, and describes instances on it. */
  public Outcome apply(Command.PutHost command) {
    PutHostRequest request = command.request();
    Host given = request.getHost();
    Host before =
        catalog().host(given.getNamespace(), given.getName()).orElse(Host.getDefaultInstance());
    Host host = Revisions.of(given, before, !hasSuspectLease(given), writer.revision());
    Map<InstanceKey, ConsulService> services = services(host, request.getServicesList());
    Optional<Outcome> refused =
        given.getLeaseIdsList().stream()
            .flatMap(leaseId -> refusal(host, leaseId).stream())
            .findFirst()
            .or(() -> mismatch(host, request.getUnchangedSinceRevision()))
            .or(() -> refusal(host, before, services));
    if (refused.isPresent()) {
      return refused.get();
    }
    long edits = writer.edits();
    host.getLeaseIdsList().forEach(leaseId -> writer.putLease(host, leaseId));
    writer.putHost(host, before);
    if (request.getComplete()) {
      writer.deleteLost(host, key -> true);
      writer.deleteServices(host, key -> !services.containsKey(key) && !isOn(host, key));
    }
    services.forEach((key, service) -> writer.putService(host, key, service));
    return edited(edits);
  }

  /** Removes a host with its leases, or one of its lost instances. */
  public Outcome apply(Command.RemoveHost command) {
    RemoveHostRequest request = command.request();
    long edits = writer.edits();
    catalog()
        .host(request.getNamespace(), request.getName())
        .filter(host -> isSilentSince(host, request.getSilentSinceMillis()))
        .ifPresent(host -> {
          if (!request.getLostServiceId().isEmpty()) {
            removeLost(host, request.getLostServiceId());
          } else if (request.getSilentSinceMillis() == 0) {
            remove(host);
          } else {
            // Its other leases may be renewed, or be kept by a guard or a floor.
            writer.deleteHost(host);
          }
        });
    return edited(edits);
  }

  /** Follows the end of a lease. Call it while the lease still has its instances. */
  public void ending(Lease lease, Change.Cause cause) {
    Optional<Host> own = ownerOf(lease.id());
    writer.deleteLease(lease.id());
    own.ifPresent(host -> {
      if (cause == Change.Cause.EXPIRED && !host.getLeaving()) {
        silence(host, lease);
      } else {
        writer.deleteHost(host);
      }
    });
  }

  /** Follows a lease that has become suspect, or is no longer suspect. */
  public void suspicionChanged(long leaseId) {
    ownerOf(leaseId)
        .filter(host -> host.getSilentSinceMillis() == 0)
        .ifPresent(host ->
            writer.putHost(
                Revisions.of(host, host, !hasSuspectLease(host), writer.revision()), host));
  }

  /** Follows the removal of an instance on request. */
  public void deregistered(RegisteredInstance instance) {
    catalog().hostOf(instance).ifPresent(host -> forget(host, instance.instance().key()));
  }

  private Map<InstanceKey, ConsulService> services(Host host, List<ConsulService> given) {
    var services = new TreeMap<InstanceKey, ConsulService>();
    for (ConsulService service : given) {
      InstanceKey key = Catalog.instanceKey(host, service);
      var before = catalog().service(host, key).orElse(ConsulService.getDefaultInstance());
      services.put(key, Revisions.of(service, before, writer.revision()));
    }
    return services;
  }

  /** Requires a granted lease: others end with their last instance, unnoticed by the catalog. */
  private Optional<Outcome> refusal(Host host, long leaseId) {
    Optional<Lease> lease = state.lease(leaseId).filter(it -> !it.endsWithLastInstance());
    if (lease.isEmpty() || !state.isUsable(leaseId)) {
      return Optional.of(new Outcome.LeaseNotFound(lastRevision(), leaseId));
    }
    if (!lease.get().foldedNamespace().equals(host.getNamespace())) {
      return Optional.of(new Outcome.LeaseOfOtherNamespace(lastRevision(), leaseId));
    }
    return ownerOf(leaseId)
        .filter(other -> !isSame(other, host))
        .map(other -> new Outcome.HostInUse(lastRevision()));
  }

  private Optional<Outcome> refusal(
      Host host, Host before, Map<InstanceKey, ConsulService> services) {
    if (isTaken(before, host)) {
      return Optional.of(new Outcome.HostInUse(lastRevision()));
    }
    return services.isEmpty() || hasRoom(host, services)
        ? Optional.empty()
        : Optional.of(new Outcome.HostFull(lastRevision()));
  }

  /** Returns whether a live host belongs to another machine or role than the next one. */
  private boolean isTaken(Host before, Host next) {
    List<Long> leases =
        before.getLeaseIdsList().stream().filter(id -> state.lease(id).isPresent()).toList();
    if (leases.isEmpty() || leases.stream().anyMatch(next.getLeaseIdsList()::contains)) {
      return false;
    }
    boolean isLive = before.getSilentSinceMillis() == 0 && !before.getLeaving();
    // The lease of a host without an agent never expires, so nothing would remove its instances.
    return before.getExternal()
        || (isLive
            && !(before.getAddress().equals(next.getAddress())
                && leases.stream().allMatch(state::isUsable)));
  }

  private boolean hasRoom(Host host, Map<InstanceKey, ConsulService> services) {
    var sizes = new HashMap<String, Integer>();
    catalog()
        .entries(CatalogKeys.services(host))
        .forEach(it -> sizes.put(it.key(), it.value().size()));
    services.forEach(
        (key, service) -> sizes.put(CatalogKeys.service(host, key), service.getSerializedSize()));
    return sizes.size() <= HostRules.SERVICES_MAX
        && sizes.values().stream().mapToLong(size -> size).sum() <= HostRules.SERVICES_BYTES_MAX;
  }

  private Optional<Outcome> mismatch(Host host, long unchangedSince) {
    if (unchangedSince == 0) {
      return Optional.empty();
    }
    long last =
        Stream.concat(
                catalog().entry(CatalogKeys.host(host)).stream(),
                catalog().entries(CatalogKeys.services(host)))
            .mapToLong(KeyEntry::modRevision)
            .max()
            .orElse(0);
    return last > unchangedSince
        ? Optional.of(new Outcome.RevisionMismatch(lastRevision(), last))
        : Optional.empty();
  }

  private void silence(Host host, Lease lease) {
    // Instances that were registered again after an earlier silence are no longer lost. The others
    // must not add up without limit, since one revision may delete them all.
    if (host.getSilentSinceMillis() == 0) {
      boolean areTooMany = lostCount(host) > HostRules.SERVICES_MAX;
      writer.deleteLost(host, key -> areTooMany || state.instance(key).isPresent());
    }
    lease.instances().forEach(key -> writer.putLost(host, state.instance(key).orElseThrow()));
    long since = host.getSilentSinceMillis();
    Host silent =
        host.toBuilder()
            .clearLeaseIds()
            .addAllLeaseIds(host.getLeaseIdsList().stream().filter(id -> id != lease.id()).toList())
            .setSilentSinceMillis(since == 0 ? Math.max(1, state.wallMillis()) : since)
            .setLostInstances(lostCount(host))
            .setHealthyRevision(0)
            .build();
    writer.putHost(silent, host);
  }

  private void remove(Host host) {
    writer.deleteHost(host);
    // Former leases end by themselves. Their number has no limit, but a revision needs one.
    host.getLeaseIdsList().forEach(leaseId -> state.lease(leaseId).ifPresent(state::revoke));
  }

  private void removeLost(Host host, String serviceId) {
    catalog()
        .lost(host)
        .map(lost -> lost.instance().key())
        .filter(key -> !isOn(host, key))
        .filter(key ->
            catalog()
                .service(host, key)
                .map(ConsulService::getId)
                .orElse(key.instanceId())
                .equals(serviceId))
        .forEach(key -> forget(host, key));
  }

  private void forget(Host host, InstanceKey key) {
    writer.deleteService(host, key);
    writer.deleteLost(host, key);
    if (host.getSilentSinceMillis() != 0) {
      writer.putHost(host.toBuilder().setLostInstances(lostCount(host)).build(), host);
    }
  }

  private int lostCount(Host host) {
    return Math.toIntExact(catalog().entries(CatalogKeys.lost(host)).count());
  }

  private boolean isOn(Host host, InstanceKey key) {
    return state
        .instance(key)
        .flatMap(catalog()::hostOf)
        .filter(it -> isSame(it, host))
        .isPresent();
  }

  /** Returns the host that ends with a lease. */
  private Optional<Host> ownerOf(long leaseId) {
    return catalog().hostOfLease(leaseId).filter(host -> host.getLeaseIdsList().contains(leaseId));
  }

  private boolean hasSuspectLease(Host host) {
    return host.getLeaseIdsList().stream()
        .anyMatch(id -> state.lease(id).filter(Lease::isSuspect).isPresent());
  }

  private Outcome edited(long editsBefore) {
    boolean isChanged = writer.edits() > editsBefore;
    return new Outcome.HostEdited(isChanged ? writer.revision() : lastRevision(), isChanged);
  }

  private long lastRevision() {
    return writer.revision() - 1;
  }

  private Catalog catalog() {
    return writer.catalog();
  }

  private static boolean isSilentSince(Host host, long millis) {
    return millis == 0
        || (host.getSilentSinceMillis() != 0 && host.getSilentSinceMillis() <= millis);
  }

  private static boolean isSame(Host one, Host other) {
    return CatalogKeys.host(one).equals(CatalogKeys.host(other));
  }
}
