package dev.rollcall.client;

import java.time.Duration;
import java.util.Optional;

/**
 * The state of one node. Applied index, revision and digest are consistent with each other. Ids and
 * the digest are hexadecimal digits.
 *
 * @param clusterId id of the cluster
 * @param historyId id of the history of revisions
 * @param nodeId id of the node
 * @param role role of the node
 * @param term its Raft term
 * @param leaderId id of the current leader, as far as the node knows; empty when there is none
 * @param revision revision of the registry
 * @param commitIndex highest log index known to be committed
 * @param appliedIndex highest log index applied to the registry
 * @param lastIndex index of the last entry in its log
 * @param stateDigest equal on all nodes at the same applied index
 * @param instances number of registered instances
 * @param leases number of leases
 * @param lag time since the last message from a leader; 0 on the leader, {@link Long#MAX_VALUE} ms
 *     when there was none since the node started
 * @param version version of the node's software
 * @param featureLevel feature level of the cluster, as far as the node knows
 * @param featureLevelSupported highest feature level that its software supports
 * @param clockAhead how far the node's wall clock is ahead of the clocks of a majority of the
 *     members; negative when behind
 * @param health health of the node; absent from nodes of version 0.2.0 and before
 */
public record NodeStatus(
    String clusterId,
    String historyId,
    String nodeId,
    NodeRole role,
    long term,
    String leaderId,
    long revision,
    long commitIndex,
    long appliedIndex,
    long lastIndex,
    String stateDigest,
    long instances,
    long leases,
    Duration lag,
    String version,
    int featureLevel,
    int featureLevelSupported,
    Duration clockAhead,
    Optional<NodeHealth> health) {
  /** Creates a status without health. */
  public NodeStatus(
      String clusterId,
      String historyId,
      String nodeId,
      NodeRole role,
      long term,
      String leaderId,
      long revision,
      long commitIndex,
      long appliedIndex,
      long lastIndex,
      String stateDigest,
      long instances,
      long leases,
      Duration lag,
      String version,
      int featureLevel,
      int featureLevelSupported,
      Duration clockAhead) {
    this(
        clusterId,
        historyId,
        nodeId,
        role,
        term,
        leaderId,
        revision,
        commitIndex,
        appliedIndex,
        lastIndex,
        stateDigest,
        instances,
        leases,
        lag,
        version,
        featureLevel,
        featureLevelSupported,
        clockAhead,
        Optional.empty());
  }

  /** Creates a status without health and clock difference. */
  public NodeStatus(
      String clusterId,
      String historyId,
      String nodeId,
      NodeRole role,
      long term,
      String leaderId,
      long revision,
      long commitIndex,
      long appliedIndex,
      long lastIndex,
      String stateDigest,
      long instances,
      long leases,
      Duration lag,
      String version,
      int featureLevel,
      int featureLevelSupported) {
    this(
        clusterId,
        historyId,
        nodeId,
        role,
        term,
        leaderId,
        revision,
        commitIndex,
        appliedIndex,
        lastIndex,
        stateDigest,
        instances,
        leases,
        lag,
        version,
        featureLevel,
        featureLevelSupported,
        Duration.ZERO);
  }

  /**
   * Returns whether the node is the leader, or has received a message from a leader since it
   * started.
   */
  public boolean hasHeardLeader() {
    return lag.toMillis() != Long.MAX_VALUE;
  }
}
