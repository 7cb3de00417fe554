package dev.rollcall.client.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.client.GrantedLease;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryException.Indeterminate;
import dev.rollcall.client.RegistryException.NotFound;
import dev.rollcall.client.TestClients;
import dev.rollcall.client.fake.FakeBackup;
import dev.rollcall.client.fake.FakeCluster;
import dev.rollcall.client.fake.VirtualLoop;
import dev.rollcall.client.lock.Lock;
import dev.rollcall.v1.ErrorReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sessions, leases and locks of programs that run while the registry is restored. */
class RestoredKeysTest {
  private static final Duration TTL = Duration.ofSeconds(10);

  private final VirtualLoop loop = new VirtualLoop(19);
  private final FakeCluster cluster = new FakeCluster(loop, 3);
  private final RegistryClient first = TestClients.of(loop, cluster);
  private final RegistryClient second = TestClients.of(loop, cluster);
  private final List<String> events = new ArrayList<>();

  @AfterEach
  void stop() {
    first.close();
    second.close();
    cluster.stop();
  }

  /** Gives both clients sessions with the same id, but from different histories. */
  private void restoreBetweenTwoSessions() {
    FakeBackup backup = cluster.backup();
    second.keys().put("before", Value.of("2"));
    cluster.restore(backup);
    first.keys().put("a", Value.of("1"));
    // This write has sequence number 2, which the second client's next write will have too.
    first.keys().put("a", Value.of("2"));
  }

  @Test
  void writeUsesItsOwnSession() {
    restoreBetweenTwoSessions();

    second.keys().put("b", Value.of("2"));

    assertThat(cluster.keys().all()).containsOnlyKeys("a", "b");
  }

  /** A node that does not check history ids takes the write for a retry by the first client. */
  @Test
  void ambiguousAnswerDoesNotConfirmAWrite() {
    cluster.checksHistory(false);
    restoreBetweenTwoSessions();

    assertThatThrownBy(() -> second.keys().put("b", Value.of("2")))
        .isInstanceOf(Indeterminate.class);
    second.keys().put("c", Value.of("2"));

    assertThat(cluster.keys().all()).containsOnlyKeys("a", "c");
  }

  @Test
  void retryInAnotherHistoryLeavesTheOutcomeUnknown() {
    FakeBackup backup = cluster.backup();
    second.keys().put("before", Value.of("2"));
    cluster.nodes().forEach(it -> it.fail(ErrorReason.OUTCOME_UNKNOWN, true));
    loop.schedule(
        Duration.ofSeconds(1),
        () -> {
          cluster.restore(backup);
          cluster.nodes().forEach(it -> it.fail(null, false));
        });

    assertThatThrownBy(() -> second.keys().put("b", Value.of("2")))
        .isInstanceOf(Indeterminate.class);
    assertThat(cluster.keys().all()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keysOfALeaseAreReportedAsLost(boolean nodesCheckTheHistory) {
    cluster.checksHistory(nodesCheckTheHistory);
    FakeBackup backup = cluster.backup();
    GrantedLease lease = first.leases().grant(TTL);
    var unused = first.leases().keep(lease.id(), () -> events.add("lease"));
    loop.runFor(TTL);

    cluster.restore(backup);
    long otherId = second.leases().grant(TTL).id();
    loop.runFor(Duration.ofSeconds(4));

    assertThat(lease.id()).isEqualTo(otherId);
    assertThat(events).containsExactly("lease");
    loop.runFor(TTL);
    assertThat(cluster.leases()).as("no client renews the lease of another one").isEmpty();
  }

  @Test
  void leaseOfTheOldHistoryCannotBeRevoked() {
    FakeBackup backup = cluster.backup();
    GrantedLease lease = first.leases().grant(TTL);

    cluster.restore(backup);

    assertThatThrownBy(() -> first.leases().revoke(lease.id())).isInstanceOf(NotFound.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lockIsLostImmediatelyAndTheNextClientGetsIt(boolean nodesCheckTheHistory) throws Exception {
    cluster.checksHistory(nodesCheckTheHistory);
    Lock.Held held = first.lock("report", TTL).acquire();
    held.onLost(() -> events.add("lock"));
    FakeBackup backup = cluster.backup(); // the backup has the lease and the key of the holder

    cluster.restore(backup);
    loop.runFor(Duration.ofSeconds(4));

    assertThat(held.isHeld()).isFalse();
    assertThat(events).containsExactly("lock");
    try (Lock.Held next = second.lock("report", TTL).acquire()) {
      assertThat(next.isHeld()).isTrue();
    }
  }

  /** The waiting client goes to the end of the queue, as it does whenever it loses its lease. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void waitingClientCompetesForTheLockAgain(boolean nodesCheckTheHistory) throws Exception {
    cluster.checksHistory(nodesCheckTheHistory);
    FakeBackup backup = cluster.backup();
    Lock.Held held = first.lock("report", TTL).acquire();
    loop.schedule(Duration.ofSeconds(5), () -> cluster.restore(backup));

    Lock.Held next = second.lock("report", TTL).acquire();
    loop.runFor(Duration.ofSeconds(4));

    assertThat(next.isHeld()).isTrue();
    assertThat(held.isHeld()).isFalse();
  }
}
