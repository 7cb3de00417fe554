package dev.rollcall.server.gateway.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.rollcall.server.HttpNode;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.TestClient;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.PutKeyRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.Compare.CompareResult;
import io.etcd.jetcd.api.Compare.CompareTarget;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests etcd's API over gRPC and as JSON. {@code bin/drill etcd-check} tests it with etcd's
 * clients.
 */
class EtcdTest {
  @TempDir private Path directory;

  private RegistryServer server;
  private TestClient client;
  private KVGrpc.KVBlockingStub keys;

  @BeforeEach
  void start() {
    server = TestNode.single(directory);
    client = new TestClient(server.clientAddress());
    keys = KVGrpc.newBlockingStub(client.channel());
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private PutResponse put(String key, String value) {
    return keys.put(put(key, value, 0));
  }

  private static PutRequest put(String key, String value, long lease) {
    return PutRequest.newBuilder()
        .setKey(copyFromUtf8(key))
        .setValue(copyFromUtf8(value))
        .setLease(lease)
        .build();
  }

  private static RangeRequest.Builder range(String key, String end) {
    return RangeRequest.newBuilder().setKey(copyFromUtf8(key)).setRangeEnd(copyFromUtf8(end));
  }

  private List<String> values(RangeRequest.Builder request) {
    return keys.range(request.build()).getKvsList().stream()
        .map(KeyValue::getValue)
        .map(ByteString::toStringUtf8)
        .toList();
  }

  @Test
  void keysAreReadInRangesAndPages() {
    assertThat(keys.range(range("a", "").build()).getHeader().getRevision()).isEqualTo(1);
    for (String key : List.of("a/1", "a/2", "a/3", "b")) {
      put(key, key);
    }
    assertThat(values(range("a/", "a0"))).containsExactly("a/1", "a/2", "a/3");
    assertThat(values(range("a/2", "\0"))).containsExactly("a/2", "a/3", "b");
    assertThat(values(range("a/1\0", "b").setLimit(1))).containsExactly("a/2"); // the next page
    assertThat(keys.range(range("\0", "\0").setLimit(2).build()).getMore()).isTrue();
    assertThat(keys.range(range("\0", "\0").setCountOnly(true).build()).getCount()).isEqualTo(4);
    assertThat(values(range("\0", "\0").setMinModRevision(4))).containsExactly("a/3", "b");
  }

  @Test
  void putOfTheCurrentValueCreatesARevisionOnlyWithEtcdsApi() {

    long first = put("k", "v").getHeader().getRevision();
    assertThat(put("k", "v").getHeader().getRevision()).isEqualTo(first + 1);
    var repeatedPut = RequestOp.newBuilder().setRequestPut(put("k", "v", 0));
    keys.txn(TxnRequest.newBuilder().addSuccess(repeatedPut).build());
    var rollcallPut = PutKeyRequest.newBuilder().setNamespace("etcd").setKey("k");
    KeysGrpc.newBlockingStub(client.channel())
        .putKey(rollcallPut.setValue(copyFromUtf8("v")).build());

    var found = keys.range(range("k", "").build());
    assertThat(found.getKvs(0).getVersion()).isEqualTo(3);
    assertThat(found.getHeader().getRevision()).isEqualTo(first + 2);
  }

  @Test
  void oldRevisionIsReadFromTheChangeLog() {
    put("k", "1");
    long first = put("other", "x").getHeader().getRevision();
    put("k", "2");
    keys.deleteRange(DeleteRangeRequest.newBuilder().setKey(copyFromUtf8("other")).build());
    put("new", "3");
    assertThat(values(range("\0", "\0").setRevision(first))).containsExactly("1", "x");
    assertThat(values(range("\0", "\0"))).containsExactly("2", "3");
    assertThatThrownBy(() -> values(range("k", "").setRevision(1_000)))
        .hasMessage("OUT_OF_RANGE: etcdserver: mvcc: required revision is a future revision");
  }

  private static TxnRequest.Builder ifMissing(String key) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(copyFromUtf8(key))
                .setTarget(CompareTarget.CREATE)
                .setResult(CompareResult.EQUAL));
  }

  /**
   * Patroni sends such transactions. The inner one is executed if the comparison of the outer one
   * is false.
   */
  @Test
  void transactionMayContainAnotherTransaction() {
    var inner =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(copyFromUtf8("leader"))
                    .setTarget(CompareTarget.VALUE)
                    .setValue(copyFromUtf8("me")))
            .addSuccess(RequestOp.newBuilder().setRequestPut(put("leader", "me again", 0)))
            .addFailure(RequestOp.newBuilder().setRequestRange(range("leader", "")));
    var outer =
        ifMissing("leader")
            .addSuccess(RequestOp.newBuilder().setRequestPut(put("leader", "me", 0)))
            .addFailure(RequestOp.newBuilder().setRequestTxn(inner))
            .build();

    assertThat(keys.txn(outer).getSucceeded()).isTrue();
    TxnResponse second = keys.txn(outer);
    assertThat(second.getSucceeded()).isFalse();
    assertThat(second.getResponses(0).getResponseTxn().getSucceeded()).isTrue();
    TxnResponse third = keys.txn(outer);
    var found = third.getResponses(0).getResponseTxn().getResponses(0).getResponseRange();
    assertThat(found.getKvs(0).getValue().toStringUtf8()).isEqualTo("me again");
  }

  @Test
  void rangeWithEqualBoundsIsEmpty() {
    put("a", "1");
    put("ab", "2");
    var empty =
        DeleteRangeRequest.newBuilder().setKey(copyFromUtf8("a")).setRangeEnd(copyFromUtf8("a"));
    assertThat(keys.deleteRange(empty.build()).getDeleted()).isZero();
    assertThat(values(range("a", "a"))).isEmpty();
    assertThat(values(range("a", "b"))).hasSize(2);
  }

  /**
   * The generated code has no comparison of leases: in etcd's .proto files it has target 4 and
   * field 8.
   */
  @Test
  void transactionMayCompareALease() {
    put("k", "1");
    var otherLease =
        Compare.newBuilder()
            .setKey(copyFromUtf8("k"))
            .setTargetValue(4)
            .setUnknownFields(
                UnknownFieldSet.newBuilder()
                    .addField(8, UnknownFieldSet.Field.newBuilder().addVarint(7).build())
                    .build());
    assertThat(keys.txn(TxnRequest.newBuilder().addCompare(otherLease).build()).getSucceeded())
        .isFalse();
    var noLease = otherLease.setUnknownFields(UnknownFieldSet.getDefaultInstance());
    assertThat(keys.txn(TxnRequest.newBuilder().addCompare(noLease).build()).getSucceeded())
        .isTrue();
  }

  @Test
  void transactionCannotReadTooManyKeys() {
    IntStream.range(0, 1_000).forEach(i -> put("k" + i, ""));
    var all = RequestOp.newBuilder().setRequestRange(range("\0", "\0").setCountOnly(true));
    var many = TxnRequest.newBuilder();
    IntStream.range(0, 100).forEach(i -> many.addSuccess(all));
    assertThatThrownBy(() -> keys.txn(many.build()))
        .hasMessageContaining("can read at most 100000 keys");
    assertThat(keys.txn(many.removeSuccess(0).build()).getResponsesCount()).isEqualTo(99);
  }

  /** Clients repeat a transaction if the key has changed since they read it. */
  @Test
  void concurrentIncrementsAreNotLost() {
    put("count", "0");
    var increments =
        IntStream.range(0, 8)
            .mapToObj(each -> CompletableFuture.runAsync(() -> increment(10)))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(increments).join();
    assertThat(values(range("count", ""))).containsExactly("80");
  }

  private void increment(int times) {
    for (int done = 0; done < times; ) {
      KeyValue now = keys.range(range("count", "").build()).getKvs(0);
      String next = "" + (Integer.parseInt(now.getValue().toStringUtf8()) + 1);
      var unchanged =
          Compare.newBuilder()
              .setKey(now.getKey())
              .setTarget(CompareTarget.MOD)
              .setModRevision(now.getModRevision());
      var request =
          TxnRequest.newBuilder()
              .addCompare(unchanged)
              .addSuccess(RequestOp.newBuilder().setRequestPut(put("count", next, 0)));
      done += keys.txn(request.build()).getSucceeded() ? 1 : 0;
    }
  }

  @Test
  void keysAreDeletedWithTheirLease() {
    var leases = LeaseGrpc.newBlockingStub(client.channel());
    long lease = leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build()).getID();
    var unused = keys.put(put("held", "x", lease));
    var timeToLive = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
    assertThat(leases.leaseTimeToLive(timeToLive).getKeysList())
        .containsExactly(copyFromUtf8("held"));
    var revoked = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    assertThat(revoked.getHeader().getRevision()).isEqualTo(3);
    assertThat(values(range("held", ""))).isEmpty();
    assertThatThrownBy(() -> keys.put(put("held", "x", lease)))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessage("NOT_FOUND: etcdserver: requested lease not found");
  }

  @Test
  void watchCanStartAtAnOldRevisionAndReturnPreviousValues() throws Exception {
    long first = put("w/1", "a").getHeader().getRevision();
    put("x", "elsewhere");
    put("w/1", "b");
    var responses = new LinkedBlockingQueue<WatchResponse>();
    StreamObserver<WatchRequest> requests =
        WatchGrpc.newStub(client.channel()).watch(new ResponseCollector(responses));
    requests.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(copyFromUtf8("w/"))
                    .setRangeEnd(copyFromUtf8("w0"))
                    .setStartRevision(first)
                    .setPrevKv(true))
            .build());
    assertThat(responses.poll(20, TimeUnit.SECONDS).getCreated()).isTrue();
    List<Event> events = List.copyOf(responses.poll(20, TimeUnit.SECONDS).getEventsList());
    assertThat(events).hasSize(2);
    assertThat(events.get(0).getKv().getModRevision()).isEqualTo(first);
    assertThat(events.get(1).getPrevKv().getValue().toStringUtf8()).isEqualTo("a");
    var unused =
        keys.deleteRange(DeleteRangeRequest.newBuilder().setKey(copyFromUtf8("w/1")).build());
    Event deleted = responses.poll(20, TimeUnit.SECONDS).getEvents(0);
    assertThat(deleted.getType()).isEqualTo(Event.EventType.DELETE);
    assertThat(deleted.getKv().getModRevision()).isEqualTo(first + 3);
    requests.onCompleted();
  }

  /** Collects the responses of a watch, in order. */
  private record ResponseCollector(LinkedBlockingQueue<WatchResponse> responses)
      implements StreamObserver<WatchResponse> {
    @Override
    public void onNext(WatchResponse response) {
      responses.add(response);
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }

  /**
   * In etcd's JSON, 64-bit numbers are strings, and fields with the value false, zero or empty are
   * omitted.
   */
  @Test
  void jsonHasTheFormatOfEtcd() {
    try (var node = new HttpNode(server.httpAddress())) {
      assertThat(node.get("/version").body()).contains("\"etcdserver\":\"3.6.0\"");
      assertThat(
              node.send("POST", "/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"Yg==\"}").statusCode())
          .isEqualTo(200);
      JsonObject found = json(node, "/v3/kv/range", "{\"key\":\"YQ==\",\"unknown\":1}");
      assertThat(found.get("count").getAsString()).isEqualTo("1");
      assertThat(found.has("more")).isFalse();
      assertThat(found.getAsJsonArray("kvs").get(0).toString())
          .contains("\"create_revision\":\"2\"", "\"value\":\"Yg==\"");
      var refused = node.send("POST", "/v3/kv/range", "{}");
      assertThat(refused.statusCode()).isEqualTo(400);
      assertThat(refused.body()).contains("\"error\":\"etcdserver: key is not provided\"");
      JsonObject keepAlive = json(node, "/v3/lease/keepalive", "{\"ID\":\"99\"}");
      assertThat(keepAlive.getAsJsonObject("result").has("TTL")).isFalse();
    }
  }

  private static JsonObject json(HttpNode node, String path, String body) {
    return JsonParser.parseString(node.send("POST", path, body).body()).getAsJsonObject();
  }
}
