package dev.rollcall.agent.consul;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.rollcall.agent.http.HttpError;
import dev.rollcall.wire.consul.ConsulFlags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object, read as by Consul's Go code: names ignore case and underscores, {@code null}
 * counts as missing, and unknown names are ignored.
 */
final class ConsulJson {
  private static final Set<String> DEFAULTS = Set.of("\"\"", "0", "false", "[]", "{}");

  private final Map<String, JsonElement> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  ConsulJson(JsonObject json) {
    json.entrySet().stream()
        .filter(each -> !each.getValue().isJsonNull())
        .forEach(each -> values.put(each.getKey().replace("_", ""), each.getValue()));
  }

  /**
   * Parses a text.
   *
   * @throws HttpError when the text is not a JSON object
   */
  static ConsulJson parse(String text) {
    JsonElement json;
    try {
      json = JsonParser.parseString(text);
    } catch (JsonParseException e) {
      throw invalid("the body is not JSON");
    }
    return new ConsulJson(object("the body", json));
  }

  private static JsonObject object(String name, JsonElement value) {
    if (!value.isJsonObject()) {
      throw invalid(name + " must be an object");
    }
    return value.getAsJsonObject();
  }

  private static HttpError invalid(String cause) {
    return new HttpError(HttpError.BAD_REQUEST, "Request decode failed: " + cause);
  }

  /** Returns whether a field has a value other than its default. */
  boolean has(String name) {
    return values.containsKey(name) && !DEFAULTS.contains(values.get(name).toString());
  }

  /** Returns whether all fields have their defaults. */
  boolean isEmpty() {
    return values.keySet().stream().noneMatch(this::has);
  }

  /** Returns a copy with a field, unless it has a value. */
  ConsulJson withDefault(String name, @Nullable JsonElement value) {
    return value == null || has(name) ? this : with(name, value);
  }

  /** Returns a copy with a string, unless the field has a value. */
  ConsulJson withDefault(String name, String value) {
    return withDefault(name, new JsonPrimitive(value));
  }

  /** Returns a copy with another value of a field. */
  ConsulJson with(String name, JsonElement value) {
    var copy = new ConsulJson(json());
    copy.values.put(name, value);
    return copy;
  }

  /** Returns all fields. */
  JsonObject json() {
    var json = new JsonObject();
    values.forEach(json::add);
    return json;
  }

  /** Returns a value unchanged. */
  @Nullable JsonElement get(String name) {
    return values.get(name);
  }

  /** Returns a string; empty when it is missing. */
  String text(String name) {
    JsonElement value = values.get(name);
    return value == null ? "" : text(name, value);
  }

  private static String text(String name, JsonElement value) {
    if (value instanceof JsonPrimitive primitive && primitive.isString()) {
      return primitive.getAsString();
    }
    throw invalid("'%s' must be a string".formatted(name));
  }

  /** Returns a number from 0 to a limit; 0 when it is missing. */
  int number(String name, int max) {
    return number(name, 0, max);
  }

  /** Returns a number within limits; 0 when it is missing. */
  int number(String name, int min, int max) {
    JsonElement value = values.get(name);
    if (value == null) {
      return 0;
    }
    String text = value.isJsonPrimitive() ? value.getAsString() : "";
    if (!text.matches("-?[0-9]{1,10}")
        || Long.parseLong(text) < min
        || Long.parseLong(text) > max) {
      throw invalid("'%s' must be a number from %d to %d".formatted(name, min, max));
    }
    return Integer.parseInt(text);
  }

  /** Returns a boolean; false when it is missing. */
  boolean flag(String name) {
    JsonElement value = values.get(name);
    return value != null
        && ConsulFlags.parse(value.isJsonPrimitive() ? value.getAsString() : "")
            .orElseThrow(() -> invalid("'%s' must be true or false".formatted(name)));
  }

  /** Returns a list of strings. */
  List<String> texts(String name) {
    return list(name).stream().map(each -> text(name, each)).toList();
  }

  /** Returns a list of objects. */
  List<ConsulJson> objects(String name) {
    return list(name).stream().map(each -> new ConsulJson(object(name, each))).toList();
  }

  /** Returns an object. */
  Optional<ConsulJson> object(String name) {
    return Optional.ofNullable(values.get(name)).map(value -> new ConsulJson(object(name, value)));
  }

  private List<JsonElement> list(String name) {
    JsonElement value = values.get(name);
    return value == null ? List.of() : list(name, value);
  }

  private static List<JsonElement> list(String name, JsonElement value) {
    if (!value.isJsonArray()) {
      throw invalid("'%s' must be a list".formatted(name));
    }
    var list = new ArrayList<JsonElement>();
    value
        .getAsJsonArray()
        .forEach(each -> {
          if (!each.isJsonNull()) {
            list.add(each);
          }
        });
    return list;
  }

  /** Returns a map of strings. */
  Map<String, String> pairs(String name) {
    return map(name, each -> text(name, each));
  }

  /** Returns a map of lists. */
  Map<String, List<String>> lists(String name) {
    return map(name, all -> list(name, all).stream().map(each -> text(name, each)).toList());
  }

  /** Returns a map of objects. */
  Map<String, ConsulJson> namedObjects(String name) {
    return map(name, each -> new ConsulJson(object(name, each)));
  }

  /** The keys of a map are data, and stay as they are. */
  private <V> Map<String, V> map(String name, Function<JsonElement, V> reader) {
    var map = new LinkedHashMap<String, V>();
    JsonElement value = values.get(name);
    if (value != null) {
      object(name, value).entrySet().stream()
          .filter(each -> !each.getValue().isJsonNull())
          .forEach(each -> map.put(each.getKey(), reader.apply(each.getValue())));
    }
    return map;
  }

  /** Returns a duration such as {@code 1m30s}; empty when it is missing or not positive. */
  Optional<Duration> duration(String name) {
    try {
      if (values.get(name) instanceof JsonPrimitive number && number.isNumber()) {
        return Optional.of(Duration.ofNanos(number.getAsLong())).filter(Duration::isPositive);
      }
      String text = text(name);
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(GoDurations.parse(text)).filter(Duration::isPositive);
    } catch (IllegalArgumentException e) {
      throw invalid("'%s' is %s".formatted(name, e.getMessage()));
    }
  }
}
