package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.clients.Cluster;
import dev.rollcall.chaos.process.Timing;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for conditions that other processes fulfil. */
final class Polling {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private Polling() {}

  /**
   * Waits until a condition is true.
   *
   * @param what such as "Envoy to start"
   * @throws ChaosFailure after a timeout
   */
  static void await(String what, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (Timing.since(start).compareTo(Cluster.TIMEOUT) > 0) {
        throw new ChaosFailure("waited %d s for %s".formatted(Cluster.TIMEOUT.toSeconds(), what));
      }
      Timing.pass(INTERVAL);
    }
  }
}
