package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.rollcall.store.kv.KeyEntry;
import java.util.Optional;

/**
 * The flags of a key and the state of its lock.
 *
 * @param flags an unsigned number that the client has chosen
 * @param locks how often the key was locked
 * @param holder the session that locked the key last; empty after it has released the lock
 * @param delayMillis the lock-delay after the end of that session
 */
record KvState(long flags, long locks, String holder, long delayMillis) {
  static final KvState NONE = new KvState(0, 0, "", 0);

  static KvState of(Optional<KeyEntry> entry) {
    if (entry.isEmpty()) {
      return NONE;
    }
    try {
      JsonObject json =
          JsonParser.parseString(entry.get().value().toStringUtf8()).getAsJsonObject();
      return new KvState(
          json.get("flags").getAsLong(),
          json.get("locks").getAsLong(),
          json.get("holder").getAsString(),
          json.get("delay").getAsLong());
    } catch (JsonParseException
        | IllegalStateException
        | NumberFormatException
        | NullPointerException e) {
      return NONE; // the key was not written by this class
    }
  }

  KvState withFlags(long otherFlags) {
    return new KvState(otherFlags, locks, holder, delayMillis);
  }

  KvState lockedBy(KvSession session) {
    return new KvState(flags, locks + 1, session.id(), session.settings().delayMillis());
  }

  KvState released() {
    return new KvState(flags, locks, "", 0);
  }

  ByteString encode() {
    var json = new JsonObject();
    json.addProperty("flags", flags);
    json.addProperty("locks", locks);
    json.addProperty("holder", holder);
    json.addProperty("delay", delayMillis);
    return ByteString.copyFromUtf8(json.toString());
  }
}
