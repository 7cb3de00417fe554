package dev.rollcall.server.gateway.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rollcall.server.HttpNode;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.TestAccess;
import dev.rollcall.server.TestClient;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.AccessMode;
import dev.rollcall.v1.CreateTokenRequest;
import dev.rollcall.v1.LogInRequest;
import dev.rollcall.v1.Right;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests service discovery with Consul's HTTP API, and the requests that its clients send. */
class ConsulTest {
  private RegistryServer server;
  private HttpNode node;

  @BeforeEach
  void start(@TempDir Path directory) {
    server = TestNode.single(directory);
    node = new HttpNode(server.httpAddress());
  }

  @AfterEach
  void stop() {
    node.close();
    server.close();
  }

  private void register(String service, String id, String fields) {
    node.json(
        "PUT",
        "/v1/services/%s/instances/%s?ttl_millis=86400000".formatted(service, id),
        """
        {"endpoints": [{"name": "http", "host": "10.0.0.1", "port": 8080}]%s}
        """
            .formatted(fields));
  }

  private JsonArray list(String target) {
    HttpResponse<String> response = node.get(target);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JsonParser.parseString(response.body()).getAsJsonArray();
  }

  private static List<String> values(JsonArray list, String... path) {
    return list.asList().stream()
        .map(entry -> {
          JsonElement value = entry;
          for (String name : path) {
            value = value.getAsJsonObject().get(name);
          }
          return value.getAsString();
        })
        .toList();
  }

  private static long index(HttpResponse<String> response) {
    return response.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
  }

  @Test
  void instanceHasAServiceANodeAndChecks() {
    register(
        "orders",
        "o-1",
        """
        , "tags": ["blue"], "metadata": {"team": "pay"}, "version": "2.3", "weight": 350,
          "locality": {"zone": "z1"}
        """);

    JsonObject entry = list("/v1/health/service/orders").get(0).getAsJsonObject();

    assertThat(entry.getAsJsonObject("Node").get("Address").getAsString()).isEqualTo("10.0.0.1");
    JsonObject service = entry.getAsJsonObject("Service");
    assertThat(service.get("ID").getAsString()).isEqualTo("o-1");
    assertThat(service.get("Service").getAsString()).isEqualTo("orders");
    assertThat(service.get("Address").getAsString()).isEqualTo("10.0.0.1");
    assertThat(service.get("Port").getAsInt()).isEqualTo(8080);
    assertThat(service.get("Tags")).isEqualTo(JsonParser.parseString("[\"blue\"]"));
    assertThat(service.get("Meta"))
        .isEqualTo(
            JsonParser.parseString("{\"team\": \"pay\", \"version\": \"2.3\", \"zone\": \"z1\"}"));
    assertThat(service.getAsJsonObject("Weights").get("Passing").getAsInt()).isEqualTo(3);
    assertThat(values(entry.getAsJsonArray("Checks"), "CheckID"))
        .containsExactly("serfHealth", "service:o-1");
    assertThat(values(entry.getAsJsonArray("Checks"), "Status")).containsOnly("passing");
  }

  @Test
  void instancesThatAreNotUpHaveCriticalChecks() {
    register("orders", "down", ", \"status\": \"STATUS_DOWN\"");
    register("orders", "out", ", \"status\": \"STATUS_OUT_OF_SERVICE\"");
    register("orders", "up", "");

    JsonArray checks = list("/v1/health/checks/orders");

    assertThat(values(checks, "CheckID"))
        .containsExactly("service:down", "_service_maintenance:out", "service:out", "service:up");
    assertThat(values(checks, "Status"))
        .containsExactly("critical", "critical", "passing", "passing");
    assertThat(values(list("/v1/health/state/critical"), "ServiceID"))
        .containsExactly("down", "out");
    assertThat(values(list("/v1/health/state/any"), "CheckID")).contains("serfHealth").hasSize(6);
    for (String passing : List.of("passing", "passing=1", "passing=true")) {
      assertThat(values(list("/v1/health/service/orders?" + passing), "Service", "ID"))
          .containsExactly("up");
    }
    assertThat(list("/v1/health/service/orders?passing=false")).hasSize(3);
  }

  @Test
  void instancesAreSelectedByTagFilterNamespaceAndZone() {
    register("orders", "a", ", \"tags\": [\"v1\", \"Blue\"], \"metadata\": {\"env\": \"prod\"}");
    register("orders", "b", ", \"tags\": [\"v1\"], \"locality\": {\"zone\": \"z2\"}");
    String orders = "/v1/health/service/orders";

    assertThat(values(list(orders + "?tag=v1&tag=blue"), "Service", "ID")).containsExactly("a");
    assertThat(values(list(orders + "?filter=Service.Meta.env%20%3D%3D%20prod"), "Service", "ID"))
        .containsExactly("a");
    assertThat(
            values(
                list("/v1/catalog/service/orders?filter=%22Blue%22%20not%20in%20ServiceTags"),
                "ServiceID"))
        .containsExactly("b");
    assertThat(values(list(orders + "?node-meta=zone:z2"), "Service", "ID")).containsExactly("b");
    assertThat(list(orders + "?ns=other")).isEmpty();
    assertThat(node.get(orders + "?filter=Node.Colour%20%3D%3D%20y").body())
        .contains("unknown name 'Node.Colour'");
  }

  /** The node streams a response of this size. */
  @Test
  void longListIsComplete() {
    String metadata = ", \"metadata\": {\"text\": \"%s\"}".formatted("x".repeat(200));
    for (int i = 0; i < 100; i++) {
      register("orders", "o-" + i, metadata);
    }

    assertThat(values(list("/v1/health/service/orders"), "Service", "ID"))
        .hasSize(100)
        .doesNotHaveDuplicates();
  }

  @Test
  void servicesAreListedWithTheirTags() {
    register("orders", "a", ", \"tags\": [\"v1\", \"blue\"]");
    register("orders", "b", ", \"tags\": [\"v1\", \"green\"]");
    register("stock", "s", "");

    assertThat(node.json("/v1/catalog/services"))
        .isEqualTo(
            JsonParser.parseString(
                "{\"consul\": [], \"orders\": [\"v1\", \"blue\", \"green\"], \"stock\": []}"));
    assertThat(values(list("/v1/catalog/nodes"), "Address"))
        .containsExactly("10.0.0.1", "127.0.0.1");
  }

  /**
   * Prometheus and fabio need the data center to start, and Spring's health check needs the leader.
   */
  @Test
  void nodeReturnsDatacenterAndLeader() {
    assertThat(
            node.json("/v1/agent/self").getAsJsonObject("Config").get("Datacenter").getAsString())
        .isEqualTo("dc1");
    assertThat(node.get("/v1/status/leader").body()).isEqualTo("\"" + server.peerAddress() + "\"");
    assertThat(list("/v1/catalog/datacenters").toString()).isEqualTo("[\"dc1\"]");
  }

  @Test
  void blockingQueryWaitsForTheNextChangeOfItsService() throws Exception {
    register("orders", "a", "");
    long lastIndex = index(node.get("/v1/health/service/orders"));

    var waiting =
        CompletableFuture.supplyAsync(
            () -> node.get("/v1/health/service/orders?wait=60s&index=" + lastIndex));
    register("stock", "s", "");
    assertThat(waiting).isNotDone();
    register("orders", "b", "");

    HttpResponse<String> response = waiting.get(10, TimeUnit.SECONDS);
    assertThat(index(response)).isGreaterThan(lastIndex);
    assertThat(JsonParser.parseString(response.body()).getAsJsonArray()).hasSize(2);
  }

  @Test
  void blockingQueryWaitsForAServiceThatDoesNotExistYet() throws Exception {
    HttpResponse<String> empty = node.get("/v1/health/service/orders?stale=");
    assertThat(empty.body()).isEqualTo("[]");
    assertThat(index(empty)).isPositive();

    var serviceQuery =
        CompletableFuture.supplyAsync(
            () -> node.get("/v1/health/service/orders?wait=60s&index=" + index(empty)));
    long servicesIndex = index(node.get("/v1/catalog/services"));
    var allServicesQuery =
        CompletableFuture.supplyAsync(
            () -> node.get("/v1/catalog/services?wait=60000ms&stale=&index=" + servicesIndex));
    register("orders", "a", "");

    assertThat(serviceQuery.get(10, TimeUnit.SECONDS).body()).contains("\"ID\":\"a\"");
    assertThat(allServicesQuery.get(10, TimeUnit.SECONDS).body()).contains("orders");
  }

  @Test
  void blockingQueryWithoutAChangeReturnsTheSameIndex() {
    register("orders", "a", "");
    long lastIndex = index(node.get("/v1/health/service/orders"));

    HttpResponse<String> response =
        node.get("/v1/health/service/orders?wait=20ms&index=" + lastIndex);

    assertThat(index(response)).isEqualTo(lastIndex);
  }

  @Test
  void blockingQueriesEndWhenTheNodeStops() throws Exception {
    register("orders", "a", "");
    long lastIndex = index(node.get("/v1/health/service/orders"));
    var waiting =
        CompletableFuture.supplyAsync(
            () -> node.get("/v1/health/service/orders?wait=10m&index=" + lastIndex));
    CompletableFuture<Void> unused =
        CompletableFuture.runAsync(server::close); // the client may see a closed connection

    assertThat(waiting.handle((response, thrown) -> true).get(10, TimeUnit.SECONDS)).isTrue();
    unused.get(20, TimeUnit.SECONDS);
  }

  @Test
  void tokenIsAcceptedInEachHeaderAndAsParameter(@TempDir Path other) {
    try (var secureServer = TestNode.single(other);
        var client = new TestClient(secureServer.clientAddress());
        var secureNode = new HttpNode(secureServer.httpAddress())) {
      var access = new TestAccess(client, other);
      access.setMode(AccessMode.ACCESS_MODE_ENFORCE);
      String page = "/v1/health/service/orders";

      assertThat(secureNode.get(page).statusCode()).isEqualTo(401);
      assertThat(secureNode.get(page).body()).startsWith("Permission denied: ");
      assertThat(secureNode.get(page + "?token=" + access.token()).statusCode()).isEqualTo(200);
      String uuid = "8a3f6c1e-7d52-4b0e-9f6a-2c1d0e9b7a55";
      access.allow("reader", TestAccess.grant(Right.RIGHT_READ, "orders"));
      var existing = LogInRequest.newBuilder().setName("8a3f6c1e").setPassword(uuid);
      access
          .stub()
          .createToken(
              CreateTokenRequest.newBuilder().setRole("reader").setExisting(existing).build());
      for (String token : List.of(access.token(), uuid)) {
        for (String header : List.of("X-Consul-Token: ", "Authorization: Bearer ")) {
          String[] parts = (header + token).split(": ", 2);
          var response =
              secureNode.exchange(secureNode.request(page).header(parts[0], parts[1]).GET());
          assertThat(response.statusCode()).as(header + token).isEqualTo(200);
        }
      }
    }
  }

  @Test
  void errorsHaveOneLineOfText() {
    assertThat(Stream.of("wait=5", "wait=x", "index=-1", "stale&consistent"))
        .allSatisfy(query ->
            assertThat(node.get("/v1/health/service/orders?" + query).statusCode()).isEqualTo(400));
    assertThat(node.get("/v1/health/service/orders?wait=x&index=1").body())
        .isEqualTo("Invalid wait time");
    assertThat(node.get("/v1/health/service/orders?dc=eu").body())
        .startsWith("No path to datacenter");
    assertThat(node.send("PUT", "/v1/catalog/services", "").statusCode()).isEqualTo(405);
  }
}
