package dev.rollcall.agent.consul;

import dev.rollcall.agent.http.TextResponse;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.Nodes;
import dev.rollcall.wire.consul.ConsulNames;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * Proxies requests to a node. Blocking queries may wait for minutes, so the agent also sends a
 * short request to a node that does not respond. If this request times out too, the agent uses
 * another node. Thread-safe.
 */
final class NodeProxy extends ProxyHandler {
  private static final String ATTEMPTS = NodeProxy.class.getName();
  private static final int ATTEMPTS_MAX = 5;

  /** Heap for each waiting request, and the share of the heap for all of them. */
  private static final int CALL_BYTES = 64 << 10;

  private static final int CALLS_MAX =
      Math.toIntExact(Math.min(10_000, Runtime.getRuntime().maxMemory() / 2 / CALL_BYTES));
  private static final long CONNECT_MILLIS_MAX = 2_000;
  private static final long CHECK_MILLIS = 1_000;
  private static final long PROBE_TIMEOUT_MILLIS = 3_000;
  private static final String NODE = NodeProxy.class.getName() + ".node";
  private static final String NO_LEADER = "\"\"";
  private static final String PROBE = "/v1/status/leader";

  private final Host host;
  private final Nodes<URI> nodes;
  private final Optional<Supplier<SSLContext>> tls;
  private final Set<PendingRequest> pending = ConcurrentHashMap.newKeySet();
  private @Nullable Thread watcher;

  private record PendingRequest(URI node, org.eclipse.jetty.client.Request request) {}

  /**
   * Creates the proxy.
   *
   * @param tls supplies the TLS context for nodes with TLS
   */
  NodeProxy(Host host, Nodes<URI> nodes, Optional<Supplier<SSLContext>> tls) {
    this.host = host;
    this.nodes = nodes;
    this.tls = tls;
  }

  @Override
  protected HttpClient newHttpClient() {
    var connector = new ClientConnector();
    connector.setSslContextFactory(
        tls.map(NodeProxy::reloading).orElseGet(SslContextFactory.Client::new));
    var transport = new HttpClientTransportOverHTTP(connector);
    transport.setHeaderCacheSize(0); // 34 KB for each connection
    return new HttpClient(transport);
  }

  /**
   * Returns a factory that reads the context for each new connection, since certificates are
   * replaced.
   */
  private static SslContextFactory.Client reloading(Supplier<SSLContext> contexts) {
    var factory =
        new SslContextFactory.Client() {
          @Override
          public SSLContext getSslContext() {
            return contexts.get();
          }
        };
    factory.setSslContext(contexts.get());
    return factory;
  }

  @Override
  protected void configureHttpClient(HttpClient client) {
    super.configureHttpClient(client);
    client.setUserAgentField(null); // use the header of the program
    client.setMaxConnectionsPerDestination(CALLS_MAX);
    client.setConnectTimeout(CONNECT_MILLIS_MAX);
    client.setIdleTimeout(0); // blocking queries set their own waiting time
  }

  @Override
  protected void doStart() throws Exception {
    super.doStart();
    watcher = Thread.ofVirtual().name("consul-nodes").start(this::watch);
  }

  @Override
  protected void doStop() throws Exception {
    if (watcher != null) {
      watcher.interrupt();
    }
    super.doStop();
  }

  private void watch() {
    try {
      while (true) {
        var before = Set.copyOf(pending);
        TimeUnit.MILLISECONDS.sleep(CHECK_MILLIS);
        Set<URI> silent =
            before.stream()
                .filter(pending::contains)
                .map(PendingRequest::node)
                .collect(Collectors.toSet());
        for (URI node : silent) {
          if (!responds(node)) {
            nodes.failed(node);
            abortRequests(node);
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void abortRequests(URI node) {
    for (PendingRequest call : pending) {
      if (call.node.equals(node)) {
        var unused = call.request.abort(new TimeoutException("the node does not respond"));
      }
    }
  }

  /** Returns whether a node responds. If it has no leader, new requests go to another node. */
  private boolean responds(URI node) throws InterruptedException {
    try {
      var serverResponse =
          getHttpClient()
              .newRequest(node.resolve(PROBE))
              .timeout(PROBE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
              .send();
      if (serverResponse.getContentAsString().equals(NO_LEADER)) {
        nodes.failed(node);
      }
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Optional<URI> node = nodes.current();
    if (node.isEmpty()) {
      refuse(response, callback, "the agent has found no node yet");
      return true;
    }
    if (pending.size() >= CALLS_MAX) {
      new TextResponse(503, "text/plain", "too many requests are waiting at this agent")
          .write(response, callback);
      return true;
    }
    request.setAttribute(NODE, node.get());
    return super.handle(request, response, callback);
  }

  @Override
  protected HttpURI rewriteHttpURI(Request request) {
    return HttpURI.from(
        node(request).resolve("/") + request.getHttpURI().getPathQuery().substring(1));
  }

  private static URI node(Request request) {
    if (request.getAttribute(NODE) instanceof URI node) {
      return node;
    }
    throw new IllegalStateException("a request without a node");
  }

  @Override
  protected void copyRequestHeaders(Request request, org.eclipse.jetty.client.Request proxied) {
    super.copyRequestHeaders(request, proxied);
    proxied.headers(headers -> {
      headers.remove(HttpHeader.HOST);
      headers.put(ConsulNames.HOST_HEADER, host.name());
      headers.remove(ConsulNames.HOST_NAMESPACE_HEADER);
      host.recordNamespace().ifPresent(it -> headers.put(ConsulNames.HOST_NAMESPACE_HEADER, it));
    });
  }

  @Override
  protected void sendProxyToServerRequest(
      Request request,
      org.eclipse.jetty.client.Request proxied,
      Response response,
      Callback callback) {
    var call = new PendingRequest(node(request), proxied);
    pending.add(call);
    proxied.onComplete(result -> pending.remove(call));
    proxied.onResponseBegin(serverResponse -> {
      if (serverResponse.getStatus() == 503 && HttpMethod.GET.is(proxied.getMethod())) {
        var unused =
            proxied.abort(new IOException("the node is stopping, or has too many requests"));
      }
    });
    super.sendProxyToServerRequest(request, proxied, response, callback);
  }

  /**
   * Retries at another node if the first node did not get the request, or if the request only
   * reads.
   */
  @Override
  protected void onServerToProxyResponseFailure(
      Request request,
      org.eclipse.jetty.client.Request proxied,
      org.eclipse.jetty.client.Response serverResponse,
      Response response,
      Callback callback,
      Throwable failure) {
    if (response.isCommitted()) {
      super.onServerToProxyResponseFailure(
          request, proxied, serverResponse, response, callback, failure);
      return;
    }
    nodes.failed(node(request));
    int attempts = request.getAttribute(ATTEMPTS) instanceof Integer made ? made + 1 : 1;
    request.setAttribute(ATTEMPTS, attempts);
    boolean isRepeatable = HttpMethod.GET.is(proxied.getMethod()) || isUnreached(failure, request);
    response.reset();
    if (isRepeatable && attempts < ATTEMPTS_MAX) {
      handle(request, response, callback);
    } else {
      refuse(response, callback, "%s fails: %s".formatted(node(request).getAuthority(), failure));
    }
  }

  /** Returns whether the request was not sent and can be repeated; a body can be read only once. */
  private static boolean isUnreached(Throwable failure, Request request) {
    return request.getLength() == 0
        && (failure instanceof ConnectException
            || failure instanceof NoRouteToHostException
            || failure instanceof SocketTimeoutException);
  }

  private static void refuse(Response response, Callback callback, String cause) {
    new TextResponse(500, "text/plain", "No known Consul servers: " + cause)
        .write(response, callback);
  }
}
