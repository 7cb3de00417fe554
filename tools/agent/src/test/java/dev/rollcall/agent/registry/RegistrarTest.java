package dev.rollcall.agent.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rollcall.client.ServiceInstance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistrarTest {
  private static final ServiceInstance WEB =
      ServiceInstance.builder("web").id("w-1").endpoint("main", "http", "10.0.0.7", 80).build();
  private static final Offer.Key KEY = new Offer.Key("web", "w-1");

  private final RecordedRegistry registry = new RecordedRegistry();
  private final List<String> messages = new ArrayList<>();
  @TempDir private Path directory;
  private Registrar registrar;

  @BeforeEach
  void start() {
    registrar = registrar("leases");
  }

  private Registrar registrar(String fileName) {
    var host = new Host("h", "10.0.0.7", false, "");
    var file = new LeaseFile(directory.resolve(fileName), host, messages::add);
    return new Registrar(registry, host, Duration.ofSeconds(15), file, () -> 0, messages::add);
  }

  @Test
  void offeredServiceIsRegisteredOnce() {
    registrar.setDesired(KEY, up());
    assertThat(registrar.synchronizeRegistry()).isTrue();
    assertThat(registry.requests()).containsExactly("lease", "register w-1 UP under 1");
    registrar.setDesired(KEY, up());
    assertThat(registrar.synchronizeRegistry()).isTrue();
    assertThat(registry.requests()).isEmpty();
  }

  @Test
  void onlyChangedStatesReachTheRegistry() {
    registrar.setDesired(KEY, down("responds with 503"));
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("lease", "register w-1 DOWN under 1");
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("w-1 UP {}");
    registrar.setDesired(KEY, down("does not respond in time"));
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("w-1 DOWN {check=does not respond in time}");
  }

  @Test
  void warningIsSentWithAServiceThatIsUp() {
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    registry.requests();
    registrar.setDesired(KEY, new Desired(WEB, true, "responds with 429", false));
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("w-1 UP {check=responds with 429}");
  }

  @Test
  void instanceIsDrainedAndThenDeregistered() {
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    registrar.setDesired(KEY, new Desired(WEB, true, "", true));
    registrar.synchronizeRegistry();
    registrar.remove(KEY);
    registrar.synchronizeRegistry();
    assertThat(registry.requests())
        .containsExactly("lease", "register w-1 UP under 1", "drain w-1", "deregister w-1");
  }

  @Test
  void instanceThatReturnsDuringItsDrainIsRegisteredAgain() {
    registrar.setDesired(KEY, down("does not respond in time"));
    registrar.synchronizeRegistry();
    registry.requests();
    registrar.setDesired(KEY, new Desired(WEB, true, "", true));
    registrar.synchronizeRegistry();
    // The registry never gets the status UP.
    assertThat(registry.requests()).containsExactly("drain w-1");
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("register w-1 UP under 1");
  }

  @Test
  void instanceThatEndsBeforeItsRegistrationIsNotRegistered() {
    registrar.setDesired(KEY, new Desired(WEB, true, "", true));
    assertThat(registrar.synchronizeRegistry()).isTrue();
    registrar.remove(KEY);
    assertThat(registrar.synchronizeRegistry()).isTrue();
    assertThat(registry.requests()).isEmpty();
  }

  @Test
  void uncertainRegistrationIsRemoved() {
    registry.setResponsesLost(true);
    registrar.setDesired(KEY, up());
    assertThat(registrar.synchronizeRegistry()).isFalse();
    registrar.remove(KEY);
    assertThat(registrar.synchronizeRegistry()).isTrue();
    assertThat(registry.requests())
        .containsExactly("lease", "register w-1 UP under 1", "deregister w-1");
  }

  @Test
  void instanceOfAnotherHostIsNotReplaced() {
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    registry.setOwnedByOther(true);
    registrar.setDesired(KEY, down("responds with 503"));
    registrar.synchronizeRegistry();
    registry.requests();
    registrar.setDesired(KEY, up());
    assertThat(registrar.synchronizeRegistry()).isTrue();
    registrar.remove(KEY);
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).isEmpty();
    assertThat(messages)
        .hasSize(1)
        .first()
        .asString()
        .contains("10.0.0.8, has registered the instance since");
  }

  @Test
  void twoHostsWithOneNameAreReportedByBoth() {
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    registrar.checkOwners();
    assertThat(messages).isEmpty();

    registry.setOwnedByOther(true);
    registrar.checkOwners();
    registrar.checkOwners();
    assertThat(messages)
        .containsExactly(
            "web/w-1: another host, 10.0.0.8, has registered the instance since; if both run,"
                + " start one agent with another --host-name, or change the id of one service");
    assertThat(registrar.isRegistered(KEY)).isFalse();

    messages.clear();
    var other = registrar("other");
    other.setDesired(KEY, up());
    other.synchronizeRegistry();
    assertThat(messages)
        .singleElement()
        .asString()
        .startsWith("web/w-1: replaces the registration of another host, 10.0.0.8; if both run, ");
  }

  @Test
  void instanceReturnsWhenTheOtherHostHasDeregisteredIt() {
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    registry.setOwnedByOther(true);
    registrar.checkOwners();
    registrar.synchronizeRegistry();
    registry.requests();

    registry.setOwnedByOther(false);
    registrar.checkOwners();
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("register w-1 UP under 1");
  }

  @Test
  void changesDuringAFailureAreAppliedLater() {
    registry.setUnreachable(true);
    registrar.setDesired(KEY, up());
    assertThat(registrar.synchronizeRegistry()).isFalse();
    assertThat(registrar.synchronizeRegistry()).isFalse();
    registry.setUnreachable(false);
    assertThat(registrar.synchronizeRegistry()).isTrue();
    assertThat(registry.requests()).containsExactly("lease", "register w-1 UP under 1");
    assertThat(messages).hasSize(2).last().asString().contains("reachable again");
  }

  @Test
  void unreachableRegistryIsTriedOnce() {
    registry.setUnreachable(true);
    for (int number = 0; number < 2_000; number++) {
      var instance = WEB.toBuilder().id("w-" + number).build();
      registrar.setDesired(
          new Offer.Key("web", instance.id()), new Desired(instance, true, "", false));
    }
    assertThat(registrar.synchronizeRegistry()).isFalse();
    assertThat(registry.refusedCount()).isEqualTo(1);
  }

  @Test
  void refusedInstanceDoesNotAffectOthers() {
    ServiceInstance other = WEB.toBuilder().id("w-0").build();
    var otherKey = new Offer.Key("web", "w-0");
    registrar.setDesired(otherKey, new Desired(other, true, "", false));
    registrar.synchronizeRegistry();
    registry.requests();
    registry.setRefused("w-1");
    registrar.setDesired(KEY, up());
    registrar.setDesired(otherKey, new Desired(other, false, "responds with 503", false));
    assertThat(registrar.synchronizeRegistry()).isFalse();
    assertThat(registry.requests()).containsExactly("w-0 DOWN {check=responds with 503}");
    registry.setRefused("");
    assertThat(registrar.synchronizeRegistry()).isTrue();
    assertThat(registry.requests()).containsExactly("register w-1 UP under 1");
  }

  @Test
  void instanceRegisteredElsewhereWhileTheLeaseWasLostIsKept() {
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    registry.requests();
    registry.setOwnedByOther(true);
    registry.loseLease();
    assertThat(registrar.synchronizeRegistry()).isTrue();
    registrar.remove(KEY);
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).isEmpty();
  }

  @Test
  void lostLeaseIsReplacedWithAllItsInstances() {
    registrar.setDesired(KEY, up());
    registrar.synchronizeRegistry();
    registry.requests();
    registry.loseLease();
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("lease", "register w-1 UP under 2");
  }

  @Test
  void leaseHasALimitedNumberOfInstances() {
    for (int number = 0; number <= HostLeases.INSTANCES_PER_LEASE_MAX; number++) {
      var instance = WEB.toBuilder().id("w-" + number).build();
      registrar.setDesired(
          new Offer.Key("web", instance.id()), new Desired(instance, true, "", false));
    }
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).filteredOn("lease"::equals).hasSize(2);
  }

  @Test
  void manyServicesAreRegisteredAtOnce() {
    for (int number = 0; number <= Registrar.REQUESTS_MAX; number++) {
      var instance = WEB.toBuilder().id("w-" + number).build();
      registrar.setDesired(
          new Offer.Key("web", instance.id()), new Desired(instance, true, "", false));
    }
    var isFirst = new AtomicBoolean(true);
    var together = new CyclicBarrier(Registrar.REQUESTS_MAX);
    registry.setDuringRegistration(() -> {
      if (!isFirst.getAndSet(false)) {
        assertThatCode(() -> together.await(1, TimeUnit.MINUTES)).doesNotThrowAnyException();
      }
    });
    assertThat(registrar.synchronizeRegistry()).isTrue();
    assertThat(together.isBroken()).isFalse();
    assertThat(registry.requests()).hasSize(Registrar.REQUESTS_MAX + 2).containsOnlyOnce("lease");
  }

  private static Desired up() {
    return new Desired(WEB, true, "", false);
  }

  private static Desired down(String cause) {
    return new Desired(WEB, false, cause, false);
  }
}
