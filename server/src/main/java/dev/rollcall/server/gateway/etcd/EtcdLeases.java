package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.ByteString;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.OutcomeRefusals;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The service {@code etcdserverpb.Lease}. Thread-safe. */
final class EtcdLeases {
  private final RequestHandler handler;
  private final EtcdHeaders headers;
  private final String namespace;

  EtcdLeases(RequestHandler handler, EtcdHeaders headers, String namespace) {
    this.handler = handler;
    this.headers = headers;
    this.namespace = namespace;
  }

  private static long seconds(long millis) {
    return TimeUnit.MILLISECONDS.toSeconds(millis);
  }

  CompletableFuture<LeaseGrantResponse> grant(Call call, LeaseGrantRequest request) {
    long millis = TimeUnit.SECONDS.toMillis(Math.max(1, request.getTTL()));
    return handler
        .submit(call, Request.of(new Command.GrantLease(namespace, millis, request.getID())))
        .thenApply(outcome ->
            switch (outcome) {
              case Outcome.LeaseGranted granted ->
                  LeaseGrantResponse.newBuilder()
                      .setHeader(headers.at(granted.revision()))
                      .setID(granted.leaseId())
                      .setTTL(seconds(granted.ttlMillis()))
                      .build();
              case Outcome.LeaseExists exists -> throw EtcdErrors.leaseExists();
              default -> throw EtcdErrors.of(OutcomeRefusals.of(outcome));
            });
  }

  CompletableFuture<LeaseRevokeResponse> revoke(Call call, LeaseRevokeRequest request) {
    if (request.getID() <= 0) {
      throw EtcdErrors.leaseNotFound();
    }
    return handler
        .submit(
            call, Request.of(new Command.RevokeLease(request.getID())), Outcome.LeaseRevoked.class)
        .thenApply(revoked ->
            LeaseRevokeResponse.newBuilder().setHeader(headers.at(revoked.revision())).build());
  }

  /** Renews a lease. In the response, the time to live is 0 if the lease does not exist. */
  CompletableFuture<LeaseKeepAliveResponse> keepAlive(Call call, LeaseKeepAliveRequest request) {
    return (request.getID() > 0
            ? handler.renew(call, List.of(request.getID()))
            : CompletableFuture.completedFuture(List.of(0L)))
        .thenApply(left ->
            LeaseKeepAliveResponse.newBuilder()
                .setHeader(headers.at(handler.view(call.caller()).status().revision()))
                .setID(request.getID())
                .setTTL(seconds(left.getFirst()))
                .build());
  }

  /** Returns the granted time to live also as the remaining time, which only the leader knows. */
  CompletableFuture<LeaseTimeToLiveResponse> timeToLive(Call call, LeaseTimeToLiveRequest request) {
    return handler
        .permit(call, Need.someOf(Right.READ_KEYS, namespace))
        .thenCompose(known -> handler.read(call, new Consistency.Linearizable()))
        .thenApplyAsync(
            reading -> {
              OptionalLong ttl = reading.view().ttlMillis(request.getID());
              var answer =
                  LeaseTimeToLiveResponse.newBuilder()
                      .setHeader(headers.at(reading.view().status().revision()))
                      .setID(request.getID())
                      .setTTL(ttl.isPresent() ? seconds(ttl.getAsLong()) : -1)
                      .setGrantedTTL(ttl.isPresent() ? seconds(ttl.getAsLong()) : 0);
              if (request.getKeys() && ttl.isPresent()) {
                var range = KeyRange.ALL;
                var view =
                    reading.view().keys(List.of(Need.allKeys(Right.READ_KEYS, namespace, "")));
                range.entries(view, namespace).stream()
                    .filter(entry -> entry.leaseId() == request.getID())
                    .forEach(entry -> answer.addKeys(ByteString.copyFromUtf8(entry.key())));
              }
              return answer.build();
            },
            Thread::startVirtualThread);
  }
}
