package dev.rollcall.server.replication;

import static dev.rollcall.server.replication.Requests.submit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A new cluster gets its feature level before its first write. */
class FoundingTest {
  private static final Duration WAIT = Duration.ofSeconds(20);

  /** A request that needs level 6. */
  private static final Request CHOSEN = Request.of(new Command.GrantLease("shop", 60_000, 77));

  @Test
  void writesThatWaitForTheFirstLeaderFindTheLevel() {
    var cluster = founded(1);
    var results = cluster.nodes.stream().map(node -> submit(node, CHOSEN, WAIT)).toList();
    cluster.runUntil(() -> results.stream().allMatch(RecordedResult::isDone));

    assertThat(results)
        .map(RecordedResult::value)
        .containsExactlyInAnyOrder(
            new Outcome.LeaseGranted(0, 77, 60_000),
            new Outcome.LeaseExists(0, 77),
            new Outcome.LeaseExists(0, 77));
  }

  @Test
  void foundingIsCompletedAfterAPowerFailureAtAnyStep() {
    for (int steps = 0; steps < 8; steps++) {
      var cluster = founded(steps);
      cluster.runUntil(() -> cluster.nodes.stream().anyMatch(ManualNode::isLeader));
      for (int step = 0; step < steps; step++) {
        cluster.step();
      }
      cluster.nodes.forEach(ManualNode::restart);
      cluster.nodes.forEach(node -> node.registry.foundAt(6));

      var result = submit(cluster.nodes.getFirst(), Requests.register("i-1"), WAIT);
      cluster.runUntil(
          () -> result.isDone() && cluster.nodes.stream().allMatch(it -> it.has("i-1")));
      assertThat(cluster.nodes).map(node -> node.store.status().foundingLevel()).containsOnly(6);
    }
  }

  @Test
  void clusterThatAnOlderLeaderHasUsedCountsAsUpgraded() {
    var cluster = new ManualCluster(3, 1);
    ManualNode older = cluster.elect();
    cluster.nodes.stream().filter(node -> node != older).forEach(node -> node.registry.foundAt(5));
    Requests.lease(cluster, older, "i-1");
    cluster.isolate(older);

    ManualNode newer = cluster.electOtherThan(older);
    Requests.lease(cluster, newer, "i-2");
    assertThat(List.of(newer.store.status().featureLevel(), newer.store.status().foundingLevel()))
        .containsExactly(1, 0);
  }

  private static ManualCluster founded(long seed) {
    var cluster = new ManualCluster(3, seed);
    cluster.nodes.forEach(node -> node.registry.foundAt(6));
    return cluster;
  }
}
