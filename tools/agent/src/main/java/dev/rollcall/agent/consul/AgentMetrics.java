package dev.rollcall.agent.consul;

import dev.rollcall.agent.consul.ConsulServices.Service;
import dev.rollcall.agent.http.HttpError;
import dev.rollcall.agent.http.Route.Call;
import dev.rollcall.agent.http.TextResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eclipse.jetty.http.HttpStatus;

/** Shows the agent's heap, services and checks in the form of Consul's metrics. Thread-safe. */
record AgentMetrics(ConsulServices services) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss '+0000 UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  TextResponse answer(Call call) {
    if (call.parameter("format").orElse("").equals("prometheus")) {
      throw new HttpError(
          HttpStatus.UNSUPPORTED_MEDIA_TYPE_415,
          "Prometheus is not enabled at the agent: scrape /metrics of the nodes");
    }
    Runtime runtime = Runtime.getRuntime();
    List<Service> all = services.all();
    long checks =
        services.hostChecks().size() + all.stream().mapToLong(it -> it.checks().size()).sum();
    var json = new LinkedHashMap<String, Object>();
    json.put("Timestamp", TIME.format(Instant.now()));
    json.put(
        "Gauges",
        List.of(
            gauge("consul.runtime.alloc_bytes", runtime.totalMemory() - runtime.freeMemory()),
            gauge("rollcall.agent.checks", checks),
            gauge("rollcall.agent.services", all.size())));
    List.of("Points", "Counters", "Samples").forEach(kind -> json.put(kind, List.of()));
    return ConsulResponses.json(call, HttpStatus.OK_200, json);
  }

  private static Map<String, Object> gauge(String name, long value) {
    return Map.of("Name", name, "Value", value, "Labels", Map.of());
  }
}
