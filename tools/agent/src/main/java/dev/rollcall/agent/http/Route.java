package dev.rollcall.agent.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.util.Fields;

/**
 * A path with its handler.
 *
 * @param path path with {@code {name}} for a variable segment, and {@code {name...}} for the rest
 *     with its slashes
 */
public record Route(String method, String path, Handler handler) {
  /**
   * A request.
   *
   * @param parts variable segments of the path, in order
   */
  public record Call(List<String> parts, Fields query, HttpFields headers, String body) {
    /** Returns the value of a query parameter. */
    public Optional<String> parameter(String name) {
      return Optional.ofNullable(query.getValue(name)).filter(value -> !value.isEmpty());
    }

    /** Returns whether the query has a parameter, with or without a value. */
    public boolean has(String name) {
      return query.get(name) != null;
    }
  }

  /** Handles requests. */
  @FunctionalInterface
  public interface Handler {
    /** Returns the response. */
    TextResponse handle(Call call) throws InterruptedException;
  }

  /** Returns the variable segments of a path; empty when the path does not match. */
  Optional<List<String>> match(List<String> segments) {
    List<String> pattern = List.of(path.substring(1).split("/", -1));
    boolean hasRest = pattern.getLast().endsWith("...}");
    if (hasRest ? pattern.size() > segments.size() : pattern.size() != segments.size()) {
      return Optional.empty();
    }
    var parts = new ArrayList<String>();
    for (int at = 0; at < pattern.size(); at++) {
      boolean isRest = hasRest && at == pattern.size() - 1;
      String part =
          isRest ? String.join("/", segments.subList(at, segments.size())) : segments.get(at);
      if (pattern.get(at).startsWith("{") && !part.isEmpty()) {
        parts.add(part);
      } else if (!pattern.get(at).equals(part)) {
        return Optional.empty();
      }
    }
    return Optional.of(parts);
  }
}
