package dev.rollcall.chaos.xds;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Creates the configurations of Envoys from the examples of the manual, so that the drill tests the
 * settings that users copy.
 */
final class EnvoyConfig {
  private static final String REGISTRY_CLUSTER = "rollcall";

  private EnvoyConfig() {}

  /**
   * Returns the example for this kind of Envoy, as JSON.
   *
   * @param ports the port of a listener on loopback for each name to call
   * @param nodes as host:port
   */
  static String of(Page page, Kind kind, Map<String, Integer> ports, List<String> nodes) {
    String example =
        Page.replace(
            kind.hasRoutes() ? page.sidecar() : page.frontProxy(),
            "DELTA_GRPC",
            kind.isDelta() ? "DELTA_GRPC" : "GRPC");
    JsonObject config =
        new Gson()
            .toJsonTree(new Load(LoadSettings.builder().build()).loadFromString(example))
            .getAsJsonObject();
    config.getAsJsonObject("node").add("locality", json("{zone: " + kind.locality().zone() + "}"));
    JsonObject resources = config.getAsJsonObject("static_resources");
    var listeners = new JsonArray();
    ports.forEach(
        (name, port) -> listeners.add(listener(first(resources, "listeners"), name, port)));
    var clusters = new JsonArray();
    for (JsonElement cluster : resources.getAsJsonArray("clusters")) {
      if (cluster.getAsJsonObject().get("name").getAsString().equals(REGISTRY_CLUSTER)) {
        clusters.add(registry(cluster.getAsJsonObject(), nodes));
      } else {
        ports.keySet().forEach(name -> clusters.add(copyFor(name, cluster)));
      }
    }
    resources.add("listeners", listeners);
    resources.add("clusters", clusters);
    return config.toString();
  }

  private static JsonObject listener(JsonObject example, String name, int port) {
    JsonObject listener = copyFor(name, example);
    listener.addProperty("name", "port-" + port);
    listener.add("address", address("127.0.0.1:" + port));
    JsonObject http =
        first(first(listener, "filter_chains"), "filters").getAsJsonObject("typed_config");
    // Envoy's own responses then begin with their cause, such as NC for a missing cluster.
    http.add(
        "local_reply_config",
        json(
            "{body_format: {text_format_source:"
                + " {inline_string: '%RESPONSE_FLAGS% %RESPONSE_CODE_DETAILS%'}}}"));
    return listener;
  }

  private static JsonObject registry(JsonObject example, List<String> nodes) {
    var endpoints = new JsonArray();
    nodes.forEach(node -> endpoints.add(json("{endpoint: {address: " + address(node) + "}}")));
    JsonObject cluster = example.deepCopy();
    first(cluster.getAsJsonObject("load_assignment"), "endpoints").add("lb_endpoints", endpoints);
    return cluster;
  }

  private static JsonObject copyFor(String name, JsonElement example) {
    return json(Page.replace(example.toString(), '"' + Page.SERVICE + '"', '"' + name + '"'));
  }

  private static JsonElement address(String hostAndPort) {
    String[] parts = hostAndPort.split(":", 2);
    return json("{socket_address: {address: '%s', port_value: %s}}".formatted(parts[0], parts[1]));
  }

  private static JsonObject json(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  private static JsonObject first(JsonObject parent, String list) {
    return parent.getAsJsonArray(list).get(0).getAsJsonObject();
  }
}
