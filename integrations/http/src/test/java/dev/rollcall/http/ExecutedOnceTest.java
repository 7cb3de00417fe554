package dev.rollcall.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.http.Instance.Behavior;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that requests are executed once, and that instances are not ejected, if something fails
 * after the request or on another host.
 */
class ExecutedOnceTest {
  private static final int CALLS = 30;

  @TempDir private static Path data;
  private static Registry registry;

  /** Calls an instance with one of the HTTP clients. */
  interface Caller {
    void call(String method, String uri) throws Exception;
  }

  @BeforeAll
  static void start() throws InterruptedException {
    registry = new Registry(data);
  }

  @AfterAll
  static void stop() {
    registry.close();
  }

  private static Caller blocking(HttpClient http) {
    HttpClient balanced = BalancedHttpClient.over(registry.services, http);
    return (method, uri) -> balanced.send(request(method, uri), BodyHandlers.ofString());
  }

  private static Caller async(HttpClient http) {
    HttpClient balanced = BalancedHttpClient.over(registry.services, http);
    return (method, uri) -> {
      try {
        balanced.sendAsync(request(method, uri), BodyHandlers.ofString()).get();
      } catch (ExecutionException e) {
        throw (Exception) e.getCause();
      }
    };
  }

  private static HttpRequest request(String method, String uri) {
    var body = method.equals("POST") ? BodyPublishers.ofString("10 EUR") : BodyPublishers.noBody();
    return HttpRequest.newBuilder(URI.create(uri)).method(method, body).build();
  }

  private static Caller apache(HttpClientBuilder settings) {
    CloseableHttpClient balanced = BalancedApacheClient.over(registry.services, settings);
    return (method, uri) -> {
      var request = new HttpUriRequestBase(method, URI.create(uri));
      if (method.equals("POST")) {
        request.setEntity(new StringEntity("10 EUR"));
      }
      balanced.execute(request, answer -> answer.getCode());
    };
  }

  private static HttpClient.Builder plain() {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
  }

  /** Returns clients that follow redirects. */
  static Stream<Arguments> callers() {
    HttpClient redirecting = plain().followRedirects(HttpClient.Redirect.NORMAL).build();
    return Stream.of(
        Arguments.of("send", blocking(redirecting)),
        Arguments.of("sendAsync", async(redirecting)),
        Arguments.of("Apache HttpClient", apache(HttpClients.custom())));
  }

  private static List<Instance> createThree(Callable factory) throws Exception {
    return List.of(factory.call(), factory.call(), factory.call());
  }

  private interface Callable {
    Instance call() throws IOException;
  }

  /** Checks that no instance is ejected: each gets a third of the calls. */
  private static void assertOneRequestForEachCall(List<Instance> instances) {
    assertThat(instances).allSatisfy(it -> assertThat(it.requests).hasSize(CALLS / 3));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("callers")
  void redirectToAHostThatRefuses(String name, Caller caller) throws Exception {
    String unreachable = "http://127.0.0.1:" + Registry.refusing().port() + "/receipts/1";
    List<Instance> instances = createThree(() -> Instance.redirecting(unreachable));
    String shop = registry.serve(instances.toArray(Instance[]::new));
    for (int i = 0; i < CALLS; i++) {
      assertThatThrownBy(() -> caller.call("POST", shop)).isInstanceOf(ConnectException.class);
    }
    assertOneRequestForEachCall(instances);
    for (int i = 0; i < CALLS; i++) {
      assertThatThrownBy(() -> caller.call("GET", shop)).isInstanceOf(ConnectException.class);
    }
    assertThat(instances).allSatisfy(it -> assertThat(it.requests).hasSizeGreaterThan(CALLS / 2));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("callers")
  void instanceThatCrashesDuringTheRequest(String name, Caller caller) throws Exception {
    List<Instance> crashing = createThree(() -> new Instance(Behavior.CRASHES));
    String shop = registry.serve(crashing.toArray(Instance[]::new));
    assertThatThrownBy(() -> caller.call("POST", shop)).isInstanceOf(IOException.class);
    assertThat(crashing.stream().flatMap(it -> it.requests.stream())).hasSize(1);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("callers")
  void refusedPostGoesToAnotherInstance(String name, Caller caller) throws Exception {
    var working = new Instance(Behavior.OK);
    String shop = registry.serve(working, Registry.refusing());
    for (int i = 0; i < CALLS; i++) {
      caller.call("POST", shop);
    }
    assertThat(working.requests).hasSize(CALLS);
  }

  static Stream<Arguments> callersByProxy() throws IOException {
    int port = Registry.refusing().port();
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    HttpClient proxied = plain().proxy(ProxySelector.of(address)).build();
    return Stream.of(
        Arguments.of("send", blocking(proxied)),
        Arguments.of("sendAsync", async(proxied)),
        Arguments.of(
            "Apache HttpClient",
            apache(HttpClients.custom().setProxy(new HttpHost("127.0.0.1", port)))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("callersByProxy")
  void proxyThatRefuses(String name, Caller caller) throws Exception {
    List<Instance> instances = createThree(() -> new Instance(Behavior.OK));
    String shop = registry.serve(instances.toArray(Instance[]::new));
    for (int i = 0; i < CALLS; i++) {
      assertThatThrownBy(() -> caller.call("POST", shop)).isInstanceOf(ConnectException.class);
    }
    Caller direct = blocking(plain().build());
    for (int i = 0; i < CALLS; i++) {
      direct.call("POST", shop);
    }
    assertOneRequestForEachCall(instances);
  }

  /** Tests interceptors that fetch a token or report each response, while their server is down. */
  @Test
  void interceptorsWithAnUnreachableServer() throws Exception {
    List<Instance> instances = createThree(() -> new Instance(Behavior.OK));
    String shop = registry.serve(instances.toArray(Instance[]::new));
    Caller withToken =
        apache(
            HttpClients.custom()
                .addRequestInterceptorLast((request, entity, context) -> {
                  throw new ConnectException("the token server refuses");
                }));
    Caller audited =
        apache(
            HttpClients.custom()
                .addResponseInterceptorFirst((response, entity, context) -> {
                  throw new ConnectException("the audit server refuses");
                }));
    for (int i = 0; i < CALLS; i++) {
      assertThatThrownBy(() -> withToken.call("POST", shop)).isInstanceOf(ConnectException.class);
    }
    assertThat(instances).allSatisfy(it -> assertThat(it.requests).isEmpty());
    for (int i = 0; i < CALLS; i++) {
      assertThatThrownBy(() -> audited.call("POST", shop)).isInstanceOf(ConnectException.class);
    }
    assertOneRequestForEachCall(instances);
  }
}
