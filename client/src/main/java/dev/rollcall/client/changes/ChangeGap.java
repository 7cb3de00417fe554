package dev.rollcall.client.changes;

/**
 * Reports that a feed cannot continue from its position, because some changes are no longer
 * available. Read the current state instead, with a lookup, a range of keys or a cache.
 *
 * @param kind the reason for the gap
 * @param wantedRevision the revision that the feed needed next
 * @param resumeRevision the first revision from which a feed can continue; changes before it are
 *     lost
 * @param registryRevision revision of the node that reported the gap. To miss no change, make a
 *     lookup with this minimum revision, and continue the feed after the revision that the lookup
 *     returns
 * @param historyId id of the history to which {@code resumeRevision} and {@code registryRevision}
 *     belong, in hexadecimal digits
 */
public record ChangeGap(
    Kind kind, long wantedRevision, long resumeRevision, long registryRevision, String historyId) {
  /** The kinds of gaps. */
  public enum Kind {
    /** The change log no longer contains the revision. */
    COMPACTED,
    /**
     * The registry was restored from a backup: revisions of the old history are no longer valid.
     */
    HISTORY_CHANGED
  }
}
