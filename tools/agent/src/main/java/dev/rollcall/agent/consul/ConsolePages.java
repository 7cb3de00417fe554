package dev.rollcall.agent.consul;

import dev.rollcall.agent.http.HttpError;
import dev.rollcall.agent.http.Route;
import dev.rollcall.agent.http.TextResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpStatus;

/**
 * Leads a browser from the paths of Consul's UI to the console of a node. The agent cannot serve
 * the console itself, since it refuses the requests of web pages.
 */
final class ConsolePages {
  private static final String UI = "/ui/";
  private static final Set<String> REDIRECTED = Set.of("/", "/ui");
  private static final String HTML = "text/html; charset=utf-8";

  private ConsolePages() {}

  static boolean isOwn(String path) {
    return REDIRECTED.contains(path) || path.startsWith(UI);
  }

  /**
   * Returns the routes.
   *
   * @param node returns the HTTP address of the node that the agent uses
   */
  static List<Route> routes(Supplier<Optional<URI>> node) {
    return List.of(
        new Route("GET", "/", call -> redirect()),
        new Route("GET", "/ui", call -> redirect()),
        new Route("GET", UI, call -> page(node.get())),
        new Route("GET", UI + "{page...}", call -> page(node.get())));
  }

  private static TextResponse redirect() {
    String link = "<a href=\"%s\">Moved Permanently</a>.\n\n".formatted(UI);
    return new TextResponse(HttpStatus.MOVED_PERMANENTLY_301, HTML, link).with("Location", UI);
  }

  private static TextResponse page(Optional<URI> node) {
    URI console =
        node.orElseThrow(
                () -> new HttpError(HttpError.UNAVAILABLE, "the agent has found no node yet"))
            .resolve("/");
    String page =
        """
        <!DOCTYPE html>
        <title>Rollcall</title>
        <meta http-equiv="refresh" content="0; url=%1$s">
        <p>The console is at <a href="%1$s">%1$s</a>.
        """
            .formatted(console);
    return TextResponse.text(HTML, page);
  }
}
