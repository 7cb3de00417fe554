package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.ServiceSnapshot;
import io.envoyproxy.envoy.config.endpoint.v3.ClusterLoadAssignment;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryResponse;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryResponse;
import java.util.List;

/**
 * Loads the classes of Envoy's messages while the node starts. There are some 800, for which the
 * first client would wait for seconds on a busy host.
 */
final class WarmUp {
  private WarmUp() {}

  /** Encodes one message of each kind. */
  static void run() {
    ResourceName name = ResourceName.parse("orders").orElseThrow();
    var service = new ServiceState(ServiceSnapshot.empty(name.service()));
    var request = DeltaDiscoveryRequest.newBuilder().putInitialResourceVersions(name.text(), "");
    request.getNodeBuilder().getLocalityBuilder();
    var endpoints = ClusterLoadAssignment.newBuilder();
    endpoints
        .addEndpointsBuilder()
        .addLbEndpointsBuilder()
        .getEndpointBuilder()
        .getAddressBuilder()
        .getSocketAddressBuilder();
    List<Message> messages =
        List.of(
            request.build(),
            DiscoveryRequest.newBuilder().build(),
            Clusters.of(name, service, new ClientProfile(true, Locality.UNKNOWN, InstanceTls.NONE)),
            endpoints.build(),
            Routing.listener(name, service),
            Routing.routes(name, service),
            DeltaDiscoveryResponse.newBuilder().build(),
            DiscoveryResponse.newBuilder().build());
    var version = Version.of(0, ByteString.EMPTY);
    for (Message each : messages) {
      var unused =
          Resource.of(ResourceType.CLUSTER, name, version, ByteString.EMPTY, Content.of(each));
    }
  }
}
