package dev.rollcall.client.registration;

import dev.rollcall.client.internal.transport.EventLoop;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates incarnations, which number the successive registrations of an instance. An incarnation
 * is the time in microseconds, and always higher than the previous one.
 */
public final class Incarnations {
  private final EventLoop loop;
  private final AtomicLong last = new AtomicLong();

  /** Creates the generator. */
  public Incarnations(EventLoop loop) {
    this.loop = loop;
  }

  /** Returns a number above all earlier ones. Thread-safe. */
  public long next() {
    long wallMicros = loop.wallMicros();
    return last.updateAndGet(it -> Math.max(it + 1, wallMicros));
  }

  /** Returns a number above the given one and all earlier ones. Thread-safe. */
  public long above(long taken) {
    long wallMicros = loop.wallMicros();
    return last.updateAndGet(it -> Math.max(Math.max(it, taken) + 1, wallMicros));
  }
}
