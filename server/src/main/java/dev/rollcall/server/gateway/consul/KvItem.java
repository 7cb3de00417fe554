package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import dev.rollcall.server.keys.KeyTransaction;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A key of Consul. It is stored as several keys of the registry, so that the first one contains
 * only the client's value:
 *
 * <ul>
 *   <li>{@code kv/KEY} has the value,
 *   <li>{@code state/KEY} the flags, and the state of the lock,
 *   <li>{@code lock/KEY} the session that holds the lock; it ends with the session's lease,
 *   <li>{@code delay/KEY} exists during the lock-delay after the holder's session has ended.
 * </ul>
 *
 * @param state empty if the key has no flags and no lock data
 */
record KvItem(KeyEntry value, Optional<KeyEntry> state, Optional<KeyEntry> lock) {
  static final String VALUE = "kv/";
  static final String STATE = "state/";
  static final String LOCK = "lock/";
  static final String DELAY = "delay/";

  /** The prefixes of the registry's keys that make up a key. */
  static final List<String> PARTS = List.of(VALUE, LOCK, STATE);

  /** Returns a key; empty if it does not exist. */
  static Optional<KvItem> of(String key, Function<String, Optional<KeyEntry>> find) {
    return find.apply(VALUE + key)
        .map(value -> new KvItem(value, find.apply(STATE + key), find.apply(LOCK + key)));
  }

  /** Returns the key that has this value. */
  static KvItem of(KeyEntry value, KeyView view) {
    return new KvItem(
        value,
        view.key(KvStore.NAMESPACE, STATE + key(value)),
        view.key(KvStore.NAMESPACE, LOCK + key(value)));
  }

  /** Returns a key that does not exist. */
  static KvItem missing(String key) {
    var value = new KeyEntry(KvStore.NAMESPACE, VALUE + key, ByteString.EMPTY, 0, 0, 0, 0);
    return new KvItem(value, Optional.empty(), Optional.empty());
  }

  /** Returns Consul's name of the key that has this value. */
  static String key(KeyEntry value) {
    return value.key().substring(VALUE.length());
  }

  /** Returns {@code kv/KEY} for each part of a key, and other names unchanged. */
  static String valueName(String name) {
    return name.startsWith(STATE) || name.startsWith(LOCK)
        ? VALUE + name.substring(name.indexOf('/') + 1)
        : name;
  }

  /** Returns a copy with the commit revision in place of pending revisions. */
  KvItem withCommitRevision(long revision) {
    return new KvItem(
        KeyTransaction.at(revision, value),
        state.map(entry -> KeyTransaction.at(revision, entry)),
        lock.map(entry -> KeyTransaction.at(revision, entry)));
  }

  KvItem withoutValue() {
    return new KvItem(value.withoutValue(), state, lock);
  }

  /** Returns the revision of the last change of the value, the flags or the lock. */
  long modifyIndex() {
    return Math.max(
        value.modRevision(),
        Math.max(
            state.map(KeyEntry::modRevision).orElse(0L),
            lock.map(KeyEntry::modRevision).orElse(0L)));
  }

  Optional<String> session() {
    return lock.map(entry -> entry.value().toStringUtf8());
  }

  /** Returns whether the lock has ended with the session of its holder. */
  boolean isOrphaned() {
    return lock.isEmpty() && !KvState.of(state).holder().isEmpty();
  }

  /** Returns the JSON object of Consul's API. */
  JsonObject json() {
    KvState known = KvState.of(state);
    var json = new JsonObject();
    json.addProperty("LockIndex", known.locks());
    json.addProperty("Key", key(value));
    json.add("Flags", new JsonPrimitive(new BigInteger(Long.toUnsignedString(known.flags()))));
    byte[] bytes = value.value().toByteArray();
    json.addProperty("Value", bytes.length == 0 ? null : Base64.getEncoder().encodeToString(bytes));
    session().ifPresent(id -> json.addProperty("Session", id));
    json.addProperty("CreateIndex", value.createRevision());
    json.addProperty("ModifyIndex", modifyIndex());
    return json;
  }
}
