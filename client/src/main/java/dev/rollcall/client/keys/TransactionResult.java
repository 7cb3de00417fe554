package dev.rollcall.client.keys;

import java.util.List;
import java.util.Optional;

/**
 * The outcome of a transaction.
 *
 * @param succeeded whether all conditions were true
 * @param revision revision of the transaction; when it changed nothing, the revision of the
 *     registry's last change
 * @param results one for each executed operation, in order
 */
public record TransactionResult(boolean succeeded, long revision, List<Result> results) {
  /** Copies the list. */
  public TransactionResult {
    results = List.copyOf(results);
  }

  /**
   * The outcome of one operation.
   *
   * @param entries for get and range: the keys that were found, in order
   * @param hasMore for range: whether there are more keys than its limit
   * @param deleted for delete: number of deleted keys
   * @param put for put: the key after the change, with an empty value
   */
  public record Result(
      List<KeyEntry> entries, boolean hasMore, int deleted, Optional<KeyEntry> put) {
    /** Copies the list. */
    public Result {
      entries = List.copyOf(entries);
    }
  }
}
