package dev.rollcall.chaos.consul.programs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rollcall.chaos.consul.deployment.LocalHttp;
import dev.rollcall.chaos.consul.deployment.Ports;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Prometheus, which finds its targets with filters and has an alert for a dead host. */
final class Prometheus {
  /** The alert waits longer than the registry needs to notice that a host is dead. */
  private static final String RULES =
      """
      groups:
        - name: hosts
          rules:
            - {alert: Down, expr: up == 0, for: 30s}
      """;

  private Prometheus() {}

  static List<Row> start(Site site) throws IOException {
    Host host = site.host1();
    var api = new LocalHttp(Ports.next());
    // Consul 1.8 ignores filter, so health_filter selects the same services.
    String settings =
        """
        global: {scrape_interval: 3s, evaluation_interval: 1s}
        rule_files: [%s]
        scrape_configs:
          - job_name: services
            consul_sd_configs:
              - server: "%s"
                refresh_interval: 2s
                filter: 'ServiceName == "web"'
                health_filter: '"metrics" in Service.Tags and Node.Datacenter == "dc1"'
            relabel_configs:
              - {source_labels: [__meta_consul_node], target_label: host}
              - {source_labels: [__meta_consul_service_id], target_label: instance}
              - {action: labelmap, regex: "__meta_consul_service_metadata_(.+)"}
        """
            .formatted(host.write("rules.yml", RULES), host.agent().address());
    host.start(
        "prometheus",
        List.of(
            site.programs().path("prometheus"),
            "--config.file=" + host.write("prometheus.yml", settings),
            "--storage.tsdb.path=prometheus",
            "--web.listen-address=" + api.address()));
    return List.of(
        new Row(
            "Prometheus scrapes",
            stage -> (stage == Stage.HOST_DEAD ? Stage.RESTART : stage).instances(),
            () -> labels(list(api, "targets", "activeTargets"), "instance")),
        new Row(
            "Prometheus alerts for",
            stage -> stage == Stage.HOST_DEAD ? "host2" : "none",
            () -> labels(list(api, "alerts", "alerts").filter(Prometheus::isFiring), "host")));
  }

  private static Stream<JsonObject> list(LocalHttp api, String page, String field) {
    JsonObject data = api.getJson("/api/v1/" + page).getAsJsonObject().getAsJsonObject("data");
    return data.getAsJsonArray(field).asList().stream().map(JsonElement::getAsJsonObject);
  }

  private static boolean isFiring(JsonObject alert) {
    return alert.get("state").getAsString().equals("firing");
  }

  private static String labels(Stream<JsonObject> objects, String name) {
    return Row.words(objects.map(it -> it.getAsJsonObject("labels").get(name).getAsString()));
  }
}
