/**
 * Forwards requests to the leader over gRPC. Entry points: {@link
 * dev.rollcall.server.forward.GrpcLeaderLink} (sends) and {@link
 * dev.rollcall.server.forward.ForwardingService} (receives, on the peer port). Each node that is or
 * was the leader has its own streams, opened on first use. When one breaks, its unanswered requests
 * fail immediately.
 *
 * <p>Thread-safe; responses arrive on Netty's threads. The package server.replication decides which
 * requests are forwarded and repeated.
 */
@NullMarked
package dev.rollcall.server.forward;

import org.jspecify.annotations.NullMarked;
