package dev.rollcall.store.kv;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All keys as of one revision. Immutable and thread-safe. An old view needs additional memory only
 * for keys that were changed since.
 */
public final class KeyView {
  private final KeyTree tree;
  private final long revision;

  KeyView(KeyTree tree, long revision) {
    this.tree = tree;
    this.revision = revision;
  }

  /** The revision of the registry; later changes are not included. */
  public long revision() {
    return revision;
  }

  /**
   * Creates a view of the keys at an earlier revision.
   *
   * @param previous the keys that have changed since, with their entries at that revision; empty if
   *     the key did not exist
   */
  public KeyView before(
      long earlier, String foldedNamespace, Map<String, Optional<KeyEntry>> previous) {
    KeyTree past = tree;
    for (var each : previous.entrySet()) {
      past =
          each.getValue().isPresent()
              ? past.with(each.getValue().get())
              : past.without(foldedNamespace, each.getKey());
    }
    return new KeyView(past, earlier);
  }

  /**
   * Creates a draft for a command on these keys.
   *
   * @param putOfSameValueCreatesRevision whether a put that sets the same value and lease as before
   *     creates a revision
   */
  public KeyDraft draft(
      String foldedNamespace, boolean putOfSameValueCreatesRevision, KeyLimits limits) {
    return new KeyDraft(tree, foldedNamespace, revision + 1, putOfSameValueCreatesRevision, limits);
  }

  /** Returns the first namespaces with keys, in lower case and in order. */
  public List<String> namespaces(int limit) {
    var names = new ArrayList<String>();
    int before = -1;
    while (names.size() > before && names.size() < limit) {
      before = names.size();
      String from = names.isEmpty() ? "" : names.getLast() + '\0';
      tree.forEachFrom(
          from,
          "",
          entry -> {
            names.add(entry.foldedNamespace());
            return false;
          });
    }
    return names;
  }

  /** The key, if it exists. */
  public Optional<KeyEntry> key(String foldedNamespace, String key) {
    return Optional.ofNullable(tree.find(foldedNamespace, key));
  }

  /**
   * The keys with a prefix, in order.
   *
   * @param after only keys after this one
   * @param limit maximum number of keys
   */
  public KeyPage keys(String foldedNamespace, String prefix, Optional<String> after, int limit) {
    var entries = new ArrayList<KeyEntry>();
    var hasMore = new boolean[1];
    String from = after.filter(key -> KeyOrder.INSTANCE.compare(key, prefix) > 0).orElse(prefix);
    tree.forEachFrom(
        foldedNamespace,
        from,
        entry -> {
          if (!entry.foldedNamespace().equals(foldedNamespace) || !entry.key().startsWith(prefix)) {
            return false;
          }
          if (after.isPresent() && entry.key().equals(after.get())) {
            return true;
          }
          hasMore[0] = entries.size() == limit;
          return !hasMore[0] && entries.add(entry);
        });
    return new KeyPage(revision, entries, hasMore[0]);
  }
}
