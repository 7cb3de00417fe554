package dev.rollcall.server.gateway.consul;

import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.Status;
import dev.rollcall.store.instance.StatusCause;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.TaggedAddress;
import dev.rollcall.wire.ConsulMetadata;
import dev.rollcall.wire.consul.CheckStatuses;
import dev.rollcall.wire.consul.ConsulInstance;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Derives Consul's service and checks from an instance, as far as the catalog lacks them. */
final class DerivedService {
  /** Prefixes of the metadata keys under which other protocols store their fields. */
  private static final List<String> RESERVED = List.of("eureka.", "consul.");

  /** The id of the check for a state that the checks of a described instance do not explain. */
  private static final String STATE_CHECK = "_registry:";

  private DerivedService() {}

  /**
   * Returns the service of an instance without a description.
   *
   * @param metadata without what an agent has added
   */
  static ConsulService of(RegisteredInstance registered, Map<String, String> metadata) {
    Instance instance = registered.instance();
    ConsulFields fields = ConsulFields.of(instance);
    int weight = instance.weight();
    var service =
        ConsulService.newBuilder()
            .setId(fields.id().orElseGet(registered::id))
            .setName(instance.key().service().name())
            .addAllTags(fields.tags().orElse(instance.tags()))
            .putAllMetadata(metadata(instance, metadata))
            .setAddress(instance.mainEndpoint().host())
            .setPort(fields.hasPort() ? instance.mainEndpoint().port() : 0)
            .setPassingWeight(Math.max(Math.min(1, weight), weight / ConsulInstance.WEIGHT_FACTOR))
            .setWarningWeight(Math.min(1, weight))
            .putAllTaggedAddresses(fields.addresses().orElseGet(() -> endpoints(instance)))
            .setCreateRevision(registered.createRevision())
            .setModRevision(registered.modRevision());
    Status status = registered.effectiveStatus();
    String reason = reason(registered, fields);
    var own =
        critical(
                "service:" + service.getId(),
                "Service '%s' check".formatted(service.getName()),
                registered)
            .setOutput(reason);
    if (status == Status.UP || status == Status.OUT_OF_SERVICE) {
      own.setStatus(CheckStatus.CHECK_STATUS_PASSING);
    }
    service.addChecks(own);
    if (status == Status.OUT_OF_SERVICE) {
      service.addChecks(
          critical(
                  ConsulNames.SERVICE_MAINTENANCE + service.getId(),
                  "Service Maintenance Mode",
                  registered)
              .setNotes(reason)
              .setOutput(reason));
    }
    return service.build();
  }

  /**
   * Adds a critical check to a description if callers must not use the instance, and no check says
   * so. A description is written before its instance, so a reported status counts only if it is the
   * later of the two.
   */
  static ConsulService withState(
      ConsulService service, RegisteredInstance registered, Catalog catalog, Host host) {
    if (registered.effectiveStatus() == Status.UP) {
      return service;
    }
    boolean isReported =
        registered.statusCause() == StatusCause.REPORTED
            || registered.statusCause() == StatusCause.SUSPECT;
    if (isReported
        && (registered.modRevision() < catalog.describedAt(host, registered.instance().key())
            || Stream.concat(host.getChecksList().stream(), service.getChecksList().stream())
                .anyMatch(CheckStatuses::isCritical))) {
      return service;
    }
    return withCheck(service, registered, reason(registered, ConsulFields.NONE));
  }

  /** Adds a critical check to a lost service whose host is no longer silent. */
  static ConsulService notBack(ConsulService service, RegisteredInstance lost) {
    return withCheck(service, lost, "the host is back, but has not registered the instance again");
  }

  private static ConsulService withCheck(
      ConsulService service, RegisteredInstance registered, String output) {
    return service.toBuilder()
        .addChecks(
            critical(STATE_CHECK + service.getId(), "State in the registry", registered)
                .setOutput(output))
        .build();
  }

  private static HealthCheck.Builder critical(
      String id, String name, RegisteredInstance registered) {
    return HealthCheck.newBuilder()
        .setId(id)
        .setName(name)
        .setStatus(CheckStatus.CHECK_STATUS_CRITICAL)
        .setType(registered.statusCause() == StatusCause.OVERRIDE ? "" : "ttl")
        .setCreateRevision(registered.createRevision())
        .setModRevision(registered.modRevision());
  }

  private static String reason(RegisteredInstance registered, ConsulFields fields) {
    String status = registered.effectiveStatus().name();
    return switch (registered.statusCause()) {
      case REPORTED ->
          fields
              .maintenance()
              .orElseGet(() ->
                  registered
                      .instance()
                      .metadata()
                      .getOrDefault(ConsulMetadata.CAUSE, "the instance reports " + status));
      case OVERRIDE -> "an operator has set " + status;
      case DRAINING -> "the instance is draining";
      case TERMINATING -> "the instance is terminating";
      case SUSPECT ->
          "the lease was not renewed; the instance is kept, since too many leases were not renewed"
              + " within a short time";
    };
  }

  private static Map<String, TaggedAddress> endpoints(Instance instance) {
    var addresses = new HashMap<String, TaggedAddress>();
    for (Endpoint endpoint : instance.endpoints()) {
      addresses.put(
          endpoint.name(),
          TaggedAddress.newBuilder().setAddress(endpoint.host()).setPort(endpoint.port()).build());
    }
    return addresses;
  }

  /**
   * Returns the metadata. Version, zone and TLS, for which Consul has no fields, are added under
   * the keys that Consul's clients read.
   */
  private static Map<String, String> metadata(Instance instance, Map<String, String> given) {
    var all = new HashMap<>(given);
    all.keySet().removeIf(key -> RESERVED.stream().anyMatch(key::startsWith));
    if (!instance.version().isEmpty()) {
      all.putIfAbsent("version", instance.version());
    }
    if (!instance.locality().zone().isEmpty()) {
      all.putIfAbsent("zone", instance.locality().zone());
    }
    if (instance.mainEndpoint().tls()) {
      all.putIfAbsent("secure", "true");
    }
    return all;
  }
}
