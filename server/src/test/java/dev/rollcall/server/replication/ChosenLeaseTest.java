package dev.rollcall.server.replication;

import static dev.rollcall.server.replication.Requests.renew;
import static dev.rollcall.server.replication.Requests.revokeLease;
import static dev.rollcall.server.replication.Requests.submit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.request.Failure;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.lease.Lease;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The deadlines of leases whose ids clients choose, and may choose again. */
class ChosenLeaseTest {
  private static final long ID = 77;

  private final ManualCluster cluster = new ManualCluster(3, 1);
  private ManualNode leader;

  @BeforeEach
  void start() {
    cluster.nodes.forEach(node -> node.registry.foundAt(6));
    leader = cluster.elect();
  }

  @Test
  void longestLeaseIsRenewedAndDoesNotExpire() {
    cluster.runUntil(grant(Lease.TTL_MILLIS_MAX)::isDone);
    cluster.run(Duration.ofSeconds(5));

    var renewal = renew(cluster.followerNow(), ID);
    cluster.runUntil(renewal::isDone);
    assertThat(renewal.value()).containsExactly(Lease.TTL_MILLIS_MAX);
  }

  @Test
  void leaseThatIsGrantedAgainInOneRangeOfEntriesHasItsOwnDeadline() {
    cluster.runUntil(grant(1_000)::isDone);
    submit(leader, revokeLease(ID));
    cluster.runUntil(grant(3_000)::isDone);

    cluster.run(Duration.ofSeconds(2));
    assertThat(leader.store.ttlMillis(ID)).hasValue(3_000);
    cluster.runUntil(() -> leader.store.ttlMillis(ID).isEmpty());
  }

  @Test
  void grantDirectlyAfterTheExpiryOfItsIdCreatesALeaseThatExpiresInTurn() {
    cluster.runUntil(grant(1_000)::isDone);
    long last = leader.raft().status().lastIndex();
    cluster.runUntil(() -> leader.raft().status().lastIndex() > last);
    leader.isApplying = false;
    var again = grant(3_000);
    cluster.run(Duration.ofMillis(50));
    leader.isApplying = true;
    cluster.runUntil(again::isDone);

    cluster.run(Duration.ofSeconds(2));
    assertThat(leader.store.ttlMillis(ID)).hasValue(3_000);
    cluster.runUntil(() -> leader.store.ttlMillis(ID).isEmpty());
  }

  @Test
  void grantIsNotAcknowledgedBeforeTheProposedEndOfTheEarlierLease() {
    cluster.runUntil(grant(1_000)::isDone);
    var followers = cluster.nodes.stream().filter(node -> node != leader).toList();
    cluster.run(Duration.ofMillis(800));
    followers.forEach(follower -> cluster.dropAppends(leader, follower));
    long last = leader.raft().status().lastIndex();
    submit(leader, revokeLease(ID));
    var again = grant(60_000);
    cluster.runUntil(() -> leader.raft().status().lastIndex() == last + 3);
    cluster.heal();

    cluster.runUntil(again::isDone);
    assertThat(again.failure()).isEqualTo(Failure.INDETERMINATE);
  }

  private RecordedResult<Outcome> grant(long ttlMillis) {
    return submit(leader, Request.of(new Command.GrantLease("shop", ttlMillis, ID)));
  }
}
