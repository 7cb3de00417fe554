package dev.rollcall.agent.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.agent.check.Check;
import dev.rollcall.agent.check.CheckResult;
import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.check.TtlReports;
import dev.rollcall.agent.registry.HostServices.State;
import dev.rollcall.client.ServiceInstance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostServicesTest {
  private static final ServiceInstance WEB =
      ServiceInstance.builder("web").id("w-1").endpoint("main", "http", "10.0.0.7", 80).build();
  private static final Offer CHECKED =
      new Offer(
          WEB,
          Optional.of(
              new Check(
                  new Check.Probe.Tcp("10.0.0.7", 80),
                  Duration.ofMillis(1),
                  Duration.ofSeconds(1),
                  false,
                  1,
                  1,
                  Optional.empty())));

  private final RecordedRegistry registry = new RecordedRegistry();
  @TempDir private Path directory;
  private Registrar registrar;
  private HostServices services;

  private final List<String> messages = new CopyOnWriteArrayList<>();

  /** The cause of the next failure; empty for a success. */
  private final SynchronousQueue<String> causes = new SynchronousQueue<>();

  private final Checks<Offer.Key> checks =
      new Checks<>(check -> {
        String cause = causes.take();
        return cause.isEmpty() ? CheckResult.GOOD : CheckResult.bad(cause);
      });

  @BeforeEach
  void start() {
    var host = new Host("h", "10.0.0.7", false, "");
    var file = new LeaseFile(directory.resolve("leases"), host, line -> {});
    registrar = new Registrar(registry, host, Duration.ofSeconds(15), file, () -> 0, line -> {});
    services = new HostServices(registrar, checks, new TtlReports(), messages::add);
  }

  @AfterEach
  void stop() {
    checks.close();
  }

  @Test
  void nothingIsLoggedBeforeTheFirstResult() throws InterruptedException {
    services.offered(CHECKED, false);
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).isEmpty();
    assertThat(state()).isEqualTo(State.NOT_CHECKED);
    causes.put("");
    causes.put(""); // the first result was handled when the second check begins
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("lease", "register w-1 UP under 1");
    causes.put("responds with 503");
    causes.put("responds with 503");
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("w-1 DOWN {check=responds with 503}");
    assertThat(state()).isEqualTo(State.DOWN);
    assertThat(messages).containsExactly("web/w-1 is up", "web/w-1 is down: responds with 503");
  }

  @Test
  void causeOfAServiceThatIsDownIsTheLatest() throws InterruptedException {
    services.offered(CHECKED, false);
    for (String cause :
        List.of(
            "responds with 503",
            "connection refused",
            "connection refused",
            "connection refused")) {
      causes.put(cause);
    }
    assertThat(services.status(CHECKED.key()).orElseThrow().cause())
        .isEqualTo("connection refused");
    registrar.synchronizeRegistry();
    assertThat(messages)
        .containsExactly(
            "web/w-1 is down: responds with 503", "web/w-1 is down: connection refused");
  }

  @Test
  void serviceWithATtlCheckKeepsItsStateInTheRegistry() {
    Offer renewing = renewingAt("10.0.0.7");
    registry.setUp(false);
    services.offered(renewing, true);
    assertThat(state()).isEqualTo(State.NOT_CHECKED);
    services.ended(renewing);
    registry.setUp(true);
    services.offered(renewing, true);
    assertThat(state()).isEqualTo(State.UP);
  }

  /** The registry is often unreachable just after the host got another address. */
  @Test
  void movedServiceWithATtlCheckKeepsTheStateThatTheAgentKnows() {
    registry.setUp(true);
    services.offered(renewingAt("10.0.0.7"), true);
    registry.setUp(false);
    services.offered(renewingAt("10.0.0.8"), true);
    assertThat(state()).isEqualTo(State.UP);

    services.leaving(renewingAt("10.0.0.8"));
    registry.setUp(true);
    services.offered(renewingAt("10.0.0.9"), true);
    assertThat(state()).isEqualTo(State.NOT_CHECKED);
  }

  @Test
  void serviceOfferedAgainKeepsItsState() throws InterruptedException {
    services.offered(CHECKED, false);
    causes.put("");
    causes.put("");
    services.offered(CHECKED, false);
    services.ended(CHECKED);
    assertThat(state()).isEqualTo(State.UP);
  }

  @Test
  void secondSourceKeepsTheServiceWhenTheLatestEnds() {
    var first = new Offer(WEB, Optional.empty());
    var second = new Offer(WEB.toBuilder().tag("new").build(), Optional.empty());
    services.offered(first, false);
    services.offered(second, false);
    services.leaving(first);
    assertThat(state()).isEqualTo(State.UP);
    services.ended(second);
    assertThat(services.status(first.key()).orElseThrow().offer()).isEqualTo(first);
    services.ended(first);
    assertThat(services.status(first.key())).isEmpty();
  }

  @Test
  void previousLeaseStaysUntilTheFirstResult() throws InterruptedException {
    services.offered(new Offer(WEB, Optional.empty()), false);
    registrar.synchronizeRegistry();
    registry.requests();

    start();
    services.offered(CHECKED, true);
    services.listed();
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).isEmpty();
    causes.put("");
    causes.put("");
    registrar.synchronizeRegistry();
    assertThat(registry.requests()).containsExactly("lease", "register w-1 UP under 2", "revoke 1");
  }

  private static Offer renewingAt(String address) {
    var instance = ServiceInstance.builder("web").id("w-1").endpoint("main", "http", address, 80);
    Duration ttl = Duration.ofMinutes(1);
    var probe = new Check.Probe.Renewal("web/w-1", ttl);
    var check = new Check(probe, Duration.ZERO, ttl, false, 1, 1, Optional.empty());
    return new Offer(instance.build(), Optional.of(check));
  }

  private State state() {
    return services.status(CHECKED.key()).orElseThrow().state();
  }
}
