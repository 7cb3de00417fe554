package dev.rollcall.client.balance;

import dev.rollcall.client.ServiceInstance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Distributes calls over tiers in order: a tier takes all calls while at least 5 in 7 of its
 * instances are up. With fewer, it takes a share of the calls, and the next tier takes the rest.
 * Suspect instances are the last tier, unless more than half of all instances are suspect or
 * missing.
 */
final class Tiers implements Stage {
  /**
   * Each instance of a tier takes up to this multiple of its normal load before the next tier gets
   * calls.
   */
  private static final double HEADROOM = 1.4;

  private static final double PANIC_SHARE = 0.5;

  private final ToIntFunction<ServiceInstance> tierOf;
  private final Stage withinTier;

  /**
   * Creates the stage.
   *
   * @param tierOf returns the tier of an instance; the lowest is first
   * @param withinTier stage to apply within each tier
   */
  Tiers(ToIntFunction<ServiceInstance> tierOf, Stage withinTier) {
    this.tierOf = tierOf;
    this.withinTier = withinTier;
  }

  /** The available candidates of one tier, and the number of missing ones. */
  private static final class Tier {
    final List<Candidate> up = new ArrayList<>();
    int missing;

    double health() {
      return Math.min(1, HEADROOM * up.size() / (up.size() + missing));
    }
  }

  @Override
  public List<Candidate> apply(List<Candidate> before) {
    long missing = before.stream().filter(Candidate::isMissing).count();
    boolean isPanic = missing > PANIC_SHARE * before.size();
    var tiers = new TreeMap<Integer, Tier>();
    var suspects = new Tier();
    for (Candidate candidate : before) {
      Tier tier = tiers.computeIfAbsent(tierOf.applyAsInt(candidate.instance()), n -> new Tier());
      boolean isLast = candidate.isSuspect() && !isPanic;
      if (candidate.isUp()) {
        (isLast ? suspects : tier).up.add(candidate);
      }
      tier.missing += isLast || (candidate.isMissing() && !candidate.isUp()) ? 1 : 0;
    }
    var inOrder = new ArrayList<>(tiers.values());
    inOrder.add(suspects);
    inOrder.removeIf(tier -> tier.up.isEmpty());
    return inOrder.size() == 1 && !isPanic
        ? withinTier.apply(inOrder.get(0).up)
        : distribute(inOrder, isPanic ? Stage.NONE : withinTier);
  }

  private static List<Candidate> distribute(Collection<Tier> tiers, Stage withinTier) {
    var all = new ArrayList<Candidate>();
    double health = tiers.stream().mapToDouble(Tier::health).sum();
    double left = 1;
    for (Tier tier : tiers) {
      // When all tiers together have too little capacity, each takes more than its normal load.
      double share = Math.min(left, tier.health() / Math.min(1, health));
      left -= share;
      if (share > 0) {
        var candidates = withinTier.apply(tier.up);
        double factor = share / Stage.weight(candidates);
        candidates.forEach(candidate -> all.add(candidate.times(factor)));
      }
    }
    return all;
  }
}
