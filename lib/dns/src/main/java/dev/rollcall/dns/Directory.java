package dev.rollcall.dns;

import java.util.List;
import java.util.Optional;

/**
 * The services that a name server publishes. Thread-safe.
 *
 * <p>Methods throw {@link IllegalStateException} if the data is temporarily unavailable; the client
 * then gets SERVFAIL and may retry.
 */
public interface Directory {
  /**
   * Returns all instances of a service, whatever their state; empty if the service is unknown.
   *
   * @param namespace empty for the default namespace
   * @param name of the service, in upper or lower case
   */
  Optional<List<Instance>> service(String namespace, String name);

  /**
   * Returns the services that have an instance at this address, as DNS names without the domain,
   * such as {@code orders.service}.
   *
   * @param address IPv4 or IPv6, as text
   */
  List<String> servicesAt(String address);

  /**
   * Returns the availability zone of a host, not a DNS zone; empty if it is unknown.
   *
   * @param address IPv4 or IPv6, as text
   */
  String zoneOf(String address);

  /**
   * An instance of a service.
   *
   * @param host an address or a host name
   * @param weight share of the calls, relative to other instances; DNS responses omit instances of
   *     weight 0
   * @param zone availability zone; DNS responses list instances in the client's zone first
   * @param isUp whether clients may use the instance; otherwise DNS responses omit it
   */
  record Instance(String host, int port, int weight, String zone, List<String> tags, boolean isUp) {
    /** Copies the tags. */
    public Instance {
      tags = List.copyOf(tags);
    }
  }
}
