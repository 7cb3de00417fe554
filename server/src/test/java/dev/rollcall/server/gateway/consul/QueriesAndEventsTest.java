package dev.rollcall.server.gateway.consul;

import static dev.rollcall.server.gateway.consul.CatalogNode.check;
import static dev.rollcall.server.gateway.consul.CatalogNode.index;
import static dev.rollcall.server.gateway.consul.CatalogNode.service;
import static dev.rollcall.server.gateway.consul.CatalogNode.valuesIn;
import static dev.rollcall.server.gateway.consul.CatalogNode.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.rollcall.server.TestNode;
import dev.rollcall.wire.consul.ConsulNames;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests prepared queries and events. */
class QueriesAndEventsTest {
  private CatalogNode node;

  @BeforeEach
  void start(@TempDir Path directory) {
    node = new CatalogNode(TestNode.single(directory));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String query(String name, String fields) {
    return "{\"Name\": \"%s\", \"Service\": {\"Service\": \"shop\", %s}}".formatted(name, fields);
  }

  @Test
  void queryIsSavedExecutedChangedAndDeleted() {
    node.put(
        node.host("web-1", 600_000),
        service("shop", "good").addTags("v1"),
        service("shop", "canary").addTags("v1").addTags("Canary"),
        service("shop", "slow").addTags("v1").addChecks(check("w", "warning")),
        service("shop", "down").addTags("v1").addChecks(check("c", "critical")));
    String saved = query("geo", "\"Tags\": [\"v1\", \"!canary\"]");
    String id = valuesIn(node.json("POST", "/v1/query", saved), "ID").getFirst();

    assertThat(node.values("/v1/query/GEO/execute", "Nodes.Service.ID"))
        .containsExactlyInAnyOrder("good", "slow");
    assertThat(node.values("/v1/query/" + id + "/execute?limit=1", "Nodes")).hasSize(1);
    assertThat(node.http.send("POST", "/v1/query", saved).body()).contains("aliases an existing");

    node.json("PUT", "/v1/query/" + id, query("geo", "\"OnlyPassing\": true"));
    node.json(
        "PUT",
        "/v1/query/" + id,
        query("new", "\"OnlyPassing\": true, \"IgnoreCheckIDs\": [\"c\"]"));
    assertThat(node.values("/v1/query/new/execute", "Nodes.Service.ID"))
        .containsExactlyInAnyOrder("good", "canary", "down");
    assertThat(node.http.get("/v1/query/geo/execute").statusCode()).isEqualTo(404);
    assertThat(node.values("/v1/query", "Name")).containsExactly("new");

    node.json("DELETE", "/v1/query/" + id, "");
    assertThat(node.values("/v1/query", "Name")).isEmpty();
  }

  @Test
  void eventWakesThoseWhoWaitAndItsIndexDerivesFromItsId() throws Exception {
    String index = index(node.http.get("/v1/event/list"));
    var watch =
        CompletableFuture.supplyAsync(() -> node.http.get(waiting("/v1/event/list", index, "20s")));

    UUID id =
        UUID.fromString(valuesIn(node.json("PUT", "/v1/event/fire/deploy", "v2"), "ID").getFirst());

    HttpResponse<String> response = watch.get(10, TimeUnit.SECONDS);
    assertThat(valuesIn(JsonParser.parseString(response.body()), "Payload"))
        .containsExactly("djI=");
    assertThat(index(response))
        .isEqualTo(
            Long.toUnsignedString(id.getMostSignificantBits() ^ id.getLeastSignificantBits()));
  }

  @Test
  void hostSeesTheEventsThatSelectItAndOnlyTheLastAreKept() {
    node.put(node.host("web-1", 600_000), service("shop", "s").addTags("v1"));
    for (String event :
        List.of("a?node=web-%5Cd", "b?node=db", "c?service=shop&tag=v1", "d?service=shop&tag=v2")) {
      node.json("PUT", "/v1/event/fire/" + event, "");
    }
    var ofHost =
        node.http.exchange(
            node.http.request("/v1/event/list").header(ConsulNames.HOST_HEADER, "web-1"));
    assertThat(valuesIn(JsonParser.parseString(ofHost.body()), "Name")).containsExactly("a", "c");
    assertThat(node.http.send("PUT", "/v1/event/fire/e?node=(", "").statusCode()).isEqualTo(400);

    IntStream.range(0, 255).forEach(i -> node.json("PUT", "/v1/event/fire/more", ""));
    assertThat(node.values("/v1/event/list", "Name")).hasSize(256).startsWith("d", "more");
  }
}
