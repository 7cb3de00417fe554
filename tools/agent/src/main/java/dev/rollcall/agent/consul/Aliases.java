package dev.rollcall.agent.consul;

import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_CRITICAL;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_PASSING;

import dev.rollcall.agent.consul.CheckDefinition.Kind;
import dev.rollcall.v1.CheckStatus;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/** Sets each alias check to the worst result of the checks that it follows. Not thread-safe. */
final class Aliases {
  private final String hostName;
  private final LocalChecks checks;
  private final Predicate<String> isService;
  private boolean isUpdating;

  private record Result(CheckStatus status, String output) {}

  Aliases(String hostName, LocalChecks checks, Predicate<String> isService) {
    this.hostName = hostName;
    this.checks = checks;
    this.isService = isService;
  }

  /** Updates all aliases. Their own changes need no further update. */
  void update() {
    if (isUpdating) {
      return;
    }
    isUpdating = true;
    try {
      for (LocalCheck check : List.copyOf(checks.all())) {
        if (check.definition().kind() instanceof Kind.Alias alias) {
          Result result = result(alias);
          checks.setResult(check.id(), result.status, result.output);
        }
      }
    } finally {
      isUpdating = false;
    }
  }

  /** Follows aliases of aliases, and ignores their own results, since they may form a cycle. */
  private Result result(Kind.Alias first) {
    var open = new ArrayDeque<>(List.of(first, new Kind.Alias("", LocalCheck.HOST)));
    var seen = new HashSet<>(open);
    var worst = new Result(CHECK_STATUS_PASSING, "No checks found.");
    while (!open.isEmpty()) {
      Kind.Alias alias = open.remove();
      if (!alias.node().isEmpty() && !alias.node().equalsIgnoreCase(hostName)) {
        return new Result(CHECK_STATUS_CRITICAL, "this agent has no aliases of other hosts");
      }
      if (!alias.serviceId().equals(LocalCheck.HOST) && !isService.test(alias.serviceId())) {
        return new Result(
            CHECK_STATUS_CRITICAL, "Service %s could not be found".formatted(alias.serviceId()));
      }
      for (LocalCheck check : checks.of(alias.serviceId())) {
        if (check.definition().kind() instanceof Kind.Alias next) {
          if (seen.add(next)) {
            open.add(next);
          }
        } else if (check.isCritical()) {
          return failing(check);
        } else if (check.status() != CHECK_STATUS_PASSING) {
          worst = failing(check);
        } else if (worst.status == CHECK_STATUS_PASSING) {
          worst = new Result(CHECK_STATUS_PASSING, "All checks passing.");
        }
      }
    }
    return worst;
  }

  private static Result failing(LocalCheck check) {
    return new Result(
        check.status(),
        "Aliased check \"%s\" failing: %s"
            .formatted(check.definition().message().getName(), check.output()));
  }
}
