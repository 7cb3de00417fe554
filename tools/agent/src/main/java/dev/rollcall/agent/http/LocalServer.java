package dev.rollcall.agent.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.agent.http.Route.Call;
import dev.rollcall.client.RegistryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.thread.VirtualThreadPool;

/** An HTTP server for programs on this host. Refuses requests of web pages. */
public final class LocalServer implements AutoCloseable {
  private static final int BODY_BYTES_MAX = 64 << 10;

  /** Limit on open connections; further ones wait. */
  private static final int CONNECTIONS_MAX = 2_000;

  private final Server server;
  private final ServerConnector connector;

  /**
   * The configuration of a server.
   *
   * @param option name of the option with its address
   * @param manual page that describes the paths
   * @param idleTimeout idle timeout of connections
   * @param routes requests that the agent handles itself; the first path that matches applies
   * @param isProxied whether {@code proxy} proxies a path
   * @param errorFormat writes errors
   */
  public record Service(
      String option,
      String manual,
      Duration idleTimeout,
      List<Route> routes,
      Predicate<String> isProxied,
      Handler proxy,
      ErrorFormat errorFormat) {
    /** Copies the routes. */
    public Service {
      routes = List.copyOf(routes);
    }
  }

  /** Writes errors. */
  @FunctionalInterface
  public interface ErrorFormat {
    /** Returns a response with this HTTP status and a message of one line. */
    TextResponse response(int status, String message);
  }

  private LocalServer(InetSocketAddress at, OwnNames names, Service service) {
    server = new Server(new VirtualThreadPool());
    var configuration = new HttpConfiguration();
    configuration.setSendServerVersion(false);
    configuration.setHeaderCacheSize(0); // 34 KB for each connection
    configuration.setUriCompliance(UriCompliance.UNSAFE); // a slash may be a part of an id
    connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(configuration));
    connector.setHost(at.getHostString());
    connector.setPort(at.getPort());
    connector.setIdleTimeout(service.idleTimeout().toMillis());
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(CONNECTIONS_MAX, server));
    server.setHandler(new Dispatcher(at.getHostString(), names, service));
  }

  /**
   * Binds the port and serves it.
   *
   * @param names accepted in addition to the name in the address
   * @throws IOException when the port cannot be bound
   */
  public static LocalServer start(InetSocketAddress at, OwnNames names, Service service)
      throws IOException {
    var started = new LocalServer(at, names, service);
    try {
      started.server.start();
      return started;
    } catch (Exception e) {
      started.close();
      throw new IOException(
          "the agent cannot listen at %s:%d: %s; does another agent run here? See %s"
              .formatted(at.getHostString(), at.getPort(), e.getMessage(), service.option()),
          e);
    }
  }

  /** Returns the port that is bound. */
  public int port() {
    return connector.getLocalPort();
  }

  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Handles the agent's own routes, and proxies other requests. */
  private static final class Dispatcher extends Handler.Wrapper {
    private final String name;
    private final OwnNames names;
    private final Service service;

    Dispatcher(String name, OwnNames names, Service service) {
      super(service.proxy());
      this.name = name;
      this.names = names;
      this.service = service;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
      TextResponse result;
      try {
        requireOwnName(request);
        if (service.isProxied().test(request.getHttpURI().getPath())) {
          return super.handle(request, response, callback);
        }
        result = dispatch(request);
      } catch (HttpError e) {
        result = service.errorFormat().response(e.status(), String.valueOf(e.getMessage()));
      } catch (RegistryException.InvalidRequest e) {
        result =
            service.errorFormat().response(HttpError.BAD_REQUEST, String.valueOf(e.getMessage()));
      }
      result.write(response, callback);
      return true;
    }

    /**
     * Refuses requests of web pages: a page can make a browser send them, and must neither read nor
     * register anything.
     */
    private void requireOwnName(Request request) {
      String requestedName = Objects.requireNonNullElse(Request.getServerName(request), name);
      if (request.getHeaders().contains(HttpHeader.ORIGIN)) {
        throw new HttpError(
            HttpError.FORBIDDEN,
            "only programs on this host may use this port: send the request without Origin");
      }
      if (!requestedName.equalsIgnoreCase(name) && !names.contains(requestedName)) {
        throw new HttpError(
            HttpError.FORBIDDEN,
            "only programs on this host may use this port: send the request to localhost, "
                + "or add '%s' to the agent's --allowed-names".formatted(requestedName));
      }
    }

    private TextResponse dispatch(Request request) throws InterruptedException, IOException {
      String path = request.getHttpURI().getPath();
      var segments = new ArrayList<String>();
      for (String segment : path.substring(1).split("/", -1)) {
        segments.add(decoded(segment));
      }
      String method = request.getMethod().equals("HEAD") ? "GET" : request.getMethod();
      Optional<Route> first =
          service.routes().stream().filter(route -> route.match(segments).isPresent()).findFirst();
      if (first.isEmpty()) {
        return unknownPath(request);
      }
      var methods = new TreeSet<String>();
      for (Route route : service.routes()) {
        if (route.path().equals(first.get().path())) {
          if (route.method().equals(method)) {
            List<String> parts = route.match(segments).orElseThrow();
            return route
                .handler()
                .handle(new Call(parts, query(request), request.getHeaders(), body(request)));
          }
          methods.add(route.method());
        }
      }
      return otherMethod(request, methods);
    }

    /** Redirects a path with repeated slashes, as an address with a slash at its end causes. */
    private TextResponse unknownPath(Request request) {
      HttpURI uri = request.getHttpURI();
      if (!uri.getPath().contains("//")) {
        throw new HttpError(
            HttpError.NOT_FOUND,
            "there is no %s: see %s".formatted(uri.getPath(), service.manual()));
      }
      // Browsers read a backslash as a slash, and two slashes as the start of a host.
      String path = uri.getPath().replaceAll("/+", "/").replace("\\", "%5C");
      return new TextResponse(HttpStatus.MOVED_PERMANENTLY_301, "text/plain", "")
          .with("Location", uri.getQuery() == null ? path : path + "?" + uri.getQuery());
    }

    private TextResponse otherMethod(Request request, Set<String> methods) {
      String message =
          "%s does not support %s".formatted(request.getHttpURI().getPath(), request.getMethod());
      TextResponse response =
          HttpMethod.OPTIONS.is(request.getMethod())
              ? TextResponse.text("text/plain", "")
              : service.errorFormat().response(HttpStatus.METHOD_NOT_ALLOWED_405, message);
      return response.with("Allow", "OPTIONS," + String.join(",", methods));
    }

    /**
     * Decodes a path segment. Jetty's decoder ends it at a semicolon, which may be part of an id.
     */
    private static String decoded(String segment) {
      try {
        return URLDecoder.decode(segment.replace("+", "%2B"), UTF_8);
      } catch (IllegalArgumentException e) {
        throw new HttpError(HttpError.BAD_REQUEST, "the path has an invalid encoding");
      }
    }

    private static Fields query(Request request) {
      Fields query = Request.extractQueryParameters(request);
      // Jetty replaces invalid UTF-8 with this character.
      if (query.stream().anyMatch(field -> field.getValues().toString().indexOf('\ufffd') >= 0)) {
        throw new HttpError(HttpError.BAD_REQUEST, "the query is not UTF-8");
      }
      return query;
    }

    private static String body(Request request) throws IOException {
      try (InputStream in = Content.Source.asInputStream(request)) {
        byte[] bytes = in.readNBytes(BODY_BYTES_MAX + 1);
        if (bytes.length > BODY_BYTES_MAX) {
          throw new HttpError(413, "a body has at most %d bytes".formatted(BODY_BYTES_MAX));
        }
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      } catch (CharacterCodingException e) {
        throw new HttpError(HttpError.BAD_REQUEST, "the body is not UTF-8");
      } catch (UncheckedIOException e) {
        throw new IOException(e);
      }
    }
  }
}
