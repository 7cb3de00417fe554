package dev.rollcall.server.gateway.xds;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.Value;
import com.google.rpc.Status;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.StreamRequests;
import dev.rollcall.server.request.WatchClient;
import io.envoyproxy.envoy.config.cluster.v3.Cluster;
import io.envoyproxy.envoy.config.core.v3.Node;
import io.envoyproxy.envoy.config.endpoint.v3.ClusterLoadAssignment;
import io.envoyproxy.envoy.config.endpoint.v3.LbEndpoint;
import io.envoyproxy.envoy.config.endpoint.v3.LocalityLbEndpoints;
import io.envoyproxy.envoy.config.listener.v3.Listener;
import io.envoyproxy.envoy.config.route.v3.RouteConfiguration;
import io.envoyproxy.envoy.extensions.filters.http.router.v3.Router;
import io.envoyproxy.envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager;
import io.envoyproxy.envoy.extensions.load_balancing_policies.least_request.v3.LeastRequest;
import io.envoyproxy.envoy.extensions.load_balancing_policies.round_robin.v3.RoundRobin;
import io.envoyproxy.envoy.extensions.load_balancing_policies.wrr_locality.v3.WrrLocality;
import io.envoyproxy.envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate;
import io.envoyproxy.envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext;
import io.envoyproxy.envoy.extensions.upstreams.http.v3.HttpProtocolOptions;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryResponse;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An xDS client of a golden test. It records the messages that it receives, either completely or
 * shortened to one line.
 */
final class ScenarioClient implements WatchClient {
  private static final TypeRegistry TYPES =
      TypeRegistry.newBuilder()
          .add(Cluster.getDescriptor())
          .add(ClusterLoadAssignment.getDescriptor())
          .add(Listener.getDescriptor())
          .add(RouteConfiguration.getDescriptor())
          .add(HttpConnectionManager.getDescriptor())
          .add(Router.getDescriptor())
          .add(HttpProtocolOptions.getDescriptor())
          .add(UpstreamTlsContext.getDescriptor())
          .add(PreviousHostsPredicate.getDescriptor())
          .add(WrrLocality.getDescriptor())
          .add(LeastRequest.getDescriptor())
          .add(RoundRobin.getDescriptor())
          .build();

  private final String name;
  private final boolean isDelta;
  private final boolean isAbbreviated;
  private final Node node;
  private final StringBuilder recorded = new StringBuilder();
  private final Map<String, String> nonces = new HashMap<>();
  private final Set<ByteString> contents = Collections.newSetFromMap(new IdentityHashMap<>());
  private StreamRequests<XdsRequest> stream = new ClosedStream();
  private boolean isReady = true;

  /** The number of requests that the server accepts now. */
  private int permits;

  private ScenarioClient(String name, boolean isDelta, boolean isAbbreviated, Node node) {
    this.name = name;
    this.isDelta = isDelta;
    this.isAbbreviated = isAbbreviated;
    this.node = node;
  }

  private static Node node(Map<String, String> options, boolean isEnvoy) {
    var node = Node.newBuilder().setUserAgentName(isEnvoy ? "envoy" : "gRPC Java");
    var locality = XdsScenario.zone(options.getOrDefault("zone", "/"));
    node.getLocalityBuilder().setRegion(locality.region()).setZone(locality.zone());
    var settings = Struct.newBuilder();
    options.forEach((key, text) -> {
      if (key.startsWith("rollcall.")) {
        settings.putFields(
            key.substring("rollcall.".length()), Value.newBuilder().setStringValue(text).build());
      }
    });
    if (settings.getFieldsCount() > 0) {
      node.getMetadataBuilder()
          .putFields("rollcall", Value.newBuilder().setStructValue(settings).build());
    }
    return node.build();
  }

  static ScenarioClient open(
      XdsPump pump, Caller caller, String verb, Map<String, String> options, List<String> flags) {
    boolean isDelta = verb.equals("differences");
    var client =
        new ScenarioClient(
            caller.name(),
            isDelta,
            flags.contains("short"),
            node(options, flags.contains("envoy")));
    client.stream =
        pump.open(
            caller,
            client,
            Optional.empty(),
            isDelta ? DeltaSubscriptions::new : SotwSubscriptions::new);
    return client;
  }

  void runCommand(String verb, List<String> words) {
    switch (verb) {
      case "asks" -> sendRequest(type(words.getFirst()), words.subList(1, words.size()), "");
      case "refuses" ->
          sendRequest(type(words.getFirst()), words.subList(1, words.size()), "too many");
      case "stalls" -> isReady = false;
      case "reads" -> {
        isReady = true;
        stream.ready();
      }
      case "goes" -> stream.cancel();
      case "closes" -> stream.complete();
      case "counts" ->
          recorded.append("%s has read %d contents%n".formatted(name, contents.size()));
      default -> throw new IllegalArgumentException("no such verb: " + verb);
    }
  }

  private static ResourceType type(String word) {
    return ResourceType.valueOf(word.toUpperCase(java.util.Locale.ROOT));
  }

  private void sendRequest(ResourceType type, List<String> words, String error) {
    if (permits == 0) {
      recorded.append("%s cannot send a request yet%n".formatted(name));
      return;
    }
    permits--;
    var versions = new HashMap<String, String>();
    var names = new ArrayList<String>();
    var unsubscribed = new ArrayList<String>();
    for (String word : words) {
      if (word.startsWith("has=")) {
        String[] parts = word.substring("has=".length()).split("=", 2);
        versions.put(parts.length == 1 ? "" : parts[0], parts[parts.length - 1]);
      } else if (word.startsWith("-")) {
        unsubscribed.add(word.substring(1));
      } else if (word.matches("x\\*[0-9]+")) {
        names.add("x".repeat(Integer.parseInt(word.substring(2))));
      } else if (word.matches("no/such/[0-9]+")) {
        int count = Integer.parseInt(word.substring("no/such/".length()));
        IntStream.range(0, count).forEach(number -> names.add("no/such/" + number));
      } else {
        names.add(word);
      }
    }
    var status = Status.newBuilder().setCode(3).setMessage(error).build();
    String nonce = nonces.getOrDefault(type.url, "");
    if (isDelta) {
      var request =
          DeltaDiscoveryRequest.newBuilder()
              .setNode(node)
              .setTypeUrl(type.url)
              .setResponseNonce(nonce)
              .addAllResourceNamesSubscribe(names)
              .addAllResourceNamesUnsubscribe(unsubscribed)
              .putAllInitialResourceVersions(versions);
      stream.take(
          XdsRequest.of((error.isEmpty() ? request : request.setErrorDetail(status)).build()));
    } else {
      var request =
          DiscoveryRequest.newBuilder()
              .setNode(node)
              .setTypeUrl(type.url)
              .setResponseNonce(nonce)
              .addAllResourceNames(names)
              .setVersionInfo(versions.getOrDefault("", ""));
      stream.take(
          XdsRequest.of((error.isEmpty() ? request : request.setErrorDetail(status)).build()));
    }
  }

  /** Returns the text recorded since the last call. */
  String recorded() {
    String text = recorded.toString();
    recorded.setLength(0);
    return text;
  }

  @Override
  public Object connection() {
    return name;
  }

  @Override
  public boolean isReady() {
    return isReady;
  }

  @Override
  public void send(List<ByteString> message) {
    // The first slice belongs to this response. Each resource has two more slices, of which
    // responses can share the second.
    for (int i = 2; i < message.size(); i += 2) {
      contents.add(message.get(i));
    }
    var bytes = ByteString.copyFrom(message);
    try {
      if (isDelta) {
        var response = DeltaDiscoveryResponse.parseFrom(bytes);
        nonces.put(response.getTypeUrl(), response.getNonce());
        recordMessage(response, shorten(response));
      } else {
        var response = DiscoveryResponse.parseFrom(bytes);
        nonces.put(response.getTypeUrl(), response.getNonce());
        recordMessage(response, shorten(response));
      }
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private void recordMessage(Message whole, String line) {
    if (isAbbreviated) {
      recorded.append("%s <- %s%n".formatted(name, line));
    } else {
      recorded.append("%s <-%n".formatted(name));
      String text = TextFormat.printer().usingTypeRegistry(TYPES).printToString(whole).indent(4);
      recorded.append(text);
    }
  }

  private static String shorten(DiscoveryResponse response) throws InvalidProtocolBufferException {
    var line =
        new StringBuilder(word(response.getTypeUrl())).append(' ').append(response.getNonce());
    for (Any resource : response.getResourcesList()) {
      line.append(" | ").append(shorten(resource));
    }
    return line.toString();
  }

  private static String shorten(DeltaDiscoveryResponse response)
      throws InvalidProtocolBufferException {
    var line =
        new StringBuilder(word(response.getTypeUrl())).append(' ').append(response.getNonce());
    for (var resource : response.getResourcesList()) {
      line.append(" | ").append(shorten(resource.getResource()));
    }
    response.getRemovedResourcesList().forEach(removed -> line.append(" | no ").append(removed));
    return line.toString();
  }

  private static String word(String url) {
    return ResourceType.of(url).orElseThrow().name().toLowerCase(java.util.Locale.ROOT);
  }

  private static String shorten(Any resource) throws InvalidProtocolBufferException {
    if (resource.is(Cluster.class)) {
      return shorten(resource.unpack(Cluster.class));
    }
    if (resource.is(Listener.class)) {
      return resource.unpack(Listener.class).getName();
    }
    if (resource.is(RouteConfiguration.class)) {
      var routes = resource.unpack(RouteConfiguration.class);
      boolean isHashed = routes.getVirtualHosts(0).getRoutes(0).getRoute().getHashPolicyCount() > 0;
      return routes.getName()
          + " to "
          + String.join(", ", Routing.clusters(routes))
          + (isHashed ? " by key" : "");
    }
    var assignment = resource.unpack(ClusterLoadAssignment.class);
    return assignment.getClusterName()
        + ":"
        + assignment.getEndpointsList().stream()
            .map(ScenarioClient::shorten)
            .collect(Collectors.joining());
  }

  /** Returns the name, and the HTTP version and the policy unless they are the default. */
  private static String shorten(Cluster cluster) throws InvalidProtocolBufferException {
    var line = new StringBuilder(cluster.getName());
    for (Any each : cluster.getTypedExtensionProtocolOptionsMap().values()) {
      var options = each.unpack(HttpProtocolOptions.class);
      line.append(options.getExplicitHttpConfig().hasHttp2ProtocolOptions() ? " HTTP/2" : "");
      line.append(options.hasUseDownstreamProtocolConfig() ? " HTTP as received" : "");
    }
    if (cluster.getLbPolicy() != Cluster.LbPolicy.ROUND_ROBIN) {
      line.append(' ').append(cluster.getLbPolicy());
    }
    if (cluster.hasLeastRequestLbConfig()) {
      line.append(" of ").append(cluster.getLeastRequestLbConfig().getChoiceCount().getValue());
    }
    for (var outer : cluster.getLoadBalancingPolicy().getPoliciesList()) {
      var localities = outer.getTypedExtensionConfig().getTypedConfig().unpack(WrrLocality.class);
      for (var inner : localities.getEndpointPickingPolicy().getPoliciesList()) {
        line.append(' ').append(inner.getTypedExtensionConfig().getName());
      }
    }
    return line.toString();
  }

  private static String shorten(LbEndpoint endpoint) {
    var socket = endpoint.getEndpoint().getAddress().getSocketAddress();
    return " %s:%d%s"
        .formatted(
            socket.getAddress(), socket.getPortValue(), endpoint.hasMetadata() ? " TLS" : "");
  }

  private static String shorten(LocalityLbEndpoints part) {
    var locality = part.getLocality();
    return " %d %s/%s/%s %d%%"
            .formatted(
                part.getPriority(),
                locality.getRegion(),
                locality.getZone(),
                locality.getSubZone(),
                Math.round(part.getLoadBalancingWeight().getValue() / 10_000.0))
        + part.getLbEndpointsList().stream()
            .map(ScenarioClient::shorten)
            .collect(Collectors.joining());
  }

  @Override
  public void request(int count) {
    permits += count;
  }

  @Override
  public void end() {
    recorded.append("%s <- end%n".formatted(name));
  }

  @Override
  public void end(Refusal refusal) {
    recorded.append("%s <- end: %s, %s%n".formatted(name, refusal.reason(), refusal.message()));
  }

  /** The stream before the client has opened one. */
  private static final class ClosedStream implements StreamRequests<XdsRequest> {
    @Override
    public void take(XdsRequest request) {}

    @Override
    public void ready() {}

    @Override
    public void complete() {}

    @Override
    public void cancel() {}
  }
}
