package dev.rollcall.spring.balance;

import dev.rollcall.client.balance.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one attempt of a call. The application's HTTP clients report to it, because an
 * exception does not say which host caused it: it may come from an interceptor that calls another
 * server, or from a host to which the instance redirects. Thread-safe.
 */
final class Attempt {
  private static final ThreadLocal<@Nullable Attempt> OF_THREAD = new ThreadLocal<>();

  private enum Step {
    /** No HTTP client reports to this attempt, so that only the exception is available. */
    NOT_REPORTED,
    /** Interceptors of the application run, or one of them failed. */
    BEFORE_SENDING,
    /** The HTTP client connects or waits for a pooled connection. */
    CONNECTING,
    /** The connection to the instance failed. */
    REFUSED,
    /** The instance may have received the request. */
    SENT,
    ANSWERED
  }

  private volatile Step step = Step.NOT_REPORTED;
  private volatile int status;

  /**
   * Whether the request was sent at least once, including attempts before a retry by Spring or an
   * interceptor.
   */
  private volatile boolean wasSent;

  private volatile boolean reportsSending;

  /**
   * Returns the current attempt of this thread. Without one, returns a new object whose reports are
   * ignored.
   */
  static Attempt ofThread() {
    Attempt current = OF_THREAD.get();
    return current == null ? new Attempt() : current;
  }

  /** Makes this the current attempt of the thread while the code runs. */
  <T extends @Nullable Object, E extends Exception> T run(BalancedCall.Work<T, E> work) throws E {
    Attempt outer = OF_THREAD.get();
    OF_THREAD.set(this);
    try {
      return work.run();
    } finally {
      if (outer == null) {
        OF_THREAD.remove();
      } else {
        OF_THREAD.set(outer);
      }
    }
  }

  /** Records that an HTTP client reports to this attempt. */
  void startReports() {
    step = Step.BEFORE_SENDING;
  }

  /** Returns whether an HTTP client reports to this attempt. */
  boolean isReported() {
    return step != Step.NOT_REPORTED;
  }

  /** Records that the HTTP client has begun to connect, or to wait for a pooled connection. */
  void onConnecting() {
    step = Step.CONNECTING;
  }

  /** Records that the HTTP client will report when it sends the request. */
  void enableSendReports() {
    reportsSending = true;
  }

  /** Records that the request is being sent: from now on the instance may execute it. */
  void onSending() {
    step = Step.SENT;
    wasSent = true;
  }

  /** Records the response of the instance. */
  void onResponse(int responseStatus) {
    onSending();
    status = responseStatus;
    step = Step.ANSWERED;
  }

  /**
   * Records a failure of the HTTP client.
   *
   * @param isCertain whether a failed connection means that the instance did not get the request,
   *     because the client neither follows redirects nor retries without reporting that it sent the
   *     request
   */
  void onFailure(Throwable failure, boolean isCertain) {
    boolean hasNoConnection = step == Step.CONNECTING && (isCertain || reportsSending);
    if (hasNoConnection && Outcome.of(failure) == Outcome.NOT_SENT) {
      step = Step.REFUSED;
    } else if (!reportsSending || !hasNoConnection) {
      onSending();
    } // otherwise the connection pool was exhausted
  }

  /** Records a failure in code of the application, not of the HTTP client. */
  void onApplicationFailure() {
    if (step != Step.ANSWERED) {
      step = Step.BEFORE_SENDING;
    }
  }

  /** Returns whether the request was certainly not executed. */
  boolean isRefused() {
    return step == Step.REFUSED && !wasSent;
  }

  /** Returns the outcome for the instance after an exception. */
  Outcome outcome(Throwable failure) {
    Outcome outcomeOfException = Outcome.of(failure);
    return switch (step) {
      case NOT_REPORTED ->
          outcomeOfException == Outcome.NOT_SENT ? Outcome.FAILED : outcomeOfException;
      case BEFORE_SENDING, CONNECTING -> Outcome.CANCELLED;
      case REFUSED -> Outcome.NOT_SENT;
      // A connection failure after sending comes from another host, to which the instance
      // redirected.
      case SENT -> outcomeOfException == Outcome.NOT_SENT ? Outcome.CANCELLED : outcomeOfException;
      case ANSWERED -> Outcome.ofStatus(status);
    };
  }
}
