package dev.rollcall.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A page of past changes.
 *
 * @param revisions in the requested order
 * @param nextPageToken token for the next page; absent on the last page
 * @param oldestRevision the oldest revision in the change log; 1 means that no change was compacted
 * @param oldestTime time of that revision; empty while the change log is empty
 */
public record HistoryPage(
    List<PastRevision> revisions,
    Optional<String> nextPageToken,
    long oldestRevision,
    Optional<Instant> oldestTime) {
  /** Copies the list. */
  public HistoryPage {
    revisions = List.copyOf(revisions);
  }
}
