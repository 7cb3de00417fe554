package dev.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.backup.BackupCommands;
import dev.rollcall.server.config.Invocation;
import dev.rollcall.store.command.Features;
import dev.rollcall.v1.ClusterGrpc;
import dev.rollcall.v1.KeepAliveRequest;
import dev.rollcall.v1.OpenSessionRequest;
import dev.rollcall.v1.OperationsGrpc;
import dev.rollcall.v1.PutServiceSpecRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegisterResponse;
import dev.rollcall.v1.SaveSnapshotRequest;
import dev.rollcall.v1.SaveSnapshotResponse;
import dev.rollcall.v1.ServiceSpec;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests saving a snapshot of a running node, and restoring it. */
class SnapshotSaveTest {
  private static final long TTL_MILLIS = 600_000;

  @TempDir Path directory;

  @Test
  void restoredClusterHasANewHistoryAndMuchHigherRevisions() throws IOException {
    Path file;
    RegisterResponse registered;
    RegisterResponse later;
    ByteString history;
    long session;
    try (var server = TestNode.single(directory.resolve("old"));
        var client = new TestClient(server.clientAddress())) {
      registered = client.register("orders", "i-1", TTL_MILLIS);
      client.register("orders", "deregistered", TTL_MILLIS);
      var deregister =
          dev.rollcall.v1.DeregisterRequest.newBuilder()
              .setKey(TestClient.key("orders", "deregistered"))
              .build();
      client.registration().deregister(deregister);
      session = client.openSession();
      OperationsGrpc.newBlockingStub(client.channel())
          .putServiceSpec(
              PutServiceSpecRequest.newBuilder()
                  .setSpec(ServiceSpec.newBuilder().setService("orders").putLabels("a", "b"))
                  .build());
      file = save(client);
      later = client.register("orders", "later", TTL_MILLIS);
      history = later.getHeader().getHistoryId();
    }
    assertThat(BackupCommands.run(new Invocation.InspectSnapshot(file, true), Features.CURRENT))
        .contains("\"instances\":{\"rows\":1,")
        .contains("\"sessions\":{\"rows\":1,");

    TestNode.restore(file, directory.resolve("new"), Clock.SYSTEM);

    try (var server = TestNode.single(directory.resolve("new"));
        var client = new TestClient(server.clientAddress())) {
      var resolved = client.resolve("orders");
      assertThat(client.ids("orders")).containsExactly("i-1");
      assertThat(resolved.getSpec().getLabelsMap()).containsEntry("a", "b");
      assertThat(resolved.getHeader().getClusterId())
          .isEqualTo(registered.getHeader().getClusterId());
      assertThat(resolved.getHeader().getHistoryId()).isNotEqualTo(history);
      assertThat(resolved.getHeader().getRevision())
          .isGreaterThanOrEqualTo(later.getHeader().getRevision() + (1 << 20));
      assertThat(server.storeStatus().sessions()).isZero();
      assertThat(server.storeStatus().compactRevision())
          .isEqualTo(server.storeStatus().revision() + 1);
      // The lease still exists. The id of the lease that was granted after the backup is not
      // reused.
      try (var renewals = new Renewals(client)) {
        assertThat(renewals.ttlMillis(registered.getLeaseId())).isEqualTo(TTL_MILLIS);
        RegisterResponse next = client.register("orders", "i-2", TTL_MILLIS);
        assertThat(next.getLeaseId()).isGreaterThan(later.getLeaseId());
        assertThat(renewals.ttlMillis(later.getLeaseId())).isZero();
      }
      assertThat(client.openSession()).isGreaterThan(session);
    }
    // The state is the same after a restart.
    try (var server = TestNode.single(directory.resolve("new"));
        var client = new TestClient(server.clientAddress())) {
      assertThat(client.ids("orders")).containsExactly("i-1", "i-2");
    }
  }

  @Test
  void onlyOneSnapshotIsSentAtATimeAndACanceledOneIsReleased() throws IOException {
    try (var server = TestNode.single(directory);
        var client = new TestClient(server.clientAddress())) {
      // The snapshot must be larger than the connection's buffers.
      for (int batch = 0; batch < 6; batch++) {
        registerLarge(client, batch);
      }
      // Reads only the manifest, so that the node cannot finish sending the snapshot.
      var first = new SnapshotStream(client);
      assertThat(first.next().hasManifest()).isTrue();
      assertThat(TestClient.refusal(() -> save(client))).isEqualTo("RESOURCE_EXHAUSTED OVERLOADED");
      first.cancel();
      // The node releases the snapshot some time after the call was canceled.
      Path file = null;
      while (file == null) {
        try {
          file = save(client);
        } catch (io.grpc.StatusRuntimeException e) {
          assertThat(TestClient.reason(e)).isEqualTo("RESOURCE_EXHAUSTED OVERLOADED");
        }
      }
      assertThat(BackupCommands.run(new Invocation.VerifySnapshot(file), Features.CURRENT))
          .contains("is complete");
      assertThat(Scrape.value(server, "rollcall_snapshots_saved_total")).isEqualTo(1);
      assertThat(Scrape.value(server, "rollcall_snapshots_saved_at_seconds"))
          .isCloseTo(System.currentTimeMillis() / 1e3, within(60.0));
    }
  }

  @Test
  void stoppingNodeEndsTheStream() {
    var server = TestNode.single(directory);
    try (var client = new TestClient(server.clientAddress())) {
      client.register("orders", "i-1", TTL_MILLIS);
      var snapshot = new SnapshotStream(client);
      assertThat(snapshot.next().hasManifest()).isTrue();
      server.close();
      assertThat(snapshot.ending()).isIn("UNAVAILABLE NOT_READY", "OK");
    }
    try (var restarted = TestNode.single(directory)) {
      assertThat(restarted.storeStatus().instances()).isEqualTo(1);
    }
  }

  @Test
  void manifestContainsNodeAndRevision() {
    try (var server = TestNode.single(directory);
        var client = new TestClient(server.clientAddress())) {
      client.register("orders", "i-1", TTL_MILLIS);
      client.registration().openSession(OpenSessionRequest.getDefaultInstance());
      var first = new SnapshotStream(client).next();
      var manifest = first.getManifest();
      NodeId id = server.nodeId();
      assertThat(manifest.getNodeId()).isEqualTo(dev.rollcall.server.api.Headers.bytes(id));
      assertThat(manifest.getRevision()).isEqualTo(1).isEqualTo(first.getHeader().getRevision());
      assertThat(manifest.getAppliedIndex()).isEqualTo(server.storeStatus().lastApplied());
      assertThat(manifest.getFeatureLevel()).isEqualTo(Features.CURRENT.supported());
      assertThat(manifest.getRowsEstimate()).isBetween(3L, 10L);
      assertThat(manifest.getWallMillis()).isPositive();
    }
  }

  private Path save(TestClient client) throws IOException {
    return client.save(directory.resolve("backup"));
  }

  /** Registers instances of 1 MiB in total. */
  private static void registerLarge(TestClient client, int batch) {
    var request = RegisterRequest.newBuilder().setTtlMillis(TTL_MILLIS);
    for (int i = 0; i < 100; i++) {
      request.addInstances(
          TestClient.instance("orders", "i-" + batch + "-" + i).toBuilder()
              .putMetadata("long", "x".repeat(10_000)));
    }
    client.registration().register(request.build());
  }

  /** Renews leases on one stream. */
  private static final class Renewals implements AutoCloseable {
    private final TestClient.Stream<KeepAliveRequest, dev.rollcall.v1.KeepAliveResponse> stream;

    Renewals(TestClient client) {
      stream = client.keepAlive();
    }

    /** Renews a lease, and returns its TTL; 0 if the lease does not exist. */
    long ttlMillis(long leaseId) {
      stream.send(KeepAliveRequest.newBuilder().addLeaseIds(leaseId).build());
      return stream.next().getRenewals(0).getTtlMillis();
    }

    @Override
    public void close() {
      stream.end();
    }
  }

  /** Reads a snapshot one message at a time. */
  private static final class SnapshotStream
      implements ClientResponseObserver<SaveSnapshotRequest, SaveSnapshotResponse> {
    private final LinkedBlockingQueue<Object> received = new LinkedBlockingQueue<>();
    private @Nullable ClientCallStreamObserver<SaveSnapshotRequest> call;

    SnapshotStream(TestClient client) {
      ClusterGrpc.newStub(client.channel())
          .saveSnapshot(SaveSnapshotRequest.getDefaultInstance(), this);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<SaveSnapshotRequest> stream) {
      call = stream;
      stream.disableAutoRequestWithInitial(1);
    }

    SaveSnapshotResponse next() {
      return (SaveSnapshotResponse) take();
    }

    /** Skips the remaining messages, and returns the final status. */
    String ending() {
      Objects.requireNonNull(call).request(1_000);
      while (true) {
        switch (take()) {
          case Throwable failure -> {
            return TestClient.reason(failure);
          }
          case String end -> {
            return end;
          }
          case Object message -> {}
        }
      }
    }

    void cancel() {
      Objects.requireNonNull(call).cancel("the test needs no more chunks", null);
    }

    private Object take() {
      try {
        return Objects.requireNonNull(received.poll(60, TimeUnit.SECONDS), "no message");
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void onNext(SaveSnapshotResponse message) {
      received.add(message);
    }

    @Override
    public void onError(Throwable failure) {
      received.add(failure);
    }

    @Override
    public void onCompleted() {
      received.add("OK");
    }
  }
}
