package dev.rollcall.agent.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.client.Reason;
import dev.rollcall.client.ServiceInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent starts after another one, which has registered a service under lease 1. */
class TakeoverTest {
  private final RecordedRegistry registry = new RecordedRegistry();
  private final List<String> messages = new ArrayList<>();
  private final Host host = new Host("h", "10.0.0.7", false, "");
  @TempDir private Path directory;
  private Path file;
  private long nowNanos;

  @BeforeEach
  void runPreviousAgent() {
    file = directory.resolve("leases");
    register(start(), "w-1");
    registry.requests();
    registry.newlyKept();
  }

  @Test
  void leaseIsRenewedUntilAllServicesAreRegisteredAgain() {
    Registrar next = start();
    assertThat(registry.newlyKept()).containsExactly(1L);
    assertThat(register(next, "w-1")).isFalse();
    assertThat(registry.requests()).containsExactly("lease", "register w-1 UP under 2");
    next.complete();
    assertThat(register(next, "w-2")).isTrue();
    assertThat(registry.requests()).containsExactly("register w-2 UP under 2", "revoke 1");
    registry.newlyKept();
    start();
    assertThat(registry.newlyKept()).containsExactly(2L);
  }

  @Test
  void leaseStaysWhileTheRegistryCannotRegister() {
    Registrar next = start();
    next.complete();
    registry.setRefused("w-1");
    nowNanos += Registrar.TAKEOVER_TIMEOUT.toNanos();
    assertThat(register(next, "w-1")).isFalse();
    assertThat(registry.requests()).containsExactly("lease");
  }

  @Test
  void endedServicesDoNotKeepANewOneOutOfAFullNamespace() {
    Registrar next = start();
    next.complete();
    registry.setRefused("w-2");
    registry.setRefusal(Reason.NAMESPACE_FULL);
    nowNanos += Registrar.TAKEOVER_TIMEOUT.toNanos();
    register(next, "w-2");
    assertThat(registry.requests()).containsExactly("lease", "revoke 1");
  }

  @Test
  void leaseThatCannotBeRevokedIsLeftToExpire() {
    Registrar next = start();
    next.complete();
    registry.setRefusal(Reason.NOT_PERMITTED);
    assertThat(register(next, "w-1")).isTrue();
    assertThat(registry.newlyKept()).containsExactly(2L);
    assertThat(messages).anyMatch(line -> line.contains("is left to expire"));
  }

  @Test
  void leaseIsRevokedWhenASourceStaysSilent() {
    Registrar next = start();
    nowNanos += Registrar.TAKEOVER_TIMEOUT.toNanos() - 1;
    assertThat(next.synchronizeRegistry()).isFalse();
    nowNanos++;
    assertThat(next.synchronizeRegistry()).isTrue();
    assertThat(registry.requests()).containsExactly("revoke 1");
  }

  @Test
  void leaseIsRenewedWhenTheRegistryReturns() {
    registry.setUnreachable(true);
    Registrar next = start();
    nowNanos += Registrar.TAKEOVER_TIMEOUT.toNanos();
    assertThat(next.synchronizeRegistry()).isFalse();
    registry.setUnreachable(false);
    next.synchronizeRegistry();
    assertThat(registry.newlyKept()).containsExactly(1L);
    assertThat(registry.requests()).isEmpty();
  }

  @Test
  void interruptedTakeoverIsContinued() {
    register(start(), "w-1");
    registry.newlyKept();
    start();
    assertThat(registry.newlyKept()).containsExactlyInAnyOrder(1L, 2L);
  }

  @Test
  void agentThatFailsAtEachStartStopsRenewing() {
    for (int count = 0; count < HostLeases.HEIRS_MAX; count++) {
      start();
      assertThat(registry.newlyKept()).containsExactly(1L);
    }
    assertLeaseIsNotTouched(start());
  }

  @Test
  void leaseIsInheritedAfterTheHostHasMoved() {
    Registrar moved = start();
    host.moveTo("10.0.0.8");
    moved.synchronizeRegistry();
    registry.newlyKept();
    start();
    assertThat(registry.newlyKept()).containsExactly(1L);
  }

  @Test
  void idsOfAnotherHistoryAreIgnored() {
    registry.setHistoryId("b2");
    assertLeaseIsNotTouched(start());
    assertThat(messages).singleElement().asString().contains("another or a restored registry");
  }

  @Test
  void copiedFileIsIgnored() throws IOException {
    assertLeaseIsNotTouched(start(new Host("other", host.address(), false, ""), file));
    assertLeaseIsNotTouched(start(new Host(host.name(), "10.0.0.8", false, ""), file));
    assertLeaseIsNotTouched(start(host, Files.copy(file, directory.resolve("copy"))));
    assertThat(messages).hasSize(3).allMatch(line -> line.contains(" is ignored: "));
  }

  @Test
  void damagedFileIsIgnored() throws IOException {
    byte[] whole = Files.readAllBytes(file);
    for (int index = 0; index < whole.length; index++) {
      byte[] damaged = whole.clone();
      damaged[index] ^= 2;
      Files.write(file, damaged);
      assertLeaseIsNotTouched(start());
    }
  }

  @Test
  void servicesAreRegisteredThoughTheFileCannotBeWritten() throws IOException {
    Files.delete(file);
    Files.createDirectories(file.resolve("obstacle"));
    assertThat(register(start(), "w-1")).isTrue();
    assertThat(messages).singleElement().asString().contains("cannot be written");
  }

  private void assertLeaseIsNotTouched(Registrar next) {
    next.complete();
    assertThat(next.synchronizeRegistry()).isTrue();
    assertThat(registry.newlyKept()).isEmpty();
    assertThat(registry.requests()).isEmpty();
  }

  private Registrar start() {
    return start(host, file);
  }

  private Registrar start(Host on, Path path) {
    var leases = new LeaseFile(path, on, messages::add);
    var registrar =
        new Registrar(registry, on, Duration.ofSeconds(15), leases, () -> nowNanos, messages::add);
    registrar.inherit();
    return registrar;
  }

  private static boolean register(Registrar registrar, String id) {
    var instance =
        ServiceInstance.builder("web").id(id).endpoint("main", "http", "10.0.0.7", 80).build();
    registrar.setDesired(new Offer.Key("web", id), new Desired(instance, true, "", false));
    return registrar.synchronizeRegistry();
  }
}
