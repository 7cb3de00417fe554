package dev.rollcall.dns;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The services and hosts that a name server publishes. Thread-safe.
 *
 * <p>Methods throw {@link IllegalStateException} if the data is temporarily unavailable; the client
 * then gets SERVFAIL and may retry.
 */
public interface Directory {
  /** The service whose instances are the nodes of the registry, as Consul's servers are. */
  String REGISTRY_SERVICE = "consul";

  /**
   * Returns all instances of a service, whatever their state; empty if the service is unknown.
   *
   * @param namespace empty for the default namespace
   * @param name of the service, in upper or lower case
   * @param needsNodes whether the response uses {@link Instance#node}, which takes time to find
   */
  Optional<List<Instance>> service(String namespace, String name, boolean needsNodes);

  /** Returns the result of the prepared query with this name or id; empty if there is none. */
  Optional<QueryResult> query(String name);

  /** Returns the host with this name, in upper or lower case. */
  Optional<Host> host(String name);

  /** Returns the host of this name server, for NS records. */
  Host self();

  /** Returns the names that belong to an address, for reverse lookups. */
  Names namesAt(InetAddress address);

  /** Describes the client with this address. */
  Client client(InetAddress address);

  /**
   * An instance of a service.
   *
   * @param host an address or a host name
   * @param weight share of the calls, relative to other instances; DNS responses omit instances of
   *     weight 0
   * @param zone availability zone; DNS responses list instances in the client's zone first
   * @param isUp whether clients may use the instance; otherwise DNS responses omit it
   * @param node name of its {@link Host}, if the instance has no address of its own; else empty
   */
  record Instance(
      String host,
      int port,
      int weight,
      String zone,
      List<String> tags,
      boolean isUp,
      String node) {
    /** Copies the tags. */
    public Instance {
      tags = List.copyOf(tags);
    }

    /** Creates an instance with an address of its own. */
    public Instance(
        String host, int port, int weight, String zone, List<String> tags, boolean isUp) {
      this(host, port, weight, zone, tags, isUp, "");
    }

    /** Returns a node of the registry as an instance of {@link #REGISTRY_SERVICE}. */
    public static Instance ofRegistry(String host, int httpPort) {
      return new Instance(host, httpPort, 1, "", List.of(), true);
    }

    /** Returns a copy with the name of its host. */
    public Instance withNode(String name) {
      return new Instance(host, port, weight, zone, tags, isUp, name);
    }
  }

  /**
   * The instances that a prepared query selects.
   *
   * @param ttlSeconds how long clients may cache them
   */
  record QueryResult(List<Instance> instances, long ttlSeconds) {}

  /**
   * A host, which Consul calls a node.
   *
   * @param address an address or a host name
   */
  record Host(String name, String address, Map<String, String> metadata) {}

  /**
   * The names that belong to an address.
   *
   * @param host the name of the host with this address
   * @param consulServices services that were registered through Consul's interface
   * @param otherServices all other services
   */
  record Names(Optional<String> host, List<String> consulServices, List<String> otherServices) {
    /** The names of an unknown address. */
    public static final Names NONE = new Names(Optional.empty(), List.of(), List.of());
  }

  /**
   * A client of the name server.
   *
   * @param id selects the instances of a truncated response; it should differ between hosts
   * @param zone its availability zone, not a DNS zone; empty if it is unknown
   */
  record Client(String id, String zone) {}
}
