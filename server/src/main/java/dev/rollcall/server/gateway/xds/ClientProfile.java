package dev.rollcall.server.gateway.xds;

import dev.rollcall.store.instance.Locality;
import io.envoyproxy.envoy.config.core.v3.Node;

/**
 * The properties of a client on which its resources depend.
 *
 * @param isEnvoy whether the client is Envoy. Other clients get only what gRPC accepts
 */
record ClientProfile(boolean isEnvoy, Locality place, InstanceTls tls) {
  static final ClientProfile UNKNOWN = new ClientProfile(false, Locality.UNKNOWN, InstanceTls.NONE);

  /**
   * Reads the description that a client sends.
   *
   * @throws dev.rollcall.server.request.Refused if its settings are invalid
   */
  static ClientProfile of(Node node) {
    var locality = node.getLocality();
    boolean isEnvoy = node.getUserAgentName().equals("envoy");
    return new ClientProfile(
        isEnvoy,
        new Locality(locality.getRegion(), locality.getZone(), locality.getSubZone()),
        isEnvoy ? InstanceTls.of(node.getMetadata()) : InstanceTls.NONE);
  }

  /** Returns the part that matters to one type, so that as many clients as possible are equal. */
  ClientProfile relevantTo(ResourceType type, ServiceState service) {
    return switch (type) {
      case CLUSTER -> new ClientProfile(isEnvoy, Locality.UNKNOWN, tls);
      case ENDPOINTS -> new ClientProfile(isEnvoy, service.place(place), InstanceTls.NONE);
      case LISTENER, ROUTES -> UNKNOWN;
    };
  }
}
