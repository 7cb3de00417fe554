package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.core.Member;
import dev.rollcall.raft.core.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The information about a node that it sends to others during the first start of a cluster.
 * Everything that must survive a crash is durable before it is sent.
 *
 * @param nodeId id of the node
 * @param peerAddress host:port at which peers connect to the node, as configured
 * @param clientAddress host:port at which clients connect to the node
 * @param listed peer addresses of the configured members, including this node, in order; empty for
 *     a node that joins a cluster
 * @param agreed the initial members to which the node is bound, in order of id; empty before. Never
 *     changes once it is set
 * @param cluster the cluster of the node; empty until the node is initialised
 * @param waitsFor the cluster that the node is waiting to join; empty if the node is not waiting,
 *     or does not know the cluster yet
 * @param featureLevel the highest feature level that the node's software supports, or 0 if unknown
 */
public record Introduction(
    NodeId nodeId,
    String peerAddress,
    String clientAddress,
    List<String> listed,
    List<Member> agreed,
    Optional<ClusterIdentity> cluster,
    Optional<ClusterIdentity> waitsFor,
    int featureLevel) {
  public Introduction {
    listed = listed.stream().sorted().toList();
    agreed = agreed.stream().sorted().toList();
  }

  /** Creates an introduction without a cluster to join and without a feature level. */
  public Introduction(
      NodeId nodeId,
      String peerAddress,
      String clientAddress,
      List<String> listed,
      List<Member> agreed,
      Optional<ClusterIdentity> cluster) {
    this(nodeId, peerAddress, clientAddress, listed, agreed, cluster, Optional.empty(), 0);
  }

  /** Returns a copy with the cluster that the node is waiting to join. */
  Introduction withWaitsFor(Optional<ClusterIdentity> other) {
    return new Introduction(
        nodeId, peerAddress, clientAddress, listed, agreed, cluster, other, featureLevel);
  }

  /** Returns whether the node is waiting to join a cluster. */
  public boolean isWaiting() {
    return listed.isEmpty() && agreed.isEmpty() && cluster.isEmpty();
  }
}
