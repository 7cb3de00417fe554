package dev.rollcall.http;

import java.util.Set;
import java.util.function.Predicate;

/** Checks whether requests are idempotent. */
final class IdempotentRequests {
  private static final Set<String> IDEMPOTENT =
      Set.of("GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE");

  private IdempotentRequests() {}

  /**
   * Returns whether a request is safe to repeat: its method is idempotent, or it has an idempotency
   * key.
   *
   * @param hasHeader returns whether the request has the header of a given name
   */
  static boolean isIdempotent(String method, Predicate<String> hasHeader) {
    return IDEMPOTENT.contains(method) || hasHeader.test("Idempotency-Key");
  }
}
