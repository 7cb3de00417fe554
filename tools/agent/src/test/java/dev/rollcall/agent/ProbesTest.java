package dev.rollcall.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rollcall.agent.check.Check;
import dev.rollcall.agent.check.Check.Probe;
import dev.rollcall.agent.check.CheckResult;
import dev.rollcall.agent.check.TtlReports;
import dev.rollcall.agent.docker.Engine;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Probes services simulated by this test. */
class ProbesTest {
  private static final String LOOPBACK = "127.0.0.1";

  private final Engine engine = Engine.at("unix:///nowhere", Map.of());
  private final Probes probes = new Probes(engine, new TtlReports(), true, ProbesTest::resolve);
  private HttpServer server;

  /** Makes a second loopback address look like another host. */
  private static List<InetAddress> resolve(String host) throws UnknownHostException {
    return List.of(InetAddress.getAllByName(host.equals("127.0.0.2") ? "192.0.2.1" : host));
  }

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          String query = exchange.getRequestURI().getQuery();
          if (query != null) {
            exchange.getResponseHeaders().add("Location", query);
          }
          exchange.sendResponseHeaders(Integer.parseInt(path.substring(1)), -1);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() throws IOException {
    server.stop(0);
    probes.close();
    engine.close();
  }

  @ParameterizedTest
  @CsvSource({
    "/204, good",
    "/302?/200, good",
    "/301?200, good",
    "/307?http://127.0.0.1:PORT/200, good",
    "/302?/503, bad: responds with 503",
    "/302?/429, warning: responds with 429",
    "/302?http://localhost:PORT/200, good",
    "/302?http://127.0.0.2:PORT/200, bad: responds with 302 and redirects to 127.0.0.2",
    "/302, bad: responds with 302",
    "/302?/302?/302, bad: responds with 302",
    "/429, warning: responds with 429",
    "/500, bad: responds with 500"
  })
  void responseIsASuccessAWarningOrAFailure(String path, String expected)
      throws InterruptedException {
    int port = server.getAddress().getPort();
    String target = path.replace("PORT", Integer.toString(port));
    assertThat(probe(new Probe.Http("GET", false, LOOPBACK, port, target, false)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, good", "1, warning: exits with 1", "2, bad: exits with 2"})
  void scriptCanReturnAWarning(int code, String expected) throws InterruptedException {
    assertThat(probe(new Probe.OnHost("exit " + code))).isEqualTo(expected);
  }

  @Test
  void requestHasItsOptionsAndTheResultHasTheContent() throws InterruptedException {
    server.createContext(
        "/echo",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write(
                  String.valueOf(exchange.getRequestHeaders().get("User-Agent")).getBytes(UTF_8));
          exchange.getRequestBody().transferTo(exchange.getResponseBody());
          exchange.close();
        });
    var options =
        new Probe.Http.Options(Map.of("User-Agent", List.of("me")), "a long body", "", false, 10);
    int port = server.getAddress().getPort();
    assertThat(
            result(new Probe.Http("POST", false, LOOPBACK, port, "/echo", false, options)).output())
        .isEqualTo("HTTP POST http://127.0.0.1:%d/echo: 200 OK Output: [me]a long", port);
    assertThat(probe(new Probe.Http("GET", false, LOOPBACK, port, "/302?/200", false, options)))
        .isEqualTo("bad: responds with 302");
  }

  /** The first message of a TLS client has the name as plain text. */
  @Test
  void tlsSendsTheServerName() throws Exception {
    var options = new Probe.Http.Options(Map.of(), "", "shop.example.test", true, 0);
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = listener.getLocalPort();
      for (Probe probe :
          List.of(
              new Probe.Http("GET", true, LOOPBACK, port, "/", false, options),
              new Probe.Http2Ping(LOOPBACK, port, true, false, "shop.example.test"),
              new Probe.Grpc(LOOPBACK, port, "", true, false, "shop.example.test"))) {
        var result = new FutureTask<>(() -> probe(probe));
        Thread.startVirtualThread(result);
        try (Socket connection = listener.accept()) {
          var in = new DataInputStream(connection.getInputStream());
          in.skipNBytes(3);
          assertThat(new String(in.readNBytes(in.readUnsignedShort()), ISO_8859_1))
              .contains("shop.example.test");
        }
        assertThat(result.get()).startsWith("bad: ");
      }
    }
  }

  @Test
  void onlyAServerOfHttp2RespondsToAPing() throws Exception {
    Server grpc =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .build()
            .start();
    try {
      assertThat(probe(new Probe.Http2Ping(LOOPBACK, grpc.getPort(), false, false, "")))
          .isEqualTo("good");
      assertThat(
              probe(new Probe.Http2Ping(LOOPBACK, server.getAddress().getPort(), false, false, "")))
          .startsWith("bad: ");
    } finally {
      grpc.shutdownNow();
    }
  }

  @Test
  void udpFailsOnlyAtAClosedPort() throws Exception {
    Probe udp;
    try (var silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      udp = new Probe.Udp(LOOPBACK, silent.getLocalPort());
      var brief = Duration.ofMillis(50);
      assertThat(probes.probe(new Check(udp, brief, brief, false, 1, 1, Optional.empty())))
          .isEqualTo(CheckResult.GOOD);
    }
    assertThat(probe(udp)).isEqualTo("bad: the port is closed");
  }

  /** Probes do not use the JVM's proxy. */
  @Test
  void checksDoNotUseAProxy() throws Exception {
    ProxySelector before = ProxySelector.getDefault();
    var health = new HealthStatusManager();
    Server grpc =
        Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
            .addService(health.getHealthService())
            .build()
            .start();
    try {
      ProxySelector.setDefault(new SingleProxy(closedPort()));
      int port = server.getAddress().getPort();
      assertThat(probe(new Probe.Http("GET", false, LOOPBACK, port, "/200", false)))
          .isEqualTo("good");
      assertThat(probe(new Probe.Tcp(LOOPBACK, port))).isEqualTo("good");
      assertThat(probe(new Probe.Grpc(LOOPBACK, grpc.getPort(), "", false, false)))
          .isEqualTo("good");
    } finally {
      ProxySelector.setDefault(before);
      grpc.shutdownNow();
    }
  }

  private static SocketAddress closedPort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalSocketAddress();
    }
  }

  /** A proxy for all requests. */
  private static final class SingleProxy extends ProxySelector {
    private final SocketAddress address;

    SingleProxy(SocketAddress address) {
      this.address = address;
    }

    @Override
    public List<Proxy> select(URI uri) {
      boolean isHttp = uri.getScheme().startsWith("http");
      return List.of(new Proxy(isHttp ? Proxy.Type.HTTP : Proxy.Type.SOCKS, address));
    }

    @Override
    public void connectFailed(URI uri, SocketAddress at, IOException failure) {}
  }

  private CheckResult result(Probe probe) throws InterruptedException {
    var tenSeconds = Duration.ofSeconds(10);
    return probes.probe(new Check(probe, tenSeconds, tenSeconds, false, 1, 1, Optional.empty()));
  }

  private String probe(Probe probe) throws InterruptedException {
    CheckResult result = result(probe);
    return result.equals(CheckResult.GOOD)
        ? "good"
        : (result.isGood() ? "warning: " : "bad: ") + result.cause();
  }
}
