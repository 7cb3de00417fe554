package dev.rollcall.agent.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * An HTTP response.
 *
 * @param headers headers other than type and length
 * @param body the parts of a text in UTF-8; never changed, so that responses can share them
 */
public record TextResponse(
    int status, String type, Map<String, String> headers, List<byte[]> body) {
  public static final String JSON = "application/json";

  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  /** Creates a response without further headers. */
  public TextResponse(int status, String type, List<byte[]> body) {
    this(status, type, Map.of(), body);
  }

  /** Creates a response with a text. */
  public TextResponse(int status, String type, String body) {
    this(status, type, List.of(body.getBytes(UTF_8)));
  }

  /** Returns a value as it appears in a JSON response. */
  public static String encode(JsonElement value) {
    return GSON.toJson(value);
  }

  /** Returns a text response. */
  public static TextResponse text(String type, String body) {
    return new TextResponse(200, type, body);
  }

  /** Returns a JSON response. */
  public static TextResponse json(JsonElement value) {
    return new TextResponse(200, JSON, encode(value) + "\n");
  }

  /** Returns a response without content. */
  public static TextResponse empty() {
    return new TextResponse(204, JSON, "");
  }

  /** Returns a copy with another header. */
  public TextResponse with(String header, String value) {
    var all = new HashMap<>(headers);
    all.put(header, value);
    return new TextResponse(status, type, Map.copyOf(all), body);
  }

  /** Sends the response. */
  public void write(Response response, Callback callback) {
    response.setStatus(status);
    headers.forEach(response.getHeaders()::put);
    long length = body.stream().mapToLong(part -> part.length).sum();
    if (length > 0) {
      response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
      response.getHeaders().put(HttpHeader.CONTENT_LENGTH, length);
    }
    var parts = body.stream().map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
    Content.copy(Content.Source.from(parts), response, callback);
  }

  /** Returns an error response with a message of one line. */
  public static TextResponse error(int status, String message) {
    var json = new JsonObject();
    json.addProperty("message", message);
    return new TextResponse(status, JSON, encode(json) + "\n");
  }
}
