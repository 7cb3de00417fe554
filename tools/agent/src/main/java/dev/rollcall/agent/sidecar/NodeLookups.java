package dev.rollcall.agent.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rollcall.client.Hosts;
import dev.rollcall.client.RegistryException;
import dev.rollcall.dns.Directory.Host;
import dev.rollcall.dns.Directory.Instance;
import dev.rollcall.dns.Directory.QueryResult;
import dev.rollcall.settings.Durations;
import dev.rollcall.wire.InstanceRules;
import dev.rollcall.wire.consul.ConsulInstance;
import java.net.URI;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds at the nodes what the name server needs beyond the agent's caches. While they are
 * unreachable, it returns the last results. Thread-safe; methods throw {@link
 * IllegalStateException} if there is no result.
 */
public final class NodeLookups {
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final int HOSTS_MAX = 1_000;
  private static final int LISTS_MAX = 100;

  private final String namespace;
  private final Hosts hosts;
  private final Supplier<List<URI>> nodes;
  private final NodeHttp http;
  private final LastKnown<Optional<Host>> lastHosts = new LastKnown<>(HOSTS_MAX);
  private final LastKnown<Optional<QueryResult>> lastQueries = new LastKnown<>(LISTS_MAX);
  private final LastKnown<InstanceHosts> lastInstances = new LastKnown<>(LISTS_MAX);
  private final LastKnown<NodeList> lastNodes = new LastKnown<>(1);

  private record NodeList(List<URI> addresses, long readNanos) {}

  /**
   * The hosts of a service's instances, by {@link #endpoint}.
   *
   * @param revision the revision of the service's cache when they were read
   */
  private record InstanceHosts(Map<String, String> names, long revision, long readNanos) {}

  /**
   * Creates the lookups.
   *
   * @param namespace namespace of the services that the agent looks up
   * @param nodes returns the HTTP addresses of nodes; may block
   */
  public NodeLookups(String namespace, Hosts hosts, Supplier<List<URI>> nodes, NodeHttp http) {
    this.namespace = namespace;
    this.hosts = hosts;
    this.nodes = nodes;
    this.http = http;
  }

  String namespace() {
    return namespace;
  }

  /** Returns the nodes of the registry with their HTTP ports. */
  List<Instance> registry() {
    return nodes().stream()
        .map(node -> Instance.ofRegistry(node.getHost(), node.getPort()))
        .toList();
  }

  private List<URI> nodes() {
    return lastNodes
        .get(
            "the nodes",
            last -> isRecent(last.readNanos()),
            () -> new NodeList(nodes.get(), System.nanoTime()))
        .addresses();
  }

  private static boolean isRecent(long nanos) {
    return System.nanoTime() - nanos < REFRESH_NANOS;
  }

  Optional<Host> host(String name) {
    return lastHosts.get(name, last -> false, () -> findHost(name));
  }

  private Optional<Host> findHost(String name) {
    try {
      return hosts
          .find(name)
          .map(it -> new Host(it.getName(), it.getAddress(), it.getMetadataMap()));
    } catch (RegistryException.InvalidRequest | RegistryException.Refused e) {
      return Optional.empty(); // not a valid name, no right, or nodes of an earlier version
    }
  }

  /** Executes a prepared query. */
  Optional<QueryResult> query(String name) {
    String target = "/v1/query/%s/execute".formatted(encoded(name));
    return lastQueries.get(
        name, last -> false, () -> http.get(nodes(), target).map(NodeLookups::queryResult));
  }

  private static QueryResult queryResult(JsonElement response) {
    JsonObject json = response.getAsJsonObject();
    String ttl = text(json.getAsJsonObject("DNS"), "TTL");
    return new QueryResult(
        elements(json.get("Nodes")).map(it -> instance(it.getAsJsonObject())).toList(),
        ttl.isEmpty() || ttl.equals("0") ? 0 : Durations.parse(ttl).toSeconds());
  }

  /** Converts an entry of Consul's health API. */
  private static Instance instance(JsonObject entry) {
    JsonObject node = entry.getAsJsonObject("Node");
    JsonObject service = entry.getAsJsonObject("Service");
    boolean warns =
        elements(entry.get("Checks"))
            .anyMatch(check -> text(check.getAsJsonObject(), "Status").equals("warning"));
    int weight = service.getAsJsonObject("Weights").get(warns ? "Warning" : "Passing").getAsInt();
    String address = text(service, "Address");
    return new Instance(
        address.isEmpty() ? text(node, "Address") : address,
        Math.clamp(service.get("Port").getAsInt(), 0, InstanceRules.PORT_MAX),
        Math.clamp((long) weight * ConsulInstance.WEIGHT_FACTOR, 1, InstanceRules.WEIGHT_MAX),
        "",
        elements(service.get("Tags")).map(JsonElement::getAsString).toList(),
        true,
        address.isEmpty() ? text(node, "Node") : "");
  }

  /**
   * Adds the names of their hosts to those instances of a service that have no address of their
   * own. Adds none if the nodes do not respond, since DNS works without them.
   *
   * @param revision of the service's cache
   */
  List<Instance> withNodes(String service, long revision, List<Instance> instances) {
    Map<String, String> names = hostsOfInstances(service, revision);
    return instances.stream()
        .map(it -> it.withNode(names.getOrDefault(endpoint(it.host(), it.port()), "")))
        .toList();
  }

  private static String endpoint(String host, int port) {
    return host + " " + port;
  }

  private Map<String, String> hostsOfInstances(String service, long revision) {
    try {
      return lastInstances
          .get(
              service,
              last -> last.revision() == revision && isRecent(last.readNanos()),
              () -> new InstanceHosts(findHostsOfInstances(service), revision, System.nanoTime()))
          .names();
    } catch (IllegalStateException e) {
      return Map.of();
    }
  }

  private Map<String, String> findHostsOfInstances(String service) {
    String target = "/v1/catalog/service/%s?ns=%s".formatted(encoded(service), encoded(namespace));
    var names = new HashMap<String, String>();
    // The instance of a service without a port has port 1.
    http.get(nodes(), target).stream()
        .flatMap(NodeLookups::elements)
        .map(JsonElement::getAsJsonObject)
        .filter(entry -> text(entry, "ServiceAddress").isEmpty())
        .forEach(entry ->
            names.put(
                endpoint(text(entry, "Address"), Math.max(1, entry.get("ServicePort").getAsInt())),
                text(entry, "Node")));
    return names;
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }

  private static Stream<JsonElement> elements(JsonElement list) {
    return list.isJsonNull() ? Stream.empty() : list.getAsJsonArray().asList().stream();
  }

  private static String text(JsonObject json, String name) {
    return json.get(name).getAsString();
  }
}
