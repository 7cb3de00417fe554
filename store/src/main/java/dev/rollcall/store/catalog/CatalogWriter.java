package dev.rollcall.store.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.rollcall.store.codec.ProtoBytes;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.kv.KeyEdit;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.Host;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes the records of the catalog, with the keys that refer to them and those that tell of their
 * change. Writes nothing for a record that stays the same. Used only by the apply thread.
 */
final class CatalogWriter {
  private final CatalogState state;
  private long edits;

  CatalogWriter(CatalogState state) {
    this.state = state;
  }

  /** Returns the catalog with all changes so far. */
  Catalog catalog() {
    return new Catalog(state.keys());
  }

  /** Returns the revision of the current command, should it change something. */
  long revision() {
    return state.keys().revision() + 1;
  }

  /** Returns the number of keys that were ever written or deleted. */
  long edits() {
    return edits;
  }

  void putHost(Host host, Host before) {
    if (host.equals(before)) {
      return;
    }
    put(CatalogKeys.host(host), bytes(host));
    if (host.getSilentSinceMillis() == 0) {
      delete(CatalogKeys.silent(before));
    } else {
      put(
          CatalogKeys.silent(host),
          ByteString.copyFromUtf8(Integer.toString(host.getLostInstances())));
    }
    changedAll(host);
  }

  void putLease(Host host, long leaseId) {
    String key = CatalogKeys.leases(host) + leaseId;
    if (catalog().entry(key).isEmpty()) {
      deleteLease(leaseId);
      put(CatalogKeys.lease(leaseId), ByteString.copyFromUtf8(CatalogKeys.host(host)));
      put(key, ByteString.copyFromUtf8(Long.toString(leaseId)));
    }
  }

  void deleteLease(long leaseId) {
    catalog().hostOfLease(leaseId).ifPresent(host -> delete(CatalogKeys.leases(host) + leaseId));
    delete(CatalogKeys.lease(leaseId));
  }

  void deleteHost(Host host) {
    changedAll(host);
    catalog().leaseIds(host).forEach(this::deleteLease);
    deleteLost(host, key -> true);
    deleteServices(host, key -> true);
    delete(CatalogKeys.silent(host));
    delete(CatalogKeys.host(host));
  }

  void putService(Host host, InstanceKey key, ConsulService service) {
    if (put(CatalogKeys.service(host, key), bytes(service))) {
      changedDescription(host, key);
    }
  }

  void deleteService(Host host, InstanceKey key) {
    if (delete(CatalogKeys.service(host, key))) {
      changedDescription(host, key);
    }
  }

  void deleteServices(Host host, Predicate<InstanceKey> isDeleted) {
    instances(CatalogKeys.services(host)).filter(isDeleted).forEach(it -> deleteService(host, it));
  }

  void putLost(Host host, RegisteredInstance instance) {
    InstanceKey key = instance.instance().key();
    put(CatalogKeys.lost(host, key), bytes(instance.message()));
    put(CatalogKeys.lostOf(host, key), ByteString.copyFromUtf8(CatalogKeys.lost(host, key)));
    changed(key.service());
  }

  void deleteLost(Host host, InstanceKey key) {
    if (delete(CatalogKeys.lost(host, key))) {
      delete(CatalogKeys.lostOf(host, key));
      changed(key.service());
    }
  }

  void deleteLost(Host host, Predicate<InstanceKey> isDeleted) {
    instances(CatalogKeys.lost(host)).filter(isDeleted).forEach(it -> deleteLost(host, it));
  }

  private Stream<InstanceKey> instances(String prefix) {
    return catalog().entries(prefix).map(entry -> CatalogKeys.instance(entry.key()));
  }

  /** Records a change of each service on a host, since responses show the host with it. */
  private void changedAll(Host host) {
    changed(CatalogKeys.subject(host.getNamespace()));
    Stream.of(
            catalog().leaseIds(host).stream()
                .flatMap(id -> state.lease(id).map(Lease::instances).orElse(List.of()).stream()),
            instances(CatalogKeys.services(host)),
            instances(CatalogKeys.lost(host)))
        .flatMap(keys -> keys)
        .forEach(key -> changed(key.service()));
  }

  /** Until its instance is registered, a description is not shown and must wake no client. */
  private void changedDescription(Host host, InstanceKey key) {
    if (state.instance(key).isPresent()
        || catalog().entry(CatalogKeys.lost(host, key)).isPresent()) {
      changed(key.service());
    } else {
      changed(CatalogKeys.subject(host.getNamespace()));
    }
  }

  private void changed(ServiceKey service) {
    changed(CatalogKeys.subject(service.foldedNamespace()));
    changed(CatalogKeys.subject(service));
  }

  private void changed(String subject) {
    String key = CatalogKeys.changed(subject);
    ByteString value = ByteString.copyFromUtf8(subject);
    Optional<KeyEntry> before = catalog().entry(key);
    if (before.filter(it -> it.modRevision() == revision() && it.value().equals(value)).isEmpty()) {
      write(key, value, before);
    }
  }

  private boolean put(String key, ByteString value) {
    Optional<KeyEntry> before = catalog().entry(key);
    if (before.filter(it -> it.value().equals(value)).isPresent()) {
      return false;
    }
    write(key, value, before);
    return true;
  }

  private void write(String key, ByteString value, Optional<KeyEntry> before) {
    long created = before.map(KeyEntry::createRevision).orElse(revision());
    long version = before.map(KeyEntry::version).orElse(0L) + 1;
    var entry = new KeyEntry(Catalog.NAMESPACE, key, value, created, revision(), version, 0);
    edit(new KeyEdit.Put(entry, before));
  }

  private boolean delete(String key) {
    Optional<KeyEntry> before = catalog().entry(key);
    before.ifPresent(it -> edit(new KeyEdit.Delete(it)));
    return before.isPresent();
  }

  private void edit(KeyEdit edit) {
    edits++;
    state.edit(edit);
  }

  static ByteString bytes(MessageLite message) {
    return ByteString.copyFrom(ProtoBytes.of(message));
  }
}
