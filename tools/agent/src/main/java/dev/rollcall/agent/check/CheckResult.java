package dev.rollcall.agent.check;

/**
 * The result of one health check.
 *
 * @param isGood whether the service can handle calls
 * @param cause cause of the failure or the warning; empty for a success without a warning
 * @param output the response of the service, if the check keeps it
 */
public record CheckResult(boolean isGood, String cause, String output) {
  /** A success without a warning. */
  public static final CheckResult GOOD = new CheckResult(true, "", "");

  /** A success with a warning. */
  public static CheckResult warning(String cause) {
    return new CheckResult(true, cause, "");
  }

  /** A failure. */
  public static CheckResult bad(String cause) {
    return new CheckResult(false, cause, "");
  }

  /** Returns a copy with the response of the service. */
  public CheckResult with(String response) {
    return new CheckResult(isGood, cause, response);
  }
}
