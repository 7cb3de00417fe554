package dev.rollcall.http;

import dev.rollcall.client.balance.Outcome;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.apache.hc.client5.http.classic.ExecChain;
import org.apache.hc.client5.http.classic.ExecRuntime;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionRequestTimeoutException;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a call. Apache's client reports the progress of the request, so that failures of
 * the instance can be distinguished from those of redirects, proxies, interceptors and the
 * connection pool. Not thread-safe, except for the methods that end the attempt.
 */
final class ApacheAttempt {
  private static final String ID = "rollcall.attempt";

  /** The progress of the latest exchange. */
  private enum Step {
    /** Interceptors of the application run. */
    BEFORE_CONNECTION,
    /** The client waits for a pooled connection, or opens one. */
    CONNECTING,
    /** Further interceptors of the application run. */
    CONNECTED,
    SENT,
    ANSWERED,
    /** The instance redirected the client to another host. */
    REDIRECTED
  }

  private final HttpHost host;
  private final HttpUriRequestBase request;
  private volatile @Nullable ExecRuntime connection;
  private volatile Step step = Step.BEFORE_CONNECTION;
  private boolean hasEnded; // guarded by this
  private volatile boolean isTimedOut;
  private volatile boolean wasWaitingForPool;
  private boolean hasResponse;
  private boolean wasSent;
  private boolean isProxied;
  private int status;

  /**
   * Creates an attempt. Sends nothing yet.
   *
   * @param host host of the instance
   * @param request request whose URI contains only a path
   */
  ApacheAttempt(HttpHost host, HttpUriRequestBase request) {
    this.host = host;
    this.request = request;
  }

  /** Adds the interceptors with which a client reports progress to its attempts. */
  static HttpClientBuilder addInterceptors(HttpClientBuilder settings) {
    return settings
        .addExecInterceptorBefore(ChainElement.CONNECT.name(), "rollcall", ApacheAttempt::connect)
        // Added after the application's interceptors, so that these two are the first and the last
        // to run.
        .addRequestInterceptorFirst((message, entity, context) -> advance(context, Step.CONNECTED))
        .addRequestInterceptorLast((message, entity, context) -> advance(context, Step.SENT))
        .addResponseInterceptorFirst((message, entity, context) -> {
          ApacheAttempt attempt = advance(context, Step.ANSWERED);
          if (attempt != null) {
            attempt.status = message.getCode();
          }
        });
  }

  private static ClassicHttpResponse connect(
      ClassicHttpRequest message, ExecChain.Scope scope, ExecChain chain)
      throws IOException, HttpException {
    HttpClientContext context = scope.clientContext;
    if (!(context.getAttribute(ID) instanceof ApacheAttempt attempt)) {
      return chain.proceed(message, scope);
    }
    if (scope.route.getTargetHost().equals(attempt.host)) {
      attempt.isProxied = scope.route.getProxyHost() != null;
      attempt.connection = scope.execRuntime;
      attempt.step = Step.CONNECTING;
      return chain.proceed(message, scope);
    }
    attempt.step = Step.REDIRECTED;
    context.removeAttribute(ID);
    try {
      return chain.proceed(message, scope);
    } finally {
      context.setAttribute(ID, attempt);
    }
  }

  private static @Nullable ApacheAttempt advance(HttpContext context, Step step) {
    if (!(context.getAttribute(ID) instanceof ApacheAttempt attempt)) {
      return null;
    }
    attempt.step = step;
    attempt.wasSent |= step == Step.SENT;
    return attempt;
  }

  /** Sends the request. The body of the response may still be incomplete. */
  ClassicHttpResponse open(CloseableHttpClient http, @Nullable HttpContext callerContext)
      throws IOException {
    HttpContext context = callerContext == null ? HttpClientContext.create() : callerContext;
    Object outer = context.setAttribute(ID, this);
    try {
      ClassicHttpResponse response = http.executeOpen(host, request, context);
      hasResponse = true;
      return response;
    } finally {
      context.setAttribute(ID, outer);
    }
  }

  /**
   * Cancels the attempt if the condition is true, unless the attempt has ended. Thread-safe.
   *
   * @param condition checked under the lock
   */
  synchronized void cancelIf(BooleanSupplier condition) {
    if (!hasEnded && condition.getAsBoolean()) {
      ExecRuntime now = connection;
      wasWaitingForPool = step == Step.CONNECTING && now != null && !now.isEndpointAcquired();
      hasEnded = true;
      isTimedOut = true;
      request.cancel();
    }
  }

  /**
   * Closes the connection because the call timed out while its response was being read.
   * Thread-safe.
   */
  void cancel() {
    isTimedOut = true;
    request.cancel();
  }

  /**
   * Marks the attempt as ended. Returns whether {@link #cancelIf} or {@link #cancel} has canceled
   * it.
   */
  synchronized boolean finish() {
    hasEnded = true;
    return isTimedOut;
  }

  /**
   * Returns the outcome from the instance's own status. After a redirect, the final response may
   * come from another host.
   */
  Outcome outcomeOfStatus() {
    return status == 0 ? Outcome.CANCELLED : Outcome.ofStatus(status);
  }

  /** Returns the outcome for an attempt without a complete response. */
  Outcome outcomeOfFailure(Exception failure) {
    boolean isCanceledByCaller =
        !isTimedOut && (request.isCancelled() || Outcome.of(failure) == Outcome.CANCELLED);
    if (isCanceledByCaller) {
      return Outcome.CANCELLED;
    }
    return switch (step) {
      case BEFORE_CONNECTION, CONNECTED -> Outcome.CANCELLED;
      case CONNECTING -> outcomeWithoutConnection(failure);
      case SENT -> Outcome.FAILED;
      case ANSWERED -> hasResponse ? Outcome.FAILED : outcomeOfStatus();
      case REDIRECTED -> outcomeOfStatus();
    };
  }

  private Outcome outcomeWithoutConnection(Exception failure) {
    boolean isPoolExhausted =
        wasWaitingForPool || failure instanceof ConnectionRequestTimeoutException;
    if (isPoolExhausted || isProxied) {
      return Outcome.CANCELLED;
    }
    return wasSent ? Outcome.FAILED : Outcome.NOT_SENT;
  }
}
