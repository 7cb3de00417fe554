package dev.rollcall.client.cache;

import dev.rollcall.client.keys.KeyEntry;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cache of one key, or of all keys with a prefix, kept up to date by a watch. Reading is
 * lock-free and never waits. While the registry is unreachable the last known entries stay; see
 * {@link #state()}. Thread-safe.
 */
public final class KeyCache implements AutoCloseable {
  private final KeyFeed feed;
  private final Runnable release;
  private final CompletableFuture<Void> ready;

  /** The view when the cache was closed; null before. */
  private volatile @Nullable KeyView last;

  KeyCache(KeyFeed feed, Runnable release) {
    this.feed = feed;
    this.release = release;
    this.ready = feed.ready();
  }

  /** Returns the entry of a key; empty when there is none or the cache is not filled yet. */
  public Optional<KeyEntry> get(String key) {
    return Optional.ofNullable(entries().get(key));
  }

  /** All entries by key. Immutable; the same object until an entry changes. */
  public SortedMap<String, KeyEntry> entries() {
    return view().entries();
  }

  /** The last revision of the registry that is included; 0 before the first state. */
  public long revision() {
    return view().revision();
  }

  /** The state of the cache: whether the entries are up to date. */
  public CacheState state() {
    return view().state();
  }

  /** Returns entries, revision and state, which are consistent with each other. */
  public KeyView view() {
    KeyView closed = last;
    return closed == null ? feed.view() : closed;
  }

  /**
   * Blocks until the first state has arrived.
   *
   * @return false after a timeout
   * @throws dev.rollcall.client.RegistryException.InvalidRequest when the registry refused the
   *     request
   * @throws IllegalStateException when the cache or the client is closed
   */
  public boolean awaitReady(Duration timeout) throws InterruptedException {
    return feed.await(ready, timeout);
  }

  /**
   * Calls the listener on the client's callback thread with the current view: once at the start, or
   * when the cache gets its first state, and after each change of the entries or the state. A slow
   * listener skips intermediate views.
   */
  public synchronized void addListener(Consumer<KeyView> listener) {
    Objects.requireNonNull(listener, "listener");
    if (last == null) {
      feed.addChangeListener(this, listener);
    }
  }

  /**
   * Closes the cache: the entries no longer change, {@link #state()} is degraded, and listeners are
   * not called again. Does not block.
   */
  @Override
  public synchronized void close() {
    if (last == null) {
      last = feed.lastView();
      feed.cacheClosed(this, ready);
      release.run();
    }
  }
}
