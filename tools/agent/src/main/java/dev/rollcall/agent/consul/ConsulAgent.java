package dev.rollcall.agent.consul;

import dev.rollcall.agent.http.LocalServer;
import dev.rollcall.agent.http.OwnNames;
import dev.rollcall.agent.http.TextResponse;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.Nodes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** The HTTP port with the interface of Consul's agent: docs/consul.md. */
public final class ConsulAgent implements AutoCloseable {
  /** Longer than blocking queries, which wait for up to ten minutes and a random extra time. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(12);

  private static final String SAMPLE =
      """
      {"Name": "a", "Address": "127.0.0.1", "Check": {"HTTP": "http://localhost", "Interval": "1s"}}
      """;

  private final LocalServer server;
  private final ConsulServices services;
  private final Thread refreshThread;

  private ConsulAgent(LocalServer server, ConsulServices services, Thread refreshThread) {
    this.server = server;
    this.services = services;
    this.refreshThread = refreshThread;
  }

  /**
   * Binds the port and serves it.
   *
   * @param services closed with the port
   * @param nodes returns the HTTP addresses of nodes; may block
   * @param tls supplies the TLS context for nodes with TLS
   * @throws IOException when the port cannot be bound
   */
  public static ConsulAgent start(
      InetSocketAddress at,
      OwnNames names,
      ConsulServices services,
      Supplier<List<URI>> nodes,
      Optional<Supplier<SSLContext>> tls)
      throws IOException {
    Thread.startVirtualThread(() -> loadClasses(services.host()));
    var nodeSet = new Nodes<>(nodes, count -> ThreadLocalRandom.current().nextInt(count));
    var server =
        LocalServer.start(
            at,
            names,
            new LocalServer.Service(
                "--consul-listen",
                "docs/consul.md",
                IDLE_TIMEOUT,
                AgentRoutes.all(services, nodeSet),
                AgentRoutes::isProxied,
                new SessionDelay(services, new NodeProxy(services.host(), nodeSet, tls)),
                (status, message) -> new TextResponse(status, "text/plain", message)));
    return new ConsulAgent(
        server, services, Thread.ofVirtual().name("consul-members").start(nodeSet));
  }

  /** Converts a sample, so that the first registration does not wait for its classes. */
  private static void loadClasses(Host host) {
    var sample = Registration.of(ConsulJson.parse(SAMPLE));
    List<LocalCheck> checks =
        sample.checks().stream().map(it -> LocalCheck.of(sample.id(), it)).toList();
    var unusedText = new SavedService(Optional.of(sample), checks).text();
    var unusedOffer = Descriptions.offer(host, sample.service(), checks);
  }

  /** Returns the port that is bound. */
  public int port() {
    return server.port();
  }

  @Override
  public void close() {
    refreshThread.interrupt();
    server.close();
    services.close();
  }
}
