package dev.rollcall.server.replication;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Keeps lapsed leases while a large fleet returns to a leader that has just started. After an
 * outage all clients reconnect at once, and a renewal may then take longer than a TTL. The guard
 * does not cover this: it lets a small share of the leases expire, and all leases with keys.
 *
 * <p>The grace lasts for {@link #WINDOW_NANOS} of the node's uptime, and longer while first
 * renewals still arrive late. It does not begin again with each leadership: a series of elections
 * would keep dead instances for minutes. Times are lease time. Used only by the apply thread.
 */
final class ReturnGrace {
  /**
   * The clients of fewer leases are served within seconds, even by nodes that have just started.
   */
  static final int LEASES_MIN = 1_000;

  /** The number of late renewals that extends the grace, by a window from the first of them. */
  static final int LATE_RENEWALS_MIN = 20;

  static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);
  static final long GRACE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  /** A node with this uptime gives no grace. */
  private static final long UPTIME_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  /** The times of the latest late renewals, as a ring. */
  private final long[] lateNanos = new long[LATE_RENEWALS_MIN];

  private int oldest;
  private long startNanos;
  private boolean isActive;

  /**
   * Begins a leadership with this number of leases.
   *
   * @param uptimeNanos the time since this node first knew a leader
   */
  void start(long uptimeNanos, int leases, long nowNanos) {
    isActive = uptimeNanos < UPTIME_NANOS_MAX && leases >= LEASES_MIN;
    startNanos = nowNanos;
    Arrays.fill(lateNanos, nowNanos - uptimeNanos);
  }

  /**
   * Records the first renewal of a lease in this leadership. Clients usually renew after a third of
   * the TTL, so a renewal in its second half is late.
   */
  void firstRenewal(long ttlMillis, long deadlineNanos, long nowNanos) {
    if ((nowNanos - startNanos < WINDOW_NANOS || spares(nowNanos))
        && deadlineNanos - nowNanos < TimeUnit.MILLISECONDS.toNanos(ttlMillis) / 2) {
      lateNanos[oldest] = nowNanos;
      oldest = (oldest + 1) % LATE_RENEWALS_MIN;
    }
  }

  /** Returns whether to keep lapsed leases for now. */
  boolean spares(long nowNanos) {
    return isActive
        && nowNanos - lateNanos[oldest] < WINDOW_NANOS
        && nowNanos - startNanos < GRACE_NANOS_MAX;
  }
}
