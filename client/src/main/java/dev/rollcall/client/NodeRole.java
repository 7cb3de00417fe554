package dev.rollcall.client;

/** The role of a node within the cluster. */
public enum NodeRole {
  /** The node follows a leader, or waits for one. */
  FOLLOWER,
  /** The node checks whether it could win an election (pre-vote). */
  PRE_CANDIDATE,
  /** The node requests votes. */
  CANDIDATE,
  /** The node is the leader. */
  LEADER,
  /** The node receives the log, but does not vote. */
  LEARNER,
  /** A role that only newer servers know. */
  UNKNOWN
}
