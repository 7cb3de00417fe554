package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.ByteString;
import dev.rollcall.store.ChangedPaths;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyPage;
import dev.rollcall.store.kv.KeyRules;
import dev.rollcall.store.kv.KeyView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The key range of a request: a single key, or all keys from one bound up to, but not including,
 * another, in byte order. Keys of the registry are UTF-8, but the bounds may be any bytes.
 *
 * @param from the first key
 * @param end the exclusive upper bound; empty for a single key; one zero byte for no upper bound
 */
record KeyRange(ByteString from, ByteString end) {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final int PAGE_SIZE = 1_000;

  /** All keys. */
  static final KeyRange ALL = new KeyRange(ZERO, ZERO);

  /**
   * Checks the bounds.
   *
   * @throws EtcdRefusal if the first key is empty
   */
  KeyRange {
    if (from.isEmpty()) {
      throw EtcdErrors.emptyKey();
    }
  }

  /** Returns whether the range is a single key. */
  boolean isOne() {
    return end.isEmpty();
  }

  private boolean isOpen() {
    return end.equals(ZERO);
  }

  /**
   * Returns the single key.
   *
   * @throws dev.rollcall.store.instance.InvalidRequest if it is not a valid key
   */
  String key() {
    String key = from.isValidUtf8() ? from.toStringUtf8() : "\0";
    KeyRules.requireKey(key);
    return key;
  }

  /** Returns a common prefix of all keys in the range. */
  String prefix() {
    if (isOne()) {
      return key();
    }
    int common = commonLength();
    return text(from.substring(0, isPrefixEnd(common) ? common + 1 : common));
  }

  /** Returns the length of the common prefix of both bounds. */
  private int commonLength() {
    int common = 0;
    int shorter = Math.min(from.size(), end.size());
    while (!isOpen() && common < shorter && from.byteAt(common) == end.byteAt(common)) {
      common++;
    }
    return common;
  }

  /**
   * Returns whether {@code end} is a prefix of {@code from} with its last byte incremented, as in
   * the range from "abc1" to "abd". All keys of the range then have that prefix ("abc").
   */
  private boolean isPrefixEnd(int common) {
    return !isOpen()
        && common == end.size() - 1
        && common < from.size()
        && (from.byteAt(common) & 0xff) + 1 == (end.byteAt(common) & 0xff);
  }

  /** Returns whether the range consists of all keys with its prefix. */
  boolean isPrefix() {
    return isOpen()
        ? from.equals(ZERO)
        : !isOne()
            && isPrefixEnd(commonLength())
            && end.size() == from.size()
            && from.equals(ByteString.copyFromUtf8(prefix()));
  }

  /** Returns the longest prefix that is UTF-8 without control characters. */
  private static String text(ByteString bytes) {
    int size = bytes.size();
    while (!bytes.substring(0, size).isValidUtf8()) {
      size--;
    }
    String text = bytes.substring(0, size).toStringUtf8();
    int control = 0;
    while (control < text.length() && !Character.isISOControl(text.charAt(control))) {
      control++;
    }
    return text.substring(0, control);
  }

  /** Returns the permission that a caller needs to read the range. */
  Need readNeed(String namespace) {
    return need(Right.READ_KEYS, namespace);
  }

  /** Returns the permission that a caller needs to write the range. */
  Need writeNeed(String namespace) {
    return need(Right.WRITE_KEYS, namespace);
  }

  private Need need(Right right, String namespace) {
    return isOne() ? Need.ofKey(right, namespace, key()) : Need.allKeys(right, namespace, prefix());
  }

  /**
   * Returns the paths to read from the change log. They cover the range, and perhaps other keys.
   */
  ChangedPaths changes(String namespace) {
    return isOne() ? ChangedPaths.key(namespace, key()) : ChangedPaths.keys(namespace, prefix());
  }

  boolean contains(String key) {
    return contains(ByteString.copyFromUtf8(key));
  }

  boolean contains(ByteString bytes) {
    var order = ByteString.unsignedLexicographicalComparator();
    return isOne()
        ? bytes.equals(from)
        : order.compare(from, bytes) <= 0 && (isOpen() || order.compare(bytes, end) < 0);
  }

  /** Returns the keys in the range, in order. */
  List<KeyEntry> entries(KeyView view, String namespace) {
    if (isOne()) {
      return view.key(namespace, key()).stream().toList();
    }
    var entries = new ArrayList<KeyEntry>();
    String prefix = prefix();
    // Clients that read in pages start the next page at the last key followed by a zero byte.
    var after =
        Optional.of(text(from)).filter(it -> from.equals(ByteString.copyFromUtf8(it + '\0')));
    boolean isWholePrefix = isPrefix();
    KeyPage page;
    do {
      page = view.keys(namespace, prefix, after, PAGE_SIZE);
      for (KeyEntry entry : page.entries()) {
        if (isWholePrefix || contains(entry.key())) {
          entries.add(entry);
        }
        after = Optional.of(entry.key());
      }
    } while (page.hasMore());
    return entries;
  }
}
