package dev.rollcall.client.balance;

/**
 * A moving average of latencies. A response that is slower than the average replaces the average
 * immediately. The average decays with a half-life of 7 s. The average and the time of the last
 * response are packed into one long, so that both change atomically: the average as a float in the
 * upper half, the time in units of 262 µs in the lower one.
 */
final class PeakEwma {
  private static final int TICK_BITS = 18;
  private static final double HALF_LIFE_TICKS = 7e9 / (1 << TICK_BITS);
  private static final int HALVINGS_MAX = 60;

  /**
   * The tolerance for a stored time that is later than now, because another thread has updated the
   * average.
   */
  private static final int TICKS_AHEAD_MAX = 1 << 16;

  private PeakEwma() {}

  /** Returns an average that begins with this latency. */
  static long begin(double nanos, long nowNanos) {
    return (long) Float.floatToRawIntBits((float) nanos) << Integer.SIZE | ticks(nowNanos);
  }

  /**
   * Returns the average after another response. A slower response replaces the average. A faster
   * one is mixed in: its weight is the fraction by which the average has decayed since the last
   * response.
   */
  static long after(long average, long nanos, long nowNanos) {
    double before = nanos(average);
    double decay = decay(average, nowNanos);
    return begin(nanos >= before ? nanos : before * decay + nanos * (1 - decay), nowNanos);
  }

  /** Returns the average in nanoseconds at the time of the last response. */
  static double last(long average) {
    return nanos(average);
  }

  /** Returns the average in nanoseconds now, after its decay. */
  static double at(long average, long nowNanos) {
    return nanos(average) * decay(average, nowNanos);
  }

  private static double nanos(long average) {
    return Float.intBitsToFloat((int) (average >>> Integer.SIZE));
  }

  private static long ticks(long nowNanos) {
    return nowNanos >>> TICK_BITS & 0xFFFFFFFFL;
  }

  /**
   * Returns the factor by which the average has decayed. Interpolates linearly between half-lives,
   * with an error of at most 6 %.
   */
  private static double decay(long average, long nowNanos) {
    int age = (int) (ticks(nowNanos) - average);
    // The 32-bit time wraps around: a large negative age means that the average is very old.
    double halvings = age < -TICKS_AHEAD_MAX ? HALVINGS_MAX : Math.max(0, age) / HALF_LIFE_TICKS;
    int whole = (int) halvings;
    if (whole >= HALVINGS_MAX) {
      return 0;
    }
    double power = Double.longBitsToDouble((long) (Double.MAX_EXPONENT - whole) << 52);
    return power * (1 - (halvings - whole) / 2);
  }
}
