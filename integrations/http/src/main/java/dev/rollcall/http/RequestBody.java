package dev.rollcall.http;

import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The request body of one attempt, which records whether the request was sent: {@code
 * java.net.http} reads the length of the body when it has a connection, just before it sends the
 * headers. This also works if a redirect or a retry by {@code java.net.http} itself fails later.
 * Thread-safe.
 */
final class RequestBody implements BodyPublisher {
  /** The classes of bodies that are in memory. It may be impossible to read other bodies twice. */
  private static final Set<Class<?>> REPEATABLE =
      Set.of(
          BodyPublishers.noBody().getClass(),
          BodyPublishers.ofString("").getClass(),
          BodyPublishers.ofByteArray(new byte[0]).getClass());

  private static final int PREVENTED = -1;

  private final BodyPublisher body;

  /** The number of times that the request was sent, or {@link #PREVENTED}. */
  private final AtomicInteger sends = new AtomicInteger();

  private volatile boolean wasRead;

  RequestBody(BodyPublisher body) {
    this.body = body;
  }

  static boolean isRepeatable(BodyPublisher body) {
    return REPEATABLE.contains(body.getClass());
  }

  /** Returns whether the body cannot be sent again. */
  boolean isConsumed() {
    return wasRead && !isRepeatable(body);
  }

  /**
   * Prevents the request from being sent, unless it was sent already. Returns whether it is
   * prevented.
   */
  boolean preventSending() {
    return sends.compareAndSet(0, PREVENTED) || sends.get() == PREVENTED;
  }

  /** Returns whether the request was sent more than once, for example after a redirect. */
  boolean wasSentAgain() {
    return sends.get() > 1;
  }

  @Override
  public long contentLength() {
    if (sends.getAndUpdate(now -> now == PREVENTED ? now : now + 1) == PREVENTED) {
      throw new IllegalStateException("the attempt has ended");
    }
    return body.contentLength();
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
    wasRead = true;
    body.subscribe(subscriber);
  }
}
