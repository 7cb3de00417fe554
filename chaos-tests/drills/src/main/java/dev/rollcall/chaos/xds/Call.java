package dev.rollcall.chaos.xds;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A call of a gRPC program, or a request through Envoy.
 *
 * @param name that the caller asked the registry for
 * @param startMillis since 1970
 * @param status {@link #OK}, or else a status of gRPC or HTTP
 * @param response id of the instance, or the error
 */
record Call(
    Kind caller, String name, long startMillis, long tookMillis, String status, String response) {
  static final String OK = "OK";

  private static final Pattern LINE = Pattern.compile("(\\S+) (\\d+) (\\d+) ([A-Z_]+) (.*)");

  /** Parses a line of the program; empty for log output of its libraries. */
  static Optional<Call> read(Kind caller, String line) {
    Matcher found = LINE.matcher(line);
    return found.matches()
        ? Optional.of(
            new Call(
                caller,
                found.group(1),
                Long.parseLong(found.group(2)),
                Long.parseLong(found.group(3)),
                found.group(4),
                found.group(5)))
        : Optional.empty();
  }

  boolean isFailed() {
    return !status.equals(OK);
  }

  /** Returns whether the response came from this instance. */
  boolean isFrom(String instance) {
    return !isFailed() && response.equals(instance);
  }

  /** Returns whether the call was for this service, at any of its endpoints. */
  boolean isTo(String service) {
    return name.equals(service) || name.startsWith(service + ":");
  }

  /** Returns the call as text. */
  String text() {
    return "%s called %s for %d ms: %s %s"
        .formatted(caller.title(), name, tookMillis, status, response);
  }

  long endMillis() {
    return startMillis + tookMillis;
  }
}
