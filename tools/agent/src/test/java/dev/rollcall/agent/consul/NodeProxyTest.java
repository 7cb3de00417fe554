package dev.rollcall.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rollcall.agent.http.LocalServer;
import dev.rollcall.agent.http.OwnNames;
import dev.rollcall.agent.http.TextResponse;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.Nodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeProxyTest {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private HttpServer responsive;

  @BeforeEach
  void start() throws IOException {
    responsive = HttpServer.create(ANY_PORT, 0);
    responsive.createContext(
        "/",
        exchange -> {
          byte[] body = exchange.getRequestURI().toString().getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    responsive.start();
  }

  @AfterEach
  void stop() {
    responsive.stop(0);
  }

  /** The node accepts connections but does not respond, like a stopped process. */
  @Test
  void unresponsiveNodeIsReplaced() throws Exception {
    try (var unresponsive = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      assertThat(requestWithFirstNode(unresponsive.getLocalPort()))
          .isEqualTo("/v1/health/service/a?index=7&wait=10m");
    }
  }

  /** A node that stops gracefully responds to its waiting requests with an error. */
  @Test
  void stoppingNodeIsReplaced() throws Exception {
    HttpServer stopping = HttpServer.create(ANY_PORT, 0);
    stopping.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(503, -1);
          exchange.close();
        });
    stopping.start();
    assertThat(requestWithFirstNode(stopping.getAddress().getPort()))
        .isEqualTo("/v1/health/service/a?index=7&wait=10m");
    stopping.stop(0);
  }

  @Test
  void unreachableNodeIsReplaced() throws Exception {
    int closedPort;
    try (var closed = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      closedPort = closed.getLocalPort();
    }
    assertThat(requestWithFirstNode(closedPort)).isEqualTo("/v1/health/service/a?index=7&wait=10m");
  }

  /** Sends a request to an agent that uses the node at this port first. */
  private String requestWithFirstNode(int firstPort) throws IOException {
    var nodes =
        new Nodes<>(
            () -> List.of(node(firstPort), node(responsive.getAddress().getPort())), count -> 0);
    Thread refreshThread = Thread.ofVirtual().start(nodes);
    TestHost.await(() -> nodes.current().isPresent());
    var service =
        new LocalServer.Service(
            "--consul-listen",
            "docs/consul.md",
            Duration.ofMinutes(1),
            List.of(),
            path -> true,
            new NodeProxy(new Host("host-1", "127.0.0.1", false, ""), nodes, Optional.empty()),
            (status, message) -> new TextResponse(status, "text/plain", message));
    try (var server = LocalServer.start(ANY_PORT, OwnNames.privateOnly(), service)) {
      URI agent = node(server.port());
      return TestHost.send("GET", agent.resolve("/v1/health/service/a?index=7&wait=10m"), "")
          .body();
    } finally {
      refreshThread.interrupt();
    }
  }

  private static URI node(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }
}
