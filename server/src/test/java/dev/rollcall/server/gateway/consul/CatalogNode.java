package dev.rollcall.server.gateway.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.rollcall.server.HttpNode;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.TestClient;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.wire.consul.CheckStatuses;
import dev.rollcall.wire.consul.ConsulInstance;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A node with clients that act as agents and as Consul's programs. */
final class CatalogNode implements AutoCloseable {
  final HttpNode http;
  final TestClient client;
  private final RegistryServer server;
  private long incarnation;

  CatalogNode(RegistryServer server) {
    this.server = server;
    http = new HttpNode(server.httpAddress());
    client = new TestClient(server.clientAddress());
  }

  /** Returns a host with a new lease, which nobody renews. */
  Host.Builder host(String name, long ttlMillis) {
    var grant = GrantLeaseRequest.newBuilder().setTtlMillis(ttlMillis).build();
    return Host.newBuilder()
        .setName(name)
        .setAddress("10.0.0.1")
        .addLeaseIds(client.registration().grantLease(grant).getLeaseId());
  }

  /** Describes and registers services, as an agent does. */
  void put(Host.Builder host, ConsulService.Builder... services) {
    var request = PutHostRequest.newBuilder().setHost(host);
    Stream.of(services).forEach(request::addServices);
    HostsGrpc.newBlockingStub(client.channel()).putHost(request.build());
    for (ConsulService service : request.getServicesList()) {
      var instance =
          ConsulInstance.of(host.build(), service).toBuilder().setIncarnation(++incarnation);
      client
          .registration()
          .register(
              RegisterRequest.newBuilder()
                  .addInstances(instance)
                  .setLeaseId(host.getLeaseIds(0))
                  .build());
    }
  }

  static ConsulService.Builder service(String name, String id) {
    return ConsulService.newBuilder()
        .setName(name)
        .setId(id)
        .setPort(80)
        .setPassingWeight(1)
        .setWarningWeight(1);
  }

  static HealthCheck.Builder check(String id, String status) {
    return HealthCheck.newBuilder().setId(id).setStatus(CheckStatuses.parse(status).orElseThrow());
  }

  JsonElement json(String target) {
    return json("GET", target, "");
  }

  JsonElement json(String method, String target, String body) {
    HttpResponse<String> response = http.send(method, target, body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JsonParser.parseString(response.body());
  }

  /** Returns the values at a path such as {@code Checks.Status}, through all lists. */
  List<String> values(String target, String path) {
    return valuesIn(json(target), path);
  }

  static List<String> valuesIn(JsonElement json, String path) {
    Stream<JsonElement> found = elements(json);
    for (String name : path.split("\\.", -1)) {
      found = found.flatMap(it -> elements(it.getAsJsonObject().get(name)));
    }
    return found.map(it -> it.isJsonPrimitive() ? it.getAsString() : it.toString()).toList();
  }

  /** Follows a resource with blocking queries until it has these values; returns all it had. */
  List<List<String>> await(String target, String path, String... wanted) {
    var seen = new ArrayList<List<String>>();
    String index = "0";
    while (seen.isEmpty() || !seen.getLast().equals(List.of(wanted))) {
      HttpResponse<String> response = http.get(waiting(target, index, "20s"));
      assertThat(index(response)).as("the index after %s", seen).isNotEqualTo(index);
      index = index(response);
      seen.add(valuesIn(JsonParser.parseString(response.body()), path));
    }
    return seen;
  }

  static String waiting(String target, String index, String time) {
    return "%s%sindex=%s&wait=%s".formatted(target, target.contains("?") ? "&" : "?", index, time);
  }

  static String index(HttpResponse<String> response) {
    return response.headers().firstValue("X-Consul-Index").orElseThrow();
  }

  static String filter(String expression) {
    return "?filter=" + URLEncoder.encode(expression, StandardCharsets.UTF_8);
  }

  private static Stream<JsonElement> elements(JsonElement json) {
    return json.isJsonArray() ? json.getAsJsonArray().asList().stream() : Stream.of(json);
  }

  @Override
  public void close() {
    client.close();
    http.close();
    server.close();
  }
}
