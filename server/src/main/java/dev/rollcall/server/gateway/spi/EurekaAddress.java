package dev.rollcall.server.gateway.spi;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;

/** The IP address that a client of Eureka registers beside its host name. */
public final class EurekaAddress {
  /** The key of the metadata that has Eureka's fields, as one JSON object. */
  public static final String FIELDS_KEY = "eureka.fields";

  /** The name of the field. */
  public static final String FIELD = "ipAddr";

  private EurekaAddress() {}

  /** Returns the text of the field, unchecked; empty if the metadata has none. */
  public static Optional<String> of(Map<String, String> metadata) {
    String fields = metadata.get(FIELDS_KEY);
    if (fields == null) {
      return Optional.empty();
    }
    try (var json = new JsonReader(new StringReader(fields))) {
      json.beginObject();
      while (json.hasNext()) {
        if (json.nextName().equals(FIELD) && json.peek() == JsonToken.STRING) {
          return Optional.of(json.nextString());
        }
        json.skipValue();
      }
      return Optional.empty();
    } catch (IOException | IllegalStateException e) {
      // Clients of other protocols can write any text under this key.
      return Optional.empty();
    }
  }
}
