package dev.rollcall.server.gateway.consul;

import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import java.util.List;
import java.util.Optional;

/**
 * The keys or sessions that a query reads.
 *
 * @param name a key of the registry, such as {@code kv/KEY} or {@code session/ID}
 * @param isPrefix whether all keys that begin with the name are selected
 */
record KvSelection(String name, boolean isPrefix) {
  static final KvSelection SESSIONS = new KvSelection(KvSession.PREFIX, true);

  boolean contains(String other) {
    return isPrefix ? other.startsWith(name) : other.equals(name);
  }

  /** Returns the selected keys of the registry, in order. */
  List<KeyEntry> entries(KeyView view) {
    return isPrefix
        ? view.keys(KvStore.NAMESPACE, name, Optional.empty(), Integer.MAX_VALUE).entries()
        : view.key(KvStore.NAMESPACE, name).stream().toList();
  }
}
