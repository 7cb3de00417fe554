package dev.rollcall.client.balance;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The rule for retries. Use one object for all calls to a service, since it holds their retry
 * budget: one retry per ten calls, plus a reserve of ten retries, so that retries do not overload a
 * failing service. Calls that did not reach an instance have a separate, larger budget: when a
 * process fails, all calls that were being sent to it are retried immediately. Thread-safe.
 */
public final class Retries {
  private static final int ATTEMPTS = 3;

  /** The number of tokens that a retry takes from the budget; each new call adds one token. */
  private static final int COST = 10;

  private static final int BUDGET_MAX = 10 * COST;
  private static final int UNSENT_BUDGET_MAX = 1_000 * COST;

  private final boolean isRepeatable;
  private final int attempts;
  private final AtomicInteger budget = new AtomicInteger(BUDGET_MAX);
  private final AtomicInteger unsentBudget = new AtomicInteger(UNSENT_BUDGET_MAX);

  private Retries(boolean isRepeatable, int attempts) {
    this.isRepeatable = isRepeatable;
    this.attempts = attempts;
  }

  /**
   * For calls that may be executed twice, such as reads: retries any failure at another instance.
   */
  public static Retries ofRepeatable() {
    return new Retries(true, ATTEMPTS);
  }

  /**
   * For all other calls: retries only if the attempt returns the outcome {@link Outcome#NOT_SENT}
   * or throws a {@link NotSentException}.
   */
  public static Retries ofUnsent() {
    return new Retries(false, ATTEMPTS);
  }

  /**
   * Returns a copy with another number of attempts per call; by default 3.
   *
   * @param most number of attempts, including the first one
   * @throws IllegalArgumentException when the number is below 1
   */
  public Retries attempts(int most) {
    if (most < 1) {
      throw new IllegalArgumentException("a call needs at least 1 attempt, not " + most);
    }
    return new Retries(isRepeatable, most);
  }

  /** Returns whether calls may be executed twice. */
  boolean isRepeatable() {
    return isRepeatable;
  }

  /**
   * Credits the retry budget for a new call. Call this once per call, not for each attempt. For
   * programs with their own retry loop.
   */
  public void began() {
    budget.getAndUpdate(now -> Math.min(now + 1, BUDGET_MAX));
    unsentBudget.getAndUpdate(now -> Math.min(now + 1, UNSENT_BUDGET_MAX));
  }

  /**
   * Returns whether to retry a call, and charges the budget if so. For programs with their own
   * retry loop.
   *
   * @param outcome outcome of the last attempt
   * @param made number of attempts so far
   */
  public boolean allow(Outcome outcome, int made) {
    boolean isAllowed =
        switch (outcome) {
          case NOT_SENT -> true;
          case FAILED, REJECTED -> isRepeatable;
          case OK, CANCELLED -> false;
        };
    AtomicInteger source = outcome == Outcome.NOT_SENT ? unsentBudget : budget;
    return isAllowed
        && made < attempts
        && source.getAndUpdate(now -> now < COST ? now : now - COST) >= COST;
  }
}
