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
import java.util.concurrent.TimeUnit;

/**
 * Loads the classes of Envoy's messages before they are needed. There are some 800, for which the
 * first client would wait for seconds on a busy host.
 */
final class WarmUp {
  /** A node that starts needs its CPU for the log, the election and reconnecting clients. */
  private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private WarmUp() {}

  /** Loads the classes later, unless a client has come first. Thread-safe. */
  static void schedule(XdsPump pump) {
    Runnable task =
        () -> {
          if (pump.messagesSent() == 0) {
            encodeEachKind();
          }
        };
    pump.run(() -> pump.runAt(pump.now() + DELAY_NANOS, task));
  }

  private static void encodeEachKind() {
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
    var tls = new InstanceTls("ca.pem", "", "", name.text());
    List<Message> messages =
        List.of(
            request.build(),
            DiscoveryRequest.newBuilder().build(),
            Clusters.of(name, service, new ClientProfile(true, Locality.UNKNOWN, tls)),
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
