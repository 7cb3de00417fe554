package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a client that uses the state-of-the-world variant of xDS: each request
 * contains the names of all its resources, and each response contains complete lists.
 */
final class SotwSubscriptions extends Subscriptions {
  /**
   * Whether the client has named a resource: from then on, a request without names subscribes to
   * none.
   */
  private boolean hasNamed;

  SotwSubscriptions(XdsStream stream, ResourceType type) {
    super(stream, type);
  }

  /**
   * Handles a request. Requests that the client sent before it read the last response are handled,
   * too, since each one names all resources.
   */
  @Override
  void take(XdsRequest request, boolean isFirst) {
    var wanted = new HashSet<>(request.names());
    boolean isWildcard = wanted.remove(ALL) || (request.names().isEmpty() && !hasNamed);
    hasNamed |= !request.names().isEmpty();
    boolean isLess = false;
    for (Subscription each : List.copyOf(byName.values())) {
      isLess |= each.isNamed && !wanted.contains(each.text);
      each.isNamed = wanted.contains(each.text);
      if (!each.isNamed && !isWildcard) {
        remove(each);
      }
    }
    for (String name : request.names()) {
      if (wanted.contains(name) && !byName.containsKey(name)) {
        add(name, true);
      }
    }
    if (type.isWhole) {
      isResponseDue |= isFirst;
      subscribeToAll(isWildcard);
      if (isLess) {
        stream.updateAll(this);
      }
    }
  }

  @Override
  void removeAtClient(Subscription gone) {
    isResponseDue = true;
  }

  @Override
  @Nullable List<ByteString> next() {
    boolean isNeeded = isResponseDue;
    var ready = due.stream().filter(each -> !stream.order().delays(each)).toList();
    for (Subscription each : ready) {
      // A resource that no longer exists matters only in a whole list: the new list is sent without
      // it.
      isNeeded |= each.isChanged() && (each.exists() || type.isWhole);
    }
    if (!isNeeded) {
      for (Subscription each : ready) {
        due.remove(each);
        each.delay = null;
      }
      return null;
    }
    isResponseDue = false;
    var slices = new ArrayList<ByteString>();
    slices.add(
        DiscoveryResponse.newBuilder()
            .setTypeUrl(type.url)
            .setVersionInfo(stream.version().toString())
            .setNonce(nextNonce())
            .setControlPlane(stream.node())
            .build()
            .toByteString());
    int bytes = 0;
    for (Subscription each : type.isWhole ? List.copyOf(byName.values()) : ready) {
      boolean isSent = each.exists() && (type.isWhole || each.isChanged());
      Content content = each.current().content();
      if (isSent && !type.isWhole && bytes > 0 && bytes + content.size() > BYTES_AT_ONCE) {
        return slices;
      }
      if (isSent) {
        slices.add(each.current().sotwPrefix());
        slices.add(content.bytes());
        bytes += content.size();
      }
      markSent(each);
    }
    return slices;
  }
}
