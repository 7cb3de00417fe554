package dev.rollcall.server.gateway.prometheus;

import com.google.gson.stream.JsonWriter;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.RegisteredInstance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Writes the list of target groups, one for each instance. The names of the labels follow
 * Prometheus' convention, {@code __meta_rollcall_…}, and are for relabelling rules.
 */
final class TargetGroups {
  private static final String META = "__meta_rollcall_";
  private static final Pattern NO_LABEL = Pattern.compile("[^a-zA-Z0-9_]");

  private final JsonWriter json;
  private final TargetSelection selection;
  private final Catalog catalog;

  TargetGroups(Writer writer, TargetSelection selection, Catalog catalog) throws IOException {
    this.catalog = catalog;
    this.selection = selection;
    json = new JsonWriter(writer);
    json.beginArray();
  }

  /**
   * Adds an instance, if the selection contains it.
   *
   * @throws UncheckedIOException from the writer
   */
  void add(RegisteredInstance registered) {
    selection
        .endpointOf(registered)
        .ifPresent(endpoint -> {
          try {
            add(registered, endpoint);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Writes the end of the list. */
  void end() throws IOException {
    json.endArray();
    json.flush();
  }

  private void add(RegisteredInstance registered, Endpoint endpoint) throws IOException {
    Instance instance = registered.instance();
    json.beginObject();
    json.name("targets").beginArray().value(address(endpoint)).endArray();
    json.name("labels").beginObject();
    label("namespace", instance.key().service().namespace());
    label("service", instance.key().service().name());
    label("instance_id", instance.key().instanceId());
    label("status", registered.effectiveStatus().name());
    label("endpoint", endpoint.name());
    label("protocol", endpoint.protocol());
    label("region", instance.locality().region());
    label("zone", instance.locality().zone());
    label("sub_zone", instance.locality().subZone());
    label("version", instance.version());
    label("weight", Integer.toString(instance.weight()));
    if (!instance.tags().isEmpty()) {
      // Commas at both ends, so that one regular expression matches a tag at any position.
      label("tags", "," + String.join(",", instance.tags()) + ",");
    }
    // Several keys may map to the same label name. The key that equals the label name takes
    // precedence.
    var metadata = new TreeMap<String, String>();
    catalog
        .givenMetadata(registered)
        .forEach((key, value) -> {
          String name = NO_LABEL.matcher(key).replaceAll("_");
          if (name.equals(key)) {
            metadata.put(name, value);
          } else {
            metadata.putIfAbsent(name, value);
          }
        });
    for (Map.Entry<String, String> pair : metadata.entrySet()) {
      label("metadata_" + pair.getKey(), pair.getValue());
    }
    if (endpoint.tls()) {
      json.name("__scheme__").value("https");
    }
    json.endObject().endObject();
  }

  /** Writes a label, unless it is empty: Prometheus treats empty labels as absent. */
  private void label(String name, String value) throws IOException {
    if (!value.isEmpty()) {
      json.name(META + name).value(value);
    }
  }

  private static String address(Endpoint endpoint) {
    String host = endpoint.host();
    boolean isIpv6 = host.indexOf(':') >= 0 && !host.startsWith("[");
    return (isIpv6 ? "[" + host + "]" : host) + ":" + endpoint.port();
  }
}
