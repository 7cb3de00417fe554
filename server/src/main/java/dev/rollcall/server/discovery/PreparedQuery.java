package dev.rollcall.server.discovery;

import com.google.gson.Gson;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.settings.Durations;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A lookup that a client of Consul has saved, for HTTP and DNS. It is stored as JSON in a key.
 *
 * @param name empty if it is found only by its id
 * @param selection which instances it returns
 * @param ttl time for which DNS clients may cache the answer, such as {@code 10s}; may be empty
 */
public record PreparedQuery(String id, String name, Criteria selection, String ttl) {
  /** The namespace of the keys. */
  public static final String NAMESPACE = "consul";

  /** The prefix of the keys that contain queries; the id follows. */
  public static final String BY_ID = "query/";

  private static final Gson GSON = new Gson();

  /**
   * The conditions and the order of the instances.
   *
   * @param tags tags that an instance must have, or with a leading {@code !} must not have
   * @param ignoredChecks ids of checks that do not count
   * @param near the host whose instances come first; empty for a random order
   */
  public record Criteria(
      String service,
      boolean onlyPassing,
      List<String> tags,
      Map<String, String> nodeMeta,
      Map<String, String> serviceMeta,
      List<String> ignoredChecks,
      String near) {
    public Criteria {
      Objects.requireNonNull(service);
      Objects.requireNonNull(near);
      tags = List.copyOf(tags);
      nodeMeta = Map.copyOf(nodeMeta);
      serviceMeta = Map.copyOf(serviceMeta);
      ignoredChecks = List.copyOf(ignoredChecks);
    }
  }

  /**
   * Checks a query.
   *
   * @throws IllegalArgumentException if the TTL is not a duration
   */
  public PreparedQuery {
    Objects.requireNonNull(id);
    Objects.requireNonNull(name);
    Objects.requireNonNull(selection);
    var unused = seconds(ttl);
  }

  /** Returns the query of a name or an id. Using a query needs no right for its key. */
  public static Optional<PreparedQuery> find(ReadView view, String nameOrId) {
    var keys = view.keys(List.of());
    Function<String, Optional<KeyEntry>> entries = key -> keys.key(NAMESPACE, key);
    return entries
        .apply(BY_ID + ConsulNames.folded(nameOrId))
        .or(() ->
            entries
                .apply(nameKey(nameOrId))
                .flatMap(id -> entries.apply(BY_ID + id.value().toStringUtf8())))
        .flatMap(PreparedQuery::decode);
  }

  /** Returns the key that contains the id of the query with this name. */
  public static String nameKey(String name) {
    return "query-name/" + ConsulNames.folded(name);
  }

  /** Reads a query; empty if a client of another protocol has written something else. */
  public static Optional<PreparedQuery> decode(KeyEntry entry) {
    try {
      return Optional.ofNullable(GSON.fromJson(entry.value().toStringUtf8(), PreparedQuery.class));
    } catch (RuntimeException e) { // Gson wraps the exceptions of constructors in a plain one.
      return Optional.empty();
    }
  }

  /** Returns the value of the query's key. */
  public String encode() {
    return GSON.toJson(this);
  }

  /** Returns the name of the service. */
  public String service() {
    return selection.service();
  }

  /** Returns whether instances with a check that warns are left out. */
  public boolean onlyPassing() {
    return selection.onlyPassing();
  }

  /** Returns whether an instance with these tags is selected; like Consul, ignores case. */
  public boolean matchesTags(List<String> tags) {
    return selection.tags().stream()
        .allMatch(wanted ->
            wanted.startsWith("!")
                ? tags.stream().noneMatch(wanted.substring(1)::equalsIgnoreCase)
                : tags.stream().anyMatch(wanted::equalsIgnoreCase));
  }

  /** Returns whether the metadata of a host and of a service on it have the wanted pairs. */
  public boolean matchesMeta(Map<String, String> ofNode, Map<String, String> ofService) {
    return ofNode.entrySet().containsAll(selection.nodeMeta().entrySet())
        && ofService.entrySet().containsAll(selection.serviceMeta().entrySet());
  }

  /** Returns the TTL of DNS records. */
  public int ttlSeconds() {
    return seconds(ttl);
  }

  private static int seconds(String ttl) {
    return ttl.isEmpty() ? 0 : Math.clamp(Durations.parse(ttl).toSeconds(), 0, Integer.MAX_VALUE);
  }
}
