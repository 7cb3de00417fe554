package dev.rollcall.agent.consul;

import static dev.rollcall.agent.consul.TestHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rollcall.agent.check.CheckResult;
import dev.rollcall.client.Consistency;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.ServiceInstance;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs written for Consul register at an agent, which uses a real node. */
class ConsulAgentTest {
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

  /** As sent by Spring on Boot 4, with null for missing values. */
  @Test
  void programRegistersIsFoundAndDeregisters() throws Exception {
    assertThat(
            put(
                "service/register",
                """
                {"ID": "orders-8080", "Name": "orders", "Tags": ["a", "b"], "Address": "10.0.0.7",
                 "Port": 8080, "Meta": {"secure": "false", "version": "1.2"}, "Checks": null,
                 "EnableTagOverride": null, "Check": {"HTTP": "http://10.0.0.7:8080/health",
                 "Interval": "10ms", "Args": null, "TTL": null}}
                """))
        .isEqualTo("200 ");
    await(() -> passing("orders").size() == 1);
    JsonObject found = passing("orders").get(0).getAsJsonObject();
    JsonObject service = found.getAsJsonObject("Service");
    assertThat(service.get("ID").getAsString()).isEqualTo("orders-8080");
    assertThat(service.get("Port").getAsInt()).isEqualTo(8080);
    assertThat(service.get("Tags")).hasToString("[\"a\",\"b\"]");
    assertThat(service.getAsJsonObject("Meta").get("version").getAsString()).isEqualTo("1.2");
    assertThat(found.getAsJsonArray("Checks").get(1).getAsJsonObject().get("CheckID").getAsString())
        .isEqualTo("service:orders-8080");
    ServiceInstance instance =
        host.client().instance("orders", "host-1:orders-8080", Consistency.linearizable());
    assertThat(instance.endpoints().getFirst().url()).isEqualTo("http://10.0.0.7:8080");
    assertThat(instance.version()).isEqualTo("1.2");
    assertThat(get("/v1/agent/services").getAsJsonObject().has("orders-8080")).isTrue();
    assertThat(put("service/deregister/orders-8080", "")).isEqualTo("200 ");
    await(() -> passing("orders").isEmpty());
    assertThat(put("service/deregister/orders-8080", "")).startsWith("404 Unknown service ID");
  }

  /** The latest report sets the state, and a missing report is a failure. */
  @Test
  void programSendsHeartbeats() throws Exception {
    put(
        "service/register",
        """
        {"name": "beat", "port": 80, "check": {"CheckID": "beat-ttl", "ttl": "1s"}}
        """);
    await(() -> states("beat").equals("critical"));
    put("check/pass/beat-ttl", "");
    await(() -> states("beat").equals("passing"));
    put("check/update/beat-ttl", "{\"Status\": \"critical\", \"Output\": \"no database\"}");
    await(() -> states("beat").equals("critical"));
    assertThat(get("/v1/agent/checks").toString()).contains("no database");
    put("check/warn/beat-ttl?note=slow", "");
    await(() -> states("beat").equals("warning"));
    await(() -> states("beat").equals("critical")); // a second after the last report
    assertThat(get("/v1/agent/checks").toString()).contains("not renewed within 1s");
    put("check/pass/beat-ttl", "");
    await(() -> states("beat").equals("passing"));
    assertThat(put("service/deregister/beat", "")).isEqualTo("200 ");
  }

  /**
   * Both definitions have the initial state "passing", which must not replace the current state.
   */
  @Test
  void criticalCheckPassesAgain() throws Exception {
    String definition =
        """
        {"Name": "again", "Port": %d,
         "Check": {"CheckID": "again", "TTL": "%s", "Status": "passing"}}
        """;
    put("service/register", definition.formatted(80, "1s"));
    await(() -> states("again").equals("critical"));
    put("service/register", definition.formatted(81, "1h"));
    put("check/pass/again", "");
    await(() -> states("again").equals("passing"));
    put("service/deregister/again", "");
  }

  /** A cause that is too long for metadata must not block the status update. */
  @Test
  void longOutputIsTruncated() throws Exception {
    put("service/register", "{\"Name\": \"long\", \"Port\": 80, \"Check\": {\"TTL\": \"1h\"}}");
    String output = "x".repeat(20_000);
    put(
        "check/update/service:long",
        "{\"Status\": \"critical\", \"Output\": \"%s\"}".formatted(output));
    await(() -> get("/v1/health/checks/long").toString().contains("xxx"));
    put("check/pass/service:long", "");
    await(() -> states("long").equals("passing"));
    put("service/deregister/long", "");
  }

  @Test
  void idMayContainASemicolon() throws Exception {
    put("service/register", "{\"Name\": \"semi\", \"ID\": \"p\"}");
    put("service/register", "{\"Name\": \"semi\", \"ID\": \"p;1\"}");
    assertThat(put("service/deregister/p;1", "")).isEqualTo("200 ");
    assertThat(get("/v1/agent/services").getAsJsonObject().keySet())
        .contains("p")
        .doesNotContain("p;1");
    put("service/deregister/p", "");
  }

  @Test
  void allChecksMustPass() throws Exception {
    put(
        "service/register",
        """
        {"Name": "both", "ID": "scope/name", "Port": 80, "Checks": [
          {"TTL": "1m", "Status": "passing"},
          {"TCP": "127.0.0.1:80", "Interval": "10ms", "DeregisterCriticalServiceAfter": "200ms"}]}
        """);
    await(() -> states("both").equals("passingpassing"));
    assertThat(get("/v1/agent/checks").getAsJsonObject().keySet())
        .contains("service:scope/name:1", "service:scope/name:2");
    put("check/fail/service:scope%2Fname:1", "");
    await(() -> states("both").equals("criticalpassing"));
    put("check/pass/service:scope/name:1", "");
    await(() -> states("both").equals("passingpassing"));
    host.setProbeResult(CheckResult.bad("connection refused"));
    await(() -> !get("/v1/agent/services").getAsJsonObject().has("scope/name"));
    host.setProbeResult(CheckResult.GOOD);
    await(() -> states("both").isEmpty());
  }

  /**
   * Programs register only once, so services and their states must survive a restart of the agent.
   */
  @Test
  void registrationsSurviveARestartOfTheAgent() throws Exception {
    put("service/register", "{\"Name\": \"once\", \"Port\": 80, \"Check\": {\"TTL\": \"1h\"}}");
    put("service/register", "{\"Name\": \"gone\", \"Port\": 80}");
    put("check/pass/service:once", "");
    put("service/maintenance/once?enable=true&reason=new%20disk", "");
    await(() -> get("/v1/agent/checks").toString().contains("\"passing\""));
    put("service/deregister/gone", "");
    try (var next = host.afterRestart()) {
      assertThat(next.find("gone")).isEmpty();
      var once = next.find("once").orElseThrow();
      assertThat(once.checks())
          .extracting(check -> check.message().getNotes(), LocalCheck::isCritical)
          .containsExactly(tuple("new disk", true), tuple("", false));
    }
    put("service/deregister/once", "");
  }

  @Test
  void serviceFollowsTheAddressOfTheHost() throws Exception {
    put("service/register", "{\"Name\": \"moving\", \"Port\": 80}");
    await(() -> passing("moving").size() == 1);
    host.moveTo("127.0.0.2");
    try {
      await(() -> passing("moving").toString().contains("127.0.0.2"));
    } finally {
      host.moveTo("127.0.0.1");
    }
    put("service/deregister/moving", "");
  }

  @Test
  void maintenanceIsEnabledAndDisabled() throws Exception {
    put("service/register", "{\"Name\": \"kept\", \"Port\": 80}");
    await(() -> passing("kept").size() == 1);
    put("service/maintenance/kept?enable=true&reason=new%20disk", "");
    await(() -> passing("kept").isEmpty());
    assertThat(get("/v1/health/service/kept").toString())
        .contains("_service_maintenance:kept", "new disk");
    put("service/maintenance/kept?enable=false", "");
    await(() -> passing("kept").size() == 1);
    put("service/deregister/kept", "");
  }

  /**
   * The Java client does not accept such tags and such a port, so the registry must not have them.
   */
  @Test
  void consulFieldsAppearOnlyInItsInterface() throws Exception {
    String rule = "traefik.http.routers.shop.rule=Host(`" + "a".repeat(200) + "`)";
    put(
        "service/register",
        """
        {"Name": "odd", "Tags": ["x", "%s"], "Weights": {"Passing": 3, "Warning": 1},
         "TaggedAddresses": {"grpc": {"Address": "grpc://10.0.0.1:9000", "Port": 9000}}}
        """
            .formatted(rule));
    await(() -> passing("odd").size() == 1);
    JsonObject service = passing("odd").get(0).getAsJsonObject().getAsJsonObject("Service");
    assertThat(service.has("Port")).isFalse();
    assertThat(service.getAsJsonArray("Tags").get(1).getAsString()).isEqualTo(rule);
    assertThat(service.get("TaggedAddresses").toString()).contains("grpc://10.0.0.1:9000");
    assertThat(get("/v1/catalog/services").toString()).contains("a".repeat(200));
    ServiceInstance instance =
        host.client().instance("odd", "host-1:odd", Consistency.linearizable());
    assertThat(instance.tags()).containsExactly("x");
    assertThat(instance.status()).isEqualTo(InstanceStatus.UP);
    assertThat(instance.weight()).isEqualTo(300);
    put("service/deregister/odd", "");
  }

  @Test
  void invalidRequestIsRefusedInOneLine() throws Exception {
    assertThat(put("service/register", "{}")).isEqualTo("400 Missing service name");
    assertThat(put("service/register", "<x>")).startsWith("400 Request decode failed: ");
    assertThat(put("service/register", "{\"Name\": \"a\", \"Address\": \"0.0.0.0\"}"))
        .startsWith("400 Invalid service address");
    assertThat(put("service/register", "{\"Name\": \"a\", \"Check\": {\"Args\": [\"ls\"]}}"))
        .startsWith("500 Scripts are disabled");
    assertThat(put("service/register", "{\"Name\": \"a\", \"Port\": \"http\"}"))
        .startsWith("400 Request decode failed: 'Port' must be a number");
    assertThat(put("check/pass/nothing", ""))
        .startsWith("404 ")
        .contains("CheckID \"nothing\" does not have associated TTL");
    assertThat(put("service/maintenance/nothing", "")).isEqualTo("400 Missing value for enable");
  }

  /** Returns the state of the checks of all instances of a service, as a node returns them. */
  private static String states(String service) {
    var states = new StringBuilder();
    for (JsonElement check : get("/v1/health/checks/" + service).getAsJsonArray()) {
      states.append(check.getAsJsonObject().get("Status").getAsString());
    }
    return states.toString();
  }

  private static JsonArray passing(String service) {
    return get("/v1/health/service/" + service + "?passing").getAsJsonArray();
  }

  private static JsonElement get(String path) {
    return host.get(path);
  }

  /** Returns the status and the body. */
  private static String put(String path, String body) {
    return host.put(path, body);
  }
}
