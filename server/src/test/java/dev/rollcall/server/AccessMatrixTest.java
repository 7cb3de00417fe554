package dev.rollcall.server;

import static dev.rollcall.server.TestAccess.grant;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.rollcall.server.MethodSamples.AccessNeed;
import dev.rollcall.server.MethodSamples.Sample;
import dev.rollcall.v1.AccessGrpc;
import dev.rollcall.v1.AccessMode;
import dev.rollcall.v1.GetKeyRequest;
import dev.rollcall.v1.Right;
import dev.rollcall.v1.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Calls every gRPC method and every HTTP route with different credentials, on the leader and on a
 * follower. The test fails if a method or route is missing in its tables.
 */
class AccessMatrixTest {
  private static final String UNAUTHENTICATED = "UNAUTHENTICATED";
  private static final String NOT_PERMITTED = "NOT_PERMITTED";

  /**
   * Methods that change the access rules. They need a right even while the rules are only observed.
   */
  private static final Set<MethodDescriptor<?, ?>> RULE_CHANGES =
      Set.of(AccessGrpc.getEditAccessMethod(), AccessGrpc.getCreateTokenMethod());

  @TempDir Path directory;

  private ThreeNodes nodes;
  private TestClient client;
  private TestAccess access;

  @BeforeEach
  void start() {
    nodes = new ThreeNodes(directory);
    client = new TestClient(nodes.get(0).clientAddress());
    client.register("orders", "o-1", 60_000);
    access = new TestAccess(client, directory.resolve("n0"));
  }

  @AfterEach
  void stop() {
    client.close();
    nodes.close();
  }

  /** Returns tokens by their description. */
  private Map<String, String> credentials() {
    var tokens = new LinkedHashMap<String, String>();
    tokens.put("none", "");
    tokens.put("invalid token", "rct_oops");
    tokens.put("of another cluster", "rct_aaaaaaaaaaaa_" + "x".repeat(43));
    String valid = access.token();
    tokens.put("wrong secret", valid.substring(0, valid.length() - 43) + "x".repeat(43));
    String narrow = access.allow("billing", grant(Right.RIGHT_READ, "billing"));
    String revoked = access.createToken("admin", 0);
    access.revoke(revoked);
    tokens.put("revoked", revoked);
    tokens.put("expired", access.createToken("admin", 1));
    tokens.put("narrow", narrow);
    tokens.put("sufficient", access.token());
    return tokens;
  }

  /** Returns the expected refusal; empty if the request is allowed. */
  private static String expected(String credential, Sample sample, boolean isKeepAlive) {
    if (sample.accessNeed() == AccessNeed.OPEN || credential.equals("sufficient")) {
      return "";
    }
    if (credential.equals("narrow")) {
      return sample.accessNeed() == AccessNeed.ALLOWED ? "" : NOT_PERMITTED;
    }
    // An expired token can still renew leases: a failed rotation must not remove all instances.
    return isKeepAlive && credential.equals("expired") ? "" : UNAUTHENTICATED;
  }

  @Test
  void everyMethodIsRefusedWithoutTheRight() {
    var methods = MethodSamples.all();
    assertThat(namesOf(methods)).as("a new method needs a line here").isEqualTo(methodsOfTheNode());
    var tokens = credentials();
    access.setMode(AccessMode.ACCESS_MODE_OBSERVE);
    methods.forEach((method, sample) -> {
      var result =
          assertThat(call(method, sample.request(), client.channel()))
              .as("%s while access is observed", method.getFullMethodName());
      if (RULE_CHANGES.contains(method)) {
        result.isEqualTo(UNAUTHENTICATED);
      } else if (sample.accessNeed() != AccessNeed.OPEN) {
        result.isNotIn(UNAUTHENTICATED, NOT_PERMITTED);
      }
    });
    access.setMode(AccessMode.ACCESS_MODE_ENFORCE);
    for (int number : List.of(nodes.leader(), (nodes.leader() + 1) % 3)) {
      try (var client = new TestClient(nodes.get(number).clientAddress())) {
        methods.forEach((method, sample) ->
            tokens.forEach((credential, token) -> {
              String result =
                  call(method, sample.request(), TestAccess.withToken(client.channel(), token));
              String expected =
                  expected(credential, sample, method.getFullMethodName().endsWith("KeepAlive"));
              assertThat(List.of(UNAUTHENTICATED, NOT_PERMITTED).contains(result) ? result : "")
                  .as("%s with credentials: %s", method.getFullMethodName(), credential)
                  .isEqualTo(
                      sample.accessNeed() == AccessNeed.OPEN ? expectedOfOpen(result) : expected);
            }));
      }
    }
  }

  /** Methods that need no token must still refuse a wrong password or key. */
  private static String expectedOfOpen(String result) {
    return result.equals(UNAUTHENTICATED) ? UNAUTHENTICATED : "";
  }

  @Test
  void everyRouteIsRefusedWithoutTheRight() {
    var routes = routes();
    try (var http = new HttpNode(nodes.get(0).httpAddress())) {
      assertThat(namesOfOpenApiRoutes(routes))
          .as("a new route needs a line here")
          .isEqualTo(routesInOpenApi(http));
    }
    var tokens = credentials();
    access.setMode(AccessMode.ACCESS_MODE_ENFORCE);
    for (int number : List.of(nodes.leader(), (nodes.leader() + 1) % 3)) {
      try (var http = new HttpNode(nodes.get(number).httpAddress())) {
        routes.forEach((route, accessNeed) ->
            tokens.forEach((credential, token) -> {
              String expected =
                  accessNeed == AccessNeed.OPEN
                      ? ""
                      : switch (expected(
                          credential,
                          new Sample(GetKeyRequest.getDefaultInstance(), accessNeed),
                          route.isRenewal())) {
                        case UNAUTHENTICATED -> "401";
                        case NOT_PERMITTED -> "403";
                        default -> "";
                      };
              int status = route.status(http, token);
              assertThat(status == 401 || status == 403 ? Integer.toString(status) : "")
                  .as("%s with credentials: %s (node %d, %d)", route, credential, number, status)
                  .isEqualTo(expected);
            }));
      }
    }
  }

  /**
   * An HTTP request. {@code template} is the route's path in the OpenAPI document; empty if the
   * document does not contain the route.
   */
  private record Route(String method, String template, String target, String body) {
    boolean isRenewal() {
      boolean isHeartbeat = method.equals("PUT") && target.matches(".*/apps/[^/]+/[^/]+");
      return template.contains("renew") || isHeartbeat;
    }

    int status(HttpNode http, String token) {
      var request =
          http.request(target)
              .method(method, BodyPublishers.ofString(body))
              .header("Content-Type", "application/json");
      if (!token.isEmpty()) {
        request.header("Authorization", "Bearer " + token);
      }
      var response = http.open(request);
      try {
        response.body().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return response.statusCode();
    }
  }

  private static Map<Route, AccessNeed> routes() {
    String instances = "/v1/services/{service}/instances";
    String ordersInstances = "/v1/services/orders/instances";
    String instance =
        "{\"endpoints\":[{\"protocol\":\"http\",\"host\":\"127.0.0.1\",\"port\":80}]}";
    var routes = new LinkedHashMap<Route, AccessNeed>();
    routes.put(new Route("GET", "/openapi.yaml", "/openapi.yaml", ""), AccessNeed.OPEN);
    routes.put(new Route("GET", "/v1/namespaces", "/v1/namespaces", ""), AccessNeed.ALLOWED);
    routes.put(new Route("GET", "/v1/services", "/v1/services", ""), AccessNeed.ALLOWED);
    routes.put(new Route("GET", instances, ordersInstances, ""), AccessNeed.REFUSED);
    // Other spellings of the path are refused too.
    routes.put(new Route("GET", instances, ordersInstances + "/", ""), AccessNeed.REFUSED);
    routes.put(
        new Route("GET", instances, "/v1/services/%6Frders/instances", ""), AccessNeed.REFUSED);
    String instanceTemplate = instances + "/{instance_id}";
    routes.put(
        new Route("GET", instanceTemplate, ordersInstances + "/o-1", ""), AccessNeed.REFUSED);
    routes.put(
        new Route("PUT", instanceTemplate, ordersInstances + "/o-2", instance), AccessNeed.REFUSED);
    routes.put(
        new Route("PATCH", instanceTemplate, ordersInstances + "/o-1", "{\"weight\":7}"),
        AccessNeed.REFUSED);
    routes.put(
        new Route("DELETE", instanceTemplate, ordersInstances + "/o-2", ""), AccessNeed.REFUSED);
    routes.put(
        new Route(
            "POST",
            "/v1/register",
            "/v1/register",
            "{\"instances\":[{\"service\":\"orders\",\"instanceId\":\"o-3\","
                + instance.substring(1)
                + "]}"),
        AccessNeed.REFUSED);
    routes.put(
        new Route("POST", "/v1/leases/{lease_id}/renew", "/v1/leases/1/renew", ""),
        AccessNeed.REFUSED);
    routes.put(
        new Route("POST", "/v1/renew", "/v1/renew", "{\"leaseIds\":[1]}"), AccessNeed.REFUSED);
    routes.put(new Route("GET", "/v1/watch", "/v1/watch?service=billing", ""), AccessNeed.ALLOWED);
    routes.putAll(historyRoutes());
    routes.put(new Route("GET", "", "/prometheus/http_sd", ""), AccessNeed.ALLOWED);
    routes.put(new Route("GET", "", "/prometheus/http_sd?service=orders", ""), AccessNeed.REFUSED);
    routes.putAll(operatorRoutes());
    routes.putAll(consulRoutes());
    routes.putAll(keyRoutes());
    routes.put(new Route("GET", "", "/metrics", ""), AccessNeed.ALLOWED);
    for (String base : List.of("/eureka", "/eureka/v2", "/v2")) {
      for (String target :
          List.of(
              "GET /apps",
              "GET /apps/",
              "GET /apps/delta",
              "GET /apps/ORDERS",
              "GET /apps/ORDERS/o-1",
              "PUT /apps/ORDERS/o-1",
              "PUT /apps/ORDERS/o-1/status?value=UP",
              "DELETE /apps/ORDERS/o-1/status",
              "PUT /apps/ORDERS/o-1/metadata?a=b",
              "DELETE /apps/ORDERS/o-9",
              "POST /apps/ORDERS",
              "GET /instances/o-1",
              "GET /vips/orders",
              "GET /svips/orders")) {
        String[] words = target.split(" ", 2);
        routes.put(new Route(words[0], "", base + words[1], ""), AccessNeed.REFUSED);
      }
    }
    return routes;
  }

  private static Map<Route, AccessNeed> operatorRoutes() {
    var routes = new LinkedHashMap<Route, AccessNeed>();
    for (String page :
        List.of("/v1/cluster/checkup", "/v1/cluster/members", "/v1/cluster/status")) {
      routes.put(new Route("GET", page, page, ""), AccessNeed.ALLOWED);
    }
    String instanceTemplate = "/v1/services/{service}/instances/{instance_id}";
    String spec = "/v1/services/{service}/spec";
    String orders = "/v1/services/orders";
    String drain = "{\"lifecycle\":\"LIFECYCLE_ACTIVE\"}";
    String down = "{\"status\":\"STATUS_DOWN\",\"actor\":\"ada\"}";
    List.of(
            new Route("GET", instanceTemplate + "/explain", orders + "/instances/o-1/explain", ""),
            new Route(
                "PUT", instanceTemplate + "/lifecycle", orders + "/instances/o-1/lifecycle", drain),
            new Route(
                "PUT", instanceTemplate + "/override", orders + "/instances/o-1/override", down),
            new Route(
                "DELETE", instanceTemplate + "/override", orders + "/instances/o-1/override", ""),
            new Route("GET", spec, orders + "/spec", ""),
            new Route("PUT", spec, orders + "/spec", "{}"),
            new Route("DELETE", spec, orders + "/spec", ""),
            new Route("DELETE", "/v1/hosts/{host}", "/v1/hosts/web-1", ""),
            new Route("POST", "/v1/guard/release", "/v1/guard/release", "{\"actor\":\"ada\"}"))
        .forEach(route -> routes.put(route, AccessNeed.REFUSED));
    for (String path : List.of("/v1/overrides", "/v1/guard", "/v1/hosts")) {
      routes.put(new Route("GET", path, path, ""), AccessNeed.ALLOWED);
    }
    routes.put(new Route("GET", "/v1/access/check", "/v1/access/check", ""), AccessNeed.OPEN);
    // The invalid body is refused with 400, not 401: callers without a token may use this route.
    routes.put(new Route("POST", "/v1/login", "/v1/login", "{"), AccessNeed.OPEN);
    routes.put(new Route("POST", "/v1/logout", "/v1/logout", ""), AccessNeed.OPEN);
    return routes;
  }

  private static Map<Route, AccessNeed> historyRoutes() {
    var routes = new LinkedHashMap<Route, AccessNeed>();
    routes.put(
        new Route("GET", "/v1/changes", "/v1/changes?service=orders", ""), AccessNeed.REFUSED);
    routes.put(
        new Route(
            "GET",
            "/v1/services/{service}/history",
            "/v1/services/orders/history?at_revision=1",
            ""),
        AccessNeed.REFUSED);
    return routes;
  }

  private static Map<Route, AccessNeed> consulRoutes() {
    var routes = new LinkedHashMap<Route, AccessNeed>();
    for (String page : List.of("health/service", "health/checks", "catalog/service")) {
      routes.put(new Route("GET", "", "/v1/" + page + "/orders", ""), AccessNeed.REFUSED);
    }
    String node = "{\"Node\": \"n\", \"Address\": \"10.0.0.1\"}";
    for (String page :
        List.of("catalog/register", "catalog/deregister", "agent/force-leave/n", "event/fire/e")) {
      routes.put(new Route("PUT", "", "/v1/" + page, node), AccessNeed.REFUSED);
    }
    // A request with an index is checked in another place, because it waits for a change.
    String waiting = "/v1/health/service/orders?index=99999&wait=1s";
    routes.put(new Route("GET", "", waiting, ""), AccessNeed.REFUSED);
    for (String page :
        List.of(
            "health/state/any",
            "catalog/services",
            "catalog/nodes",
            "catalog/node/web-1",
            "health/node/web-1",
            "agent/members",
            "internal/ui/nodes",
            "operator/autopilot/health",
            "catalog/datacenters",
            "agent/self",
            "status/leader",
            "status/peers")) {
      routes.put(new Route("GET", "", "/v1/" + page, ""), AccessNeed.ALLOWED);
    }
    return routes;
  }

  /** Routes for keys in the APIs of Consul and etcd. */
  private static Map<Route, AccessNeed> keyRoutes() {
    var routes = new LinkedHashMap<Route, AccessNeed>();
    for (String request :
        List.of(
            "GET /v1/kv/a",
            "PUT /v1/kv/a",
            "DELETE /v1/kv/a",
            "GET /v1/kv/a?index=99999&wait=1s",
            "PUT /v1/session/create {}",
            "GET /v1/session/list",
            "PUT /v1/txn [{\"KV\":{\"Verb\":\"get\",\"Key\":\"a\"}}]",
            "POST /v3/kv/range {\"key\":\"YQ==\"}",
            "POST /v3/kv/put {\"key\":\"YQ==\"}",
            "POST /v3/kv/deleterange {\"key\":\"YQ==\"}",
            "POST /v3/kv/txn {\"success\":[{\"request_range\":{\"key\":\"YQ==\"}}]}",
            "POST /v3/lease/grant {\"TTL\":60}")) {
      String[] words = request.split(" ", 3);
      String body = words.length > 2 ? words[2] : "";
      routes.put(new Route(words[0], "", words[1], body), AccessNeed.REFUSED);
    }
    return routes;
  }

  private static Set<String> namesOfOpenApiRoutes(Map<Route, AccessNeed> routes) {
    var names = new TreeSet<String>();
    routes.keySet().forEach(route -> names.add(route.method() + " " + route.template()));
    names.removeIf(name -> name.endsWith(" "));
    return names;
  }

  private static Set<String> routesInOpenApi(HttpNode http) {
    var document =
        (Map<?, ?>)
            new Load(LoadSettings.builder().build())
                .loadFromString(http.get("/openapi.yaml").body());
    var names = new TreeSet<String>();
    names.add("GET /openapi.yaml");
    ((Map<?, ?>) Objects.requireNonNull(document.get("paths")))
        .forEach((path, operations) ->
            ((Map<?, ?>) operations)
                .keySet().stream()
                    .map(method -> String.valueOf(method).toUpperCase(Locale.ROOT))
                    .filter(method -> !method.equals("PARAMETERS"))
                    .forEach(method -> names.add(method + " " + path)));
    return names;
  }

  private static Set<String> namesOf(Map<MethodDescriptor<?, ?>, Sample> methods) {
    var names = new TreeSet<String>();
    methods.keySet().forEach(method -> names.add(method.getFullMethodName()));
    return names;
  }

  /**
   * Returns all methods of the services on the port, except those of gRPC itself and those of etcd
   * that nodes do not implement.
   */
  private Set<String> methodsOfTheNode() {
    List<ServiceDescriptor> services = MethodSamples.SERVICES;
    assertThat(services)
        .extracting(ServiceDescriptor::getName)
        .hasSameElementsAs(servicesByReflection());
    var names = new TreeSet<String>();
    for (ServiceDescriptor service : services) {
      service.getMethods().stream()
          .filter(method -> !EtcdSamples.SERVICES.contains(service) || isImplemented(method))
          .forEach(method -> names.add(method.getFullMethodName()));
    }
    return names;
  }

  private boolean isImplemented(MethodDescriptor<?, ?> method) {
    var empty = (Message) method.parseRequest(InputStream.nullInputStream());
    return !call(method, empty, client.channel()).equals("UNIMPLEMENTED");
  }

  private Set<String> servicesByReflection() {
    var stream =
        new TestClient.Stream<ServerReflectionRequest, ServerReflectionResponse>(
            ServerReflectionGrpc.newStub(client.channel())::serverReflectionInfo);
    stream.send(ServerReflectionRequest.newBuilder().setListServices("").build());
    var names = new TreeSet<String>();
    stream
        .next()
        .getListServicesResponse()
        .getServiceList()
        .forEach(service -> names.add(service.getName()));
    stream.end();
    names.removeIf(name -> name.startsWith("grpc."));
    return names;
  }

  /**
   * Makes a call. Returns the reason if the call is refused, and otherwise another result, such as
   * OK.
   */
  @SuppressWarnings("unchecked")
  private static String call(MethodDescriptor<?, ?> method, Message request, Channel channel) {
    var result = new CompletableFuture<String>();
    var call =
        channel.newCall(
            (MethodDescriptor<Message, Message>) method,
            CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS));
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(Message message) {
            result.complete(
                switch (message) {
                  case WatchResponse watch when watch.hasCanceled() ->
                      watch.getCanceled().getReason().name();
                  case WatchResponse watch when watch.hasCreated() -> "created";
                  case io.etcd.jetcd.api.WatchResponse watch when watch.getCanceled() ->
                      watch.getCancelReason().contains("invalid auth token")
                          ? UNAUTHENTICATED
                          : NOT_PERMITTED;
                  default -> "response";
                });
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            String reason =
                status.isOk() ? "OK" : TestClient.reason(status.asRuntimeException(trailers));
            boolean isOfEtcd = reason.equals(Status.Code.PERMISSION_DENIED.name());
            result.complete(isOfEtcd ? NOT_PERMITTED : reason.substring(reason.indexOf(' ') + 1));
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(request);
    if (method.getType() != MethodDescriptor.MethodType.BIDI_STREAMING) {
      call.halfClose();
    }
    String firstResult = result.join();
    call.cancel("the test needs only the first response", null);
    return firstResult;
  }
}
