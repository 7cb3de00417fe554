package dev.rollcall.server.forward;

import dev.rollcall.forward.v1.ForwardRequest;
import dev.rollcall.forward.v1.ForwardResponse;
import dev.rollcall.server.api.SerialStream;
import dev.rollcall.server.replication.ForwardResult;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's end of a stream on which another node forwards requests. Thread-safe. */
final class FollowerStream implements StreamObserver<ForwardRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerStream.class);

  /**
   * The maximum number of messages that were read and are not processed yet. Further messages wait
   * in the connection.
   */
  static final int READ_MAX = 64;

  private final ServerCallStreamObserver<ForwardResponse> call;
  private final ForwardingService.Parts parts;
  private final Executor commandThread;
  private final SerialStream<ForwardResponse> out;
  private final BatchingStream<ForwardResponse> outcomes;

  /** Whether the other node has sent a batch, which shows that it also reads batches. */
  private volatile boolean readsBatches;

  private FollowerStream(
      ServerCallStreamObserver<ForwardResponse> call, ForwardingService.Parts parts) {
    this.call = call;
    this.parts = parts;
    commandThread = parts.commandThreads().get();
    out = new SerialStream<>(call);
    outcomes = new BatchingStream<>(out, ForwardCodec::join, parts.applyThread());
  }

  /** Opens a stream. Must be called on the call's own thread. */
  static FollowerStream open(
      ServerCallStreamObserver<ForwardResponse> call, ForwardingService.Parts parts) {
    call.disableAutoRequest();
    call.request(READ_MAX);
    var stream = new FollowerStream(call, parts);
    // The caller sends no request before this message arrives. If the stream breaks earlier, it is
    // certain that no request was executed.
    stream.out.send(ForwardResponse.newBuilder().setReadsBatches(true).build());
    return stream;
  }

  @Override
  public void onNext(ForwardRequest message) {
    if (message.getMoreCount() > 0) {
      readsBatches = true;
    }
    // Renewals must not wait for a busy event loop of clients. They are few and cheap: a node joins
    // its renewals into one request.
    Executor thread = message.hasRenew() ? Runnable::run : commandThread;
    thread.execute(() -> {
      take(message);
      message.getMoreList().forEach(this::take);
      call.request(1);
    });
  }

  @Override
  public void onError(Throwable failure) {
    LOG.debug("forwarding stream broke: {}", failure.toString());
  }

  @Override
  public void onCompleted() {
    out.end();
  }

  private void take(ForwardRequest message) {
    long id = message.getRequestId();
    try {
      // Unknown requests stay unanswered until the caller's deadline.
      ForwardCodec.fromMessage(message)
          .ifPresent(request -> parts.registry().accept(request, result -> respond(id, result)));
    } catch (RuntimeException | Error e) {
      LOG.warn("a forwarded request failed", e);
      // The caller then fails all unanswered requests of this stream.
      out.end(Status.UNKNOWN.withCause(e).asRuntimeException());
    }
  }

  /** A refusal is not batched, so that it does not wait for a stalled apply thread. */
  private void respond(long requestId, ForwardResult result) {
    ForwardResponse response = ForwardCodec.toMessage(requestId, result);
    if (readsBatches && result instanceof ForwardResult.Decided) {
      outcomes.send(response);
    } else {
      out.send(response);
    }
  }
}
