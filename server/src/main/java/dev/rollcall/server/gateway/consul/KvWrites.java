package dev.rollcall.server.gateway.consul;

import com.google.protobuf.ByteString;
import dev.rollcall.server.keys.KeyTransaction;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyOrder;
import dev.rollcall.store.kv.KeyRules;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Consul's operations on keys, within one attempt of a transaction. Not thread-safe. */
final class KvWrites {
  private final KeyTransaction attempt;

  /** The result of an attempt to acquire a lock. */
  enum Lock {
    /** The session holds it. */
    HELD,
    /** Another session holds it, or the lock-delay is not over. */
    REFUSED,
    /** The holder's session has ended, and the lock-delay has to be started. */
    ORPHANED,
    /** The session does not exist. */
    NO_SESSION
  }

  KvWrites(KeyTransaction attempt) {
    this.attempt = attempt;
  }

  /**
   * Returns a key. The transaction takes effect only if the key is still unchanged at the commit.
   */
  Optional<KvItem> find(String key) {
    return KvItem.of(key, attempt::dependOn);
  }

  /**
   * Returns the keys with a prefix. The transaction takes effect only if they are still unchanged
   * at the commit.
   */
  List<KvItem> withPrefix(String prefix) {
    var selection = new KvSelection(KvItem.VALUE + prefix, true);
    return Stream.concat(
            selection.entries(attempt.view()).stream(),
            attempt.written().values().stream().flatMap(Optional::stream))
        .filter(entry -> selection.contains(entry.key()))
        .map(KvItem::key)
        .distinct()
        .sorted(KeyOrder.INSTANCE)
        .flatMap(key -> find(key).stream())
        .toList();
  }

  private KvState state(String key) {
    return KvState.of(attempt.dependOn(KvItem.STATE + key));
  }

  /** Returns the state of a lock that has ended with its session; else {@link KvState#NONE}. */
  KvState orphanedState(String key) {
    return attempt.dependOn(KvItem.LOCK + key).isEmpty() ? state(key) : KvState.NONE;
  }

  /** Returns whether a key has this modify index; 0 stands for a key that does not exist. */
  boolean hasModifyIndex(String key, long index) {
    return find(key).map(KvItem::modifyIndex).orElse(0L) == index;
  }

  /** Sets the value of a key. Its lock is not changed. */
  void set(String key, ByteString value, long flags) {
    Optional<KeyEntry> before = attempt.dependOn(KvItem.VALUE + key);
    attempt.put(KvItem.VALUE + key, value, before.map(KeyEntry::leaseId).orElse(0L));
    put(key, state(key).withFlags(flags));
  }

  private void put(String key, KvState next) {
    if (!next.equals(state(key))) {
      attempt.put(KvItem.STATE + key, next.encode(), 0);
    }
  }

  /** Acquires the lock of a key for a session, and sets the value if that succeeds. */
  Lock lock(String key, ByteString value, long flags, String sessionId) {
    Optional<KvSession> found =
        attempt.dependOn(KvSession.PREFIX + sessionId).flatMap(KvSession::of);
    if (found.isEmpty()) {
      return Lock.NO_SESSION;
    }
    KvSession session = found.get();
    Optional<String> holder =
        attempt.dependOn(KvItem.LOCK + key).map(entry -> entry.value().toStringUtf8());
    KvState state = state(key);
    if (holder.isPresent() && !holder.get().equals(sessionId)) {
      return Lock.REFUSED;
    }
    if (holder.isEmpty()) {
      if (attempt.dependOn(KvItem.DELAY + key).isPresent()) {
        return Lock.REFUSED;
      }
      if (!state.holder().isEmpty() && state.delayMillis() > 0) {
        return Lock.ORPHANED;
      }
      attempt.put(KvItem.LOCK + key, ByteString.copyFromUtf8(sessionId), session.leaseId());
      put(key, state.lockedBy(session));
    }
    attempt.put(
        KvItem.VALUE + key, value, session.settings().deletesKeys() ? session.leaseId() : 0);
    put(key, state(key).withFlags(flags));
    return Lock.HELD;
  }

  /**
   * Starts the lock-delay of a key, which lasts as long as the lease, unless another caller has
   * already started it.
   *
   * @param orphaned the lock state at the end of the holder's session
   */
  void delay(String key, KvState orphaned, long leaseId) {
    if (orphanedState(key).equals(orphaned)) {
      attempt.put(KvItem.DELAY + key, ByteString.EMPTY, leaseId);
      put(key, orphaned.released());
    }
  }

  /**
   * Releases the lock of a session and sets the value. Returns false and changes nothing if the
   * session does not hold the lock.
   */
  boolean unlock(String key, ByteString value, long flags, String sessionId) {
    boolean isHeld =
        attempt
            .dependOn(KvItem.LOCK + key)
            .filter(entry -> entry.value().toStringUtf8().equals(sessionId))
            .isPresent();
    if (isHeld) {
      attempt.delete(KvItem.LOCK + key);
      attempt.put(KvItem.VALUE + key, value, 0);
      put(key, state(key).released().withFlags(flags));
    }
    return isHeld;
  }

  /**
   * Deletes a key with its flags and its lock. Returns false and changes nothing if the key exists
   * with another modify index than the expected one.
   */
  boolean delete(String key, OptionalLong expectedIndex) {
    if (expectedIndex.isPresent()
        && find(key).filter(item -> item.modifyIndex() != expectedIndex.getAsLong()).isPresent()) {
      return false;
    }
    for (String part : KvItem.PARTS) {
      if (attempt.dependOn(part + key).isPresent()) {
        attempt.delete(part + key);
      }
    }
    return true;
  }

  /** Deletes all keys with a prefix, with their flags and locks. */
  void deletePrefix(String prefix) {
    for (String part : KvItem.PARTS) {
      attempt.deleteAll(part + prefix);
    }
  }

  /** Returns a value of a request; refuses one that is too large, with Consul's status. */
  static ByteString value(byte[] bytes) {
    if (bytes.length > KeyRules.VALUE_BYTES_MAX) {
      throw ConsulQuery.refusal(
          413,
          "a value has at most %d bytes, not %d".formatted(KeyRules.VALUE_BYTES_MAX, bytes.length));
    }
    return ByteString.copyFrom(bytes);
  }
}
