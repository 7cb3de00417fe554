package dev.rollcall.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.agent.check.Check.Probe;
import dev.rollcall.agent.check.CheckResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.HttpRedirector;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.io.Transport;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/** Executes HTTP checks. Thread-safe. */
final class HttpProbes implements AutoCloseable {
  private static final int REDIRECTS_MAX = 10;

  private final Resolver resolver;
  private final HttpClient verifyingClient = client(false);
  private final HttpClient trustingClient = client(true);

  /** Finds the addresses of a host. */
  @FunctionalInterface
  interface Resolver {
    /** Returns at least one address. */
    List<InetAddress> resolve(String host) throws UnknownHostException;
  }

  HttpProbes(Resolver resolver) {
    this.resolver = resolver;
  }

  private static HttpClient client(boolean acceptsAnyCertificate) {
    var tls = new SslContextFactory.Client(acceptsAnyCertificate);
    if (acceptsAnyCertificate) {
      tls.setEndpointIdentificationAlgorithm(null);
    }
    var connector = new ClientConnector();
    connector.setSslContextFactory(tls);
    var client = new HttpClient(new HttpClientTransportOverHTTP(connector));
    client.setFollowRedirects(false);
    client.setDefaultRequestContentType(null);
    try {
      client.start();
    } catch (Exception e) {
      throw new IllegalStateException("cannot start a client for checks", e);
    }
    return client;
  }

  /**
   * Follows redirects on the same host only: the response of another host does not show the health
   * of this service.
   */
  CheckResult probe(Probe.Http http, Duration timeout) throws IOException, InterruptedException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    HttpClient client = http.acceptsAnyCertificate() ? trustingClient : verifyingClient;
    var redirector = new HttpRedirector(client);
    URI uri = URI.create(http.url());
    Request request = request(client, uri, http).method(http.method());
    if (!http.options().body().isEmpty()) {
      request.body(new BytesRequestContent((String) null, http.options().body().getBytes(UTF_8)));
    }
    int redirectsMax = http.options().followsRedirects() ? REDIRECTS_MAX : 0;
    for (int redirects = 0; ; redirects++) {
      var content = ByteBuffer.allocate(http.options().outputBytesMax());
      Result result = send(request, content, deadlineNanos);
      if (result.getFailure() != null) {
        return Probes.failure(result.getFailure());
      }
      Response response = result.getResponse();
      int status = response.getStatus();
      URI location = redirector.extractRedirectURI(response);
      if (!redirector.isRedirect(response) || location == null || redirects == redirectsMax) {
        return content.capacity() == 0
            ? result(status)
            : result(status).with(output(http, status, content));
      }
      URI next = uri.resolve(location);
      if (!isSameHost(uri.getHost(), next.getHost())) {
        return CheckResult.bad(
            "responds with %d and redirects to %s".formatted(status, next.getHost()));
      }
      uri = next;
      // GET has no side effects.
      request = request(client, uri, http).method(http.method().equals("HEAD") ? "HEAD" : "GET");
    }
  }

  private Request request(HttpClient client, URI uri, Probe.Http http) throws UnknownHostException {
    Request request = client.newRequest(uri);
    request.headers(
        headers -> http.options().headers().forEach((name, values) -> headers.put(name, values)));
    String serverName = http.options().serverName();
    if (!serverName.isEmpty()) {
      byte[] address = resolver.resolve(uri.getHost()).getFirst().getAddress();
      var named = InetAddress.getByAddress(serverName, address);
      request.transport(new NamedAddress(new InetSocketAddress(named, request.getPort())));
    }
    return request;
  }

  private boolean isSameHost(String first, @Nullable String second) throws SocketException {
    if (second == null || first.equalsIgnoreCase(second)) {
      return second != null;
    }
    try {
      List<InetAddress> before = resolver.resolve(first);
      List<InetAddress> after = resolver.resolve(second);
      return !Collections.disjoint(before, after)
          || (isLocal(before.getFirst()) && isLocal(after.getFirst()));
    } catch (UnknownHostException e) {
      return false;
    }
  }

  private static boolean isLocal(InetAddress address) throws SocketException {
    return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
  }

  private static CheckResult result(int status) {
    String cause = "responds with " + status;
    return status / 100 == 2
        ? CheckResult.GOOD
        : status == HttpStatus.TOO_MANY_REQUESTS_429
            ? CheckResult.warning(cause)
            : CheckResult.bad(cause);
  }

  /** Returns a response in Consul's format, which programs parse. */
  private static String output(Probe.Http http, int status, ByteBuffer content) {
    return "HTTP %s %s: %d %s Output: %s"
        .formatted(
            http.method(),
            http.url(),
            status,
            HttpStatus.getMessage(status),
            UTF_8.decode(content.flip()));
  }

  /**
   * Sends a request on a new connection, as a new caller does.
   *
   * @param content receives the start of the content
   */
  private static Result send(Request request, ByteBuffer content, long deadlineNanos)
      throws InterruptedException {
    var completed = new CompletableFuture<Result>();
    long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    request
        .headers(headers -> headers.put(HttpHeader.CONNECTION, "close"))
        .onResponseContent((response, part) ->
            content.put(
                part.slice(part.position(), Math.min(part.remaining(), content.remaining()))))
        .timeout(Math.max(1, millis), TimeUnit.MILLISECONDS)
        .idleTimeout(0, TimeUnit.MILLISECONDS)
        .send(completed::complete);
    try {
      return completed.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** TCP to an address with a host name of its own, which TLS sends and verifies. */
  private static final class NamedAddress extends Transport.Wrapper {
    private final InetSocketAddress address;

    NamedAddress(InetSocketAddress address) {
      super(Transport.TCP_IP);
      this.address = address;
    }

    @Override
    public boolean requiresDomainNameResolution() {
      return false;
    }

    @Override
    public SocketAddress getSocketAddress() {
      return address;
    }

    /** The client keeps a destination for each distinct transport. */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof NamedAddress that
          && address.equals(that.address)
          && address.getHostString().equals(that.address.getHostString());
    }

    @Override
    public int hashCode() {
      return address.hashCode();
    }
  }

  @Override
  public void close() throws IOException {
    try {
      verifyingClient.stop();
      trustingClient.stop();
    } catch (Exception e) {
      throw new IOException(e);
    }
  }
}
