package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonNull;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.Host;
import dev.rollcall.wire.consul.CheckStatuses;
import dev.rollcall.wire.consul.ConsulObjects;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An instance as Consul represents it: a service on a node, with health checks.
 *
 * @param instance empty for a node of the registry
 * @param isLost whether the instance is no longer registered
 */
record ConsulEntry(
    ConsulNode node, ConsulService service, Optional<RegisteredInstance> instance, boolean isLost) {
  /** An entry with every field, for the shapes of filters. */
  static final ConsulEntry SAMPLE =
      new ConsulEntry(ConsulNode.SAMPLE, ConsulObjects.SAMPLE_SERVICE, Optional.empty(), false);

  /** Returns the entry of a registered instance. */
  static ConsulEntry of(Catalog catalog, RegisteredInstance registered) {
    Optional<Host> host = catalog.hostOf(registered);
    return new ConsulEntry(
        host.map(ConsulNode::new).orElseGet(() -> ConsulNode.of(registered.instance())),
        host.flatMap(it -> catalog.service(it, registered.instance().key()))
            .map(service -> DerivedService.withState(service, registered, catalog, host.get()))
            .orElseGet(() -> DerivedService.of(registered, catalog.givenMetadata(registered))),
        Optional.of(registered),
        false);
  }

  /** Returns the entry of an instance that its host has lost. */
  static ConsulEntry ofLost(Catalog catalog, Host host, RegisteredInstance lost) {
    ConsulService service =
        catalog
            .service(host, lost.instance().key())
            .orElseGet(() -> DerivedService.of(lost, Catalog.withoutCause(lost)));
    return new ConsulEntry(
        new ConsulNode(host),
        host.getSilentSinceMillis() == 0 ? DerivedService.notBack(service, lost) : service,
        Optional.of(lost),
        true);
  }

  /** Writes missing tags of a check as null, as Consul does in queries and transactions. */
  static Map<String, Object> withNullForNoTags(Map<String, Object> check) {
    check.replace("ServiceTags", List.of(), JsonNull.INSTANCE);
    return check;
  }

  /** Returns a supplier of this entry that keeps only references to what the store has anyway. */
  Supplier<ConsulEntry> deferred(Catalog catalog) {
    if (instance.isEmpty()) {
      return () -> this;
    }
    RegisteredInstance registered = instance.get();
    Host host = node.host();
    return isLost ? () -> ofLost(catalog, host, registered) : () -> of(catalog, registered);
  }

  /** Returns the worst status of the checks that count. */
  CheckStatus status(Collection<String> ignoredIds) {
    return CheckStatuses.worst(
        Stream.concat(node.checks().stream(), service.getChecksList().stream())
            .filter(check -> !ignoredIds.contains(check.getId()))
            .toList());
  }

  /** Returns an element of {@code /v1/health/service}: node, service and checks. */
  Map<String, Object> health() {
    return health(UnaryOperator.identity());
  }

  /** Returns the same with a change to each check. */
  Map<String, Object> health(UnaryOperator<Map<String, Object>> change) {
    var json = new LinkedHashMap<String, Object>();
    json.put("Node", node.json());
    json.put("Service", serviceJson());
    json.put(
        "Checks",
        Stream.concat(node.checksJson().stream(), checksJson().stream()).map(change).toList());
    return json;
  }

  /** Returns an element of {@code /v1/catalog/service}: node and service in one flat object. */
  Map<String, Object> catalog() {
    Map<String, Object> json = node.json();
    json.put("NodeMeta", json.remove("Meta"));
    json.put("ServiceKind", "");
    json.put("ServiceSocketPath", "");
    json.put("ServicePort", service.getPort());
    serviceJson()
        .forEach((name, value) -> {
          switch (name) {
            case "Service" -> json.put("ServiceName", value);
            case "CreateIndex", "ModifyIndex" -> json.put(name, value);
            case "Meta" -> json.put("ServiceMeta", new TreeMap<>(service.getMetadataMap()));
            case "PeerName" -> {}
            default -> json.put("Service" + name, value);
          }
        });
    return json;
  }

  Map<String, Object> serviceJson() {
    Map<String, Object> json = ConsulObjects.service(service);
    if (service.getPort() == 0) {
      json.remove("Port");
    }
    if (service.getMetadataCount() == 0) {
      json.put("Meta", JsonNull.INSTANCE);
    }
    json.put("Proxy", Map.of("Mode", "", "MeshGateway", Map.of(), "Expose", Map.of()));
    json.put("Connect", Map.of());
    json.put("PeerName", "");
    json.put("CreateIndex", service.getCreateRevision());
    json.put("ModifyIndex", service.getModRevision());
    return json;
  }

  /** Returns the checks of the service. */
  List<Map<String, Object>> checksJson() {
    return node.checksJson(service.getChecksList(), service);
  }
}
