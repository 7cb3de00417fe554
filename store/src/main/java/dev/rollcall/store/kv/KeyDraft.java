package dev.rollcall.store.kv;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the effects of one command on the keys of a namespace. Each operation sees the effects
 * of the earlier ones. The table changes only when the {@link #edits} are executed. Used by one
 * thread at a time.
 */
public final class KeyDraft {
  private final String foldedNamespace;
  private final long revision;
  private final boolean putOfSameValueCreatesRevision;
  private final KeyLimits limits;
  private final List<KeyEdit> edits = new ArrayList<>();
  private KeyTree tree;
  private int keysDeleted;
  private long bytesDeleted;
  private long bytesReplaced;
  private long bytesRead;

  KeyDraft(
      KeyTree tree,
      String foldedNamespace,
      long revision,
      boolean putOfSameValueCreatesRevision,
      KeyLimits limits) {
    this.limits = limits;
    this.tree = tree;
    this.foldedNamespace = foldedNamespace;
    this.revision = revision;
    this.putOfSameValueCreatesRevision = putOfSameValueCreatesRevision;
  }

  /** Returns whether all comparisons are true. */
  public boolean areTrue(List<Compare> compares) {
    return compares.stream()
        .allMatch(compare -> compare.holds(tree.find(foldedNamespace, compare.key())));
  }

  /**
   * Executes operations on the draft, until {@link #exceedsLimits} returns true; returns their
   * results.
   */
  public List<KeyResult> run(List<KeyOperation> operations) {
    var results = new ArrayList<KeyResult>(operations.size());
    for (var operation : operations) {
      results.add(run(operation));
      if (exceedsLimits()) {
        break;
      }
    }
    return results;
  }

  /**
   * Sets a key, and returns it. If the key already has this value and lease, it stays unchanged,
   * unless such a put creates a revision.
   */
  public KeyEntry put(String key, ByteString value, long leaseId) {
    var previous = tree.find(foldedNamespace, key);
    if (previous != null
        && !putOfSameValueCreatesRevision
        && previous.leaseId() == leaseId
        && previous.value().equals(value)) {
      return previous;
    }
    var entry =
        previous == null
            ? new KeyEntry(foldedNamespace, key, value, revision, revision, 1, leaseId)
            : new KeyEntry(
                foldedNamespace,
                key,
                value,
                previous.createRevision(),
                revision,
                previous.version() + 1,
                leaseId);
    bytesReplaced += previous == null ? 0 : previous.bytes();
    tree = tree.with(entry);
    edits.add(new KeyEdit.Put(entry, Optional.ofNullable(previous)));
    return entry;
  }

  /**
   * Deletes a key, or all keys with a prefix; returns their number. Stops when a limit is exceeded.
   */
  public int delete(String key, boolean isPrefix) {
    var found = isPrefix ? page(key, limits.keys() + 1).entries() : find(key);
    for (var entry : found) {
      keysDeleted++;
      bytesDeleted += entry.bytes();
      if (exceedsLimits()) {
        break;
      }
      tree = tree.without(foldedNamespace, entry.key());
      edits.add(new KeyEdit.Delete(entry));
    }
    return found.size();
  }

  /** Returns whether the command exceeds a limit, and must be refused. */
  public boolean exceedsLimits() {
    return keysDeleted > limits.keys()
        || bytesDeleted > limits.bytes()
        || bytesRead > limits.readBytes();
  }

  /**
   * Returns whether the replaced values are too large for one row of the change log. Nodes check
   * this before a command enters the log. Below feature level 6 it is not checked when the command
   * is applied, since older versions do not check it, and all members must reach the same state.
   */
  public boolean exceedsReplacementLimit() {
    return bytesReplaced > limits.bytes();
  }

  /** The edits to execute, in order. */
  public List<KeyEdit> edits() {
    return edits;
  }

  private KeyResult run(KeyOperation operation) {
    return switch (operation) {
      case KeyOperation.Get(var key) -> read(find(key), false);
      case KeyOperation.Range(var prefix, int limit) -> {
        var page = page(prefix, limit);
        yield read(page.entries(), page.hasMore());
      }
      case KeyOperation.Put(var key, var value, long leaseId) ->
          new KeyResult.Put(put(key, value, leaseId).withoutValue());
      case KeyOperation.Delete(var key, boolean isPrefix) ->
          new KeyResult.Deleted(delete(key, isPrefix));
    };
  }

  private KeyResult read(List<KeyEntry> entries, boolean hasMore) {
    for (var entry : entries) {
      bytesRead += KeyLimits.bytesToRead(entry);
    }
    return new KeyResult.Found(entries, hasMore);
  }

  private List<KeyEntry> find(String key) {
    var entry = tree.find(foldedNamespace, key);
    return entry == null ? List.of() : List.of(entry);
  }

  private KeyPage page(String prefix, int limit) {
    return new KeyView(tree, revision).keys(foldedNamespace, prefix, Optional.empty(), limit);
  }
}
