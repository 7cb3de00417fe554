package dev.rollcall.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.rollcall.agent.registry.Description;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.Offer;
import dev.rollcall.client.Endpoint;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.Locality;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Instance;
import dev.rollcall.wire.ConsulMetadata;
import dev.rollcall.wire.consul.ConsulInstance;
import dev.rollcall.wire.consul.ConsulObjects;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts services and checks into what the registry gets. */
final class Descriptions {
  /** The bytes of all outputs of a service or the host, so that its record stays within limits. */
  private static final int OUTPUTS_BYTES_MAX = 64 << 10;

  private static final int CAUSE_BYTES_MAX = 1_000;

  private Descriptions() {}

  /** Returns the checks of a service or the host. */
  static List<HealthCheck> checks(List<LocalCheck> checks) {
    return checks.stream()
        .map(check ->
            check.message().toBuilder()
                .setOutput(shortened(check.sentOutput(), OUTPUTS_BYTES_MAX / checks.size()))
                .build())
        .toList();
  }

  /** Returns the whole characters of a text that fit into a number of bytes. */
  static String shortened(String text, int bytesMax) {
    var characters = CharBuffer.wrap(text);
    UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(characters, ByteBuffer.allocate(Math.min(bytesMax, 3 * text.length())), true);
    return text.substring(0, characters.position());
  }

  /** Returns the outputs of the checks that do not pass, or their names. */
  static String cause(List<LocalCheck> checks) {
    String all =
        checks.stream()
            .filter(check -> check.status() != CheckStatus.CHECK_STATUS_PASSING)
            .filter(check -> !check.definition().isMaintenance())
            .map(check ->
                check.sentOutput().isEmpty()
                    ? check.definition().message().getName()
                    : check.sentOutput())
            .collect(Collectors.joining("; "));
    return shortened(all, CAUSE_BYTES_MAX);
  }

  /**
   * Returns the offer of a service.
   *
   * @throws dev.rollcall.client.RegistryException.InvalidRequest when the registry would refuse it
   */
  static Offer offer(Host host, ConsulService plain, List<LocalCheck> checks) {
    ConsulService service = plain.toBuilder().addAllChecks(checks(checks)).build();
    ServiceInstance instance = instance(ConsulInstance.of(host.message(), service));
    var description = new Description(service, fields(service, instance, checks).toString());
    return new Offer(instance, Optional.empty(), Optional.of(description));
  }

  private static ServiceInstance instance(Instance message) {
    var main = message.getEndpoints(0);
    var instance =
        ServiceInstance.builder(message.getService())
            .id(message.getInstanceId())
            .endpoint(
                new Endpoint(
                    main.getName(),
                    main.getProtocol(),
                    main.getHost(),
                    main.getPort(),
                    main.getTls()))
            .locality(
                new Locality(
                    message.getLocality().getRegion(), message.getLocality().getZone(), ""))
            .weight(message.getWeight())
            .version(message.getVersion())
            .status(
                switch (message.getStatus()) {
                  case STATUS_UP -> InstanceStatus.UP;
                  case STATUS_OUT_OF_SERVICE -> InstanceStatus.OUT_OF_SERVICE;
                  default -> InstanceStatus.DOWN;
                });
    message.getTagsList().forEach(instance::tag);
    message.getMetadataMap().forEach(instance::metadata);
    return instance.build();
  }

  /** Returns the {@link ConsulMetadata}: only fields that cannot be derived from the instance. */
  private static JsonObject fields(
      ConsulService service, ServiceInstance instance, List<LocalCheck> checks) {
    var fields = new JsonObject();
    fields.addProperty(ConsulMetadata.ID, service.getId());
    if (!service.getTagsList().stream().allMatch(instance.tags()::contains)) {
      var all = new JsonArray();
      service.getTagsList().forEach(all::add);
      fields.add(ConsulMetadata.TAGS, all);
    }
    if (service.getPort() == 0) {
      fields.addProperty(ConsulMetadata.PORT, 0);
    }
    if (service.getTaggedAddressesCount() > 0) {
      fields.add(
          ConsulMetadata.ADDRESSES,
          ConsulResponses.tree(ConsulObjects.service(service))
              .getAsJsonObject()
              .get("TaggedAddresses"));
    }
    checks.stream()
        .filter(check -> check.definition().isMaintenance())
        .forEach(
            check -> fields.addProperty(ConsulMetadata.MAINTENANCE, check.message().getNotes()));
    return fields;
  }
}
