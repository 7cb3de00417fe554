package dev.rollcall.server.forward;

import com.google.protobuf.ByteString;
import dev.rollcall.forward.v1.ForwardRequest;
import dev.rollcall.forward.v1.ForwardResponse;
import dev.rollcall.forward.v1.ForwardingGrpc;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.server.api.StatusMapper;
import dev.rollcall.server.replication.ForwardResult;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.v1.ErrorReason;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The gRPC service {@code rollcall.forward.v1.Forwarding}. It executes the requests that other
 * nodes forward for their clients.
 */
public final class ForwardingService extends ForwardingGrpc.ForwardingImplBase {
  private final Parts parts;

  /**
   * The parts of a node that execute forwarded requests.
   *
   * @param registry see {@link dev.rollcall.server.replication.Registry#onForwarded}
   * @param commandThreads returns the thread that takes the commands of a new stream, in order.
   *     Streams may share it, but it must not be one that handles the members' own messages: the
   *     commands would delay these
   * @param applyThread the thread that reports outcomes
   */
  public record Parts(
      BiConsumer<dev.rollcall.server.replication.ForwardRequest, Consumer<ForwardResult>> registry,
      Supplier<? extends Executor> commandThreads,
      Executor applyThread) {}

  private ForwardingService(Parts parts) {
    this.parts = parts;
  }

  /**
   * Creates the service. It refuses streams for another node or with another history id, which
   * changes with each restore and forced recovery.
   */
  public static ServerServiceDefinition of(Parts parts, ByteString historyId, NodeId self) {
    return withIdentityCheck(new ForwardingService(parts).bindService(), historyId, self);
  }

  /**
   * Adds a check to a service for other members, which refuses calls for another node or with
   * another history id.
   */
  public static ServerServiceDefinition withIdentityCheck(
      ServerServiceDefinition service, ByteString historyId, NodeId self) {
    return ServerInterceptors.intercept(service, new IdentityCheck(historyId, self));
  }

  @Override
  public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> observer) {
    return FollowerStream.open((ServerCallStreamObserver<ForwardResponse>) observer, parts);
  }

  private record IdentityCheck(ByteString historyId, NodeId self) implements ServerInterceptor {
    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
        ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
      if (StreamIdentity.matches(headers, historyId, self)) {
        return next.startCall(call, headers);
      }
      StatusMapper.refuse(
          call,
          new Refusal(
              ErrorReason.HISTORY_CHANGED,
              "the call is for another node or has another history id; this is node " + self));
      return new ServerCall.Listener<>() {};
    }
  }
}
