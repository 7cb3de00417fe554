package dev.rollcall.chaos.xds;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.rollcall.chaos.calls.TextService;
import dev.rollcall.client.Endpoint;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.registration.Registration;
import io.grpc.Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * An instance of a service that registers itself, and serves gRPC or HTTP at each of its endpoints.
 * It responds with its id, or with {@code ID:ENDPOINT} at an endpoint that is not named after its
 * protocol.
 */
final class Instance implements AutoCloseable {
  private static final Duration GRACE = Duration.ofMinutes(5);
  private static final int BACKLOG = 4096;

  /** Logs a stack trace for each call that is open when its caller is killed. */
  private static final Logger TRANSPORT_LOG = Logger.getLogger("io.grpc.netty");

  static {
    TRANSPORT_LOG.setLevel(Level.SEVERE);
    System.setProperty("sun.net.httpserver.nodelay", "true");
    // A request fails if the server closes an idle connection just when Envoy reuses it.
    System.setProperty("sun.net.httpserver.maxIdleConnections", "100000");
    System.setProperty("sun.net.httpserver.idleInterval", "3600");
  }

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Runnable> stops = new ArrayList<>();
  private final Registration registration;

  /**
   * Starts the instance, and waits until it is registered.
   *
   * @param onRequest runs before each response
   */
  Instance(RegistryClient registry, ServiceInstance instance, Duration ttl, Runnable onRequest) {
    for (Endpoint endpoint : instance.endpoints()) {
      String suffix = endpoint.name().equals(endpoint.protocol()) ? "" : ":" + endpoint.name();
      Supplier<String> response =
          () -> {
            onRequest.run();
            return instance.id() + suffix;
          };
      try {
        stops.add(
            endpoint.protocol().equals("grpc")
                ? serveGrpc(endpoint, response)
                : serveHttp(endpoint, response));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    registration = registry.registerAndWait(instance, ttl);
  }

  private Runnable serveGrpc(Endpoint endpoint, Supplier<String> response) throws IOException {
    Server server = TextService.start(endpoint.port(), request -> response.get(), threads);
    return () -> TextService.stop(server);
  }

  private Runnable serveHttp(Endpoint endpoint, Supplier<String> response) throws IOException {
    var server =
        HttpServer.create(new InetSocketAddress(endpoint.host(), endpoint.port()), BACKLOG);
    server.setExecutor(threads);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          byte[] body = response.get().getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    return () -> server.stop(0);
  }

  String id() {
    return registration.instance().id();
  }

  String service() {
    return registration.instance().service();
  }

  /** Drains the instance. */
  void drain() {
    registration.drain(GRACE).join();
  }

  /** Deregisters the instance, and stops it. */
  @Override
  public void close() {
    registration.close();
    stops.forEach(Runnable::run);
    stops.clear();
    threads.shutdownNow();
  }
}
