/**
 * Renews leases, with one stream to one node for all leases of a client. Entry point: {@link
 * dev.rollcall.client.internal.keepalive.LeaseKeeper}. Runs on the event loop only. Invariant: a
 * lease counts as held for at most 0.8 of its TTL after the client sent the last request that was
 * confirmed. The registry counts the TTL from a later moment, the arrival of the request.
 */
@NullMarked
package dev.rollcall.client.internal.keepalive;

import org.jspecify.annotations.NullMarked;
