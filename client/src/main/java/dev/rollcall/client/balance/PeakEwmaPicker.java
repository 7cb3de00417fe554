package dev.rollcall.client.balance;

/** Picks, of two random instances, the one with the lower expected latency. */
final class PeakEwmaPicker extends LeastRequestPicker {
  private final Pool pool;

  PeakEwmaPicker(Pool pool) {
    super(pool);
    this.pool = pool;
  }

  @Override
  boolean isBetter(int place, int other) {
    // If an instance has no measured latency, compare only the load: otherwise that instance might
    // never get calls.
    if (!pool.targets[place].isMeasured() || !pool.targets[other].isMeasured()) {
      return super.isBetter(place, other);
    }
    long now = pool.sharedState.now();
    return nanos(place, now) < nanos(other, now);
  }

  /** Returns the expected latency of another call. */
  private double nanos(int place, long now) {
    return pool.targets[place].latencyNanos(now) * (1 + pool.load(place));
  }
}
