package dev.rollcall.server.gateway.spi;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.api.OpenStreams;
import dev.rollcall.server.api.UnreadResponses;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.server.discovery.DiscoveryService;
import dev.rollcall.server.discovery.FilteredResponses;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.hosts.HostsService;
import dev.rollcall.server.metrics.CallMetrics;
import dev.rollcall.server.metrics.NodeMetrics;
import dev.rollcall.server.operations.OperationsService;
import dev.rollcall.server.registration.RegistrationService;
import dev.rollcall.server.request.RequestHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The parts of a node that a protocol may use.
 *
 * @param handler reads and writes the registry; most protocols need only this
 * @param own services of {@code rollcall.v1}, for protocols that convert their requests to its
 *     messages
 * @param filtered computes responses that use filters
 * @param members returns the current members, according to this node
 * @param node ids and state of the node, as messages of {@code rollcall.v1}
 * @param config the settings of the node, some of which are for single protocols
 * @param accessEpoch returns a number that increases with each change of the access rules
 * @param timer executor for short tasks that do not block; it is stopped after the endpoints
 * @param metrics registry for the protocol's own metrics
 * @param answers limits the memory of responses over HTTP
 * @param streams limits and ends calls over gRPC
 * @param fatal ends the node when a thread of the protocol fails
 */
public record NodeParts(
    RequestHandler handler,
    OwnServices own,
    FilteredResponses filtered,
    Supplier<Members> members,
    NodeMessages node,
    ServerConfig config,
    LongSupplier accessEpoch,
    Clock clock,
    ScheduledExecutorService timer,
    NodeMetrics metrics,
    ResponseMemory answers,
    GrpcStreams streams,
    Consumer<Throwable> fatal) {
  /**
   * The services of {@code rollcall.v1}.
   *
   * @param calls counts calls over other protocols
   */
  public record OwnServices(
      RegistrationService registration,
      DiscoveryService discovery,
      OperationsService operations,
      HostsService hosts,
      CallMetrics calls) {}

  /**
   * The limits of gRPC calls, which all services at the port share.
   *
   * @param unreadResponses limits large responses that clients have not read
   * @param unreadStreams limits messages of watches that clients have not read
   * @param keepAlives keepalive streams, which the node ends when it stops
   */
  public record GrpcStreams(
      UnreadResponses unreadResponses, UnreadResponses unreadStreams, OpenStreams keepAlives) {}
}
