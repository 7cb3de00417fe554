package dev.rollcall.client.balance;

/**
 * An ejection of an instance, and the ramp after it, in which the instance gets more and more
 * calls.
 *
 * @param untilNanos end of the ejection
 * @param rampNanos length of the ramp
 * @param isUnreachable whether the instance refused a connection: then the first successful call
 *     after the ejection ends the ramp
 */
record EjectionPeriod(long untilNanos, long rampNanos, boolean isUnreachable) {
  boolean isEjected(long nowNanos) {
    return nowNanos - untilNanos < 0;
  }

  boolean isOver(long nowNanos) {
    return nowNanos - untilNanos >= (isUnreachable ? 0 : rampNanos);
  }

  /** Returns whether the instance may get this call. */
  boolean admits(long nowNanos, long random) {
    return !isEjected(nowNanos) && Hashes.share(random) * rampNanos <= nowNanos - untilNanos;
  }
}
