package dev.rollcall.wire.consul;

import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.Endpoint;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.Locality;
import dev.rollcall.v1.Status;
import dev.rollcall.wire.BrokenRule;
import dev.rollcall.wire.HostRules;
import dev.rollcall.wire.HostSyntax;
import dev.rollcall.wire.InstanceRules;
import dev.rollcall.wire.RegistrationRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the instance that other protocols see from a service of Consul. Tags and metadata that an
 * instance cannot have are left out; Consul's clients get them from the service itself.
 */
public final class ConsulInstance {
  /** The weight of an instance for Consul's weight 1, since both are the defaults. */
  public static final int WEIGHT_FACTOR = 100;

  /** The port of an instance whose service has none. */
  private static final int NO_PORT = 1;

  private static final Set<String> ANY_ADDRESSES = Set.of("0.0.0.0", "::", "[::]");

  /** A URL or an address with a port, which Consul accepts in place of an address. */
  private static final Pattern AROUND_HOST =
      Pattern.compile("(?:[a-z]+://)?(?:\\[([^\\]]+)\\]|([^:/]+))(?::[0-9]+)?(?:/.*)?");

  private ConsulInstance() {}

  /** Returns the reason to refuse a service, if there is one. */
  public static Optional<String> problem(ConsulService service) {
    if (ANY_ADDRESSES.contains(service.getAddress().strip())) {
      return Optional.of(
          "Invalid service address: nobody can call %s; omit it to use the address of the host"
              .formatted(service.getAddress().strip()));
    }
    return HostRules.service(service).map(BrokenRule::message);
  }

  /** Returns the instance of a service, without an incarnation. */
  public static Instance of(Host host, ConsulService service) {
    var checks = new ArrayList<>(host.getChecksList());
    checks.addAll(service.getChecksList());
    CheckStatus worst = CheckStatuses.worst(checks);
    // With weight 0 callers would drop an instance that warns, which Consul goes on naming.
    long weight =
        worst == CheckStatus.CHECK_STATUS_WARNING && service.getPassingWeight() > 0
            ? Math.max(1, (long) service.getWarningWeight() * WEIGHT_FACTOR)
            : (long) service.getPassingWeight() * WEIGHT_FACTOR;
    return Instance.newBuilder()
        .setNamespace(host.getNamespace())
        .setService(ConsulNames.service(service.getName()))
        .setInstanceId(ConsulNames.instanceId(host.getName(), service.getId()))
        .addEndpoints(endpoint(host, service))
        .setLocality(locality(host, service))
        .setWeight((int) Math.min(InstanceRules.WEIGHT_MAX, weight))
        .setVersion(label(service.getMetadataOrDefault("version", "")))
        .addAllTags(
            service.getTagsList().stream()
                .distinct()
                .filter(ConsulInstance::isLabel)
                .limit(InstanceRules.TAGS_MAX)
                .toList())
        .putAllMetadata(metadata(service))
        .setStatus(status(checks, worst))
        .build();
  }

  /** Returns the location of a service: that of its host, unless its metadata has a zone. */
  public static Locality locality(Host host, ConsulService service) {
    String zone = service.getMetadataOrDefault("zone", host.getMetadataOrDefault("zone", ""));
    return Locality.newBuilder()
        .setRegion(label(host.getMetadataOrDefault("region", "")))
        .setZone(label(zone))
        .build();
  }

  private static Status status(List<HealthCheck> checks, CheckStatus worst) {
    if (worst != CheckStatus.CHECK_STATUS_CRITICAL) {
      return Status.STATUS_UP;
    }
    boolean isInMaintenance =
        checks.stream()
            .map(HealthCheck::getId)
            .anyMatch(id ->
                id.equals(ConsulNames.NODE_MAINTENANCE)
                    || id.startsWith(ConsulNames.SERVICE_MAINTENANCE));
    return isInMaintenance ? Status.STATUS_OUT_OF_SERVICE : Status.STATUS_DOWN;
  }

  private static Endpoint endpoint(Host host, ConsulService service) {
    boolean isTls = service.getMetadataOrDefault("secure", "").equalsIgnoreCase("true");
    List<String> types = service.getChecksList().stream().map(HealthCheck::getType).toList();
    int port = service.getPort();
    return Endpoint.newBuilder()
        .setName("main")
        .setProtocol(
            isTls || types.contains("http") ? "http" : types.contains("grpc") ? "grpc" : "tcp")
        .setHost(hostIn(service.getAddress()).or(() -> hostIn(host.getAddress())).orElse(""))
        .setPort(port < 1 || port > InstanceRules.PORT_MAX ? NO_PORT : port)
        .setTls(isTls)
        .build();
  }

  private static Optional<String> hostIn(String address) {
    String text = address.strip();
    Matcher parts = AROUND_HOST.matcher(text);
    if (parts.matches()) {
      text = parts.group(parts.group(1) == null ? 2 : 1);
    }
    return Optional.of(text).filter(HostSyntax::isHost);
  }

  /** Returns the pairs that fit, in order of key. */
  private static Map<String, String> metadata(ConsulService service) {
    var kept = new TreeMap<String, String>();
    new TreeMap<>(service.getMetadataMap())
        .forEach((key, value) -> {
          kept.put(key, value);
          if (!isLabel(key) || InstanceRules.metadata(kept).isPresent()) {
            kept.remove(key);
          }
        });
    return kept;
  }

  private static String label(String text) {
    return isLabel(text) ? text : "";
  }

  private static boolean isLabel(String text) {
    return InstanceRules.tags(List.of(text)).isEmpty()
        && RegistrationRules.tags(List.of(text)).isEmpty();
  }
}
