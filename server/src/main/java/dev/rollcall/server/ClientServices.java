package dev.rollcall.server;

import dev.rollcall.raft.core.Role;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.access.AccessService;
import dev.rollcall.server.access.Authorizer;
import dev.rollcall.server.api.HistoryCheck;
import dev.rollcall.server.api.OpenStreams;
import dev.rollcall.server.api.UnreadResponses;
import dev.rollcall.server.cluster.ClusterService;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.server.config.TlsConfig;
import dev.rollcall.server.discovery.DiscoveryService;
import dev.rollcall.server.discovery.FilteredResponses;
import dev.rollcall.server.discovery.HistoryService;
import dev.rollcall.server.discovery.ResponseThreads;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.Gateway;
import dev.rollcall.server.gateway.http.HttpLimits;
import dev.rollcall.server.gateway.http.HttpRoutes;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.gateway.spi.Endpoints;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.gateway.spi.NodeParts.GrpcStreams;
import dev.rollcall.server.gateway.spi.NodeParts.OwnServices;
import dev.rollcall.server.gateway.spi.Protocol;
import dev.rollcall.server.hosts.HostsService;
import dev.rollcall.server.hosts.SilentHosts;
import dev.rollcall.server.keys.KeysService;
import dev.rollcall.server.metrics.NodeMetrics;
import dev.rollcall.server.operations.OperationsService;
import dev.rollcall.server.registration.RegistrationService;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.KeysGrpc;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The services of a node for clients: those of {@code rollcall.v1}, and the enabled protocols of
 * other products.
 */
final class ClientServices implements AutoCloseable {
  private final Parts parts;
  private final OpenStreams keepAlives = new OpenStreams();
  private final UnreadResponses responseLimit = new UnreadResponses();
  private final UnreadResponses streamLimit = new UnreadResponses();
  private final ResponseMemory httpResponses = ResponseMemory.ofThisProcess();
  private final Closers threadClosers = new Closers();
  private final Closers protocolClosers = new Closers();

  /**
   * The dependencies of the services.
   *
   * @param protocols the enabled protocols
   * @param fatal ends the node when a thread of a protocol fails
   */
  record Parts(
      ServerConfig config,
      List<Protocol> protocols,
      Clock clock,
      NodeMetrics metrics,
      Ports ports,
      Node node,
      Authorizer authorizer,
      RequestHandler handler,
      ClusterService cluster,
      AccessService access,
      Consumer<Throwable> fatal) {}

  /** Creates the services; {@link #open} opens them to clients. */
  ClientServices(Parts parts) {
    this.parts = parts;
    measure(parts.metrics());
  }

  private void measure(NodeMetrics metrics) {
    metrics.gauge(
        () -> keepAlives, "keepalive.streams", "Open streams of keepalives", OpenStreams::count);
    metrics.gauge(
        () -> responseLimit,
        "answers.unread.bytes",
        "Bytes of large answers that clients have not read yet",
        UnreadResponses::allBytes);
    metrics.gauge(
        () -> streamLimit,
        "watch.unread.bytes",
        "Bytes that watch streams have sent and clients have not read yet, plus 8 KiB for each open"
            + " stream",
        UnreadResponses::allBytes);
    metrics.gauge(
        () -> httpResponses,
        "http.answers.bytes",
        "Memory of answers over HTTP",
        ResponseMemory::bytes);
    metrics.gauge(
        () -> parts.handler().view(Caller.NODE).catalog(),
        "hosts.silent",
        "Hosts that are kept although the lease of their agent has expired",
        Catalog::silentCount);
  }

  /**
   * Opens the protocols, then the ports to clients.
   *
   * @throws dev.rollcall.server.config.StartFailure when a protocol cannot bind its port
   */
  void open() {
    var filteredResponses =
        new FilteredResponses(threadClosers.add(ResponseThreads.ofFilters()), parts.clock());
    OwnServices ownServices = ownServices(filteredResponses);
    var grpc = new ArrayList<ServerServiceDefinition>();
    var http = new ArrayList<HttpRoutes>();
    NodeParts node = nodeParts(ownServices, filteredResponses);
    for (Protocol protocol : parts.protocols()) {
      Endpoints endpoints = protocol.open().apply(node);
      endpoints.closeables().forEach(protocolClosers::add);
      grpc.addAll(endpoints.grpc());
      http.addAll(endpoints.http());
    }
    grpc.addAll(grpc(ownServices));
    parts
        .ports()
        .openToClients(HistoryCheck.before(grpc, parts.node().headers.historyId()), gateway(http));
    parts.node().updateHealth();
    sweepSilentHosts();
  }

  private void sweepSilentHosts() {
    var silent =
        new SilentHosts(
            parts.handler(),
            parts.config().silentHostRetention(),
            () -> parts.node().status().role() == Role.LEADER,
            parts.node().registry.clusterClock());
    long millis = SilentHosts.INTERVAL.toMillis();
    var sweeps =
        parts
            .ports()
            .clientLoops
            .timer()
            .scheduleWithFixedDelay(silent::sweep, millis, millis, TimeUnit.MILLISECONDS);
    protocolClosers.add(() -> sweeps.cancel(false));
  }

  /** Ends the streams of keepalives and of the protocols. */
  void endStreams(Refusal refusal) {
    keepAlives.endAll(refusal);
    protocolClosers.close();
  }

  @Override
  public void close() {
    protocolClosers.close();
    threadClosers.close();
  }

  private OwnServices ownServices(FilteredResponses filteredResponses) {
    var headers = parts.node().headers;
    var historyService =
        new HistoryService(
            parts.handler(),
            headers,
            parts.node().registry.clusterClock(),
            threadClosers.add(ResponseThreads.ofHistory()));
    var rowThreads = threadClosers.add(ResponseThreads.ofRows());
    return new OwnServices(
        new RegistrationService(parts.handler(), headers, parts.clock()),
        new DiscoveryService(
            parts.handler(), headers, rowThreads, filteredResponses, historyService),
        new OperationsService(parts.handler(), headers, parts.clock()),
        new HostsService(parts.handler(), headers, parts.clock()),
        parts.ports().calls);
  }

  private NodeParts nodeParts(OwnServices ownServices, FilteredResponses filteredResponses) {
    var description = new NodeDescription(parts.node());
    return new NodeParts(
        parts.handler(),
        ownServices,
        filteredResponses,
        description::members,
        description.messages(
            parts.cluster(),
            parts.access(),
            parts.config().tls().client() != TlsConfig.Accepts.OFF),
        parts.config(),
        () -> parts.authorizer().rules().epoch(),
        parts.clock(),
        parts.ports().clientLoops.timer(),
        parts.metrics(),
        httpResponses,
        new GrpcStreams(responseLimit, streamLimit, keepAlives),
        parts.fatal());
  }

  private List<ServerServiceDefinition> grpc(OwnServices ownServices) {
    var keys = new KeysService(parts.handler(), parts.node().headers, parts.clock());
    return List.of(
        ownServices.registration().grpc(keepAlives),
        responseLimit.limit(
            streamLimit.limit(
                ownServices.discovery().grpc(parts.clock()), DiscoveryGrpc.getWatchMethod()),
            DiscoveryGrpc.getResolveMethod(),
            DiscoveryGrpc.getListServicesMethod(),
            DiscoveryGrpc.getListChangesMethod(),
            DiscoveryGrpc.getResolveAtMethod(),
            DiscoveryGrpc.getGetInstanceMethod()),
        ownServices.operations().grpc(),
        responseLimit.limit(ownServices.hosts().grpc(), HostsGrpc.getListHostsMethod()),
        responseLimit.limit(keys.grpc(), KeysGrpc.getGetKeyMethod(), KeysGrpc.getRangeKeysMethod()),
        parts.access().grpc(),
        parts.cluster().grpc());
  }

  private Gateway gateway(List<HttpRoutes> routes) {
    var gateway =
        new Gateway(
            routes,
            parts.clock(),
            HttpLimits.ofThisProcess(),
            httpResponses,
            parts.ports().origins,
            parts.ports().httpCallers,
            this::requireAnyRight);
    parts
        .metrics()
        .gauge(() -> gateway, "http.streams", "Open streams over HTTP", Gateway::streams);
    return gateway;
  }

  /**
   * Refuses HTTP requests of callers without any right while access is enforced. A token that
   * expired less than a day ago is sufficient here, because the request may renew a lease.
   */
  private void requireAnyRight(Call call) {
    if (parts.authorizer().isEnforced(call.caller())) {
      var unused = Answers.await(parts.handler().permit(call, Need.ANY_RIGHT.toRenew()));
    }
  }
}
