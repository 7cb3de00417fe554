package dev.rollcall.http;

import dev.rollcall.client.Endpoint;
import dev.rollcall.client.balance.Attempts;
import dev.rollcall.client.balance.Call.Answer;
import dev.rollcall.client.balance.Choice;
import dev.rollcall.client.balance.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.Configurable;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.concurrent.CancellableDependency;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.BufferedHttpEntity;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.net.URIAuthority;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** One call by Apache HttpClient 5, with its attempts. Not thread-safe. */
final class ApacheCall {
  /**
   * Bodies up to this length are buffered before the caller gets the response, so that a failure
   * can still be retried.
   */
  private static final int BUFFERED_BYTES_MAX = 1 << 20;

  private static final URI PLACEHOLDER_URI = URI.create("/");

  private final CloseableHttpClient http;
  private final Service service;
  private final ClassicHttpRequest request;
  private final @Nullable HttpContext context;
  private final @Nullable RequestEntity body;
  private final boolean isRepeatable;
  private final Deadline deadline;
  private int attemptCount;
  private @Nullable ClassicHttpResponse lastResponse;
  private @Nullable ApacheAttempt lastAttempt;

  /**
   * Creates a call and starts its timeout.
   *
   * @param timeout timeout when neither the request nor its context has a response timeout
   */
  ApacheCall(
      CloseableHttpClient http,
      Service service,
      ClassicHttpRequest request,
      @Nullable HttpContext context,
      Duration timeout) {
    this.http = http;
    this.service = service;
    this.request = request;
    this.context = context;
    HttpEntity entity = request.getEntity();
    body = entity == null ? null : new RequestEntity(entity);
    isRepeatable =
        (entity == null || entity.isRepeatable())
            && IdempotentRequests.isIdempotent(request.getMethod(), request::containsHeader);
    deadline =
        service.deadline(
            responseTimeout(config()).or(() -> responseTimeout(configOf(context))).orElse(timeout),
            isRepeatable);
  }

  /** Returns the response timeout of a configuration, if it has one. */
  static Optional<Duration> responseTimeout(@Nullable RequestConfig config) {
    Timeout timeout = config == null ? null : config.getResponseTimeout();
    return timeout == null
        ? Optional.empty()
        : Optional.of(timeout.isDisabled() ? Deadline.MAX : timeout.toDuration());
  }

  private static @Nullable RequestConfig configOf(@Nullable HttpContext context) {
    return context instanceof HttpClientContext known ? known.getRequestConfig() : null;
  }

  private @Nullable RequestConfig config() {
    return request instanceof Configurable configurable ? configurable.getConfig() : null;
  }

  /** Returns a response whose body may still be incomplete. */
  ClassicHttpResponse open() throws IOException {
    try {
      service.ready(deadline).get();
      Attempts attempts = service.attempts(isRepeatable);
      return attempts.call(choice -> attempt(choice, attempts)).get();
    } catch (ConnectException e) {
      throw attemptCount == 0 ? service.noInstanceFailure() : e;
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + service.name());
    } catch (Exception e) {
      throw new IOException(e);
    }
  }

  /** Returns a timer that closes the connection when the call times out. */
  DelayedAction startTimeout() {
    ApacheAttempt attempt = lastAttempt;
    return attempt == null
        ? DelayedAction.NONE
        : new DelayedAction(deadline.remaining(), attempt::cancel);
  }

  /**
   * Returns the exception for the caller: a timeout if the call's timer closed the connection,
   * otherwise the failure itself.
   */
  IOException explain(IOException failure) {
    return lastAttempt != null && lastAttempt.finish() ? timeoutFailure(failure) : failure;
  }

  private SocketTimeoutException timeoutFailure(@Nullable Exception cause) {
    var timeoutFailure =
        new SocketTimeoutException(
            "%s has not answered within %s".formatted(service.name(), deadline.timeout()));
    timeoutFailure.initCause(cause);
    return timeoutFailure;
  }

  private Answer<AttemptResult<ClassicHttpResponse>> attempt(Choice choice, Attempts attempts)
      throws IOException {
    if (deadline.remaining().toNanos() <= 0) {
      return new Answer<>(AttemptResult.failure(timeoutFailure(null)), Outcome.CANCELLED);
    }
    attemptCount++;
    if (lastResponse != null) {
      lastResponse.close();
      lastResponse = null;
    }
    ApacheAttempt attempt = newAttempt(choice.endpoint());
    lastAttempt = attempt;
    var timeoutTimer = new DelayedAction(deadline.remaining(), () -> attempt.cancelIf(() -> true));
    DelayedAction slowAttemptTimer = slowAttemptTimer(attempt, attempts);
    try {
      ClassicHttpResponse response = attempt.open(http, context);
      bufferIfShort(response);
      if (attempt.finish()) {
        response.close();
        return new Answer<>(AttemptResult.failure(timeoutFailure(null)), Outcome.FAILED);
      }
      lastResponse = response;
      return new Answer<>(AttemptResult.value(response), attempt.outcomeOfStatus());
    } catch (IOException | RuntimeException e) {
      // Apache's client may throw an IllegalStateException when a request is canceled.
      Exception failure = attempt.finish() ? timeoutFailure(e) : e;
      var answer =
          new Answer<AttemptResult<ClassicHttpResponse>>(
              AttemptResult.failure(failure), attempt.outcomeOfFailure(e));
      return body != null && body.isConsumed() ? answer.asLast() : answer;
    } finally {
      slowAttemptTimer.close();
      timeoutTimer.close();
    }
  }

  /** Starts a timer that cancels a slow attempt if the call can be retried. */
  private DelayedAction slowAttemptTimer(ApacheAttempt attempt, Attempts attempts) {
    return deadline.allowsRetry(attemptCount)
        ? new DelayedAction(
            deadline.attemptTimeout(attemptCount), () -> attempt.cancelIf(attempts::reserve))
        : DelayedAction.NONE;
  }

  private static void bufferIfShort(ClassicHttpResponse response) throws IOException {
    HttpEntity entity = response.getEntity();
    if (entity != null
        && entity.getContentLength() >= 0
        && entity.getContentLength() <= BUFFERED_BYTES_MAX) {
      response.setEntity(new BufferedHttpEntity(entity));
    }
  }

  private ApacheAttempt newAttempt(Endpoint endpoint) {
    var host =
        new HttpHost(
            HttpServices.isSecure(endpoint) ? "https" : "http", endpoint.host(), endpoint.port());
    var next = new HttpUriRequestBase(request.getMethod(), PLACEHOLDER_URI);
    next.setScheme(host.getSchemeName());
    next.setAuthority(new URIAuthority(host));
    next.setPath(request.getPath());
    next.setVersion(request.getVersion());
    next.setHeaders(request.getHeaders());
    next.setEntity(body);
    next.setConfig(config());
    if (request instanceof CancellableDependency original) {
      original.setDependency(next);
    }
    return new ApacheAttempt(host, next);
  }

  /**
   * Wraps the request body and records whether it was read, because some bodies can be read only
   * once.
   */
  private static final class RequestEntity extends HttpEntityWrapper {
    private volatile boolean wasRead;

    RequestEntity(HttpEntity entity) {
      super(entity);
    }

    boolean isConsumed() {
      return wasRead && !isRepeatable();
    }

    @Override
    public InputStream getContent() throws IOException {
      wasRead = true;
      return super.getContent();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      wasRead = true;
      super.writeTo(out);
    }
  }
}
