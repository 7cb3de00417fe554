package dev.rollcall.server.gateway.consul;

import static dev.rollcall.server.gateway.consul.CatalogNode.index;
import static dev.rollcall.server.gateway.consul.CatalogNode.service;
import static dev.rollcall.server.gateway.consul.CatalogNode.valuesIn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.TestClient;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.RaiseFeatureLevelRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to a host whose agent no longer renews its lease. */
class SilentHostTest {
  private static final String SHOP = "/v1/health/service/shop";

  @TempDir Path directory;

  private static void silence(CatalogNode node) {
    Host.Builder host = node.host("web-1", 2_000);
    node.put(host, service("shop", "s-1").addTags("v1"), service("shop", "s-2"));
  }

  @Test
  void instancesStayCriticalForConsulAloneUntilTheHostIsForcedToLeave() {
    try (var node = new CatalogNode(TestNode.single(directory))) {
      silence(node);

      assertThat(node.await(SHOP, "Checks.Status", "critical", "critical"))
          .allMatch(seen -> seen.size() == 2);
      assertThat(node.values(SHOP, "Checks.Output")).allMatch(it -> it.contains("since 2"));
      assertThat(node.values(SHOP + "?passing", "Node")).isEmpty();
      assertThat(node.client.ids("shop")).isEmpty();
      assertThat(node.values("/v1/catalog/services", "shop")).containsExactly("v1");
      assertThat(node.values("/v1/agent/members", "Status")).containsExactly("1", "4");
      assertThat(node.values("/v1/hosts?silent_only=true", "hosts.lostInstances"))
          .containsExactly("2");
      assertThat(node.http.get("/metrics").body()).contains("rollcall_hosts_silent 1");

      node.json("PUT", "/v1/catalog/deregister", "{\"Node\": \"web-1\", \"ServiceID\": \"s-2\"}");
      assertThat(node.values("/v1/catalog/node-services/web-1", "Services.ID"))
          .containsExactly("s-1");
      long index = Long.parseLong(index(node.http.get(SHOP)));
      node.json("PUT", "/v1/agent/force-leave/web-1", "");
      assertThat(node.values(SHOP, "Node")).isEmpty();
      assertThat(Long.parseLong(index(node.http.get(SHOP)))).isGreaterThan(index);
    }
  }

  @Test
  void returningHostTakesItsInstancesOverAndCannotBeForcedToLeave() {
    try (var node = new CatalogNode(TestNode.single(directory))) {
      silence(node);
      node.await(SHOP, "Checks.Status", "critical", "critical");

      node.put(node.host("web-1", 600_000), service("shop", "s-1"));
      node.json("PUT", "/v1/agent/force-leave/web-1", "");

      assertThat(node.values(SHOP, "Service.ID")).containsExactly("s-1", "s-2");
      assertThat(node.values(SHOP + "?passing", "Service.ID")).containsExactly("s-1");
      assertThat(valuesIn(node.json("DELETE", "/v1/hosts/web-1", ""), "removed"))
          .containsExactly("true");
      assertThat(node.values(SHOP, "Node")).isEmpty();
    }
  }

  @Test
  void hostIsRemovedAfterItsRetention() {
    try (var node = new CatalogNode(TestNode.single(directory, "--silent-host-retention=2s"))) {
      silence(node);

      assertThat(node.await(SHOP, "Checks.Status")).contains(List.of("critical", "critical"));
      assertThat(node.values("/v1/hosts", "hosts")).isEmpty();
    }
  }

  @Test
  void upgradedClusterShowsNoSilentHostsUntilTheSettingIsMade() {
    try (var node = new CatalogNode(TestNode.atLevel(directory, 5))) {
      assertThat(TestClient.refusal(() -> silence(node))).contains("FEATURE_LEVEL_TOO_LOW");
      node.client.cluster().raiseFeatureLevel(RaiseFeatureLevelRequest.getDefaultInstance());
      silence(node);

      assertThat(node.await(SHOP, "Checks.Status")).noneMatch(seen -> seen.contains("critical"));
    }
  }
}
