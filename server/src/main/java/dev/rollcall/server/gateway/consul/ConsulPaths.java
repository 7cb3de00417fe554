package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpRefusal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Answers requests that concern only a path: redirects to its clean form, and its methods. */
final class ConsulPaths {
  private static final Set<String> GROUPS =
      Set.of("agent", "catalog", "event", "health", "kv", "query", "session", "status", "txn");

  private ConsulPaths() {}

  /** Redirects a path with repeated slashes, which an address with a slash at its end causes. */
  static Optional<HttpAnswer> redirect(HttpCall call) {
    boolean isKvRoot = call.path().equals(List.of("v1", "kv")) && !call.isFolder();
    if (!isKvRoot && !call.path().contains("")) {
      return Optional.empty();
    }
    List<String> clean = call.path().stream().filter(part -> !part.isEmpty()).toList();
    if (clean.size() < 2 || !clean.getFirst().equals("v1") || !GROUPS.contains(clean.get(1))) {
      return Optional.empty();
    }
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    call.queries()
        .forEach((name, values) ->
            values.forEach(
                it -> query.add(encoded(name) + (it.isEmpty() ? "" : "=" + encoded(it)))));
    String location =
        clean.stream().map(ConsulPaths::encoded).collect(Collectors.joining("/", "/", ""))
            + (isKvRoot || call.isFolder() ? "/" : "")
            + query;
    String link =
        "<a href=\"%s\">Moved Permanently</a>.\n\n".formatted(location.replace("&", "&amp;"));
    HttpAnswer answer =
        call.method().equals("GET")
            ? HttpAnswer.of(301, "text/html; charset=utf-8", link)
            : HttpAnswer.empty(301);
    return Optional.of(answer.with("Location", location));
  }

  /** Returns the methods of a path of keys, sessions or transactions. */
  static String methodsOfKeys(List<String> path) {
    return switch (path.get(1)) {
      case "kv" -> "GET,PUT,DELETE";
      case "session" ->
          path.size() > 2 && Set.of("info", "list", "node").contains(path.get(2)) ? "GET" : "PUT";
      default -> "PUT";
    };
  }

  /** Returns the response to {@code OPTIONS}. */
  static HttpAnswer options(String methods) {
    return HttpAnswer.empty(200).with("Allow", "OPTIONS," + methods);
  }

  /** Refuses other methods than these, which are separated by commas. */
  static void requireMethod(HttpCall call, String methods) {
    if (!List.of(methods.split(",", -1)).contains(call.method())) {
      throw new HttpRefusal(
          HttpAnswer.of(405, HttpAnswer.PLAIN, "method not allowed: use " + methods)
              .with("Allow", "OPTIONS," + methods));
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
