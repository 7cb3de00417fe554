package dev.rollcall.agent.registry;

import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.wire.ConsulMetadata;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.Optional;

/**
 * The desired state of an offer in the registry.
 *
 * @param cause cause of the failure or the warning; empty without one
 * @param isLeaving whether the service is about to stop and gets no new requests
 * @param description empty unless the service was registered through Consul's interface
 */
record Desired(
    ServiceInstance instance,
    boolean isUp,
    String cause,
    boolean isLeaving,
    Optional<Description> description) {
  /** The metadata key for the cause of a failure or a warning. */
  private static final String CAUSE = "check";

  private static final int CAUSE_CHARACTERS_MAX = 1_000;

  /** Creates a state without a description. */
  Desired(ServiceInstance instance, boolean isUp, String cause, boolean isLeaving) {
    this(instance, isUp, cause, isLeaving, Optional.empty());
  }

  /** Returns the state while a check of the host is critical. */
  Desired during(HealthCheck check) {
    if (description.isPresent() || !isUp) {
      return this; // the instance of a description already follows the checks of its host
    }
    return check.getId().equals(ConsulNames.NODE_MAINTENANCE)
        ? new Desired(
            instance.toBuilder().status(InstanceStatus.OUT_OF_SERVICE).build(),
            true,
            check.getNotes(),
            isLeaving)
        : new Desired(
            instance, false, "the host's check '%s' fails".formatted(check.getId()), isLeaving);
  }

  /**
   * Returns the instance to send.
   *
   * @param isHostRecorded whether the registry has the description apart from the instance
   */
  ServiceInstance registered(boolean isHostRecorded) {
    ServiceInstance sent =
        isUp ? instance : instance.toBuilder().status(InstanceStatus.DOWN).build();
    if (description.isPresent()) {
      if (isHostRecorded) {
        return sent;
      }
      sent = ifRoom(sent, ConsulMetadata.KEY, description.get().fields());
    }
    return cause.isEmpty() ? sent : ifRoom(sent, CAUSE, shortened(cause));
  }

  private static ServiceInstance ifRoom(ServiceInstance instance, String key, String value) {
    try {
      return instance.toBuilder().metadata(key, value).build();
    } catch (RegistryException.InvalidRequest e) {
      return instance; // its own metadata leaves no room
    }
  }

  private static String shortened(String cause) {
    int end = Math.min(cause.length(), CAUSE_CHARACTERS_MAX);
    return cause.substring(0, end - (Character.isHighSurrogate(cause.charAt(end - 1)) ? 1 : 0));
  }
}
