package dev.rollcall.agent.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.rollcall.agent.check.Check;
import dev.rollcall.agent.check.CheckResult;
import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.check.TtlReports;
import dev.rollcall.agent.http.OwnNames;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.HostServices;
import dev.rollcall.agent.registry.LeaseFile;
import dev.rollcall.agent.registry.Offer;
import dev.rollcall.agent.registry.Registrar;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.server.RegistryServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A node, and an agent with Consul's interface. */
final class TestHost implements AutoCloseable {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final long TIMEOUT_NANOS = 20_000_000_000L;

  private final Host host = new Host("host-1", "127.0.0.1", false, "z1");
  private final Path directory;
  private final RegistryServer node;
  private final RegistryClient client;
  private final TtlReports reports = new TtlReports();
  private final Checks<Offer.Key> checks = new Checks<>(this::probe);
  private final Registrar registrar;
  private final Thread registrarThread;
  private final ConsulAgent agent;

  /** The result of HTTP and TCP checks. */
  private volatile CheckResult probeResult = CheckResult.GOOD;

  TestHost(Path directory) throws IOException, InterruptedException {
    this(directory, "default");
    startRegistrar();
  }

  /** Starts a host whose agent writes nothing until {@link #startRegistrar}. */
  TestHost(Path directory, String namespace) throws IOException, InterruptedException {
    this.directory = directory;
    node =
        RegistryServer.start(
            "--data-dir=" + directory.resolve("data"),
            "--client-listen=127.0.0.1:0",
            "--peer-listen=127.0.0.1:0",
            "--http-listen=127.0.0.1:0");
    client =
        RegistryClient.builder()
            .endpoints(node.clientAddress().toString())
            .namespace(namespace)
            .build();
    registrar = registrar();
    registrarThread = new Thread(registrar);
    URI http = nodeHttp();
    agent =
        ConsulAgent.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new OwnNames(() -> List.of("consul.example.com")),
            consulServices(registrar),
            () -> List.of(http),
            Optional.empty());
  }

  void startRegistrar() {
    registrarThread.start();
  }

  private Registrar registrar() {
    var file = new LeaseFile(directory.resolve("leases"), host, line -> {});
    return new Registrar(client, List::of, host, Duration.ofSeconds(15), file, line -> {});
  }

  private ConsulServices consulServices(Registrar registrar) throws IOException {
    var services = new HostServices(registrar, checks, reports, line -> {});
    return new ConsulServices(
        directory.resolve("consul"),
        host,
        services,
        this::probe,
        new ConsulServices.Times(Duration.ZERO, Duration.ofHours(1)),
        line -> {});
  }

  /** Returns the services that a restarted agent loads. */
  ConsulServices afterRestart() throws IOException {
    return consulServices(registrar());
  }

  private CheckResult probe(Check check) {
    return probeResult;
  }

  /** Sets the result of HTTP and TCP checks. */
  void setProbeResult(CheckResult result) {
    probeResult = result;
  }

  /** Waits until the registry has all changes of the agent. */
  void awaitRegistry() {
    try {
      registrar.awaitRegistry(Duration.ofNanos(TIMEOUT_NANOS));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  void moveTo(String address) {
    host.moveTo(address);
  }

  RegistryClient client() {
    return client;
  }

  URI nodeHttp() {
    return URI.create("http://" + node.httpAddress());
  }

  URI agentHttp() {
    return URI.create("http://127.0.0.1:" + agent.port());
  }

  /** Returns the JSON at a path of the agent. */
  JsonElement get(String path) {
    return JsonParser.parseString(send("GET", agentHttp().resolve(path), "").body());
  }

  /** Sends a change to a path below {@code /v1/agent}; returns the status and the body. */
  String put(String path, String body) {
    HttpResponse<String> response = send("PUT", agentHttp().resolve("/v1/agent/" + path), body);
    return response.statusCode() + " " + response.body();
  }

  /** Sends a request, and returns the response. */
  static HttpResponse<String> send(String method, URI uri, String body) {
    var request =
        HttpRequest.newBuilder(uri)
            .method(method, BodyPublishers.ofString(body))
            .header("Content-Type", "application/json")
            .header("Accept", "application/json")
            .build();
    try {
      return HTTP.send(request, BodyHandlers.ofString());
    } catch (IOException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - deadline).isNegative();
    }
  }

  @Override
  public void close() {
    agent.close();
    checks.close();
    registrarThread.interrupt();
    client.close();
    node.close();
  }
}
