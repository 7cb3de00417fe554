package dev.rollcall.http;

import dev.rollcall.client.balance.Call.Answer;
import dev.rollcall.client.balance.Outcome;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a call, with its request and response. Distinguishes failures of the instance from
 * failures of the caller's handler, a proxy, or a host to which the instance redirects.
 */
final class JdkAttempt<T> implements BodyHandler<T> {
  private final HttpClient http;
  private final String service;
  private final BodyHandler<T> handler;
  private final HttpRequest request;
  private final RequestBody requestBody;
  private final long endNanos;
  private volatile int status;

  /** Null until the caller's handler has created it. */
  private volatile @Nullable ResponseBody<T> responseBody;

  private boolean isAbandoned; // guarded by this

  /**
   * Creates an attempt and starts its timeout.
   *
   * @param original request of the caller, whose URI contains the service
   * @param uri the same URI with the address of the instance
   */
  JdkAttempt(
      HttpClient http,
      String service,
      HttpRequest original,
      URI uri,
      BodyHandler<T> handler,
      Duration time) {
    this.http = http;
    this.service = service;
    this.handler = handler;
    requestBody = new RequestBody(original.bodyPublisher().orElseGet(BodyPublishers::noBody));
    endNanos = System.nanoTime() + time.toNanos();
    var instanceRequest =
        HttpRequest.newBuilder(original, (name, value) -> true).uri(uri).timeout(time);
    request =
        original.bodyPublisher().isPresent() || isRedirecting()
            ? instanceRequest.method(original.method(), requestBody).build()
            : instanceRequest.build();
  }

  private boolean isRedirecting() {
    return http.followRedirects() != Redirect.NEVER;
  }

  /** The request to the instance. */
  HttpRequest request() {
    return request;
  }

  /**
   * Abandons this attempt so that the call can be retried, unless the caller has received a part of
   * the response.
   *
   * @param canRetry returns whether the call can be retried
   */
  synchronized boolean abandon(BooleanSupplier canRetry) {
    ResponseBody<T> received = responseBody;
    boolean isBodyUnused = received == null ? status == 0 : !received.isUsed();
    isAbandoned = isBodyUnused && canRetry.getAsBoolean() && (received == null || received.drop());
    return isAbandoned;
  }

  @Override
  public BodySubscriber<T> apply(ResponseInfo info) {
    begin(info.statusCode());
    var received =
        new ResponseBody<>(
            service, handler.apply(info), Duration.ofNanos(endNanos - System.nanoTime()));
    responseBody = received;
    return received;
  }

  private synchronized void begin(int code) {
    if (isAbandoned) {
      throw new IllegalStateException("the attempt has ended");
    }
    status = code;
  }

  /** Returns the result of an attempt with a response. */
  Answer<AttemptResult<HttpResponse<T>>> responseResult(HttpResponse<T> response) {
    AttemptResult<HttpResponse<T>> result = AttemptResult.value(response);
    boolean isFromInstance =
        response.previousResponse().isEmpty()
            || request.uri().getRawAuthority().equals(response.uri().getRawAuthority());
    return isFromInstance ? Answer.http(result, response.statusCode()) : Answer.ok(result);
  }

  /** Returns the result of a failed attempt. */
  Answer<AttemptResult<HttpResponse<T>>> failureResult(Throwable failure) {
    AttemptResult<HttpResponse<T>> result = AttemptResult.failure(failure);
    ResponseBody<T> received = responseBody;
    boolean hasCompleteResponse = status != 0 && (received == null || received.isComplete());
    if (hasCompleteResponse) {
      return Answer.http(result, status); // the caller's handler failed, not the instance
    }
    boolean isInUse = received != null && !received.drop();
    var answer = new Answer<>(result, outcome(failure));
    return isInUse || requestBody.isConsumed() ? answer.asLast() : answer;
  }

  /** Returns the result of an attempt that was abandoned because it was slow. */
  Answer<AttemptResult<HttpResponse<T>>> abandonedResult(HttpTimeoutException timeout) {
    return new Answer<>(AttemptResult.failure(timeout), outcome(timeout));
  }

  private Outcome outcome(Throwable failure) {
    Outcome outcomeOfException = Outcome.of(failure);
    if (outcomeOfException == Outcome.CANCELLED) {
      return outcomeOfException;
    }
    boolean wasNotSent =
        request.bodyPublisher().isPresent()
            ? requestBody.preventSending()
            : outcomeOfException == Outcome.NOT_SENT;
    if (wasNotSent) {
      // The failed connection may be the one to the proxy: CANCELLED does not count for the
      // instance, and prevents a retry.
      return isProxied() ? Outcome.CANCELLED : Outcome.NOT_SENT;
    }
    // The instance has probably redirected to another host, which failed. REJECTED does not eject
    // the instance, but counts as load for 3 s.
    boolean isFromOtherHost =
        isRedirecting() && (outcomeOfException == Outcome.NOT_SENT || requestBody.wasSentAgain());
    return isFromOtherHost ? Outcome.REJECTED : Outcome.FAILED;
  }

  /** Returns whether {@code java.net.http} uses a proxy for this request. */
  private boolean isProxied() {
    ProxySelector proxies = http.proxy().orElseGet(ProxySelector::getDefault);
    List<Proxy> found = proxies == null ? List.of() : proxies.select(request.uri());
    return !found.isEmpty() && found.get(0).type() == Proxy.Type.HTTP;
  }

  /** Releases the connection of a response that is not used. */
  static void discard(@Nullable Object body) {
    if (body instanceof AutoCloseable open) {
      try {
        open.close();
      } catch (Exception e) {
        // The body is not used, so a failure to close it does not matter.
      }
    } else if (body instanceof Flow.Publisher<?> unread) {
      unread.subscribe(new CancelingSubscriber());
    }
  }

  private static final class CancelingSubscriber implements Flow.Subscriber<Object> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.cancel();
    }

    @Override
    public void onNext(Object item) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
  }
}
