package dev.rollcall.client.balance;

import java.util.Arrays;

/**
 * A hash ring: each instance has points in proportion to its weight, and a hash belongs to the next
 * point. When an instance is added or removed, only keys at its points move.
 */
final class RingHash implements HashOwners {
  /** The total number of points, as far as the limits per instance allow. */
  private static final int POINTS = 1 << 17;

  private static final int POINTS_EACH_MAX = 512;
  private static final int POINTS_EACH_MIN = 32;

  private final long[] points;
  private final int[] owners;

  /** Creates the ring. */
  RingHash(Pool pool) {
    long[] ids = pool.ids();
    double[] weights = pool.weights;
    // Relative to the highest weight, not to the sum: otherwise each new instance would change the
    // points of all others.
    double weightMax = Arrays.stream(weights).max().orElse(1);
    int pointsMax = pointsFor(ids.length);
    long[] all = new long[ids.length * pointsMax];
    int[] ownerOfPoint = new int[all.length];
    int count = 0;
    for (int i = 0; i < ids.length; i++) {
      long own = Math.max(1, Math.round(pointsMax * weights[i] / weightMax));
      for (int point = 0; point < own; point++) {
        all[count] = Hashes.mix(ids[i] + point * Hashes.STEP);
        ownerOfPoint[count] = i;
        count++;
      }
    }
    points = new long[count];
    owners = new int[count];
    sort(all, ownerOfPoint);
  }

  /** Returns the number of points of the instance with the highest weight. */
  private static int pointsFor(int instances) {
    return Math.max(POINTS_EACH_MIN, Math.min(POINTS_EACH_MAX, POINTS / instances));
  }

  /**
   * Sorts the points, together with their owners. The low bits of each point are replaced by its
   * index before sorting, which identifies its owner afterwards.
   */
  private void sort(long[] all, int[] ownerOfPoint) {
    int count = points.length;
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(count);
    long[] sorted = new long[count];
    for (int i = 0; i < count; i++) {
      sorted[i] = (all[i] >>> bits << bits) | i;
    }
    Arrays.sort(sorted);
    for (int i = 0; i < count; i++) {
      points[i] = sorted[i];
      owners[i] = ownerOfPoint[(int) (sorted[i] & ((1L << bits) - 1))];
    }
  }

  @Override
  public int owner(long hash) {
    int found = Arrays.binarySearch(points, hash);
    int next = found < 0 ? -found - 1 : found;
    return owners[next == points.length ? 0 : next];
  }
}
