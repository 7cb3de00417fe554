package dev.rollcall.server.gateway.xds;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The clusters that the routes of one stream lead to. Envoy fails a request whose cluster it does
 * not have, and does not request clusters by name. So these are added to its list of all clusters,
 * from before it gets a route until after it has dropped it. Used only by the xds thread.
 */
final class RoutedClusters {
  /** How long a cluster stays without a route. Requests that took the route may be retried. */
  private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final XdsPump pump;
  private final XdsStream stream;
  private Set<String> routed = Set.of();

  /** The clusters that stay without a route, with the time until which they do. */
  private final Map<String, Long> kept = new LinkedHashMap<>();

  /** The clusters of routes that are about to send some of their requests to another cluster. */
  private final Set<String> diverted = new HashSet<>();

  private int routesVersion;
  private int version;

  RoutedClusters(XdsPump pump, XdsStream stream) {
    this.pump = pump;
    this.stream = stream;
  }

  /** Collects the clusters of the routes that the client has, and of those that it gets next. */
  void update(Subscriptions routes) {
    if (routesVersion == routes.version()) {
      return;
    }
    routesVersion = routes.version();
    var latest = new LinkedHashSet<String>();
    diverted.clear();
    for (Subscription route : routes.byName.values()) {
      latest.addAll(route.sentClusters());
      latest.addAll(route.current().clusters());
      if (!route.sentClusters().containsAll(route.current().clusters())) {
        diverted.addAll(route.sentClusters());
      }
    }
    if (!latest.equals(routed)) {
      keep(routed.stream().filter(name -> !latest.contains(name)).toList());
      routed = latest;
      version++;
    }
  }

  /** Returns whether a route that is still to be sent takes requests from this cluster. */
  boolean isDiverted(String cluster) {
    return diverted.contains(cluster);
  }

  /** Lists clusters for some seconds, whether or not a route leads to them. */
  void keep(Collection<String> names) {
    if (names.isEmpty()) {
      return;
    }
    long until = pump.now() + KEEP_NANOS;
    for (String name : names) {
      if (kept.size() < pump.limits().streamMax()) {
        kept.put(name, until);
      }
    }
    version++;
    pump.runAt(until, this::dropExpired);
  }

  private void dropExpired() {
    long now = pump.now();
    if (kept.values().removeIf(until -> until - now <= 0)) {
      version++;
      stream.schedule();
    }
  }

  /** Returns a number that changes with the names. */
  int version() {
    return version;
  }

  /**
   * Adds the names to a list of clusters.
   *
   * @param isShown whether the client may read the service
   * @param clustersMax the size of the list up to which clusters without a route are added
   */
  void addTo(Set<String> clusters, Predicate<ResourceName> isShown, int clustersMax) {
    Predicate<String> isListed = name -> ResourceName.parse(name).filter(isShown).isPresent();
    routed.stream().filter(isListed).forEach(clusters::add);
    for (String name : kept.keySet()) {
      if (clusters.size() < clustersMax && isListed.test(name)) {
        clusters.add(name);
      }
    }
  }
}
