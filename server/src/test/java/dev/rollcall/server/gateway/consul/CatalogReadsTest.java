package dev.rollcall.server.gateway.consul;

import static dev.rollcall.server.gateway.consul.CatalogNode.check;
import static dev.rollcall.server.gateway.consul.CatalogNode.filter;
import static dev.rollcall.server.gateway.consul.CatalogNode.index;
import static dev.rollcall.server.gateway.consul.CatalogNode.service;
import static dev.rollcall.server.gateway.consul.CatalogNode.valuesIn;
import static dev.rollcall.server.gateway.consul.CatalogNode.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.Host;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how nodes show the hosts, services and checks that agents record. */
class CatalogReadsTest {
  private CatalogNode node;

  @BeforeEach
  void start(@TempDir Path directory) {
    node = new CatalogNode(TestNode.single(directory));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Host.Builder host() {
    return node.host("web-1", 600_000);
  }

  @Test
  void serviceIsShownAsItWasGivenOnItsHostWithEachCheck() {
    var shop =
        service("shop", "s-1")
            .setPassingWeight(3)
            .setWarningWeight(2)
            .addChecks(check("m2", "critical").setOutput("refused"))
            .addChecks(check("m1", "passing").setNotes("a note"));
    IntStream.range(0, 64).forEach(i -> shop.putMetadata("k" + i, "x".repeat(512)));
    node.put(host(), shop);

    JsonElement entries = node.json("/v1/health/service/shop");

    assertThat(valuesIn(entries, "Node.Node")).containsExactly("web-1");
    assertThat(valuesIn(entries, "Service.ID")).containsExactly("s-1");
    assertThat(valuesIn(entries, "Service.Address")).containsExactly("");
    assertThat(valuesIn(entries, "Service.Weights"))
        .containsExactly("{\"Passing\":3,\"Warning\":2}");
    assertThat(
            JsonParser.parseString(valuesIn(entries, "Service.Meta").getFirst())
                .getAsJsonObject()
                .keySet())
        .isEqualTo(shop.getMetadataMap().keySet());
    assertThat(valuesIn(entries, "Checks.CheckID")).containsExactly("serfHealth", "m1", "m2");
    assertThat(valuesIn(entries, "Checks.Status"))
        .containsExactly("passing", "passing", "critical");
    assertThat(node.http.get("/v1/services/shop/instances/web-1:s-1/explain").body())
        .contains("it reports DOWN: refused");
  }

  @Test
  void warningLeavesPassingButOtherProtocolsKeepTheInstanceWithItsWarningWeight() {
    node.put(host(), service("shop", "s-1").setPassingWeight(5).addChecks(check("c", "warning")));

    assertThat(node.values("/v1/health/service/shop?passing", "Service.ID")).isEmpty();
    assertThat(node.values("/v1/health/service/shop?passing=False", "Service.ID")).hasSize(1);
    assertThat(node.http.get("/v1/health/service/shop?passing=no").statusCode()).isEqualTo(400);
    assertThat(node.values("/v1/health/state/warning", "CheckID")).containsExactly("c");
    assertThat(node.client.resolve("shop").getInstances(0).getWeight()).isEqualTo(100);
  }

  @Test
  void checkOfAHostAndAnOverrideTakeAServiceOutOfPassing() {
    Host.Builder host = host();
    node.put(host, service("shop", "s-1"));
    String index = index(node.http.get("/v1/health/service/shop"));

    node.put(host.addChecks(check("disk", "critical")));
    assertThat(node.values(waiting("/v1/health/service/shop?passing", index, "20s"), "Node"))
        .isEmpty();

    node.put(host.clearChecks());
    node.json(
        "PUT",
        "/v1/services/shop/instances/web-1:s-1/override",
        "{\"status\": \"STATUS_DOWN\", \"actor\": \"ann\"}");
    assertThat(node.values("/v1/health/checks/shop", "Output"))
        .containsExactly("an operator has set DOWN");
  }

  @Test
  void hostWithoutServicesIsANodeAndAMemberAndCarriesTheRegistry() {
    node.put(host().setAddress("127.0.0.1"));
    node.put(node.host("web-2", 600_000));

    assertThat(node.values("/v1/catalog/nodes", "Node")).containsExactly("web-1", "web-2");
    assertThat(node.values("/v1/agent/members", "Tags.role")).containsExactly("consul", "node");
    assertThat(node.values("/v1/catalog/service/consul", "Node")).containsExactly("web-1");
    assertThat(node.values("/v1/health/state/any", "CheckID"))
        .containsExactly("serfHealth", "serfHealth");
  }

  @Test
  void pagesOfANodeHaveItsServicesAndChecks() {
    node.put(host(), service("shop", "s-1").addChecks(check("c", "passing")), service("pay", "p"));
    node.put(node.host("web-2", 600_000), service("shop", "s-2"));

    assertThat(node.values("/v1/catalog/node/WEB-1", "Services.s-1.Service"))
        .containsExactly("shop");
    assertThat(node.values("/v1/catalog/node-services/web-1", "Services.ID"))
        .containsExactly("p", "s-1");
    assertThat(node.values("/v1/health/node/web-1", "CheckID")).containsExactly("c", "serfHealth");
    assertThat(node.http.get("/v1/catalog/node/none").body()).isEqualTo("null");
    assertThat(node.http.get("/v1/health/connect/shop").body()).isEqualTo("[]");
  }

  @Test
  void filtersUseTheFieldsOfEachResponse() {
    node.put(
        host().putMetadata("env", "stg"),
        service("shop", "s-1").addChecks(check("c", "critical")),
        service("pay", "p"));
    node.put(node.host("web-2", 600_000), service("shop", "s-2").setPort(81).addTags("v2"));

    for (String first :
        List.of(
            "Service.ID == \"s-1\"",
            "Checks.Status == critical",
            "Node.Meta.env == stg",
            "id == \"web-1:s-1\"")) {
      assertThat(node.values("/v1/health/service/shop" + filter(first), "Service.ID"))
          .containsExactly("s-1");
    }
    assertThat(node.values("/v1/catalog/service/shop" + filter("ServicePort == 81"), "Node"))
        .containsExactly("web-2");
    assertThat(node.values("/v1/health/state/any" + filter("ServiceName == shop"), "CheckID"))
        .containsExactly("c");
    assertThat(node.values("/v1/catalog/nodes" + filter("Meta.env == stg"), "Node"))
        .containsExactly("web-1");
    assertThat(node.http.get("/v1/catalog/services" + filter("Node == \"web-2\"")).body())
        .isEqualTo("{\"shop\":[\"v2\"]}");
    assertThat(node.http.get("/v1/catalog/services?node-meta=env:stg").body())
        .isEqualTo("{\"pay\":[],\"shop\":[]}");
  }

  @Test
  void namesThatOnlyConsulAllowsAreFoundAsTheyWereGiven() {
    node.put(host(), service("Küche / 2", "a/ö"));

    assertThat(node.values("/v1/health/service/K%C3%BCche%20/%202", "Service.ID"))
        .containsExactly("a/ö");
    assertThat(node.json("/v1/catalog/services").getAsJsonObject().keySet())
        .containsExactly("consul", "Küche / 2");
  }

  @Test
  void listOfServicesAndRecordsOfNodesStayWhileChecksChange() throws Exception {
    Host.Builder host = host();
    node.put(host, service("shop", "s-1").addChecks(check("c", "passing")));
    String index = index(node.http.get("/v1/catalog/services"));
    JsonElement nodes = node.json("/v1/catalog/nodes");
    var watch =
        CompletableFuture.supplyAsync(
            () -> node.http.get(waiting("/v1/catalog/services", index, "20s")));

    node.put(
        host, service("shop", "s-1").addChecks(check("c", "critical")), service("shop", "s-2"));
    assertThat(index(node.http.get(waiting("/v1/catalog/services", index, "50ms"))))
        .isEqualTo(index);
    assertThat(node.json("/v1/catalog/nodes")).isEqualTo(nodes);

    node.put(host, service("shop", "s-2").addTags("new"));
    assertThat(watch.get(10, TimeUnit.SECONDS).body()).contains("new");
  }

  @Test
  void causeOfAnAgentsOtherInstancesIsNoMetadata() {
    Host.Builder host = host();
    node.put(host);
    node.json(
        "PUT",
        "/v1/services/db/instances/d?lease_id=" + host.getLeaseIds(0),
        """
        {"endpoints": [{"host": "10.0.0.9", "port": 1}],
         "metadata": {"check": "refused", "team": "a"}}
        """);

    assertThat(node.values("/v1/health/service/db", "Service.Meta"))
        .containsExactly("{\"team\":\"a\"}");
    assertThat(node.values("/v1/health/node/web-1", "Output")).contains("refused");
    assertThat(node.http.get("/prometheus/http_sd").body())
        .contains("metadata_team")
        .doesNotContain("refused");
  }

  @Test
  void longListIsFilteredIndentedAndCompressed() throws IOException {
    node.put(
        host(),
        IntStream.range(0, 120)
            .mapToObj(i -> service("shop", "s-" + i).setPort(80 + i % 2).addTags("a\\\",[b"))
            .toArray(ConsulService.Builder[]::new));
    String target = "/v1/health/service/shop" + filter("Service.Port == 81");

    HttpResponse<InputStream> response =
        node.http.open(node.http.request(target + "&pretty").header("Accept-Encoding", "gzip"));

    try (var body = new GZIPInputStream(response.body())) {
      String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
      assertThat(text).startsWith("[\n    {\n        \"Node\": {").contains("\"Connect\": {},");
      assertThat(JsonParser.parseString(text)).isEqualTo(node.json(target));
    }
    assertThat(node.values(target, "Service.Port")).hasSize(60).containsOnly("81");
  }

  @Test
  void programsThatLookForAMeshOrAclsFindNone() {
    for (String list : List.of("config/service-defaults", "peerings")) {
      assertThat(node.http.get("/v1/" + list).body()).isEqualTo("[]");
    }
    assertThat(node.http.get("/v1/config/service-defaults/shop").statusCode()).isEqualTo(404);
    assertThat(node.http.get("/v1/acl/token/self").body()).isEqualTo("ACL support disabled");
  }

  @Test
  void meshAndCoordinatesAreDisabled() {
    for (String page : List.of("connect/intentions", "connect/ca/roots")) {
      assertThat(statusAndBody("/v1/" + page)).startsWith("500 Connect must be enabled");
    }
    assertThat(statusAndBody("/v1/coordinate/nodes")).isEqualTo("401 Coordinate support disabled");
  }

  @Test
  void filterWithAFaultGetsTheStatusOfConsul() {
    assertThat(statusAndBody("/v1/health/service/shop" + filter("Service.Colour == 1")))
        .startsWith("500 ")
        .contains("unknown name 'Service.Colour'");
  }

  @Test
  void nodesAreListedWithTheirServicesAndChecks() {
    node.put(
        host(), service("shop", "s-1").addChecks(check("m1", "critical")), service("cart", "c-1"));
    node.put(node.host("web-2", 600_000), service("shop", "s-2"));

    String nodes = "/v1/internal/ui/nodes";
    assertThat(node.values(nodes, "Services.ID")).containsExactly("c-1", "s-1", "s-2", "consul");
    String failing = nodes + filter("Checks.Status == critical");
    assertThat(node.values(failing, "Node")).containsExactly("web-1");
    assertThat(node.values(failing, "Checks.CheckID")).containsExactly("m1", "serfHealth");
  }

  private String statusAndBody(String target) {
    HttpResponse<String> response = node.http.get(target);
    return response.statusCode() + " " + response.body();
  }

  @Test
  void pathsAndMethodsAreThoseOfConsul() {
    HttpResponse<String> moved = node.http.get("/v1/catalog//service/a%20b?tag=x%26y&stale");
    assertThat(moved.statusCode()).isEqualTo(301);
    assertThat(moved.headers().firstValue("Location"))
        .contains("/v1/catalog/service/a%20b?tag=x%26y&stale");
    assertThat(node.http.send("OPTIONS", "/v1/status/leader", "").headers().firstValue("Allow"))
        .contains("OPTIONS,GET");
    assertThat(node.http.get("/v1/catalog/services?cached").headers().firstValue("X-Cache"))
        .contains("MISS");
    assertThat(node.http.get("/v1/health/service/").statusCode()).isEqualTo(400);
  }
}
