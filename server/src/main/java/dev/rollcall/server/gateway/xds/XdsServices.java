package dev.rollcall.server.gateway.xds;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.api.EncodedMessage;
import dev.rollcall.server.api.GrpcMethods;
import dev.rollcall.server.api.GrpcStream;
import dev.rollcall.server.api.UnreadResponses;
import dev.rollcall.server.gateway.spi.Endpoints;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.metrics.NodeMetrics;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.StreamRequests;
import dev.rollcall.server.watch.WatchLimits;
import dev.rollcall.v1.ErrorReason;
import io.envoyproxy.envoy.service.discovery.v3.AggregatedDiscoveryServiceGrpc;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryRequest;
import io.envoyproxy.envoy.service.endpoint.v3.EndpointDiscoveryServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The gRPC services of xDS. */
public final class XdsServices {
  private final XdsPump pump;
  private final Clock clock;

  /** Starts the xds thread, and opens the services whose streams it owns. */
  public static Endpoints open(NodeParts parts) {
    var driver =
        XdsDriver.start(
            new XdsPump.Parts(
                parts.handler(),
                parts.accessEpoch(),
                parts.clock(),
                parts.node().historyId(),
                parts.members().get().self(),
                WatchLimits.of(Runtime.getRuntime().maxMemory() / 2)
                    .withCallerMax(parts.config().limits().callerWatches())),
            parts.fatal());
    WarmUp.schedule(driver.pump());
    var services = new XdsServices(driver.pump(), parts.clock());
    measure(driver.pump(), parts.metrics());
    return Endpoints.NONE
        .withGrpc(services.grpc(parts.streams().unreadStreams()))
        .withCloseable(driver);
  }

  private static void measure(XdsPump pump, NodeMetrics metrics) {
    metrics.gauge(
        () -> pump, "xds.streams", "Streams of xDS clients that are open", XdsPump::streams);
    metrics.gauge(
        () -> pump, "xds.names", "Resource names that xDS clients subscribe to", XdsPump::names);
    metrics.counter(pump, "xds.messages", "Messages sent to xDS clients", XdsPump::messagesSent);
    metrics.counter(
        pump, "xds.refused", "Responses that xDS clients have rejected", XdsPump::rejections);
  }

  private XdsServices(XdsPump pump, Clock clock) {
    this.pump = pump;
    this.clock = clock;
  }

  private List<ServerServiceDefinition> grpc(UnreadResponses streamLimit) {
    var all = AggregatedDiscoveryServiceGrpc.getStreamAggregatedResourcesMethod();
    var allDelta = AggregatedDiscoveryServiceGrpc.getDeltaAggregatedResourcesMethod();
    var endpoints = EndpointDiscoveryServiceGrpc.getStreamEndpointsMethod();
    var endpointsDelta = EndpointDiscoveryServiceGrpc.getDeltaEndpointsMethod();
    var aggregated = new GrpcMethods(AggregatedDiscoveryServiceGrpc.getServiceDescriptor(), clock);
    addSotw(aggregated, all, Optional.empty());
    addDelta(aggregated, allDelta, Optional.empty());
    var ofEndpoints = new GrpcMethods(EndpointDiscoveryServiceGrpc.getServiceDescriptor(), clock);
    addSotw(ofEndpoints, endpoints, Optional.of(ResourceType.ENDPOINTS));
    addDelta(ofEndpoints, endpointsDelta, Optional.of(ResourceType.ENDPOINTS));
    ofEndpoints.unary(
        EndpointDiscoveryServiceGrpc.getFetchEndpointsMethod(),
        (call, request) ->
            CompletableFuture.failedFuture(
                new Refused(ErrorReason.NOT_SUPPORTED, "use the method StreamEndpoints")));
    return List.of(
        streamLimit.limit(aggregated.service(), all, allDelta),
        streamLimit.limit(ofEndpoints.service(), endpoints, endpointsDelta));
  }

  private void addSotw(
      GrpcMethods methods,
      MethodDescriptor<DiscoveryRequest, ?> method,
      Optional<ResourceType> only) {
    add(
        methods,
        EncodedMessage.withEncodedResponses(method),
        XdsRequest::of,
        only,
        SotwSubscriptions::new);
  }

  private void addDelta(
      GrpcMethods methods,
      MethodDescriptor<DeltaDiscoveryRequest, ?> method,
      Optional<ResourceType> only) {
    add(
        methods,
        EncodedMessage.withEncodedResponses(method),
        XdsRequest::of,
        only,
        DeltaSubscriptions::new);
  }

  private <Q> void add(
      GrpcMethods methods,
      MethodDescriptor<Q, EncodedMessage> method,
      Function<Q, XdsRequest> read,
      Optional<ResourceType> only,
      BiFunction<XdsStream, ResourceType, Subscriptions> kind) {
    methods.add(
        method,
        caller ->
            GrpcStream.handler(
                client -> new Translated<>(pump.open(caller, client, only, kind), read)));
  }

  /** Translates the requests of both variants. */
  private record Translated<Q>(StreamRequests<XdsRequest> stream, Function<Q, XdsRequest> read)
      implements StreamRequests<Q> {
    @Override
    public void take(Q request) {
      stream.take(read.apply(request));
    }

    @Override
    public void ready() {
      stream.ready();
    }

    @Override
    public void complete() {
      stream.complete();
    }

    @Override
    public void cancel() {
      stream.cancel();
    }
  }
}
