package dev.rollcall.client;

/** The cause of {@link ServiceInstance#effectiveStatus}. */
public enum StatusCause {
  /** The instance reports the status. */
  REPORTED,
  /** An operator has set the status. */
  OVERRIDE,
  /** The instance is draining. */
  DRAINING,
  /** The instance is terminating. */
  TERMINATING,
  /**
   * The instance reported the status, but its lease was not renewed in time: prefer other
   * instances.
   */
  SUSPECT,
  /** A cause that this version does not know. */
  UNKNOWN
}
