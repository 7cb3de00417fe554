package dev.rollcall.server.gateway.etcd;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.api.CallDeadline;
import dev.rollcall.server.api.GrpcMethods;
import dev.rollcall.server.api.KeepAliveStream;
import dev.rollcall.server.api.OpenStreams;
import dev.rollcall.server.api.ProtocolErrors;
import dev.rollcall.server.api.UnaryMethod;
import dev.rollcall.server.gateway.spi.Endpoints;
import dev.rollcall.server.gateway.spi.NodeMessages;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.gateway.spi.NodeParts.GrpcStreams;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.v1.LogInRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The gRPC services of etcd's API, which use the registry's keys. Thread-safe. */
public final class EtcdServices {
  /** The namespace of etcd's keys, so that a scan never returns other keys. */
  static final String NAMESPACE = "etcd";

  private final RequestHandler handler;
  private final Clock clock;
  private final NodeMessages node;
  private final EtcdHeaders headers;
  final EtcdKeys keys;
  final EtcdLeases leases;
  final EtcdMembers members;
  private final EtcdElections elections;

  /** Opens the services for gRPC, and as JSON for HTTP. */
  public static Endpoints open(NodeParts parts) {
    var services =
        new EtcdServices(
            parts.handler(),
            parts.clock(),
            parts.node(),
            parts.streams().unreadResponses().responseBytesMax());
    return Endpoints.NONE
        .withHttp(new EtcdRoutes(services, parts.handler()))
        .withGrpc(services.grpc(parts.streams()));
  }

  private EtcdServices(
      RequestHandler handler, Clock clock, NodeMessages node, long responseBytesMax) {
    this.handler = handler;
    this.clock = clock;
    this.node = node;
    headers =
        new EtcdHeaders(
            EtcdHeaders.number(node.clusterId()), EtcdHeaders.number(node.nodeId()), node.term());
    keys = new EtcdKeys(handler, headers, NAMESPACE, responseBytesMax);
    leases = new EtcdLeases(handler, headers, NAMESPACE);
    members = new EtcdMembers(headers, node);
    var queues = new EtcdQueues(handler, clock, NAMESPACE, node.historyId());
    elections = new EtcdElections(this, headers, queues, handler);
  }

  private List<ServerServiceDefinition> grpc(GrpcStreams streams) {
    return Stream.of(
            streams
                .unreadResponses()
                .limit(keyService().definition(), KVGrpc.getRangeMethod(), RangeStream.METHOD),
            streams.unreadStreams().limit(watchService().definition(), WatchGrpc.getWatchMethod()),
            leaseService(streams.keepAlives()).definition(),
            new Service(ClusterGrpc.getServiceDescriptor())
                .unary(ClusterGrpc.getMemberListMethod(), members::list)
                .definition(),
            new Service(MaintenanceGrpc.getServiceDescriptor())
                .unary(MaintenanceGrpc.getStatusMethod(), members::status)
                .unary(MaintenanceGrpc.getAlarmMethod(), members::alarms)
                .unary(MaintenanceGrpc.getDefragmentMethod(), members::defragment)
                .definition(),
            new Service(AuthGrpc.getServiceDescriptor())
                .unary(AuthGrpc.getAuthenticateMethod(), this::authenticate)
                .definition(),
            new Service(LockGrpc.getServiceDescriptor())
                .unary(LockGrpc.getLockMethod(), elections::lock)
                .unary(LockGrpc.getUnlockMethod(), elections::unlock)
                .definition(),
            new Service(ElectionGrpc.getServiceDescriptor())
                .unary(ElectionGrpc.getCampaignMethod(), elections::campaign)
                .unary(ElectionGrpc.getProclaimMethod(), elections::proclaim)
                .unary(ElectionGrpc.getLeaderMethod(), elections::leader)
                .unary(ElectionGrpc.getResignMethod(), elections::resign)
                .definition())
        .map(service -> ServerInterceptors.intercept(service, new Tokens()))
        .toList();
  }

  private Service keyService() {
    var methods = new ArrayList<>(KVGrpc.getServiceDescriptor().getMethods());
    methods.add(RangeStream.METHOD);
    var descriptor =
        ServiceDescriptor.newBuilder(KVGrpc.SERVICE_NAME)
            .setSchemaDescriptor(KVGrpc.getServiceDescriptor().getSchemaDescriptor());
    methods.forEach(descriptor::addMethod);
    return new Service(descriptor.build())
        .stream(
                RangeStream.METHOD,
                caller ->
                    RangeStream.handler(request ->
                        keys.find(
                            new Call(caller, CallDeadline.nanos(clock)), request, found -> found)))
            .unary(KVGrpc.getRangeMethod(), keys::range)
            .unary(KVGrpc.getPutMethod(), keys::put)
            .unary(KVGrpc.getDeleteRangeMethod(), keys::delete)
            .unary(KVGrpc.getTxnMethod(), keys::transact)
            .unary(KVGrpc.getCompactMethod(), keys::compact);
  }

  private Service leaseService(OpenStreams open) {
    return new Service(LeaseGrpc.getServiceDescriptor())
            .unary(LeaseGrpc.getLeaseGrantMethod(), leases::grant)
            .unary(LeaseGrpc.getLeaseRevokeMethod(), leases::revoke)
            .unary(LeaseGrpc.getLeaseTimeToLiveMethod(), leases::timeToLive)
            .stream(LeaseGrpc.getLeaseKeepAliveMethod(), caller -> keepAlive(caller, open));
  }

  private Service watchService() {
    return new Service(WatchGrpc.getServiceDescriptor())
        .stream(
            WatchGrpc.getWatchMethod(),
            caller -> EtcdWatchClient.handler(handler, caller, this::watches));
  }

  WatchTranslation watches() {
    return new WatchTranslation(headers, NAMESPACE, node.historyId());
  }

  CompletableFuture<AuthenticateResponse> authenticate(Call call, AuthenticateRequest request) {
    var logIn =
        LogInRequest.newBuilder().setName(request.getName()).setPassword(request.getPassword());
    return CompletableFuture.completedFuture(logIn.build())
        .thenCompose(it -> node.logIn().apply(call, it))
        .exceptionally(thrown -> {
          throw refusedLogIn(thrown);
        })
        .thenApply(token ->
            AuthenticateResponse.newBuilder()
                .setHeader(headers.at(handler.view(call.caller()).status().revision()))
                .setToken(token.getToken())
                .build());
  }

  /**
   * Returns the error for a failed login. A right password gets a token in every access mode, so
   * that its client continues to work once access is enforced.
   */
  private EtcdRefusal refusedLogIn(Throwable thrown) {
    EtcdRefusal refusal = EtcdErrors.of(thrown);
    if (refusal.code() != Status.Code.UNAUTHENTICATED
        && refusal.code() != Status.Code.INVALID_ARGUMENT) {
      return refusal;
    }
    return handler.view(Caller.NODE).access().isEnforced()
        ? EtcdErrors.authenticationFailed()
        : EtcdErrors.authenticationNotEnabled();
  }

  private ServerCallHandler<LeaseKeepAliveRequest, LeaseKeepAliveResponse> keepAlive(
      Caller caller, OpenStreams open) {
    return ServerCalls.asyncBidiStreamingCall(observer ->
        KeepAliveStream.open(
            request -> leases.keepAlive(new Call(caller, CallDeadline.nanos(clock)), request),
            thrown -> EtcdErrors.of(thrown).toGrpc(),
            open,
            (ServerCallStreamObserver<LeaseKeepAliveResponse>) observer));
  }

  /** A gRPC service that answers unsupported methods with an error. */
  private final class Service {
    private final ServiceDescriptor generated;
    private final GrpcMethods methods;
    private final Set<String> supported = new HashSet<>();

    Service(ServiceDescriptor generated) {
      this.generated = generated;
      methods = new GrpcMethods(generated, clock);
    }

    <Q, A> Service unary(MethodDescriptor<Q, A> method, UnaryMethod<Q, A> body) {
      supported.add(method.getFullMethodName());
      methods.unary(
          ProtocolErrors.of(method, refusal -> EtcdErrors.of(refusal).status()),
          (call, request) -> {
            try {
              return body.answer(call, request)
                  .exceptionallyCompose(
                      thrown -> CompletableFuture.failedFuture(EtcdErrors.of(thrown).toGrpc()));
            } catch (RuntimeException e) {
              return CompletableFuture.failedFuture(EtcdErrors.of(e).toGrpc());
            }
          });
      return this;
    }

    <Q, A> Service stream(
        MethodDescriptor<Q, A> method, Function<Caller, ServerCallHandler<Q, A>> handler) {
      supported.add(method.getFullMethodName());
      methods.add(method, handler);
      return this;
    }

    ServerServiceDefinition definition() {
      for (MethodDescriptor<?, ?> method : generated.getMethods()) {
        if (!supported.contains(method.getFullMethodName())) {
          refuse(method);
        }
      }
      return methods.service();
    }

    private <Q, A> void refuse(MethodDescriptor<Q, A> method) {
      String name = String.valueOf(method.getBareMethodName());
      methods.add(
          method,
          caller ->
              (call, headers) -> {
                EtcdRefusal refusal = EtcdErrors.unsupported(name);
                call.close(refusal.status(), new Metadata());
                return new ServerCall.Listener<>() {};
              });
    }
  }

  /** Reads the token from the header in which etcd's clients send it. */
  private static final class Tokens implements ServerInterceptor {
    private static final Metadata.Key<String> TOKEN =
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      String token = headers.get(TOKEN);
      if (token != null && !headers.containsKey(AUTHORIZATION)) {
        headers.put(AUTHORIZATION, "Bearer " + token);
      }
      return next.startCall(call, headers);
    }
  }
}
