package dev.rollcall.server.gateway.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.HttpNode;
import dev.rollcall.server.ThreeNodes;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsulThreeNodesTest {
  /** The follower gets the leader's response before it has applied the session itself. */
  @Test
  void followerRenewsASessionThatWasJustCreated(@TempDir Path directory) {
    try (var servers = new ThreeNodes(directory);
        var leader = new HttpNode(servers.get(servers.leader()).httpAddress());
        var follower = new HttpNode(servers.get((servers.leader() + 1) % 3).httpAddress())) {
      for (int i = 0; i < 40; i++) {
        HttpNode creator = i % 2 == 0 ? leader : follower;
        String session = creator.json("PUT", "/v1/session/create", "").get("ID").getAsString();

        assertThat(follower.send("PUT", "/v1/session/renew/" + session, "").body())
            .startsWith("[")
            .contains(session);
      }
    }
  }
}
