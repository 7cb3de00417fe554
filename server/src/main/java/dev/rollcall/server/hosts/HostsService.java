package dev.rollcall.server.hosts;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.api.GrpcMethods;
import dev.rollcall.server.api.Headers;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.OutcomeRefusals;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.codec.RequestCodec;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.ListHostsRequest;
import dev.rollcall.v1.ListHostsResponse;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.PutHostResponse;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.v1.RemoveHostResponse;
import io.grpc.ServerServiceDefinition;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The service {@code rollcall.v1.Hosts}. */
public final class HostsService {
  private static final int PAGE_HOSTS_MAX = 1_000;
  private static final int PAGE_BYTES = 1 << 20;

  private final RequestHandler handler;
  private final Headers headers;
  private final Clock clock;

  /** Creates the service. */
  public HostsService(RequestHandler handler, Headers headers, Clock clock) {
    this.handler = handler;
    this.headers = headers;
    this.clock = clock;
  }

  /** The service for gRPC. */
  public ServerServiceDefinition grpc() {
    return new GrpcMethods(HostsGrpc.getServiceDescriptor(), clock)
        .unary(HostsGrpc.getPutHostMethod(), this::putHost)
        .unary(HostsGrpc.getRemoveHostMethod(), this::removeHost)
        .unary(HostsGrpc.getListHostsMethod(), this::listHosts)
        .service();
  }

  /** Records a host. */
  public CompletableFuture<PutHostResponse> putHost(Call call, PutHostRequest request) {
    return submit(call, RequestCodec.fromMessage(request))
        .thenApply(
            put -> PutHostResponse.newBuilder().setHeader(headers.at(put.revision())).build());
  }

  /** Removes a host. */
  public CompletableFuture<RemoveHostResponse> removeHost(Call call, RemoveHostRequest request) {
    return submit(call, RequestCodec.fromMessage(request))
        .thenApply(removed ->
            RemoveHostResponse.newBuilder()
                .setHeader(headers.at(removed.revision()))
                .setRemoved(removed.isChanged())
                .build());
  }

  /** Lists hosts. A search for silent ones may read many, so it leaves the event loop. */
  public CompletableFuture<ListHostsResponse> listHosts(Call call, ListHostsRequest request) {
    String namespace = ServiceKey.foldedNamespace(request.getNamespace());
    return handler
        .permit(call, Need.someOf(Right.READ, namespace))
        .thenCompose(caller -> handler.read(call, new Consistency.Any()))
        .thenApplyAsync(
            reading -> page(reading.view(), namespace, request), Thread::startVirtualThread);
  }

  /**
   * Checks the feature level before the request is forwarded. A leader of an earlier version cannot
   * read the command, and its refusal would make an agent wait instead of working without hosts.
   */
  private CompletableFuture<Outcome.HostEdited> submit(Call call, Request request) {
    if (handler.view(Caller.NODE).status().featureLevel() >= Features.HOSTS_LEVEL) {
      return handler.submit(call, request, Outcome.HostEdited.class);
    }
    return handler
        .read(call, new Consistency.Linearizable())
        .thenCompose(reading -> {
          StoreStatus status = reading.view().status();
          if (status.featureLevel() < Features.HOSTS_LEVEL) {
            throw new Refused(
                OutcomeRefusals.of(
                    new Outcome.FeatureLevelTooLow(
                        status.revision(), Features.HOSTS_LEVEL, status.featureLevel())));
          }
          return handler.submit(call, request, Outcome.HostEdited.class);
        });
  }

  private ListHostsResponse page(ReadView view, String namespace, ListHostsRequest request) {
    Catalog catalog = view.catalog();
    Stream<Host> all =
        request.getName().isEmpty()
            ? catalog.hosts(namespace, request.getAfter())
            : catalog.host(namespace, request.getName()).stream();
    Iterator<Host> hosts =
        all.filter(host -> !request.getSilentOnly() || host.getSilentSinceMillis() != 0).iterator();
    var page = ListHostsResponse.newBuilder().setHeader(headers.at(catalog.revision()));
    long bytes = 0;
    while (hosts.hasNext() && page.getHostsCount() < PAGE_HOSTS_MAX && bytes < PAGE_BYTES) {
      Host host = withoutTexts(hosts.next());
      bytes += host.getSerializedSize();
      page.addHosts(host);
    }
    return page.setMore(hosts.hasNext()).build();
  }

  private static Host withoutTexts(Host host) {
    Host.Builder shorter = host.toBuilder();
    for (HealthCheck.Builder check : shorter.getChecksBuilderList()) {
      check.clearNotes().clearOutput().clearDefinition();
    }
    return shorter.build();
  }
}
