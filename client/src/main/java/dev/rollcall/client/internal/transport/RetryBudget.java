package dev.rollcall.client.internal.transport;

import java.time.Duration;

/**
 * A token bucket for all retries of a client, so that clients do not overload a failing registry:
 * {@value #TOKENS_MAX} retries immediately, and then {@value #TOKENS_PER_SECOND} a second. A retry
 * waits until its token is available; if that is after the caller's deadline, the request fails.
 */
final class RetryBudget {
  private static final int TOKENS_MAX = 50;
  private static final int TOKENS_PER_SECOND = 20;
  private static final double NANOS_PER_TOKEN = 1e9 / TOKENS_PER_SECOND;

  private double tokens = TOKENS_MAX;
  private long countedAtNanos;

  RetryBudget(long nowNanos) {
    countedAtNanos = nowNanos;
  }

  /** Takes a token, and returns the time until it is available. */
  Duration take(long nowNanos) {
    double earned = (nowNanos - countedAtNanos) / NANOS_PER_TOKEN;
    tokens = Math.min(TOKENS_MAX, tokens + earned) - 1;
    countedAtNanos = nowNanos;
    return tokens >= 0 ? Duration.ZERO : Duration.ofNanos((long) (-tokens * NANOS_PER_TOKEN));
  }

  /** Returns an unused token. */
  void putBack() {
    tokens++;
  }
}
