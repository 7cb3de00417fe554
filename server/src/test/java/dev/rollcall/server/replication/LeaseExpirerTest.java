package dev.rollcall.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.store.lease.LeaseTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LeaseExpirerTest {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);
  private static final long TERM = 7;

  private final ManualClock clock = new ManualClock();
  private final LeaseTable leases = new LeaseTable();
  private final List<Proposed> proposed = new ArrayList<>();
  private final LeaseExpirer expirer =
      LeaseExpirer.unguarded(
          leases,
          (term, ids, whenDone) -> proposed.add(new Proposed(term, ids, whenDone)),
          clock,
          /* batchesMax= */ 2);

  private record Proposed(long term, List<Long> ids, Runnable whenDone) {}

  @Test
  void endOfASilentLeaseIsProposedAfterItsTtl() {
    addLease(1, 5_000);
    lead();

    confirmFor(Duration.ofSeconds(5));
    assertThat(proposed).isEmpty();

    confirmFor(Duration.ofMillis(200));
    assertThat(proposed).extracting(Proposed::ids).containsExactly(List.of(1L));
    assertThat(proposed).extracting(Proposed::term).containsExactly(TERM);
  }

  @Test
  void proposedLeaseIsNotProposedAgainWhileItsOutcomeIsUnknown() {
    addLease(1, 1_000);
    lead();
    confirmFor(Duration.ofSeconds(10));

    assertThat(proposed).hasSize(1);
  }

  @Test
  void leasesOfLargeHostsEndInSeveralCommands() {
    expirer.countCatalog(leaseId -> LeaseExpirer.BATCH_KEY_BYTES_MAX);
    addLease(1, 1_000);
    addLease(2, 1_000);
    lead();
    confirmFor(Duration.ofSeconds(2));

    assertThat(proposed)
        .extracting(Proposed::ids)
        .containsExactlyInAnyOrder(List.of(1L), List.of(2L));
  }

  @Test
  void endOfARenewedLeaseIsNotProposed() {
    addLease(1, 1_000);
    lead();
    for (int i = 0; i < 100; i++) {
      confirmFor(Duration.ofMillis(900));
      assertThat(renew(1).ttlMillis).containsExactly(1_000L);
    }
    assertThat(proposed).isEmpty();

    confirmFor(Duration.ofMillis(1_200));
    assertThat(proposed).hasSize(1);
  }

  @Test
  void newLeaderGivesEveryLeaseItsFullTtl() {
    addLease(1, 5_000);
    lead();
    confirmFor(Duration.ofMillis(4_900));
    expirer.leadershipEnded();
    expirer.leadershipStarted(TERM + 2);

    confirmFor(Duration.ofSeconds(5));
    assertThat(proposed).isEmpty();

    confirmFor(Duration.ofMillis(200));
    assertThat(proposed).extracting(Proposed::term).containsExactly(TERM + 2);
  }

  @Test
  void ttlBeginsWhenAStartingLeaderAcceptsClients() {
    expirer.setAcceptsClients(false);
    addLease(1, 5_000);
    lead();
    confirmFor(Duration.ofSeconds(20));
    expirer.setAcceptsClients(true);

    confirmFor(Duration.ofMillis(4_800));
    assertThat(proposed).isEmpty();

    confirmFor(Duration.ofMillis(400));
    assertThat(proposed).hasSize(1);
  }

  @Test
  void newLeaseGetsItsFullTtl() {
    lead();
    confirmFor(Duration.ofMillis(950));
    clock.advance(Duration.ofMillis(90));
    addLease(1, 1_000);
    expirer.applied(List.of(1L), List.of());

    confirmFor(Duration.ofSeconds(1));
    assertThat(proposed).isEmpty();

    confirmFor(Duration.ofMillis(200));
    assertThat(proposed).hasSize(1);
  }

  @Test
  void leaseThatBeginsAndEndsInOneRangeIsIgnored() {
    lead();
    expirer.applied(List.of(1L), List.of(1L));

    assertThat(expirer.size()).isZero();
  }

  @Test
  void pauseOfTheLeaderRemovesNoInstance() {
    addLease(1, 1_000);
    lead();
    confirmFor(Duration.ofMillis(700));
    clock.advance(Duration.ofSeconds(60));
    expirer.leadershipConfirmed();

    assertThat(proposed).isEmpty();
    assertThat(renew(1).ttlMillis).containsExactly(1_000L);
  }

  @Test
  void nothingExpiresWithoutConfirmation() {
    addLease(1, 1_000);
    lead();
    clock.advance(Duration.ofHours(1));
    renew(2);

    assertThat(proposed).isEmpty();
  }

  @Test
  void followerExpiresAndRenewsNothing() {
    addLease(1, 1_000);
    expirer.applied(List.of(1L), List.of());
    expirer.leadershipConfirmed();
    clock.advance(Duration.ofHours(1));
    expirer.leadershipConfirmed();

    assertThat(proposed).isEmpty();
    assertThat(renew(1).notLeading).isEqualTo(1);
  }

  @Test
  void renewalOfAMissingLeaseReturnsZero() {
    addLease(1, 1_000);
    lead();

    assertThat(renew(2, 1, 3).ttlMillis).containsExactly(0L, 1_000L, 0L);
    assertThat(renew().ttlMillis).isEmpty();
  }

  @Test
  void renewalOfAnExpiringLeaseWaitsForItsEnd() {
    addLease(1, 1_000);
    addLease(2, 60_000);
    lead();
    confirmFor(Duration.ofMillis(1_200));
    var renewal = renew(1, 2);
    confirmFor(Duration.ofSeconds(5));
    assertThat(renewal.isDone()).isFalse();

    leases.remove(1);
    expirer.applied(List.of(), List.of(1L));
    proposed.getFirst().whenDone.run();

    assertThat(renewal.ttlMillis).containsExactly(0L, 60_000L);
    assertThat(expirer.size()).isOne();
  }

  @Test
  void renewalOfAnExpiringLeaseSucceedsWhenItsEndIsNotApplied() {
    addLease(1, 1_000);
    lead();
    confirmFor(Duration.ofMillis(1_200));
    var first = renew(1);
    var second = renew(1);
    proposed.getFirst().whenDone.run();

    assertThat(first.ttlMillis).containsExactly(1_000L);
    assertThat(second.ttlMillis).containsExactly(1_000L);
    confirmFor(Duration.ofSeconds(1));
    assertThat(proposed).hasSize(1);
    confirmFor(Duration.ofMillis(200));
    assertThat(proposed).hasSize(2);
  }

  @Test
  void leaseWhoseEndWasRefusedIsProposedAgainAtTheNextConfirmation() {
    addLease(1, 1_000);
    lead();
    confirmFor(Duration.ofMillis(1_200));
    proposed.getFirst().whenDone.run();
    assertThat(proposed).hasSize(1);

    expirer.leadershipConfirmed();
    assertThat(proposed).extracting(Proposed::ids).containsExactly(List.of(1L), List.of(1L));
  }

  @Test
  void waitingRenewalsFailWhenLeadershipEnds() {
    addLease(1, 1_000);
    addLease(2, 1_000);
    lead();
    confirmFor(Duration.ofMillis(1_200));
    var renewal = renew(1, 2);
    expirer.leadershipEnded();

    assertThat(renewal.notLeading).isEqualTo(1);
    assertThat(renewal.ttlMillis).isNull();
  }

  @Test
  void resultOfAProposalOfAnEarlierTermIsIgnored() {
    addLease(1, 1_000);
    lead();
    confirmFor(Duration.ofMillis(1_200));
    expirer.leadershipEnded();
    expirer.leadershipStarted(TERM + 1);
    proposed.getFirst().whenDone.run();
    confirmFor(Duration.ofSeconds(1));

    assertThat(proposed).hasSize(1);
  }

  @Test
  void lapsedLeaseThatIsNotProposedYetCanBeRenewed() {
    LongStream.rangeClosed(1, 1_500).forEach(id -> addLease(id, 1_000));
    lead();
    confirmFor(Duration.ofMillis(1_200));
    // Two batches of 500 leases are in progress. The other 500 leases have lapsed, but wait.
    assertThat(proposed).hasSize(2);
    assertThat(renew(1_500).ttlMillis).containsExactly(1_000L);

    applyAndComplete(proposed.get(0));
    assertThat(proposed).hasSize(3);
    assertThat(proposed.get(2).ids).hasSize(499).doesNotContain(1_500L);
  }

  @Test
  void commandEndsAtMostFiveHundredLeases() {
    LongStream.rangeClosed(1, 1_100).forEach(id -> addLease(id, 1_000));
    lead();
    confirmFor(Duration.ofMillis(1_200));
    applyAndComplete(proposed.get(0));

    assertThat(proposed).extracting(batch -> batch.ids.size()).containsExactly(500, 500, 100);
  }

  @Test
  void commandEndsFewLeasesIfTheyHaveManyInstances() {
    LongStream.rangeClosed(1, 5).forEach(id -> addLease(id, 1_000, 600));
    lead();
    confirmFor(Duration.ofMillis(1_200));

    assertThat(proposed)
        .extracting(Proposed::ids)
        .containsExactly(List.of(1L, 2L), List.of(3L, 4L));
  }

  @Test
  void commandEndsFewLeasesIfTheyHaveManyOrLargeKeys() {
    LongStream.rangeClosed(1, 5).forEach(id -> addLease(id, 1_000));
    for (int i = 0; i < 600; i++) {
      giveKey(1, "a" + i, ByteString.EMPTY);
      giveKey(2, "b" + i, ByteString.EMPTY);
    }
    for (int i = 0; i < 8; i++) {
      giveKey(3, "c" + i, ByteString.copyFrom(new byte[512 << 10]));
    }
    lead();
    confirmFor(Duration.ofMillis(1_200));
    applyAndComplete(proposed.getFirst());

    assertThat(proposed)
        .extracting(Proposed::ids)
        .containsExactly(List.of(1L, 2L), List.of(3L), List.of(4L, 5L));
  }

  private void giveKey(long leaseId, String key, ByteString value) {
    leases.attach(new KeyEntry("default", key, value, 1, 1, 1, leaseId));
  }

  @Test
  void leaseThatEndsBeforeItIsProposedIsNotProposed() {
    LongStream.rangeClosed(1, 1_001).forEach(id -> addLease(id, 1_000));
    lead();
    confirmFor(Duration.ofMillis(1_200));
    expirer.applied(List.of(), List.of(1_001L));
    applyAndComplete(proposed.get(0));
    applyAndComplete(proposed.get(1));

    assertThat(proposed).hasSize(2);
    assertThat(renew(1_001).ttlMillis).containsExactly(0L);
  }

  @Test
  void registrationRenewsTheLeaseThatItReturns() {
    addLease(1, 1_000);
    lead();
    confirmFor(Duration.ofMillis(900));
    expirer.reportedAlive(1);
    confirmFor(Duration.ofSeconds(1));

    assertThat(proposed).isEmpty();
  }

  @Test
  void leaseMayHaveEndedAfterACommandWhileItsEndIsProposed() {
    addLease(1, 1_000);
    addLease(2, 60_000);
    lead();
    assertThat(expirer.mayHaveEnded(1)).isFalse();
    confirmFor(Duration.ofMillis(1_200));
    assertThat(expirer.mayHaveEnded(1)).isTrue();

    applyAndComplete(proposed.get(0));
    assertThat(expirer.mayHaveEnded(1))
        .as("the end may be in the same range as the command")
        .isTrue();
    assertThat(expirer.mayHaveEnded(2)).isFalse();

    expirer.applied(List.of(), List.of());
    assertThat(expirer.mayHaveEnded(1)).as("a session may return a stored outcome").isFalse();
  }

  @Test
  void endProposedInAnEarlierTermMayBeAppliedUntilTheNextLeadership() {
    addLease(1, 1_000);
    addLease(2, 60_000);
    lead();
    confirmFor(Duration.ofMillis(1_200));
    expirer.leadershipEnded();
    expirer.applied(List.of(), List.of());
    assertThat(expirer.mayHaveEnded(1)).isTrue();
    assertThat(expirer.mayHaveEnded(2)).isFalse();

    expirer.leadershipStarted(TERM + 1);
    assertThat(expirer.mayHaveEnded(1)).isFalse();
  }

  @Test
  void hundredThousandLeasesAreRenewedWithoutAScan() {
    int count = 100_000;
    LongStream.rangeClosed(1, count).forEach(id -> addLease(id, 10_000));
    lead();
    long[] all = LongStream.rangeClosed(1, count).toArray();
    for (int second = 0; second < 60; second++) {
      confirmFor(Duration.ofSeconds(1));
      if (second % 3 == 0) {
        expirer.renew(Requests.RECEIVING_NODE, all, new RecordedRenewal());
      }
    }

    assertThat(proposed).isEmpty();
    assertThat(expirer.size()).isEqualTo(count);
  }

  private void lead() {
    expirer.leadershipStarted(TERM);
  }

  private void confirmFor(Duration time) {
    for (long passed = 0; passed < time.toNanos(); passed += HEARTBEAT.toNanos()) {
      clock.advance(Duration.ofNanos(Math.min(HEARTBEAT.toNanos(), time.toNanos() - passed)));
      expirer.leadershipConfirmed();
    }
  }

  private void applyAndComplete(Proposed batch) {
    batch.ids.forEach(leases::remove);
    expirer.applied(List.of(), batch.ids);
    batch.whenDone.run();
  }

  private RecordedRenewal renew(long... ids) {
    var renewal = new RecordedRenewal();
    expirer.renew(Requests.RECEIVING_NODE, ids, renewal);
    return renewal;
  }

  private void addLease(long id, long ttlMillis) {
    addLease(id, ttlMillis, 1);
  }

  private void addLease(long id, long ttlMillis, int instances) {
    var service = new ServiceKey("shop", "cart");
    leases.put(
        new Lease(
            id,
            ttlMillis,
            "shop",
            true,
            IntStream.range(0, instances)
                .mapToObj(i -> new InstanceKey(service, "i-" + id + "-" + i))
                .toList()));
  }
}
