package dev.rollcall.server.gateway.xds;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.StreamRequests;
import dev.rollcall.server.request.WatchClient;
import io.envoyproxy.envoy.config.cluster.v3.Cluster;
import io.envoyproxy.envoy.config.endpoint.v3.ClusterLoadAssignment;
import io.envoyproxy.envoy.config.listener.v3.Listener;
import io.envoyproxy.envoy.config.route.v3.RouteConfiguration;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryResponse;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An xDS client that behaves as Envoy's documentation requires. It stores the received resources,
 * removes them when it unsubscribes, and sends their versions when it opens a new stream.
 */
final class ReferenceXdsClient implements WatchClient {
  private final XdsPump pump;
  private final Caller caller;
  private final boolean isDelta;
  private final Map<ResourceType, TypeState> states = new EnumMap<>(ResourceType.class);
  private Optional<StreamRequests<XdsRequest>> stream = Optional.empty();
  private boolean isReady = true;

  /** The number of requests that the server accepts now. */
  private int permits;

  /** The subscriptions and the resources of one type. */
  private static final class TypeState {
    final Set<String> subscribed = new TreeSet<>();
    final Map<String, Any> resources = new TreeMap<>();
    final Map<String, String> versions = new TreeMap<>();
    boolean hasSubscribed;
    String nonce = "";

    /** Removes resources without a subscription, unless the client subscribes to all resources. */
    void removeUnsubscribed() {
      if (!subscribed.contains(Subscriptions.ALL)) {
        resources.keySet().retainAll(subscribed);
      }
    }
  }

  ReferenceXdsClient(XdsPump pump, Caller caller, boolean isDelta) {
    this.pump = pump;
    this.caller = caller;
    this.isDelta = isDelta;
  }

  /** Opens a new stream. The client has not sent its subscriptions on it yet. */
  void connect() {
    disconnect();
    permits = 0;
    isReady = true;
    stream =
        Optional.of(
            pump.open(
                caller,
                this,
                Optional.empty(),
                isDelta ? DeltaSubscriptions::new : SotwSubscriptions::new));
    states
        .values()
        .forEach(state -> {
          state.hasSubscribed = false;
          state.nonce = "";
        });
  }

  void disconnect() {
    stream.ifPresent(StreamRequests::cancel);
    stream = Optional.empty();
  }

  boolean isConnected() {
    return stream.isPresent();
  }

  /** Returns whether the client is connected, and the server accepts a request. */
  boolean canSend() {
    return permits > 0 && isConnected();
  }

  /** Returns the types whose subscriptions the client has not sent on this stream yet. */
  List<ResourceType> unsentTypes() {
    return states.entrySet().stream()
        .filter(each -> !each.getValue().hasSubscribed && !each.getValue().subscribed.isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Replaces the subscriptions of a type. */
  void subscribe(ResourceType type, Collection<String> names) {
    permits--;
    var state = state(type);
    var before = new TreeSet<>(state.subscribed);
    state.subscribed.clear();
    state.subscribed.addAll(names);
    state.removeUnsubscribed();
    stream
        .orElseThrow()
        .take(isDelta ? deltaRequest(type, state, before) : sotwRequest(type, state));
    state.hasSubscribed = true;
  }

  private TypeState state(ResourceType type) {
    return states.computeIfAbsent(type, t -> new TypeState());
  }

  private static XdsRequest sotwRequest(ResourceType type, TypeState state) {
    return XdsRequest.of(
        DiscoveryRequest.newBuilder()
            .setTypeUrl(type.url)
            .addAllResourceNames(state.subscribed)
            .setVersionInfo(state.versions.getOrDefault("", ""))
            .setResponseNonce(state.nonce)
            .build());
  }

  private static XdsRequest deltaRequest(ResourceType type, TypeState state, Set<String> before) {
    var added = new ArrayList<>(state.subscribed);
    var request = DeltaDiscoveryRequest.newBuilder().setTypeUrl(type.url);
    if (state.hasSubscribed) {
      added.removeAll(before);
      before.removeAll(state.subscribed);
      request.addAllResourceNamesUnsubscribe(before);
    } else {
      state
          .resources
          .keySet()
          .forEach(name ->
              request.putInitialResourceVersions(name, state.versions.getOrDefault(name, "")));
    }
    return XdsRequest.of(request.addAllResourceNamesSubscribe(added).build());
  }

  Set<String> subscriptions(ResourceType type) {
    return state(type).subscribed;
  }

  /** Returns the resources by type and name. */
  Map<ResourceType, Map<String, Any>> resources() {
    var all = new EnumMap<ResourceType, Map<String, Any>>(ResourceType.class);
    states.forEach((type, state) -> all.put(type, state.resources));
    return all;
  }

  /** Stops reading responses. */
  void stopReading() {
    isReady = false;
  }

  void continueReading() {
    isReady = true;
    stream.ifPresent(StreamRequests::ready);
  }

  @Override
  public Object connection() {
    return this;
  }

  @Override
  public boolean isReady() {
    return isReady;
  }

  @Override
  public void send(List<ByteString> message) {
    var bytes = ByteString.copyFrom(message);
    try {
      if (isDelta) {
        store(DeltaDiscoveryResponse.parseFrom(bytes));
      } else {
        store(DiscoveryResponse.parseFrom(bytes));
      }
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private void store(DiscoveryResponse response) throws InvalidProtocolBufferException {
    var type = ResourceType.of(response.getTypeUrl()).orElseThrow();
    var state = state(type);
    state.nonce = response.getNonce();
    state.versions.put("", response.getVersionInfo());
    if (type.isWhole) {
      state.resources.clear();
    }
    for (Any resource : response.getResourcesList()) {
      if (state.resources.put(name(resource), resource) != null && type.isWhole) {
        throw new AssertionError("the response has a resource twice: " + name(resource));
      }
    }
    state.removeUnsubscribed();
  }

  private void store(DeltaDiscoveryResponse response) throws InvalidProtocolBufferException {
    var state = state(ResourceType.of(response.getTypeUrl()).orElseThrow());
    for (var each : response.getResourcesList()) {
      state.resources.put(each.getName(), each.getResource());
      state.versions.put(each.getName(), each.getVersion());
    }
    state.resources.keySet().removeAll(response.getRemovedResourcesList());
    state.removeUnsubscribed();
  }

  private static String name(Any resource) throws InvalidProtocolBufferException {
    if (resource.is(Cluster.class)) {
      return resource.unpack(Cluster.class).getName();
    }
    if (resource.is(RouteConfiguration.class)) {
      return resource.unpack(RouteConfiguration.class).getName();
    }
    return resource.is(Listener.class)
        ? resource.unpack(Listener.class).getName()
        : resource.unpack(ClusterLoadAssignment.class).getClusterName();
  }

  @Override
  public void request(int count) {
    permits += count;
  }

  @Override
  public void end() {
    stream = Optional.empty();
  }

  @Override
  public void end(Refusal refusal) {
    stream = Optional.empty();
  }
}
