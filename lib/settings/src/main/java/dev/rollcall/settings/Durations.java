package dev.rollcall.settings;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations such as {@code 20ms}, {@code 1.5s}, {@code 10m}, {@code 1h30m}. */
public final class Durations {
  private static final int FRACTION_DIGITS_MAX = 9;
  private static final long BILLION = 1_000_000_000;

  /** Further digits of a fraction are ignored: programs send floating-point numbers. */
  private static final Pattern PART =
      Pattern.compile("\\s*([0-9]{1,12})(?:\\.([0-9]{1,9})[0-9]*+)?\\s*([a-zµμ]+)\\s*");

  private Durations() {}

  /** Parses the sum of one or several numbers with units. Ignores case and spaces. */
  public static Duration parse(String text) {
    Matcher part = PART.matcher(text.toLowerCase(Locale.ROOT));
    long nanos = 0;
    do {
      if (!part.lookingAt()) {
        throw invalid(text);
      }
      try {
        nanos = Math.addExact(nanos, partNanos(part, text));
      } catch (ArithmeticException e) {
        throw new IllegalArgumentException("duration too long: '" + text + "'", e);
      }
      part.region(part.end(), part.regionEnd());
    } while (part.regionStart() < part.regionEnd());
    return Duration.ofNanos(nanos);
  }

  /**
   * Returns a duration in seconds if it is a whole number of them, otherwise in milliseconds:
   * {@code 60s}, {@code 1500ms}.
   */
  public static String text(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + "s"
        : duration.toMillis() + "ms";
  }

  /**
   * Does not use BigDecimal, because loading that class would take longer than some commands run.
   */
  private static long partNanos(Matcher part, String text) {
    long unitNanos = unitNanos(part.group(3), text);
    String digits = part.group(2) == null ? "" : part.group(2);
    long billionths = Long.parseLong(digits + "0".repeat(FRACTION_DIGITS_MAX - digits.length()));
    long fractionNanos =
        unitNanos >= BILLION
            ? unitNanos / BILLION * billionths
            : billionths / (BILLION / unitNanos);
    return Math.addExact(
        Math.multiplyExact(Long.parseLong(part.group(1)), unitNanos), fractionNanos);
  }

  private static long unitNanos(String unit, String text) {
    return switch (unit) {
      case "ns" -> 1L;
      case "us", "µs", "μs" -> 1_000L;
      case "ms", "millis", "milliseconds" -> 1_000_000L;
      case "s", "sec", "secs", "second", "seconds" -> 1_000_000_000L;
      case "m", "min", "mins", "minute", "minutes" -> 60 * 1_000_000_000L;
      case "h", "hour", "hours" -> 3_600 * 1_000_000_000L;
      case "d", "day", "days" -> 86_400 * 1_000_000_000L;
      default -> throw invalid(text);
    };
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException(
        "not a duration: '" + text + "'; write a number and ms, s, m, h or d, such as 1.5s or 10m");
  }
}
