package dev.rollcall.server.gateway.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.rollcall.server.BlockingDisk;
import dev.rollcall.server.HttpNode;
import dev.rollcall.server.Scrape;
import dev.rollcall.server.ThreeNodes;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ConsulThreeNodesTest {
  private static final String HEALTH = "/v1/operator/autopilot/health";

  @Test
  @Timeout(60)
  void healthOfTheServersShowsAStoppedMember(@TempDir Path directory) {
    try (var servers = new ThreeNodes(directory);
        var leader = new HttpNode(servers.get(servers.leader()).httpAddress())) {
      HttpResponse<String> response = leader.get(HEALTH);
      // A follower may not have heard from the leader yet.
      while (response.statusCode() == 429 && !Thread.currentThread().isInterrupted()) {
        response = leader.get(HEALTH);
      }
      assertThat(values(response, "FailureTolerance")).containsExactly("1");
      assertThat(values(response, "Servers.Leader")).containsOnlyOnce("true");

      servers.get((servers.leader() + 1) % 3).close();

      response = leader.get(HEALTH);
      assertThat(response.statusCode()).isEqualTo(429);
      assertThat(values(response, "Healthy")).containsExactly("false");
      assertThat(values(response, "FailureTolerance")).containsExactly("0");
      assertThat(values(response, "Servers.SerfStatus")).hasSize(3).contains("alive", "failed");
    }
  }

  private static List<String> values(HttpResponse<String> response, String path) {
    return CatalogNode.valuesIn(JsonParser.parseString(response.body()), path);
  }

  @Test
  void followerRenewsASessionThatItHasNotAppliedYet(@TempDir Path directory) {
    var disks = List.of(new BlockingDisk(), new BlockingDisk(), new BlockingDisk());
    try (var servers = ThreeNodes.withDisks(directory, disks)) {
      int number = (servers.leader() + 1) % 3;
      var behind = servers.get(number);
      try (var leader = new HttpNode(servers.get(servers.leader()).httpAddress());
          var follower = new HttpNode(behind.httpAddress())) {
        disks.get(number).block();
        String session = leader.json("PUT", "/v1/session/create", "").get("ID").getAsString();
        var renewal =
            CompletableFuture.supplyAsync(
                () -> follower.send("PUT", "/v1/session/renew/" + session, ""));
        // The follower either responds or waits for a read.
        while (!renewal.isDone() && Scrape.value(behind, "rollcall_requests_open") == 0) {
          Thread.onSpinWait();
        }
        disks.get(number).release();

        assertThat(renewal.join().body()).startsWith("[").contains(session);
      } finally {
        disks.get(number).release();
      }
    }
  }
}
