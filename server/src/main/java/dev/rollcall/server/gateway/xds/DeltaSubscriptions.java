package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a client that uses the delta variant of xDS: its requests contain the names
 * to subscribe to and to unsubscribe from, and responses contain only changes.
 */
final class DeltaSubscriptions extends Subscriptions {
  /** The versions that the client has from an earlier stream and that were not compared yet. */
  private final Map<String, Version> clientVersions = new HashMap<>();

  /** Names of resources to be removed at the client. */
  private final Set<String> removedNames = new LinkedHashSet<>();

  DeltaSubscriptions(XdsStream stream, ResourceType type) {
    super(stream, type);
  }

  @Override
  void take(XdsRequest request, boolean isFirst) {
    if (isFirst && !stream.order().repeats(type)) {
      request
          .versions()
          .forEach((name, version) ->
              Version.parse(version).ifPresent(known -> clientVersions.put(name, known)));
    }
    for (String name : request.names()) {
      if (!name.equals(ALL)) {
        Subscription wanted = byName.get(name);
        if (wanted == null) {
          wanted = add(name, true);
        } else {
          sendAgain(wanted); // a client that subscribes again no longer has the resource
        }
        wanted.isNamed = true;
      }
    }
    if (isWildcard() && request.names().contains(ALL)) {
      isResponseDue = true;
      byName.values().forEach(this::sendAgain);
      stream.countNames(byName.size());
    } else if (type.isWhole
        && (request.names().contains(ALL) || (isFirst && request.names().isEmpty()))) {
      subscribeToAll(true);
    }
    for (String name : request.unwanted()) {
      Subscription known = byName.get(name);
      if (known != null && isWildcard()) {
        known.isNamed = false;
        sendAgain(known); // the client has dropped it, but the wildcard includes it
      } else if (known != null) {
        remove(known);
      }
    }
    if (request.unwanted().contains(ALL)) {
      subscribeToAll(false);
    } else if (!request.unwanted().isEmpty()) {
      stream.updateAll(this);
    }
  }

  @Override
  void sendAgain(Subscription subscription) {
    clientVersions.remove(subscription.text);
    super.sendAgain(subscription);
  }

  @Override
  void removeAtClient(Subscription subscription) {
    removedNames.add(subscription.text);
  }

  @Override
  @Nullable List<ByteString> next() {
    var slices = new ArrayList<ByteString>();
    var answer = DeltaDiscoveryResponse.newBuilder();
    int bytes = 0;
    for (Subscription each : List.copyOf(due)) {
      Content content = each.current().content();
      if (bytes > 0 && bytes + content.size() > BYTES_AT_ONCE) {
        break;
      }
      removedNames.remove(each.text);
      Version known = clientVersions.remove(each.text);
      if (known != null) {
        each.sentDigest = known.content();
      }
      if (stream.order().delays(each)) {
        continue;
      }
      if (each.isChanged() && each.exists()) {
        slices.add(each.current().deltaPrefix());
        slices.add(content.bytes());
        bytes += content.size();
      } else if (each.isChanged()) {
        answer.addRemovedResources(each.text);
      }
      markSent(each);
    }
    if (due.isEmpty()) {
      removedNames.addAll(clientVersions.keySet()); // these resources no longer exist
      clientVersions.clear();
    }
    answer.addAllRemovedResources(removedNames);
    removedNames.clear();
    if (slices.isEmpty() && answer.getRemovedResourcesCount() == 0 && !isResponseDue) {
      return null;
    }
    isResponseDue = false;
    slices.addFirst(
        answer
            .setTypeUrl(type.url)
            .setSystemVersionInfo(stream.version().toString())
            .setNonce(nextNonce())
            .setControlPlane(stream.node())
            .build()
            .toByteString());
    return slices;
  }
}
