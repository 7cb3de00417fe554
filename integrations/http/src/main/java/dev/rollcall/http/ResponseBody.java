package dev.rollcall.http;

import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes the body of a response to the caller's subscriber. The body must be complete within the
 * timeout of the attempt, unless the caller reads it as a stream.
 */
final class ResponseBody<T> implements BodySubscriber<T> {
  /**
   * Classes of subscribers that return the body only when it is complete, so the caller sees no
   * part of an interrupted body. {@code mapping} always counts as one of them, because its class
   * does not reveal the inner subscriber. If that subscriber streams the body, a retry delivers the
   * same parts again.
   */
  private static final Set<Class<?>> COLLECTING =
      Set.of(
          BodySubscribers.ofByteArray().getClass(),
          BodySubscribers.discarding().getClass(),
          BodySubscribers.mapping(BodySubscribers.discarding(), Function.identity()).getClass());

  private enum Use {
    NONE,
    USED,
    DROPPED
  }

  private final String service;
  private final BodySubscriber<T> subscriber;
  private final Duration timeout;
  private final AtomicReference<Use> use = new AtomicReference<>(Use.NONE);
  private volatile Flow.@Nullable Subscription subscription;
  private volatile boolean isComplete;

  /**
   * Creates a subscriber that passes the body to the caller's subscriber.
   *
   * @param timeout timeout for the whole body
   */
  ResponseBody(String service, BodySubscriber<T> subscriber, Duration timeout) {
    this.service = service;
    this.subscriber = subscriber;
    this.timeout = timeout;
  }

  /** Returns whether the body is complete. */
  boolean isComplete() {
    return isComplete;
  }

  /**
   * Drops the body unless the caller has received a part of it. Returns whether the body is
   * dropped.
   */
  boolean drop() {
    return use.compareAndSet(Use.NONE, Use.DROPPED) || use.get() == Use.DROPPED;
  }

  /** Returns whether the caller has received a part of the body. */
  boolean isUsed() {
    return use.get() == Use.USED;
  }

  @Override
  public CompletionStage<T> getBody() {
    CompletableFuture<T> body = subscriber.getBody().toCompletableFuture();
    if (body.isDone()) {
      return body;
    }
    var bodyInTime = new CompletableFuture<T>();
    var timer = new DelayedAction(timeout, () -> timeOut(bodyInTime));
    Futures.whenDone(
        body,
        (value, failure) -> {
          timer.close();
          if (failure == null) {
            bodyInTime.complete(value);
          } else {
            bodyInTime.completeExceptionally(failure);
          }
        });
    return bodyInTime;
  }

  private void timeOut(CompletableFuture<T> body) {
    body.completeExceptionally(
        new HttpTimeoutException("the answer of " + service + " was not complete in time"));
    Flow.Subscription open = subscription;
    if (open != null) {
      open.cancel();
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription newSubscription) {
    subscription = newSubscription;
    subscriber.onSubscribe(newSubscription);
  }

  @Override
  public void onNext(List<ByteBuffer> item) {
    if (COLLECTING.contains(subscriber.getClass())
        || use.compareAndSet(Use.NONE, Use.USED)
        || use.get() == Use.USED) {
      subscriber.onNext(item);
    }
  }

  @Override
  public void onError(Throwable failure) {
    subscriber.onError(failure);
  }

  @Override
  public void onComplete() {
    isComplete = true;
    subscriber.onComplete();
  }
}
