package dev.rollcall.client.registration;

/**
 * The state of a registration.
 *
 * <pre>
 * REGISTERING → REGISTERED     the registry has acknowledged the registration
 * REGISTERED → SUSPENDED       no keepalive was confirmed for 0.8 of the TTL
 * SUSPENDED → REGISTERED       a keepalive was confirmed again
 * REGISTERED, SUSPENDED → RE_REGISTERING   the lease no longer exists
 * RE_REGISTERING → REGISTERED  the registry has acknowledged a higher incarnation
 * any → CLOSED                 the application has closed the handle
 * any but CLOSED → FAILED      the registry refused it, or another process registered it
 * FAILED → REGISTERED          the missing right was granted, or the other process has ended
 * </pre>
 */
public enum RegistrationState {
  /** The registration is not acknowledged yet. The client retries until the handle is closed. */
  REGISTERING,
  /** The registration is acknowledged, and its lease is valid. */
  REGISTERED,
  /**
   * The registration may have expired, because the registry was unreachable for too long. The
   * client continues to retry.
   */
  SUSPENDED,
  /** The registry has removed the registration; the client registers the instance again. */
  RE_REGISTERING,
  /** The registration is closed. */
  CLOSED,
  /**
   * The registration was refused; {@link Registration#lastFailure()} has the cause. The client
   * continues to retry when the cause may go away, such as an invalid token, a missing right or
   * another process. Otherwise close the registration and correct the cause.
   */
  FAILED
}
