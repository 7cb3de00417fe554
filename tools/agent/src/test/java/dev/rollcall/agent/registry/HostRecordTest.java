package dev.rollcall.agent.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.client.ServiceInstance;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.wire.ConsulMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of the requests with which the registrar records its host. */
class HostRecordTest {
  private static final ServiceInstance WEB =
      ServiceInstance.builder("web").id("w-1").endpoint("main", "http", "10.0.0.7", 80).build();
  private static final Offer.Key KEY = new Offer.Key("web", "w-1");

  private final RecordedRegistry registry = new RecordedRegistry();
  private final List<String> messages = new ArrayList<>();
  private final Host host = new Host("h", "10.0.0.7", false, "");
  @TempDir private Path directory;
  private Registrar registrar;
  private long nowNanos;

  @BeforeEach
  void start() {
    registry.setHasHosts(true);
    var file = new LeaseFile(directory.resolve("leases"), host, messages::add);
    registrar =
        new Registrar(registry, host, Duration.ofSeconds(15), file, () -> nowNanos, messages::add);
    registrar.inherit();
  }

  @Test
  void hostWithoutServicesIsRecordedOnce() {
    assertThat(round()).containsExactly("lease", "host [1]");
    registrar.complete();
    assertThat(round()).containsExactly("host [1] complete");
    assertThat(round()).isEmpty();
  }

  @Test
  void leaseIsTakenBeforeTheFirstServiceAtAnyLevel() {
    registry.setHasHosts(false);
    registrar.prepare();
    assertThat(registry.requests()).containsExactly("lease");
    registrar.setDesired(KEY, described(true, ""));
    assertThat(round()).containsExactly("register w-1 UP under 1");
  }

  @Test
  void descriptionComesBeforeItsInstance() {
    registrar.setDesired(KEY, described(true, "fine"));
    assertThat(round()).endsWith("host [1] describes w", "register w-1 UP under 1");
    registrar.setDesired(KEY, described(true, "still fine"));
    assertThat(round()).containsExactly("host [1] describes w");
    registrar.setDesired(KEY, described(false, "broken"));
    assertThat(round()).containsExactly("host [1] describes w", "w-1 DOWN {}");
  }

  @Test
  void stateIsSentAgainAfterAFailedUpdate() {
    registrar.setDesired(KEY, described(true, ""));
    round();
    registry.setUnreachable(true);
    registrar.setDesired(KEY, described(false, "broken"));
    round();
    registry.setUnreachable(false);
    registrar.setDesired(KEY, described(true, ""));
    assertThat(round()).containsExactly("host [1] describes w", "w-1 UP {}");
  }

  @Test
  void fullRegistryStillGetsTheStatus() {
    registrar.setDesired(KEY, described(true, ""));
    round();
    registry.setRefused("w");
    registrar.setDesired(KEY, described(false, "broken"));
    assertThat(round()).containsExactly("w-1 DOWN {}");
    registry.setRefused("");
    assertThat(round()).contains("host [1] describes w");
  }

  @Test
  void hostReturnsAfterItsLeaseWasLost() {
    registrar.setDesired(KEY, described(true, ""));
    registrar.complete();
    round();
    registry.loseLease();
    assertThat(round())
        .containsExactly(
            "lease",
            "host [2]",
            "host [2] describes w",
            "register w-1 UP under 2",
            "host [2] complete");
  }

  @Test
  void nextAgentRecordsItsLeaseBeforeItRevokesTheOldOne() {
    round();
    registrar.leave();
    assertThat(registry.requests()).containsExactly("host [1] leaving");
    start();
    registrar.complete();
    assertThat(round()).containsExactly("lease", "host [2]", "revoke 1", "host [2] complete");
  }

  @Test
  void oldClusterGetsMetadataUntilItsLevelIsRaised() {
    registry.setHasHosts(false);
    registrar.setDesired(KEY, described(false, "broken"));
    assertThat(round()).containsExactly("lease", "register w-1 DOWN under 1");
    assertThat(registry.lastMetadata()).containsOnlyKeys(ConsulMetadata.KEY, "check");
    registry.setHasHosts(true);
    assertThat(round()).isEmpty();
    nowNanos += HostRecord.RETRY.toNanos();
    assertThat(round())
        .containsExactly("host [1]", "host [1] describes w", "register w-1 DOWN under 1");
    assertThat(registry.lastMetadata()).isEmpty();
  }

  @Test
  void nameInUseIsLoggedOnceAndServicesAreRegistered() {
    registry.setHostInUse(true);
    registrar.setDesired(KEY, described(true, ""));
    assertThat(round()).containsExactly("lease", "register w-1 UP under 1");
    nowNanos += HostRecord.RETRY.toNanos();
    assertThat(round()).isEmpty();
    assertThat(messages).singleElement().asString().contains("10.0.0.8", "--host-name");
    registry.setHostInUse(false);
    nowNanos += HostRecord.RETRY.toNanos();
    assertThat(round()).contains("host [1] describes w");
  }

  @Test
  void agentThatMayOnlyReadRarelyAsksForALease() {
    registry.setReadOnly(true);
    registrar.complete();
    assertThat(registrar.synchronizeRegistry()).as("nothing is left to do").isTrue();
    round();
    assertThat(registry.refusedCount()).isEqualTo(1);
    assertThat(host.recordNamespace()).isEmpty();
    registry.setReadOnly(false);
    nowNanos += HostRecord.RETRY.toNanos();
    assertThat(round()).contains("host [1]");
    assertThat(host.recordNamespace()).contains("default");
  }

  @Test
  void checksOfTheHostApplyToContainersAndFiles() {
    registrar.setDesired(KEY, new Desired(WEB, true, "", false));
    round();
    var check = HealthCheck.newBuilder().setStatus(CheckStatus.CHECK_STATUS_CRITICAL);
    registrar.setHostChecks(List.of(check.setId("disk").build()));
    assertThat(round())
        .containsExactly("host [1]", "w-1 DOWN {check=the host's check 'disk' fails}");
    registrar.setHostChecks(List.of(check.setId("_node_maintenance").setNotes("reboot").build()));
    assertThat(round()).containsExactly("host [1]", "w-1 OUT_OF_SERVICE {check=reboot}");
    registrar.setHostChecks(List.of());
    assertThat(round()).containsExactly("host [1]", "w-1 UP {}");
  }

  private List<String> round() {
    registrar.synchronizeRegistry();
    return registry.requests();
  }

  private static Desired described(boolean isUp, String output) {
    var service =
        ConsulService.newBuilder()
            .setId("w")
            .setName("web")
            .addChecks(HealthCheck.newBuilder().setId("c").setOutput(output));
    return new Desired(
        WEB, isUp, isUp ? "" : output, false, Optional.of(new Description(service.build(), "{}")));
  }
}
