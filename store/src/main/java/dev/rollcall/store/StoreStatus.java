package dev.rollcall.store;

import dev.rollcall.store.command.Features;

/**
 * The counters of the registry at one moment.
 *
 * @param lastApplied index of the last applied entry, 0 when there is none
 * @param revision revision of the last change, 0 when there is none
 * @param compactRevision lowest revision in the change log; one more than {@code revision} when it
 *     is empty
 * @param digest digest of all applied entries; equal on every node with the same {@code
 *     lastApplied}
 * @param instances number of registered instances, with any status
 * @param leases number of leases
 * @param sessions number of open sessions
 * @param wallMillis the replicated clock: the highest timestamp of an entry, 0 before the first
 * @param featureLevel feature level of the cluster; see {@link Features}
 * @param foundingLevel feature level with which the cluster began; 0 if that was below {@link
 *     Features#HOSTS_LEVEL}
 */
public record StoreStatus(
    long lastApplied,
    long revision,
    long compactRevision,
    Digest digest,
    int instances,
    int leases,
    int sessions,
    long wallMillis,
    int featureLevel,
    int foundingLevel) {}
