package dev.rollcall.testkit.load;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;

/**
 * A persistent HTTP/1.1 connection, like those of Eureka clients. Sends one request after another,
 * and does not decompress responses, so that the load generator uses little CPU time. Not
 * thread-safe.
 */
public final class KeptConnection implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int COPY_BYTES_MAX = 64 << 10;

  private final int port;
  private Socket socket;
  private InputStream in;

  /** Connects to a server on this machine. */
  public KeptConnection(int port) throws IOException {
    this.port = port;
    socket = open();
    in = new BufferedInputStream(socket.getInputStream(), 1 << 14);
  }

  private Socket open() throws IOException {
    var opened = new Socket(InetAddress.getLoopbackAddress(), port);
    opened.setTcpNoDelay(true);
    opened.setSoTimeout(TIMEOUT_MILLIS);
    return opened;
  }

  /** A response with its compressed body. */
  public static final class Response {
    private final int status;
    private final Duration retryAfter;
    private final byte[] body;

    private Response(int status, Duration retryAfter, byte[] body) {
      this.status = status;
      this.retryAfter = retryAfter;
      this.body = body;
    }

    public int status() {
      return status;
    }

    /** Returns the header {@code Retry-After}; zero without it. */
    public Duration retryAfter() {
      return retryAfter;
    }

    public byte[] body() {
      return body;
    }
  }

  /** Sends a request without a body. */
  public Response send(String method, String target) throws IOException {
    return send(method, target, new byte[0]);
  }

  /** Sends a request, with a JSON body unless that is empty. */
  public Response send(String method, String target, byte[] body) throws IOException {
    write(method, target, body);
    return receive(true);
  }

  /** Sends a GET request, and discards the body of a successful response, which may be large. */
  public Response fetch(String target) throws IOException {
    write("GET", target, new byte[0]);
    return receive(false);
  }

  private void write(String method, String target, byte[] body) throws IOException {
    String length =
        body.length > 0
            ? "Content-Type: application/json\r\nContent-Length: %d\r\n".formatted(body.length)
            : "";
    String head =
        method
            + " "
            + target
            + " HTTP/1.1\r\nHost: 127.0.0.1:"
            + port
            + "\r\nAccept: application/json\r\nAccept-Encoding: gzip\r\n"
            + "DiscoveryIdentity-Name: DefaultClient\r\nDiscoveryIdentity-Version: 1.4\r\n"
            + length
            + "\r\n";
    byte[] first = head.getBytes(StandardCharsets.US_ASCII);
    byte[] all = new byte[first.length + body.length];
    System.arraycopy(first, 0, all, 0, first.length);
    System.arraycopy(body, 0, all, first.length, body.length);
    socket.getOutputStream().write(all);
  }

  private Response receive(boolean keepsBody) throws IOException {
    String status = readLine();
    int code = Integer.parseInt(status.substring(9, 12));
    int length = 0;
    Duration retryAfter = Duration.ZERO;
    boolean isChunked = false;
    boolean closesConnection = false;
    for (String header = readLine(); !header.isEmpty(); header = readLine()) {
      String lower = header.toLowerCase(Locale.ROOT);
      if (lower.startsWith("content-length:")) {
        length = Integer.parseInt(lower.substring(15).strip());
      }
      if (lower.startsWith("retry-after:")) {
        retryAfter = Duration.ofSeconds(Long.parseLong(lower.substring(12).strip()));
      }
      isChunked |= lower.equals("transfer-encoding: chunked");
      closesConnection |= lower.equals("connection: close");
    }
    var body = new ByteArrayOutputStream();
    OutputStream out = keepsBody || code != 200 ? body : OutputStream.nullOutputStream();
    if (isChunked) {
      copyChunks(out);
    } else {
      copy(length, out);
    }
    if (closesConnection) {
      close();
      socket = open();
      in = new BufferedInputStream(socket.getInputStream(), 1 << 14);
    }
    return new Response(code, retryAfter, body.toByteArray());
  }

  private void copyChunks(OutputStream out) throws IOException {
    int length;
    do {
      length = Integer.parseInt(readLine().split(";", 2)[0].strip(), 16);
      copy(length, out);
      readLine();
    } while (length > 0);
  }

  private void copy(int length, OutputStream out) throws IOException {
    byte[] buffer = new byte[Math.min(length, COPY_BYTES_MAX)];
    for (int left = length; left > 0; ) {
      int count = in.read(buffer, 0, Math.min(left, buffer.length));
      if (count < 0) {
        throw new EOFException("the server closed the connection");
      }
      out.write(buffer, 0, count);
      left -= count;
    }
  }

  private String readLine() throws IOException {
    var line = new StringBuilder(64);
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the server closed the connection");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
