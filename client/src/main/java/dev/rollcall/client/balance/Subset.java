package dev.rollcall.client.balance;

import dev.rollcall.client.ServiceInstance;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Selects a few of many instances for each caller, to limit the number of connections. It selects
 * the instances with the lowest hash of instance and caller; a higher weight makes a selection more
 * likely. Adding or removing an instance changes at most one instance of the subset.
 */
public final class Subset implements Stage {
  private final int size;
  private final long seed;
  private final BooleanSupplier isOverloaded;

  /**
   * Creates the stage.
   *
   * @param isOverloaded whether more instances fail than can be ejected: then all instances are
   *     used
   */
  Subset(int size, long seed, BooleanSupplier isOverloaded) {
    this.size = size;
    this.seed = seed;
    this.isOverloaded = isOverloaded;
  }

  /**
   * Returns a subset of this size, which depends only on the instances and the seed. For programs
   * that manage their own connections.
   */
  public static List<ServiceInstance> of(List<ServiceInstance> all, int size, long seed) {
    return all.stream()
        .sorted(Comparator.comparingDouble(it -> rank(it, it.weight(), seed)))
        .limit(size)
        .toList();
  }

  private record Ranked(Candidate candidate, double rank) {}

  @Override
  public List<Candidate> apply(List<Candidate> before) {
    if (before.size() <= size || isOverloaded.getAsBoolean()) {
      return before;
    }
    // The selection already respects the weights, so each selected instance gets an equal share of
    // the total weight, unless its own weight is higher.
    double share = Stage.weight(before) / size;
    return before.stream()
        .map(candidate ->
            new Ranked(candidate, rank(candidate.instance(), candidate.weight(), seed)))
        .sorted(Comparator.comparingDouble(Ranked::rank))
        .limit(size)
        .map(ranked -> {
          Candidate candidate = ranked.candidate();
          return candidate.times(Math.max(1, share / candidate.weight()));
        })
        .toList();
  }

  private static double rank(ServiceInstance instance, double weight, long seed) {
    double random = Hashes.share(Hashes.mix(Hashes.of(instance.id()) ^ seed));
    return -Math.log1p(-random) / weight;
  }
}
