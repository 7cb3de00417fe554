package dev.rollcall.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rollcall.store.codec.RequestCodec;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.kv.Compare;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.KeyPut;
import dev.rollcall.v1.PutKeyRequest;
import dev.rollcall.v1.TransactRequest;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The keys and leases of feature level 6. */
class RaisedLimitsTest {
  private static final ByteString LARGE = ByteString.copyFrom(new byte[(512 << 10) + 1]);

  private final StoreUnderTest registry = new StoreUnderTest();

  @Test
  void commandsBeyondTheFirstLimitsNeedTheLevel() {
    var compare = new Compare("k", Compare.Result.EQUAL, new Compare.Target.Value(LARGE));
    var commands =
        List.of(
            new Command.PutKey("", "k", LARGE, 0, OptionalLong.empty()),
            new Command.Transact("", List.of(compare), List.of(), List.of()),
            new Command.Transact(
                "", List.of(), List.of(), List.of(new KeyOperation.Put("k", LARGE, 0))),
            puts("k", 129, 0),
            new Command.GrantLease("", 86_400_001),
            new Command.GrantLease("", 5_000, 77),
            new Command.AnnounceCompaction(1));
    registry.apply(new Command.RaiseFeatureLevel(5));
    assertThat(commands)
        .allSatisfy(it ->
            assertThat(registry.apply(it)).isEqualTo(new Outcome.FeatureLevelTooLow(0, 6, 5)));
    raise();
    assertThat(commands)
        .allSatisfy(it -> assertThat(registry.apply(it)).isNotInstanceOf(Outcome.Refused.class));
  }

  @Test
  void requestsOfTheOwnProtocolKeepTheirLimits() {
    var put = PutKeyRequest.newBuilder().setKey("k").setValue(LARGE).build();
    var transact =
        TransactRequest.newBuilder()
            .addFailure(
                dev.rollcall.v1.KeyOperation.newBuilder()
                    .setPut(KeyPut.newBuilder().setKey("k").setValue(LARGE)))
            .build();
    var grant = GrantLeaseRequest.newBuilder().setTtlMillis(86_400_001).build();

    assertThatThrownBy(() -> RequestCodec.fromMessage(put)).hasMessageContaining("524288");
    assertThatThrownBy(() -> RequestCodec.fromMessage(transact)).hasMessageContaining("524288");
    assertThatThrownBy(() -> RequestCodec.fromMessage(grant)).hasMessageContaining("24 h");
  }

  @Test
  void leaseAndDeletionHaveAtMostTwentyThousandKeys() {
    raise();
    registry.apply(new Command.GrantLease("", 5_000));
    registry.apply(puts("a", 10_000, 1));
    assertThat(registry.apply(puts("b", 10_000, 1))).isInstanceOf(Outcome.Transacted.class);
    assertThat(registry.apply(puts("c", 1, 1))).isInstanceOf(Outcome.LeaseKeysFull.class);

    registry.apply(puts("c", 1, 0));
    var all = new Command.DeleteKeys("", "", true, OptionalLong.empty());
    assertThat(registry.apply(all)).isInstanceOf(Outcome.TooManyKeys.class);
    registry.apply(new Command.DeleteKeys("", "c", true, OptionalLong.empty()));
    assertThat(registry.apply(all)).isEqualTo(new Outcome.KeysDeleted(5, 20_000));
  }

  @Test
  void assignedIdsAvoidChosenOnes() {
    raise();
    long firstAssigned = (1L << 48) + 1;
    assertThat(grant(1)).isEqualTo(1);
    assertThat(grant(firstAssigned)).isEqualTo(firstAssigned);
    assertThat(registry.apply(new Command.GrantLease("other", 5_000, 1)))
        .isEqualTo(new Outcome.LeaseExists(0, 1));
    registry.apply(new Command.RevokeLease(1));
    registry.reopen();

    assertThat(grant(0)).isEqualTo(firstAssigned + 1);
    assertThat(grant(1)).isEqualTo(1);
    assertThat(registry.store.ttlMillis(firstAssigned)).hasValue(Lease.TTL_MILLIS_MAX);
  }

  @Test
  void recoveryKeepsAChosenId() {
    raise();
    grant(Long.MAX_VALUE);
    registry.store.markLaterEntriesUncertain();
    grant(0);
    registry.store.flush();
    HistoryStart.at(4_000_000_000_000L).beginIn(registry.rows);
    registry.reopen();

    assertThat(registry.store.ttlMillis(Long.MAX_VALUE)).isPresent();
  }

  @Test
  void recoveryMovesTheKeysAndInstancesOfAChosenIdAmongUncommittedOnes() {
    raise();
    long chosen = grant((1L << 48) + 1);
    registry.apply(puts("k", 1, chosen));
    registry.registerUnder(chosen, Instances.instance("pay/a", 1));
    registry.store.markLaterEntriesUncertain();
    grant(0);
    registry.store.flush();
    HistoryStart.at(4_000_000_000_000L).beginIn(registry.rows);
    registry.reopen();

    long moved = registry.store.key("default", "k0").orElseThrow().leaseId();
    assertThat(registry.store.leases().find(moved).orElseThrow().instances()).hasSize(1);
  }

  @Test
  void transactionReplacesAtMostSixteenMebibytes() {
    raise();
    for (int i = 0; i < 32; i++) {
      registry.apply(new Command.PutKey("", "k" + i, LARGE, 0, OptionalLong.empty()));
    }

    assertThat(registry.apply(puts("k", 32, 0))).isInstanceOf(Outcome.TooManyKeys.class);
    assertThat(registry.apply(puts("k", 31, 0))).isInstanceOf(Outcome.Transacted.class);
  }

  @Test
  void announcedCompactionOutlivesARestart() {
    raise();
    assertThat(registry.apply(new Command.AnnounceCompaction(5)))
        .isEqualTo(new Outcome.CompactionAnnounced(0, true));
    registry.reopen();
    assertThat(registry.apply(new Command.AnnounceCompaction(5)))
        .isEqualTo(new Outcome.CompactionAnnounced(0, false));
  }

  private void raise() {
    registry.apply(new Command.RaiseFeatureLevel(Features.HOSTS_LEVEL));
  }

  private long grant(long chosenId) {
    var grant = new Command.GrantLease("", Lease.TTL_MILLIS_MAX, chosenId);
    return ((Outcome.LeaseGranted) registry.apply(grant)).leaseId();
  }

  private static Command puts(String prefix, int keys, long leaseId) {
    var puts =
        IntStream.range(0, keys)
            .<KeyOperation>mapToObj(
                i -> new KeyOperation.Put(prefix + i, ByteString.EMPTY, leaseId));
    return new Command.Transact("", List.of(), puts.toList(), List.of());
  }
}
