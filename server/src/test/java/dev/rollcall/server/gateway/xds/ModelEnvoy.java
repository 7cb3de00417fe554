package dev.rollcall.server.gateway.xds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.StreamRequests;
import dev.rollcall.server.request.WatchClient;
import io.envoyproxy.envoy.config.cluster.v3.Cluster;
import io.envoyproxy.envoy.config.core.v3.Node;
import io.envoyproxy.envoy.config.endpoint.v3.ClusterLoadAssignment;
import io.envoyproxy.envoy.config.route.v3.RouteConfiguration;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryResponse;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryResponse;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A client that takes clusters, endpoints and routes as Envoy does: a new or changed cluster is
 * warming until endpoints arrive for it. It fails when a route leads to a cluster that is not
 * active. Its requests are in transit until {@link #deliverRequest}.
 */
final class ModelEnvoy implements WatchClient {
  private static final Node NODE = Node.newBuilder().setUserAgentName("envoy").build();

  private final XdsPump pump;
  private final boolean isDelta;
  private final List<String> routeNames;
  private final Map<String, Cluster> clusters = new TreeMap<>();
  private final Set<String> active = new TreeSet<>();
  private final Set<String> warming = new TreeSet<>();
  private final Map<String, RouteConfiguration> routes = new TreeMap<>();
  private final Map<ResourceType, Map<String, String>> versions = new EnumMap<>(ResourceType.class);
  private final ArrayDeque<XdsRequest> inTransit = new ArrayDeque<>();
  private Optional<StreamRequests<XdsRequest>> stream = Optional.empty();
  private int permits;

  ModelEnvoy(XdsPump pump, boolean isDelta, List<String> routeNames) {
    this.pump = pump;
    this.isDelta = isDelta;
    this.routeNames = routeNames;
  }

  /** Opens a new stream, and subscribes to everything again. */
  void connect() {
    stream.ifPresent(StreamRequests::cancel);
    while (pump.runOnce()) {
      // until the old stream has ended
    }
    inTransit.clear();
    permits = 0;
    stream =
        Optional.of(
            pump.open(
                new Caller("grpc", "edge", "10.9.9.9:1"),
                this,
                Optional.empty(),
                isDelta ? DeltaSubscriptions::new : SotwSubscriptions::new));
    enqueue(ResourceType.CLUSTER, List.of(), List.of());
    if (!clusters.isEmpty()) {
      enqueue(ResourceType.ENDPOINTS, clusters.keySet(), List.of());
    }
    enqueue(ResourceType.ROUTES, routeNames, List.of());
  }

  /** Passes the oldest request to the node; returns false if there is none that it accepts. */
  boolean deliverRequest() {
    if (permits == 0 || inTransit.isEmpty()) {
      return false;
    }
    permits--;
    stream.orElseThrow().take(inTransit.remove());
    return true;
  }

  Set<String> warming() {
    return warming;
  }

  Map<String, RouteConfiguration> routes() {
    return routes;
  }

  Map<String, Cluster> clusters() {
    return clusters;
  }

  private void enqueue(ResourceType type, Collection<String> names, Collection<String> unwanted) {
    inTransit.add(
        new XdsRequest(
            type.url,
            Optional.of(NODE),
            List.copyOf(names),
            List.copyOf(unwanted),
            Map.copyOf(versions(type)),
            "",
            Optional.empty()));
  }

  private Map<String, String> versions(ResourceType type) {
    return versions.computeIfAbsent(type, any -> new HashMap<>());
  }

  @Override
  public void send(List<ByteString> message) {
    var before = new TreeSet<>(clusters.keySet());
    try {
      if (isDelta) {
        apply(DeltaDiscoveryResponse.parseFrom(ByteString.copyFrom(message)));
      } else {
        apply(DiscoveryResponse.parseFrom(ByteString.copyFrom(message)));
      }
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
    active.retainAll(clusters.keySet());
    warming.retainAll(clusters.keySet());
    if (!before.equals(clusters.keySet())) {
      var added = clusters.keySet().stream().filter(name -> !before.contains(name)).toList();
      before.removeAll(clusters.keySet());
      versions(ResourceType.ENDPOINTS).keySet().removeAll(before);
      enqueue(ResourceType.ENDPOINTS, isDelta ? added : clusters.keySet(), before);
    }
    for (RouteConfiguration each : routes.values()) {
      assertThat(active).as("active clusters").containsAll(Routing.clusters(each));
    }
  }

  private void apply(DeltaDiscoveryResponse response) throws InvalidProtocolBufferException {
    var type = ResourceType.of(response.getTypeUrl()).orElseThrow();
    for (var each : response.getResourcesList()) {
      versions(type).put(apply(each.getResource()), each.getVersion());
    }
    versions(type).keySet().removeAll(response.getRemovedResourcesList());
    if (type == ResourceType.CLUSTER) {
      clusters.keySet().removeAll(response.getRemovedResourcesList());
    }
  }

  private void apply(DiscoveryResponse response) throws InvalidProtocolBufferException {
    var type = ResourceType.of(response.getTypeUrl()).orElseThrow();
    versions(type).put("", response.getVersionInfo());
    var names = new TreeSet<String>();
    for (Any each : response.getResourcesList()) {
      names.add(apply(each));
    }
    if (type == ResourceType.CLUSTER) {
      clusters.keySet().retainAll(names);
    }
  }

  /** Applies a resource, and returns its name. */
  private String apply(Any resource) throws InvalidProtocolBufferException {
    if (resource.is(Cluster.class)) {
      var cluster = resource.unpack(Cluster.class);
      if (!cluster.equals(clusters.put(cluster.getName(), cluster))) {
        warming.add(cluster.getName());
      }
      return cluster.getName();
    }
    if (resource.is(RouteConfiguration.class)) {
      var configuration = resource.unpack(RouteConfiguration.class);
      routes.put(configuration.getName(), configuration);
      return configuration.getName();
    }
    String name = resource.unpack(ClusterLoadAssignment.class).getClusterName();
    if (warming.remove(name)) {
      active.add(name);
    }
    return name;
  }

  @Override
  public Object connection() {
    return this;
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public void request(int count) {
    permits += count;
  }

  @Override
  public void end() {
    throw new AssertionError("the node has ended the stream");
  }

  @Override
  public void end(Refusal refusal) {
    throw new AssertionError(refusal.message());
  }
}
