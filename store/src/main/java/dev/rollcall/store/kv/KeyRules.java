package dev.rollcall.store.kv;

import com.google.protobuf.ByteString;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;

/** The rules for keys and values. Each check throws {@link InvalidRequest}. */
public final class KeyRules {
  /** The maximum size of a key or a prefix, in bytes of UTF-8. */
  public static final int KEY_BYTES_MAX = 1_024;

  /** The maximum size of a value that a client sends, unless its protocol allows larger ones. */
  public static final int VALUE_BYTES_MAX = KeyLimits.FIRST.valueBytes();

  private KeyRules() {}

  /** Checks a key. */
  public static void requireKey(String key) {
    if (key.isEmpty()) {
      throw new InvalidRequest(Rule.INVALID_KEY, "a key must not be empty");
    }
    requirePrefix(key);
  }

  /** Checks a prefix of keys; an empty one matches all keys. */
  public static void requirePrefix(String prefix) {
    int bytes = utf8Bytes(prefix);
    if (bytes > KEY_BYTES_MAX) {
      throw new InvalidRequest(
          Rule.INVALID_KEY, "a key has at most " + KEY_BYTES_MAX + " bytes, not " + bytes);
    }
    if (prefix.codePoints().anyMatch(KeyRules::isRefused)) {
      throw new InvalidRequest(
          Rule.INVALID_KEY,
          "a key must not contain control characters or unpaired surrogates: " + quoted(prefix));
    }
  }

  /** Checks a value that a client sends; see {@link #VALUE_BYTES_MAX}. */
  public static void requireValue(ByteString value) {
    requireValue(value, KeyLimits.FIRST);
  }

  /** Checks the value of a command. */
  public static void requireStorable(ByteString value) {
    requireValue(value, KeyLimits.RAISED);
  }

  /** Checks a value against these limits. */
  public static void requireValue(ByteString value, KeyLimits limits) {
    int bytesMax = limits.valueBytes();
    if (value.size() > bytesMax) {
      throw new InvalidRequest(
          Rule.VALUE_TOO_LARGE, "a value has at most " + bytesMax + " bytes, not " + value.size());
    }
  }

  /** The length of a text in bytes of UTF-8. */
  static int utf8Bytes(String text) {
    int bytes = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      // Two surrogates are one character of four bytes.
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }

  /**
   * Returns whether a character is not allowed: control characters, and unpaired surrogates, which
   * UTF-8 cannot encode.
   */
  private static boolean isRefused(int codePoint) {
    return Character.isISOControl(codePoint) || Character.getType(codePoint) == Character.SURROGATE;
  }

  private static String quoted(String text) {
    var quoted = new StringBuilder("'");
    text.codePoints().limit(40).forEach(c -> quoted.appendCodePoint(isRefused(c) ? '?' : c));
    return quoted.append(text.codePointCount(0, text.length()) > 40 ? "…'" : "'").toString();
  }
}
