package dev.rollcall.server.gateway.consul;

import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_CRITICAL;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_PASSING;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.rollcall.server.HttpNode;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.Scrape;
import dev.rollcall.server.TestClient;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.PutKeyRequest;
import dev.rollcall.v1.RevokeLeaseRequest;
import dev.rollcall.wire.consul.ConsulNames;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when sessions begin and end. */
class ConsulSessionsTest {
  private static final long DAY_MILLIS = 86_400_000;

  @TempDir private Path directory;

  private RegistryServer server;
  private HttpNode node;
  private TestClient client;

  @BeforeEach
  void start() {
    connect(TestNode.single(directory.resolve("first")));
  }

  /** Replaces the node by one of another registry. */
  private void replace(Function<Path, RegistryServer> other) {
    stop();
    connect(other.apply(directory.resolve("second")));
  }

  private void connect(RegistryServer started) {
    server = started;
    node = new HttpNode(server.httpAddress());
    client = new TestClient(server.clientAddress());
  }

  @AfterEach
  void stop() {
    client.close();
    node.close();
    server.close();
  }

  private HttpResponse<String> put(String target, String body) {
    return node.send("PUT", "/v1/" + target, body);
  }

  /** Creates a session through the agent of a host. */
  private HttpResponse<String> createOn(String host, String body) {
    return node.exchange(
        node.request("/v1/session/create")
            .header(ConsulNames.HOST_HEADER, host)
            .header(ConsulNames.HOST_NAMESPACE_HEADER, "default")
            .PUT(BodyPublishers.ofString(body)));
  }

  private static String id(HttpResponse<String> created) {
    assertThat(created.statusCode()).as(created.body()).isEqualTo(200);
    return JsonParser.parseString(created.body()).getAsJsonObject().get("ID").getAsString();
  }

  private JsonArray list(String target) {
    return JsonParser.parseString(node.get("/v1/session/" + target).body()).getAsJsonArray();
  }

  /** Waits with a blocking query. */
  private void awaitEnd(String session) {
    HttpResponse<String> info = node.get("/v1/session/info/" + session);
    if (!info.body().equals("[]")) {
      String index = info.headers().firstValue("X-Consul-Index").orElseThrow();
      assertThat(list("info/%s?wait=30s&index=%s".formatted(session, index))).isEmpty();
    }
  }

  private long lease(String namespace, long ttlMillis) {
    var request = GrantLeaseRequest.newBuilder().setNamespace(namespace).setTtlMillis(ttlMillis);
    return client.registration().grantLease(request.build()).getLeaseId();
  }

  /** Records a host; with a status, it has the check {@code disk}. */
  private void putHost(String name, long lease, CheckStatus... disk) {
    var host = Host.newBuilder().setName(name).setAddress("127.0.0.1").addLeaseIds(lease);
    for (CheckStatus status : disk) {
      host.addChecks(HealthCheck.newBuilder().setId("disk").setStatus(status));
    }
    var unused =
        HostsGrpc.newBlockingStub(client.channel())
            .putHost(PutHostRequest.newBuilder().setHost(host).build());
  }

  @Test
  void lockEndsWhenItsHostBecomesSilent() {
    putHost("h1", lease("", DAY_MILLIS));
    String session = id(createOn("h1", "{}"));
    String unchecked = id(createOn("h1", "{\"Checks\": []}"));
    assertThat(put("kv/leader?acquire=" + session, "me").body()).isEqualTo("true");

    putHost("h1", lease("", 1_000));

    awaitEnd(session);
    assertThat(node.get("/v1/kv/leader").body()).contains("\"leader\"").doesNotContain("Session");
    assertThat(list("info/" + unchecked)).hasSize(1);
    assertThat(createOn("h1", "{}").body()).isEqualTo("Check 'serfHealth' is in critical state");
  }

  /** Patroni relies on the whole TTL of a session without checks. */
  @Test
  void removalOfAHostEndsItsSessionsExceptThoseWithOnlyATtl() {
    long lease = lease("", DAY_MILLIS);
    putHost("h1", lease);
    String withTtl = id(createOn("h1", "{\"Checks\": [], \"TTL\": \"1h\"}"));
    String withCheck = id(createOn("h1", "{\"TTL\": \"1h\"}"));
    String withNeither = id(createOn("h1", "{\"Checks\": []}"));
    String withoutHost = id(put("session/create", ""));

    var unused =
        client
            .registration()
            .revokeLease(RevokeLeaseRequest.newBuilder().setLeaseId(lease).build());

    awaitEnd(withCheck);
    awaitEnd(withNeither);
    assertThat(list("list").toString()).contains(withTtl, withoutHost);
  }

  @Test
  void sessionEndsWithAShortFailureOrTheRemovalOfItsCheck() {
    long lease = lease("", DAY_MILLIS);
    putHost("h1", lease, CHECK_STATUS_WARNING);
    String other = id(createOn("h1", "{}"));
    String first = id(createOn("h1", "{\"Checks\": [\"disk\"], \"Behavior\": \"delete\"}"));
    assertThat(put("kv/a?acquire=" + first, "").body()).isEqualTo("true");

    putHost("h1", lease, CHECK_STATUS_CRITICAL);
    putHost("h1", lease, CHECK_STATUS_PASSING);
    awaitEnd(first);
    assertThat(node.get("/v1/kv/a").statusCode()).isEqualTo(404);

    String second = id(createOn("h1", "{\"ServiceChecks\": [{\"ID\": \"disk\"}]}"));
    putHost("h1", lease);
    awaitEnd(second);
    assertThat(list("info/" + other)).hasSize(1);
  }

  @Test
  void sessionEndsWithTheCheckOfAService() {
    long lease = lease("", DAY_MILLIS);
    describe(lease, "a", CHECK_STATUS_PASSING);
    describe(lease, "b", CHECK_STATUS_PASSING);
    String first = id(createOn("h1", "{\"ServiceChecks\": [{\"ID\": \"a\"}]}"));
    String second = id(createOn("h1", "{\"ServiceChecks\": [{\"ID\": \"b\"}]}"));

    describe(lease, "b", CHECK_STATUS_CRITICAL);

    awaitEnd(second);
    assertThat(list("info/" + first)).hasSize(1);
  }

  /** Describes a service of the host {@code h1}, with a check of the same id. */
  private void describe(long lease, String id, CheckStatus status) {
    var check = HealthCheck.newBuilder().setId(id).setStatus(status);
    var request =
        PutHostRequest.newBuilder()
            .setHost(Host.newBuilder().setName("h1").setAddress("127.0.0.1").addLeaseIds(lease))
            .addServices(ConsulService.newBuilder().setId(id).setName(id).addChecks(check));
    var unused = HostsGrpc.newBlockingStub(client.channel()).putHost(request.build());
  }

  /** Such a session would outlive its host. */
  @Test
  void sessionIsRefusedUntilTheAgentHasRecordedItsHost() {
    assertThat(createOn("h1", "{}").body()).startsWith("Missing node registration");
  }

  @Test
  void sessionDoesNotDependOnAnotherMachineThatHasTheNameOfItsHost() {
    putHost("h1", lease("", DAY_MILLIS), CHECK_STATUS_CRITICAL);
    var unrecorded =
        node.request("/v1/session/create")
            .header(ConsulNames.HOST_HEADER, "h1")
            .PUT(BodyPublishers.ofString("{\"Checks\": [\"disk\"]}"));

    assertThat(node.exchange(unrecorded).statusCode()).isEqualTo(200);
  }

  @Test
  void sessionsAreListedByHost() {
    putHost("h1", lease("", DAY_MILLIS));
    putHost("h2", lease("", DAY_MILLIS));
    id(createOn("h1", "{}"));
    String session = id(createOn("h1", "{\"Node\": \"h2\", \"TTL\": \"24h\", \"LockDelay\": 61}"));

    assertThat(list("node/h2")).isEqualTo(list("info/" + session));
    JsonObject info = list("node/H2").get(0).getAsJsonObject();
    assertThat(info.get("Node").getAsString()).isEqualTo("h2");
    assertThat(info.get("NodeChecks")).hasToString("[\"serfHealth\"]");
    assertThat(info.get("LockDelay").getAsLong()).isEqualTo(61_000_000_000L);
    assertThat(list("node/h3")).isEmpty();
    assertThat(list("list")).hasSize(2);
  }

  @Test
  void failedCreationLeavesNoLease() {
    replace(data -> TestNode.single(data, "--namespace-keys-max=1"));
    putHost("h1", lease("", DAY_MILLIS), CHECK_STATUS_CRITICAL);
    for (String body :
        List.of(
            "{\"LockDelay\": \"x\"}",
            "{\"Behavior\": \"delte\"}",
            "{\"TTL\": \"25h\"}",
            "{\"TTL\": 10}",
            "{\"Node\": \"none\"}",
            "{\"Checks\": [\"none\"]}",
            "{\"NodeChecks\": [\"disk\"]}",
            "{\"Name\": \"%s\"}".formatted("x".repeat(600_000)))) {
      assertThat(createOn("h1", body).statusCode()).as("%.40s", body).isIn(400, 413, 500);
    }
    id(createOn("h1", "{\"TTL\": \"0s\"}"));
    assertThat(createOn("h1", "{}").statusCode()).as("too many keys").isGreaterThan(399);

    assertThat(Scrape.value(server, "rollcall_registry_leases")).isEqualTo(2);
  }

  @Test
  void newRegistryDoesNotKnowTheSessionsOfAnother() {
    String old = id(put("session/create", ""));
    replace(TestNode::single);
    id(put("session/create", ""));

    assertThat(put("session/renew/" + old, "").statusCode()).isEqualTo(404);
  }

  /** The registry has no checks of such a host. */
  @Test
  void checksAreIgnoredForAnAgentOfAnEarlierVersion() {
    String body = "{\"Node\": \"10.0.0.1\", \"Checks\": [\"own\"]}";
    var proxied =
        node.request("/v1/session/create")
            .header("Via", "1.1 h1")
            .header("Forwarded", "for=127.0.0.1")
            .PUT(BodyPublishers.ofString(body));

    assertThat(node.exchange(proxied).statusCode()).isEqualTo(200);
    assertThat(put("session/create", body).body()).startsWith("Missing node");
  }

  @Test
  void olderFeatureLevelKeepsItsIdsAndLimits() {
    replace(data -> TestNode.atLevel(data, 5));

    assertThat(id(createOn("h1", "{\"Checks\": [\"own\"]}"))).startsWith("00000000-0000-4000-8");
    assertThat(put("session/create", "{\"TTL\": \"13h\"}").body()).contains("feature level 6");
  }

  @Test
  void sessionOfAnEarlierVersionStillHoldsLocks() {
    long lease = lease("consul", DAY_MILLIS);
    String session = "00000000-0000-4000-8000-%012x".formatted(lease);
    var value = "{\"name\":\"old\",\"ttl\":\"15s\",\"deleting\":false,\"delay\":15000}";
    var key =
        PutKeyRequest.newBuilder()
            .setNamespace("consul")
            .setKey("session/" + session)
            .setValue(ByteString.copyFromUtf8(value))
            .setLeaseId(lease);
    var unused = KeysGrpc.newBlockingStub(client.channel()).putKey(key.build());

    assertThat(put("session/renew/" + session, "").body()).contains("old", "15000000000");
    assertThat(put("kv/a?acquire=" + session, "").body()).isEqualTo("true");
    assertThat(put("session/destroy/" + session, "").body()).isEqualTo("true");
    assertThat(list("list")).isEmpty();
  }
}
