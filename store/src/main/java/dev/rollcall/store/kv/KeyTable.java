package dev.rollcall.store.kv;

import dev.rollcall.store.base.NamespaceCounts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All keys, in memory. The apply thread changes the table, and can read its own changes
 * immediately. Other threads read all keys as of one revision, that of the last call of {@link
 * #publish}.
 */
public final class KeyTable {
  private final NamespaceCounts keyCounts = new NamespaceCounts();
  private KeyTree tree = KeyTree.EMPTY;
  private volatile KeyView published = new KeyView(KeyTree.EMPTY, 0);

  /** All published keys. Thread-safe. */
  public KeyView view() {
    return published;
  }

  /** The published key. Thread-safe. */
  public Optional<KeyEntry> key(String foldedNamespace, String key) {
    return published.key(foldedNamespace, key);
  }

  /**
   * The published keys with a prefix, in order. Thread-safe.
   *
   * @param after only keys after this one
   * @param limit maximum number of keys
   */
  public KeyPage keys(String foldedNamespace, String prefix, Optional<String> after, int limit) {
    return published.keys(foldedNamespace, prefix, after, limit);
  }

  /**
   * The key, including unpublished changes; null if it does not exist. Called only by the apply
   * thread.
   */
  public @Nullable KeyEntry live(String foldedNamespace, String key) {
    return tree.find(foldedNamespace, key);
  }

  /**
   * All keys, including unpublished changes. Called only by the apply thread.
   *
   * @param revision revision that the view reports
   */
  public KeyView unpublished(long revision) {
    return new KeyView(tree, revision);
  }

  /** The number of keys, including unpublished changes. Called only by the apply thread. */
  public int size() {
    return tree.size();
  }

  /** The number of keys in a namespace. Thread-safe. */
  public int size(String foldedNamespace) {
    return Math.toIntExact(keyCounts.of(foldedNamespace));
  }

  /**
   * Creates a draft for a command, on the keys with unpublished changes. Called only by the apply
   * thread.
   *
   * @param putOfSameValueCreatesRevision whether a put that sets the same value and lease as before
   *     creates a revision
   */
  public KeyDraft draft(
      String foldedNamespace,
      long revision,
      boolean putOfSameValueCreatesRevision,
      KeyLimits limits) {
    return new KeyDraft(tree, foldedNamespace, revision, putOfSameValueCreatesRevision, limits);
  }

  /** Adds or replaces a key. Called only by the apply thread. */
  public void put(KeyEntry entry) {
    int before = tree.size();
    tree = tree.with(entry);
    if (tree.size() > before) {
      keyCounts.add(entry.foldedNamespace(), 1);
    }
  }

  /** Removes a key. Called only by the apply thread. */
  public void remove(KeyEntry entry) {
    int before = tree.size();
    tree = tree.without(entry.foldedNamespace(), entry.key());
    if (tree.size() < before) {
      keyCounts.add(entry.foldedNamespace(), -1);
    }
  }

  /**
   * Publishes all changes since the last call. Called only by the apply thread, after the rows are
   * written.
   *
   * @param revision revision of the registry with these changes
   */
  public void publish(long revision) {
    published = new KeyView(tree, revision);
  }
}
