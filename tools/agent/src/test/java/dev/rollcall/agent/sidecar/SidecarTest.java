package dev.rollcall.agent.sidecar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpServer;
import dev.rollcall.agent.check.Check.Probe;
import dev.rollcall.agent.check.CheckResult;
import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.check.TtlReports;
import dev.rollcall.agent.http.OwnNames;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.HostServices;
import dev.rollcall.agent.registry.LeaseFile;
import dev.rollcall.agent.registry.Offer;
import dev.rollcall.agent.registry.Registrar;
import dev.rollcall.client.ChannelFactory;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.internal.transport.SharedChannels;
import dev.rollcall.client.keys.Value;
import dev.rollcall.server.RegistryServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** The agent's interfaces for local programs, with a real node. */
class SidecarTest {
  private static final Host HOST = new Host("host-1", "127.0.0.1", false, "");
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir private static Path directory;

  private static RegistryServer node;
  private static RegistryClient client;
  private static HttpServer program;
  private static HostServices services;
  private static Thread registrarThread;
  private static Checks<Offer.Key> checks;
  private static Registrations registrations;
  private static Lookups lookups;
  private static Sidecar sidecar;

  @BeforeAll
  static void start() throws Exception {
    node =
        RegistryServer.start(
            "--data-dir=" + directory.resolve("data"),
            "--client-listen=127.0.0.1:0",
            "--peer-listen=127.0.0.1:0",
            "--http-listen=127.0.0.1:0");
    var channels = new SharedChannels();
    client = connect(channels);
    program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    program.createContext(
        "/",
        exchange -> {
          byte[] body =
              "%s %s %s"
                  .formatted(
                      exchange.getRequestMethod(),
                      exchange.getRequestURI(),
                      new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                  .getBytes(UTF_8);
          exchange.sendResponseHeaders(201, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    program.start();
    var renewals = new TtlReports();
    checks =
        new Checks<>(check ->
            check.probe() instanceof Probe.Renewal(String key, Duration ttl)
                ? renewals.await(key, ttl)
                : CheckResult.GOOD);
    var registrar = registrar();
    registrarThread = new Thread(registrar);
    registrarThread.start();
    services = new HostServices(registrar, checks, renewals, line -> {});
    registrations = registrations(services);
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    lookups = new Lookups(channels, SidecarTest::connect, new LookupMemory(), line -> {});
    sidecar = Sidecar.start(loopback, OwnNames.privateOnly(), lookups, services, registrations);
  }

  private static RegistryClient connect(ChannelFactory channels) {
    String endpoint = node.clientAddress().toString();
    return RegistryClient.builder().endpoints(endpoint).channels(channels).build();
  }

  private static Registrar registrar() {
    var file = new LeaseFile(directory.resolve("leases"), HOST, line -> {});
    return new Registrar(client, List::of, HOST, Duration.ofSeconds(15), file, line -> {});
  }

  private static Registrations registrations(HostServices services) throws IOException {
    return new Registrations(directory.resolve("registrations"), HOST, services, line -> {});
  }

  @AfterAll
  static void stop() throws InterruptedException {
    sidecar.close();
    lookups.close();
    checks.close();
    registrarThread.interrupt();
    registrarThread.join();
    program.stop(0);
    client.close();
    node.close();
  }

  @Test
  void programRegistersIsFoundAndDeregisters() throws Exception {
    assertThat(request("PUT", "/services/shop/s-1", description()).statusCode()).isEqualTo(204);
    awaitInstances("shop", 1);
    JsonObject instance =
        json("/services/shop").getAsJsonArray("instances").get(0).getAsJsonObject();
    assertThat(instance.get("id").getAsString()).isEqualTo("s-1");
    assertThat(instance.get("port").getAsInt()).isEqualTo(program.getAddress().getPort());
    assertThat(json("/services/shop").get("isCurrent").getAsBoolean()).isTrue();
    assertThat(json("/services/shop/s-1").get("state").getAsString()).isEqualTo("UP");
    assertThat(request("DELETE", "/services/shop/s-1", "").statusCode()).isEqualTo(204);
    awaitInstances("shop", 0);
    assertThat(request("GET", "/services/shop/s-1", "").statusCode()).isEqualTo(404);
  }

  @Test
  void programWithATtlCheckIsUpWhileItReports() throws Exception {
    String described = "{\"port\": 80, \"check\": {\"ttl\": \"1m\"}}";
    request("PUT", "/services/beat/b-1", described);
    assertThat(json("/services/beat/b-1").get("state").getAsString()).isEqualTo("NOT_CHECKED");
    assertThat(request("PUT", "/services/beat/b-1/renewal", "").statusCode()).isEqualTo(204);
    awaitInstances("beat", 1);
    request("PUT", "/services/beat/b-1/renewal?problem=no%20database", "");
    awaitInstances("beat", 0);
    assertThat(json("/services/beat/b-1").get("cause").getAsString()).isEqualTo("no database");
    assertThat(json("/services/beat/b-1").get("isRegistered").getAsBoolean()).isTrue();
    assertThat(request("PUT", "/services/beat/b-2/renewal", "").statusCode()).isEqualTo(404);
    assertThat(request("GET", "/healthcheck?appName=beat", "").statusCode()).isEqualTo(503);
    assertThat(json("/status?appName=beat").get("status").getAsString()).isEqualTo("DOWN");
  }

  @Test
  void registrationsSurviveARestartOfTheAgent() throws Exception {
    request("PUT", "/services/once/o%2F1", description());
    var key = new Offer.Key("once", "o/1");
    assertThat(services.status(key)).isPresent();
    var registrar = registrar(); // sends no requests
    try (var unusedChecks = new Checks<Offer.Key>(check -> CheckResult.bad("unused"))) {
      var next = new HostServices(registrar, unusedChecks, new TtlReports(), line -> {});
      registrations(next);
      assertThat(next.status(key)).isPresent();
    }
  }

  @Test
  void registrationsFollowTheAddressOfTheHost() throws Exception {
    var host = new Host("host-2", "10.0.0.7", false, "");
    new Registrations(directory.resolve("moving"), host, services, line -> {})
        .register("Moving", "m-1", "{port: 80, check: none}");
    host.moveTo("10.0.0.8");
    var instance = services.status(new Offer.Key("moving", "m-1")).orElseThrow().offer().instance();
    assertThat(instance.service()).isEqualTo("Moving");
    assertThat(instance.endpoints().getFirst().host()).isEqualTo("10.0.0.8");
  }

  @Test
  void callIsNotForwardedToAUdpPort() throws Exception {
    int port = program.getAddress().getPort();
    var udp = ServiceInstance.builder("quic").id("q-1").endpoint("main", "udp", "127.0.0.1", port);
    client.registerOnce(udp.metadata("eureka.vip", "quic").build(), Duration.ofMinutes(1));
    awaitInstances("quic", 1);
    assertThat(request("GET", "/proxy/quic/", "").statusCode()).isEqualTo(503);
    assertThat(lookups.service("quic").balancerAt("quic").orElseThrow().choose()).isEmpty();
  }

  @Test
  void routesOfPranaWork() throws Exception {
    var web =
        ServiceInstance.builder("Web")
            .id("w-1")
            .endpoint("main", "http", "10.1.1.1", 80)
            .metadata("eureka.vip", "web.vip")
            .build();
    client.registerOnce(web, Duration.ofMinutes(1));
    client.keys().put("timeout", Value.of("30"));

    assertThat(request("GET", "/ping", "").body()).isEqualTo("pong");
    awaitInstances("web", 1);
    assertThat(request("GET", "/eureka/hosts?appName=WEB", "").body())
        .isEqualTo("[\"10.1.1.1\"]\n");
    assertThat(request("GET", "/eureka/hosts?appName=web&vip=web.vip", "").body())
        .isEqualTo("[\"10.1.1.1\"]\n");
    assertThat(request("GET", "/eureka/hosts?appName=web&vip=other", "").body()).isEqualTo("[]\n");
    assertThat(request("GET", "/eureka/hosts", "").statusCode()).isEqualTo(400);
    assertThat(request("GET", "/dynamicproperties?id=timeout&id=none", "").body())
        .isEqualTo("{\"timeout\":\"30\",\"none\":null}\n");
    assertThat(json("/status?appName=nobody").get("status").getAsString()).isEqualTo("DOWN");
    request("PUT", "/services/well/w-1", description());
    awaitInstances("well", 1);
    assertThat(request("GET", "/healthcheck?appName=well", "").body())
        .isEqualTo("<health>ok</health>");
    assertThat(json("/status?appName=well").get("status").getAsString()).isEqualTo("UP");
  }

  @Test
  void callIsForwardedToAnInstance() throws Exception {
    request("PUT", "/services/echo/e-1", description());
    awaitInstances("echo", 1);
    HttpResponse<String> response = request("POST", "/proxy/echo/a%20b/c?d=e", "hello");
    assertThat(response.statusCode()).isEqualTo(201);
    assertThat(response.body()).isEqualTo("POST /a%20b/c?d=e hello");
    assertThat(request("GET", "/proxy?vip=echo&path=/x%3Fy=z", "").body()).isEqualTo("GET /x?y=z ");
    assertThat(raw("/proxy/echo/x?q=a|b&c={d}")).contains("GET /x?q=a%7Cb&c=%7Bd%7D");
    assertThat(request("GET", "/proxy/nobody/", "").statusCode()).isEqualTo(503);
    assertThat(request("GET", "/proxy", "").statusCode()).isEqualTo(400);
  }

  @Test
  void callFindsAVipAddressOfEureka() throws Exception {
    var there =
        ServiceInstance.builder("behind")
            .id("b-1")
            .endpoint("main", "http", "127.0.0.1", program.getAddress().getPort())
            .metadata("eureka.vip", "shop:80,other")
            .build();
    var elsewhere =
        ServiceInstance.builder("behind")
            .id("b-2")
            .endpoint("main", "http", "127.0.0.1", 1)
            .metadata("eureka.vip", "next")
            .build();
    client.registerOnce(there, Duration.ofMinutes(1));
    client.registerOnce(elsewhere, Duration.ofMinutes(1));
    for (int call = 0; call < 10; call++) {
      assertThat(request("GET", "/proxy?vip=shop:80&path=/x", "").body()).isEqualTo("GET /x ");
    }
    assertThat(request("GET", "/proxy?vip=other&path=/y", "").body()).isEqualTo("GET /y ");
    assertThat(request("GET", "/proxy?vip=none", "").statusCode()).isEqualTo(503);
  }

  @Test
  void failingInstanceGetsFewerCalls() throws Exception {
    request("PUT", "/services/torn/good", description());
    try (var broken = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> closeAllConnections(broken));
      request(
          "PUT", "/services/torn/bad", "{port: %d, check: none}".formatted(broken.getLocalPort()));
      awaitInstances("torn", 2);
      int failed = 0;
      for (int call = 0; call < 100; call++) {
        HttpResponse<String> response = request("GET", "/proxy/torn/", "");
        if (response.statusCode() != 201) {
          assertThat(response.statusCode()).isEqualTo(502);
          assertThat(response.body()).contains(":%d/ fails".formatted(broken.getLocalPort()));
          failed++;
        }
      }
      assertThat(failed).isBetween(1, 20); // before its ejection, and when it is retried
    }
    // This instance no longer listens, so another one gets the request.
    for (int call = 0; call < 20; call++) {
      assertThat(request("GET", "/proxy/torn/", "").statusCode()).isEqualTo(201);
    }
  }

  private static void closeAllConnections(ServerSocket server) {
    try {
      while (true) {
        try (Socket caller = server.accept()) {
          caller.setSoLinger(true, 0);
        }
      }
    } catch (IOException e) {
      return; // the test has ended
    }
  }

  @Test
  void nameServerAnswersOnTheHost() throws Exception {
    request("PUT", "/services/named/n-1", description());
    awaitInstances("named", 1);
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var http = new NodeHttp(Optional.empty(), Optional.empty(), false);
    var nodes = new NodeLookups("default", client.leases().hosts(), () -> List.of(), http);
    try (var names = new HostNames(lookups, HOST, services, nodes).start(loopback, 512)) {
      var resolver = new SimpleResolver(names.address());
      assertThat(resolved(resolver, "named.service.rollcall.", Type.SRV))
          .contains(" %d ".formatted(program.getAddress().getPort()));
      assertThat(resolved(resolver, "named.service.consul.", Type.A)).contains("127.0.0.1");
      assertThat(resolved(resolver, "unknown.service.consul.", Type.A)).contains("NXDOMAIN");
    }
  }

  private static String resolved(SimpleResolver resolver, String name, int type)
      throws IOException {
    var query = Record.newRecord(Name.fromConstantString(name), type, DClass.IN);
    return resolver.send(Message.newQuery(query)).toString();
  }

  @Test
  void invalidRequestIsRefusedInOneLine() throws Exception {
    assertThat(message("PUT", "/services/shop/s-1", "{}")).isEqualTo("a service needs a 'port'");
    assertThat(message("PUT", "/services/shop/s-1", "{port: 80, id: x}")).contains("of the path");
    assertThat(message("GET", "/services/a%20b", "")).contains("service must");
    assertThat(message("GET", "/nowhere", "")).contains("/openapi.yaml");
    assertThat(message("POST", "/ping", "")).isEqualTo("/ping does not support POST");
    var fromPage = HttpRequest.newBuilder(uri("/ping")).header("Origin", "http://x").build();
    assertThat(HTTP.send(fromPage, BodyHandlers.ofString()).statusCode()).isEqualTo(403);
  }

  @Test
  void callOnAClosedConnectionIsRetried() throws Exception {
    try (var program = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> respondOncePerConnection(program));
      String described = "{port: %d, check: none}".formatted(program.getLocalPort());
      request("PUT", "/services/closing/c-1", described);
      awaitInstances("closing", 1);
      for (int call = 0; call < 10; call++) {
        assertThat(request("GET", "/proxy/closing/", "").statusCode()).isEqualTo(204);
      }
      assertThat(request("POST", "/proxy/closing/", "").statusCode()).isEqualTo(502);
      request("DELETE", "/services/closing/c-1", "");
    }
  }

  /** Closes each connection at the second request. */
  private static void respondOncePerConnection(ServerSocket server) {
    try {
      while (true) {
        Socket caller = server.accept();
        Thread.ofVirtual().start(() -> respondOnce(caller));
      }
    } catch (IOException e) {
      return; // the test has ended
    }
  }

  private static void respondOnce(Socket caller) {
    try (caller) {
      var in = new BufferedReader(new InputStreamReader(caller.getInputStream(), UTF_8));
      readHead(in);
      caller.getOutputStream().write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(UTF_8));
      readHead(in);
    } catch (IOException e) {
      return; // the agent closed the connection
    }
  }

  private static void readHead(BufferedReader in) throws IOException {
    String line = in.readLine();
    while (line != null && !line.isEmpty()) {
      line = in.readLine();
    }
  }

  @Test
  void invalidUtf8IsRefused() throws Exception {
    byte[] body = "{\"port\": 80, \"metadata\": {\"owner\": \"Zo\u00eb\"}}".getBytes(ISO_8859_1);
    var request =
        HttpRequest.newBuilder(uri("/services/shop/latin"))
            .PUT(BodyPublishers.ofByteArray(body))
            .build();
    HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("not UTF-8");
    assertThat(request("GET", "/services/shop/latin", "").statusCode()).isEqualTo(404);
    request("PUT", "/services/shop/latin", "{\"port\": 80, \"check\": {\"ttl\": \"1m\"}}");
    assertThat(message("PUT", "/services/shop/latin/renewal?problem=%FC", ""))
        .contains("not UTF-8");
    request("DELETE", "/services/shop/latin", "");
  }

  @Test
  void concurrentCallsToOneInstanceDoNotWaitForEachOther() throws Exception {
    int callers = 150;
    var barrier = new CyclicBarrier(callers);
    var slow = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    slow.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    slow.createContext(
        "/",
        exchange -> {
          boolean areConcurrent = true;
          try {
            barrier.await(20, TimeUnit.SECONDS);
          } catch (BrokenBarrierException | InterruptedException | TimeoutException e) {
            areConcurrent = false;
          }
          exchange.sendResponseHeaders(areConcurrent ? 204 : 500, -1);
          exchange.close();
        });
    slow.start();
    request("PUT", "/services/slow/s-1", "{port: %d}".formatted(slow.getAddress().getPort()));
    awaitInstances("slow", 1);
    var calls = new ArrayList<CompletableFuture<HttpResponse<String>>>();
    for (int caller = 0; caller < callers; caller++) {
      var call = HttpRequest.newBuilder(uri("/proxy/slow/")).build();
      calls.add(HTTP.sendAsync(call, BodyHandlers.ofString()));
    }
    assertThat(calls).allMatch(call -> call.join().statusCode() == 204);
    request("DELETE", "/services/slow/s-1", "");
    slow.stop(0);
  }

  @Test
  void descriptionListsAllRoutes() throws Exception {
    var file =
        new Load(LoadSettings.builder().build())
            .loadFromString(request("GET", "/openapi.yaml", "").body());
    var described = new TreeSet<String>();
    map(map(file).get("paths"))
        .forEach((path, methods) ->
            map(methods).keySet().stream()
                .filter(method -> !method.equals("parameters"))
                .forEach(method -> described.add(method + " " + path)));
    var there = new TreeSet<>(Set.of("get /proxy", "get /proxy/{service}/{path}"));
    new Routes(lookups, services, registrations)
        .all.forEach(
            route -> there.add(route.method().toLowerCase(Locale.ROOT) + " " + route.path()));
    assertThat(described).isEqualTo(there);
  }

  private static Map<?, ?> map(@Nullable Object value) {
    return (Map<?, ?>) Objects.requireNonNull(value);
  }

  /** Sends a request without encoding special characters. */
  private static String raw(String target) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), sidecar.port())) {
      socket
          .getOutputStream()
          .write(
              ("GET " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                  .getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String description() {
    return "{\"port\": %d}".formatted(program.getAddress().getPort());
  }

  private static void awaitInstances(String service, int count) throws Exception {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (json("/services/" + service).getAsJsonArray("instances").size() != count) {
      assertThat(System.nanoTime()).as("%s has not %d", service, count).isLessThan(deadline);
      Thread.onSpinWait();
    }
  }

  private static String message(String method, String path, String body) throws Exception {
    HttpResponse<String> response = request(method, path, body);
    assertThat(response.statusCode()).isBetween(400, 499);
    return JsonParser.parseString(response.body()).getAsJsonObject().get("message").getAsString();
  }

  private static JsonObject json(String path) throws Exception {
    return JsonParser.parseString(request("GET", path, "").body()).getAsJsonObject();
  }

  private static HttpResponse<String> request(String method, String path, String body)
      throws Exception {
    var request = HttpRequest.newBuilder(uri(path)).method(method, BodyPublishers.ofString(body));
    return HTTP.send(request.build(), BodyHandlers.ofString());
  }

  private static URI uri(String path) {
    return URI.create("http://127.0.0.1:" + sidecar.port() + path);
  }
}
