package dev.rollcall.chaos.outage;

import com.google.protobuf.MessageLite;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.Endpoint;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.KeepAliveRequest;
import dev.rollcall.v1.KeepAliveResponse;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegisterResponse;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResolveRequest;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A client of {@code rollcall.v1}, with a stream of keepalives. */
final class GrpcConnection implements Connection {
  /** The time within which all clients must be served, so that no client gives up earlier. */
  private static final long TIMEOUT_SECONDS = 30;

  private final Identity identity;
  private final List<Integer> ports;
  private final ReentrantLock lock = new ReentrantLock();
  private int node; // guarded by lock
  private @Nullable GrpcSocket socket; // guarded by lock
  private volatile long leaseId;
  private long incarnation;
  private @Nullable KeepAlives keepAlives;

  private record KeepAlives(GrpcSocket socket, GrpcSocket.Call call) {}

  GrpcConnection(Identity identity, List<Integer> ports) {
    this.identity = identity;
    this.ports = ports;
    node = identity.number();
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
    return call(
        RegistrationGrpc.getRegisterMethod(),
        request.build(),
        message -> {
          leaseId = RegisterResponse.parseFrom(message).getLeaseId();
          return Reply.SERVED;
        });
  }

  @Override
  public Reply renew() {
    var request = KeepAliveRequest.newBuilder().addLeaseIds(leaseId).build();
    try {
      GrpcSocket current = socket();
      KeepAlives stream = keepAlives;
      if (stream != null && stream.socket().equals(current)) {
        current.send(stream.call(), request);
      } else {
        var method = RegistrationGrpc.getKeepAliveMethod();
        stream = new KeepAlives(current, current.call(method, request, TIMEOUT_SECONDS));
      }
      Reply reply =
          stream
              .call()
              .responses()
              .next(
                  TIMEOUT_SECONDS,
                  message ->
                      KeepAliveResponse.parseFrom(message).getRenewals(0).getAlive()
                          ? Reply.SERVED
                          : Reply.LEASE_GONE);
      keepAlives = reply instanceof Reply.Served ? stream : null;
      return reply;
    } catch (IOException e) {
      return new Reply.Failed(e.toString());
    }
  }

  @Override
  public Reply lookUp() {
    var request = ResolveRequest.newBuilder().setService(identity.service()).build();
    return call(DiscoveryGrpc.getResolveMethod(), request, message -> Reply.SERVED);
  }

  @Override
  public void moveToNextNode() {
    lock.lock();
    try {
      node++;
      if (socket != null) {
        socket.close();
        socket = null;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      lock.unlock();
    }
  }

  private Reply call(
      MethodDescriptor<?, ?> method, MessageLite request, GrpcResponses.Reader reader) {
    try {
      return socket()
          .call(method, request, TIMEOUT_SECONDS)
          .responses()
          .next(TIMEOUT_SECONDS, reader);
    } catch (IOException e) {
      return new Reply.Failed(e.toString());
    }
  }

  private GrpcSocket socket() throws IOException {
    lock.lock();
    try {
      if (socket == null) {
        socket = GrpcSocket.connect(ports.get(node % ports.size()));
      }
      return socket;
    } finally {
      lock.unlock();
    }
  }
}
