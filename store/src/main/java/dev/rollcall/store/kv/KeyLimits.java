package dev.rollcall.store.kv;

/**
 * The limits of commands about keys. They decide outcomes, so they change only with the feature
 * level.
 *
 * @param valueBytes maximum size of a value
 * @param operations maximum length of each list of a transaction
 * @param keys maximum number of keys that a command deletes, and of the keys of a lease, since they
 *     are deleted at one revision
 * @param bytes maximum total size of these keys with their values, and of those that a command
 *     replaces. The row of a revision in the change log contains them all
 * @param readBytes maximum total size of the keys that a transaction reads; see {@link
 *     #bytesToRead}
 */
public record KeyLimits(int valueBytes, int operations, int keys, int bytes, int readBytes) {
  /** The limits below feature level 6. */
  public static final KeyLimits FIRST = new KeyLimits(512 << 10, 128, 1_000, 4 << 20, 1 << 20);

  /** The limits from feature level 6 on. */
  public static final KeyLimits RAISED = new KeyLimits(3 << 19, 10_000, 20_000, 16 << 20, 3 << 20);

  private static final int READ_KEY_BYTES = 64;

  /** Returns the bytes that are counted for reading a key. */
  public static int bytesToRead(KeyEntry entry) {
    return entry.bytes() + READ_KEY_BYTES;
  }
}
