package dev.rollcall.server.gateway.eureka;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rollcall.server.gateway.spi.EurekaAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Fields of a Eureka instance that have no counterpart in the registry. They are stored in the
 * metadata under reserved keys, which are not shown to Eureka's clients as metadata.
 */
final class EurekaFields {
  /** The key for the VIP address. It is separate so that filters can use it. */
  static final String VIP = "eureka.vip";

  /** The key for the secure VIP address. It is separate so that filters can use it. */
  static final String SECURE_VIP = "eureka.svip";

  /** The key for all other fields, as one JSON object with Eureka's names. */
  static final String OTHER = EurekaAddress.FIELDS_KEY;

  static final Set<String> RESERVED = Set.of(VIP, SECURE_VIP, OTHER);

  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  /**
   * The longest name of a field. Eureka's clients read XML with their JDK, which refuses names of
   * 1,000 characters, and escaping makes a name up to six times longer. The JDK also refuses
   * elements with 200 attributes, hence {@link #FIELDS_MAX}.
   */
  static final int NAME_CHARACTERS_MAX = 128;

  static final int FIELDS_MAX = 100;

  private EurekaFields() {}

  /**
   * Checks that a value can be written in every format.
   *
   * @throws MalformedBody if names are empty or too long, objects too large, or the nesting is too
   *     deep
   */
  static void require(JsonElement value) throws MalformedBody {
    require(value, 1);
  }

  private static void require(JsonElement value, int depth) throws MalformedBody {
    if (depth > XmlReader.DEPTH_MAX) {
      throw new MalformedBody("fields are nested deeper than " + XmlReader.DEPTH_MAX);
    }
    if (value.isJsonArray()) {
      for (var each : value.getAsJsonArray()) {
        require(each, depth);
      }
    } else if (value.isJsonObject()) {
      var fields = value.getAsJsonObject().entrySet();
      if (fields.size() > FIELDS_MAX) {
        throw new MalformedBody("an object has more than " + FIELDS_MAX + " fields");
      }
      for (var field : fields) {
        int length = field.getKey().length();
        if (length < 1 || length > NAME_CHARACTERS_MAX) {
          throw new MalformedBody(
              "the name of a field must have 1 to %d characters".formatted(NAME_CHARACTERS_MAX));
        }
        require(field.getValue(), depth + 1);
      }
    }
  }

  /** Returns the JSON text of the fields, without whitespace. */
  static String text(JsonObject fields) {
    return GSON.toJson(fields);
  }

  /**
   * Returns the other stored fields of an instance; empty if it was not registered through Eureka's
   * API.
   */
  static Optional<JsonObject> of(Map<String, String> metadata) {
    String text = metadata.get(OTHER);
    if (text == null) {
      return Optional.empty();
    }
    try {
      var stored = JsonParser.parseString(text);
      require(stored);
      return stored.isJsonObject() ? Optional.of(stored.getAsJsonObject()) : Optional.empty();
    } catch (JsonParseException | MalformedBody e) {
      // Clients of other protocols can write any text under this key.
      return Optional.empty();
    }
  }
}
