package dev.rollcall.chaos.outage;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.RetryInfo;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.Endpoint;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.KeepAliveRequest;
import dev.rollcall.v1.KeepAliveResponse;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResolveRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A client of {@code rollcall.v1}, with a stream of keepalives. */
final class GrpcConnection implements Connection {
  /** The time within which all clients must be served, so that no client gives up earlier. */
  private static final long TIMEOUT_SECONDS = 30;

  private final Identity identity;
  private final List<InetSocketAddress> nodes;
  private final AtomicInteger node;
  private final AtomicReference<ManagedChannel> channel;
  private volatile long leaseId;
  private long incarnation;
  private @Nullable KeepAlives keepAlives;

  GrpcConnection(Identity identity, List<InetSocketAddress> nodes) {
    this.identity = identity;
    this.nodes = nodes;
    node = new AtomicInteger(identity.number());
    channel = new AtomicReference<>(channelToNextNode());
  }

  @Override
  public Duration renewalPeriod() {
    return identity.grpcTtl().dividedBy(3);
  }

  @Override
  public Reply register() {
    // Until there is a lease, a retry must be the same request.
    incarnation = leaseId == 0 ? 1 : incarnation + 1;
    var endpoint = Endpoint.newBuilder().setName("http").setProtocol("http").setPort(8080);
    var request =
        RegisterRequest.newBuilder()
            .addInstances(
                Instance.newBuilder()
                    .setService(identity.service())
                    .setInstanceId(identity.instanceId())
                    .setIncarnation(incarnation)
                    .addEndpoints(endpoint.setHost("host-" + identity.number())));
    if (leaseId == 0) {
      request.setTtlMillis(identity.grpcTtl().toMillis());
    } else {
      request.setLeaseId(leaseId);
    }
    try {
      leaseId =
          RegistrationGrpc.newBlockingStub(channel())
              .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .register(request.build())
              .getLeaseId();
      return Reply.SERVED;
    } catch (StatusRuntimeException e) {
      return reply(e);
    }
  }

  @Override
  public Reply renew() {
    ManagedChannel current = channel();
    if (keepAlives == null || keepAlives.isEnded || !keepAlives.channel.equals(current)) {
      keepAlives = new KeepAlives(current);
    }
    return keepAlives.renew(leaseId);
  }

  @Override
  public Reply lookUp() {
    try {
      var unused =
          DiscoveryGrpc.newBlockingStub(channel())
              .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .resolve(ResolveRequest.newBuilder().setService(identity.service()).build());
      return Reply.SERVED;
    } catch (StatusRuntimeException e) {
      return reply(e);
    }
  }

  @Override
  public void moveToNextNode() {
    Objects.requireNonNull(channel.getAndSet(channelToNextNode())).shutdownNow();
  }

  private ManagedChannel channel() {
    return Objects.requireNonNull(channel.get());
  }

  private ManagedChannel channelToNextNode() {
    var builder = NettyChannelBuilder.forAddress(nodes.get(node.incrementAndGet() % nodes.size()));
    // Otherwise each channel searches the class path for OpenCensus.
    InternalNettyChannelBuilder.setStatsEnabled(builder, false);
    InternalNettyChannelBuilder.setTracingEnabled(builder, false);
    return builder.usePlaintext().directExecutor().disableRetry().build();
  }

  private static Reply reply(Throwable failure) {
    var details = StatusProto.fromThrowable(failure);
    if (details == null || details.getCode() != Status.Code.RESOURCE_EXHAUSTED.value()) {
      return new Reply.Failed(String.valueOf(failure.getMessage()));
    }
    try {
      for (Any detail : details.getDetailsList()) {
        if (detail.is(RetryInfo.class)) {
          var delay = detail.unpack(RetryInfo.class).getRetryDelay();
          return new Reply.Refused(Duration.ofSeconds(delay.getSeconds(), delay.getNanos()));
        }
      }
      return new Reply.Refused(Duration.ZERO);
    } catch (InvalidProtocolBufferException e) {
      return new Reply.Failed(e.toString());
    }
  }

  /** A stream with one open renewal at a time. */
  private static final class KeepAlives implements StreamObserver<KeepAliveResponse> {
    private final ManagedChannel channel;
    private final StreamObserver<KeepAliveRequest> requests;
    private volatile CompletableFuture<Reply> next = new CompletableFuture<>();
    private volatile boolean isEnded;

    KeepAlives(ManagedChannel channel) {
      this.channel = channel;
      requests = RegistrationGrpc.newStub(channel).keepAlive(this);
    }

    Reply renew(long leaseId) {
      requests.onNext(KeepAliveRequest.newBuilder().addLeaseIds(leaseId).build());
      Reply reply =
          next.completeOnTimeout(new Reply.Failed("no response"), TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .join();
      next = new CompletableFuture<>();
      return reply;
    }

    @Override
    public void onNext(KeepAliveResponse response) {
      next.complete(response.getRenewals(0).getAlive() ? Reply.SERVED : Reply.LEASE_GONE);
    }

    @Override
    public void onError(Throwable failure) {
      isEnded = true;
      next.complete(reply(failure));
    }

    @Override
    public void onCompleted() {
      onError(Status.UNAVAILABLE.asRuntimeException());
    }
  }
}
