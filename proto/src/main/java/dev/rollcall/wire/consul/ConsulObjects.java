package dev.rollcall.wire.consul;

import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.TaggedAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Makes the JSON objects that both agents and nodes return. Callers may add fields to them. */
public final class ConsulObjects {
  /** The status of a member that responds. */
  public static final int ALIVE = 1;

  /** The status of a member whose agent stops in order. */
  public static final int LEAVING = 2;

  /** The status of a silent member. */
  public static final int FAILED = 4;

  /** A service with every field, for the shapes of filters: {@code *} stands for any key. */
  public static final ConsulService SAMPLE_SERVICE =
      ConsulService.newBuilder()
          .setKind("kind")
          .setSocketPath("path")
          .setPort(1)
          .putMetadata("*", "")
          .putTaggedAddresses("*", TaggedAddress.getDefaultInstance())
          .build();

  private ConsulObjects() {}

  /** Returns the fields of a service that filters may use. */
  public static Map<String, Object> serviceShape() {
    Map<String, Object> shape = service(SAMPLE_SERVICE);
    shape.put("Datacenter", "");
    shape.put("Proxy", Map.of());
    shape.put("Connect", Map.of());
    return shape;
  }

  /** Returns the fields of a check that filters may use. */
  public static Map<String, Object> checkShape() {
    return check("", HealthCheck.getDefaultInstance(), null);
  }

  /** Returns a service without its checks and indexes. */
  public static Map<String, Object> service(ConsulService service) {
    var json = new LinkedHashMap<String, Object>();
    if (!service.getKind().isEmpty()) {
      json.put("Kind", service.getKind());
    }
    json.put("ID", service.getId());
    json.put("Service", service.getName());
    json.put("Tags", List.copyOf(service.getTagsList()));
    json.put("Address", service.getAddress());
    if (service.getTaggedAddressesCount() > 0) {
      var addresses = new TreeMap<String, Object>();
      service
          .getTaggedAddressesMap()
          .forEach((tag, it) ->
              addresses.put(tag, pair("Address", it.getAddress(), "Port", it.getPort())));
      json.put("TaggedAddresses", addresses);
    }
    json.put("Meta", new TreeMap<>(service.getMetadataMap()));
    json.put("Port", service.getPort());
    if (!service.getSocketPath().isEmpty()) {
      json.put("SocketPath", service.getSocketPath());
    }
    json.put(
        "Weights",
        pair("Passing", service.getPassingWeight(), "Warning", service.getWarningWeight()));
    json.put("EnableTagOverride", service.getEnableTagOverride());
    return json;
  }

  /**
   * Returns a check with an empty definition.
   *
   * @param service null for a check of the host
   */
  public static Map<String, Object> check(
      String node, HealthCheck check, @Nullable ConsulService service) {
    ConsulService of = service == null ? ConsulService.getDefaultInstance() : service;
    var json = new LinkedHashMap<String, Object>();
    json.put("Node", node);
    json.put("CheckID", check.getId());
    json.put("Name", check.getName());
    json.put("Status", CheckStatuses.text(check.getStatus()));
    json.put("Notes", check.getNotes());
    json.put("Output", check.getOutput());
    json.put("ServiceID", of.getId());
    json.put("ServiceName", of.getName());
    json.put("ServiceTags", List.copyOf(of.getTagsList()));
    json.put("Type", check.getType());
    json.put("Interval", check.getInterval());
    json.put("Timeout", check.getTimeout());
    json.put("ExposedPort", 0);
    json.put("Definition", Map.of());
    json.put("CreateIndex", check.getCreateRevision());
    json.put("ModifyIndex", check.getModRevision());
    return json;
  }

  /**
   * Returns a member of the cluster. The tags and versions are those of {@link
   * ConsulNames#VERSION}, since Consul's commands read them.
   *
   * @param isServer whether a node of the registry runs there
   * @param status {@link #ALIVE}, {@link #LEAVING} or {@link #FAILED}
   */
  public static Map<String, Object> member(
      String name, String address, int port, boolean isServer, int status) {
    var tags = new TreeMap<String, String>();
    tags.put("role", isServer ? "consul" : "node");
    tags.put("dc", ConsulNames.DATACENTER);
    tags.put("id", ConsulNames.nodeId(name));
    tags.put("build", ConsulNames.VERSION + ":");
    tags.putAll(Map.of("segment", "", "vsn", "2", "vsn_min", "2", "vsn_max", "3"));
    if (isServer) {
      String text = Integer.toString(port);
      tags.putAll(Map.of("port", text, "wan_join_port", text, "raft_vsn", "3", "acls", "0"));
      tags.putAll(Map.of("ft_fs", "1", "ft_si", "1"));
    }
    Map<String, Object> json = pair("Name", name, "Addr", address);
    json.put("Port", port);
    json.put("Tags", tags);
    json.put("Status", status);
    json.putAll(pair("ProtocolMin", 1, "ProtocolMax", 5));
    json.put("ProtocolCur", 2);
    json.putAll(pair("DelegateMin", 2, "DelegateMax", 5));
    json.put("DelegateCur", 4);
    return json;
  }

  private static Map<String, Object> pair(String name, Object value, String next, Object second) {
    var json = new LinkedHashMap<String, Object>();
    json.put(name, value);
    json.put(next, second);
    return json;
  }
}
