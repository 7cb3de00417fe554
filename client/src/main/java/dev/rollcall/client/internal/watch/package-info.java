/**
 * Watches, with one stream to one node for all caches and locks of a client, and one for each
 * change feed. Entry point: {@link dev.rollcall.client.internal.watch.Watches}. Runs on the event
 * loop only. Invariants: within one history, a listener never gets an older state after a newer
 * one; and it gets each revision complete.
 */
@NullMarked
package dev.rollcall.client.internal.watch;

import org.jspecify.annotations.NullMarked;
