package dev.rollcall.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.model.ModelRegistry;
import dev.rollcall.v1.Host;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Applies random commands in which hosts, their leases and their instances meet often. Compares the
 * store with the model, and checks the properties that readers of the catalog rely on.
 */
class CatalogModelTest {
  private static final List<ServiceKey> SERVICES =
      List.of(new ServiceKey("", "pay"), new ServiceKey("", "stock"));

  private final long seed = Long.getLong("seed", new SplittableRandom().nextLong());
  private final SplittableRandom random = new SplittableRandom(seed);
  private final StoreUnderTest registry = new StoreUnderTest();
  private final ModelRegistry model = new ModelRegistry(Features.CURRENT);
  private final RandomHosts hosts = new RandomHosts(random, this::lease);

  @Test
  void storeAgreesWithTheModelAndKeepsTheCatalogWhole() {
    System.out.println("seed " + seed);
    apply(new Command.RaiseFeatureLevel(Features.HOSTS_LEVEL));
    long lost = 0;
    for (int step = 1; step <= 3_000; step++) {
      List<?> before = SERVICES.stream().map(this::shown).toList();
      apply(command(step));
      if (step % 500 == 0) {
        registry.reopen();
      }
      assertThat(keys("")).isEqualTo(model.keys().getOrDefault(Catalog.NAMESPACE, List.of()));
      for (int i = 0; i < SERVICES.size(); i++) {
        ServiceKey service = SERVICES.get(i);
        if (!shown(service).equals(before.get(i))) {
          assertThat(
                  Math.max(
                      catalog().changedAt(service), registry.store.service(service).revision()))
              .as("the index of a changed service")
              .isEqualTo(registry.revision());
        }
      }
      checkReferences();
      lost += catalog().lostCount();
    }
    assertThat(lost).as("silent hosts with instances occur").isPositive();

    catalog().hosts("default", "").forEach(host -> apply(CatalogTest.removal(host.getName(), 0)));
    model.leases().forEach(id -> apply(new Command.RevokeLease(id)));
    assertThat(keys("")).as("nothing is left behind").isEqualTo(keys("changed/"));
  }

  private void checkReferences() {
    List<Host> all = catalog().hosts("default", "").toList();
    List<Host> silent = all.stream().filter(host -> host.getSilentSinceMillis() != 0).toList();
    assertThat(catalog().silentHosts()).containsExactlyInAnyOrderElementsOf(silent);
    assertThat(silent).allMatch(host -> host.getLostInstances() == catalog().lost(host).count());
    assertThat(SERVICES.stream().mapToLong(key -> catalog().lost(key).count()).sum())
        .isEqualTo(all.stream().mapToLong(host -> catalog().lost(host).count()).sum());
    for (Host host : all) {
      assertThat(host.getSilentSinceMillis() != 0 || host.getLeaseIdsCount() > 0).isTrue();
      assertThat(host.getLeaseIdsList())
          .allMatch(model.leases()::contains)
          .allMatch(id -> catalog().hostOfLease(id).equals(Optional.of(host)));
      boolean isSuspect = host.getLeaseIdsList().stream().anyMatch(model.suspects()::contains);
      assertThat(host.getHealthyRevision() == 0).isEqualTo(isSuspect || silent.contains(host));
    }
  }

  /** Returns what Consul's clients see of a service. */
  private List<?> shown(ServiceKey service) {
    return List.of(
        catalog().lost(service).toList(),
        registry.store.service(service).instances().stream()
            .map(it ->
                catalog()
                    .hostOf(it)
                    .map(host -> List.of(host, catalog().service(host, it.instance().key()))))
            .toList());
  }

  private Command command(long incarnation) {
    return switch (random.nextInt(16)) {
      case 0, 1 -> new Command.GrantLease("default", 1_000);
      case 2, 3, 4, 5 ->
          new Command.Register(
              List.of(Instances.instance(key(), incarnation, 1)),
              new LeaseChoice.ExistingLease(lease()));
      case 6 -> new Command.Deregister(key(), 0);
      case 7 -> new Command.ExpireLeases(List.of(lease(), lease()));
      case 8 ->
          random.nextInt(3) == 0 ? new Command.RevokeLease(lease()) : new Command.PassDeadlines();
      case 9 -> new Command.SuspectLeases(List.of(lease(), lease()));
      case 10 -> new Command.TrustLeases(List.of(lease(), lease()));
      default -> hosts.next("default");
    };
  }

  private void apply(Command command) {
    registry.wallMillis++;
    assertThat(registry.apply(command))
        .as("%s", command)
        .isEqualTo(model.apply(registry.wallMillis, Optional.of(Request.of(command))));
    assertThat(registry.range.changes()).isEqualTo(model.changes());
  }

  private InstanceKey key() {
    return Catalog.instanceKey(
        Host.newBuilder().setName(hosts.hostName()).build(), hosts.service());
  }

  private long lease() {
    List<Long> all = model.leases();
    return all.isEmpty() ? 1 : all.get(random.nextInt(all.size()));
  }

  private List<KeyEntry> keys(String prefix) {
    return registry.store.keys(Catalog.NAMESPACE, prefix, Optional.empty(), 10_000).entries();
  }

  private Catalog catalog() {
    return new Catalog(registry.store.keyView());
  }
}
