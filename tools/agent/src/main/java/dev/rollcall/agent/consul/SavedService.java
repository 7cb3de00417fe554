package dev.rollcall.agent.consul;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rollcall.wire.consul.CheckStatuses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The file of a service, or of the host's own checks.
 *
 * @param registration empty for the host
 */
record SavedService(Optional<Registration> registration, List<LocalCheck> checks) {
  private static final String TEXT = "text";
  private static final String MAINTENANCE = "maintenance";
  private static final String STATUSES = "checks";

  /** Files of version 0.2.0 have neither of these: their checks are those of the registration. */
  private static final String DEFINITIONS = "definitions";

  private static final String OUTPUTS = "outputs";

  /** Reads a file; throws a runtime exception if it is damaged. */
  static SavedService parse(String text) {
    JsonObject json = JsonParser.parseString(text).getAsJsonObject();
    Optional<Registration> registration =
        Optional.ofNullable(json.get(TEXT))
            .map(it -> Registration.of(ConsulJson.parse(it.getAsString())));
    String id = registration.map(Registration::id).orElse(LocalCheck.HOST);
    List<CheckDefinition> definitions =
        json.has(DEFINITIONS)
            ? new ConsulJson(json)
                .objects(DEFINITIONS).stream().map(it -> CheckDefinition.of(it, "", "")).toList()
            : registration.orElseThrow().checks();
    var statuses = new ConsulJson(json).pairs(STATUSES);
    var outputs = new ConsulJson(json).pairs(OUTPUTS);
    var checks = new ArrayList<LocalCheck>();
    for (CheckDefinition definition : definitions) {
      var check = LocalCheck.of(id, definition);
      checks.add(
          check.with(
              CheckStatuses.parse(statuses.getOrDefault(check.id(), "")).orElse(check.status()),
              outputs.getOrDefault(check.id(), "")));
    }
    if (json.has(MAINTENANCE)) {
      checks.add(
          LocalCheck.of(id, CheckDefinition.maintenance(id, json.get(MAINTENANCE).getAsString())));
    }
    return new SavedService(registration, checks);
  }

  /** Returns the id of the service, or {@link LocalCheck#HOST}. */
  String id() {
    return registration.map(Registration::id).orElse(LocalCheck.HOST);
  }

  /** Returns the content of the file. */
  String text() {
    var json = new JsonObject();
    registration.ifPresent(it -> json.addProperty(TEXT, it.fields().json().toString()));
    var definitions = new JsonArray();
    var statuses = new JsonObject();
    var outputs = new JsonObject();
    for (LocalCheck check : checks) {
      if (check.definition().isMaintenance()) {
        json.addProperty(MAINTENANCE, check.message().getNotes());
      } else {
        definitions.add(check.definition().source());
        statuses.addProperty(check.id(), CheckStatuses.text(check.status()));
        outputs.addProperty(check.id(), check.output());
      }
    }
    json.add(DEFINITIONS, definitions);
    json.add(STATUSES, statuses);
    json.add(OUTPUTS, outputs);
    return json.toString();
  }
}
