package dev.rollcall.agent.registry;

import dev.rollcall.agent.check.Check;
import dev.rollcall.client.ServiceInstance;
import java.util.Locale;
import java.util.Optional;

/**
 * A service of this host.
 *
 * @param instance instance to register
 * @param check health check of the service; empty without one
 * @param description empty unless the service was registered through Consul's interface
 */
public record Offer(
    ServiceInstance instance, Optional<Check> check, Optional<Description> description) {
  /**
   * Checks the rules for new registrations.
   *
   * @throws dev.rollcall.client.RegistryException.InvalidRequest when the registry would refuse it
   */
  public Offer {
    instance.requireRegistrable();
  }

  /** Creates an offer without a description. */
  public Offer(ServiceInstance instance, Optional<Check> check) {
    this(instance, check, Optional.empty());
  }

  /** The key of an offer. Ignores the case of the service. */
  public record Key(String service, String id) {
    /** Converts the service to lower case, as the registry does. */
    public Key {
      service = service.toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the key of the offer. */
  public Key key() {
    return new Key(instance.service(), instance.id());
  }
}
