package dev.rollcall.server.gateway.consul;

import static dev.rollcall.server.gateway.consul.CatalogNode.check;
import static dev.rollcall.server.gateway.consul.CatalogNode.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.TestAccess;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.AccessMode;
import dev.rollcall.v1.Right;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes and services that programs write into the catalog without an agent. */
class CatalogWritesTest {
  private CatalogNode node;

  @BeforeEach
  void start(@TempDir Path directory) {
    node = new CatalogNode(TestNode.single(directory));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static final String DB =
      "\"Service\": {\"ID\": \"db1\", \"Service\": \"db\", \"Port\": 5432}";

  private static String body(String fields) {
    return "{\"Node\": \"rds\", \"Address\": \"10.7.7.7\", %s}".formatted(fields);
  }

  private void register(String fields) {
    node.json("PUT", "/v1/catalog/register", body(fields));
  }

  private void deregister(String fields) {
    node.json("PUT", "/v1/catalog/deregister", body(fields));
  }

  private String status() {
    return node.values("/v1/services/db/instances/rds:db1", "instance.status").getFirst();
  }

  @Test
  void everyProtocolSeesAServiceWithTheStatusOfItsWrittenChecks() {
    register(
        DB
            + ", \"Check\": {\"Name\": \"alive\", \"ServiceID\": \"db1\", \"Definition\": {\"TCP\":"
            + " \"x:1\"}}");
    assertThat(node.values("/v1/health/service/db", "Checks.Definition.TCP"))
        .containsExactly("x:1");
    assertThat(status()).isEqualTo("STATUS_DOWN");

    register(
        "\"Check\": {\"CheckID\": \"alive\", \"ServiceID\": \"db1\", \"Status\": \"passing\"}");
    register(DB);
    assertThat(node.values("/v1/health/service/db?passing", "Checks.CheckID"))
        .containsExactly("alive");
    assertThat(status()).isEqualTo("STATUS_UP");

    register("\"Check\": {\"CheckID\": \"ping\", \"Status\": \"critical\"}");
    assertThat(status()).isEqualTo("STATUS_DOWN");
    deregister("\"CheckID\": \"ping\"");
    assertThat(status()).isEqualTo("STATUS_UP");
    assertThat(node.client.resolve("db").getInstances(0).getEndpoints(0).getHost())
        .isEqualTo("10.7.7.7");
  }

  @Test
  void serviceIsRenamedAndRemovedAndThenItsNode() {
    register(DB);
    register(DB.replace("\"db\"", "\"store\""));
    assertThat(node.values("/v1/catalog/node-services/rds", "Services.Service"))
        .containsExactly("store");

    deregister("\"ServiceID\": \"db1\"");
    assertThat(node.values("/v1/catalog/node-services/rds", "Services")).isEmpty();
    deregister("\"ServiceID\": \"\"");
    assertThat(node.http.get("/v1/catalog/node/rds").body()).isEqualTo("null");
  }

  @Test
  void concurrentWritersOfOneNodeLoseNothing() {
    IntStream.range(0, 8)
        .mapToObj(i ->
            CompletableFuture.runAsync(
                () ->
                    register(
                        DB.replace("db1", "db" + i)
                            + ", \"Check\": {\"Name\": \"c%d\"}".formatted(i)),
                Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(node.values("/v1/health/node/rds", "CheckID")).hasSize(8);
    assertThat(node.values("/v1/catalog/service/db", "ServiceID")).hasSize(8);
  }

  @Test
  void faultyRequestsAndNodesOfAgentsAreRefused() {
    node.put(node.host("web-1", 600_000));
    Map.of(
            body(DB).replace("rds", "web-1"),
            409,
            body(DB).replace("rds", "a/b"),
            400,
            body(DB).replace("5432", "70000"),
            400,
            body(DB).replace("10.7.7.7", "no host"),
            400,
            body("\"Check\": {\"Name\": \"c\", \"ServiceID\": \"none\"}"),
            500,
            body("\"Check\": {}"),
            400,
            "[",
            400)
        .forEach((body, status) ->
            assertThat(node.http.send("PUT", "/v1/catalog/register", body).statusCode())
                .as(body)
                .isEqualTo(status));

    assertThat(node.values("/v1/hosts", "hosts.name")).containsExactly("web-1");
    assertThat(node.http.get("/metrics").body()).contains("rollcall_registry_leases 1.0");
  }

  @Test
  void eachRouteNeedsItsRight(@TempDir Path directory) {
    try (var closed = new CatalogNode(TestNode.single(directory))) {
      closed.put(
          closed.host("web-1", 600_000),
          service("secret", "s").addChecks(check("of-secret", "passing")));
      closed.json("POST", "/v1/query", "{\"Name\": \"q\", \"Service\": {\"Service\": \"secret\"}}");
      var access = new TestAccess(closed.client, directory);
      String owner =
          access.allow(
              "dba",
              TestAccess.grant(Right.RIGHT_REGISTER, "db"),
              TestAccess.grant(Right.RIGHT_READ, "db"));
      String other = access.allow("other", TestAccess.grant(Right.RIGHT_REGISTER, "db"));
      access.setMode(AccessMode.ACCESS_MODE_ENFORCE);

      assertThat(send(closed, owner, "PUT /v1/catalog/register", body(DB)).statusCode())
          .isEqualTo(200);
      assertThat(
              List.of(
                  send(
                      closed,
                      owner,
                      "PUT /v1/catalog/register",
                      body(DB.replace("\"db\"", "\"secret\""))),
                  send(closed, other, "PUT /v1/catalog/register", body(DB)),
                  send(closed, other, "PUT /v1/catalog/deregister", "{\"Node\": \"rds\"}"),
                  send(closed, other, "GET /v1/agent/members", ""),
                  send(
                      closed,
                      owner,
                      "PUT /v1/catalog/deregister",
                      "{\"Node\": \"web-1\", \"ServiceID\": \"s\"}"),
                  send(closed, owner, "PUT /v1/agent/force-leave/web-1", ""),
                  send(closed, owner, "GET /v1/query/q/execute", ""),
                  send(closed, owner, "GET /v1/query", ""),
                  send(closed, owner, "PUT /v1/event/fire/e", ""),
                  send(closed, owner, "GET /v1/event/list", "")))
          .allSatisfy(it -> assertThat(it.statusCode()).as("%s", it).isEqualTo(403));
      for (String list :
          List.of(
              "catalog/services", "catalog/node/web-1", "health/node/web-1", "health/state/any")) {
        HttpResponse<String> response = send(closed, owner, "GET /v1/" + list, "");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).doesNotContain("secret");
      }
      assertThat(send(closed, owner, "PUT /v1/catalog/deregister", "{\"Node\": \"rds\"}").body())
          .isEqualTo("true");
      assertThat(send(closed, owner, "GET /v1/catalog/node/rds", "").body()).isEqualTo("null");
    }
  }

  private static HttpResponse<String> send(
      CatalogNode node, String token, String line, String body) {
    String[] words = line.split(" ", 2);
    return node.http.exchange(
        node.http
            .request(words[1])
            .header("X-Consul-Token", token)
            .method(words[0], BodyPublishers.ofString(body)));
  }
}
