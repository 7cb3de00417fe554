package dev.rollcall.raft.core;

/**
 * Drops the beginning of the log once the state machine has made it durable. Keeps entries that are
 * uncommitted or not yet durable on this node, and the end of the log as set in {@link
 * RaftConfig.Compaction}. A leader also keeps the entries that reachable peers still need, up to a
 * limit.
 */
final class Compaction {
  private final RaftConfig.Compaction config;
  private final RaftLog log;
  private final Durability durability;
  private final ConfigurationHistory configurations;
  private final Outbox out;

  Compaction(
      RaftConfig.Compaction config,
      RaftLog log,
      Durability durability,
      ConfigurationHistory configurations,
      Outbox out) {
    this.config = config;
    this.log = log;
    this.durability = durability;
    this.configurations = configurations;
    this.out = out;
  }

  /**
   * Drops the entries that are no longer needed; returns whether any were dropped.
   *
   * @param compactable index up to which the state machine is durable
   * @param neededFrom on a leader, the first index that a reachable peer still needs; {@link
   *     Long#MAX_VALUE} if there is none
   */
  boolean run(long compactable, long neededFrom) {
    long firstToKeep =
        Math.max(
            log.lastIndex() + 1 - config.keptEntries(),
            log.firstIndexOfLast(config.keptBytesMax()));
    long firstForPeers = Math.max(neededFrom, log.firstIndexOfLast(config.pinnedBytesMax()));
    long firstUnsafe =
        Math.min(compactable, Math.min(log.commitIndex(), durability.durableIndex())) + 1;
    long first = Math.min(firstUnsafe, Math.min(firstToKeep, firstForPeers));
    if (first <= log.lastDropped().index() + 1) {
      return false;
    }
    log.dropBefore(first);
    configurations.dropBefore(first);
    out.compactTo(first);
    return true;
  }
}
