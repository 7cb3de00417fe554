package dev.rollcall.agent.consul;

import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_CRITICAL;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_PASSING;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_WARNING;

import dev.rollcall.agent.http.HttpError;
import dev.rollcall.agent.http.Route;
import dev.rollcall.agent.http.Route.Call;
import dev.rollcall.agent.http.Route.Handler;
import dev.rollcall.agent.registry.Nodes;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.wire.consul.ConsulFlags;
import dev.rollcall.wire.consul.ConsulNames;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpStatus;

/**
 * The requests of Consul's interface that the agent handles itself instead of proxying them. This
 * class executes the changes, {@link AgentQueries} the reads. Thread-safe.
 */
final class AgentRoutes {
  private static final String PREFIX = "/v1/agent/";

  private final ConsulServices services;
  private final List<Route> routes = new ArrayList<>();

  private AgentRoutes(ConsulServices services) {
    this.services = services;
    change("service/register", this::register);
    change("service/deregister/", call -> services.deregister(id(call)));
    change("service/maintenance/", this::maintainService);
    change("maintenance", call -> maintain(call, LocalCheck.HOST));
    change("check/register", this::addCheck);
    change("check/deregister/", call -> services.removeCheck(id(call)));
    change("check/pass/", call -> report(call, CHECK_STATUS_PASSING));
    change("check/warn/", call -> report(call, CHECK_STATUS_WARNING));
    change("check/fail/", call -> report(call, CHECK_STATUS_CRITICAL));
    change("check/update/", this::update);
    var queries = new AgentQueries(services);
    add("GET", "services", queries::services);
    add("GET", "service/", queries::service);
    add("GET", "checks", queries::checks);
    add("GET", "health/service/id/", queries::healthOfId);
    add("GET", "health/service/name/", queries::healthOfName);
    add("GET", "self", queries::self);
    add("GET", "metrics", new AgentMetrics(services)::answer);
    add(
        "GET",
        "connect/ca/",
        call -> {
          throw new HttpError(HttpStatus.INTERNAL_SERVER_ERROR_500, ConsulNames.NO_MESH);
        });
    add(
        "POST",
        "connect/authorize",
        call -> {
          throw new HttpError(
              HttpError.BAD_REQUEST, "there is no service mesh: see docs/consul.md");
        });
  }

  /** Returns all routes. */
  static List<Route> all(ConsulServices services, Nodes<URI> nodes) {
    List<Route> all = new AgentRoutes(services).routes;
    all.addAll(ConsolePages.routes(nodes::current));
    return List.copyOf(all);
  }

  /** Returns whether a node answers a path. Only nodes know the other hosts. */
  static boolean isProxied(String path) {
    return (!path.startsWith(PREFIX) && !ConsolePages.isOwn(path))
        || path.equals(PREFIX + "members")
        || path.startsWith(PREFIX + "force-leave/");
  }

  /** Returns the rest of a path that ends with a slash in its route; may be empty. */
  static String id(Call call) {
    return call.parts().isEmpty() ? "" : call.parts().getFirst();
  }

  private void add(String method, String path, Handler handler) {
    routes.add(new Route(method, PREFIX + path, handler));
    if (path.endsWith("/")) {
      routes.add(new Route(method, PREFIX + path + "{id...}", handler));
    }
  }

  private void change(String path, Consumer<Call> change) {
    add(
        "PUT",
        path,
        call -> {
          change.accept(call);
          services.awaitRegistry();
          return ConsulResponses.empty();
        });
  }

  private void register(Call call) {
    String replace = "replace-existing-checks";
    services.register(
        Registration.of(ConsulJson.parse(call.body())),
        call.has(replace)
            && call.parameter(replace).map(it -> ConsulFlags.parse(it).orElse(false)).orElse(true));
  }

  private void maintainService(Call call) {
    if (id(call).isEmpty()) {
      throw new HttpError(HttpError.BAD_REQUEST, "Missing service ID");
    }
    maintain(call, id(call));
  }

  private void maintain(Call call, String serviceId) {
    String enable =
        call.parameter("enable")
            .orElseThrow(() -> new HttpError(HttpError.BAD_REQUEST, "Missing value for enable"));
    boolean isEnabled =
        ConsulFlags.parse(enable)
            .orElseThrow(() ->
                new HttpError(
                    HttpError.BAD_REQUEST, "Invalid value for enable: \"%s\"".formatted(enable)));
    String reason = call.parameter("reason").orElse(defaultReason(serviceId));
    services.maintain(serviceId, isEnabled ? Optional.of(reason) : Optional.empty());
  }

  private static String defaultReason(String serviceId) {
    return "Maintenance mode is enabled for this "
        + (serviceId.equals(LocalCheck.HOST) ? "node" : "service")
        + ", but no reason was provided. This is a default message.";
  }

  private void addCheck(Call call) {
    // Consul shows missing times of such a check as 0s.
    ConsulJson fields =
        ConsulJson.parse(call.body()).withDefault("Interval", "0s").withDefault("Timeout", "0s");
    String name = fields.text("Name");
    if (name.isEmpty()) {
      throw new HttpError(HttpError.BAD_REQUEST, "Missing check name");
    }
    services.addCheck(fields.text("ServiceID"), CheckDefinition.of(fields, name, name));
  }

  private void report(Call call, CheckStatus status) {
    services.report(id(call), status, call.parameter("note").orElse(""));
  }

  private void update(Call call) {
    ConsulJson body = ConsulJson.parse(call.body());
    services.report(id(call), CheckDefinition.status(body.text("Status")), body.text("Output"));
  }
}
