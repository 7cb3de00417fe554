package dev.rollcall.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Helper methods for futures. */
final class Futures {
  private Futures() {}

  /** Calls the action when the future completes. A {@link CompletionException} is unwrapped. */
  @SuppressWarnings("FutureReturnValueIgnored") // the returned future is not needed
  static <T> void whenDone(
      CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> action) {
    future.whenComplete((value, thrown) -> action.accept(value, cause(thrown)));
  }

  private static @Nullable Throwable cause(@Nullable Throwable thrown) {
    return thrown instanceof CompletionException && thrown.getCause() != null
        ? thrown.getCause()
        : thrown;
  }

  /** Runs the action on another thread than the one that completes the future. */
  @SuppressWarnings("FutureReturnValueIgnored")
  static void thenAsync(CompletableFuture<?> future, Runnable action) {
    future.thenRunAsync(action);
  }
}
