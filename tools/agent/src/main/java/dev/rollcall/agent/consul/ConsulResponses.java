package dev.rollcall.agent.consul;

import com.google.gson.FormattingStyle;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import dev.rollcall.agent.http.Route.Call;
import dev.rollcall.agent.http.TextResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.http.HttpHeader;

/** Writes the responses of the agent's own routes. */
final class ConsulResponses {
  /** Consul compresses responses from this size on. */
  private static final int COMPRESSED_BYTES_MIN = 1_400;

  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();
  private static final Gson PRETTY =
      GSON.newBuilder().setFormattingStyle(FormattingStyle.PRETTY.withIndent("    ")).create();

  private ConsulResponses() {}

  /** Returns the response to a change. */
  static TextResponse empty() {
    return TextResponse.text(TextResponse.JSON, "");
  }

  /** Converts maps, lists and plain values to JSON. */
  static JsonElement tree(Object value) {
    return GSON.toJsonTree(value);
  }

  /** Returns maps, lists and plain values as JSON, indented and compressed if the call asks. */
  static TextResponse json(Call call, int status, Object value) {
    byte[] text =
        ((call.has("pretty") ? PRETTY : GSON).toJson(value) + "\n")
            .getBytes(StandardCharsets.UTF_8);
    if (text.length < COMPRESSED_BYTES_MIN
        || !call.headers().getQualityCSV(HttpHeader.ACCEPT_ENCODING).contains("gzip")) {
      return new TextResponse(status, TextResponse.JSON, List.of(text));
    }
    var compressed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(compressed)) {
      out.write(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new TextResponse(status, TextResponse.JSON, List.of(compressed.toByteArray()))
        .with("Content-Encoding", "gzip");
  }
}
