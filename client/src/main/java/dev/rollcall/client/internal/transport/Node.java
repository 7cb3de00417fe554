package dev.rollcall.client.internal.transport;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node as the client knows it: its address, connections and recent failures. */
public final class Node {
  /** The tier of a node that no directory lists. */
  static final int TIER_UNKNOWN = Integer.MAX_VALUE;

  /** The sources of a node's address. */
  enum Source {
    /** The configuration contains the node. */
    CONFIGURATION,
    /** The configured directory lists the node. */
    DIRECTORY,
    /** The cluster lists the node as a member. */
    CLUSTER
  }

  private final String address;

  /**
   * The sources that currently contain this node; empty for a node that only a direct call, such as
   * a status request, has named.
   */
  final Set<Source> sources = EnumSet.noneOf(Source.class);

  int tier = TIER_UNKNOWN;
  @Nullable ManagedChannel sharedChannel;
  @Nullable ManagedChannel keepaliveChannel;
  boolean hasFailed;
  long failedAtNanos;

  /** The cluster that the node last reported, if it is not the client's; otherwise empty. */
  ByteString otherCluster = ByteString.EMPTY;

  long otherClusterSinceNanos;
  private boolean hasResponded;
  private long lastMessageAtNanos;

  Node(String address) {
    this.address = address;
  }

  /** Records that a message arrived from the node. */
  void messageReceived(long nowNanos) {
    hasResponded = true;
    lastMessageAtNanos = nowNanos;
  }

  /**
   * Returns the time of the last message from the node, or the given time if there was none since
   * then.
   */
  long lastMessageSince(long momentNanos) {
    return hasResponded && lastMessageAtNanos - momentNanos > 0 ? lastMessageAtNanos : momentNanos;
  }

  boolean isOfAnotherCluster() {
    return !otherCluster.isEmpty();
  }

  /**
   * Returns whether the node is in the configuration or the directory, or has responded to this
   * client. The client may be unable to reach an address that only the cluster has reported.
   */
  boolean isEndpoint() {
    return hasResponded
        || sources.contains(Source.CONFIGURATION)
        || sources.contains(Source.DIRECTORY);
  }

  /** The host:port of the node. */
  public String address() {
    return address;
  }

  @Override
  public String toString() {
    return address;
  }
}
