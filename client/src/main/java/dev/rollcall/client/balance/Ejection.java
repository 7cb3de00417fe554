package dev.rollcall.client.balance;

import dev.rollcall.client.internal.transport.BoundedTime;
import java.time.Duration;

/**
 * The rule for ejecting failing instances. Each further ejection of an instance lasts twice as
 * long. An instance that refuses a connection is ejected immediately, for one second at first and
 * later for at most {@code base}. Such instances serve no calls anyway, so {@code shareMax} does
 * not limit their ejection; only the last instance is never ejected.
 *
 * @param failures number of consecutive failures after which an instance is ejected. An instance
 *     that fails far more often than the others is ejected too
 * @param base duration of the first ejection
 * @param max longest ejection
 * @param ramp time after an ejection in which the instance's share of calls grows back to normal
 * @param shareMax the highest share of instances that are ejected at the same time, 0 to 1; one
 *     instance may always be ejected, unless it is the last one
 */
public record Ejection(int failures, Duration base, Duration max, Duration ramp, double shareMax) {
  /** The default: 5 failures, 30 s to 300 s, a ramp of 10 s, a tenth of the instances. */
  public static final Ejection DEFAULT =
      new Ejection(5, Duration.ofSeconds(30), Duration.ofMinutes(5), Duration.ofSeconds(10), 0.1);

  /** No instance is ever ejected. */
  public static final Ejection OFF =
      new Ejection(Integer.MAX_VALUE, Duration.ZERO, Duration.ZERO, Duration.ZERO, 0);

  /**
   * Checks the limits.
   *
   * @throws IllegalArgumentException when a limit is not valid
   */
  public Ejection {
    if (failures < 1 || !(shareMax >= 0 && shareMax <= 1)) {
      throw new IllegalArgumentException(
          "an ejection needs at least 1 failure, and a share from 0 to 1, not %d and %s"
              .formatted(failures, shareMax));
    }
    if (base.isNegative() || ramp.isNegative() || max.compareTo(base) < 0) {
      throw new IllegalArgumentException(
          "base, max and ramp must not be negative, and max must not be below base: %s, %s, %s"
              .formatted(base, max, ramp));
    }
    base = BoundedTime.of(base);
    max = BoundedTime.of(max);
    ramp = BoundedTime.of(ramp);
  }

  /** Returns the highest number of instances that may be ejected at the same time. */
  int ejectedMax(int instances) {
    return equals(OFF) ? 0 : Math.min(instances - 1, Math.max(1, (int) (shareMax * instances)));
  }
}
