package dev.rollcall.server.gateway.consul;

import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells since when the checks in a catalog are healthy. It reads the services of a host once,
 * however many sessions depend on them. Not thread-safe.
 */
final class CheckHistory {
  private final Catalog catalog;
  private final Map<List<String>, Map<String, Long>> checksByHost = new HashMap<>();

  CheckHistory(Catalog catalog) {
    this.catalog = catalog;
  }

  Optional<Host> host(String namespace, String name) {
    return catalog.host(namespace, name);
  }

  /** See {@link Catalog#healthySince}. */
  long healthySince(String namespace, String hostName, String checkId) {
    if (checkId.equals(ConsulNames.SERF_CHECK)) {
      return catalog.healthySince(namespace, hostName, checkId);
    }
    return checksByHost
        .computeIfAbsent(
            List.of(namespace, hostName),
            unused -> host(namespace, hostName).map(this::read).orElse(Map.of()))
        .getOrDefault(checkId, 0L);
  }

  private Map<String, Long> read(Host host) {
    return Stream.concat(
            host.getChecksList().stream(),
            catalog.services(host).flatMap(service -> service.getChecksList().stream()))
        .collect(
            Collectors.toMap(
                HealthCheck::getId, HealthCheck::getHealthyRevision, (first, later) -> first));
  }
}
