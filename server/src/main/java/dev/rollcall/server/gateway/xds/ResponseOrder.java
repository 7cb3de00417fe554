package dev.rollcall.server.gateway.xds;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies between the responses of one stream, with which Envoy loses no request while its
 * configuration changes. Used only by the xds thread.
 *
 * <ul>
 *   <li>Endpoints follow their cluster: Envoy does not use a new or changed cluster before that.
 *   <li>A route follows the endpoints of its new clusters. Those of its old clusters follow the
 *       route, since they may no longer suit the requests that it moves: HTTP, when instances get
 *       an endpoint for gRPC.
 *   <li>After a reconnect, the list of clusters follows the request that shows which ones the
 *       client has: its routes may lead to clusters that the list would remove.
 * </ul>
 */
final class ResponseOrder {
  private final XdsPump pump;
  private final XdsStream stream;
  private final Map<ResourceType, Subscriptions> byType;
  private final RoutedClusters routed;

  /** Whether the client has clusters from an earlier stream, whose names are not known yet. */
  private boolean isResuming;

  private @Nullable Delay resumption;

  ResponseOrder(
      XdsPump pump,
      XdsStream stream,
      Map<ResourceType, Subscriptions> byType,
      RoutedClusters routed) {
    this.pump = pump;
    this.stream = stream;
    this.byType = byType;
    this.routed = routed;
  }

  /** Notes that the client has clusters from an earlier stream. */
  void resume() {
    isResuming = true;
  }

  /** Continues after a request. Envoy subscribes to the endpoints of all its clusters. */
  void afterRequest() {
    Subscriptions endpoints = byType.get(ResourceType.ENDPOINTS);
    if (isResuming && endpoints != null) {
      isResuming = false;
      routed.keep(endpoints.byName.keySet());
    }
  }

  /** Returns whether all responses of a type have to wait. Routes wait for their clusters. */
  boolean delays(ResourceType type) {
    if (!isResuming || (type != ResourceType.CLUSTER && type != ResourceType.ROUTES)) {
      return false;
    }
    if (resumption == null) {
      resumption = new Delay(pump, stream);
    }
    isResuming = !resumption.isOver();
    return isResuming;
  }

  /** Returns whether a resource has to wait. */
  boolean delays(Subscription subscription) {
    if (!subscription.isChanged() || !takesAllClusters()) {
      return false;
    }
    if (subscription.list.type == ResourceType.ENDPOINTS) {
      return routed.isDiverted(subscription.text);
    }
    if (!lacksEndpoints(subscription)) {
      return false;
    }
    if (subscription.delay == null) {
      subscription.delay = new Delay(pump, stream);
    }
    return !subscription.delay.isOver();
  }

  private boolean takesAllClusters() {
    Subscriptions clusters = byType.get(ResourceType.CLUSTER);
    return clusters != null && clusters.isWildcard();
  }

  /** Subscribed endpoints have been sent, since routes are the last type to get a response. */
  private boolean lacksEndpoints(Subscription route) {
    Subscriptions endpoints = byType.get(ResourceType.ENDPOINTS);
    return route.current().clusters().stream()
        .filter(name -> !route.sentClusters().contains(name))
        .anyMatch(name -> endpoints == null || !endpoints.byName.containsKey(name));
  }

  /** Notes that the client gets a new or changed resource. */
  void sending(Subscription subscription) {
    Subscriptions endpoints = byType.get(ResourceType.ENDPOINTS);
    if (subscription.list.type == ResourceType.CLUSTER && endpoints != null) {
      Subscription ofCluster = endpoints.byName.get(subscription.text);
      if (ofCluster != null) {
        endpoints.sendAgain(ofCluster);
      }
    }
  }

  /**
   * Returns whether resources are sent even if the client has them from an earlier stream. That
   * stream may have ended between a cluster and its endpoints; Envoy then requests no clusters
   * until it has got these.
   */
  boolean repeats(ResourceType type) {
    return type == ResourceType.ENDPOINTS
        && (takesAllClusters() || (stream.isAggregated() && stream.profile().isEnvoy()));
  }
}
