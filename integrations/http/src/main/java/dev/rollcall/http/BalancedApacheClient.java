package dev.rollcall.http;

import dev.rollcall.client.RegistryClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.config.Configurable;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.CloseableHttpResponse;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.routing.RoutingSupport;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.HttpClientResponseHandler;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;

/**
 * A client of Apache HttpClient 5 that sends a request for {@code http://orders/items} to an
 * instance of {@code orders}, and other requests to the host in their URI. The response timeout of
 * a request covers the whole call, with retries and the response handler.
 *
 * <p>The certificate of an instance must contain its registered host. Closing this client closes
 * its connections.
 */
public final class BalancedApacheClient extends CloseableHttpClient {
  private static final int CONNECTIONS_PER_INSTANCE = 100;
  private static final int CONNECTIONS = 1_000;
  private static final int CONNECT_SECONDS = 2;

  private final HttpServices services;
  private final CloseableHttpClient http;

  private BalancedApacheClient(HttpServices services, CloseableHttpClient http) {
    this.services = services;
    this.http = http;
  }

  /**
   * Returns a client for the services of a registry, with up to 100 connections to each instance.
   */
  public static CloseableHttpClient of(RegistryClient registry) {
    var connections =
        PoolingHttpClientConnectionManagerBuilder.create()
            .setMaxConnPerRoute(CONNECTIONS_PER_INSTANCE)
            .setMaxConnTotal(CONNECTIONS)
            .setDefaultConnectionConfig(
                ConnectionConfig.custom()
                    .setConnectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                    .build())
            .build();
    return over(HttpServices.of(registry), HttpClients.custom().setConnectionManager(connections));
  }

  /**
   * Returns a client with custom rules.
   *
   * @param settings settings of the underlying client. Without a connection manager it has up to 5
   *     connections per instance. Its own retries are turned off, because they would go to the same
   *     instance and would also repeat POST requests
   */
  public static CloseableHttpClient over(HttpServices services, HttpClientBuilder settings) {
    return new BalancedApacheClient(
        services, ApacheAttempt.addInterceptors(settings.disableAutomaticRetries()).build());
  }

  @Override
  protected CloseableHttpResponse doExecute(
      @Nullable HttpHost target, ClassicHttpRequest request, @Nullable HttpContext context)
      throws IOException {
    ApacheCall call = call(target, request, context);
    return (CloseableHttpResponse)
        (call == null ? http.executeOpen(target, request, context) : call.open());
  }

  @Override
  public <T> T execute(
      @Nullable HttpHost target,
      ClassicHttpRequest request,
      @Nullable HttpContext context,
      HttpClientResponseHandler<? extends T> handler)
      throws IOException {
    ApacheCall call = call(target, request, context);
    if (call == null) {
      return http.execute(target, request, context, handler);
    }
    try (var response = call.open()) {
      DelayedAction timer = call.startTimeout();
      try {
        T result = handler.handleResponse(response);
        EntityUtils.consume(response.getEntity());
        return result;
      } catch (IOException e) {
        throw call.explain(e);
      } finally {
        timer.close();
      }
    } catch (HttpException e) {
      throw new ClientProtocolException(e);
    }
  }

  private @Nullable ApacheCall call(
      @Nullable HttpHost target, ClassicHttpRequest request, @Nullable HttpContext context)
      throws IOException {
    try {
      HttpHost host = target == null ? RoutingSupport.determineHost(request) : target;
      Service service =
          host == null
              ? null
              : services.find(host.getSchemeName(), host.getHostName(), host.getPort());
      return service == null
          ? null
          : new ApacheCall(http, service, request, context, services.timeout(clientTimeout()));
    } catch (HttpException e) {
      throw new ClientProtocolException(e);
    }
  }

  private Optional<Duration> clientTimeout() {
    return ApacheCall.responseTimeout(
        http instanceof Configurable configurable ? configurable.getConfig() : null);
  }

  @Override
  public void close() throws IOException {
    http.close();
  }

  @Override
  public void close(CloseMode mode) {
    http.close(mode);
  }
}
