package dev.rollcall.server.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The response to an {@link HttpCall}: a status, headers, and a body, which is complete or
 * streamed.
 */
public final class HttpAnswer {
  /** The content type of plain text. */
  public static final String PLAIN = "text/plain; charset=utf-8";

  /** The content type of JSON, which is UTF-8 by definition. */
  public static final String JSON = "application/json";

  private static final String CONTENT_TYPE = "Content-Type";

  private final int status;
  private final Map<String, String> headers;
  private final byte[] body;
  private final Optional<Streamed> stream;
  private final Optional<Object> owner;

  /** A streamed body, written for as long as the client reads. */
  public interface Streamed extends AutoCloseable {
    /**
     * Writes until the stream ends. Bytes are sent at the next flush; writing and flushing block
     * while the client is slow. Runs on the call's virtual thread. Leaves the stream open.
     *
     * @throws IOException from the stream, if the client has disconnected
     * @throws InterruptedException if the thread is interrupted
     */
    void writeTo(OutputStream out) throws IOException, InterruptedException;

    /** Like {@link #writeTo(OutputStream)}, for protocols that cannot send filler when idle. */
    default void writeTo(OutputStream out, Client client) throws IOException, InterruptedException {
      writeTo(out);
    }

    /** Called at the end, even if {@link #writeTo} was not called. */
    @Override
    default void close() {}
  }

  /** The client of a streamed response. */
  public interface Client {
    /**
     * Returns whether the client has disconnected. After the first call, the response may be silent
     * for any length of time.
     */
    boolean isGone() throws IOException;
  }

  /** Converts the bytes of a body. */
  public interface Converter {
    /** Returns a stream that writes the converted bytes, the last ones when it is closed. */
    OutputStream open(OutputStream out) throws IOException;
  }

  /** Keeps a converter from closing the stream of the response. */
  private static final class LeftOpen extends FilterOutputStream {
    LeftOpen(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() {}
  }

  private HttpAnswer(
      int status,
      Map<String, String> headers,
      byte[] body,
      Optional<Streamed> stream,
      Optional<Object> owner) {
    this.status = status;
    this.headers = headers;
    this.body = body;
    this.stream = stream;
    this.owner = owner;
  }

  /**
   * Returns a response whose body is complete.
   *
   * @param body shared, not copied: it must not change any more
   */
  public static HttpAnswer of(int status, String contentType, byte[] body) {
    return new HttpAnswer(
        status, Map.of(CONTENT_TYPE, contentType), body, Optional.empty(), Optional.empty());
  }

  /** Returns a response with a text as its body, in UTF-8. */
  public static HttpAnswer of(int status, String contentType, String body) {
    return of(status, contentType, body.getBytes(UTF_8));
  }

  /** Returns a response without a body and a content type. */
  public static HttpAnswer empty(int status) {
    return new HttpAnswer(status, Map.of(), new byte[0], Optional.empty(), Optional.empty());
  }

  /** Returns a streamed response with status 200. */
  public static HttpAnswer stream(String contentType, Streamed stream) {
    return new HttpAnswer(
        200, Map.of(CONTENT_TYPE, contentType), new byte[0], Optional.of(stream), Optional.empty());
  }

  /** Returns a copy with one more header, or another value of it. */
  public HttpAnswer with(String header, String value) {
    var more = new LinkedHashMap<>(headers);
    more.put(header, value);
    return new HttpAnswer(status, more, body, stream, owner);
  }

  /**
   * Returns a copy whose body other responses share.
   *
   * @param owner the object that holds the body; equal only to itself
   */
  public HttpAnswer sharedBy(Object owner) {
    return new HttpAnswer(status, headers, body, stream, Optional.of(owner));
  }

  /** Returns a copy whose body is converted, such as compressed, by a stream. */
  public HttpAnswer through(Converter converter) {
    if (stream.isEmpty()) {
      var converted = new ByteArrayOutputStream();
      try (OutputStream out = converter.open(converted)) {
        out.write(body);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write to memory", e);
      }
      return new HttpAnswer(status, headers, converted.toByteArray(), stream, Optional.empty());
    }
    Streamed source = stream.get();
    var converting =
        new Streamed() {
          @Override
          public void writeTo(OutputStream out) throws IOException, InterruptedException {
            try (OutputStream converted = converter.open(new LeftOpen(out))) {
              source.writeTo(converted);
            }
          }

          @Override
          public void close() {
            source.close();
          }
        };
    return new HttpAnswer(status, headers, body, Optional.of(converting), owner);
  }

  /** Returns whether the body is streamed. */
  public boolean isStreamed() {
    return stream.isPresent();
  }

  /** Returns the HTTP status. */
  public int status() {
    return status;
  }

  /**
   * Returns the headers by name, in the order in which they are sent, with {@code Content-Type}.
   */
  public Map<String, String> headers() {
    return headers;
  }

  /** Returns the body, which must not be changed; empty if it is streamed. */
  public byte[] body() {
    return body;
  }

  /** Returns the body as text, for errors and tests. */
  public String text() {
    return new String(body, UTF_8);
  }

  /** Returns the object that holds the body, if other responses share it. */
  Optional<Object> owner() {
    return owner;
  }

  /** Returns the writer of the body, if it is streamed. */
  Optional<Streamed> streamed() {
    return stream;
  }
}
