package dev.rollcall.client.balance;

/**
 * Picks the least loaded of all instances; if several are equal, a random one of them by weight.
 */
final class FewestRequestsPicker implements Picker {
  private final Pool pool;

  FewestRequestsPicker(Pool pool) {
    this.pool = pool;
  }

  @Override
  public int pick(long key, int attempt) {
    double least = Double.MAX_VALUE;
    int picked = 0;
    double equalShares = 0;
    long random = pool.sharedState.random();
    for (int i = 0; i < pool.targets.length; i++) {
      // Skip ejected instances: they have no open calls, so they would otherwise be picked each
      // time.
      double load = pool.targets[i].isOpenToCalls() ? pool.load(i) : Double.POSITIVE_INFINITY;
      if (load < least) {
        least = load;
        picked = i;
        equalShares = pool.shares[i];
      } else if (load == least) {
        equalShares += pool.shares[i];
        random = Hashes.mix(random);
        picked = Hashes.share(random) * equalShares < pool.shares[i] ? i : picked;
      }
    }
    return picked;
  }
}
