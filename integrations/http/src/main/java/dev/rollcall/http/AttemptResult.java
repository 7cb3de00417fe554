package dev.rollcall.http;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The result of an attempt: a response, or a failure. A failure is returned instead of thrown, so
 * that the adapter determines its outcome, not the balancer.
 *
 * @param value null for a failure
 * @param failure null for a response
 */
record AttemptResult<T>(@Nullable T value, @Nullable Throwable failure) {
  static <T> AttemptResult<T> value(T value) {
    return new AttemptResult<>(value, null);
  }

  static <T> AttemptResult<T> failure(Throwable failure) {
    return new AttemptResult<>(null, failure);
  }

  /** Returns the response, or throws the failure. */
  T get() throws IOException {
    if (value != null) {
      return value;
    }
    if (failure instanceof IOException e) {
      throw e;
    }
    if (failure instanceof RuntimeException e) {
      throw e;
    }
    throw new IOException(failure);
  }
}
