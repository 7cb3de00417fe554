package dev.rollcall.store;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.RandomRequests.Given;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.LogEntry;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.RevisionChanges;
import dev.rollcall.store.fake.MemoryOrderedStore;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.KeyPage;
import dev.rollcall.store.lease.Guard;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.store.model.ModelRegistry;
import dev.rollcall.testkit.Seeds;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the registry with a simple model, with a registry that is never restarted, and with
 * other divisions of the same log.
 */
class RegistryProperties {
  private static final int SEEDS = 60;
  private static final int ENTRIES = 300;

  @Test
  void hasTheSameOutcomesChangesAndStateAsTheModel() {
    Seeds.each(
        SEEDS,
        random -> {
          var model = new ModelRegistry(LaterVersion.FEATURES);
          var store = RegistryStore.open(new MemoryOrderedStore(), LaterVersion.FEATURES);
          for (var given : new RandomRequests(random).next(ENTRIES)) {
            var range = store.apply(List.of(given.entry()));
            var expected = model.apply(given.entry().wallMillis(), given.request());
            assertThat(range.outcomes()).as("%s", given.request()).containsExactly(expected);
            assertThat(range.changes()).as("%s", given.request()).isEqualTo(model.changes());
            assertSame(store, model);
          }
        });
  }

  @Test
  void testedLogsContainEveryOutcome() {
    var seen = new TreeSet<String>();
    Seeds.each(
        40,
        random -> {
          var store = RegistryStore.open(new MemoryOrderedStore(), LaterVersion.FEATURES);
          store
              .apply(Given.entries(new RandomRequests(random).next(ENTRIES)))
              .outcomes()
              .forEach(outcome -> seen.add(outcome.getClass().getSimpleName()));
        });
    var all = kinds(Outcome.class).map(Class::getSimpleName).collect(toCollection(TreeSet::new));
    // This outcome needs a thousand instances; RegisterTest covers it.
    all.remove("LeaseFull");
    all.removeAll(List.of("LeaseKeysFull", "TooManyKeys")); // KeysTest covers those
    all.removeAll(List.of("HostFull", "HostInUse")); // CatalogTest covers those
    all.remove("TooManyRules"); // AccessTest covers it
    assertThat(seen).isEqualTo(all);
  }

  private static Stream<Class<?>> kinds(Class<?> outcome) {
    return outcome.isSealed()
        ? Stream.of(outcome.getPermittedSubclasses()).flatMap(RegistryProperties::kinds)
        : Stream.of(outcome);
  }

  @Test
  void resultsDoNotDependOnTheDivisionIntoRanges() {
    Seeds.each(
        SEEDS,
        random -> {
          var entries = Given.entries(new RandomRequests(random).next(ENTRIES));
          var one = Result.of(entries, entries.size(), random);
          var each = Result.of(entries, 1, random);
          var some = Result.of(entries, 20, random);
          assertThat(each).isEqualTo(one);
          assertThat(some).isEqualTo(one);
        });
  }

  @Test
  void stateIsTheSameWhenTheLogIsAppliedAgainAfterACrash() {
    Seeds.each(
        SEEDS,
        random -> {
          var entries = Given.entries(new RandomRequests(random).next(ENTRIES));
          var expected = new MemoryOrderedStore();
          var uninterrupted = RegistryStore.open(expected, LaterVersion.FEATURES);
          uninterrupted.apply(entries);

          var rows = new MemoryOrderedStore();
          var store = RegistryStore.open(rows, LaterVersion.FEATURES);
          while (store.status().lastApplied() < ENTRIES) {
            apply(store, entries, random);
            if (random.nextInt(4) == 0) {
              store.flush();
            }
            if (random.nextInt(6) == 0) {
              long flushed = store.flushedIndex();
              rows = random.nextBoolean() ? rows.crash() : rows.crash(random);
              store = RegistryStore.open(rows, LaterVersion.FEATURES);
              assertThat(store.status().lastApplied()).isGreaterThanOrEqualTo(flushed);
            }
          }
          assertThat(store.status()).isEqualTo(uninterrupted.status());
          assertThat(hex(rows)).isEqualTo(hex(expected));
        });
  }

  @Test
  void stateIsTheSameAfterReopening() {
    Seeds.each(
        SEEDS,
        random -> {
          var requests = new RandomRequests(random);
          var expected = RegistryStore.open(new MemoryOrderedStore(), LaterVersion.FEATURES);
          var rows = new MemoryOrderedStore();
          var store = RegistryStore.open(rows, LaterVersion.FEATURES);
          for (int i = 0; i < 20; i++) {
            var entries = Given.entries(requests.next(ENTRIES / 20));
            assertThat(store.apply(entries)).isEqualTo(expected.apply(entries));
            store.close();
            rows = rows.reopen();
            store = RegistryStore.open(rows, LaterVersion.FEATURES);
            assertThat(store.status()).isEqualTo(expected.status());
            assertSameReads(store, expected);
          }
        });
  }

  @Test
  void linksTheRevisionsOfEachServiceWithoutGaps() {
    Seeds.each(
        SEEDS,
        random -> {
          var model = new ModelRegistry(LaterVersion.FEATURES);
          var store = RegistryStore.open(new MemoryOrderedStore(), LaterVersion.FEATURES);
          var last = new TreeMap<ServiceKey, Long>();
          long revision = 0;
          for (var given : new RandomRequests(random).next(ENTRIES)) {
            model.apply(given.entry().wallMillis(), given.request());
            for (var changes : store.apply(List.of(given.entry())).changes()) {
              assertThat(changes.revision()).isEqualTo(++revision);
              assertThat(changes.previousRevisions().keySet()).isEqualTo(services(changes));
              for (var service : services(changes)) {
                assertThat(changes.previousRevisions().get(service))
                    .isEqualTo(last.getOrDefault(service, 0L));
                last.put(service, revision);
              }
            }
            // For a forgotten service the next change is the first one.
            last.keySet().retainAll(model.serviceRevisions().keySet());
          }
          last.forEach((key, r) -> assertThat(store.service(key).revision()).isEqualTo(r));
        });
  }

  private static Set<ServiceKey> services(RevisionChanges changes) {
    var services = new TreeSet<ServiceKey>();
    for (var change : changes.changes()) {
      if (change instanceof Change.OfService ofService) {
        services.add(ofService.service());
      }
    }
    return services;
  }

  private static void apply(RegistryStore store, List<LogEntry> entries, RandomGenerator random) {
    int from = (int) store.status().lastApplied();
    int to = Math.min(entries.size(), from + 1 + random.nextInt(20));
    store.apply(entries.subList(from, to));
  }

  private static void assertSame(RegistryStore store, ModelRegistry model) {
    assertThat(store.status().revision()).isEqualTo(model.revision());
    assertThat(store.status().instances()).isEqualTo(model.live().size());
    assertThat(store.status().leases()).isEqualTo(model.leases().size());
    assertThat(store.status().sessions()).isEqualTo(model.sessions());
    assertThat(store.status().featureLevel()).isEqualTo(model.featureLevel());
    assertThat(store.status().compactRevision()).isEqualTo(model.compactRevision());
    for (var service : services()) {
      var expected =
          model.live().values().stream()
              .filter(i -> i.instance().key().service().equals(service))
              .toList();
      assertThat(store.service(service).instances()).isEqualTo(expected);
      assertThat(store.service(service).revision())
          .isEqualTo(model.serviceRevisions().getOrDefault(service, 0L));
      assertThat(store.service(service).spec())
          .isEqualTo(Optional.ofNullable(model.specs().get(service)));
      for (var instance : expected) {
        assertThat(store.instance(instance.instance().key())).contains(instance);
      }
    }
    for (String namespace : List.of("default", "shop")) {
      var overrides = new TreeMap<InstanceKey, StatusOverride>();
      var first = new InstanceKey(new ServiceKey(namespace, "-"), " ");
      store.overrides(first, 100).forEach(each -> overrides.put(each.getKey(), each.getValue()));
      var expected = new TreeMap<>(model.overrides());
      expected.keySet().removeIf(key -> !key.service().namespace().equals(namespace));
      assertThat(overrides).isEqualTo(expected);

      var keys = model.keys().getOrDefault(namespace, List.of());
      assertThat(store.keys(namespace, "", Optional.empty(), 100))
          .isEqualTo(new KeyPage(model.revision(), keys, false));
      for (var entry : keys) {
        assertThat(store.key(namespace, entry.key())).contains(entry);
      }
      assertThat(store.keys(namespace)).isEqualTo(keys.size());
      assertThat(store.instances(namespace))
          .isEqualTo(
              (int)
                  model.live().keySet().stream()
                      .filter(key -> key.service().foldedNamespace().equals(namespace))
                      .count());
    }
    assertSameLeases(store, model);
    assertThat(store.access().epoch()).isEqualTo(model.access().epoch());
    assertThat(store.access().tokens().keySet()).isEqualTo(model.access().tokens());
    store
        .access()
        .roles()
        .forEach((name, role) ->
            assertThat(role.grants())
                .isEqualTo(model.access().grants().getOrDefault(name, Set.of())));
  }

  private static void assertSameLeases(RegistryStore store, ModelRegistry model) {
    var leases = leases(store);
    assertThat(leases).extracting(Lease::id).containsExactlyInAnyOrderElementsOf(model.leases());
    for (Lease lease : leases) {
      assertThat(lease.instances())
          .isEqualTo(
              model.live().values().stream()
                  .filter(each -> each.leaseId() == lease.id())
                  .map(each -> each.instance().key())
                  .toList());
      assertThat(lease.ttlMillis()).isEqualTo(model.ttlMillis(lease.id()));
      assertThat(store.leases().hasKeys(lease.id())).isEqualTo(model.hasKeys(lease.id()));
      assertThat(lease.isSuspect()).isEqualTo(model.suspects().contains(lease.id()));
      assertThat(lease.owner()).isEqualTo(model.access().owner(lease.id()));
    }
    var guards = new TreeMap<String, Guard>();
    store.guards().forEach(guard -> guards.put(guard.foldedNamespace(), guard));
    assertThat(guards).isEqualTo(model.guards());
    assertThat(store.guardView().suspects()).isEqualTo(model.suspects().size());
    model
        .guards()
        .forEach((namespace, guard) ->
            assertThat(store.guardView().isEngaged(namespace)).isEqualTo(guard.isEngaged()));
  }

  private static void assertSameReads(RegistryStore store, RegistryStore expected) {
    for (var service : services()) {
      assertThat(store.service(service).instances())
          .isEqualTo(expected.service(service).instances());
      assertThat(store.service(service).revision()).isEqualTo(expected.service(service).revision());
      assertThat(store.service(service).spec()).isEqualTo(expected.service(service).spec());
      assertThat(store.service(service).instances())
          .extracting(instance -> RegisteredInstanceFields.of(instance.message()))
          .isEqualTo(
              expected.service(service).instances().stream()
                  .map(RegisteredInstanceFields::of)
                  .toList());
    }
    for (String namespace : List.of("shop", "default")) {
      var page = store.services(namespace, "", Optional.empty(), 10);
      assertThat(page).isEqualTo(expected.services(namespace, "", Optional.empty(), 10));
      assertThat(page.toString())
          .as("same spelling")
          .isEqualTo(expected.services(namespace, "", Optional.empty(), 10).toString());
    }
    for (String namespace : List.of("shop", "default")) {
      assertThat(store.keys(namespace, "", Optional.empty(), 100))
          .isEqualTo(expected.keys(namespace, "", Optional.empty(), 100));
      assertThat(store.keys(namespace)).isEqualTo(expected.keys(namespace));
      assertThat(store.instances(namespace)).isEqualTo(expected.instances(namespace));
    }
    assertThat(leases(store)).isEqualTo(leases(expected));
    for (Lease lease : leases(store)) {
      assertThat(store.leases().keyUsage(lease.id()))
          .isEqualTo(expected.leases().keyUsage(lease.id()));
    }
    assertThat(store.guardView()).isEqualTo(expected.guardView());
    assertThat(store.access().mode()).isEqualTo(expected.access().mode());
    assertThat(store.access().epoch()).isEqualTo(expected.access().epoch());
    assertThat(store.access().roles()).isEqualTo(expected.access().roles());
    assertThat(store.access().tokens()).isEqualTo(expected.access().tokens());
  }

  private static List<Lease> leases(RegistryStore store) {
    var leases = new ArrayList<Lease>();
    store.leases().forEach(leases::add);
    return leases;
  }

  static List<ServiceKey> services() {
    return List.of(
        new ServiceKey("shop", "pay"),
        new ServiceKey("shop", "stock"),
        new ServiceKey("default", "pay"),
        new ServiceKey("default", "stock"));
  }

  private static List<String> hex(MemoryOrderedStore rows) {
    var format = HexFormat.of();
    return rows.rows().stream()
        .map(row -> format.formatHex(row.getKey()) + "=" + format.formatHex(row.getValue()))
        .toList();
  }

  /** The results that must not depend on the division into ranges. */
  private record Result(
      StoreStatus status,
      List<Outcome> outcomes,
      List<RevisionChanges> changes,
      List<String> rows) {
    static Result of(List<LogEntry> entries, int rangeMax, RandomGenerator random) {
      var rows = new MemoryOrderedStore();
      var store = RegistryStore.open(rows, LaterVersion.FEATURES);
      var outcomes = new ArrayList<Outcome>();
      var changes = new ArrayList<RevisionChanges>();
      for (int from = 0; from < entries.size(); ) {
        int to = rangeMax == entries.size() ? rangeMax : from + 1 + random.nextInt(rangeMax);
        var range = store.apply(entries.subList(from, Math.min(to, entries.size())));
        outcomes.addAll(range.outcomes());
        changes.addAll(range.changes());
        from = to;
      }
      return new Result(store.status(), outcomes, changes, hex(rows));
    }
  }

  /** The common part of a message and an instance. */
  private record RegisteredInstanceFields(String id, long leaseId, long created, long modified) {
    static RegisteredInstanceFields of(dev.rollcall.v1.Instance message) {
      return new RegisteredInstanceFields(
          message.getInstanceId(),
          message.getLeaseId(),
          message.getCreateRevision(),
          message.getModRevision());
    }

    static RegisteredInstanceFields of(RegisteredInstance instance) {
      return new RegisteredInstanceFields(
          instance.id(), instance.leaseId(), instance.createRevision(), instance.modRevision());
    }
  }
}
