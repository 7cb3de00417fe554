package dev.rollcall.server.gateway.xds;

import dev.rollcall.server.gateway.xds.ResourceName.Choice;
import dev.rollcall.store.filter.Filter;
import dev.rollcall.store.filter.FilterWork;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.instance.ServiceSpec;
import dev.rollcall.store.instance.Status;
import dev.rollcall.wire.CanaryLabel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of a service at one revision, with the data that its resources need. Not thread-safe.
 */
final class ServiceState {
  /**
   * The maximum number of steps of a filter. They take about 50 ms, during which all streams wait.
   */
  private static final long FILTER_STEPS_MAX = 5_000_000;

  /**
   * The maximum number of zones for which callers get different resources. With more, each machine
   * may be a zone, and no two callers would share their resources.
   */
  private static final int ZONES_MAX = 100;

  /** A name that no endpoint and no subset can have. */
  private static final String UNKNOWN = "?";

  private final ServiceSnapshot service;
  private final List<RegisteredInstance> callable = new ArrayList<>();
  private final Set<Locality> zones = new HashSet<>();
  private final Set<String> endpoints = new HashSet<>();
  private final Map<String, String> filters;
  private final Map<String, Integer> canaries;
  private final Map<String, Set<String>> members = new HashMap<>();
  private final ServiceProtocols protocols;

  ServiceState(ServiceSnapshot service) {
    this(service, new ServiceProtocols(service.instances()));
  }

  private ServiceState(ServiceSnapshot service, ServiceProtocols protocols) {
    this.service = service;
    this.protocols = protocols;
    for (RegisteredInstance each : service.instances()) {
      if (each.effectiveStatus() == Status.UP && each.instance().weight() > 0) {
        callable.add(each);
        zones.add(zone(each.instance().locality()));
        each.instance().endpoints().forEach(endpoint -> endpoints.add(endpoint.name()));
      }
    }
    var spec = service.spec().map(registered -> registered.spec());
    filters = spec.<Map<String, String>>map(it -> it.subsets()).orElse(Map.of());
    canaries = spec.map(ServiceState::canaries).orElse(Map.of());
  }

  /**
   * Returns a later state. A service without instances keeps its protocols, so that its clusters
   * and routes are ready when an instance returns.
   */
  ServiceState next(ServiceSnapshot later) {
    return later.size() == 0 ? new ServiceState(later, protocols) : new ServiceState(later);
  }

  /** Returns the subsets of a spec that get a share of the calls, with their percentages. */
  static Map<String, Integer> canaries(ServiceSpec spec) {
    var canaries = new LinkedHashMap<>(CanaryLabel.shares(spec.labels()));
    canaries.keySet().retainAll(spec.subsets().keySet());
    return canaries;
  }

  private static Locality zone(Locality place) {
    return new Locality(place.region(), place.zone(), "");
  }

  /** Returns the revision of the service. */
  long revision() {
    return service.revision();
  }

  /** Returns the instances that are to get calls, in the order of their ids. */
  List<RegisteredInstance> callable() {
    return callable;
  }

  /** Returns the subsets that get a share of the calls, with their percentages. */
  Map<String, Integer> canaries() {
    return canaries;
  }

  ServiceProtocols protocols() {
    return protocols;
  }

  /** Returns the balancing policy for Envoy, or for other clients. */
  BalancingPolicy policy(boolean isEnvoy) {
    return service
        .spec()
        .map(registered -> BalancingPolicy.of(registered.spec(), isEnvoy))
        .orElse(BalancingPolicy.ROUND_ROBIN);
  }

  /**
   * Replaces an endpoint or a subset that the service does not have, so that all such names share
   * their resources.
   */
  Choice withoutUnknownNames(Choice choice) {
    boolean isEndpoint = choice.endpoint().isEmpty() || endpoints.contains(choice.endpoint());
    boolean isSubset = choice.subset().isEmpty() || filters.containsKey(choice.subset());
    return new Choice(
        isEndpoint ? choice.endpoint() : UNKNOWN,
        isSubset ? choice.subset() : UNKNOWN,
        choice.hasOthers());
  }

  /**
   * Returns the zone of a caller if the service has instances there, else an unknown locality. So
   * clients cannot cause additional resources with invented localities.
   */
  Locality place(Locality caller) {
    var zone = zone(caller);
    boolean isHere =
        !zone.zone().isEmpty()
            && zones.size() <= ZONES_MAX
            && (zone.region().isEmpty()
                ? zones.stream().anyMatch(each -> each.zone().equals(zone.zone()))
                : zones.contains(zone));
    return isHere ? zone : Locality.UNKNOWN;
  }

  /**
   * Returns the ids of the callable instances in a subset; none if the spec does not have the
   * subset, or if its filter takes too long.
   */
  Set<String> members(String subset) {
    return members.computeIfAbsent(subset, this::findMembers);
  }

  private Set<String> findMembers(String subset) {
    String text = filters.get(subset);
    if (text == null) {
      return Set.of();
    }
    var found = new HashSet<String>();
    try {
      var filter = Filter.parse(text);
      var work = new FilterWork(FILTER_STEPS_MAX, () -> {});
      for (RegisteredInstance each : callable) {
        if (filter.matches(each, work)) {
          found.add(each.id());
        }
      }
    } catch (InvalidRequest e) {
      return Set.of();
    }
    return found;
  }
}
