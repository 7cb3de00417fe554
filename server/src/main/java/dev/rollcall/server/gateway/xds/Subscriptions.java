package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import dev.rollcall.server.request.Refused;
import dev.rollcall.v1.ErrorReason;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one stream to resources of one type. Used only by the xds thread. */
abstract sealed class Subscriptions permits SotwSubscriptions, DeltaSubscriptions {
  /** The wildcard, which subscribes to all resources. */
  static final String ALL = "*";

  /** The size above which a response is split, so that it does not delay others. */
  static final int BYTES_AT_ONCE = 1 << 20;

  /** The maximum length of a name. Names of this registry are shorter. */
  private static final int NAME_CHARACTERS_MAX = 1_024;

  private static final int SHOWN_CHARACTERS = 40;
  private static final String NOTHING = Content.NONE.digest();

  final XdsStream stream;
  final ResourceType type;
  final Map<String, Subscription> byName = new LinkedHashMap<>();

  /** Subscriptions whose resources may have to be sent. */
  final Set<Subscription> due = new LinkedHashSet<>();

  /** Whether the client waits for a response, even one without resources. */
  boolean isResponseDue;

  private boolean hasRequested;
  private boolean isWildcard;
  private int answers;
  private int version;

  Subscriptions(XdsStream stream, ResourceType type) {
    this.stream = stream;
    this.type = type;
  }

  /** Handles a request for this type. */
  final void take(XdsRequest request) {
    boolean isFirst = !hasRequested;
    hasRequested = true;
    take(request, isFirst);
  }

  abstract void take(XdsRequest request, boolean isFirst);

  /** Returns the next response; null if there is nothing to send. */
  abstract @Nullable List<ByteString> next();

  /** Returns whether a request acknowledges the latest response, and not an earlier one. */
  final boolean isLast(String nonce) {
    return nonce.equals(Integer.toString(answers));
  }

  final String nextNonce() {
    answers++;
    return Integer.toString(answers);
  }

  /** Subscribes to all resources, or ends this subscription. */
  final void subscribeToAll(boolean isWanted) {
    if (isWanted == isWildcard) {
      return;
    }
    isWildcard = isWanted;
    isResponseDue |= isWanted;
    if (isWanted) {
      stream.subscribeToAll(this);
    } else {
      stream.unsubscribeFromAll(this);
      List.copyOf(byName.values()).stream().filter(each -> !each.isNamed).forEach(this::remove);
    }
  }

  final boolean isWildcard() {
    return isWildcard;
  }

  /** Updates the subscriptions of a client with the wildcard to these names of all resources. */
  final void updateAll(Set<String> names) {
    for (Subscription each : List.copyOf(byName.values())) {
      if (!each.isNamed && !names.contains(each.text)) {
        remove(each);
        if (!NOTHING.equals(each.sentDigest)) {
          removeAtClient(each);
        }
      }
    }
    for (String name : names) {
      if (!byName.containsKey(name)) {
        add(name, false).sentDigest = NOTHING;
      }
    }
  }

  /** Removes a resource that the client has through the wildcard. */
  abstract void removeAtClient(Subscription gone);

  final Subscription add(String name, boolean isNamed) {
    if (name.length() > NAME_CHARACTERS_MAX) {
      throw new Refused(
          ErrorReason.INVALID_NAME,
          "the name of a resource can have at most %d characters: %s…"
              .formatted(NAME_CHARACTERS_MAX, name.substring(0, SHOWN_CHARACTERS)));
    }
    var added = new Subscription(this, name);
    added.isNamed = isNamed;
    byName.put(name, added);
    markDue(added);
    stream.begin(added);
    return added;
  }

  final void remove(Subscription subscription) {
    byName.remove(subscription.text);
    due.remove(subscription);
    version++;
    stream.end(subscription);
  }

  final void markDue(Subscription subscription) {
    due.add(subscription);
    version++;
    stream.schedule();
  }

  /** Sends a resource although the client has got it before. */
  void sendAgain(Subscription subscription) {
    subscription.sentDigest = null;
    markDue(subscription);
  }

  /** Notes that the client has the current resource after the next response. */
  final void markSent(Subscription subscription) {
    if (subscription.isChanged() && subscription.exists()) {
      stream.order().sending(subscription);
    }
    due.remove(subscription);
    version++;
    subscription.markSent();
  }

  /** Returns a number that changes with the resources, and with those that the client has. */
  final int version() {
    return version;
  }
}
