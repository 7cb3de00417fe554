package dev.rollcall.server.gateway.xds;

import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.RegisteredInstance;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The protocols of a service's endpoints. Instances of every status count, since Envoy closes its
 * connections when a cluster changes.
 */
final class ServiceProtocols {
  private static final Set<String> OVER_HTTP_2 = Set.of("grpc", "grpcs", "h2", "h2c", "http2");

  /** Endpoints with other names, such as {@code admin}, get requests only by their name. */
  private static final List<String> PUBLIC_NAMES = List.of("http", "https", "default");

  private static final Set<String> PLAIN_HTTP = Set.of("http", "https");

  /** The versions by the name of the endpoint; the empty name is that of the default endpoint. */
  private final Map<String, HttpVersion> versions = new HashMap<>();

  private final Set<String> grpcNames = new TreeSet<>();

  /** The number of instances by the name of their public endpoint for HTTP. */
  private final Map<String, Integer> httpNames = new TreeMap<>();

  /** Whether an instance has neither that endpoint nor one for gRPC. */
  private boolean hasOthers;

  private boolean usesTls;

  /** The version of HTTP that the endpoints of a cluster need. */
  enum HttpVersion {
    HTTP_1,
    HTTP_2,
    /** The instances differ, as during a migration. */
    MIXED
  }

  ServiceProtocols(List<RegisteredInstance> instances) {
    instances.forEach(each -> add(each.instance()));
  }

  private void add(Instance instance) {
    Endpoint preferred = defaultEndpoint(instance);
    add("", preferred);
    instance.endpoints().forEach(each -> add(each.name(), each));
    if (isGrpc(preferred)) {
      grpcNames.add(preferred.name());
    }
    Optional<String> http = httpName(instance);
    http.ifPresent(name -> httpNames.merge(name, 1, Integer::sum));
    hasOthers |= http.isEmpty() && !isGrpc(preferred);
  }

  private static Optional<String> httpName(Instance instance) {
    for (String name : PUBLIC_NAMES) {
      for (Endpoint each : instance.endpoints()) {
        if (each.name().equals(name) && isHttp(each)) {
          return Optional.of(name);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isHttp(Endpoint endpoint) {
    return !isGrpc(endpoint)
        && (PLAIN_HTTP.contains(endpoint.name()) || PLAIN_HTTP.contains(endpoint.protocol()));
  }

  private void add(String name, Endpoint endpoint) {
    boolean isHttp2 = OVER_HTTP_2.contains(endpoint.protocol().toLowerCase(Locale.ROOT));
    versions.merge(
        name,
        isHttp2 ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1,
        (one, other) -> one == other ? one : HttpVersion.MIXED);
    usesTls |= InstanceTls.isUsedBy(endpoint);
  }

  /**
   * Returns an endpoint of an instance.
   *
   * @param name empty for the first with the protocol grpc, or else the main one
   */
  static Optional<Endpoint> endpoint(Instance instance, String name) {
    return name.isEmpty()
        ? Optional.of(defaultEndpoint(instance))
        : instance.endpoints().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  private static Endpoint defaultEndpoint(Instance instance) {
    for (Endpoint each : instance.endpoints()) {
      if (isGrpc(each)) {
        return each;
      }
    }
    return instance.mainEndpoint();
  }

  private static boolean isGrpc(Endpoint endpoint) {
    return endpoint.protocol().equals("grpc");
  }

  HttpVersion httpVersion(String endpoint) {
    return versions.getOrDefault(endpoint, HttpVersion.HTTP_1);
  }

  /**
   * Returns the name of the endpoint for plain HTTP, if instances have one beside that for gRPC. If
   * they differ, as during a migration to TLS, it is the name that most of them have.
   */
  Optional<String> httpBesideGrpc() {
    return grpcNames.isEmpty() || hasOthers
        ? Optional.empty()
        : httpNames.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }

  /** Returns the names of both endpoints, if instances have one for HTTP and one for gRPC. */
  List<String> httpAndGrpc() {
    return httpBesideGrpc()
        .map(http -> List.of(http, grpcNames.iterator().next()))
        .orElse(List.of());
  }

  /** Returns whether any endpoint uses TLS. */
  boolean usesTls() {
    return usesTls;
  }
}
