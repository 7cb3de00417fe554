package dev.rollcall.client;

/** The kinds of conditions for an instance to get traffic. */
public enum FindingKind {
  /** No such instance is known. */
  UNKNOWN_INSTANCE,
  /** The instance was removed. */
  REMOVED,
  /** The instance is registered. */
  REGISTERED,
  /** The lease that keeps the instance registered. */
  LEASE,
  /**
   * The instance's lease was not renewed in time; only the guard against mass expiry or the
   * service's floor keeps the instance.
   */
  SUSPECT,
  /** The status that the instance reports of itself. */
  REPORTED,
  /** The instance is draining or terminating. */
  LIFECYCLE,
  /** An operator overrides the reported status. */
  OVERRIDE,
  /** The instance's weight is 0. */
  WEIGHT,
  /** Whether the instance has the endpoint that the caller needs. */
  ENDPOINT,
  /** Whether the instance belongs to the subset. */
  SUBSET,
  /** Whether the instance matches the filter. */
  FILTER,
  /** The distance between the instance and the caller. */
  NEARNESS,
  /** A kind that only a newer registry knows; the sentence explains it. */
  OTHER
}
