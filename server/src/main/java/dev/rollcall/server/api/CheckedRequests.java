package dev.rollcall.server.api;

import com.google.protobuf.MessageLite;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.v1.ErrorReason;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * Parses the requests of a method and handles errors: malformed bytes end the call with
 * INVALID_REQUEST, a message over the limit with REQUEST_TOO_LARGE. Without this class, gRPC would
 * answer malformed requests with UNKNOWN and log a stack trace for each.
 *
 * <p>The service sees such a call as cancelled by the client; its later responses are dropped.
 */
final class CheckedRequests {
  private CheckedRequests() {}

  /** The result of reading a request. */
  private sealed interface Read<A> {
    record Message<A>(A message) implements Read<A> {}

    record Refused<A>(Refusal refusal) implements Read<A> {}
  }

  /** Returns a method that refuses bad requests before the original method sees them. */
  static <A, B> ServerMethodDefinition<?, B> of(
      ServerMethodDefinition<A, B> method, int requestBytesMax) {
    MethodDescriptor<A, B> descriptor = method.getMethodDescriptor();
    var checked =
        descriptor.toBuilder(
                new Reader<>(descriptor.getRequestMarshaller(), requestBytesMax),
                descriptor.getResponseMarshaller())
            .build();
    ServerCallHandler<A, B> handler = method.getServerCallHandler();
    return ServerMethodDefinition.create(
        checked,
        (call, headers) -> {
          var endable = new EndableCall<>(CheckedRequests.<A, B>withOriginalType(call));
          Consumer<Refusal> refuse =
              descriptor.getRequestMarshaller() instanceof ProtocolErrors<A> errors
                  ? refusal -> endable.close(errors.status().apply(refusal), new Metadata())
                  : refusal -> StatusMapper.refuse(endable, refusal);
          return new Listener<>(refuse, handler.startCall(endable, headers));
        });
  }

  /**
   * Restores the type of a call. This is safe: requests reach the service only through its
   * listener, which this class wraps.
   */
  @SuppressWarnings("unchecked")
  private static <A, B> ServerCall<A, B> withOriginalType(ServerCall<Read<A>, B> call) {
    return (ServerCall<A, B>) (ServerCall<?, B>) call;
  }

  private record Reader<A>(Marshaller<A> marshaller, int bytesMax) implements Marshaller<Read<A>> {
    @Override
    public InputStream stream(Read<A> value) {
      throw new UnsupportedOperationException("a server sends no requests");
    }

    @Override
    public Read<A> parse(InputStream stream) {
      try {
        boolean isLengthKnown = stream instanceof KnownLength;
        if (isLengthKnown && stream.available() > bytesMax) {
          return tooLarge();
        }
        A message = marshaller.parse(stream);
        // The length of a compressed message is known only now.
        return !isLengthKnown && length(message) > bytesMax
            ? tooLarge()
            : new Read.Message<>(message);
      } catch (StatusRuntimeException e) {
        // gRPC reports a decompressed message above the limit of the port with this status.
        return e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED ? tooLarge() : malformed();
      } catch (IOException e) {
        // Read from memory, so this cannot happen.
        throw new UncheckedIOException(e);
      }
    }

    private Read<A> tooLarge() {
      return new Read.Refused<>(
          new Refusal(
              ErrorReason.REQUEST_TOO_LARGE, "a request can have at most " + bytesMax + " bytes"));
    }

    private Read<A> malformed() {
      return new Read.Refused<>(
          new Refusal(
              ErrorReason.INVALID_REQUEST, "the request is not a valid message of this method"));
    }

    private static int length(Object message) {
      return message instanceof MessageLite proto ? proto.getSerializedSize() : 0;
    }
  }

  private static final class Listener<A> extends ServerCall.Listener<Read<A>> {
    private final Consumer<Refusal> refuse;
    private final ServerCall.Listener<A> listener;
    private boolean isOver;

    Listener(Consumer<Refusal> refuse, ServerCall.Listener<A> listener) {
      this.refuse = refuse;
      this.listener = listener;
    }

    @Override
    public void onMessage(Read<A> read) {
      if (isOver) {
        return;
      }
      switch (read) {
        case Read.Message<A>(var message) -> listener.onMessage(message);
        case Read.Refused<A>(var refusal) -> {
          isOver = true;
          refuse.accept(refusal);
          listener.onCancel();
        }
      }
    }

    @Override
    public void onHalfClose() {
      if (!isOver) {
        listener.onHalfClose();
      }
    }

    @Override
    public void onCancel() {
      if (!isOver) {
        listener.onCancel();
      }
    }

    @Override
    public void onComplete() {
      if (!isOver) {
        listener.onComplete();
      }
    }

    @Override
    public void onReady() {
      if (!isOver) {
        listener.onReady();
      }
    }
  }
}
