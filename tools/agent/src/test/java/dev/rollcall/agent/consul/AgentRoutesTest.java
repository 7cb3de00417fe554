package dev.rollcall.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rollcall.client.Consistency;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.ServiceInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks, maintenance and the lists of an agent. JSON is written with single quotes. */
class AgentRoutesTest {
  @TempDir private static Path directory;

  private static TestHost host;

  @BeforeAll
  static void start() throws Exception {
    host = new TestHost(directory);
  }

  @AfterAll
  static void stop() {
    host.close();
  }

  @AfterEach
  void removeAll() {
    keys("services").forEach(id -> host.put("service/deregister/" + encoded(id), ""));
    keys("checks").forEach(id -> host.put("check/deregister/" + encoded(id), ""));
  }

  @Test
  void eachCheckIsKeptAsItIs() {
    register(
        """
        {'Name': 'multi', 'Meta': {'a': 'b'}, 'Checks': [
          {'CheckID': 'm1', 'Name': 'first', 'Notes': 'a note', 'TTL': '1h'},
          {'CheckID': 'm2', 'TTL': '1h'}]}
        """);
    put("check/pass/m1?note=all%20fine", "");
    put("check/fail/m2?note=broken", "");
    assertThat(list("/v1/health/checks/multi"))
        .extracting(
            it -> text(it, "Node"),
            it -> text(it, "Name"),
            it -> text(it, "Notes"),
            it -> text(it, "Status"),
            it -> text(it, "Output"))
        .containsExactly(
            tuple("host-1", "first", "a note", "passing", "all fine"),
            tuple("host-1", "Service 'multi' check", "", "critical", "broken"));
    assertThat(instance("multi").status()).isEqualTo(InstanceStatus.DOWN);
    assertThat(instance("multi").metadata()).containsOnlyKeys("a");
  }

  @Test
  void warningLowersTheWeightAndIsNotPassing() {
    register(
        "{'Name': 'slow', 'Weights': {'Passing': 5, 'Warning': 2}, 'Check': {'TTL': '1h', 'Status':"
            + " 'passing'}}");
    long incarnation = instance("slow").registered().incarnation();
    put("check/warn/service:slow", "");
    assertThat(list("/v1/health/service/slow?passing")).isEmpty();
    assertThat(instance("slow").status()).isEqualTo(InstanceStatus.UP);
    assertThat(instance("slow").weight()).isEqualTo(200);
    assertThat(health("name/slow")).isEqualTo("429 warning");
    put("check/pass/service:slow", "");
    assertThat(instance("slow").weight()).isEqualTo(500);
    assertThat(instance("slow").registered().incarnation()).isEqualTo(incarnation);
  }

  @Test
  void changingOutputsCostNoWrites() {
    register("{'Name': 'talks', 'Check': {'TTL': '1h', 'Status': 'passing'}}");
    for (String note : List.of("first", "second", "third")) {
      put("check/pass/service:talks?note=" + note, "");
    }
    assertThat(host.get("/v1/agent/checks").toString()).contains("third");
    assertThat(text(list("/v1/health/checks/talks").getFirst(), "Output")).isEqualTo("first");
  }

  @Test
  void checkOfTheHostAppliesToItsServices() throws IOException {
    register("{'Name': 'on-disk'}");
    put("check/register", "{'Name': 'disk', 'TTL': '1h'}");
    assertThat(instance("on-disk").status()).isEqualTo(InstanceStatus.DOWN);
    assertThat(health("id/on-disk")).isEqualTo("503 critical");
    put("check/pass/disk", "");
    assertThat(health("id/on-disk")).isEqualTo("200 passing");
    put("maintenance?enable=True&reason=reboot", "");
    assertThat(instance("on-disk").status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    assertThat(health("id/on-disk")).isEqualTo("503 maintenance");
    assertThat(list("/v1/health/node/host-1"))
        .extracting(it -> text(it, "CheckID"))
        .containsExactly("_node_maintenance", "disk", "serfHealth");
    try (var next = host.afterRestart()) {
      assertThat(next.hostChecks())
          .extracting(LocalCheck::id, LocalCheck::isCritical)
          .containsExactly(tuple("_node_maintenance", true), tuple("disk", false));
    }
    put("maintenance?enable=0", "");
    assertThat(list("/v1/health/service/on-disk?passing")).hasSize(1);
    assertThat(health("id/none")).startsWith("404 ");
  }

  @Test
  void checksSurviveARegistrationUnlessItReplacesThem() throws IOException {
    register("{'Name': 'again', 'Check': {'CheckID': 'one', 'TTL': '1h'}}");
    put("check/register", "{'ID': 'added', 'Name': 'n', 'ServiceID': 'again', 'TTL': '1h'}");
    register("{'Name': 'again', 'Check': {'CheckID': 'two', 'TTL': '1h'}}");
    put("check/deregister/two", "");
    assertThat(keys("checks")).containsExactly("added", "one");
    try (var next = host.afterRestart()) {
      assertThat(next.find("again").orElseThrow().checks())
          .extracting(LocalCheck::id)
          .containsExactly("added", "one");
    }
    put("service/register?replace-existing-checks", "{'Name': 'again', 'Check': {'TTL': '1h'}}");
    assertThat(keys("checks")).containsExactly("service:again");
    assertThat(
            host.put(
                "check/register", "{\"Name\": \"n\", \"ServiceID\": \"none\", \"TTL\": \"1h\"}"))
        .startsWith("404 ");
  }

  @Test
  void checkMovesToAnotherService() {
    String service = "{'Name': 'mover', 'ID': '%s', 'Check': {'CheckID': 'shared', 'TTL': '1h'}}";
    register(service.formatted("a"));
    register(service.formatted("b"));
    assertThat(keys("services")).containsExactly("a", "b");
    assertThat(list("/v1/health/checks/mover"))
        .extracting(it -> text(it, "ServiceID"))
        .containsExactly("b");
    put("check/fail/shared?note=gone", "");
    register(service.formatted("c"));
    assertThat(keys("services"))
        .as("a failed service does not pass without its check")
        .containsExactly("a", "c");
  }

  @Test
  void aliasFollowsAServiceAlsoInACycle() {
    register("{'Name': 'front', 'Check': {'AliasService': 'back'}}");
    assertThat(health("id/front")).isEqualTo("503 critical");
    register(
        "{'Name': 'back', 'Checks': [{'CheckID': 'b', 'TTL': '1h', 'Status': 'passing'},"
            + " {'AliasService': 'front'}]}");
    assertThat(health("id/front")).isEqualTo("200 passing");
    put("check/fail/b", "");
    assertThat(instance("front").status()).isEqualTo(InstanceStatus.DOWN);
    put("check/pass/b", "");
    assertThat(instance("front").status()).isEqualTo(InstanceStatus.UP);
  }

  @Test
  void sidecarIsAPlainServiceThatEndsWithItsOwner() {
    register("{'Name': 'meshed', 'Port': 80, 'Tags': ['a'], 'Connect': {'SidecarService': {}}}");
    assertThat(instance("meshed-sidecar-proxy").endpoints().getFirst().port()).isEqualTo(21_000);
    assertThat(instance("meshed-sidecar-proxy").tags()).containsExactly("a");
    put("service/deregister/meshed", "");
    assertThat(keys("services")).isEmpty();
  }

  @Test
  void nameAndMetadataNeedNotFitAnInstance() {
    String meta =
        IntStream.range(0, 64)
            .mapToObj(i -> "'k%d': '%s'".formatted(i, "x".repeat(512)))
            .collect(Collectors.joining(","));
    register(
        "{'Name': 'Küche 1/2', 'Port': -1, 'EnableTagOverride': true, 'Meta': {%s}}"
            .formatted(meta));
    JsonObject service =
        list("/v1/health/service/K%C3%BCche%201/2").getFirst().getAsJsonObject("Service");
    assertThat(text(service, "Service")).isEqualTo("Küche 1/2");
    assertThat(text(service, "Port")).isEqualTo("-1");
    assertThat(text(service, "EnableTagOverride")).isEqualTo("true");
    assertThat(service.getAsJsonObject("Meta").size()).isEqualTo(64);
    String more = "{'Name': 'more', 'Meta': {'a': '', %s}}".formatted(meta).replace('\'', '"');
    assertThat(host.put("service/register", more)).startsWith("400 Invalid Service Meta");
  }

  @Test
  void listsAreFiltered() {
    register("{'Name': 'x', 'Port': 80, 'Check': {'TTL': '1h'}}");
    register("{'Name': 'y', 'Port': 81, 'Check': {'TTL': '1h', 'Status': 'passing'}}");
    assertThat(keys("services?filter=" + encoded("Port == 81"))).containsExactly("y");
    assertThat(keys("checks?filter=" + encoded("Status == critical"))).containsExactly("service:x");
    assertThat(response("GET /v1/agent/services?filter=" + encoded("Colour == 1"), "localhost"))
        .startsWith("HTTP/1.1 500")
        .contains("unknown name 'Colour'");
  }

  @Test
  void metricsCountServicesAndChecks() {
    register("{'Name': 'counted', 'Checks': [{'TTL': '1h'}, {'TTL': '2h'}]}");
    put("check/register", "{'Name': 'disk', 'TTL': '1h'}");
    JsonObject metrics = host.get("/v1/agent/metrics").getAsJsonObject();
    assertThat(metrics.getAsJsonArray("Gauges").asList())
        .map(JsonElement::getAsJsonObject)
        .extracting(it -> text(it, "Name"), it -> text(it, "Value"))
        .contains(tuple("rollcall.agent.services", "1"), tuple("rollcall.agent.checks", "3"));
    assertThat(response("GET /v1/agent/metrics?format=prometheus", "localhost"))
        .startsWith("HTTP/1.1 415");
  }

  @Test
  void pathsOfTheUiLeadToTheConsole() {
    assertThat(response("GET /", "localhost"))
        .startsWith("HTTP/1.1 301")
        .contains("Location: /ui/");
    String refresh = "url=" + host.nodeHttp().resolve("/");
    TestHost.await(() -> response("GET /ui/", "localhost").contains(refresh));
    assertThat(response("GET /ui/dc1/services", "localhost")).contains(refresh);
  }

  @Test
  void meshIsDisabled() {
    assertThat(response("GET /v1/agent/connect/ca/leaf/shop", "localhost"))
        .startsWith("HTTP/1.1 500")
        .contains("Connect must be enabled");
  }

  @Test
  void requestWithTheHashWaitsForAnotherRegistration() throws Exception {
    register("{'Name': 'watched', 'Port': 80}");
    String path = "/v1/agent/service/watched";
    String hash = text(host.get(path).getAsJsonObject(), "ContentHash");
    long startNanos = System.nanoTime();
    assertThat(response("GET " + path + "?wait=200ms&hash=" + hash, "localhost"))
        .contains("X-Consul-ContentHash: " + hash);
    assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(200_000_000);
    var changed = CompletableFuture.supplyAsync(() -> host.get(path + "?hash=" + hash));
    register("{'Name': 'watched', 'Port': 80}");
    register("{'Name': 'watched', 'Port': 81}");
    assertThat(text(changed.get().getAsJsonObject(), "Port")).isEqualTo("81");
  }

  @Test
  void agentDescribesItselfAndTheMembers() {
    JsonObject self = host.get("/v1/agent/self").getAsJsonObject();
    assertThat(self.keySet()).contains("Member", "Stats", "Meta");
    assertThat(self.getAsJsonObject("Config").keySet()).contains("Revision", "Version", "NodeID");
    assertThat(text(self.getAsJsonObject("Config"), "NodeName")).isEqualTo("host-1");
    TestHost.await(
        () -> list("/v1/agent/members").stream().anyMatch(it -> text(it, "Name").equals("host-1")));
  }

  @Test
  void liveHostReturnsAfterItWasRemoved() {
    register("{'Name': 'stays'}");
    long lease = instance("stays").registered().leaseId();
    assertThat(host.put("force-leave/none", "")).contains("No node found");
    assertThat(host.client().leases().hosts().remove("host-1")).isTrue();
    TestHost.await(() ->
        host.client().resolve("stays").instances().stream()
            .anyMatch(it -> it.registered().leaseId() != lease));
    assertThat(text(list("/v1/catalog/service/stays").getFirst(), "Node")).isEqualTo("host-1");
  }

  @ParameterizedTest
  @CsvSource({
    "host.docker.internal:8500, 200",
    "consul.service.consul., 200",
    "box.home.arpa, 200",
    "[::1]:8500, 200",
    "Consul.Example.com, 200",
    "other.example.com, 403",
    "internal.example.com, 403",
    "bad.cafe, 403"
  })
  void onlyNamesThatAWebPageCannotHaveAreAccepted(String name, int status) {
    assertThat(response("GET /v1/agent/self", name)).startsWith("HTTP/1.1 " + status);
  }

  @Test
  void methodsAndPathsAreTreatedAsByConsul() {
    assertThat(response("OPTIONS /v1/agent/service/register", "localhost"))
        .startsWith("HTTP/1.1 200")
        .contains("Allow: OPTIONS,PUT");
    assertThat(response("GET /v1/agent/service/deregister/a", "localhost"))
        .startsWith("HTTP/1.1 405");
    assertThat(response("GET /v1/agent//self?pretty", "localhost"))
        .startsWith("HTTP/1.1 301")
        .contains("Location: /v1/agent/self?pretty");
    assertThat(response("GET //v1/agent/self", "localhost")).contains("Location: /v1/agent/self");
    assertThat(response("GET /v1/agent/self?pretty", "localhost")).contains("{\n    \"Config\"");
  }

  /** Sends a request with any path and host; returns the whole response. */
  private static String response(String methodAndPath, String name) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), host.agentHttp().getPort())) {
      socket
          .getOutputStream()
          .write(
              "%s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
                  .formatted(methodAndPath, name)
                  .getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static void register(String service) {
    put("service/register", service);
  }

  /** Sends a change. The agent waits for the registry only briefly, which a busy host exceeds. */
  private static void put(String path, String body) {
    assertThat(host.put(path, body.replace('\'', '"'))).startsWith("200 ");
    host.awaitRegistry();
  }

  private static String health(String path) {
    var uri = host.agentHttp().resolve("/v1/agent/health/service/" + path + "?format=text");
    var response = TestHost.send("GET", uri, "");
    return response.statusCode() + " " + response.body();
  }

  private static ServiceInstance instance(String name) {
    return host.client().instance(name, "host-1:" + name, Consistency.linearizable());
  }

  private static Set<String> keys(String path) {
    return host.get("/v1/agent/" + path).getAsJsonObject().keySet();
  }

  private static List<JsonObject> list(String path) {
    return host.get(path).getAsJsonArray().asList().stream()
        .map(JsonElement::getAsJsonObject)
        .toList();
  }

  private static String text(JsonObject object, String name) {
    return object.get(name).getAsString();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
