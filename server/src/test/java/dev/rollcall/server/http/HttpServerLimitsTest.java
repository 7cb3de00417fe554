package dev.rollcall.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.config.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests malformed requests, and the limits of headers and connections. */
class HttpServerLimitsTest {
  private static final HostPort ANY_PORT = new HostPort("127.0.0.1", 0);
  private static final String END = " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";

  private final HttpServer server =
      HttpServer.start(ANY_PORT, Optional.empty(), () -> "", List::of, 2);

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nonsense                                  | 400
          GET /livez HTTP/9.9                       | 505
          GET /livez HTTP/1.1~Host: a~Host: b       | 400
          GET /livez HTTP/1.1~Host: a~ b: c         | 400
          GET /livez HTTP/1.1~Host: a~x             | 400
          GET /livez HTTP/1.1                       | 400
          POST /livez HTTP/1.1~Host: a~Content-Length: -1 | 400
          POST /livez HTTP/1.1~Host: a~Content-Length: 1~Transfer-Encoding: chunked | 400
          """)
  void malformedRequestIsRefused(String request, int status) throws IOException {
    String response = RawHttp.exchange(server.port(), request.replace("~", "\r\n") + "\r\n\r\n");

    assertThat(response).startsWith("HTTP/1.1 " + status + " ").doesNotContain("<html");
  }

  @Test
  void headersHaveAtMostEightKibibytes() throws IOException {
    String start = "GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX: ";
    String padding = "a".repeat(8_192 - start.length() - 4);

    assertThat(RawHttp.exchange(server.port(), start + padding + "\r\n\r\n"))
        .startsWith("HTTP/1.1 200 ");
    assertThat(RawHttp.exchange(server.port(), start + padding + "aa\r\n\r\n"))
        .startsWith("HTTP/1.1 431 ")
        .doesNotContain("<html");
    assertThat(RawHttp.exchange(server.port(), "GET /" + "a".repeat(9_000) + END))
        .startsWith("HTTP/1.1 414 ");
  }

  @Test
  void idleConnectionTakesLittleHeap() throws IOException {
    int count = 500;
    var connections = new ArrayList<RawHttp>();
    try (var large = HttpServer.start(ANY_PORT, Optional.empty(), () -> "", List::of, count)) {
      long before = usedHeapBytes();
      for (int i = 0; i < count; i++) {
        var connection = new RawHttp(large.port());
        connections.add(connection);
        for (int request = 0; request < 2; request++) {
          connection.send("GET /livez HTTP/1.1\r\nHost: node-1:7402\r\n\r\n");
          assertThat(connection.line()).isEqualTo("HTTP/1.1 200 OK");
          String header;
          do {
            header = connection.line();
          } while (!header.isEmpty());
          assertThat(connection.line()).isEqualTo("ok");
        }
      }

      assertThat((usedHeapBytes() - before) / count).isLessThan(40 << 10);
    } finally {
      for (RawHttp connection : connections) {
        connection.close();
      }
    }
  }

  private static long usedHeapBytes() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  @Test
  void connectionAboveTheLimitDoesNotCloseEarlierOnes() throws IOException {
    String probe = "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n";
    try (var first = new RawHttp(server.port());
        var second = new RawHttp(server.port())) {
      for (RawHttp connection : List.of(first, second)) {
        connection.send(probe);
        assertThat(connection.line()).isEqualTo("HTTP/1.1 200 OK");
      }
      try (var third = new RawHttp(server.port())) {
        third.send(probe);
        assertThat(third.line()).isEqualTo("HTTP/1.1 200 OK");

        first.send("GET /v1/services" + END);

        // This server has no routes for clients, so the request gets as far as that refusal.
        assertThat(first.rest()).contains("NOT_READY").doesNotContain("limit of connections");
      }
    }
  }

  @Test
  void connectionAboveTheLimitServesOnlyThePagesForOperators() throws IOException {
    try (var first = new RawHttp(server.port());
        var second = new RawHttp(server.port())) {
      first.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n");
      second.send("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n");
      assertThat(first.line()).isEqualTo("HTTP/1.1 200 OK");
      assertThat(second.line()).isEqualTo("HTTP/1.1 200 OK");

      try (var third = new RawHttp(server.port())) {
        third.send("GET /v1/services HTTP/1.1\r\nHost: localhost\r\n\r\n");
        assertThat(third.rest())
            .startsWith("HTTP/1.1 503 ")
            .endsWith("this node has reached its limit of connections; use another node\n");
      }
      assertThat(RawHttp.exchange(server.port(), "GET /livez" + END)).startsWith("HTTP/1.1 200 ");
    }
  }
}
