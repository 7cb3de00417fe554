package dev.rollcall.client.balance;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Picks the instances in turn. With different weights, an instance takes part only in some rounds,
 * which are evenly spread. The share of these rounds is its weight divided by the largest weight.
 */
final class RoundRobinPicker implements Picker {
  private static final long SCALE = 1 << 16;

  /**
   * Above this ratio of the largest weight to the mean, too many instances would be skipped per
   * pick.
   */
  private static final double LARGEST_TO_MEAN_MAX = 10;

  private final int count;
  private final AtomicInteger turn;
  private final AtomicLong place;
  private final int @Nullable [] weights;

  /**
   * Starts at a random instance: otherwise clients that start at the same time would all call the
   * first one.
   */
  private RoundRobinPicker(int count, int @Nullable [] weights, BalancerState sharedState) {
    this.count = count;
    this.weights = weights;
    turn = new AtomicInteger((int) sharedState.random());
    // The random start respects the weights, because each change of the list creates a new picker:
    // if the list changes often, most picks are the first pick of a new picker.
    long start = sharedState.random() >>> Integer.SIZE;
    while (weights != null && !takesPart(start, weights)) {
      start = Hashes.mix(start) >>> Integer.SIZE;
    }
    place = new AtomicLong(start);
  }

  /** Returns a round-robin picker if the weights allow a fast one, otherwise a random picker. */
  static Picker of(Pool pool) {
    double[] weights = pool.weights;
    if (Weights.areEqual(weights)) {
      return new RoundRobinPicker(weights.length, null, pool.sharedState);
    }
    double largest = 0;
    for (double weight : weights) {
      largest = Math.max(largest, weight);
    }
    if (largest * weights.length > LARGEST_TO_MEAN_MAX * Weights.sum(weights)) {
      return new RandomPicker(pool);
    }
    int[] scaled = new int[weights.length];
    for (int i = 0; i < scaled.length; i++) {
      scaled[i] = (int) Math.max(1, Math.round(weights[i] / largest * SCALE));
    }
    return new RoundRobinPicker(weights.length, scaled, pool.sharedState);
  }

  @Override
  public int pick(long key, int attempt) {
    if (weights == null) {
      return (turn.getAndIncrement() & Integer.MAX_VALUE) % count;
    }
    while (true) {
      long next = place.getAndIncrement();
      if (takesPart(next, weights)) {
        return (int) (next % count);
      }
    }
  }

  /**
   * Returns the number of instances. With fewer picks, the instance after an ejected one would get
   * all calls of the ejected one.
   */
  @Override
  public int attempts() {
    return count;
  }

  private boolean takesPart(long at, int[] ofWeights) {
    int index = (int) (at % count);
    // Each instance has a different phase: otherwise all instances with a low weight would take
    // part in the same round.
    long phase = (at / count + index) * ofWeights[index];
    return phase % SCALE + ofWeights[index] >= SCALE;
  }
}
