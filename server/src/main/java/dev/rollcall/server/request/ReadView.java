package dev.rollcall.server.request;

import dev.rollcall.store.ChangeLogReader;
import dev.rollcall.store.ChangeLogVisitor;
import dev.rollcall.store.ChangedPaths;
import dev.rollcall.store.GuardView;
import dev.rollcall.store.PastState;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.access.AccessRules;
import dev.rollcall.store.access.Grant;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Removal;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.instance.ServiceSummary;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyPage;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.store.watch.PastChanges;
import dev.rollcall.store.watch.WatchScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The registry on this node, limited to the data that a caller may read. Other data is refused when
 * it is requested by name, whether or not it exists, and left out of lists. Each method reads the
 * current state; later calls never see an older one. Thread-safe; only {@link #removal}, {@link
 * #changes} and {@link #ttlMillis} may wait for a disk.
 */
public final class ReadView {
  /** The number of services read in one step for a list that leaves some out. */
  private static final int PAGE_SERVICES = 1_000;

  private final RegistryStore store;
  private final BooleanSupplier isOutdated;
  private final Consumer<ServiceKey> lookups;
  private final ReadPermission permit;

  /** A view of all data. */
  public ReadView(RegistryStore store) {
    this(store, () -> false);
  }

  /**
   * A view of all data.
   *
   * @param isOutdated returns whether other nodes are known to have a later state
   */
  public ReadView(RegistryStore store, BooleanSupplier isOutdated) {
    this(store, isOutdated, key -> {}, ReadPermission.EVERYTHING);
  }

  private ReadView(
      RegistryStore store,
      BooleanSupplier isOutdated,
      Consumer<ServiceKey> lookups,
      ReadPermission permit) {
    this.store = store;
    this.isOutdated = isOutdated;
    this.lookups = lookups;
    this.permit = permit;
  }

  /** Returns the same view for a caller that may read less. */
  public ReadView under(ReadPermission other) {
    return new ReadView(store, isOutdated, lookups, other);
  }

  /**
   * Refuses look-ups while other nodes have a later state.
   *
   * @throws Refused with {@link Refusal#CATCHING_UP}
   */
  public void requireCurrent() {
    if (isOutdated.getAsBoolean()) {
      throw new Refused(Refusal.CATCHING_UP);
    }
  }

  /** Revision and size of the registry. */
  public StoreStatus status() {
    return store.status();
  }

  /** The revision of the last change of any service; see {@link RegistryStore#servicesRevision}. */
  public long servicesRevision() {
    return store.servicesRevision();
  }

  /** Returns whether the caller may see a service in a list. */
  public boolean shows(ServiceKey key) {
    return permit.allows(Need.of(Right.READ, key));
  }

  /** The instances of a service; see {@link RegistryStore#service}. */
  public ServiceSnapshot service(ServiceKey key) {
    permit.require(Need.of(Right.READ, key));
    return store.service(key);
  }

  /** Returns the same view, which passes each {@link #countLookup} to this counter. */
  public ReadView counting(Consumer<ServiceKey> counter) {
    return new ReadView(store, isOutdated, counter, permit);
  }

  /** Counts a client's lookup of a service, for {@code registryctl top}. */
  public void countLookup(ServiceKey key) {
    lookups.accept(key);
  }

  /** A page of services; see {@link RegistryStore#services}. */
  public List<ServiceSummary> services(
      String foldedNamespace, String prefix, Optional<String> afterFoldedName, int limit) {
    permit.require(Need.someOf(Right.READ, foldedNamespace)); // an empty list would be misleading
    if (permit.allows(Need.all(Right.READ, foldedNamespace, prefix))) {
      return store.services(foldedNamespace, prefix, afterFoldedName, limit);
    }
    var seen = new ArrayList<ServiceSummary>();
    var after = afterFoldedName;
    while (true) {
      var page = store.services(foldedNamespace, prefix, after, PAGE_SERVICES);
      for (var summary : page) {
        if (permit.allows(Need.of(Right.READ, summary.service()))) {
          seen.add(summary);
          if (seen.size() == limit) {
            return seen;
          }
        }
      }
      if (page.size() < PAGE_SERVICES) {
        return seen;
      }
      after = Optional.of(page.getLast().service().foldedName());
    }
  }

  /** The first folded namespaces that have services, in order. */
  public List<String> namespaces(int limit) {
    permit.require(Need.ANY_RIGHT);
    return Stream.iterate(
            store.namespaceAfter(""), Optional::isPresent, at -> at.flatMap(store::namespaceAfter))
        .map(Optional::orElseThrow)
        .filter(namespace -> permit.allows(Need.someOf(Right.READ, namespace)))
        .limit(limit)
        .toList();
  }

  /** One instance. */
  public Optional<RegisteredInstance> instance(InstanceKey key) {
    permit.require(Need.of(Right.READ, key.service()));
    return store.instance(key);
  }

  /** The removal of an instance that is not registered; see {@link RegistryStore#removal}. */
  public Optional<Removal> removal(InstanceKey key) {
    permit.require(Need.of(Right.READ, key.service()));
    return store.removal(key);
  }

  /**
   * The incarnation that the next registration must exceed; see {@link
   * RegistryStore#lastIncarnation}.
   */
  public long lastIncarnation(InstanceKey key) {
    permit.require(Need.of(Right.READ, key.service()));
    return store.lastIncarnation(key);
  }

  /** The operator's override of the instance, registered or not. */
  public Optional<StatusOverride> override(InstanceKey key) {
    permit.require(Need.of(Right.READ, key.service()));
    return store.override(key);
  }

  /** Overrides of one namespace; see {@link RegistryStore#overrides}. */
  public List<Map.Entry<InstanceKey, StatusOverride>> overrides(InstanceKey from, int limit) {
    permit.require(Need.someOf(Right.READ, from.service().foldedNamespace()));
    if (permit.allows(Need.all(Right.READ, from.service().foldedNamespace(), ""))) {
      return store.overrides(from, limit);
    }
    // Reads all overrides: operators set them one by one, so there are few.
    return store.overrides(from, Integer.MAX_VALUE).stream()
        .filter(each -> permit.allows(Need.of(Right.READ, each.getKey().service())))
        .limit(limit)
        .toList();
  }

  /** Visits all changes from a revision on; see {@link RegistryStore#changes}. */
  public void changes(long from, ChangeLogVisitor visitor) {
    permit.require(Need.all(Right.READ, Grant.ALL, ""));
    store.changes(from, visitor);
  }

  /**
   * A page of past changes; see {@link PastChanges#read}.
   *
   * @param begin end of the previous page
   */
  public PastChanges pastChanges(PastChanges.Query query, Optional<PastChanges.Position> begin) {
    permit.require(toRead(query.scope()));
    return PastChanges.read(store, query, begin);
  }

  /** The right required to watch a scope, and for {@link #pastChanges}. */
  public static Need toRead(WatchScope scope) {
    return switch (scope) {
      case WatchScope.Service(var service) -> Need.of(Right.READ, service);
      case WatchScope.Instance(var instance) -> Need.of(Right.READ, instance.service());
      case WatchScope.Services(var namespace, var prefix) ->
          Need.all(Right.READ, namespace, prefix);
      case WatchScope.ServiceNames(var namespace, var prefix) ->
          Need.all(Right.READ, namespace, prefix);
      case WatchScope.Key(var namespace, var key) -> Need.ofKey(Right.READ_KEYS, namespace, key);
      case WatchScope.Keys(var namespace, var prefix) ->
          Need.allKeys(Right.READ_KEYS, namespace, prefix);
    };
  }

  /** A service at an earlier revision; see {@link PastState#service}. */
  public Optional<ServiceSnapshot> serviceAt(
      ServiceKey key, long revision, long bytesMax, Runnable look) {
    permit.require(Need.of(Right.READ, key));
    return new PastState(store).service(key, revision, bytesMax, look);
  }

  /** The last revision at or before a time; see {@link PastState#revisionAt}. */
  public long revisionAt(long wallMillis) {
    return new PastState(store).revisionAt(wallMillis);
  }

  /** The time of a revision; see {@link PastState#wallMillis}. */
  public long wallMillis(long revision) {
    return new PastState(store).wallMillis(revision);
  }

  /** Time to live of an existing lease; see {@link RegistryStore#ttlMillis}. */
  public OptionalLong ttlMillis(long leaseId) {
    return store.ttlMillis(leaseId);
  }

  /** A key in a folded namespace. */
  public Optional<KeyEntry> key(String foldedNamespace, String key) {
    permit.require(Need.ofKey(Right.READ_KEYS, foldedNamespace, key));
    return store.key(foldedNamespace, key);
  }

  /** A page of keys, all of one revision; see {@link RegistryStore#keys}. */
  public KeyPage keys(String foldedNamespace, String prefix, Optional<String> after, int limit) {
    permit.require(Need.allKeys(Right.READ_KEYS, foldedNamespace, prefix));
    return store.keys(foldedNamespace, prefix, after, limit);
  }

  /**
   * All keys at one moment. The caller must read only the keys that these rights cover.
   *
   * @param needs rights that the caller must have
   */
  public KeyView keys(List<Need> needs) {
    needs.forEach(permit::require);
    return store.keyView();
  }

  /**
   * The keys after an earlier revision; see {@link PastState#keys}.
   *
   * @param need right that the caller must have
   */
  public Optional<KeyView> keysAt(
      Need need, long revision, String foldedNamespace, ChangedPaths wanted, long bytesMax) {
    permit.require(need);
    return new PastState(store).keys(revision, foldedNamespace, wanted, bytesMax);
  }

  /**
   * Reads the change log; may wait for a disk. The caller must use only the changes of keys in this
   * namespace.
   */
  public <T> T readKeyLog(String foldedNamespace, Function<ChangeLogReader, T> reading) {
    permit.require(Need.allKeys(Right.READ_KEYS, foldedNamespace, ""));
    return store.readLog(reading);
  }

  /** The hosts and their checks. The caller must leave out the services that it may not show. */
  public Catalog catalog() {
    return new Catalog(store.keyView());
  }

  /** The guard of a namespace against mass expiry, if it was ever engaged. */
  public Optional<GuardView.GuardedNamespace> guard(String foldedNamespace) {
    permit.require(Need.someOf(Right.READ, foldedNamespace));
    return store.guardView().find(foldedNamespace);
  }

  /** The engaged guards, by folded namespace. */
  public Map<String, GuardView.GuardedNamespace> engagedGuards() {
    var engaged = new TreeMap<String, GuardView.GuardedNamespace>();
    store
        .guardView()
        .byNamespace()
        .forEach((namespace, watched) -> {
          if (watched.guard().isEngaged() && permit.allows(Need.someOf(Right.READ, namespace))) {
            engaged.put(namespace, watched);
          }
        });
    return engaged;
  }

  /** Returns whether the guard of a namespace is engaged. */
  public boolean isGuarded(String foldedNamespace) {
    return store.guardView().isEngaged(foldedNamespace);
  }

  /** All keys, for administrators who check the access rules. */
  public KeyView allKeys() {
    permit.require(Need.ADMIN);
    return store.keyView();
  }

  /** The access rules. They contain no secrets, but are for administrators only. */
  public AccessRules access() {
    permit.require(Need.ADMIN);
    return store.access();
  }
}
