package dev.rollcall.server.gateway.xds;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One resource name that a client subscribes to. Used only by the xds thread. */
final class Subscription {
  final Subscriptions list;
  final String text;

  /** The parsed name; empty if it is not the name of a service. */
  final Optional<ResourceName> name;

  /** Whether the client subscribed to this name, and not only to all resources. */
  boolean isNamed;

  @Nullable WatchedService service;

  /** The current resource. */
  private Resource current = Resource.NONE;

  /**
   * The digest of the content that the client has; empty when it has none, null when it waits for a
   * first response.
   */
  @Nullable String sentDigest;

  /** The wait of the current resource for others; null if it has not waited. */
  @Nullable Delay delay;

  private List<String> sentClusters = List.of();

  Subscription(Subscriptions list, String text) {
    this.list = list;
    this.text = text;
    name = ResourceName.parse(text);
  }

  Resource current() {
    return current;
  }

  /** Sets the latest resource. Its content may be the same as before, at a later revision. */
  void update(Resource latest) {
    boolean isOther = !latest.content().digest().equals(current.content().digest());
    current = latest;
    if (isOther) {
      list.markDue(this);
    }
  }

  /** Returns whether the resource exists and the client may see it. */
  boolean exists() {
    return !current.content().digest().isEmpty();
  }

  /** Returns whether the resource has to be sent. */
  boolean isChanged() {
    return !current.content().digest().equals(sentDigest);
  }

  /** Returns the clusters that the resource which the client has leads to. */
  List<String> sentClusters() {
    return sentClusters;
  }

  /** Notes that the client has the current resource. */
  void markSent() {
    sentDigest = current.content().digest();
    sentClusters = current.clusters();
    delay = null;
  }
}
