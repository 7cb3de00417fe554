package dev.rollcall.http;

import dev.rollcall.client.Endpoint;
import dev.rollcall.client.balance.Attempts;
import dev.rollcall.client.balance.Call.Answer;
import dev.rollcall.client.balance.Choice;
import dev.rollcall.client.balance.Outcome;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One call by {@code java.net.http}, with its attempts. Not thread-safe. */
final class JdkCall<T> {
  private final HttpClient http;
  private final Service service;
  private final HttpRequest request;
  private final BodyHandler<T> handler;
  private final boolean isRepeatable;
  private final Deadline deadline;
  private int attemptCount;
  private @Nullable HttpResponse<T> lastResponse;

  /**
   * Creates a call and starts its timeout.
   *
   * @param timeout timeout when the request has none
   */
  JdkCall(
      HttpClient http,
      Service service,
      HttpRequest request,
      BodyHandler<T> handler,
      Duration timeout) {
    this.http = http;
    this.service = service;
    this.request = request;
    this.handler = handler;
    isRepeatable =
        request.bodyPublisher().map(RequestBody::isRepeatable).orElse(true)
            && IdempotentRequests.isIdempotent(
                request.method(), name -> request.headers().firstValue(name).isPresent());
    deadline = service.deadline(request.timeout().orElse(timeout), isRepeatable);
  }

  HttpResponse<T> send() throws IOException, InterruptedException {
    try {
      service.ready(deadline).get();
      Attempts attempts = service.attempts(isRepeatable);
      return attempts.call(choice -> attempt(choice, attempts)).get();
    } catch (ConnectException e) {
      throw attemptCount == 0 ? service.noInstanceFailure() : e;
    } catch (IOException | InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException(e);
    }
  }

  private Answer<AttemptResult<HttpResponse<T>>> attempt(Choice choice, Attempts attempts)
      throws InterruptedException {
    if (deadline.remaining().toNanos() <= 0) {
      return new Answer<>(AttemptResult.failure(timeoutFailure()), Outcome.CANCELLED);
    }
    JdkAttempt<T> attempt = newAttempt(choice);
    var wait = new InterruptibleWait(() -> attempt.abandon(attempts::reserve));
    DelayedAction timer = startSlowAttemptTimer(wait::interrupt);
    try {
      HttpResponse<T> response = http.send(attempt.request(), attempt);
      return wait.finish()
          ? attempt.abandonedResult(timeoutFailure())
          : responseResult(attempt, response);
    } catch (InterruptedException e) {
      if (!wait.finish()) {
        throw e;
      }
      return attempt.abandonedResult(timeoutFailure());
    } catch (IOException | RuntimeException e) {
      return wait.finish() ? attempt.abandonedResult(timeoutFailure()) : attempt.failureResult(e);
    } finally {
      timer.close();
    }
  }

  /** Starts a timer that runs the action when the attempt is slow and the call can be retried. */
  private DelayedAction startSlowAttemptTimer(Runnable action) {
    return deadline.allowsRetry(attemptCount)
        ? new DelayedAction(deadline.attemptTimeout(attemptCount), action)
        : DelayedAction.NONE;
  }

  CompletableFuture<HttpResponse<T>> sendAsync(@Nullable PushPromiseHandler<T> pushes) {
    var result = new CompletableFuture<HttpResponse<T>>();
    var ready = service.ready(deadline);
    if (ready.isDone()) {
      start(pushes, result);
    } else {
      // The future completes on the registry client's thread, which must not block.
      Futures.thenAsync(ready, () -> start(pushes, result));
    }
    return result;
  }

  private void start(
      @Nullable PushPromiseHandler<T> pushes, CompletableFuture<HttpResponse<T>> result) {
    if (result.isDone()) {
      return;
    }
    Attempts attempts = service.attempts(isRepeatable);
    var call = attempts.callAsync(choice -> attemptAsync(choice, attempts, pushes));
    Futures.whenDone(
        result,
        (value, cancellation) -> {
          if (cancellation != null) {
            call.completeExceptionally(cancellation);
          }
        });
    Futures.whenDone(
        call,
        (attemptResult, failure) -> {
          Throwable thrown = attemptResult == null ? failure : attemptResult.failure();
          if (thrown != null) {
            boolean isAbsent = attemptCount == 0 && thrown instanceof ConnectException;
            result.completeExceptionally(isAbsent ? service.noInstanceFailure() : thrown);
          } else if (attemptResult != null) {
            result.complete(attemptResult.value());
          }
        });
  }

  private CompletableFuture<Answer<AttemptResult<HttpResponse<T>>>> attemptAsync(
      Choice choice, Attempts attempts, @Nullable PushPromiseHandler<T> pushes) {
    if (deadline.remaining().toNanos() <= 0) {
      return CompletableFuture.completedFuture(
          new Answer<>(AttemptResult.failure(timeoutFailure()), Outcome.CANCELLED));
    }
    JdkAttempt<T> attempt = newAttempt(choice);
    var exchange = http.sendAsync(attempt.request(), attempt, pushes);
    var answer = new CompletableFuture<Answer<AttemptResult<HttpResponse<T>>>>();
    DelayedAction timer =
        startSlowAttemptTimer(() -> {
          if (attempt.abandon(attempts::reserve)) {
            answer.complete(attempt.abandonedResult(timeoutFailure()));
          }
        });
    Futures.whenDone(
        answer,
        (value, cancellation) -> {
          timer.close();
          if (!exchange.isDone()) {
            exchange.cancel(true);
          }
        });
    Futures.whenDone(
        exchange,
        (response, failure) -> {
          if (response != null) {
            answer.complete(responseResult(attempt, response));
          } else if (failure != null) {
            answer.complete(attempt.failureResult(failure));
          }
        });
    return answer;
  }

  private Answer<AttemptResult<HttpResponse<T>>> responseResult(
      JdkAttempt<T> attempt, HttpResponse<T> response) {
    lastResponse = response;
    return attempt.responseResult(response);
  }

  private HttpTimeoutException timeoutFailure() {
    return new HttpTimeoutException(
        "%s has not answered within %s".formatted(service.name(), deadline.timeout()));
  }

  /** Creates the next attempt, and releases the response of the previous one. */
  private JdkAttempt<T> newAttempt(Choice choice) {
    attemptCount++;
    if (lastResponse != null) {
      JdkAttempt.discard(lastResponse.body());
      lastResponse = null;
    }
    Endpoint endpoint = choice.endpoint();
    String query = request.uri().getRawQuery();
    var uri =
        URI.create(
            (HttpServices.isSecure(endpoint) ? "https://" : "http://")
                + endpoint.hostAndPort()
                + request.uri().getRawPath()
                + (query == null ? "" : "?" + query));
    if (uri.getHost() == null) {
      throw new IllegalArgumentException(
          "java.net.http cannot call %s: register an IP address, or a host name without '_'"
              .formatted(endpoint.hostAndPort()));
    }
    return new JdkAttempt<>(http, service.name(), request, uri, handler, deadline.remaining());
  }
}
