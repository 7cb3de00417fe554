package dev.rollcall.client;

import java.time.Instant;
import java.util.Optional;

/**
 * The guard of a namespace against mass expiry: while it is engaged, leases that were not renewed
 * in time are kept as suspects, and only a few of them expire.
 *
 * @param isEngaged whether the guard is engaged
 * @param since time when the guard last engaged or disengaged; empty when it was never engaged
 * @param leases number of leases in the namespace; 0 when the guard was never engaged
 * @param suspects number of suspect leases
 * @param releasedBy the operator who released the guard; empty while it is engaged, and when it
 *     disengaged by itself
 */
public record GuardStatus(
    boolean isEngaged, Optional<Instant> since, int leases, int suspects, String releasedBy) {}
