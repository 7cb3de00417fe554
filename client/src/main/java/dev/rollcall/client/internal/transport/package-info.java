/**
 * The client's transport: event loop, choice of nodes, calls with retries, streams, and conversion
 * between Protobuf messages and the client's classes. Entry points: {@link
 * dev.rollcall.client.internal.transport.EventLoop}, {@link
 * dev.rollcall.client.internal.transport.Nodes}, {@link
 * dev.rollcall.client.internal.transport.UnaryCalls}, {@link
 * dev.rollcall.client.internal.transport.NodeStream}.
 *
 * <p>Internal: public for other packages of the client, not for programs. All methods are called on
 * the event loop, unless they say otherwise; gRPC's threads only add tasks to the loop. Invariant:
 * after the first response, the client does not accept responses from another cluster, unless all
 * endpoints have reported that cluster for a minute.
 */
@NullMarked
package dev.rollcall.client.internal.transport;

import org.jspecify.annotations.NullMarked;
