package dev.rollcall.client;

/**
 * A lease that this client renews about three times per TTL until the handle, or the client, is
 * closed. The lease then expires at the end of its TTL. Thread-safe.
 */
public final class KeptLease implements AutoCloseable {
  private final long id;
  private final Runnable release;

  KeptLease(long id, Runnable release) {
    this.id = id;
    this.release = release;
  }

  /** Returns the id of the lease. */
  public long id() {
    return id;
  }

  @Override
  public void close() {
    release.run();
  }
}
