package dev.rollcall.client.balance;

import dev.rollcall.client.internal.transport.Futures;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one call, each at another instance. {@link Balancer#call} uses this class; so
 * does an HTTP client that can cancel a slow request and try another instance ({@link #reserve}).
 * Not thread-safe, except for {@link #reserve}.
 */
public final class Attempts {
  /**
   * The highest number of picks per attempt. If all of them return instances that were already
   * tried, the policy is assumed to have no other instance.
   */
  private static final int PICKS_MAX = 16;

  private final Pick pick;
  private final Retries retries;
  private final List<Target> tried = new ArrayList<>(); // guarded by this

  /** The instance for the next attempt, if {@link #reserve} has picked one; guarded by this. */
  private @Nullable Target reserved;

  /** Picks an instance for an attempt. */
  interface Pick {
    /**
     * Returns an instance that can be called; null when there is none.
     *
     * @param times number of earlier picks for this attempt, each of which returned an instance
     *     that was already tried
     */
    @Nullable Target next(int times, @Nullable Target avoid);
  }

  /** Creates the attempts of one call. */
  Attempts(Pick pick, Retries retries) {
    this.pick = pick;
    this.retries = retries;
  }

  /**
   * Makes the call. Can be called only once.
   *
   * @return the last answer, as {@link Balancer#call(Retries, Call)} does
   * @throws ConnectException when no instance can be called
   * @throws Exception exception of the last attempt, if it had no response
   */
  public <T extends @Nullable Object> T call(Call<T> call) throws Exception {
    Target target = first();
    while (true) {
      Call.@Nullable Answer<T> answer = null;
      @Nullable Exception failure = null;
      Outcome outcome = Outcome.CANCELLED;
      long begin = System.nanoTime();
      target.begin();
      try {
        answer = call.to(target.choice());
        outcome = answer.outcome();
      } catch (Exception e) {
        failure = e;
        outcome = Outcome.of(e);
      } finally {
        target.end(outcome, System.nanoTime() - begin);
      }
      Target other = retryTarget(answer, failure, outcome);
      if (other != null) {
        target = other;
      } else if (answer != null) {
        return answer.value();
      } else {
        throw failure;
      }
    }
  }

  /** Makes the call without blocking. Can be called only once. */
  public <T extends @Nullable Object> CompletableFuture<T> callAsync(AsyncCall<T> call) {
    var result = new CompletableFuture<T>();
    try {
      attempt(first(), call, result);
    } catch (ConnectException | RuntimeException e) {
      result.completeExceptionally(e);
    }
    return result;
  }

  private <T extends @Nullable Object> void attempt(
      Target target, AsyncCall<T> call, CompletableFuture<T> result) {
    long begin = System.nanoTime();
    target.begin();
    CompletableFuture<Call.Answer<T>> attempt = started(call, target.choice());
    Futures.whenDone(
        result,
        (value, cancellation) -> {
          if (cancellation != null) {
            attempt.completeExceptionally(cancellation);
          }
        });
    Futures.whenDone(
        attempt,
        (answer, thrown) -> {
          Throwable failure = thrown == null ? null : cause(thrown);
          Outcome outcome = failure == null ? Outcome.CANCELLED : Outcome.of(failure);
          outcome = answer == null ? outcome : answer.outcome();
          target.end(outcome, System.nanoTime() - begin);
          try {
            Target other = result.isDone() ? null : retryTarget(answer, failure, outcome);
            if (other != null) {
              attempt(other, call, result);
            } else if (answer != null) {
              result.complete(answer.value());
            } else {
              result.completeExceptionally(
                  failure == null ? new NullPointerException("answer") : failure);
            }
          } catch (RuntimeException e) {
            result.completeExceptionally(e);
          }
        });
  }

  private static Throwable cause(Throwable thrown) {
    Throwable cause = thrown.getCause();
    return thrown instanceof CompletionException && cause != null ? cause : thrown;
  }

  private static <T extends @Nullable Object> CompletableFuture<Call.Answer<T>> started(
      AsyncCall<T> call, Choice choice) {
    try {
      return call.to(choice);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Reserves an instance and a part of the retry budget for another attempt. Call this when the
   * current attempt is slow. If this returns true, cancel the current attempt: the call continues
   * at the reserved instance. Otherwise continue to wait. Can be called on any thread.
   */
  public synchronized boolean reserve() {
    if (reserved == null && retries.isRepeatable()) {
      Target other = next();
      reserved = other != null && retries.allow(Outcome.FAILED, tried.size()) ? other : null;
    }
    return reserved != null;
  }

  private synchronized Target first() throws ConnectException {
    retries.began();
    Target target = next();
    if (target == null) {
      throw new ConnectException("no instance of the service can be called");
    }
    tried.add(target);
    return target;
  }

  /** Returns the instance for a retry; null when the call is not retried. */
  private synchronized @Nullable Target retryTarget(
      Call.@Nullable Answer<?> answer, @Nullable Throwable failure, Outcome outcome) {
    boolean isFinal =
        answer == null
            // The exception may come from another host that the program called after this instance.
            ? failure instanceof InterruptedException
                || !(retries.isRepeatable() || failure instanceof NotSentException)
            : answer.isLast();
    boolean isReserved = reserved != null && outcome != Outcome.OK;
    if (isFinal || !(isReserved || retries.allow(outcome, tried.size()))) {
      return null;
    }
    Target target = isReserved ? reserved : next();
    reserved = null;
    if (target != null) {
      tried.add(target);
    }
    return target;
  }

  private @Nullable Target next() {
    Target last = tried.isEmpty() ? null : tried.get(tried.size() - 1);
    for (int i = 0; i < PICKS_MAX; i++) {
      Target target = pick.next(i, last);
      if (target == null || !tried.contains(target)) {
        return target;
      }
    }
    return null;
  }
}
