package dev.rollcall.client.balance;

import dev.rollcall.client.Locality;
import dev.rollcall.client.ServiceInstance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps calls in the caller's zone as far as the instances there have enough capacity for all
 * callers of the zone. Only the rest goes to other zones with spare capacity.
 */
final class Zones implements Stage {
  /**
   * Below this number of instances zones are ignored, because a single instance would change the
   * distribution too much.
   */
  private static final int INSTANCES_MIN = 6;

  private final Zone own;
  private final Supplier<List<ServiceInstance>> callers;
  private final BooleanSupplier isOverloaded;

  /**
   * Creates the stage.
   *
   * @param callers the instances of the calling service, for the number of callers in each zone;
   *     without any, the same number is assumed for each zone
   * @param isOverloaded whether more instances fail than can be ejected: then zones are ignored, so
   *     that the calls of a failed zone do not all stay there
   */
  Zones(Locality own, Supplier<List<ServiceInstance>> callers, BooleanSupplier isOverloaded) {
    this.own = Zone.of(own);
    this.callers = callers;
    this.isOverloaded = isOverloaded;
  }

  private record Zone(String region, String name) {
    static Zone of(Locality locality) {
      return new Zone(locality.region(), locality.zone());
    }
  }

  @Override
  public List<Candidate> apply(List<Candidate> before) {
    Map<Zone, Double> capacity = shares(before);
    double ownCapacity = capacity.getOrDefault(own, 0.0);
    if (before.size() < INSTANCES_MIN || ownCapacity == 0 || isOverloaded.getAsBoolean()) {
      return before;
    }
    Map<Zone, Double> demand = demand(capacity);
    double ownDemand = demand.getOrDefault(own, 0.0);
    if (ownCapacity >= ownDemand) {
      return before.stream().filter(this::isInOwnZone).toList();
    }
    double remaining =
        capacity.entrySet().stream()
            .mapToDouble(
                zone -> remaining(zone.getValue(), demand.getOrDefault(zone.getKey(), 0.0)))
            .sum();
    double localShare = ownCapacity / ownDemand;
    return before.stream()
        .map(candidate -> {
          Zone zone = Zone.of(candidate.instance().locality());
          double zoneCapacity = capacity.getOrDefault(zone, 1.0);
          double share =
              zone.equals(own)
                  ? localShare
                  : (1 - localShare)
                      * remaining(zoneCapacity, demand.getOrDefault(zone, 0.0))
                      / remaining;
          return candidate.times(share / zoneCapacity);
        })
        .filter(candidate -> candidate.weight() > 0)
        .toList();
  }

  private boolean isInOwnZone(Candidate candidate) {
    return Zone.of(candidate.instance().locality()).equals(own);
  }

  private static double remaining(double capacity, double demand) {
    return Math.max(0, capacity - demand);
  }

  private static Map<Zone, Double> shares(List<Candidate> candidates) {
    var shares = new HashMap<Zone, Double>();
    double all = Stage.weight(candidates);
    for (Candidate candidate : candidates) {
      shares.merge(Zone.of(candidate.instance().locality()), candidate.weight() / all, Double::sum);
    }
    return shares;
  }

  private Map<Zone, Double> demand(Map<Zone, Double> capacity) {
    var demand = new HashMap<Zone, Double>();
    List<ServiceInstance> known = callers.get();
    for (ServiceInstance caller : known) {
      demand.merge(Zone.of(caller.locality()), 1.0 / known.size(), Double::sum);
    }
    if (known.isEmpty()) {
      capacity.keySet().forEach(zone -> demand.put(zone, 1.0 / capacity.size()));
    }
    return demand;
  }
}
