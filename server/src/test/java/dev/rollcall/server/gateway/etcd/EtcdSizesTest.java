package dev.rollcall.server.gateway.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.rollcall.server.gateway.etcd.EtcdNode.putOf;
import static dev.rollcall.server.gateway.etcd.EtcdNode.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.RangeKeysRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values, responses, deletions and leases of the sizes that etcd allows. */
class EtcdSizesTest {
  private static final String LARGE = "x".repeat(1_500_000);
  private static final String TOO_LARGE = "INVALID_ARGUMENT: etcdserver: request is too large";

  @TempDir private Path directory;

  private EtcdNode node;

  @BeforeEach
  void start() {
    node = new EtcdNode(TestNode.single(directory.resolve("new")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void largeValueIsReturnedByPutsWatchesAndPagesOfTheOwnProtocol() {
    long first = node.put("k", LARGE);
    assertThat(node.keys.put(putOf("k", LARGE).setPrevKv(true).build()).getPrevKv().getValue())
        .hasSize(LARGE.length());
    node.put("l", "");

    var watches = node.watches();
    var create =
        WatchCreateRequest.newBuilder()
            .setKey(copyFromUtf8("k"))
            .setStartRevision(first + 1)
            .setPrevKv(true);
    watches.send(WatchRequest.newBuilder().setCreateRequest(create).build());
    assertThat(watches.next().getCreated()).isTrue();
    assertThat(watches.next().getEvents(0).getPrevKv().getValue().size()).isEqualTo(LARGE.length());

    var page =
        KeysGrpc.newBlockingStub(node.client.channel())
            .rangeKeys(RangeKeysRequest.newBuilder().setNamespace("etcd").build());
    assertThat(page.getKeysCount()).isEqualTo(1);
    assertThat(page.getNextPageToken()).isNotEmpty();
  }

  @Test
  void everyRefusalForSizeHasTheTextOfEtcd() throws Exception {
    assertThatThrownBy(() -> node.put("k", LARGE + "x".repeat(100_000))).hasMessage(TOO_LARGE);
    assertThat(node.post("kv/put", "", "{\"value\":\"" + LARGE + LARGE + "\"}").body())
        .contains("etcdserver: request is too large");
  }

  @Test
  void largeRangeIsReadWholeInPagesAsAStreamAndAsJson() throws Exception {
    IntStream.range(10, 24).forEach(i -> node.put("k" + i, LARGE));
    RangeResponse whole = node.keys.range(range("k", "l").build());
    assertThat(whole.getKvsCount()).isEqualTo(14);

    RangeResponse page = node.keys.range(range("k", "l").setLimit(100).build());
    assertThat(page.getKvsCount()).isBetween(1, 13);
    assertThat(page.getMore()).isTrue();

    var parts =
        ClientCalls.blockingServerStreamingCall(
            node.client.channel(),
            RangeStream.METHOD,
            CallOptions.DEFAULT,
            range("k", "l").build());
    var merged = RangeResponse.newBuilder();
    while (parts.hasNext()) {
      assertThat(merged.hasHeader()).as("only the last part has a header").isFalse();
      merged.mergeFrom(parts.next().getValue());
    }
    assertThat(merged.build().equals(whole)).isTrue();

    String json = node.post("kv/range", "", "{\"key\":\"aw==\",\"range_end\":\"bA==\"}").body();
    assertThat(JsonParser.parseString(json).getAsJsonObject().getAsJsonArray("kvs").size())
        .isEqualTo(14);
  }

  @Test
  void prefixBeyondTheLimitOfOneCommandIsDeletedInSteps() {
    IntStream.range(10, 24).forEach(i -> node.put("k" + i, LARGE));
    node.put("l", "");

    assertThat(node.keys.deleteRange(prefixK()).getDeleted()).isEqualTo(14);
    assertThat(node.keys.range(range("a", "z").build()).getCount()).isEqualTo(1);
  }

  @Test
  void manyKeysShareALeaseAndAreDeletedInATransaction() {
    long lease =
        LeaseGrpc.newBlockingStub(node.client.channel())
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
            .getID();
    fill(node, lease);

    var delete =
        TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestDeleteRange(prefixK()));
    assertThat(node.keys.txn(delete.build()).getResponses(0).getResponseDeleteRange().getDeleted())
        .isEqualTo(1_500);
  }

  @Test
  void leaseHasTheChosenIdAndALongTtl() {
    var leases = LeaseGrpc.newBlockingStub(node.client.channel());
    var grant = LeaseGrantRequest.newBuilder().setID(77).setTTL(9_000_000_000L).build();

    var granted = leases.leaseGrant(grant);
    assertThat(List.of(granted.getID(), granted.getTTL())).containsExactly(77L, 9_000_000_000L);
    assertThatThrownBy(() -> leases.leaseGrant(grant))
        .hasMessage("FAILED_PRECONDITION: etcdserver: lease already exists");
    assertThatThrownBy(() -> leases.leaseGrant(grant.toBuilder().setTTL(9_000_000_001L).build()))
        .hasMessage("OUT_OF_RANGE: etcdserver: too large lease TTL");
  }

  @Test
  void secondCompactionOfARevisionIsRefused() {
    var compact = CompactionRequest.newBuilder().setRevision(node.put("k", "")).build();
    node.keys.compact(compact);
    assertThatThrownBy(() -> node.keys.compact(compact)).hasMessageEndingWith("has been compacted");
  }

  @Test
  void statusHasTheSizeOfTheState() {
    var status =
        MaintenanceGrpc.newBlockingStub(node.client.channel())
            .status(StatusRequest.getDefaultInstance());
    assertThat(status.getDbSizeInUse()).isEqualTo(status.getDbSize()).isGreaterThan(1);
  }

  @Test
  void upgradedClusterKeepsItsLimitsUntilItsLevelIsRaised() {
    try (var upgraded = new EtcdNode(TestNode.atLevel(directory.resolve("old"), 1))) {
      assertThatThrownBy(() -> upgraded.put("k", LARGE)).hasMessage(TOO_LARGE);
      upgraded.put("same", "1");
      long last = upgraded.put("other", "1");
      assertThat(upgraded.put("same", "1")).isEqualTo(last);
      var compact = CompactionRequest.newBuilder().setRevision(last).build();
      assertThat(upgraded.keys.compact(compact).getHeader().getRevision()).isEqualTo(last);

      fill(upgraded, 0);
      assertThat(upgraded.keys.deleteRange(prefixK()).getDeleted()).isEqualTo(1_500);
    }
  }

  private static DeleteRangeRequest prefixK() {
    return DeleteRangeRequest.newBuilder()
        .setKey(copyFromUtf8("k"))
        .setRangeEnd(copyFromUtf8("l"))
        .build();
  }

  /** Puts 1,500 keys, and asks for their previous values. */
  private static void fill(EtcdNode node, long lease) {
    for (int first = 0; first < 1_500; first += 100) {
      var puts = TxnRequest.newBuilder();
      for (int i = first; i < first + 100; i++) {
        puts.addSuccess(
            RequestOp.newBuilder()
                .setRequestPut(putOf("k" + i, "").setLease(lease).setPrevKv(true)));
      }
      node.keys.txn(puts.build());
    }
  }
}
