package dev.rollcall.store;

import dev.rollcall.store.command.Features;

/**
 * The index of the last applied entry, and the counters of the registry, which only increase. Used
 * only by the apply thread.
 */
final class Counters {
  long lastApplied;
  long revision;

  /** Lowest revision in the change log; one more than the last when it is empty. */
  long compactRevision = 1;

  long lastLeaseId;
  long lastSessionId;

  /** The feature level of the cluster. */
  int featureLevel = Features.FIRST_LEVEL;

  /** See {@link StoreStatus#foundingLevel}. */
  int foundingLevel;

  /** The highest revision of the compactions that clients have announced. */
  long announcedCompaction;

  /** Highest wall clock seen in an entry. */
  long wallMillis;

  /** The caller of the current command; empty when unknown. */
  String caller = "";

  /** The digest of all applied entries. */
  Digest digest = Digest.NONE;
}
