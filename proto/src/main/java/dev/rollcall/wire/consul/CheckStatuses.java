package dev.rollcall.wire.consul;

import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.HealthCheck;
import java.util.Collection;
import java.util.Optional;

/** The statuses of checks. An unknown status counts as critical. */
public final class CheckStatuses {
  private CheckStatuses() {}

  /** Returns Consul's word for a status. */
  public static String text(CheckStatus status) {
    return switch (status) {
      case CHECK_STATUS_PASSING -> "passing";
      case CHECK_STATUS_WARNING -> "warning";
      default -> "critical";
    };
  }

  /** Returns the status for one of Consul's words. */
  public static Optional<CheckStatus> parse(String text) {
    return switch (text) {
      case "passing" -> Optional.of(CheckStatus.CHECK_STATUS_PASSING);
      case "warning" -> Optional.of(CheckStatus.CHECK_STATUS_WARNING);
      case "critical" -> Optional.of(CheckStatus.CHECK_STATUS_CRITICAL);
      default -> Optional.empty();
    };
  }

  /** Returns whether a check fails. */
  public static boolean isCritical(HealthCheck check) {
    return check.getStatus() != CheckStatus.CHECK_STATUS_PASSING
        && check.getStatus() != CheckStatus.CHECK_STATUS_WARNING;
  }

  /** Returns the worst status of these checks; passing if there are none. */
  public static CheckStatus worst(Collection<HealthCheck> checks) {
    CheckStatus worst = CheckStatus.CHECK_STATUS_PASSING;
    for (HealthCheck check : checks) {
      if (isCritical(check)) {
        return CheckStatus.CHECK_STATUS_CRITICAL;
      }
      if (check.getStatus() == CheckStatus.CHECK_STATUS_WARNING) {
        worst = CheckStatus.CHECK_STATUS_WARNING;
      }
    }
    return worst;
  }
}
