package dev.rollcall.client.internal.transport;

import java.time.Duration;

/**
 * Exponential backoff between attempts. Each delay is reduced at random by up to a half, so that
 * clients do not synchronize.
 */
public final class Backoff {
  private final EventLoop loop;
  private final Duration smallest;
  private final Duration largest;
  private final int firstStep;
  private int step;

  private Backoff(EventLoop loop, Duration smallest, Duration largest, int firstStep) {
    this.loop = loop;
    this.smallest = smallest;
    this.largest = largest;
    this.firstStep = firstStep;
    this.step = firstStep;
  }

  /** Returns a backoff whose first retry is immediate, because it goes to another node. */
  public static Backoff withImmediateFirst(EventLoop loop, Duration smallest, Duration largest) {
    return new Backoff(loop, smallest, largest, -1);
  }

  /** Returns a backoff that also delays the first retry. */
  public static Backoff waiting(EventLoop loop, Duration smallest, Duration largest) {
    return new Backoff(loop, smallest, largest, 0);
  }

  /** Counts a failure and returns the delay before the next attempt. */
  public Duration next() {
    int doublings = step++;
    if (doublings < 0) {
      return Duration.ZERO;
    }
    // 2^20 times the smallest delay is more than any largest one, and does not overflow.
    long nanos = Math.min(smallest.toNanos() << Math.min(doublings, 20), largest.toNanos());
    return Duration.ofNanos((long) (nanos * (0.5 + 0.5 * loop.random())));
  }

  /** Resets the backoff to its first delay, after a success. */
  public void reset() {
    step = firstStep;
  }
}
