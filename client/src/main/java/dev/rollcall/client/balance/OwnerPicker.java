package dev.rollcall.client.balance;

/**
 * Picks the instance that owns a key, unless it already has at least {@value #ALWAYS_ALLOWED} open
 * calls and at least 1.25 times its share of all open calls. Then the key is hashed again: one key
 * always overflows to the same second instance, and the keys of an overloaded instance are spread
 * over many others.
 */
final class OwnerPicker implements Picker {
  private static final double LOAD_FACTOR = 1.25;
  private static final int REHASHES_MAX = 16;

  /**
   * An instance can always have this many open calls, whatever its share: they may all have the
   * same key.
   */
  private static final int ALWAYS_ALLOWED = 8;

  private final Pool pool;
  private final HashOwners owners;

  OwnerPicker(Pool pool, HashOwners owners) {
    this.pool = pool;
    this.owners = owners;
  }

  @Override
  public boolean isByKey() {
    return true;
  }

  @Override
  public int pick(long key, int attempt) {
    long hash = Hashes.mix(key + attempt * Hashes.STEP);
    int owner = owners.owner(hash);
    double loadMax = LOAD_FACTOR * (pool.sharedState.open() + 1) / pool.targets.length;
    int picked = owner;
    for (int rehash = 0; rehash < REHASHES_MAX; rehash++) {
      if (hasRoom(picked, loadMax)) {
        return picked;
      }
      hash = Hashes.mix(hash);
      picked = owners.owner(hash);
    }
    for (int i = 0; i < pool.targets.length; i++) {
      int next = (owner + i) % pool.targets.length;
      if (hasRoom(next, loadMax)) {
        return next;
      }
    }
    return owner;
  }

  private boolean hasRoom(int index, double loadMax) {
    return pool.targets[index].open()
        < Math.max(ALWAYS_ALLOWED, Math.ceil(loadMax * pool.shares[index]));
  }
}
