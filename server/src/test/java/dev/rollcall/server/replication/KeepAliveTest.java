package dev.rollcall.server.replication;

import static dev.rollcall.server.replication.Requests.TTL;
import static dev.rollcall.server.replication.Requests.lease;
import static dev.rollcall.server.replication.Requests.register;
import static dev.rollcall.server.replication.Requests.renew;
import static dev.rollcall.server.replication.Requests.submit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.raft.core.RaftConfig;
import dev.rollcall.server.replication.ForwardRequest.Operation;
import dev.rollcall.server.replication.ForwardResult.Reason;
import dev.rollcall.server.replication.ForwardResult.Refused;
import dev.rollcall.server.replication.ForwardResult.Renewed;
import dev.rollcall.server.request.Failure;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeepAliveTest {
  private static final long TTL_MILLIS = TTL.toMillis();

  private final ManualCluster cluster = new ManualCluster(3, 3);

  @Test
  void renewalReturnsTheTtlAndZeroForAMissingLease() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    for (ManualNode node : cluster.nodes) {
      var result = renew(node, lease, 77L);
      cluster.runUntil(result::isDone);
      assertThat(result.value()).containsExactly(TTL_MILLIS, 0L);
    }
  }

  @Test
  void silentInstanceIsRemovedSoonAfterItsTtl() {
    var leader = cluster.elect();
    lease(cluster, leader, "i-1");
    cluster.run(TTL.minusMillis(100));
    assertThat(leader.has("i-1")).isTrue();

    cluster.run(Duration.ofMillis(600));
    assertThat(cluster.nodes).noneMatch(node -> node.has("i-1"));
  }

  @Test
  void renewedInstanceIsNotRemoved() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    for (int i = 0; i < 20; i++) {
      cluster.run(TTL.dividedBy(3));
      var result = renew(cluster.nodes.get(i % 3), lease);
      cluster.runUntil(result::isDone);
      assertThat(result.value()).containsExactly(TTL_MILLIS);
    }
    assertThat(leader.has("i-1")).isTrue();
  }

  @Test
  void renewalFailsWithoutAQuorum() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    cluster.isolate(leader);
    var result = renew(leader, lease);
    cluster.run(Requests.TIMEOUT.minusMillis(20));
    assertThat(result.isDone()).isFalse();

    cluster.run(Duration.ofMillis(80));
    assertThat(result.failure()).isEqualTo(Failure.NO_QUORUM);
  }

  @Test
  void renewalThatTheOldLeaderCannotConfirmIsConfirmedByTheNewOne() {
    var old = cluster.elect();
    long lease = lease(cluster, old, "i-1");
    cluster.isolate(old);
    var result = renew(old, lease);
    cluster.electOtherThan(old);
    cluster.heal();
    cluster.runUntil(result::isDone);

    assertThat(result.value()).containsExactly(TTL_MILLIS);
  }

  @Test
  void renewalsOfOneTickAreForwardedTogetherAndTheResponseIsSplit() {
    var leader = cluster.elect();
    long first = lease(cluster, leader, "i-1");
    long second = lease(cluster, leader, "i-2");
    var follower = cluster.followerNow();
    var all = new ArrayList<RecordedResult<List<Long>>>();
    for (int i = 0; i < 100; i++) {
      all.add(renew(follower, i % 2 == 0 ? new Long[] {first, 99L} : new Long[] {second}));
    }
    cluster.run(Duration.ofMillis(100));

    assertThat(cluster.forwarded).hasSize(1);
    for (int i = 0; i < 100; i++) {
      assertThat(all.get(i).value())
          .isEqualTo(i % 2 == 0 ? List.of(TTL_MILLIS, 0L) : List.of(TTL_MILLIS));
    }
  }

  @Test
  void leaderStartsFewRoundsForSingleRenewalsBetweenTicks() {
    ManualNode leader = aloneAfterATick();
    var all = Stream.generate(() -> renewWithoutTick(leader, 1)).limit(6).toList();

    assertThat(all).filteredOn(RecordedResult::isDone).hasSize(KeepAlives.IMMEDIATE_ROUNDS_MAX);
    leader.tick();
    runWithoutTick(leader);
    assertThat(all).allMatch(RecordedResult::isDone);
    assertThat(renewWithoutTick(leader, 1).isDone()).isTrue();
  }

  @Test
  void leaderStartsARoundForManyLeasesAtOnce() {
    ManualNode leader = aloneAfterATick();
    for (int i = 0; i < 10; i++) {
      assertThat(renewWithoutTick(leader, KeepAlives.ROUND_LEASES_MIN).isDone()).isTrue();
    }
  }

  /** Returns the only member of a cluster, whose rounds need no messages. */
  private static ManualNode aloneAfterATick() {
    var alone = new ManualCluster(1, 3);
    ManualNode leader = alone.elect();
    lease(alone, leader, "i-1");
    leader.tick();
    return leader;
  }

  private static RecordedResult<List<Long>> renewWithoutTick(ManualNode node, int leases) {
    var result = renew(node, LongStream.range(0, leases).boxed().toArray(Long[]::new));
    runWithoutTick(node);
    return result;
  }

  private static void runWithoutTick(ManualNode node) {
    boolean hasWorked = true;
    while (hasWorked) {
      hasWorked = node.runOnce();
    }
  }

  @Test
  void forwardedRequestHasAtMostTenThousandLeases() {
    cluster.elect();
    var follower = cluster.followerNow();
    var seven = LongStream.range(0, 7_000).boxed().toArray(Long[]::new);
    var all = List.of(renew(follower, seven), renew(follower, seven), renew(follower, seven));
    cluster.runUntil(() -> all.stream().allMatch(RecordedResult::isDone));

    assertThat(cluster.forwarded)
        .extracting(request -> ((Operation.Renew) request.operation()).leaseIds().size())
        .allMatch(size -> size <= KeepAlives.FORWARDED_LEASES_MAX);
    assertThat(all).allSatisfy(result -> assertThat(result.value()).hasSize(7_000));
  }

  @Test
  void forwardedRenewalWithALostResponseIsRepeated() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    var lost = new AtomicInteger(2);
    cluster.dropsForwarded = message -> message.isAnswer() && lost.getAndDecrement() > 0;
    var result = renew(cluster.followerNow(), lease);
    cluster.runUntil(result::isDone);

    assertThat(result.value()).containsExactly(TTL_MILLIS);
    assertThat(cluster.forwarded).hasSize(3);
  }

  @Test
  void overloadedLeaderGetsNoRepeatedRequestForTheSameRenewal() {
    cluster.elect();
    cluster.forwarding = (request, response) -> response.accept(new Refused(Reason.OVERLOADED));
    var result = renew(cluster.followerNow(), 1L);
    cluster.run(Duration.ofMillis(100));

    assertThat(result.failure()).isEqualTo(Failure.OVERLOADED);
  }

  @Test
  void responseOfTheWrongSizeIsIgnored() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    cluster.forwarding = (request, response) -> response.accept(new Renewed(List.of(1L, 2L)));
    var result = renew(cluster.followerNow(), lease);
    cluster.run(Duration.ofMillis(100));
    assertThat(result.isDone()).isFalse();

    cluster.forwarding = null;
    cluster.runUntil(result::isDone);
    assertThat(result.value()).containsExactly(TTL_MILLIS);
  }

  @Test
  void renewalWaitsForTheProposedEndOfItsLease() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    runUntilTheEndIsProposed(leader);
    var result = renew(leader, lease);
    cluster.run(Duration.ofMillis(50));
    assertThat(result.isDone()).as("waits for the result of the proposal").isFalse();

    cluster.heal();
    cluster.runUntil(result::isDone);
    assertThat(result.value()).containsExactly(0L);
    assertThat(leader.has("i-1")).isFalse();
  }

  @Test
  void registrationWhoseLeaseEndsImmediatelyIsNotReportedAsSuccessful() {
    for (boolean isForwarded : List.of(false, true)) {
      var leader = cluster.elect();
      String id = isForwarded ? "i-forwarded" : "i-1";
      lease(cluster, leader, id);
      cluster.run(TTL.minusMillis(200));
      dropAppends(leader);
      long before = leader.raft().status().lastIndex();
      // The client repeats the registration, as after a lost response.
      var result = submit(isForwarded ? cluster.followerNow() : leader, register(id));
      cluster.runUntil(() -> leader.raft().status().lastIndex() == before + 2);
      cluster.heal();
      cluster.runUntil(result::isDone);

      // The first registration was executed, so the refusal of the second one must not be returned.
      assertThat(result.failure()).isEqualTo(Failure.INDETERMINATE);
      assertThat(leader.has(id)).isFalse();
    }
  }

  @Test
  void sessionReturnsTheStoredOutcomeAfterTheLeaseHasEnded() {
    var leader = cluster.elect();
    var opened = submit(leader, Requests.openSession());
    cluster.runUntil(opened::isDone);
    long session = ((Outcome.SessionOpened) opened.value()).sessionId();
    var request =
        new Request(register("i-1").command(), Optional.of(new Request.Repeat(session, 1, 1)));
    var first = submit(leader, request);
    cluster.runUntil(first::isDone);
    cluster.runUntil(() -> cluster.nodes.stream().noneMatch(node -> node.has("i-1")));

    var repeated = submit(cluster.followerNow(), request);
    cluster.run(Duration.ofMillis(500));
    assertThat(repeated.value()).isEqualTo(first.value());
  }

  @Test
  void endOfALeaseThatOnlyTheOldLeaderHasIsNotApplied() {
    var old = cluster.elect();
    long lease = lease(cluster, old, "i-1");
    runUntilTheEndIsProposed(old);
    cluster.isolate(old);
    var leader = cluster.electOtherThan(old);
    var result = renew(leader, lease);
    cluster.runUntil(result::isDone);
    assertThat(result.value()).containsExactly(TTL_MILLIS);

    cluster.heal();
    cluster.run(TTL.minusMillis(500));
    assertThat(cluster.nodes).allMatch(node -> node.has("i-1"));
  }

  @Test
  void newLeaderAnswersTheRenewalThatWaitsAtTheOldLeader() {
    var old = cluster.elect();
    long lease = lease(cluster, old, "i-1");
    runUntilTheEndIsProposed(old);
    var result = renew(old, lease);
    cluster.run(Duration.ofMillis(50));
    cluster.isolate(old);
    cluster.electOtherThan(old);
    cluster.heal();
    cluster.runUntil(result::isDone);

    assertThat(result.value()).containsExactly(TTL_MILLIS);
  }

  @Test
  void newLeaderAppliesTheEndOfALeaseBeforeItAnswers() {
    var old = cluster.elect();
    long lease = lease(cluster, old, "i-1");
    runUntilTheEndIsProposed(old);
    var successor = cluster.followerNow();
    // One follower receives the entry that ends the lease. The old leader gets no acknowledgement.
    cluster.deliverAppends(old, successor);
    long end = old.raft().status().lastIndex();
    cluster.runUntil(() -> successor.raft().status().lastIndex() == end);
    cluster.isolate(old);
    assertThat(old.has("i-1")).isTrue();
    var leader = cluster.electOtherThan(old);
    assertThat(leader).isSameAs(successor);
    var result = renew(leader, lease);
    cluster.runUntil(result::isDone);

    assertThat(result.value()).containsExactly(0L);
  }

  @Test
  void changeOfLeaderGivesEveryInstanceItsFullTtl() {
    var old = cluster.elect();
    lease(cluster, old, "i-1");
    cluster.run(TTL.minusMillis(700));
    cluster.isolate(old);
    var leader = cluster.electOtherThan(old);
    cluster.run(TTL.minusMillis(400));
    assertThat(leader.has("i-1")).isTrue();

    cluster.run(Duration.ofSeconds(1));
    assertThat(leader.has("i-1")).isFalse();
  }

  @Test
  void jumpOfTheLeadersClockByAMinuteRemovesNoInstance() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    cluster.run(Duration.ofSeconds(4));
    leader.clock.advance(Duration.ofSeconds(60));
    cluster.run(Duration.ofMillis(200));
    assertThat(cluster.nodes).allMatch(node -> node.has("i-1"));

    var result = renew(leader, lease);
    cluster.runUntil(result::isDone);
    assertThat(result.value()).containsExactly(TTL_MILLIS);
  }

  @Test
  void pauseOfTheLeaderForAMinuteRemovesNoInstance() {
    var old = cluster.elect();
    long lease = lease(cluster, old, "i-1");
    cluster.run(Duration.ofSeconds(4));
    old.isRunning = false;
    var leader = cluster.electOtherThan(old);
    for (int second = 0; second < 60; second++) {
      cluster.run(Duration.ofSeconds(1));
      var result = renew(leader, lease);
      cluster.runUntil(result::isDone);
      assertThat(result.value()).containsExactly(TTL_MILLIS);
    }
    old.isRunning = true;
    cluster.run(Duration.ofSeconds(1));

    assertThat(cluster.nodes).allMatch(node -> node.has("i-1"));
  }

  @Test
  void nothingExpiresWithoutAQuorum() {
    var leader = cluster.elect();
    lease(cluster, leader, "i-1");
    cluster.run(Duration.ofMillis(300));
    cluster.nodes.forEach(cluster::isolate);
    cluster.run(Duration.ofMinutes(3));
    assertThat(cluster.nodes).allMatch(node -> node.has("i-1"));

    cluster.heal();
    cluster.elect();
    assertThat(cluster.nodes).allMatch(node -> node.has("i-1"));
  }

  @Test
  void restartOfTheWholeClusterRemovesNoInstanceWithinItsTtl() {
    var leader = cluster.elect();
    long lease = lease(cluster, leader, "i-1");
    cluster.run(TTL.minusMillis(500));
    cluster.nodes.forEach(ManualNode::restart);
    var next = cluster.elect();
    cluster.run(TTL.minusMillis(500));
    var result = renew(next, lease);
    cluster.runUntil(result::isDone);

    assertThat(result.value()).containsExactly(TTL_MILLIS);
  }

  @Test
  void withoutAGuardOnlySilentInstancesExpireEvenIfThereAreThousands() {
    var cluster =
        new ManualCluster(
            3, 3, ReplicationLimits.DEFAULT.withGuard(GuardLimits.NEVER), RaftConfig.DEFAULT);
    var leader = cluster.elect();
    long renewed = lease(cluster, leader, "i-renewed");
    var registered = new ArrayList<RecordedResult<Outcome>>();
    for (int i = 0; i < 3_000; i++) {
      registered.add(submit(leader, register("i-" + i)));
    }
    cluster.runUntil(() -> registered.stream().allMatch(RecordedResult::isDone));
    for (int i = 0; i < 4; i++) {
      cluster.run(TTL.dividedBy(3));
      var result = renew(leader, renewed);
      cluster.runUntil(result::isDone);
    }

    assertThat(leader.store.status().instances()).isOne();
    assertThat(leader.has("i-renewed")).isTrue();
  }

  @Test
  void manyInstancesThatStopAtTheSameTimeBecomeSuspect() {
    var leader = cluster.elect();
    long renewed = lease(cluster, leader, "i-renewed");
    var registered = new ArrayList<RecordedResult<Outcome>>();
    for (int i = 0; i < 100; i++) {
      registered.add(submit(leader, register("i-" + i)));
    }
    cluster.runUntil(() -> registered.stream().allMatch(RecordedResult::isDone));
    for (int i = 0; i < 6; i++) {
      cluster.run(TTL.dividedBy(3));
      var result = renew(leader, renewed);
      cluster.runUntil(result::isDone);
    }

    cluster.runUntil(
        () -> cluster.nodes.stream().allMatch(node -> node.store.guardView().suspects() == 100));
    for (ManualNode node : cluster.nodes) {
      assertThat(node.store.status().instances()).isEqualTo(101);
      assertThat(node.store.guardView().engaged()).isOne();
    }
    assertThat(leader.registry.leasesLapsed()).isEqualTo(100);

    // The instances renew their leases with another leader.
    cluster.isolate(leader);
    var next = cluster.electOtherThan(leader);
    for (var each : registered) {
      renew(next, ((Outcome.Registered) each.value()).leaseId());
    }
    cluster.runUntil(() -> next.store.guardView().suspects() == 0);
    assertThat(next.store.guardView().engaged()).isOne();
  }

  /**
   * Runs until the leader proposes to end the lease. Its AppendEntries are lost, so that it remains
   * the leader but cannot commit the end.
   */
  private void runUntilTheEndIsProposed(ManualNode leader) {
    cluster.run(TTL.minusMillis(200));
    dropAppends(leader);
    long before = leader.raft().status().lastIndex();
    cluster.runUntil(() -> leader.raft().status().lastIndex() > before);
  }

  private void dropAppends(ManualNode leader) {
    cluster.nodes.stream()
        .filter(node -> node != leader)
        .forEach(node -> cluster.dropAppends(leader, node));
  }
}
