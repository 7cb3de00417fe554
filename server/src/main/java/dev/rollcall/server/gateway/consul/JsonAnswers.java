package dev.rollcall.server.gateway.consul;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonIOException;
import com.google.gson.stream.JsonWriter;
import dev.rollcall.server.gateway.http.FastGzip;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Makes responses in JSON, and applies the format and the compression that a client asks for. */
final class JsonAnswers {
  /** Up to this size, a list is built in memory; a longer one is streamed. */
  private static final int IN_MEMORY_CHARACTERS_MAX = 32 << 10;

  private static final int IN_MEMORY_TEXTS_MAX = 1_000;

  /** As in Consul: a smaller body fits into one packet anyway. */
  private static final int GZIP_BYTES_MIN = 1_400;

  private static final int BUFFER_CHARACTERS = 8 << 10;

  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  private JsonAnswers() {}

  static HttpAnswer of(Object value) {
    return of(200, value);
  }

  static HttpAnswer of(int status, Object value) {
    return HttpAnswer.of(status, HttpAnswer.JSON, GSON.toJson(value));
  }

  static JsonElement tree(Object value) {
    return GSON.toJsonTree(value);
  }

  /**
   * Returns a list. Thousands of blocking queries may end at the same time, so a long one is not
   * built in memory.
   *
   * @param elements may be called twice
   * @param reserve reserves the memory that a streamed list needs; returns the action that frees it
   */
  static HttpAnswer list(Supplier<Stream<?>> elements, Supplier<Runnable> reserve) {
    var text = new StringWriter();
    text.write('[');
    boolean isShort =
        elements
            .get()
            .allMatch(element -> {
              text.write(text.getBuffer().length() > 1 ? "," : "");
              GSON.toJson(element, text);
              return text.getBuffer().length() <= IN_MEMORY_CHARACTERS_MAX;
            });
    if (isShort) {
      return HttpAnswer.of(200, HttpAnswer.JSON, text + "]");
    }
    Runnable release = reserve.get();
    return HttpAnswer.stream(
        HttpAnswer.JSON,
        new HttpAnswer.Streamed() {
          @Override
          public void writeTo(OutputStream out) throws IOException {
            write(elements.get(), out);
          }

          @Override
          public void close() {
            release.run();
          }
        });
  }

  /** Returns lists of texts by name; they are streamed if there are many. */
  static HttpAnswer lists(Map<String, Collection<?>> fields) {
    return fields.values().stream().mapToLong(it -> 1L + it.size()).sum() <= IN_MEMORY_TEXTS_MAX
        ? of(fields)
        : HttpAnswer.stream(HttpAnswer.JSON, out -> write(out, json -> write(fields, json)));
  }

  /** Indents and compresses a response, if the call asks for that. */
  static HttpAnswer asRequested(HttpAnswer answer, HttpCall call) {
    boolean isJson = HttpAnswer.JSON.equals(answer.headers().get("Content-Type"));
    HttpAnswer shown =
        isJson && call.query("pretty").isPresent() ? answer.through(IndentedJson::new) : answer;
    return call.acceptsGzip() && (shown.isStreamed() || shown.body().length >= GZIP_BYTES_MIN)
        ? shown.through(FastGzip::new).with("Content-Encoding", "gzip")
        : shown;
  }

  private static void write(Stream<?> elements, OutputStream out) throws IOException {
    write(
        out,
        json -> {
          json.beginArray();
          elements.forEachOrdered(element -> write(element, json));
          json.endArray();
        });
  }

  private static void write(Object value, JsonWriter json) {
    GSON.toJson(value, value.getClass(), json);
  }

  private static void write(OutputStream out, Content content) throws IOException {
    var json =
        new JsonWriter(
            new BufferedWriter(
                new OutputStreamWriter(out, StandardCharsets.UTF_8), BUFFER_CHARACTERS));
    try {
      content.writeTo(json);
    } catch (JsonIOException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause; // the client has disconnected
      }
      throw e;
    }
    json.flush();
  }

  private interface Content {
    void writeTo(JsonWriter json) throws IOException;
  }
}
