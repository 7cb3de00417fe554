package dev.rollcall.client;

import java.time.Duration;

/** The consistency of a read. */
public sealed interface Consistency {
  /** A read that sees every write acknowledged before it was sent. Needs a quorum. The default. */
  static Consistency linearizable() {
    return new Linearizable();
  }

  /**
   * A read that sees at least this revision; the node waits for it until the timeout of the call.
   */
  static Consistency minRevision(long revision) {
    return new MinRevision(revision);
  }

  /**
   * A read of state that is at most this old: at most {@code lag} ago, the node received a message
   * from its leader and had applied all entries known at that time.
   */
  static Consistency maxLag(Duration lag) {
    return new MaxLag(lag);
  }

  /** A read of the node's current state, which succeeds even without a quorum. */
  static Consistency any() {
    return new Any();
  }

  /** See {@link Consistency#linearizable()}. */
  record Linearizable() implements Consistency {}

  /** See {@link Consistency#minRevision}. */
  record MinRevision(long revision) implements Consistency {
    /** Refuses a revision below 0. */
    public MinRevision {
      if (revision < 0) {
        throw new IllegalArgumentException("revision must not be negative: " + revision);
      }
    }
  }

  /** See {@link Consistency#maxLag}; counted in whole milliseconds. */
  record MaxLag(Duration lag) implements Consistency {
    /** Refuses a negative lag. */
    public MaxLag {
      if (lag.isNegative()) {
        throw new IllegalArgumentException("lag must not be negative: " + lag);
      }
    }
  }

  /** See {@link Consistency#any()}. */
  record Any() implements Consistency {}
}
