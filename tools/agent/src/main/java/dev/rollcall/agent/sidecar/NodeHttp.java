package dev.rollcall.agent.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.rollcall.dns.Addresses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** Reads JSON from the HTTP port of a node, with the agent's rights. Thread-safe. */
public final class NodeHttp {
  private static final int TIMEOUT_MILLIS = 1_500;
  private static final int ATTEMPTS_MAX = 3;

  /** The agent's heap is small. */
  private static final int BYTES_MAX = 2 << 20;

  private final Optional<Supplier<SSLContext>> tls;
  private final Optional<Path> tokenFile;
  private final boolean allowsPlainTextToken;

  /** Selects the node; random, so that not all agents use the same one. */
  private final AtomicInteger current = new AtomicInteger(ThreadLocalRandom.current().nextInt());

  /**
   * Creates a client.
   *
   * @param tls supplies the TLS context for nodes with TLS
   * @param allowsPlainTextToken whether to send the token to other machines without TLS
   */
  public NodeHttp(
      Optional<Supplier<SSLContext>> tls, Optional<Path> tokenFile, boolean allowsPlainTextToken) {
    this.tls = tls;
    this.tokenFile = tokenFile;
    this.allowsPlainTextToken = allowsPlainTextToken;
  }

  /**
   * Reads a resource; returns empty if it does not exist, or the agent may not read it.
   *
   * @throws UncheckedIOException if the nodes fail
   */
  Optional<JsonElement> get(List<URI> nodes, String target) {
    var failure = new IOException("no node is known");
    for (int i = 0; i < Math.min(ATTEMPTS_MAX, nodes.size()); i++) {
      int number = current.get();
      try {
        return get(nodes.get(Math.floorMod(number, nodes.size())).resolve(target));
      } catch (IOException e) {
        failure = e;
        current.compareAndSet(number, number + 1);
      }
    }
    throw new UncheckedIOException(failure);
  }

  private Optional<JsonElement> get(URI uri) throws IOException {
    var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setInstanceFollowRedirects(false);
    if (connection instanceof HttpsURLConnection secure && tls.isPresent()) {
      secure.setSSLSocketFactory(tls.get().get().getSocketFactory());
    }
    boolean isPrivate = connection instanceof HttpsURLConnection || isLoopback(uri.getHost());
    if (tokenFile.isPresent() && (isPrivate || allowsPlainTextToken)) {
      connection.setRequestProperty("X-Consul-Token", Files.readString(tokenFile.get()).strip());
    }
    int status = connection.getResponseCode();
    if (status != HttpURLConnection.HTTP_OK) {
      connection.disconnect();
      if (List.of(400, 401, 403, 404).contains(status)) {
        return Optional.empty();
      }
      throw new IOException("%s returns %d".formatted(uri, status));
    }
    try (InputStream in = connection.getInputStream()) {
      byte[] body = in.readNBytes(BYTES_MAX + 1);
      if (body.length > BYTES_MAX) {
        throw new UncheckedIOException(new IOException(uri + " is too large"));
      }
      return Optional.of(JsonParser.parseString(new String(body, UTF_8)));
    }
  }

  private static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost")
        || Addresses.parse(host).filter(InetAddress::isLoopbackAddress).isPresent();
  }
}
