package dev.rollcall.server.gateway.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rollcall.server.gateway.http.BodyMemory;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.wire.InstanceRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A JSON object in a request. As in Consul, the case of names does not matter, and null stands for
 * an empty value. Methods throw {@link HttpRefusal} for a wrong type.
 */
final class KvJson {
  private static final long ANSWER_BYTES_MAX = 4 << 20;

  private final Map<String, JsonElement> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /**
   * Reads an object.
   *
   * @param what names the object in an error message
   */
  KvJson(JsonElement json, String what) {
    if (json.isJsonObject()) {
      fields.putAll(json.getAsJsonObject().asMap());
    } else if (!json.isJsonNull()) {
      throw invalid(what + " must be an object");
    }
  }

  /** Parses the body of a request; an empty body is JSON's null. */
  static JsonElement parse(HttpCall call) {
    BodyMemory.reserveJson(call);
    try {
      return JsonParser.parseString(new String(call.body(), UTF_8));
    } catch (JsonParseException e) {
      throw invalid("the body is not JSON");
    }
  }

  /** Returns the refusal of a body. */
  static HttpRefusal invalid(String why) {
    return ConsulQuery.refusal(400, "Request decode failed: " + why);
  }

  /** Refuses a request whose response would have too many bytes of keys and values. */
  static void requireAnswerSize(long bytes) {
    if (bytes > ANSWER_BYTES_MAX) {
      throw ConsulQuery.refusal(
          413, "a response is limited to %d bytes of keys and values".formatted(ANSWER_BYTES_MAX));
    }
  }

  /** Returns whether the object has a field, even with the value null. */
  boolean has(String name) {
    return fields.containsKey(name);
  }

  /** Returns the value of a field, unless it is null. */
  Optional<JsonElement> find(String name) {
    return Optional.ofNullable(fields.get(name)).filter(value -> !value.isJsonNull());
  }

  /** Returns a string or a number as text; an empty text for a missing field. */
  String text(String name) {
    return find(name).map(value -> text(value, name)).orElse("");
  }

  private static String text(JsonElement value, String name) {
    if (!value.isJsonPrimitive()) {
      throw invalid("'%s' must be a string".formatted(name));
    }
    return value.getAsString();
  }

  /** Returns an unsigned number; 0 for a missing field. */
  long number(String name) {
    try {
      return text(name).isEmpty() ? 0 : Long.parseUnsignedLong(text(name));
    } catch (NumberFormatException e) {
      throw invalid("'%s' must be a number without a sign".formatted(name));
    }
  }

  /** Returns whether a field is true. */
  boolean flag(String name) {
    return Boolean.parseBoolean(text(name));
  }

  /** Returns a port or a weight; 0 for a missing field. */
  int shortNumber(String name) {
    if (Long.compareUnsigned(number(name), InstanceRules.PORT_MAX) > 0) {
      throw invalid("'%s' must be 0 to 65535".formatted(name));
    }
    return (int) number(name);
  }

  /** Returns an object of strings, whose names keep their case. */
  Map<String, String> pairs(String name) {
    var pairs = new TreeMap<String, String>();
    object(name)
        .flatMap(checked -> find(name))
        .map(value -> value.getAsJsonObject().asMap())
        .ifPresent(
            all -> all.forEach((key, value) -> pairs.put(key, text(value, name + "." + key))));
    return pairs;
  }

  Optional<KvJson> object(String name) {
    return find(name).map(value -> new KvJson(value, "'%s'".formatted(name)));
  }

  List<String> texts(String name) {
    return list(name).stream().map(value -> text(value, name + "[]")).toList();
  }

  List<KvJson> objects(String name) {
    return list(name).stream().map(value -> new KvJson(value, "'%s[]'".formatted(name))).toList();
  }

  private List<JsonElement> list(String name) {
    Optional<JsonElement> value = find(name);
    if (value.isPresent() && !value.get().isJsonArray()) {
      throw invalid("'%s' must be a list".formatted(name));
    }
    return value.map(list -> list.getAsJsonArray().asList()).orElse(List.of());
  }
}
