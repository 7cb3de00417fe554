package dev.rollcall.http;

import static java.net.http.HttpClient.Builder.NO_PROXY;

import dev.rollcall.client.RegistryClient;
import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * An {@link HttpClient} that sends a request for {@code http://orders/items} to an instance of
 * {@code orders}, and other requests to the host in their URI. The timeout of a request covers the
 * whole call: all retries, and the response body unless the caller reads it as a stream.
 *
 * <p>Use one object per process, so that connections are reused. The certificate of an instance
 * must contain its registered host. Closing this client does not close the underlying one.
 */
public final class BalancedHttpClient extends HttpClient {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  private final HttpServices services;

  /** The client for requests that do not go to a service. */
  private final HttpClient http;

  private final HttpClient instanceHttp;

  private BalancedHttpClient(HttpServices services, HttpClient http, HttpClient instanceHttp) {
    this.services = services;
    this.http = http;
    this.instanceHttp = instanceHttp;
  }

  /**
   * Returns a client for the services of a registry, with its own connections. Requests to
   * instances do not use the JVM's proxy.
   */
  public static HttpClient of(RegistryClient registry) {
    return new BalancedHttpClient(
        HttpServices.of(registry),
        HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build(),
        HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).proxy(NO_PROXY).build());
  }

  /**
   * Returns a client with custom rules.
   *
   * @param http the underlying client. Set its connect timeout, to limit the delay when a host is
   *     unreachable
   */
  public static HttpClient over(HttpServices services, HttpClient http) {
    return new BalancedHttpClient(services, http, http);
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    Service service = find(request);
    return service == null
        ? http.send(request, handler)
        : new JdkCall<>(instanceHttp, service, request, handler, timeout()).send();
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    return sendAsync(request, handler, null);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, @Nullable PushPromiseHandler<T> pushes) {
    Service service = find(request);
    return service == null
        ? http.sendAsync(request, handler, pushes)
        : new JdkCall<>(instanceHttp, service, request, handler, timeout()).sendAsync(pushes);
  }

  private Duration timeout() {
    return services.timeout(Optional.empty());
  }

  private @Nullable Service find(HttpRequest request) {
    var uri = request.uri();
    return services.find(uri.getScheme(), uri.getHost(), uri.getPort());
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return http.cookieHandler();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return http.connectTimeout();
  }

  @Override
  public Redirect followRedirects() {
    return http.followRedirects();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return http.proxy();
  }

  @Override
  public SSLContext sslContext() {
    return http.sslContext();
  }

  @Override
  public SSLParameters sslParameters() {
    return http.sslParameters();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return http.authenticator();
  }

  @Override
  public Version version() {
    return http.version();
  }

  @Override
  public Optional<Executor> executor() {
    return http.executor();
  }

  /** Returns the builder of the underlying client, because web sockets are not balanced. */
  @Override
  public WebSocket.Builder newWebSocketBuilder() {
    return http.newWebSocketBuilder();
  }
}
