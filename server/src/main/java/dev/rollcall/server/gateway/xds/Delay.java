package dev.rollcall.server.gateway.xds;

import java.util.concurrent.TimeUnit;

/**
 * Limits the time for which a response waits for a request that the client is expected to send.
 * Used only by the xds thread.
 */
final class Delay {
  /** A third of the time for which Envoy waits for a first response. */
  private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private final XdsPump pump;
  private final long endNanos;

  /** Begins the delay. The stream runs again when it is over. */
  Delay(XdsPump pump, XdsStream stream) {
    this.pump = pump;
    endNanos = pump.now() + NANOS_MAX;
    pump.runAt(endNanos, stream::schedule);
  }

  boolean isOver() {
    return pump.now() - endNanos >= 0;
  }
}
