package dev.rollcall.server.gateway.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.TestClient;
import dev.rollcall.server.TestNode;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.Compare.CompareTarget;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests locks with etcd's API: only one client holds a lock, and clients that stop waiting do not
 * block others.
 */
class EtcdLocksTest {
  @TempDir private Path directory;

  private RegistryServer server;
  private TestClient client;

  @BeforeEach
  void start() {
    server = TestNode.single(directory);
    client = new TestClient(server.clientAddress());
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private LockGrpc.LockBlockingStub locks() {
    return LockGrpc.newBlockingStub(client.channel()).withDeadlineAfter(20, TimeUnit.SECONDS);
  }

  private static LockRequest request(String name, long lease) {
    return LockRequest.newBuilder().setName(copyFromUtf8(name)).setLease(lease).build();
  }

  private CompletableFuture<LockResponse> lockAsync(String name, long lease) {
    return CompletableFuture.supplyAsync(() -> locks().lock(request(name, lease)));
  }

  private long grantLease() {
    return LeaseGrpc.newBlockingStub(client.channel())
        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
        .getID();
  }

  private void unlock(ByteString key) {
    var unused = locks().unlock(UnlockRequest.newBuilder().setKey(key).build());
  }

  /**
   * Tries to acquire a lock as etcdctl and the Go client do: the client whose key was created first
   * holds the lock.
   */
  private boolean tryLock(String name, int caller) {
    ByteString key = copyFromUtf8(name + "/" + caller);
    var range =
        RangeRequest.newBuilder()
            .setKey(copyFromUtf8(name + "/"))
            .setRangeEnd(copyFromUtf8(name + "0"))
            .setSortTarget(SortTarget.CREATE)
            .setSortOrder(SortOrder.ASCEND)
            .setLimit(1);
    var request =
        TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder().setKey(key).setTarget(CompareTarget.CREATE))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(key).setLease(0)))
            .addSuccess(RequestOp.newBuilder().setRequestRange(range))
            .build();
    var response = KVGrpc.newBlockingStub(client.channel()).txn(request);
    return response.getResponses(1).getResponseRange().getKvs(0).getKey().equals(key);
  }

  @Test
  void onlyOneOfSeveralConcurrentClientsHoldsTheLock() {
    for (int round = 0; round < 50; round++) {
      String name = "mutex-" + round;
      var callers = new ArrayList<CompletableFuture<Boolean>>();
      IntStream.range(0, 4)
          .forEach(i -> callers.add(CompletableFuture.supplyAsync(() -> tryLock(name, i))));
      List<Boolean> owners = callers.stream().map(CompletableFuture::join).toList();
      assertThat(owners).as(name).containsOnlyOnce(true);
    }
  }

  @Test
  void clientsWithoutALeaseGetSeparateLeases() {
    ByteString first = locks().lock(request("zero", 0)).getKey();
    CompletableFuture<LockResponse> second = lockAsync("zero", 0);
    assertThatThrownBy(() -> second.get(300, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    unlock(first);
    assertThat(second.join().getKey()).isNotEqualTo(first);
  }

  @Test
  void clientThatStopsWaitingLeavesTheQueue() {
    ByteString firstKey = locks().lock(request("handed", grantLease())).getKey();
    long expiring = grantLease();
    assertThatThrownBy(() ->
            locks().withDeadlineAfter(300, TimeUnit.MILLISECONDS).lock(request("handed", expiring)))
        .isInstanceOf(StatusRuntimeException.class);
    CompletableFuture<LockResponse> waiting = lockAsync("handed", grantLease());
    unlock(firstKey);
    assertThat(waiting.join().getKey().toStringUtf8()).startsWith("handed/");
  }

  @Test
  void eachProgressRequestGetsAResponse() {
    var stream =
        new TestClient.Stream<WatchRequest, WatchResponse>(
            WatchGrpc.newStub(client.channel())::watch);
    var create = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"));
    stream.send(WatchRequest.newBuilder().setCreateRequest(create).build());
    assertThat(stream.next().getCreated()).isTrue();
    var progress =
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();
    IntStream.range(0, 1_000).forEach(i -> stream.send(progress));
    IntStream.range(0, 1_000).forEach(i -> assertThat(stream.next().getWatchId()).isEqualTo(-1));
    stream.end();
  }
}
