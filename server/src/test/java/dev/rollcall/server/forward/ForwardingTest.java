package dev.rollcall.server.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rollcall.forward.v1.ForwardResponse;
import dev.rollcall.forward.v1.ForwardingGrpc;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.Payload;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.TestClient;
import dev.rollcall.server.api.CallThreads;
import dev.rollcall.server.replication.ForwardRequest;
import dev.rollcall.server.replication.ForwardRequest.Operation;
import dev.rollcall.server.replication.ForwardResult;
import dev.rollcall.server.request.Caller;
import dev.rollcall.store.command.Outcome;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests both ends of forwarding over gRPC. The test runs the tasks of the nodes' threads. */
class ForwardingTest {
  private static final NodeId LEADER = new NodeId(1, 1);
  private static final ByteString HISTORY = ByteString.copyFromUtf8("history");

  private final Tasks followerLoop = new Tasks();
  private final Tasks leaderLoop = new Tasks();
  private final Tasks applyThread = new Tasks();
  private final Deque<Runnable> closers = new ArrayDeque<>();

  @AfterEach
  void close() {
    closers.forEach(Runnable::run);
  }

  @Test
  void commandsOfOneTurnShareAMessageAndGetTheirOwnOutcomes() throws Exception {
    GrpcLeaderLink link = openLink();

    followerLoop.beginTurn();
    var outcomes =
        LongStream.rangeClosed(2, BatchingStream.BATCH_MESSAGES_MAX + 1)
            .mapToObj(id -> send(link, id, 10))
            .toList();
    followerLoop.runNext();
    leaderLoop.runNext();
    applyThread.runNext();

    for (int i = 0; i < outcomes.size(); i++) {
      assertThat(outcomes.get(i).get(20, TimeUnit.SECONDS)).isEqualTo(outcomeOf(i + 2));
    }
  }

  @Test
  void commandBeyondTheCountOfABatchGetsItsOwnMessage() throws Exception {
    GrpcLeaderLink link = openLink();

    followerLoop.beginTurn();
    var outcomes =
        LongStream.rangeClosed(2, BatchingStream.BATCH_MESSAGES_MAX + 2)
            .mapToObj(id -> send(link, id, 10))
            .toList();
    followerLoop.runNext();
    leaderLoop.runNext();
    leaderLoop.runNext();
    applyThread.runNext();

    assertThat(outcomes.getLast().get(20, TimeUnit.SECONDS))
        .isEqualTo(outcomeOf(outcomes.size() + 1L));
  }

  @Test
  void largeCommandsAreNotJoined() throws Exception {
    GrpcLeaderLink link = openLink();

    followerLoop.beginTurn();
    var first = send(link, 2, BatchingStream.BATCH_BYTES_MAX / 2);
    var second = send(link, 3, BatchingStream.BATCH_BYTES_MAX / 2);
    followerLoop.runNext();

    leaderLoop.runNext();
    assertThat(first.get(20, TimeUnit.SECONDS)).isEqualTo(outcomeOf(2));
    assertThat(second).isNotDone();
    leaderLoop.runNext();
    assertThat(second.get(20, TimeUnit.SECONDS)).isEqualTo(outcomeOf(3));
  }

  @Test
  void renewalDoesNotWaitForCommandsThatTheLeaderHasNotRead() throws Exception {
    GrpcLeaderLink link = openLink();
    for (int id = 2; id < 2 * FollowerStream.READ_MAX; id++) {
      var unused = send(link, id, 10);
    }

    var renewed = new CompletableFuture<ForwardResult>();
    var renewal = new Operation.Renew(List.of(7L), LEADER, List.of());
    link.send(LEADER, new ForwardRequest(1_000, 20_000, renewal), renewed::complete);

    assertThat(renewed.get(20, TimeUnit.SECONDS)).isEqualTo(new ForwardResult.Renewed(List.of(7L)));
  }

  @Test
  void olderLeaderGetsNoBatches() throws Exception {
    var opened =
        new CompletableFuture<
            TestClient.Stream<ForwardResponse, dev.rollcall.forward.v1.ForwardRequest>>();
    var older =
        new ForwardingGrpc.ForwardingImplBase() {
          @Override
          public StreamObserver<dev.rollcall.forward.v1.ForwardRequest> forward(
              StreamObserver<ForwardResponse> responses) {
            opened.complete(new TestClient.Stream<>(requests -> responses));
            return opened.join();
          }
        };
    GrpcLeaderLink link = linkTo(older.bindService());
    var unused = send(link, 1, 10);
    var requests = opened.get(20, TimeUnit.SECONDS);
    requests.send(ForwardResponse.getDefaultInstance());
    requests.next();

    followerLoop.beginTurn();
    unused = send(link, 2, 10);
    unused = send(link, 3, 10);

    assertThat(requests.next().getMoreList()).isEmpty();
    assertThat(requests.next().getRequestId()).isEqualTo(3);
  }

  @Test
  void olderFollowerGetsNoBatches() throws Exception {
    var headers = StreamIdentity.headers(HISTORY, LEADER);
    var stub =
        ForwardingGrpc.newStub(channelTo(leader()))
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    var responses =
        new TestClient.Stream<dev.rollcall.forward.v1.ForwardRequest, ForwardResponse>(
            stub::forward);
    assertThat(responses.next().getRequestId()).isZero();

    for (int id = 1; id <= 2; id++) {
      responses.send(ForwardCodec.toMessage(command(id, 10)));
      leaderLoop.runNext();
    }

    assertThat(responses.next().getMoreList()).isEmpty();
    assertThat(responses.next().getRequestId()).isEqualTo(2);
  }

  /** Returns a link whose stream of commands is open. */
  private GrpcLeaderLink openLink() throws Exception {
    GrpcLeaderLink link = linkTo(leader());
    var first = send(link, 1, 10);
    leaderLoop.runNext();
    assertThat(first.get(20, TimeUnit.SECONDS)).isEqualTo(outcomeOf(1));
    return link;
  }

  private ServerServiceDefinition leader() {
    var parts = new ForwardingService.Parts(ForwardingTest::execute, () -> leaderLoop, applyThread);
    return ForwardingService.of(parts, HISTORY, LEADER);
  }

  private static void execute(ForwardRequest request, Consumer<ForwardResult> done) {
    done.accept(
        request.operation() instanceof Operation.Renew renew
            ? new ForwardResult.Renewed(renew.leaseIds())
            : outcomeOf(request.id()));
  }

  private static ForwardResult outcomeOf(long id) {
    return new ForwardResult.Decided(new Outcome.Deregistered(id));
  }

  private static CompletableFuture<ForwardResult> send(GrpcLeaderLink link, long id, int bytes) {
    var result = new CompletableFuture<ForwardResult>();
    link.send(LEADER, command(id, bytes), result::complete);
    return result;
  }

  private static ForwardRequest command(long id, int bytes) {
    return new ForwardRequest(
        id, 20_000, new Operation.Execute(Payload.wrap(new byte[bytes]), Caller.NODE));
  }

  private GrpcLeaderLink linkTo(ServerServiceDefinition service) throws IOException {
    ManagedChannel channel = channelTo(service);
    var link =
        new GrpcLeaderLink(
            node -> Optional.of("leader"), HISTORY, address -> channel, followerLoop, Clock.SYSTEM);
    closers.push(link::close);
    return link;
  }

  private ManagedChannel channelTo(ServerServiceDefinition service) throws IOException {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(service)
            .build()
            .start();
    closers.push(server::shutdownNow);
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(server.getListenSockets().getFirst()).usePlaintext().build();
    closers.push(channel::shutdownNow);
    return channel;
  }

  /** The tasks of one thread of a node. */
  private static final class Tasks implements Executor, CallThreads {
    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
    private boolean isCurrent;

    /** From now on, the test's thread counts as this thread. */
    void beginTurn() {
      isCurrent = true;
    }

    @Override
    public void execute(Runnable task) {
      waiting.add(task);
    }

    @Override
    public Executor executor() {
      return this;
    }

    @Override
    public Optional<Executor> current() {
      return isCurrent ? Optional.of(this) : Optional.empty();
    }

    void runNext() throws InterruptedException {
      Objects.requireNonNull(waiting.poll(20, TimeUnit.SECONDS), "no task within 20 s").run();
    }
  }
}
