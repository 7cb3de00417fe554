package dev.rollcall.agent.consul;

import com.google.gson.JsonObject;
import dev.rollcall.agent.check.Check;
import dev.rollcall.agent.http.HttpError;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.wire.consul.CheckStatuses;
import dev.rollcall.wire.consul.ConsulNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A check as a program has defined it. Immutable.
 *
 * @param message the check before its first result; its id is unique on this host
 * @param removedAfter time for which the check may be critical before its service is deregistered
 * @param source the fields from which {@link #of} reads the same check again
 */
record CheckDefinition(
    HealthCheck message, Kind kind, Optional<Duration> removedAfter, JsonObject source) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int IN_A_ROW_MAX = 1_000;

  /** Fields of checks that run commands, which Consul also refuses by default. */
  private static final List<String> COMMANDS = List.of("Args", "ScriptArgs", "Script");

  /** The source of a check's results. */
  sealed interface Kind {
    /**
     * The agent sends probes.
     *
     * @param success output of a passing probe that has none of its own
     */
    record Probed(Check check, String success) implements Kind {}

    /** The program reports each result, and the next one within this time. */
    record Reported(Duration ttl) implements Kind {}

    /**
     * The check follows other checks.
     *
     * @param node empty for this host
     * @param serviceId empty for the checks of the host alone
     */
    record Alias(String node, String serviceId) implements Kind {}

    /** The check can never pass. That is no reason to refuse its service. */
    record Failing(String cause) implements Kind {}

    /** The check is critical until the maintenance mode ends. */
    record Maintenance() implements Kind {}
  }

  /**
   * Reads a check.
   *
   * @param defaultId applies unless the fields have an id
   * @param defaultName applies unless the fields have a name
   * @throws HttpError when it is invalid
   */
  static CheckDefinition of(ConsulJson given, String defaultId, String defaultName) {
    ConsulJson fields =
        given
            .withDefault("CheckID", given.text("ID").isEmpty() ? defaultId : given.text("ID"))
            .withDefault("Name", defaultName);
    if (COMMANDS.stream().anyMatch(fields::has)) {
      throw new HttpError(
          HttpError.INTERNAL_ERROR,
          "Scripts are disabled on this agent: use another kind of check, or a file of --services");
    }
    Optional<String> probe = ProbeFields.NAMES.stream().filter(fields::has).findFirst();
    Kind kind = probe.isPresent() ? probed(probe.get(), fields) : unprobed(fields);
    var message =
        HealthCheck.newBuilder()
            .setId(fields.text("CheckID"))
            .setName(fields.text("Name"))
            .setNotes(fields.text("Notes"))
            .setType(probe.map(ProbeFields::type).orElse(isAlias(fields) ? "alias" : "ttl"))
            .setInterval(shown(fields, "Interval"))
            .setTimeout(shown(fields, "Timeout"))
            .setStatus(
                fields.has("Status")
                    ? status(fields.text("Status"))
                    : CheckStatus.CHECK_STATUS_CRITICAL);
    return new CheckDefinition(
        message.build(), kind, fields.duration("DeregisterCriticalServiceAfter"), fields.json());
  }

  /**
   * Returns the check of the maintenance mode.
   *
   * @param serviceId empty for the host
   */
  static CheckDefinition maintenance(String serviceId, String reason) {
    var message =
        HealthCheck.newBuilder()
            .setId(maintenanceId(serviceId))
            .setName(serviceId.isEmpty() ? "Node Maintenance Mode" : "Service Maintenance Mode")
            .setNotes(reason)
            .setType("maintenance")
            .setStatus(CheckStatus.CHECK_STATUS_CRITICAL);
    return new CheckDefinition(
        message.build(), new Kind.Maintenance(), Optional.empty(), new JsonObject());
  }

  /** Returns the id of the check that {@link #maintenance} makes. */
  static String maintenanceId(String serviceId) {
    return serviceId.isEmpty()
        ? ConsulNames.NODE_MAINTENANCE
        : ConsulNames.SERVICE_MAINTENANCE + serviceId;
  }

  /**
   * Parses a status.
   *
   * @throws HttpError when there is no such status
   */
  static CheckStatus status(String text) {
    return CheckStatuses.parse(text)
        .orElseThrow(() ->
            new HttpError(
                HttpError.BAD_REQUEST,
                "Invalid check status: '%s'; use passing, warning or critical".formatted(text)));
  }

  String id() {
    return message.getId();
  }

  boolean isMaintenance() {
    return kind instanceof Kind.Maintenance;
  }

  private static String shown(ConsulJson fields, String name) {
    return fields.has(name) ? GoDurations.text(fields.duration(name).orElse(Duration.ZERO)) : "";
  }

  private static Kind probed(String name, ConsulJson fields) {
    Duration interval =
        fields
            .duration("Interval")
            .orElseThrow(
                () -> invalid("a check with '%s' needs a positive 'Interval'".formatted(name)));
    if (fields.duration("TTL").isPresent() || isAlias(fields)) {
      throw invalid("a check with '%s' can have neither 'TTL' nor an alias".formatted(name));
    }
    int downAfter = Math.max(1, fields.number("FailuresBeforeCritical", IN_A_ROW_MAX));
    int warnsAfter = fields.number("FailuresBeforeWarning", IN_A_ROW_MAX);
    int upAfter = Math.max(1, fields.number("SuccessBeforePassing", IN_A_ROW_MAX));
    Duration timeout = fields.duration("Timeout").orElse(TIMEOUT);
    try {
      var check =
          new Check(
              ProbeFields.read(name, fields),
              interval,
              timeout,
              false,
              downAfter,
              upAfter,
              warnsAfter == 0 ? downAfter : warnsAfter,
              Optional.empty());
      return new Kind.Probed(check, ProbeFields.success(name, fields));
    } catch (IllegalArgumentException e) {
      return new Kind.Failing(String.valueOf(e.getMessage()));
    }
  }

  private static Kind unprobed(ConsulJson fields) {
    Optional<Duration> ttl = fields.duration("TTL");
    if (isAlias(fields) == ttl.isPresent()) {
      throw invalid(
          "a check needs one of 'HTTP', 'TCP', 'UDP', 'GRPC', 'H2PING', 'AliasService' and a"
              + " positive 'TTL'");
    }
    return ttl.isPresent()
        ? new Kind.Reported(ttl.get())
        : new Kind.Alias(fields.text("AliasNode"), fields.text("AliasService"));
  }

  private static boolean isAlias(ConsulJson fields) {
    return fields.has("AliasService") || fields.has("AliasNode");
  }

  private static HttpError invalid(String message) {
    return new HttpError(HttpError.BAD_REQUEST, "Invalid check: " + message);
  }
}
