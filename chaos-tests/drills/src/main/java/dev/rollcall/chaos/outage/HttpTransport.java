package dev.rollcall.chaos.outage;

import dev.rollcall.testkit.load.KeptConnection;
import dev.rollcall.testkit.load.KeptConnection.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The one HTTP connection of a client, on which its requests take turns. Thread-safe. */
final class HttpTransport {
  private static final byte[] NO_BODY = {};

  private final List<Integer> ports;
  private final ReentrantLock lock = new ReentrantLock(true);
  private int node; // guarded by lock
  private @Nullable KeptConnection connection; // guarded by lock

  HttpTransport(Identity identity, List<Integer> ports) {
    this.ports = ports;
    node = identity.number();
  }

  Reply get(String target) {
    return exchange(open -> reply(open.fetch(target)));
  }

  /** Sends a renewal, for which status 404 means that the lease has ended. */
  Reply renew(String target) {
    return send(
        "PUT",
        target,
        NO_BODY,
        response -> response.status() == 404 ? Reply.LEASE_GONE : reply(response));
  }

  Reply send(String method, String target, byte[] body, Function<Response, Reply> reader) {
    return exchange(open -> reader.apply(open.send(method, target, body)));
  }

  private interface Exchange {
    Reply on(KeptConnection connection) throws IOException;
  }

  private Reply exchange(Exchange exchange) {
    lock.lock();
    try {
      if (connection == null) {
        connection = new KeptConnection(ports.get(node % ports.size()));
      }
      return exchange.on(connection);
    } catch (IOException e) {
      return new Reply.Failed(e.toString());
    } finally {
      lock.unlock();
    }
  }

  void moveToNextNode() {
    lock.lock();
    try {
      node++;
      if (connection != null) {
        connection.close();
        connection = null;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      lock.unlock();
    }
  }

  static Reply reply(Response response) {
    if (response.status() < 300) {
      return Reply.SERVED;
    }
    String body = new String(response.body(), StandardCharsets.UTF_8).strip();
    return response.status() == 503 && body.contains("overloaded")
        ? new Reply.Refused(response.retryAfter())
        : new Reply.Failed("HTTP " + response.status() + " " + body);
  }
}
