/**
 * Envoy's discovery protocol, xDS: for Envoy, and for gRPC clients in any language, which balance
 * calls with it without a proxy. Entry point: {@link dev.rollcall.server.gateway.xds.XdsServices},
 * over {@link dev.rollcall.server.gateway.xds.XdsPump}, which owns all streams.
 *
 * <p>Data flows one way. After each change, a {@code WatchedService} creates a {@code
 * ServiceState}. {@code Assignments}, {@code Clusters} and {@code Routing} create resources from
 * it, once for all clients with the same {@code ClientProfile}. If the client of a {@code
 * Subscription} has different content, the {@code XdsStream} sends the new resource, in the {@code
 * ResponseOrder}.
 */
@NullMarked
package dev.rollcall.server.gateway.xds;

import org.jspecify.annotations.NullMarked;
