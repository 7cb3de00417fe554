package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.wire.consul.ConsulNames;
import dev.rollcall.wire.consul.ConsulObjects;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A host as Consul represents it. */
record ConsulNode(Host host) {
  /** A node with every field, for the shapes of filters. */
  static final ConsulNode SAMPLE =
      new ConsulNode(Host.newBuilder().putMetadata("*", "").putTaggedAddresses("*", "").build());

  /** The order of checks in Consul's responses. */
  static final Comparator<String> CHECK_ORDER = Comparator.comparing(ConsulNames::folded);

  /** Returns the node of an instance that is on no recorded host: its address. */
  static ConsulNode of(Instance instance) {
    return new ConsulNode(
        address(instance.mainEndpoint().host())
            .putMetadata("region", instance.locality().region())
            .putMetadata("zone", instance.locality().zone())
            .build());
  }

  /** Returns the node of an address at which no host is recorded. */
  static ConsulNode at(String address) {
    return new ConsulNode(address(address).build());
  }

  /** Such a node has no record that could change, so its indexes are constant. */
  private static Host.Builder address(String address) {
    return Host.newBuilder()
        .setName(address)
        .setAddress(address)
        .setCreateRevision(1)
        .setModRevision(1);
  }

  String name() {
    return host.getName();
  }

  /** Returns whether the catalog has the host; otherwise the node is only an address. */
  boolean isRecorded() {
    return !host.getNamespace().isEmpty();
  }

  boolean isSilent() {
    return host.getSilentSinceMillis() != 0;
  }

  /** Returns whether a text is the name or the address of the node. */
  boolean isAt(String place) {
    return name().equalsIgnoreCase(place) || host.getAddress().equalsIgnoreCase(place);
  }

  Map<String, String> metadata() {
    var metadata = new TreeMap<>(host.getMetadataMap());
    if (isRecorded() && !host.getExternal()) {
      metadata.putIfAbsent("consul-network-segment", "");
    }
    return metadata;
  }

  /** Returns whether the node has all pairs such as {@code zone:z1}. */
  boolean hasMetadata(List<String> pairs) {
    return pairs.stream()
        .map(pair -> (pair.contains(":") ? pair : pair + ":").split(":", 2))
        .allMatch(parts -> parts[1].equals(metadata().get(parts[0])));
  }

  Map<String, Object> json() {
    var json = new LinkedHashMap<String, Object>();
    boolean hasId = host.getExternal() || !host.getId().isEmpty();
    json.put("ID", hasId ? host.getId() : ConsulNames.nodeId(name()));
    json.put("Node", name());
    json.put("Address", host.getAddress());
    json.put("Datacenter", ConsulNames.DATACENTER);
    json.put("TaggedAddresses", orNull(addresses()));
    json.put("Meta", orNull(metadata()));
    json.put("CreateIndex", host.getCreateRevision());
    json.put("ModifyIndex", host.getModRevision());
    return json;
  }

  /** Returns an element of {@code /v1/internal/ui/nodes}. */
  Map<String, Object> json(List<?> services, List<?> checks) {
    Map<String, Object> json = json();
    List.of("Datacenter", "CreateIndex", "ModifyIndex").forEach(json::remove);
    json.put("Services", services);
    json.put("Checks", checks);
    return json;
  }

  /** Returns the checks of the host itself. */
  List<HealthCheck> checks() {
    if (host.getExternal()) {
      return host.getChecksList();
    }
    var checks = new ArrayList<>(host.getChecksList());
    checks.add(serfCheck());
    return checks;
  }

  List<Map<String, Object>> checksJson() {
    return checksJson(checks(), null);
  }

  /**
   * Returns checks on this node in Consul's order.
   *
   * @param service null for checks of the host
   */
  List<Map<String, Object>> checksJson(List<HealthCheck> checks, @Nullable ConsulService service) {
    return checks.stream()
        .sorted(Comparator.comparing(HealthCheck::getId, CHECK_ORDER))
        .map(check -> {
          Map<String, Object> json = ConsulObjects.check(name(), check, service);
          definition(check).ifPresent(definition -> json.put("Definition", definition));
          return json;
        })
        .toList();
  }

  private HealthCheck serfCheck() {
    return HealthCheck.newBuilder()
        .setId(ConsulNames.SERF_CHECK)
        .setName("Serf Health Status")
        .setStatus(
            isSilent() ? CheckStatus.CHECK_STATUS_CRITICAL : CheckStatus.CHECK_STATUS_PASSING)
        .setOutput(
            isSilent()
                ? "Agent not live or unreachable since "
                    + Instant.ofEpochMilli(host.getSilentSinceMillis())
                : "Agent alive and reachable")
        .setCreateRevision(host.getCreateRevision())
        .setModRevision(Math.max(host.getCreateRevision(), host.getHealthyRevision()))
        .build();
  }

  private Map<String, String> addresses() {
    var addresses = new TreeMap<>(host.getTaggedAddressesMap());
    if (!host.getExternal()) {
      String address = host.getAddress();
      String family = address.contains(":") ? "_ipv6" : "_ipv4";
      boolean isIp = address.contains(":") || address.chars().noneMatch(Character::isLetter);
      for (String tag : List.of("lan", "wan")) {
        addresses.putIfAbsent(tag, address);
        if (isIp) {
          addresses.putIfAbsent(tag + family, address);
        }
      }
    }
    return addresses;
  }

  /** Ignores a definition that is not a JSON object, since gRPC clients may send any text. */
  private static Optional<JsonElement> definition(HealthCheck check) {
    try {
      return Optional.of(check.getDefinition())
          .filter(text -> !text.isEmpty())
          .map(JsonParser::parseString)
          .filter(JsonElement::isJsonObject);
    } catch (JsonParseException e) {
      return Optional.empty();
    }
  }

  private static Object orNull(Map<String, String> map) {
    return map.isEmpty() ? JsonNull.INSTANCE : map;
  }
}
