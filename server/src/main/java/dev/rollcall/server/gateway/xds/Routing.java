package dev.rollcall.server.gateway.xds;

import com.google.protobuf.Any;
import com.google.protobuf.Duration;
import com.google.protobuf.UInt32Value;
import dev.rollcall.wire.CanaryLabel;
import io.envoyproxy.envoy.config.listener.v3.ApiListener;
import io.envoyproxy.envoy.config.listener.v3.Listener;
import io.envoyproxy.envoy.config.route.v3.HeaderMatcher;
import io.envoyproxy.envoy.config.route.v3.RetryPolicy;
import io.envoyproxy.envoy.config.route.v3.Route;
import io.envoyproxy.envoy.config.route.v3.RouteAction;
import io.envoyproxy.envoy.config.route.v3.RouteConfiguration;
import io.envoyproxy.envoy.config.route.v3.RouteMatch;
import io.envoyproxy.envoy.config.route.v3.VirtualHost;
import io.envoyproxy.envoy.config.route.v3.WeightedCluster;
import io.envoyproxy.envoy.config.route.v3.WeightedCluster.ClusterWeight;
import io.envoyproxy.envoy.extensions.filters.http.router.v3.Router;
import io.envoyproxy.envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager;
import io.envoyproxy.envoy.extensions.filters.network.http_connection_manager.v3.HttpFilter;
import io.envoyproxy.envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate;
import io.envoyproxy.envoy.type.matcher.v3.StringMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the resources that lead a call to a cluster: listeners for gRPC, routes for Envoy. */
final class Routing {
  /** The header with the key of a request, for the policies that hash it. */
  private static final String KEY_HEADER = "rollcall-key";

  private static final HttpFilter ROUTER =
      HttpFilter.newBuilder()
          .setName("envoy.filters.http.router")
          .setTypedConfig(Any.pack(Router.getDefaultInstance()))
          .build();

  private static final RouteMatch ALL_CALLS = RouteMatch.newBuilder().setPrefix("").build();

  /** Includes gRPC-Web, which a filter of Envoy may convert after the route was chosen. */
  private static final RouteMatch GRPC_CALLS =
      ALL_CALLS.toBuilder()
          .addHeaders(
              HeaderMatcher.newBuilder()
                  .setName("content-type")
                  .setStringMatch(StringMatcher.newBuilder().setPrefix("application/grpc")))
          .build();

  /**
   * Retries only requests that no instance has executed, each time at another instance. Such
   * attempts cause no load, and dead instances remain when half of a service is ejected already.
   */
  private static final RetryPolicy RETRY_UNSENT =
      RetryPolicy.newBuilder()
          .setRetryOn("connect-failure,refused-stream")
          .setNumRetries(UInt32Value.of(5))
          .setHostSelectionRetryMaxAttempts(10)
          .addRetryHostPredicate(
              RetryPolicy.RetryHostPredicate.newBuilder()
                  .setName("envoy.retry_host_predicates.previous_hosts")
                  .setTypedConfig(Any.pack(PreviousHostsPredicate.getDefaultInstance())))
          .build();

  private Routing() {}

  /** Returns the listener, which a gRPC client requests by the name of its target. */
  static Listener listener(ResourceName name, ServiceState service) {
    var route = Route.newBuilder().setMatch(ALL_CALLS).setRoute(action(name, service)).build();
    var connections =
        HttpConnectionManager.newBuilder()
            .setStatPrefix(name.text())
            .setRouteConfig(configuration(name, List.of(route)))
            .addHttpFilters(ROUTER);
    return Listener.newBuilder()
        .setName(name.text())
        .setApiListener(ApiListener.newBuilder().setApiListener(Any.pack(connections.build())))
        .build();
  }

  /**
   * Returns the routes that Envoy requests. If instances have an endpoint for HTTP beside that for
   * gRPC, requests go to the one for their protocol.
   */
  static RouteConfiguration routes(ResourceName name, ServiceState service) {
    Optional<String> http =
        name.choice().endpoint().isEmpty()
            ? service.protocols().httpBesideGrpc()
            : Optional.empty();
    return configuration(
        name,
        http.isEmpty()
            ? List.of(route(ALL_CALLS, name, service))
            : List.of(
                route(GRPC_CALLS, name, service),
                route(ALL_CALLS, name.withEndpoint(http.get()), service)));
  }

  /** Returns the names of the clusters that routes lead to. */
  static List<String> clusters(RouteConfiguration routes) {
    var names = new ArrayList<String>();
    for (Route route : routes.getVirtualHosts(0).getRoutesList()) {
      RouteAction action = route.getRoute();
      if (action.hasCluster()) {
        names.add(action.getCluster());
      }
      action.getWeightedClusters().getClustersList().forEach(each -> names.add(each.getName()));
    }
    return List.copyOf(names);
  }

  private static RouteConfiguration configuration(ResourceName name, List<Route> routes) {
    return RouteConfiguration.newBuilder()
        .setName(name.text())
        .addVirtualHosts(
            VirtualHost.newBuilder().setName(name.text()).addDomains("*").addAllRoutes(routes))
        .build();
  }

  private static Route route(RouteMatch match, ResourceName name, ServiceState service) {
    var action = action(name, service).setRetryPolicy(RETRY_UNSENT);
    if (service.policy(true).usesKeys()) {
      action.addHashPolicyBuilder().getHeaderBuilder().setHeaderName(KEY_HEADER);
    }
    return Route.newBuilder().setMatch(match).setRoute(action).build();
  }

  /** Sends all calls to the cluster with this name, except for the shares of canaries. */
  private static RouteAction.Builder action(ResourceName name, ServiceState service) {
    // Disables the timeout: by default, Envoy ends calls after 15 s, and streams, too.
    var action = RouteAction.newBuilder().setTimeout(Duration.getDefaultInstance());
    return name.choice().subset().isEmpty() && !service.canaries().isEmpty()
        ? action.setWeightedClusters(shares(name, service.canaries()))
        : action.setCluster(name.text());
  }

  private static WeightedCluster shares(ResourceName name, Map<String, Integer> canaries) {
    var shares = WeightedCluster.newBuilder();
    int left = CanaryLabel.PERCENT_MAX;
    for (var canary : canaries.entrySet()) {
      int share = Math.min(left, canary.getValue());
      if (share > 0) {
        shares.addClusters(share(name.canary(canary.getKey()), share));
        left -= share;
      }
    }
    if (left > 0) {
      shares.addClusters(share(name.text(), left));
    }
    return shares.build();
  }

  private static ClusterWeight share(String cluster, int percent) {
    return ClusterWeight.newBuilder().setName(cluster).setWeight(UInt32Value.of(percent)).build();
  }
}
