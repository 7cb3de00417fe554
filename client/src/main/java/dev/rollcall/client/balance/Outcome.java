package dev.rollcall.client.balance;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/** The outcome of a call to an instance. */
public enum Outcome {
  /** The instance responded, possibly with an error that the caller caused. */
  OK,
  /** The instance or the network failed: an internal error, a connection reset or a timeout. */
  FAILED,
  /** The instance is overloaded: HTTP 429 or 503, gRPC RESOURCE_EXHAUSTED. */
  REJECTED,
  /** The connection to the instance failed, so it has not executed the call. */
  NOT_SENT,
  /** The caller cancelled the call; this does not count as a failure of the instance. */
  CANCELLED;

  private static final List<Class<? extends IOException>> CONNECT_FAILURES =
      List.of(
          ConnectException.class,
          HttpConnectTimeoutException.class,
          NoRouteToHostException.class,
          SSLHandshakeException.class,
          UnknownHostException.class);

  /**
   * Returns the outcome of a call without a response, from the exception of the HTTP client. It
   * depends on the first {@link IOException} or {@link TimeoutException} among the exception and
   * its causes:
   *
   * <ul>
   *   <li>{@link #NOT_SENT} if that exception means that the connection failed. The causes of that
   *       first exception are ignored: {@code IOException("no response", ConnectException)} is
   *       {@link #FAILED}
   *   <li>{@link #FAILED} for any other exception of these types
   *   <li>{@link #CANCELLED} if there is no such exception, or if there is an {@link
   *       InterruptedException}
   * </ul>
   *
   * <p>An exception does not contain the host. {@link #NOT_SENT} is therefore certain only when the
   * client connects to no other host: without redirects, proxies, or interceptors that send further
   * requests. With any of these, report {@link #NOT_SENT} only when you know that the connection to
   * the instance failed. If you do not know, report {@link #FAILED} or {@link #CANCELLED}.
   */
  public static Outcome of(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    if (causes.stream().anyMatch(InterruptedException.class::isInstance)) {
      return CANCELLED;
    }
    return causes.stream()
        .filter(it -> it instanceof IOException || it instanceof TimeoutException)
        .findFirst()
        .map(it -> isConnectFailure(it) ? NOT_SENT : FAILED)
        .orElse(CANCELLED);
  }

  private static boolean isConnectFailure(Throwable failure) {
    // Apache's clients have an exception of this name that does not extend ConnectException.
    return failure.getClass().getSimpleName().equals("ConnectTimeoutException")
        || CONNECT_FAILURES.stream().anyMatch(kind -> kind.isInstance(failure));
  }

  /** Returns the outcome for an HTTP status. */
  public static Outcome ofStatus(int status) {
    return switch (status) {
      case 429, 503 -> REJECTED;
      default -> status >= 500 ? FAILED : OK;
    };
  }
}
