package dev.rollcall.chaos.consul.programs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rollcall.chaos.consul.deployment.LocalHttp;
import dev.rollcall.chaos.consul.deployment.Ports;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Two servers of Vault, which keep their data and their lock in Consul's keys. */
final class Vault {
  /** Only the active server answers it with 200. */
  private static final String HEALTH = "/v1/sys/health";

  private Vault() {}

  static List<Row> start(Site site) throws IOException {
    LocalHttp first = start(site, site.host2());
    LocalHttp second = start(site, site.host1());
    String shares = "{\"secret_shares\": 1, \"secret_threshold\": 1}";
    JsonObject secrets =
        JsonParser.parseString(first.retry("PUT", "/v1/sys/init", shares)).getAsJsonObject();
    String key = "{\"key\": %s}".formatted(secrets.getAsJsonArray("keys").get(0));
    var token = Map.of("X-Vault-Token", secrets.get("root_token").getAsString());
    first.retry("PUT", "/v1/sys/unseal", key);
    new LocalHttp(first.port(), token).retry("PUT", "/v1/sys/mounts/secret", "{\"type\": \"kv\"}");
    second.retry("PUT", "/v1/sys/unseal", key);
    var client = new LocalHttp(second.port(), token);
    LocalHttp agent = site.host1().agent();
    site.host2().beforeDeath(() -> handOver(client, first));
    return List.of(
        // Vault gives up its lock when the servers are away for some seconds. Then either host may
        // get it.
        new Row(
            "Vault is active on",
            stage -> stage.isFaultOfServers() ? "host[12]" : stage.lockHolder(),
            () -> activeHosts(agent),
            false),
        new Row("Vault stores", Stage::valuesSoFar, () -> storeCurrentValue(client, agent)));
  }

  private static LocalHttp start(Site site, Host host) throws IOException {
    var api = new LocalHttp(Ports.next());
    String settings =
        """
        storage "consul" {
          address = "%s"
        }
        listener "tcp" {
          address         = "%s"
          cluster_address = "%s"
          tls_disable     = true
        }
        api_addr      = "http://%2$s"
        cluster_addr  = "https://%3$s"
        disable_mlock = true
        """
            .formatted(host.agent().address(), api.address(), "127.0.0.1:" + Ports.next());
    String file = host.write("vault.hcl", settings);
    host.start("vault", List.of(site.programs().path("vault"), "server", "-config=" + file))
        .await(() -> api.answers("/v1/sys/seal-status", "sealed"), "respond");
    return api;
  }

  /** Makes the other server active, if the first one is. */
  private static void handOver(LocalHttp from, LocalHttp to) {
    if (from.answers(HEALTH, "")) {
      from.retry("PUT", "/v1/sys/step-down", "");
      to.retry("GET", HEALTH, "");
    }
  }

  /** Finds the active server as its clients do: by the tag with which it registers itself. */
  private static String activeHosts(LocalHttp agent) {
    return Row.words(
        agent
            .getJson("/v1/health/service/vault?tag=active&passing")
            .getAsJsonArray()
            .asList()
            .stream()
            .map(it -> it.getAsJsonObject().getAsJsonObject("Node").get("Node").getAsString()));
  }

  /** Writes a secret named after the value of the stage, and returns the names of all secrets. */
  private static String storeCurrentValue(LocalHttp vault, LocalHttp agent) {
    String value = agent.get("/v1/kv/" + Site.KEY + "?raw");
    vault.require("PUT", "/v1/secret/" + value, "{\"password\": \"secret\"}");
    JsonObject list = vault.getJson("/v1/secret?list=true").getAsJsonObject();
    List<JsonElement> names = list.getAsJsonObject("data").getAsJsonArray("keys").asList();
    return Row.words(names.stream().map(JsonElement::getAsString));
  }
}
