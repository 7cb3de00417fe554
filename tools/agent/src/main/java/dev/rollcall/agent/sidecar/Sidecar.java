package dev.rollcall.agent.sidecar;

import dev.rollcall.agent.http.LocalServer;
import dev.rollcall.agent.http.OwnNames;
import dev.rollcall.agent.http.TextResponse;
import dev.rollcall.agent.registry.HostServices;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

/** The agent's HTTP interface for programs on this host: docs/agent.md. */
public final class Sidecar implements AutoCloseable {
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private final LocalServer server;

  private Sidecar(LocalServer server) {
    this.server = server;
  }

  /**
   * Binds the port and serves it.
   *
   * @throws IOException when the port cannot be bound
   */
  public static Sidecar start(
      InetSocketAddress at,
      OwnNames names,
      Lookups lookups,
      HostServices services,
      Registrations registrations)
      throws IOException {
    var routes = new Routes(lookups, services, registrations);
    return new Sidecar(
        LocalServer.start(
            at,
            names,
            new LocalServer.Service(
                "--listen",
                "/openapi.yaml",
                IDLE_TIMEOUT,
                routes.all,
                ServiceProxy::handlesPath,
                new ServiceProxy(lookups),
                TextResponse::error)));
  }

  /** Returns the port that is bound. */
  public int port() {
    return server.port();
  }

  @Override
  public void close() {
    server.close();
  }
}
