package dev.rollcall.dns;

import java.util.Optional;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;

/** The domains of the name server. */
enum Domain {
  /** Rollcall's own domain. */
  ROLLCALL("rollcall.", ""),
  /** The domain of Consul's clients. Where Consul responds differently, its responses apply. */
  CONSUL("consul.", "." + QueriedName.DATACENTER);

  @SuppressWarnings("ImmutableEnumChecker") // a Name has no method that changes it
  private final Name apex;

  private final String datacenter;

  Domain(String apex, String datacenter) {
    this.apex = Name.fromConstantString(apex);
    this.datacenter = datacenter;
  }

  /** Returns the domain that contains a name. */
  static Optional<Domain> of(Name name) {
    for (Domain domain : values()) {
      if (name.subdomain(domain.apex)) {
        return Optional.of(domain);
      }
    }
    return Optional.empty();
  }

  Name apex() {
    return apex;
  }

  /** Returns the name of a host; empty if it is not valid in DNS. */
  Optional<Name> ofHost(String host) {
    return name(host + ".node" + datacenter, apex);
  }

  /** Returns the name of a service; empty if it is not valid in DNS. */
  Optional<Name> ofService(String service) {
    return name(service + ".service" + datacenter, apex);
  }

  /** Returns a name below an origin; empty if it is not valid in DNS. */
  static Optional<Name> name(String text, Name origin) {
    try {
      return Optional.of(Name.fromString(text, origin));
    } catch (TextParseException e) {
      return Optional.empty();
    }
  }
}
