package dev.rollcall.agent.consul;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.rollcall.agent.http.HttpError;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.TaggedAddress;
import dev.rollcall.wire.HostSyntax;
import dev.rollcall.wire.InstanceRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A service as a program has registered it. Immutable.
 *
 * @param service the service without checks
 * @param checks the checks in this registration; the service may have others
 */
record Registration(ConsulJson fields, ConsulService service, List<CheckDefinition> checks) {
  private static final int META_PAIRS_MAX = 64;
  private static final String SIDECAR_SUFFIX = "-sidecar-proxy";
  private static final String LOOPBACK = "127.0.0.1";
  private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");

  /**
   * Reads a registration.
   *
   * @throws HttpError when it is invalid, with Consul's message if there is one
   */
  static Registration of(ConsulJson fields) {
    String name = fields.text("Name");
    if (name.isEmpty()) {
      throw new HttpError(HttpError.BAD_REQUEST, "Missing service name");
    }
    String id = fields.text("ID").isEmpty() ? name : fields.text("ID");
    Optional<ConsulJson> weights = fields.object("Weights");
    var service =
        ConsulService.newBuilder()
            .setId(id)
            .setName(name)
            .setKind(fields.text("Kind"))
            .addAllTags(fields.texts("Tags"))
            .putAllMetadata(fields.pairs("Meta"))
            .setAddress(fields.text("Address"))
            .setPort(port(fields))
            .setSocketPath(fields.text("SocketPath"))
            .setEnableTagOverride(fields.flag("EnableTagOverride"))
            .setPassingWeight(
                weights.map(it -> it.number("Passing", InstanceRules.WEIGHT_MAX)).orElse(1))
            .setWarningWeight(
                weights.map(it -> it.number("Warning", InstanceRules.WEIGHT_MAX)).orElse(1));
    if (service.getMetadataCount() > META_PAIRS_MAX) {
      throw new HttpError(
          HttpError.BAD_REQUEST,
          "Invalid Service Meta: at most %d pairs, not %d"
              .formatted(META_PAIRS_MAX, service.getMetadataCount()));
    }
    addDefaultAddresses(service);
    fields
        .namedObjects("TaggedAddresses")
        .forEach(
            (tag, it) -> service.putTaggedAddresses(tag, address(it.text("Address"), port(it))));
    return new Registration(fields, service.build(), checks(fields, id, name));
  }

  /** Consul accepts any number; such an instance has port 1 in other protocols. */
  private static int port(ConsulJson fields) {
    return fields.number("Port", Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private static void addDefaultAddresses(ConsulService.Builder service) {
    String address = service.getAddress();
    boolean isIpv6 = address.contains(":") && HostSyntax.isHost(address);
    if (isIpv6 || IPV4.matcher(address).matches()) {
      for (String network : List.of("lan", "wan")) {
        service.putTaggedAddresses(
            network + (isIpv6 ? "_ipv6" : "_ipv4"), address(address, service.getPort()));
      }
    }
  }

  private static TaggedAddress address(String address, int port) {
    return TaggedAddress.newBuilder().setAddress(address).setPort(port).build();
  }

  /** Of two checks with one id, the last one applies. */
  private static List<CheckDefinition> checks(ConsulJson fields, String id, String name) {
    List<ConsulJson> all =
        Stream.concat(fields.object("Check").stream(), fields.objects("Checks").stream())
            .filter(check -> !check.isEmpty())
            .toList();
    var checks = new LinkedHashMap<String, CheckDefinition>();
    for (int i = 0; i < all.size(); i++) {
      String defaultId = "service:" + id + (all.size() > 1 ? ":" + (i + 1) : "");
      var check = CheckDefinition.of(all.get(i), defaultId, "Service '%s' check".formatted(name));
      checks.put(check.id(), check);
    }
    return List.copyOf(checks.values());
  }

  String id() {
    return service.getId();
  }

  /** Returns the id of the sidecar, if the registration has one. */
  Optional<String> sidecarId() {
    return sidecarFields().map(it -> id() + SIDECAR_SUFFIX);
  }

  private Optional<ConsulJson> sidecarFields() {
    return fields.object("Connect").flatMap(it -> it.object("SidecarService"));
  }

  /**
   * Returns the proxy of a service mesh that the registration includes, with Consul's defaults. It
   * is registered as a plain service.
   *
   * @param freePort returns the port for a sidecar without one
   */
  Optional<Registration> sidecar(IntSupplier freePort) {
    return sidecarFields()
        .map(given -> {
          ConsulJson sidecar =
              given
                  .with("ID", new JsonPrimitive(id() + SIDECAR_SUFFIX))
                  .with(
                      "Proxy",
                      proxy(given.object("Proxy").orElse(new ConsulJson(new JsonObject()))))
                  .withDefault("Name", service.getName() + SIDECAR_SUFFIX)
                  .withDefault("Kind", "connect-proxy")
                  .withDefault("Address", service.getAddress())
                  .withDefault("Tags", fields.get("Tags"))
                  .withDefault("Meta", fields.get("Meta"));
          if (!sidecar.has("Port")) {
            sidecar = sidecar.with("Port", new JsonPrimitive(freePort.getAsInt()));
          }
          return of(
              sidecar.has("Check")
                  ? sidecar
                  : sidecar.withDefault("Checks", sidecarChecks(sidecar)));
        });
  }

  private JsonObject proxy(ConsulJson given) {
    return given
        .withDefault("DestinationServiceName", service.getName())
        .withDefault("DestinationServiceID", id())
        .withDefault("LocalServiceAddress", LOOPBACK)
        .withDefault("LocalServicePort", new JsonPrimitive(service.getPort()))
        .json();
  }

  private JsonArray sidecarChecks(ConsulJson sidecar) {
    var listening = new JsonObject();
    listening.addProperty("Name", "Connect Sidecar Listening");
    listening.addProperty(
        "TCP",
        "[%s]:%d"
            .formatted(sidecar.has("Address") ? sidecar.text("Address") : LOOPBACK, port(sidecar)));
    listening.addProperty("Interval", "10s");
    var alias = new JsonObject();
    alias.addProperty("Name", "Connect Sidecar Aliasing " + id());
    alias.addProperty("AliasService", id());
    var checks = new JsonArray();
    checks.add(listening);
    checks.add(alias);
    return checks;
  }
}
