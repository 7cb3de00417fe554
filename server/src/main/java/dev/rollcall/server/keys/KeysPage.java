package dev.rollcall.server.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.rollcall.server.api.Headers;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.store.codec.KeyCodec;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyRules;
import dev.rollcall.v1.KeyValue;
import dev.rollcall.v1.RangeKeysRequest;
import dev.rollcall.v1.RangeKeysResponse;
import java.util.Base64;
import java.util.Optional;

/**
 * One page of keys, all of one revision. The page token is the encoded last key of the previous
 * page, so it stays valid when keys are written or deleted.
 *
 * @param isKeysOnly whether values are left out
 */
record KeysPage(
    String foldedNamespace,
    String prefix,
    Optional<String> after,
    int keysMax,
    boolean isKeysOnly) {
  private static final int KEYS_MAX = 10_000;
  private static final int BYTES_MAX = 1 << 20;

  /** Tag and length of a key in a response. */
  private static final int FRAME_BYTES_MAX = 4;

  /** The maximum number of keys that fit into a response: each has a name and four numbers. */
  private static final int KEYS_IN_AN_ANSWER_MAX = BYTES_MAX / 8;

  /**
   * Parses the request for a page.
   *
   * @throws InvalidRequest when it is invalid
   */
  static KeysPage of(RangeKeysRequest request) {
    int size = request.getPageSize();
    if (size < 0 || size > KEYS_MAX) {
      throw new InvalidRequest(
          Rule.OTHER,
          "page_size must be at most " + KEYS_MAX + ": " + Integer.toUnsignedString(size));
    }
    KeyRules.requirePrefix(request.getPrefix());
    String token = request.getPageToken();
    return new KeysPage(
        ServiceKey.foldedNamespace(request.getNamespace()),
        request.getPrefix(),
        token.isEmpty() ? Optional.empty() : Optional.of(lastKey(token, request.getPrefix())),
        size == 0 ? KEYS_IN_AN_ANSWER_MAX : size,
        request.getKeysOnly());
  }

  RangeKeysResponse from(FreshView reading, Headers headers) {
    var found = reading.view().keys(foldedNamespace, prefix, after, keysMax);
    var answer =
        RangeKeysResponse.newBuilder()
            .setHeader(headers.at(found.revision()))
            .setLagMillis(reading.lagMillis());
    int bytes = 0;
    for (KeyEntry entry : found.entries()) {
      KeyValue message = KeyCodec.toMessage(isKeysOnly ? entry.withoutValue() : entry);
      bytes += message.getSerializedSize() + FRAME_BYTES_MAX;
      if (bytes > BYTES_MAX && answer.getKeysCount() > 0) {
        return answer.setNextPageToken(tokenAfter(answer)).build();
      }
      answer.addKeys(message);
    }
    return found.hasMore() ? answer.setNextPageToken(tokenAfter(answer)).build() : answer.build();
  }

  /** Returns the token after the last key. A page has at least one, whatever its size. */
  private static String tokenAfter(RangeKeysResponse.Builder answer) {
    byte[] last = answer.getKeys(answer.getKeysCount() - 1).getKey().getBytes(UTF_8);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(last);
  }

  private static String lastKey(String token, String prefix) {
    try {
      var bytes = ByteString.copyFrom(Base64.getUrlDecoder().decode(token));
      if (bytes.isValidUtf8() && bytes.toStringUtf8().startsWith(prefix)) {
        KeyRules.requireKey(bytes.toStringUtf8());
        return bytes.toStringUtf8();
      }
    } catch (IllegalArgumentException e) {
      throw unknown();
    }
    throw unknown();
  }

  private static InvalidRequest unknown() {
    return new InvalidRequest(
        Rule.OTHER, "page_token was not returned for this request; start without a token");
  }
}
