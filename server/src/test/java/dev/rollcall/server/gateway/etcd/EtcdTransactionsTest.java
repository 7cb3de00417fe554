package dev.rollcall.server.gateway.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.rollcall.server.gateway.etcd.EtcdNode.putOf;
import static dev.rollcall.server.gateway.etcd.EtcdNode.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.server.TestNode;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nested and concurrent transactions. */
class EtcdTransactionsTest {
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
  void nestedComparisonSeesTheKeysBeforeTheTransaction() {
    node.put("k", "0");
    var isOne =
        Compare.newBuilder()
            .setKey(copyFromUtf8("k"))
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(copyFromUtf8("1"));
    var nested =
        RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addCompare(isOne)).build();

    var response = node.keys.txn(txn(List.of(put("k"), nested), List.of()).getRequestTxn());
    assertThat(response.getResponses(1).getResponseTxn().getSucceeded()).isFalse();
  }

  @Test
  void keyMayBeChangedOnlyOnceOnEachPath() {
    var delete = RequestOp.newBuilder().setRequestDeleteRange(rangeAToB()).build();
    RequestOp either = txn(List.of(put("abc")), List.of(put("abc")));
    for (var twice :
        List.of(
            List.of(put("abc"), either),
            List.of(either, either),
            List.of(delete, either),
            List.of(put("abc"), txn(List.of(), List.of(delete))))) {
      assertThatThrownBy(() -> node.keys.txn(txn(List.of(), twice).getRequestTxn()))
          .hasMessageEndingWith("duplicate key given in txn request");
    }
    assertThat(node.keys.txn(txn(List.of(either), List.of(delete)).getRequestTxn()).getSucceeded())
        .isTrue();
  }

  @Test
  void operationsAreCountedInEachList() {
    RequestOp first = txn(list(126, i -> put("a" + i)), List.of());
    node.keys.txn(
        txn(List.of(first, txn(list(126, i -> put("b" + i)), List.of())), List.of())
            .getRequestTxn());
    assertThat(node.keys.range(range("a", "c").build()).getCount()).isEqualTo(252);

    assertThatThrownBy(
            () -> node.keys.txn(txn(List.of(first, put("x"), put("y")), List.of()).getRequestTxn()))
        .hasMessageEndingWith("too many operations in txn request");
  }

  @Test
  void concurrentPutsEachReturnAnotherPreviousValue() {
    var stub = KVGrpc.newBlockingStub(node.client.channel());
    var puts =
        IntStream.range(0, 300)
            .mapToObj(i -> start(() -> stub.put(putOf("k", "" + i).setPrevKv(true).build())))
            .toList();

    assertThat(puts)
        .map(put -> put.join().getPrevKv().getVersion())
        .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 300).boxed().toList());
  }

  @Test
  void deletionsOfAPrefixCountEachConcurrentlyCreatedKeyOnce() {
    var stub = KVGrpc.newBlockingStub(node.client.channel());
    var delete =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(rangeAToB()))
            .build();
    var puts = new ArrayList<CompletableFuture<PutResponse>>();
    var deletions = new ArrayList<CompletableFuture<TxnResponse>>();
    for (int i = 0; i < 200; i++) {
      var put = putOf("a" + i, "").build();
      puts.add(start(() -> stub.put(put)));
      deletions.add(start(() -> stub.txn(delete)));
    }
    puts.forEach(CompletableFuture::join);
    deletions.add(start(() -> stub.txn(delete)));

    assertThat(
            deletions.stream()
                .mapToLong(it -> it.join().getResponses(0).getResponseDeleteRange().getDeleted())
                .sum())
        .isEqualTo(200);
  }

  private static <A> CompletableFuture<A> start(Supplier<A> call) {
    return CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
  }

  private static DeleteRangeRequest.Builder rangeAToB() {
    return DeleteRangeRequest.newBuilder().setKey(copyFromUtf8("a")).setRangeEnd(copyFromUtf8("b"));
  }

  private static RequestOp put(String key) {
    return RequestOp.newBuilder().setRequestPut(putOf(key, "1")).build();
  }

  private static RequestOp txn(List<RequestOp> success, List<RequestOp> failure) {
    return RequestOp.newBuilder()
        .setRequestTxn(TxnRequest.newBuilder().addAllSuccess(success).addAllFailure(failure))
        .build();
  }

  private static List<RequestOp> list(int length, IntFunction<RequestOp> operation) {
    return IntStream.range(0, length).mapToObj(operation).toList();
  }
}
