package dev.rollcall.spring.balance;

import org.apache.hc.client5.http.impl.DefaultHttpRequestRetryStrategy;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.protocol.HttpContext;

/**
 * Turns off the retries of Apache's client for calls to services. By default, after status 429 or
 * 503 it would wait a second and repeat any request, even a POST, at the same overloaded instance.
 */
final class ApacheRetryStrategy extends DefaultHttpRequestRetryStrategy {
  /** Calls to a fixed URL are retried by Apache's client, because there is no other instance. */
  @Override
  public boolean retryRequest(HttpResponse response, int count, HttpContext context) {
    return !Attempt.ofThread().isReported() && super.retryRequest(response, count, context);
  }
}
