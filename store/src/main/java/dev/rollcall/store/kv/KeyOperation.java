package dev.rollcall.store.kv;

import com.google.protobuf.ByteString;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;

/** An operation of a transaction. */
public sealed interface KeyOperation {
  /** Reads a key. */
  record Get(String key) implements KeyOperation {
    public Get {
      KeyRules.requireKey(key);
    }
  }

  /**
   * Reads the keys with a prefix.
   *
   * @param limit 1 to {@link #LIMIT_MAX}
   */
  record Range(String prefix, int limit) implements KeyOperation {
    /** The maximum number of keys that one operation reads. */
    public static final int LIMIT_MAX = 1_000;

    public Range {
      KeyRules.requirePrefix(prefix);
      if (limit < 1 || limit > LIMIT_MAX) {
        throw new InvalidRequest(
            Rule.OTHER,
            "limit must be 1 to " + LIMIT_MAX + ", not " + Integer.toUnsignedString(limit));
      }
    }
  }

  /**
   * Sets a key.
   *
   * @param leaseId lease of the key; 0 for none
   */
  record Put(String key, ByteString value, long leaseId) implements KeyOperation {
    public Put {
      KeyRules.requireKey(key);
      KeyRules.requireStorable(value);
      if (leaseId < 0) {
        throw new InvalidRequest(Rule.OTHER, "the lease id must not be negative: " + leaseId);
      }
    }
  }

  /**
   * Deletes a key, or all keys with a prefix.
   *
   * @param key the key, or the prefix
   */
  record Delete(String key, boolean isPrefix) implements KeyOperation {
    public Delete {
      if (isPrefix) {
        KeyRules.requirePrefix(key);
      } else {
        KeyRules.requireKey(key);
      }
    }
  }
}
