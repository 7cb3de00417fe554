package dev.rollcall.server;

import static dev.rollcall.server.TestClient.instance;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.v1.ChangedRevision;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.WatchDelta;
import dev.rollcall.v1.WatchMode;
import dev.rollcall.v1.WatchRequest;
import dev.rollcall.v1.WatchResponse;
import dev.rollcall.v1.WatchSnapshot;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node queues no messages for clients that do not read them. */
class SlowWatcherTest {
  private static final int INSTANCES = 800;
  private static final int ROUNDS = 24;

  @TempDir Path directory;

  @Test
  void slowWatchInModeStateContinuesWithANewSnapshot() throws Exception {
    try (var server = TestNode.single(directory);
        var client = new TestClient(server.clientAddress())) {
      var slow = new SlowWatch();
      var channel = slowChannel(server);
      var responses = DiscoveryGrpc.newStub(channel).watch(slow);
      responses.onNext(Watches.create(1, "slow"));
      slow.request(2);
      slow.next();
      slow.next();

      // There are more changes than the ring holds. The slow client reads none of them, but another
      // client gets its changes at the same time.
      var quick = client.watch();
      quick.send(Watches.create(1, "quick"));
      Watches.next(quick);
      Watches.next(quick);
      for (int round = 1; round <= ROUNDS; round++) {
        client.registration().register(registerAll(round));
      }
      client.register("quick", "i-1", 60_000);
      assertThat(Watches.nextDelta(quick).getUpserts(0).getInstanceId()).isEqualTo("i-1");
      // The node has sent only the messages that were read and those in the connection's buffers.
      assertThat(Scrape.value(server, "rollcall_watch_messages_total")).isLessThan(12);

      // When the client reads again, it gets the current state.
      var state = new TreeMap<String, Long>();
      long target = client.resolve("slow").getServiceRevision();
      long revision = 0;
      boolean hasReset = false;
      while (revision < target) {
        slow.request(1);
        WatchResponse response = slow.next();
        switch (response.getResponseCase()) {
          case DELTAS -> {
            for (WatchDelta delta : response.getDeltas().getDeltasList()) {
              revision = apply(state, delta, revision);
            }
          }
          case SNAPSHOT -> {
            hasReset |= response.getSnapshot().getReset();
            revision = apply(state, response.getSnapshot(), revision);
          }
          default -> {}
        }
      }
      assertThat(hasReset).isTrue();
      assertThat(state).hasSize(INSTANCES);
      assertThat(state.values()).containsOnly((long) ROUNDS);
      assertThat(Scrape.value(server, "rollcall_watch_resets_total")).isEqualTo(1);
      channel.shutdownNow();
    }
  }

  @Test
  void slowWatchInModeChangesContinuesFromTheLog() throws Exception {
    try (var server = TestNode.single(directory);
        var client = new TestClient(server.clientAddress())) {
      var history = client.register("other", "i-1", 60_000).getHeader().getHistoryId();
      var slow = new SlowWatch();
      var channel = slowChannel(server);
      var responses = DiscoveryGrpc.newStub(channel).watch(slow);
      responses.onNext(
          Watches.create(
              CreateWatch.newBuilder()
                  .setWatchId(1)
                  .setService("slow")
                  .setMode(WatchMode.WATCH_MODE_CHANGES)
                  .setStartRevision(1)
                  .setHistoryId(history)));
      slow.request(1);
      slow.next();
      var expected = new ArrayList<Long>();
      for (int round = 1; round <= ROUNDS; round++) {
        var registered = client.registration().register(registerAll(round));
        expected.add(registered.getHeader().getRevision());
      }
      assertThat(Scrape.value(server, "rollcall_watch_messages_total")).isLessThan(12);

      var revisions = new ArrayList<Long>();
      int changes = 0;
      while (revisions.size() < ROUNDS) {
        slow.request(1);
        for (ChangedRevision part : slow.next().getChanges().getRevisionsList()) {
          changes += part.getChangesCount();
          if (!part.getMore()) {
            assertThat(changes).isEqualTo(INSTANCES);
            revisions.add(part.getRevision());
            changes = 0;
          }
        }
      }
      assertThat(revisions).isEqualTo(expected);
      channel.shutdownNow();
    }
  }

  @Test
  void slowWatchInModeChangesIsCanceledWhenTheLogIsCompacted() throws Exception {
    try (var server = TestNode.single(directory, "--change-log-bytes=64KiB");
        var client = new TestClient(server.clientAddress())) {
      var history = client.register("other", "i-1", 60_000).getHeader().getHistoryId();
      var slow = new SlowWatch();
      var channel = slowChannel(server);
      var responses = DiscoveryGrpc.newStub(channel).watch(slow);
      var create =
          CreateWatch.newBuilder()
              .setWatchId(1)
              .setService("slow")
              .setMode(WatchMode.WATCH_MODE_CHANGES)
              .setStartRevision(2)
              .setHistoryId(history);
      responses.onNext(Watches.create(create));
      slow.request(1);
      slow.next();
      for (int round = 1; round <= ROUNDS; round++) {
        client.registration().register(registerAll(round));
      }
      Scrape.await(server, "rollcall_change_log_compact_revision", ROUNDS + 2);

      long next = 2;
      WatchResponse response = WatchResponse.getDefaultInstance();
      while (!response.hasCanceled()) {
        for (ChangedRevision part : response.getChanges().getRevisionsList()) {
          assertThat(part.getRevision()).isEqualTo(next);
          next += part.getMore() ? 0 : 1;
        }
        slow.request(1);
        response = slow.next();
      }
      var canceled = response.getCanceled();
      assertThat(canceled.getReason()).isEqualTo(ErrorReason.COMPACTED);
      assertThat(canceled.getCompactRevision()).isGreaterThan(next);
      assertThat(canceled.getHeader().getRevision()).isEqualTo(ROUNDS + 1);

      // A new watch from the same revision is canceled immediately. A watch from the lowest
      // available revision works.
      slow.request(2);
      responses.onNext(Watches.create(create));
      assertThat(slow.next().getCanceled().getReason()).isEqualTo(ErrorReason.COMPACTED);
      responses.onNext(Watches.create(create.setStartRevision(canceled.getCompactRevision())));
      assertThat(slow.next().getCreated().getStartRevision())
          .isEqualTo(canceled.getCompactRevision());
      channel.shutdownNow();
    }
  }

  @Test
  void clientWithAHundredThousandUnreadWatchesGetsOnlyTheLimitOfAStream() throws Exception {
    try (var server = TestNode.single(directory);
        var client = new TestClient(server.clientAddress())) {
      var manyWatches = new SlowWatch();
      var channel = slowChannel(server);
      var requests = DiscoveryGrpc.newStub(channel).watch(manyWatches);
      for (long id = 1; id <= 100_000; id++) {
        requests.onNext(Watches.create(id, "many"));
      }
      // The maximum number of watches of one stream, and 64 refusals that wait for the client.
      Scrape.await(server, "rollcall_watch_watches", 10_064);

      // Other clients are served at the same time.
      var other = client.watch();
      other.send(Watches.create(1, "other"));
      Watches.next(other);
      Watches.next(other);
      client.register("other", "i-1", 60_000);
      assertThat(Watches.next(other).hasDeltas()).isTrue();
      assertThat(Scrape.value(server, "rollcall_watch_watches")).isEqualTo(10_065);

      // The node sends the refusals when the client reads.
      WatchResponse refusal = null;
      while (refusal == null) {
        manyWatches.request(1);
        WatchResponse response = manyWatches.next();
        refusal = response.hasCanceled() ? response : null;
      }
      assertThat(refusal.getCanceled().getReason()).isEqualTo(ErrorReason.TOO_MANY_WATCHES);
      assertThat(refusal.getWatchIds(0)).isGreaterThan(10_000);
      channel.shutdownNow();
      Scrape.await(server, "rollcall_watch_watches", 1);
    }
  }

  /** A separate connection with a small buffer for unread messages. */
  private static ManagedChannel slowChannel(RegistryServer server) {
    return NettyChannelBuilder.forAddress(server.clientAddress().socketAddress())
        .usePlaintext()
        .flowControlWindow(64 << 10)
        .build();
  }

  private static RegisterRequest registerAll(int incarnation) {
    var request = RegisterRequest.newBuilder().setTtlMillis(3_600_000);
    IntStream.range(0, INSTANCES)
        .forEach(i ->
            request.addInstances(
                instance("slow", "i-" + i).toBuilder().setIncarnation(incarnation)));
    return request.build();
  }

  private static long apply(Map<String, Long> state, WatchDelta delta, long revision) {
    delta.getUpsertsList().forEach(i -> state.put(i.getInstanceId(), i.getIncarnation()));
    return delta.getMore() ? revision : delta.getRevision();
  }

  private static long apply(Map<String, Long> state, WatchSnapshot part, long revision) {
    for (Instance instance : part.getInstancesList()) {
      state.put(instance.getInstanceId(), instance.getIncarnation());
    }
    return part.getLast() ? part.getRevision() : revision;
  }

  /** Reads messages only after {@link #request}. */
  private static final class SlowWatch
      implements ClientResponseObserver<WatchRequest, WatchResponse> {
    private final LinkedBlockingQueue<WatchResponse> received = new LinkedBlockingQueue<>();
    private @Nullable ClientCallStreamObserver<WatchRequest> call;

    void request(int count) {
      Objects.requireNonNull(call).request(count);
    }

    WatchResponse next() throws InterruptedException {
      return Objects.requireNonNull(received.poll(30, TimeUnit.SECONDS), "no message");
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
      call = stream;
      stream.disableAutoRequestWithInitial(0);
    }

    @Override
    public void onNext(WatchResponse response) {
      received.add(response);
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
