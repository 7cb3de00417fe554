package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.log.LogIdentity;
import dev.rollcall.raft.log.SegmentedLog;

/**
 * The result of {@link Bootstrap}: a node that is ready to run.
 *
 * @param identity ids of the node, its cluster and its history
 * @param log the open log; the caller must close it
 * @param hasJustJoined whether the node has just joined a running cluster and has no data yet
 * @param foundingLevel the highest feature level that all initial members supported when this node
 *     bound itself to them, and that it still supports; 0 if unknown, or if the node joined later
 */
public record InitialisedNode(
    LogIdentity identity, SegmentedLog log, boolean hasJustJoined, int foundingLevel) {}
