package dev.rollcall.server;

import static dev.rollcall.server.TestClient.key;
import static dev.rollcall.server.TestClient.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.eureka.EurekaCalls;
import dev.rollcall.server.overload.Backlog;
import dev.rollcall.v1.DeregisterRequest;
import dev.rollcall.v1.KeepAliveRequest;
import dev.rollcall.v1.ListServicesRequest;
import dev.rollcall.v1.Status;
import dev.rollcall.v1.UpdateRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each protocol refuses while the node is overloaded, and what it still serves. */
class LoadSheddingTest {
  private static final String OVERLOADED = "RESOURCE_EXHAUSTED OVERLOADED";
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long DIRTY = 1_700_000_000_123L;

  private volatile OptionalLong frozenNanos = OptionalLong.empty();
  private final Clock clock =
      new Clock() {
        @Override
        public long nanoTime() {
          return frozenNanos.orElseGet(System::nanoTime);
        }

        @Override
        public long wallMillis() {
          return Clock.SYSTEM.wallMillis();
        }
      };
  private RegistryServer server;
  private TestClient client;
  private HttpNode http;
  private EurekaCalls eureka;

  @BeforeEach
  void start(@TempDir Path directory) {
    server = TestNode.start(TestNode.config(directory), clock);
    client = new TestClient(server.clientAddress());
    http = new HttpNode(server.httpAddress());
    eureka = new EurekaCalls(server.httpAddress());
    client.register("orders", "i-1", HOUR_MILLIS);
  }

  @AfterEach
  void stop() {
    frozenNanos = OptionalLong.empty();
    eureka.close();
    http.close();
    client.close();
    server.close();
  }

  @Test
  void lookupsOfServicesAreRefusedFirst() {
    overloadFor(Duration.ofMillis(400));

    assertThat(refusal(() -> client.resolve("orders"))).isEqualTo(OVERLOADED);
    assertThat(
            refusal(
                () -> client.discovery().listServices(ListServicesRequest.getDefaultInstance())))
        .isEqualTo(OVERLOADED);
    assertRefused(http.get("/v1/services/orders/instances"));
    assertRefused(http.get("/eureka/apps/ORDERS"));
    assertRefused(http.get("/v1/health/service/orders"));
    assertThat(Scrape.value(server, "rollcall_requests_shed_lookups_total")).isEqualTo(5);

    assertThat(client.register("orders", "i-2", HOUR_MILLIS).getLeaseId()).isPositive();
    assertThat(eureka.register(EurekaCalls.instance("ORDERS", "i-3", DIRTY))).isEqualTo(204);
    assertThat(http.send("PUT", "/v1/kv/a", "1").statusCode()).isEqualTo(200);
    assertThat(http.get("/v1/kv/a").statusCode()).as("a step of a lock").isEqualTo(200);
    assertThat(http.get("/v1/services/orders/instances/i-1").statusCode()).isEqualTo(200);
    assertThat(http.get("/v1/health/service/orders?index=1").statusCode())
        .as("a blocking query")
        .isEqualTo(200);
  }

  @Test
  void renewalsChangesOfStatusAndReleasesAreServedWhileRegistrationsAreRefused() {
    long lease = client.register("orders", "i-2", HOUR_MILLIS).getLeaseId();
    eureka.register(EurekaCalls.instance("ORDERS", "i-3", DIRTY));
    String session = http.json("PUT", "/v1/session/create", "").get("ID").getAsString();
    assertThat(http.send("PUT", "/v1/kv/lock?acquire=" + session, "").body()).isEqualTo("true");
    List<Backlog.Entry> waiting = overloadFor(Duration.ofMillis(900));

    assertThat(refusal(() -> client.register("orders", "i-4", HOUR_MILLIS))).isEqualTo(OVERLOADED);
    assertRefused(eureka.post(EurekaCalls.instance("ORDERS", "i-5", DIRTY)).response());
    assertRefused(http.send("PUT", "/v1/session/create", ""));
    assertRefused(http.send("PUT", "/v1/kv/a", "1"));

    var keepAlive = client.keepAlive();
    keepAlive.send(KeepAliveRequest.newBuilder().addLeaseIds(lease).build());
    assertThat(keepAlive.next().getRenewals(0).getAlive()).isTrue();
    assertThat(eureka.put("/apps/ORDERS/i-3").status()).isEqualTo(200);
    assertThat(http.send("PUT", "/v1/session/renew/" + session, "").statusCode()).isEqualTo(200);
    assertThat(http.send("PUT", "/v1/kv/lock?release=" + session, "").body()).isEqualTo("true");
    var stopping = EurekaCalls.instance("ORDERS", "i-3", DIRTY + 1);
    stopping.addProperty("status", "OUT_OF_SERVICE");
    assertThat(eureka.register(stopping)).isEqualTo(204);
    var down =
        UpdateRequest.newBuilder().setKey(key("orders", "i-2")).setStatus(Status.STATUS_DOWN);
    client.registration().update(down.build());
    var removal = DeregisterRequest.newBuilder().setKey(key("orders", "i-1"));
    client.registration().deregister(removal.build());

    waiting.forEach(Backlog.Entry::served);
    assertThat(client.ids("orders")).containsExactly("i-2", "i-3");
  }

  /** Stops the node's clock at a time at which many reads have waited for this long. */
  private List<Backlog.Entry> overloadFor(Duration delay) {
    Backlog reads = server.loadShedder().reads();
    long begin = System.nanoTime();
    frozenNanos = OptionalLong.of(begin);
    reads.add().served();
    List<Backlog.Entry> waiting = Stream.generate(reads::add).limit(1_000).toList();
    frozenNanos = OptionalLong.of(begin + delay.toNanos());
    reads.add().served();
    return waiting;
  }

  private static void assertRefused(HttpResponse<?> response) {
    assertThat(response.statusCode()).as("%s", response.uri()).isEqualTo(503);
    assertThat(response.headers().firstValue("Retry-After")).contains("1");
  }
}
