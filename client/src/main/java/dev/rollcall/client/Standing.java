package dev.rollcall.client;

import java.time.Instant;
import java.util.Optional;

/**
 * The state that the registry and its operators add to the status that an instance reports.
 *
 * @param effectiveStatus the status for callers; UNKNOWN when the registry did not send it
 * @param cause cause of the effective status
 * @param drainDeadline time when a draining instance becomes TERMINATING, by the cluster's clock
 * @param override status that an operator has set
 * @param isSuspect whether the lease was not renewed in time, and only the guard against mass
 *     expiry or the service's floor keeps the instance
 */
public record Standing(
    InstanceStatus effectiveStatus,
    StatusCause cause,
    Lifecycle lifecycle,
    Optional<Instant> drainDeadline,
    Optional<StatusOverride> override,
    boolean isSuspect) {
  /** The value for an instance that did not come from the registry. */
  public static final Standing NOT_SAID =
      new Standing(
          InstanceStatus.UNKNOWN,
          StatusCause.REPORTED,
          Lifecycle.ACTIVE,
          Optional.empty(),
          Optional.empty(),
          false);
}
