package dev.rollcall.agent.consul;

import dev.rollcall.settings.Durations;
import java.math.BigDecimal;
import java.time.Duration;

/** Durations in the format of Go, which Consul reads and writes. */
final class GoDurations {
  private GoDurations() {}

  /**
   * Parses a duration, which may have a sign. Zero needs no unit.
   *
   * @throws IllegalArgumentException when it is invalid
   */
  static Duration parse(String text) {
    String digits = text.replaceFirst("^[+-]", "");
    Duration duration = digits.equals("0") ? Duration.ZERO : Durations.parse(digits);
    return text.startsWith("-") ? duration.negated() : duration;
  }

  /** Returns a duration that is not negative, such as {@code 1m0s} or {@code 100ms}. */
  static String text(Duration duration) {
    long nanos = duration.toNanos();
    if (nanos > 0 && duration.toSeconds() == 0) {
      return nanos < 1_000
          ? nanos + "ns"
          : nanos < 1_000_000 ? decimal(nanos, 3) + "µs" : decimal(nanos, 6) + "ms";
    }
    return (duration.toHours() > 0 ? duration.toHours() + "h" : "")
        + (duration.toMinutes() > 0 ? duration.toMinutesPart() + "m" : "")
        + decimal(duration.minusMinutes(duration.toMinutes()).toNanos(), 9)
        + "s";
  }

  private static String decimal(long value, int fractionDigits) {
    return BigDecimal.valueOf(value, fractionDigits).stripTrailingZeros().toPlainString();
  }
}
