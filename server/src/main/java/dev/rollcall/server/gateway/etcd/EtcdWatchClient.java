package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rollcall.server.api.GrpcStream;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.server.request.WatchClient;
import dev.rollcall.server.request.WatchRequests;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCallHandler;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** A client that watches keys through etcd's gRPC API. */
final class EtcdWatchClient implements WatchClient {
  private static final Context.Key<Boolean> NEEDS_LEADER = Context.key("etcd-needs-leader");
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private final ServerCallStreamObserver<WatchResponse> call;
  private final WatchTranslation translation;
  private final Object connection;
  private final boolean needsLeader;
  private boolean isOver;

  private EtcdWatchClient(
      ServerCallStreamObserver<WatchResponse> call, WatchTranslation translation) {
    this.call = call;
    this.translation = translation;
    connection = GrpcStream.currentConnection();
    needsLeader = NEEDS_LEADER.get();
  }

  /** Returns the gRPC handler of the method Watch, which uses the registry's watches. */
  static ServerCallHandler<WatchRequest, WatchResponse> handler(
      RequestHandler handler,
      Caller caller,
      java.util.function.Supplier<WatchTranslation> translations) {
    ServerCallHandler<WatchRequest, WatchResponse> streams =
        ServerCalls.asyncBidiStreamingCall(observer ->
            open(
                handler,
                caller,
                (ServerCallStreamObserver<WatchResponse>) observer,
                translations.get()));
    return GrpcStream.withConnection((call, headers) ->
        Contexts.interceptCall(
            Context.current().withValue(NEEDS_LEADER, "true".equals(headers.get(HAS_LEADER))),
            call,
            headers,
            streams));
  }

  private static StreamObserver<WatchRequest> open(
      RequestHandler handler,
      Caller caller,
      ServerCallStreamObserver<WatchResponse> call,
      WatchTranslation translation) {
    call.disableAutoRequest();
    var client = new EtcdWatchClient(call, translation);
    WatchRequests requests = handler.watch(caller, client);
    call.setOnReadyHandler(requests::ready);
    call.setOnCancelHandler(requests::cancel);
    return new StreamObserver<>() {
      @Override
      public void onNext(WatchRequest request) {
        try {
          translation
              .toRegistry(request)
              .ifPresentOrElse(requests::take, requests::requestProgress);
        } catch (RuntimeException e) {
          client.end(EtcdErrors.of(e));
          requests.cancel();
        }
      }

      @Override
      public void onError(Throwable failure) {
        requests.cancel();
      }

      @Override
      public void onCompleted() {
        requests.complete();
      }
    };
  }

  @Override
  public Object connection() {
    return connection;
  }

  @Override
  public boolean isReady() {
    return call.isReady();
  }

  @Override
  public synchronized void send(List<ByteString> slices) {
    try {
      var message = dev.rollcall.v1.WatchResponse.parseFrom(ByteString.copyFrom(slices));
      if (needsLeader && WatchTranslation.isLeaderless(message)) {
        end(EtcdErrors.noLeader());
      } else {
        answer(translation.toEtcd(message));
      }
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the node's own message cannot be decoded", e);
    } catch (EtcdRefusal e) {
      end(e);
    }
  }

  @Override
  public void progress(long revision) {
    answer(List.of(translation.progress(revision)));
  }

  /** Sends responses. Synchronized, since another thread may end the call. */
  private synchronized void answer(List<WatchResponse> messages) {
    if (!isOver) {
      messages.forEach(call::onNext);
    }
  }

  private synchronized void end(EtcdRefusal refusal) {
    if (!isOver) {
      isOver = true;
      call.onError(refusal.toGrpc());
    }
  }

  @Override
  public void request(int count) {
    call.request(count);
  }

  @Override
  public synchronized void end() {
    if (!isOver) {
      isOver = true;
      call.onCompleted();
    }
  }

  @Override
  public void end(Refusal refusal) {
    end(EtcdErrors.of(refusal));
  }
}
