package dev.rollcall.server.gateway.xds;

import io.envoyproxy.envoy.config.core.v3.Node;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request of a client, of either variant of xDS: state of the world, or delta.
 *
 * @param type the type URL; may be empty on a stream for one type
 * @param node the description of the client, which its first request contains
 * @param names the resources to subscribe to: all of them, or in the delta variant the additional
 *     ones
 * @param unwanted the resources to unsubscribe from, in the delta variant
 * @param versions the versions that the client has from an earlier stream, by resource name; that
 *     of a whole list has the name ""
 * @param nonce the nonce of the response that the request acknowledges or rejects; empty if there
 *     is none
 * @param rejection why the client rejects that response
 */
record XdsRequest(
    String type,
    Optional<Node> node,
    Collection<String> names,
    Collection<String> unwanted,
    Map<String, String> versions,
    String nonce,
    Optional<String> rejection) {
  /** Returns whether the client has resources from an earlier stream. */
  boolean hasVersions() {
    return versions.values().stream().anyMatch(version -> !version.isEmpty());
  }

  static XdsRequest of(DiscoveryRequest request) {
    return new XdsRequest(
        request.getTypeUrl(),
        request.hasNode() ? Optional.of(request.getNode()) : Optional.empty(),
        request.getResourceNamesList(),
        List.of(),
        Map.of("", request.getVersionInfo()),
        request.getResponseNonce(),
        request.hasErrorDetail()
            ? Optional.of(request.getErrorDetail().getMessage())
            : Optional.empty());
  }

  static XdsRequest of(DeltaDiscoveryRequest request) {
    return new XdsRequest(
        request.getTypeUrl(),
        request.hasNode() ? Optional.of(request.getNode()) : Optional.empty(),
        request.getResourceNamesSubscribeList(),
        request.getResourceNamesUnsubscribeList(),
        request.getInitialResourceVersionsMap(),
        request.getResponseNonce(),
        request.hasErrorDetail()
            ? Optional.of(request.getErrorDetail().getMessage())
            : Optional.empty());
  }
}
