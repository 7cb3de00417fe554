package dev.rollcall.spring.balance;

import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Sends requests with the application's HTTP client, and reports to the attempt when a request is
 * sent.
 */
final class ReportingHttpClient extends HttpClient {
  private final HttpClient http;
  private final Attempt attempt;

  ReportingHttpClient(HttpClient http, Attempt attempt) {
    this.http = http;
    this.attempt = attempt;
  }

  /**
   * Reports the request as sent when {@code java.net.http} reads the length of the body: it does
   * that once it has a connection, just before it sends the headers.
   */
  private record ReportingBodyPublisher(BodyPublisher body, Attempt attempt)
      implements BodyPublisher {
    @Override
    public long contentLength() {
      attempt.onSending();
      return body.contentLength();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
      body.subscribe(subscriber);
    }
  }

  /**
   * Adds a reporting body. A request without a body is left unchanged if the client does not follow
   * redirects.
   */
  private HttpRequest reporting(HttpRequest request) {
    if (request.bodyPublisher().isEmpty() && http.followRedirects() == Redirect.NEVER) {
      return request;
    }
    var body =
        new ReportingBodyPublisher(
            request.bodyPublisher().orElseGet(BodyPublishers::noBody), attempt);
    return HttpRequest.newBuilder(request, (name, value) -> true)
        .method(request.method(), body)
        .build();
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    return http.send(reporting(request), handler);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    return http.sendAsync(reporting(request), handler);
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, PushPromiseHandler<T> pushes) {
    return http.sendAsync(reporting(request), handler, pushes);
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
}
