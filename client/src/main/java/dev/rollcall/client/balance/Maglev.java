package dev.rollcall.client.balance;

import java.util.Arrays;

/**
 * The lookup table of Maglev hashing: instances claim slots in turn, each in its own order, until
 * the table is full. Lookups take constant time, and the shares are as even as possible. A service
 * with many instances needs a larger table, in which the keys have different owners. So that the
 * keys do not all move at once, each instance beyond the smaller table's capacity moves a few of
 * them to the larger table.
 *
 * <p>Eisenbud and others, "Maglev: A Fast and Reliable Software Network Load Balancer" (2016),
 * section 3.4.
 */
final class Maglev implements HashOwners {
  /** The table sizes: primes, so that each instance's order visits every slot. */
  private static final int[] SIZES = {65_537, 655_373, 5_000_011};

  private static final int SLOTS_PER_INSTANCE = 50;

  private final int[] owners;

  /** The next larger table; empty while it is not in use. */
  private final int[] larger;

  private final double shareOfLarger;

  /** Fills the tables. */
  Maglev(Pool pool) {
    long[] ids = pool.ids();
    int size = 0;
    while (size < SIZES.length - 1 && ids.length > 2 * capacity(size)) {
      size++;
    }
    owners = table(SIZES[size], ids, pool.weights);
    int surplus = size < SIZES.length - 1 ? ids.length - capacity(size) : 0;
    shareOfLarger = Math.max(0, (double) surplus / capacity(size));
    larger = surplus > 0 ? table(SIZES[size + 1], ids, pool.weights) : new int[0];
  }

  /**
   * Returns the number of instances that a table can serve alone, by its index in {@link #SIZES}.
   */
  private static int capacity(int size) {
    return SIZES[size] / SLOTS_PER_INSTANCE;
  }

  private static int[] table(int size, long[] ids, double[] weights) {
    int[] owners = new int[size];
    Arrays.fill(owners, -1);
    double largest = Arrays.stream(weights).max().orElse(1);
    int[] next = new int[ids.length];
    double[] credit = new double[ids.length];
    int taken = 0;
    while (taken < owners.length) {
      for (int i = 0; i < ids.length && taken < owners.length; i++) {
        credit[i] += weights[i] / largest;
        if (credit[i] >= 1) {
          credit[i] -= 1;
          claim(owners, ids, next, i);
          taken++;
        }
      }
    }
    return owners;
  }

  private static void claim(int[] owners, long[] ids, int[] next, int instance) {
    long start = Long.remainderUnsigned(ids[instance], owners.length);
    long step = 1 + Long.remainderUnsigned(Hashes.mix(ids[instance]), owners.length - 1);
    int slot;
    do {
      slot = (int) ((start + next[instance] * step) % owners.length);
      next[instance]++;
    } while (owners[slot] >= 0);
    owners[slot] = instance;
  }

  @Override
  public int owner(long hash) {
    boolean usesLarger = larger.length > 0 && Hashes.share(Hashes.mix(hash)) < shareOfLarger;
    int[] table = usesLarger ? larger : owners;
    return table[(int) Long.remainderUnsigned(hash, table.length)];
  }
}
