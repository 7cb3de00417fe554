package dev.rollcall.client.keys;

import java.util.OptionalLong;

/**
 * A request to set a key.
 *
 * @param key the key
 * @param value the new value, up to 512 KiB
 * @param leaseId id of a lease of the same namespace; 0 for none. Replaces the key's previous lease
 * @param expectedRevision mod revision that the key must have; 0 when the key must not exist; empty
 *     for any
 */
public record KeyPut(String key, Value value, long leaseId, OptionalLong expectedRevision) {
  /** Returns a request to set a key, whether it exists or not. */
  public static KeyPut of(String key, Value value) {
    return new KeyPut(key, value, 0, OptionalLong.empty());
  }

  /** Returns a copy that puts the key under that lease. */
  public KeyPut underLease(long lease) {
    return new KeyPut(key, value, lease, expectedRevision);
  }

  /**
   * Returns a copy that sets the key only if it was last changed at that revision. With revision 0,
   * it sets the key only if the key does not exist.
   */
  public KeyPut expecting(long revision) {
    return new KeyPut(key, value, leaseId, OptionalLong.of(revision));
  }
}
