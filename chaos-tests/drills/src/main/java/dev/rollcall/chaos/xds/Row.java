package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.process.Timing;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * An event or an experiment with the results of its calls.
 *
 * @param excused the number of calls that failed because their instance was killed or absent
 * @param failed other failed calls
 * @param reaction of the callers
 */
record Row(
    String title, int calls, long excused, List<Call> failed, Duration slowest, String reaction) {
  private static final String FORMAT = "%-56s %6s %6s %7s %8s  %s%n";
  private static final int FAILURES_SHOWN = 5;

  /** The header of the table. */
  static final String TITLES =
      FORMAT.formatted("", "calls", "failed", "excused", "slowest", "reaction of the callers");

  /**
   * Evaluates calls.
   *
   * @param isExcused whether a failed call could not have succeeded
   */
  static Row of(String title, List<Call> calls, Predicate<Call> isExcused, String reaction) {
    List<Call> failed = calls.stream().filter(Call::isFailed).toList();
    return new Row(
        title,
        calls.size(),
        failed.stream().filter(isExcused).count(),
        failed.stream().filter(isExcused.negate()).toList(),
        Duration.ofMillis(calls.stream().mapToLong(Call::tookMillis).max().orElse(0)),
        reaction);
  }

  boolean isPassed() {
    return failed.isEmpty();
  }

  /** Returns a line of the table, and one for each of the first failed calls. */
  String text() {
    var text =
        new StringBuilder(
            FORMAT.formatted(
                title, calls, failed.size(), excused, Timing.seconds(slowest), reaction));
    failed.stream()
        .limit(FAILURES_SHOWN)
        .forEach(call -> text.append("FAILED: %s%n".formatted(call.text())));
    return text.toString();
  }
}
