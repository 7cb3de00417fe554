package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.rollcall.store.kv.KeyEntry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A session: a lease, and the key {@code session/ID} with its settings, which is bound to the
 * lease.
 */
record KvSession(
    String id,
    long leaseId,
    SessionSettings settings,
    SessionChecks checks,
    Supervision supervision,
    long createIndex) {
  static final String PREFIX = "session/";

  /** What the {@link SessionMonitor} does for a session. The names are stored. */
  enum Supervision {
    /** Nothing: the session ends with its lease, after a day if it has no TTL. */
    NONE,
    /** It renews the lease: the session has neither a TTL nor a host. */
    RENEW,
    /** It ends the session when a check fails. */
    CHECK,
    /** Both, and it ends the session when its host is removed: the session has no TTL. */
    RENEW_AND_CHECK
  }

  /** Returns the message for an unknown session, which clients compare. */
  static String invalid(String id) {
    return "invalid session \"%s\"".formatted(id);
  }

  /** Reads a session; empty if the key was not written by this class. */
  static Optional<KvSession> of(KeyEntry entry) {
    try {
      JsonObject json = JsonParser.parseString(entry.value().toStringUtf8()).getAsJsonObject();
      // Earlier versions wrote only the fields up to "delay".
      boolean isComplete = json.has("supervision");
      var settings =
          new SessionSettings(
              json.get("name").getAsString(),
              json.get("ttl").getAsString(),
              json.get("deleting").getAsBoolean(),
              isComplete
                  ? Duration.ofNanos(json.get("requestedDelay").getAsLong())
                  : Duration.ofMillis(json.get("delay").getAsLong()));
      var session =
          new KvSession(
              entry.key().substring(PREFIX.length()),
              entry.leaseId(),
              settings,
              isComplete ? checks(json) : SessionChecks.NONE,
              isComplete
                  ? Supervision.valueOf(json.get("supervision").getAsString())
                  : Supervision.NONE,
              entry.createRevision());
      return entry.leaseId() == 0 ? Optional.empty() : Optional.of(session);
    } catch (JsonParseException
        | IllegalStateException
        | IllegalArgumentException
        | UnsupportedOperationException
        | NullPointerException e) {
      return Optional.empty();
    }
  }

  private static SessionChecks checks(JsonObject json) {
    return new SessionChecks(
        json.get("namespace").getAsString(),
        json.get("node").getAsString(),
        texts(json.get("checks")),
        texts(json.get("nodeChecks")),
        texts(json.get("serviceChecks")));
  }

  private static List<String> texts(JsonElement array) {
    return array.getAsJsonArray().asList().stream().map(JsonElement::getAsString).toList();
  }

  /** Returns the value of a session's key. */
  static ByteString encode(
      SessionSettings settings, SessionChecks checks, Supervision supervision) {
    var json = new JsonObject();
    json.addProperty("name", settings.name());
    json.addProperty("ttl", settings.ttl());
    json.addProperty("deleting", settings.deletesKeys());
    json.addProperty("delay", settings.delayMillis());
    json.addProperty("requestedDelay", settings.lockDelay().toNanos());
    json.addProperty("supervision", supervision.name());
    json.addProperty("namespace", checks.namespace());
    json.addProperty("node", checks.node());
    json.add("checks", array(checks.checks()));
    json.add("nodeChecks", array(checks.nodeChecks()));
    json.add("serviceChecks", array(checks.serviceChecks()));
    return ByteString.copyFromUtf8(json.toString());
  }

  private static JsonArray array(List<String> texts) {
    var array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }

  /** Returns whether the nodes renew the lease. */
  boolean isRenewed() {
    return supervision == Supervision.RENEW || supervision == Supervision.RENEW_AND_CHECK;
  }

  /**
   * Returns whether the session must end. Once true, it is true for all later catalogs.
   *
   * @param history of a catalog that is not older than the session
   */
  boolean hasFailed(CheckHistory history) {
    return switch (supervision) {
      case NONE, RENEW -> false;
      case CHECK -> checks.failedSince(history, createIndex).isPresent();
      case RENEW_AND_CHECK ->
          checks.failedSince(history, createIndex).isPresent()
              || !checks.hasHostSince(history, createIndex);
    };
  }

  /** Returns the JSON object of Consul's API. */
  Map<String, Object> json() {
    var json = new LinkedHashMap<String, Object>();
    json.put("ID", id);
    json.put("Name", settings.name());
    json.put("Node", checks.node());
    json.put("LockDelay", settings.lockDelay().toNanos());
    json.put("Behavior", settings.deletesKeys() ? "delete" : "release");
    json.put("TTL", settings.ttl());
    json.put("NodeChecks", checks.nodeChecks());
    json.put(
        "ServiceChecks",
        checks.serviceChecks().isEmpty()
            ? JsonNull.INSTANCE
            : checks.serviceChecks().stream()
                .map(it -> Map.of("ID", it, "Namespace", ""))
                .toList());
    if (!checks.checks().isEmpty()) {
      json.put("Checks", checks.checks());
    }
    json.put("CreateIndex", createIndex);
    json.put("ModifyIndex", createIndex);
    return json;
  }
}
