package dev.rollcall.server.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.codec.CommandCodec;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.LogEntry;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.fake.MemoryOrderedStore;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.wire.consul.ConsulInstance;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilentHostsTest {
  private final RegistryStore store = RegistryStore.open(new MemoryOrderedStore());

  @Test
  void oldestHostsAreDueUntilTheRestIsRecentAndWithinTheBounds() {
    apply(1, new Command.RaiseFeatureLevel(Features.HOSTS_LEVEL));
    silence("c", 100);
    silence("a", 200);
    silence("b", 300);

    assertThat(due(100, 3, 3)).isEmpty();
    assertThat(due(201, 3, 3)).containsExactly("c", "a");
    assertThat(due(0, 2, 3)).containsExactly("c");
    assertThat(due(0, 3, 1)).containsExactly("c", "a");
  }

  private List<String> due(long keptSince, int hostsMax, int instancesMax) {
    return SilentHosts.due(new Catalog(store.keyView()), keptSince, hostsMax, instancesMax).stream()
        .map(Host::getName)
        .toList();
  }

  private void silence(String name, long millis) {
    long lease =
        ((Outcome.LeaseGranted) apply(millis, new Command.GrantLease("", 1_000))).leaseId();
    Host host = Host.newBuilder().setName(name).setAddress("10.0.0.1").addLeaseIds(lease).build();
    var service = ConsulService.newBuilder().setName("shop").setId("s").build();
    var instance = ConsulInstance.of(host, service).toBuilder().setIncarnation(1).build();
    apply(millis, new Command.PutHost(PutHostRequest.newBuilder().setHost(host).build()));
    apply(
        millis,
        new Command.Register(
            List.of(InstanceCodec.fromMessage(instance)), new LeaseChoice.ExistingLease(lease)));
    apply(millis, new Command.ExpireLeases(List.of(lease)));
  }

  private Outcome apply(long millis, Command command) {
    var entry =
        new LogEntry(
            store.status().lastApplied() + 1, millis, CommandCodec.encode(Request.of(command)));
    return store.apply(List.of(entry)).outcomes().getFirst();
  }
}
