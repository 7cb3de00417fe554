package dev.rollcall.chaos.consul.deployment;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.process.Timing;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;

/**
 * A client of an HTTP server on loopback. Failed requests throw {@link ChaosFailure}. Thread-safe.
 *
 * @param headers the headers of all requests
 */
public record LocalHttp(int port, Map<String, String> headers) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public LocalHttp(int port) {
    this(port, Map.of());
  }

  /** Returns the host and the port. */
  public String address() {
    return "127.0.0.1:" + port;
  }

  /** Returns the response, whatever its status. */
  public HttpResponse<String> send(String method, String path, String body) {
    return send(method, path, body, TIMEOUT);
  }

  private HttpResponse<String> send(String method, String path, String body, Duration timeout) {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + address() + path))
            .method(method, BodyPublishers.ofString(body))
            .timeout(timeout);
    headers.forEach(request::header);
    try {
      return CLIENT.send(request.build(), BodyHandlers.ofString());
    } catch (IOException e) {
      throw new ChaosFailure("%s %s%s: %s".formatted(method, address(), path, e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ChaosFailure("interrupted", e);
    }
  }

  /** Returns the body of the response, which must report success. */
  public String require(String method, String path, String body) {
    return successfulBody(send(method, path, body));
  }

  private static String successfulBody(HttpResponse<String> response) {
    if (response.statusCode() / 100 != 2) {
      throw new ChaosFailure(
          "%s: %d %s"
              .formatted(response.request(), response.statusCode(), response.body().strip()));
    }
    return response.body();
  }

  public String get(String path) {
    return require("GET", path, "");
  }

  public JsonElement getJson(String path) {
    return JsonParser.parseString(get(path));
  }

  /** Repeats a request until it succeeds, for a limited time, and returns the body. */
  public String retry(String method, String path, String body) {
    long start = System.nanoTime();
    while (true) {
      try {
        // A request that has timed out might have had an effect, so it is never repeated.
        return successfulBody(send(method, path, body, RETRY_TIMEOUT));
      } catch (ChaosFailure e) {
        if (Timing.since(start).compareTo(RETRY_TIMEOUT) > 0 || Thread.interrupted()) {
          throw e;
        }
        Timing.pass(RETRY_INTERVAL);
      }
    }
  }

  /** Returns whether the server answers a path with 200 and a body that contains the text. */
  public boolean answers(String path, String text) {
    try {
      return get(path).contains(text);
    } catch (ChaosFailure e) {
      Timing.pass(RETRY_INTERVAL); // Callers ask again at once.
      return false;
    }
  }
}
