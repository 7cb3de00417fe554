package dev.rollcall.client;

/** The lifecycle stage of an instance. */
public enum Lifecycle {
  /** The instance takes requests. */
  ACTIVE,
  /** The instance takes no new requests, and finishes the current ones until its deadline. */
  DRAINING,
  /** The instance is about to stop; callers should use another instance immediately. */
  TERMINATING,
  /** A stage that this version does not know. */
  UNKNOWN
}
