package dev.rollcall.server.gateway.consul;

import dev.rollcall.store.filter.JsonFilter;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.wire.consul.ConsulObjects;
import java.util.List;
import java.util.Map;

/** The fields that the parameter {@code filter} may use, for each kind of response. */
enum ConsulFilter {
  HEALTH(ConsulEntry.SAMPLE.health()),
  CATALOG(ConsulEntry.SAMPLE.catalog()),
  CHECK(ConsulObjects.checkShape()),
  NODE(ConsulNode.SAMPLE.json()),
  NODE_IN_FULL(
      ConsulNode.SAMPLE.json(
          List.of(ConsulEntry.SAMPLE.serviceJson()), List.of(ConsulObjects.checkShape()))),
  SERVICE(ConsulEntry.SAMPLE.serviceJson()),
  MEMBER(Map.of("Name", "", "Addr", "", "Port", 0, "Status", 0, "Tags", Map.of("*", "")));

  /** Names that work in every list of instances, even if its response has no such field. */
  private static final Map<String, String> ALIASES =
      Map.of(
          "Service.Meta", "meta",
          "ServiceMeta", "meta",
          "Meta", "meta",
          "Service.Tags", "tags",
          "ServiceTags", "tags",
          "Tags", "tags",
          "Service.ID", "id",
          "ServiceID", "id",
          "ID", "id");

  @SuppressWarnings("ImmutableEnumChecker") // Filters only read it.
  private final Map<String, ?> shape;

  ConsulFilter(Map<String, ?> shape) {
    this.shape = shape;
  }

  /**
   * Reads an expression. Refuses it with Consul's status if it is malformed or tests an unknown
   * field.
   */
  JsonFilter parse(String expression) {
    try {
      return this == NODE || this == NODE_IN_FULL || this == MEMBER
          ? JsonFilter.parse(expression, shape)
          : JsonFilter.parse(expression, shape, ALIASES);
    } catch (InvalidRequest e) {
      throw ConsulQuery.refusal(500, String.valueOf(e.getMessage()));
    }
  }
}
