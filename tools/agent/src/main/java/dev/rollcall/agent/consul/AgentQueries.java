package dev.rollcall.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rollcall.agent.consul.CheckDefinition.Kind;
import dev.rollcall.agent.consul.ConsulServices.Service;
import dev.rollcall.agent.http.HttpError;
import dev.rollcall.agent.http.Route.Call;
import dev.rollcall.agent.http.TextResponse;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.store.filter.JsonFilter;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.wire.consul.ConsulNames;
import dev.rollcall.wire.consul.ConsulObjects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.jspecify.annotations.Nullable;

/** Answers the reads of this host's services and checks from the agent's own state. Thread-safe. */
final class AgentQueries {
  private static final Duration WAIT_DEFAULT = Duration.ofMinutes(5);
  private static final Duration WAIT_MAX = Duration.ofMinutes(10);

  /** The definition in the health of a service, which Consul sends with all fields empty. */
  private static final JsonElement EMPTY_DEFINITION =
      JsonParser.parseString(
          """
          {"Interval": "0s", "Timeout": "0s", "DeregisterCriticalServiceAfter": "0s", "HTTP": "",
           "Header": null, "Method": "", "Body": "", "TLSServerName": "", "TLSSkipVerify": false,
           "TCP": "", "UDP": "", "GRPC": "", "OSService": "", "GRPCUseTLS": false}
          """);

  private final ConsulServices services;
  private final Host host;

  /** The states of a service, from good to bad, each with its HTTP status. */
  private enum Health {
    PASSING(HttpStatus.OK_200),
    WARNING(HttpStatus.TOO_MANY_REQUESTS_429),
    CRITICAL(HttpStatus.SERVICE_UNAVAILABLE_503),
    MAINTENANCE(HttpStatus.SERVICE_UNAVAILABLE_503);

    private final int status;

    Health(int status) {
      this.status = status;
    }

    static Health of(LocalCheck check) {
      return switch (check.status()) {
        case CHECK_STATUS_PASSING -> PASSING;
        case CHECK_STATUS_WARNING -> WARNING;
        default -> check.definition().isMaintenance() ? MAINTENANCE : CRITICAL;
      };
    }

    static Health of(List<Service> services) {
      return services.stream()
          .flatMap(
              service -> Stream.concat(service.hostChecks().stream(), service.checks().stream()))
          .map(Health::of)
          .max(Comparator.naturalOrder())
          .orElse(PASSING);
    }

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  AgentQueries(ConsulServices services) {
    this.services = services;
    host = services.host();
  }

  TextResponse services(Call call) {
    var all = new TreeMap<String, Map<String, Object>>();
    services.all().forEach(service -> all.put(service.message().getId(), json(service)));
    return filtered(call, all, ConsulObjects.serviceShape());
  }

  TextResponse checks(Call call) {
    var all = new TreeMap<String, Map<String, Object>>();
    services.hostChecks().forEach(check -> all.put(check.id(), json(check, null)));
    for (Service service : services.all()) {
      service.checks().forEach(check -> all.put(check.id(), json(check, service.message())));
    }
    return filtered(call, all, ConsulObjects.checkShape());
  }

  private static TextResponse filtered(
      Call call, Map<String, Map<String, Object>> all, Map<String, Object> shape) {
    try {
      call.parameter("filter")
          .map(expression -> filter(expression, shape))
          .ifPresent(filter -> all.values().removeIf(each -> !filter.test(each)));
    } catch (IllegalArgumentException e) {
      throw new HttpError(HttpError.BAD_REQUEST, String.valueOf(e.getMessage()));
    }
    return ConsulResponses.json(call, HttpStatus.OK_200, all);
  }

  /** Reads a filter; refuses one with a fault with Consul's status. */
  private static JsonFilter filter(String expression, Map<String, Object> shape) {
    try {
      return JsonFilter.parse(expression, shape);
    } catch (IllegalArgumentException e) {
      throw new HttpError(HttpStatus.INTERNAL_SERVER_ERROR_500, String.valueOf(e.getMessage()));
    }
  }

  /** Returns a service; waits while it has the hash in the call. */
  TextResponse service(Call call) throws InterruptedException {
    String id = AgentRoutes.id(call);
    long deadlineNanos = System.nanoTime() + waitMax(call).toNanos();
    while (true) {
      Service service = services.find(id).orElseThrow(() -> ConsulServices.unknown(id));
      Map<String, Object> json = json(service);
      byte[] content = ConsulResponses.tree(json).toString().getBytes(UTF_8);
      String hash = Long.toHexString(UUID.nameUUIDFromBytes(content).getMostSignificantBits());
      if (!call.parameter("hash").equals(Optional.of(hash))
          || !service
              .entry()
              .ended()
              .await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        json.put("ContentHash", hash);
        return ConsulResponses.json(call, HttpStatus.OK_200, json)
            .with("X-Consul-ContentHash", hash);
      }
    }
  }

  private static Duration waitMax(Call call) {
    try {
      Duration wait =
          call.parameter("wait")
              .map(GoDurations::parse)
              .filter(Duration::isPositive)
              .orElse(WAIT_DEFAULT);
      return wait.compareTo(WAIT_MAX) > 0 ? WAIT_MAX : wait;
    } catch (IllegalArgumentException e) {
      throw new HttpError(HttpError.BAD_REQUEST, "Invalid wait time");
    }
  }

  TextResponse healthOfId(Call call) {
    Optional<Service> service = services.find(AgentRoutes.id(call));
    var unknown = new LinkedHashMap<String, @Nullable Object>();
    unknown.put("AggregatedStatus", Health.CRITICAL.text());
    unknown.put("Service", null);
    unknown.put("Checks", null);
    return health(
        call,
        service.stream().toList(),
        service.isPresent() ? health(service.get()) : unknown,
        "ServiceId %s not found".formatted(AgentRoutes.id(call)));
  }

  TextResponse healthOfName(Call call) {
    List<Service> found =
        services.all().stream()
            .filter(it -> it.message().getName().equals(AgentRoutes.id(call)))
            .toList();
    return health(
        call,
        found,
        found.stream().map(this::health).toList(),
        "ServiceName %s Not Found".formatted(AgentRoutes.id(call)));
  }

  /** Returns the worst state of some services as the HTTP status, for load balancers. */
  private static TextResponse health(Call call, List<Service> found, Object json, String unknown) {
    Health health = Health.of(found);
    int status = found.isEmpty() ? HttpStatus.NOT_FOUND_404 : health.status;
    String accepted = Objects.requireNonNullElse(call.headers().get(HttpHeader.ACCEPT), "");
    if (accepted.startsWith("text/plain") || call.parameter("format").equals(Optional.of("text"))) {
      return new TextResponse(status, "text/plain", found.isEmpty() ? unknown : health.text());
    }
    return ConsulResponses.json(call, status, json);
  }

  private Map<String, Object> health(Service service) {
    var checks = new ArrayList<Map<String, Object>>();
    service.hostChecks().forEach(check -> checks.add(json(check, null)));
    service.checks().forEach(check -> checks.add(json(check, service.message())));
    for (Map<String, Object> check : checks) {
      check.remove("Interval");
      check.remove("Timeout");
      check.put("Type", "");
      check.computeIfPresent(
          "ServiceTags", (name, tags) -> List.of().equals(tags) ? JsonNull.INSTANCE : tags);
      check.put("Definition", EMPTY_DEFINITION);
    }
    var json = new LinkedHashMap<String, Object>();
    json.put("AggregatedStatus", Health.of(List.of(service)).text());
    json.put("Service", json(service));
    json.put("Checks", checks);
    return json;
  }

  private static Map<String, Object> json(Service service) {
    Map<String, Object> json = ConsulObjects.service(service.message());
    json.put("Datacenter", ConsulNames.DATACENTER);
    if (!service.message().getKind().isEmpty()) {
      var empty = new JsonObject();
      ConsulJson proxy =
          service.entry().registration().fields().object("Proxy").orElse(new ConsulJson(empty));
      json.put(
          "Proxy", proxy.withDefault("MeshGateway", empty).withDefault("Expose", empty).json());
    }
    return json;
  }

  private Map<String, Object> json(LocalCheck check, @Nullable ConsulService service) {
    return ConsulObjects.check(host.name(), check.message(), service);
  }

  /** Returns the agent's description: the fields that client programs require. */
  TextResponse self(Call call) {
    var config = new LinkedHashMap<String, Object>();
    config.put("Datacenter", ConsulNames.DATACENTER);
    config.put("PrimaryDatacenter", ConsulNames.DATACENTER);
    config.put("NodeName", host.name());
    config.put("NodeID", ConsulNames.nodeId(host.name()));
    config.put("Revision", "");
    config.put("Server", false);
    config.put("Version", ConsulNames.VERSION);
    config.put("BuildDate", "1970-01-01T00:00:01Z");
    var meta = new TreeMap<>(host.message().getMetadataMap());
    meta.put("consul-network-segment", "");
    var self = new LinkedHashMap<String, Object>();
    self.put("Config", config);
    self.put(
        "Member", ConsulObjects.member(host.name(), host.address(), 0, false, ConsulObjects.ALIVE));
    self.put("Stats", stats());
    self.put("Meta", meta);
    return ConsulResponses.json(call, HttpStatus.OK_200, self);
  }

  /** Returns the figures that {@code consul info} prints; it needs strings. */
  private Map<String, Object> stats() {
    List<Service> all = services.all();
    List<LocalCheck> checks =
        Stream.concat(
                services.hostChecks().stream(), all.stream().flatMap(it -> it.checks().stream()))
            .toList();
    long ttls =
        checks.stream().filter(it -> it.definition().kind() instanceof Kind.Reported).count();
    return Map.of(
        "agent",
        Map.of(
            "services", Integer.toString(all.size()),
            "checks", Integer.toString(checks.size()),
            "check_ttls", Long.toString(ttls),
            "check_monitors", "0"),
        "build",
        Map.of(
            "version",
            ConsulNames.VERSION,
            "revision",
            "",
            "prerelease",
            "",
            "version_metadata",
            ""),
        "consul",
        Map.of("server", "false"));
  }
}
