package dev.rollcall.server.forward;

import dev.rollcall.forward.v1.ForwardRequest;
import dev.rollcall.forward.v1.ForwardResponse;
import dev.rollcall.forward.v1.ForwardingGrpc;
import dev.rollcall.server.api.SerialStream;
import dev.rollcall.server.replication.ForwardResult;
import dev.rollcall.server.replication.ForwardResult.Reason;
import dev.rollcall.server.replication.ForwardResult.Refused;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stream to a leader, with the states OPENING → OPEN → BROKEN. Requests wait in this object while
 * the stream opens, so that an unreachable leader has certainly executed none of them. Thread-safe.
 */
final class LeaderStream implements ClientResponseObserver<ForwardRequest, ForwardResponse> {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderStream.class);

  // Guarded by this. The lock is not held while the stream is used or a result is delivered.
  private final Map<Long, Consumer<ForwardResult>> unanswered = new HashMap<>();
  private final List<ForwardRequest> unsent = new ArrayList<>();
  private State state = State.OPENING;

  /** Null until the leader has said that it reads batches. */
  private @Nullable BatchingStream<ForwardRequest> batches;

  private final Executor afterCurrentWork;
  private @Nullable SerialStream<ForwardRequest> out;

  private enum State {
    OPENING,
    OPEN,
    BROKEN
  }

  private LeaderStream(Executor afterCurrentWork) {
    this.afterCurrentWork = afterCurrentWork;
  }

  /**
   * Opens a stream.
   *
   * @param afterCurrentWork see {@link BatchingStream}
   */
  static LeaderStream open(Channel channel, Metadata headers, Executor afterCurrentWork) {
    var stream = new LeaderStream(afterCurrentWork);
    ForwardingGrpc.newStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .forward(stream);
    return stream;
  }

  /** Sends a request, or reports that it was not sent. */
  void send(ForwardRequest request, Consumer<ForwardResult> answer) {
    boolean isOpen;
    BatchingStream<ForwardRequest> batching;
    synchronized (this) {
      batching = batches;
      if (state == State.BROKEN) {
        isOpen = false;
      } else {
        unanswered.put(request.getRequestId(), answer);
        isOpen = state == State.OPEN;
        if (!isOpen) {
          unsent.add(request);
          return;
        }
      }
    }
    if (!isOpen) {
      answer.accept(new Refused(Reason.NOT_LEADER));
    } else if (batching != null) {
      batching.send(request);
    } else {
      stream().send(request);
    }
  }

  synchronized boolean isBroken() {
    return state == State.BROKEN;
  }

  /** Ends the stream; unanswered requests fail. */
  void close() {
    stream().end();
    broken();
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<ForwardRequest> call) {
    out = new SerialStream<>(call);
  }

  @Override
  public void onNext(ForwardResponse response) {
    if (response.getRequestId() == 0) {
      opened(response.getReadsBatches());
    } else {
      deliver(response);
      response.getMoreList().forEach(this::deliver);
    }
  }

  private void deliver(ForwardResponse response) {
    Consumer<ForwardResult> answer;
    synchronized (this) {
      answer = unanswered.remove(response.getRequestId());
    }
    if (answer != null) {
      answer.accept(ForwardCodec.fromMessage(response));
    }
  }

  @Override
  public void onError(Throwable failure) {
    LOG.debug("stream to the leader broke: {}", failure.toString());
    broken();
  }

  @Override
  public void onCompleted() {
    broken();
  }

  private void opened(boolean readsBatches) {
    synchronized (this) {
      if (state != State.OPENING) {
        return;
      }
      state = State.OPEN;
      if (readsBatches) {
        batches = new BatchingStream<>(stream(), ForwardCodec::join, afterCurrentWork);
      }
      unsent.forEach(stream()::offer);
      unsent.clear();
    }
    stream().drain();
  }

  private void broken() {
    List<Consumer<ForwardResult>> answers;
    Reason reason;
    synchronized (this) {
      reason = state == State.OPENING ? Reason.NOT_LEADER : Reason.INDETERMINATE;
      state = State.BROKEN;
      answers = List.copyOf(unanswered.values());
      unanswered.clear();
      unsent.clear();
    }
    answers.forEach(answer -> answer.accept(new Refused(reason)));
  }

  private SerialStream<ForwardRequest> stream() {
    // gRPC sets this field during the call that opens the stream.
    return Objects.requireNonNull(out);
  }
}
