package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.BytesValue;
import dev.rollcall.server.gateway.etcd.EtcdKeys.Found;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends a range in parts, as fast as its client reads them. Thread-safe. */
final class RangeStream {
  /**
   * The method, which the generated code does not have. Its response has a {@code RangeResponse} in
   * field 1, so it has the encoding of a {@link BytesValue}.
   */
  static final MethodDescriptor<RangeRequest, BytesValue> METHOD =
      MethodDescriptor.newBuilder(
              ProtoUtils.marshaller(RangeRequest.getDefaultInstance()),
              ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
          .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
          .setFullMethodName(
              MethodDescriptor.generateFullMethodName(KVGrpc.SERVICE_NAME, "RangeStream"))
          .build();

  private static final int PART_BYTES_MAX = 256 << 10;

  private final ServerCallStreamObserver<BytesValue> call;

  /** The keys that are not sent yet; null before they are read, and after the end. */
  private @Nullable Found rest; // guarded by this

  private RangeStream(ServerCallStreamObserver<BytesValue> call) {
    this.call = call;
  }

  /** Returns the handler of the method, which reads ranges with this function. */
  static ServerCallHandler<RangeRequest, BytesValue> handler(
      Function<RangeRequest, CompletableFuture<Found>> ranges) {
    return ServerCalls.asyncServerStreamingCall((request, observer) -> {
      var call = (ServerCallStreamObserver<BytesValue>) observer;
      var stream = new RangeStream(call);
      call.setOnReadyHandler(stream::send);
      // With a handler set, answering a cancelled call does nothing; without one it throws.
      call.setOnCancelHandler(() -> {});
      var unused =
          CompletableFuture.completedFuture(request)
              .thenCompose(ranges)
              .whenComplete(stream::begin);
    });
  }

  private synchronized void begin(@Nullable Found found, @Nullable Throwable thrown) {
    if (found == null) {
      call.onError(EtcdErrors.of(thrown).toGrpc());
    } else {
      rest = found;
      send();
    }
  }

  /** Sends parts while the client accepts them. Only the last one has more than keys. */
  private synchronized void send() {
    for (Found found = rest; found != null && call.isReady(); found = rest) {
      RangeResult part = found.result().first(PART_BYTES_MAX);
      int keys = part.entries().size();
      if (keys == found.result().entries().size()) {
        rest = null;
        send(found.response());
        call.onCompleted();
      } else {
        rest = new Found(found.result().after(keys), found.header());
        send(part.answer(revision -> revision).clearCount().clearMore().build());
      }
    }
  }

  private void send(RangeResponse part) {
    call.onNext(BytesValue.of(part.toByteString()));
  }
}
