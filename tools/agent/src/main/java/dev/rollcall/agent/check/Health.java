package dev.rollcall.agent.check;

/**
 * The health of a service from the results of its check. The first result sets the state
 * immediately; later, only several equal results in a row change it. Immutable.
 *
 * @param isKnown whether there is a result to report
 * @param isUp the reported state
 * @param inRow number of results in a row that contradict the reported state
 * @param cause cause of the latest result that agrees with the reported state; empty without a
 *     failure or warning
 * @param output response of the service in the result that has set the cause
 * @param downSinceNanos time when the service went down; undefined while it is up
 */
public record Health(
    boolean isKnown, boolean isUp, int inRow, String cause, String output, long downSinceNanos) {
  /** Returns the health before the first result. */
  public static Health beginning(Check check) {
    return new Health(check.beginsUp(), check.beginsUp(), 0, "", "", 0);
  }

  /** Returns the health after another result. */
  public Health after(CheckResult result, Check check, long nowNanos) {
    if (isKnown && result.isGood() == isUp) {
      return new Health(true, isUp, 0, result.cause(), result.output(), downSinceNanos);
    }
    int needed = result.isGood() ? check.upAfter() : check.downAfter();
    if (isKnown && inRow + 1 < needed) {
      boolean warns = isUp && inRow + 1 >= check.warnsAfter();
      return warns
          ? new Health(true, true, inRow + 1, result.cause(), result.output(), downSinceNanos)
          : new Health(true, isUp, inRow + 1, cause, output, downSinceNanos);
    }
    return new Health(true, result.isGood(), 0, result.cause(), result.output(), nowNanos);
  }

  /** Returns whether the service stays registered. */
  public boolean isRegistrable(Check check, long nowNanos) {
    return isUp
        || check
            .removedAfter()
            .map(after -> nowNanos - downSinceNanos < after.toNanos())
            .orElse(true);
  }
}
