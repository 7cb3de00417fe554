package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.v1.TaggedAddress;
import dev.rollcall.wire.ConsulMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fields of a Consul registration that have no counterpart in an instance. Agents that cannot
 * describe their instances in the catalog store them in the metadata under {@link
 * ConsulMetadata#KEY}, which is not shown to Consul's clients.
 *
 * @param hasPort false when the service was registered without a port
 */
record ConsulFields(
    Optional<String> id,
    Optional<List<String>> tags,
    boolean hasPort,
    Optional<Map<String, TaggedAddress>> addresses,
    Optional<String> maintenance) {
  static final ConsulFields NONE =
      new ConsulFields(
          Optional.empty(), Optional.empty(), true, Optional.empty(), Optional.empty());

  /**
   * Reads the fields of an instance. Returns no fields if the metadata is not a valid JSON object.
   */
  static ConsulFields of(Instance instance) {
    String text = instance.metadata().get(ConsulMetadata.KEY);
    if (text == null) {
      return NONE;
    }
    try {
      JsonObject json = JsonParser.parseString(text).getAsJsonObject();
      return new ConsulFields(
          field(json, ConsulMetadata.ID).map(JsonElement::getAsString),
          field(json, ConsulMetadata.TAGS)
              .map(tags -> tags.getAsJsonArray().asList().stream())
              .map(tags -> tags.map(JsonElement::getAsString).toList()),
          !json.has(ConsulMetadata.PORT),
          field(json, ConsulMetadata.ADDRESSES).map(ConsulFields::addresses),
          field(json, ConsulMetadata.MAINTENANCE).map(JsonElement::getAsString));
    } catch (JsonParseException
        | HttpRefusal
        | IllegalStateException
        | UnsupportedOperationException
        | StackOverflowError e) {
      return NONE;
    }
  }

  private static Optional<JsonElement> field(JsonObject json, String name) {
    return Optional.ofNullable(json.get(name));
  }

  /** Reads the value of {@code TaggedAddresses}. */
  static Map<String, TaggedAddress> addresses(JsonElement json) {
    var addresses = new HashMap<String, TaggedAddress>();
    json.getAsJsonObject()
        .asMap()
        .forEach((tag, value) -> {
          var address = new KvJson(value, "a tagged address");
          addresses.put(
              tag,
              TaggedAddress.newBuilder()
                  .setAddress(address.text("Address"))
                  .setPort(address.shortNumber("Port"))
                  .build());
        });
    return addresses;
  }
}
