package dev.rollcall.client;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.regex.Pattern;

/**
 * Sends the token from a file with each call. The file can be replaced while the program runs: it
 * is checked at most once a second, and also after a node has refused the token. When the file
 * cannot be read, the last valid token stays in use. Thread-safe.
 */
final class TokenFile implements ClientInterceptor {
  private static final System.Logger LOG = System.getLogger("dev.rollcall.client");
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private static final Pattern TOKEN = Pattern.compile("[!-~]+");
  private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;
  private static final int BYTES_MAX = 4_096;

  private final Path path;
  private String token; // guarded by this, as are the fields below
  private FileTime modified;
  private long checkedNanos;
  private boolean isRefused;

  /**
   * Reads the file.
   *
   * @throws IllegalArgumentException with a message of one line, when the file has no valid token
   */
  TokenFile(Path path) {
    this.path = path;
    try {
      modified = Files.getLastModifiedTime(path);
      token = read(path);
    } catch (IOException e) {
      throw new IllegalArgumentException("token file %s cannot be read: %s".formatted(path, e), e);
    }
    checkedNanos = System.nanoTime();
  }

  /**
   * Sends a fixed token with each call.
   *
   * @throws IllegalArgumentException when it has characters that are not allowed in a token
   */
  static ClientInterceptor fixed(String token) {
    if (!TOKEN.matcher(token).matches()) {
      throw new IllegalArgumentException("a token must not contain spaces or line breaks");
    }
    var headers = new Metadata();
    headers.put(AUTHORIZATION, "Bearer " + token);
    return MetadataUtils.newAttachHeadersInterceptor(headers);
  }

  private static String read(Path path) throws IOException {
    if (isReadableByOthers(path)) {
      throw new IllegalArgumentException(
          "other users can read token file %s: run chmod 600 (in Kubernetes: defaultMode: 0400)"
              .formatted(path));
    }
    byte[] bytes;
    try (var in = Files.newInputStream(path)) {
      bytes = in.readNBytes(BYTES_MAX);
    }
    String text = new String(bytes, charset(bytes)).replace("\ufeff", "").strip();
    String token = text.regionMatches(true, 0, "Bearer ", 0, 7) ? text.substring(7).strip() : text;
    if (!TOKEN.matcher(token).matches()) {
      throw new IllegalArgumentException(
          "token file %s must contain one token and nothing else".formatted(path));
    }
    return token;
  }

  /** Some editors save text as UTF-16; the first two bytes then contain a byte order mark. */
  private static Charset charset(byte[] bytes) {
    boolean isUtf16 =
        bytes.length > 1
            && ((bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff)
                || (bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe));
    return isUtf16 ? UTF_16 : UTF_8;
  }

  private static boolean isReadableByOthers(Path path) throws IOException {
    try {
      return Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ);
    } catch (UnsupportedOperationException e) {
      return false; // the file system has no POSIX permissions
    }
  }

  private synchronized String token() {
    long now = System.nanoTime();
    if (isRefused || now - checkedNanos > CHECK_INTERVAL_NANOS) {
      checkedNanos = now;
      readAgain();
      isRefused = false;
    }
    return token;
  }

  private void readAgain() {
    try {
      FileTime latest = Files.getLastModifiedTime(path);
      if (isRefused || !latest.equals(modified)) { // a copied file may keep its old time
        token = read(path);
        modified = latest; // set last, so that a half-written file is read again
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.log(Level.WARNING, "the last valid token stays in use: " + e.getMessage());
    }
  }

  private synchronized void markRefused() {
    isRefused = true;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        headers.put(AUTHORIZATION, "Bearer " + token());
        super.start(new RefusalListener<>(listener), headers);
      }
    };
  }

  /** Marks the token as refused when a node does not accept it. */
  private final class RefusalListener<A> extends SimpleForwardingClientCallListener<A> {
    RefusalListener(ClientCall.Listener<A> listener) {
      super(listener);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (status.getCode() == Status.Code.UNAUTHENTICATED) {
        markRefused();
      }
      super.onClose(status, trailers);
    }
  }
}
