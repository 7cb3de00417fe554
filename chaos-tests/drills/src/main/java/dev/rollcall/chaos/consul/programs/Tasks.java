package dev.rollcall.chaos.consul.programs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a function for several inputs at the same time. */
final class Tasks {
  interface Task<T, R> {
    R apply(T input) throws IOException;
  }

  private Tasks() {}

  /** Waits for all tasks, and returns their results in order, or throws the first one's failure. */
  static <T, R> List<R> map(List<T> inputs, Task<T, R> task) {
    List<Future<R>> futures;
    try (var threads = Executors.newCachedThreadPool()) {
      futures = inputs.stream().map(input -> threads.submit(() -> task.apply(input))).toList();
    }
    return futures.stream().map(Tasks::result).toList();
  }

  private static <R> R result(Future<R> future) {
    if (future.state() == Future.State.SUCCESS) {
      return future.resultNow();
    }
    throw switch (future.exceptionNow()) {
      case RuntimeException e -> e;
      case IOException e -> new UncheckedIOException(e);
      case Throwable e -> new IllegalStateException(e);
    };
  }
}
