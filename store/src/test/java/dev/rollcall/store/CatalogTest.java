package dev.rollcall.store;

import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_CRITICAL;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_PASSING;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_WARNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.RemoveHostRequest;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the rules for hosts, the descriptions of their instances, and silence. */
class CatalogTest {
  private static final ServiceKey PAY = new ServiceKey("", "pay");

  private final StoreUnderTest registry = new StoreUnderTest();
  private long incarnation;
  private long lease;

  @BeforeEach
  void recordAHostWithAnInstance() {
    registry.apply(new Command.RaiseFeatureLevel(Features.HOSTS_LEVEL));
    lease = grant();
    put(host(lease).addServices(service("a", CHECK_STATUS_PASSING)));
    register(lease, "a");
  }

  @Test
  void expiredLeaseLeavesASilentHostWithItsInstancesAtOneRevision() {
    long before = registry.revision();

    registry.expire(lease);
    registry.reopen();

    assertThat(registry.revision()).isEqualTo(before + 1);
    assertThat(registry.store.service(PAY).size()).isZero();
    assertThat(lostIds()).containsExactly("Web-1:a");
    assertThat(recorded().getSilentSinceMillis()).isEqualTo(registry.wallMillis);
    assertThat(catalog().services(recorded())).hasSize(1);
    assertThat(catalog().changedAt(PAY)).isEqualTo(before + 1);
  }

  @Test
  void hostThatLeavesOrRevokesItsLeaseIsRemoved() {
    var leaving = host(lease);
    leaving.getHostBuilder().setLeaving(true);
    put(leaving);
    registry.expire(lease);
    assertThat(catalog().hosts("default", "")).isEmpty();

    long next = grant();
    put(host(next));
    register(next, "a");
    registry.apply(new Command.RevokeLease(next));
    assertThat(catalog().hosts("default", "")).isEmpty();
    assertThat(lostIds()).isEmpty();
  }

  @Test
  void returningHostKeepsItsLostInstancesUntilItIsComplete() {
    registry.expire(lease);
    long next = grant();

    put(host(next));
    assertThat(catalog().silentCount()).isZero();
    assertThat(lostIds()).hasSize(1);

    put(host(next).addServices(service("b", CHECK_STATUS_PASSING)));
    register(next, "b");
    put(host(next).setComplete(true));
    assertThat(lostIds()).isEmpty();
    assertThat(catalog().services(recorded()).map(ConsulService::getId)).containsExactly("b");
  }

  @Test
  void removalOfASilenceSparesAHostThatIsBackOrSilentAgain() {
    registry.expire(lease);
    long since = recorded().getSilentSinceMillis();
    long next = grant();
    put(host(next));
    assertThat(registry.apply(removal("web-1", since))).isEqualTo(edited(false));

    registry.wallMillis++;
    registry.expire(next);
    assertThat(registry.apply(removal("web-1", since))).isEqualTo(edited(false));
    assertThat(registry.apply(removal("web-1", since + 1))).isEqualTo(edited(true));
    assertThat(lostIds()).isEmpty();
  }

  @Test
  void removalOfALiveHostEndsItsLeases() {
    registry.apply(removal("WEB-1", 0));

    assertThat(registry.range.leasesEnded()).containsExactly(lease);
    assertThat(registry.store.service(PAY).size()).isZero();
  }

  @Test
  void removalOfASilenceLeavesTheOtherLeasesOfTheHost() {
    long other = grant();
    var both = host(lease);
    both.getHostBuilder().addLeaseIds(other);
    put(both);
    register(other, "b");
    registry.expire(lease);

    assertThat(registry.apply(removal("web-1", Long.MAX_VALUE))).isEqualTo(edited(true));

    assertThat(registry.liveIncarnation("pay/Web-1:b")).isPositive();
    assertThat(catalog().hostOfLease(other)).isEmpty();
  }

  @Test
  void removalOfAHostLeavesItsFormerLeases() {
    long next = grant();
    put(host(next));

    registry.apply(removal("web-1", 0));

    assertThat(registry.range.leasesEnded()).containsExactly(next);
  }

  @Test
  void lostInstancesDoNotAddUpOverManySilences() {
    for (int silence = 0; silence < 7; silence++) {
      long next = grant();
      put(host(next));
      for (int i = 0; i < 1_000; i++) {
        register(next, silence + "-" + i);
      }
      registry.expire(next);
    }

    assertThat(recorded().getLostInstances()).isEqualTo(2_000);
    assertThat(lostIds()).hasSize(2_000).contains("Web-1:6-0");
  }

  @Test
  void recoveryKeepsAHostWithItsUncommittedLease() {
    registry.store.markLaterEntriesUncertain();
    registry.expire(lease);
    long next = grant();
    put(host(next).addServices(service("b", CHECK_STATUS_PASSING)));
    register(next, "b");
    registry.store.flush();
    var start = HistoryStart.at(4_000_000_000_000L);
    start.beginIn(registry.rows);
    registry.reopen();

    var live = registry.store.instance(Instances.key("pay/Web-1:b")).orElseThrow();
    assertThat(catalog().hostOf(live)).contains(recorded());
    assertThat(recorded().getLeaseIdsList()).containsExactly(live.leaseId());
    assertThat(catalog().leaseIds(recorded())).containsExactly(live.leaseId());
    assertThat(catalog().hostOfLease(next)).isEmpty();
    assertThat(healthySince("serfHealth")).isEqualTo(live.createRevision() - 1);
    assertThat(healthySince("check-b")).isEqualTo(live.createRevision() - 1);
    assertThat(healthySince("check-a")).isEqualTo(1);

    registry.expire(live.leaseId());
    assertThat(catalog().silentCount()).isOne();
  }

  @Test
  void restartWithANewLeaseKeepsTheHostHealthy() {
    long since = healthySince("serfHealth");

    put(host(grant()));
    registry.apply(new Command.RevokeLease(lease));

    assertThat(healthySince("serfHealth")).isPositive().isEqualTo(since);
  }

  @Test
  void shortFailureOfACheckOrOfTheLeaseLeavesATrace() {
    long first = healthySince("check-a");
    put(host(lease).addServices(service("a", CHECK_STATUS_WARNING)));
    assertThat(healthySince("check-a")).isEqualTo(first);
    put(host(lease).addServices(service("a", CHECK_STATUS_CRITICAL)));
    assertThat(healthySince("check-a")).isZero();
    put(host(lease).addServices(service("a", CHECK_STATUS_PASSING)));
    assertThat(healthySince("check-a")).isEqualTo(registry.revision());

    registry.apply(new Command.SuspectLeases(List.of(lease)));
    assertThat(healthySince("serfHealth")).isZero();
    registry.apply(new Command.TrustLeases(List.of(lease)));
    assertThat(healthySince("serfHealth")).isEqualTo(registry.revision());
  }

  @Test
  void equalContentIsNoChangeAndServicesDoNotChangeTheHost() {
    Host before = recorded();

    assertThat(put(host(lease).addServices(service("a", CHECK_STATUS_PASSING))))
        .isEqualTo(edited(false));
    put(host(lease).addServices(service("b", CHECK_STATUS_PASSING)));
    registry.deregister("pay/Web-1:a", 0);

    assertThat(recorded()).isEqualTo(before);
    assertThat(catalog().services(before).map(ConsulService::getId)).containsExactly("b");
  }

  @Test
  void descriptionChangesItsServiceOnlyWhileItHasAnInstance() {
    long before = catalog().changedAt(PAY);
    put(host(lease).addServices(service("b", CHECK_STATUS_PASSING)));
    assertThat(catalog().changedAt(PAY)).isEqualTo(before);

    put(host(lease).addServices(service("a", CHECK_STATUS_WARNING)));
    assertThat(catalog().changedAt(PAY)).isEqualTo(registry.revision());
  }

  @Test
  void secondMachineGetsTheNameOnlyOfASilentHost() {
    var other = host(grant());
    other.getHostBuilder().setAddress("10.0.0.2");
    assertThat(put(other)).isInstanceOf(Outcome.HostInUse.class);

    registry.expire(lease);
    assertThat(put(other)).isEqualTo(edited(true));
  }

  @Test
  void leaseMustBeGrantedAndOfNoOtherHost() {
    var renamed = host(lease);
    renamed.getHostBuilder().setName("web-2");
    assertThat(put(renamed)).isInstanceOf(Outcome.HostInUse.class);

    var ofRegistration = (Outcome.Registered) registry.register("stock/s", 1);
    assertThat(put(host(ofRegistration.leaseId()))).isInstanceOf(Outcome.LeaseNotFound.class);
  }

  @Test
  void writeAfterAStaleReadIsRefused() {
    long read = registry.revision();
    put(host(lease).addServices(service("a", CHECK_STATUS_WARNING)));

    assertThat(put(host(lease).setUnchangedSinceRevision(read)))
        .isInstanceOf(Outcome.RevisionMismatch.class);
  }

  @Test
  void sizeOfALeaseIncludesTheDescriptionsOfItsHost() {
    put(host(lease).addServices(service("b", CHECK_STATUS_PASSING).addTags("x".repeat(200_000))));

    assertThat(catalog().bytesOfLease(lease)).isBetween(200_000L, 201_000L);
    assertThat(catalog().bytesOfLease(grant())).isZero();
  }

  @Test
  void descriptionsOfAHostAreLimited() {
    put(withLargeServices("s", 21));

    assertThat(put(withLargeServices("t", 21))).isInstanceOf(Outcome.HostFull.class);
    assertThat(catalog().services(recorded())).hasSize(22);
  }

  @Test
  void requestFitsAMessageBetweenMembers() {
    assertThatThrownBy(() -> put(withLargeServices("s", 32))).isInstanceOf(InvalidRequest.class);
  }

  @Test
  void sizeOfAHostIncludesItsDefaultNamespace() {
    var request = host(lease);
    Host.Builder host = request.getHostBuilder().putMetadata("k", "x".repeat(200_000));
    int room = (256 << 10) - host.build().getSerializedSize();
    host.putMetadata("k", "x".repeat(200_000 + room));

    assertThatThrownBy(() -> put(request)).isInstanceOf(InvalidRequest.class);
  }

  @Test
  void idsOfChecksMustDifferOnceTheyAreEncoded() {
    var request = host(lease);
    for (char surrogate : List.of(Character.MIN_SURROGATE, Character.MAX_SURROGATE)) {
      request.getHostBuilder().addChecksBuilder().setId(String.valueOf(surrogate));
    }

    assertThatThrownBy(() -> put(request)).isInstanceOf(InvalidRequest.class);
  }

  @Test
  void hostsNeedTheirFeatureLevelAndNoRequestNamesTheirKeys() {
    assertThat(new StoreUnderTest().apply(new Command.PutHost(host(1).build())))
        .isInstanceOf(Outcome.FeatureLevelTooLow.class);
    assertThatThrownBy(
            () -> new Command.DeleteKeys(Catalog.NAMESPACE, "", true, OptionalLong.empty()))
        .isInstanceOf(InvalidRequest.class);
  }

  static Command removal(String name, long silentSinceMillis) {
    return new Command.RemoveHost(
        RemoveHostRequest.newBuilder()
            .setName(name)
            .setSilentSinceMillis(silentSinceMillis)
            .build());
  }

  static PutHostRequest.Builder host(long leaseId) {
    return PutHostRequest.newBuilder()
        .setHost(Host.newBuilder().setName("Web-1").setAddress("10.0.0.1").addLeaseIds(leaseId));
  }

  static ConsulService.Builder service(String id, CheckStatus status) {
    return ConsulService.newBuilder()
        .setName("pay")
        .setId(id)
        .addChecks(HealthCheck.newBuilder().setId("check-" + id).setStatus(status));
  }

  private PutHostRequest.Builder withLargeServices(String prefix, int count) {
    var request = host(lease);
    for (int i = 0; i < count; i++) {
      request.addServices(service(prefix + i, CHECK_STATUS_PASSING).addTags("x".repeat(200_000)));
    }
    return request;
  }

  private Outcome put(PutHostRequest.Builder request) {
    return registry.apply(new Command.PutHost(request.build()));
  }

  private Outcome edited(boolean isChanged) {
    return new Outcome.HostEdited(registry.revision(), isChanged);
  }

  private long grant() {
    return ((Outcome.LeaseGranted) registry.apply(new Command.GrantLease("", 5_000))).leaseId();
  }

  private void register(long leaseId, String id) {
    registry.registerUnder(leaseId, Instances.instance("pay/Web-1:" + id, ++incarnation));
  }

  private long healthySince(String checkId) {
    return catalog().healthySince("default", "web-1", checkId);
  }

  private List<String> lostIds() {
    return catalog().lost(PAY).map(lost -> lost.instance().id()).toList();
  }

  private Host recorded() {
    return catalog().host("default", "web-1").orElseThrow();
  }

  private Catalog catalog() {
    return new Catalog(registry.store.keyView());
  }
}
