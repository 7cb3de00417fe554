package dev.rollcall.client.balance;

/**
 * Picks the less loaded of two random instances. If each caller picked the least loaded of all
 * instances, all would pick the same one (Mitzenmacher, "The Power of Two Choices in Randomized
 * Load Balancing", IEEE Transactions on Parallel and Distributed Systems, 2001).
 */
class LeastRequestPicker implements Picker {
  private final Pool pool;
  private final WeightedDraw draws;

  LeastRequestPicker(Pool pool) {
    this.pool = pool;
    draws = new WeightedDraw(pool.shares);
  }

  @Override
  public final int pick(long key, int attempt) {
    long random = pool.sharedState.random();
    int first = draws.draw((int) random);
    int second = draws.draw((int) (random >>> Integer.SIZE));
    if (first == second) {
      // Both draws hit the same instance. With equal weights, compare it with the next instance.
      // Otherwise return it, so that the weights are respected.
      if (!draws.areEven()) {
        return first;
      }
      second = first + 1 == pool.targets.length ? 0 : first + 1;
    }
    return isBetter(second, first) ? second : first;
  }

  /** Returns whether one instance is better than another. */
  boolean isBetter(int place, int other) {
    return pool.load(place) < pool.load(other);
  }
}
