package dev.rollcall.spring.balance;

import dev.rollcall.client.balance.Outcome;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Sends reactive calls, and retries them at another instance when the connection was refused. */
final class ReactiveCalls {
  private final BalancedServices services;

  ReactiveCalls(BalancedServices services) {
    this.services = services;
  }

  /**
   * Sends a call, with retries at other instances.
   *
   * @param attempt chooses an instance and calls it
   * @param partialOutcome returns the outcome of a partial response when the caller cancels the
   *     call; null without a response
   */
  <T> Mono<T> call(
      String name, Supplier<Mono<T>> attempt, Supplier<@Nullable Outcome> partialOutcome) {
    return Mono.defer(() -> {
      BalancedService service = services.of(name);
      BalancedCall call = service.begin();
      return attempt(service, call, attempt)
          .doOnCancel(() -> call.cancel(partialOutcome.get()))
          .contextWrite(call::in);
    });
  }

  private static <T> Mono<T> attempt(
      BalancedService service, BalancedCall call, Supplier<Mono<T>> attempt) {
    return Mono.defer(
            () -> {
              var unused = call.beginAttempt();
              return attempt.get();
            })
        .onErrorResume(
            failure -> service.mayRetry(failure, call), failure -> attempt(service, call, attempt));
  }
}
