package dev.rollcall.client.cache;

import dev.rollcall.client.RegistryException;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.transport.Futures;
import dev.rollcall.client.internal.watch.StateListener;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of a watch into immutable views for programs. A burst of changes becomes one
 * view. All fields except the view and its listeners are accessed only on the event loop.
 *
 * @param <V> type of the view, immutable
 */
abstract class Feed<V> implements StateListener {
  private final EventLoop loop;
  private final Executor callbacks;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final Set<CompletableFuture<Void>> pendingReady = ConcurrentHashMap.newKeySet();
  private final List<Conflated<V>> listeners = new CopyOnWriteArrayList<>();
  private volatile V view;

  private long revision;
  private boolean isLoaded;
  private boolean isUpToDate;
  private String problem = "";
  private @Nullable RegistryException refusal;
  private boolean isPublishScheduled;

  Feed(EventLoop loop, Executor callbacks, V nothing) {
    this.loop = loop;
    this.callbacks = callbacks;
    this.view = nothing;
  }

  /** Creates the next view from the received state. Called only on the event loop. */
  abstract V next(V old);

  /**
   * Lets a subclass save its state when the feed is no longer used: the last cache of a service was
   * released, or the client was closed. Called only on the event loop.
   */
  void ended() {}

  /** The current view. Thread-safe. */
  final V view() {
    return view;
  }

  /**
   * Returns a future that completes when the first state has arrived, or fails when none can
   * arrive. Each cache has a separate future, and releases it with {@link #cacheClosed}.
   */
  final CompletableFuture<Void> ready() {
    var cacheReady = new CompletableFuture<Void>();
    pendingReady.add(cacheReady);
    notifyWaiting();
    return cacheReady;
  }

  private void notifyWaiting() {
    if (ready.isDone()) {
      pendingReady.removeIf(cacheReady -> {
        Futures.forward(ready, cacheReady);
        return true;
      });
    }
  }

  /** Removes the listeners of a closed cache and fails its pending futures. */
  final void cacheClosed(Object cache, CompletableFuture<Void> cacheReady) {
    cacheReady.completeExceptionally(new IllegalStateException("the cache was closed"));
    pendingReady.removeIf(CompletableFuture::isDone);
    removeListeners(cache);
  }

  final boolean await(CompletableFuture<Void> cacheReady, Duration timeout)
      throws InterruptedException {
    try {
      loop.await(cacheReady, timeout);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RegistryException refused) {
        throw refused;
      }
      throw new IllegalStateException("the cache, or the client, was closed", e.getCause());
    }
  }

  /**
   * Starts with an old view, such as a copy from disk, which is degraded until the registry
   * responds. Called only on the event loop.
   */
  final void begin(V old, String cause) {
    view = old;
    isLoaded = true;
    problem = problem.isEmpty() ? cause : problem;
    publishSoon();
  }

  /** Adds a listener, which gets the current view, and later ones. */
  final void addListener(Object owner, Consumer<V> listener) {
    var conflated = new Conflated<V>(callbacks, owner, this::view, listener);
    listeners.add(conflated);
    conflated.deliver();
  }

  private void removeListeners(Object owner) {
    for (Conflated<V> listener : listeners) {
      if (listener.owner().equals(owner)) {
        listener.end();
      }
    }
    listeners.removeIf(it -> it.owner().equals(owner));
  }

  /**
   * Handles the closing of the client: ends the listeners and fails the callers that wait. Called
   * only on the event loop.
   */
  final void closed() {
    ended();
    listeners.forEach(Conflated::end);
    listeners.clear();
    isUpToDate = false;
    problem = "the client was closed";
    publish();
    ready.completeExceptionally(new IllegalStateException(problem));
    notifyWaiting();
  }

  /** Records that the first state is complete. */
  final void loaded() {
    isLoaded = true;
  }

  final boolean isLoaded() {
    return isLoaded;
  }

  final boolean isUpToDate() {
    return isUpToDate;
  }

  /** The last revision that is included. */
  final long revision() {
    return revision;
  }

  /** Returns the state of the next view. */
  final CacheState state(CacheState old) {
    if (!isLoaded) {
      return refusal == null ? new CacheState.Empty(problem) : new CacheState.Refused(refusal);
    }
    return isUpToDate ? new CacheState.Live() : CacheState.Degraded.after(old, problem, loop);
  }

  /** Returns the final state of a closed cache. */
  final CacheState lastState(CacheState now) {
    return CacheState.Degraded.closed(now, "the cache was closed", loop);
  }

  @Override
  public void progressed(long newRevision) {
    revision = Math.max(revision, newRevision);
    publishSoon();
  }

  @Override
  public void historyChanged() {
    revision = 0;
  }

  @Override
  public void fresh() {
    isUpToDate = true;
    publishSoon();
  }

  @Override
  public void stale(String cause) {
    isUpToDate = false;
    problem = cause;
    publishSoon();
  }

  @Override
  public void refused(RegistryException cause) {
    refusal = cause;
    publishSoon();
  }

  /** Schedules the next view behind the events already queued, so that they all become one view. */
  private void publishSoon() {
    if (!isPublishScheduled) {
      isPublishScheduled = true;
      loop.execute(this::publish);
    }
  }

  private void publish() {
    isPublishScheduled = false;
    view = next(view);
    if (isLoaded) {
      ready.complete(null);
    } else if (refusal != null) {
      ready.completeExceptionally(refusal);
    }
    notifyWaiting();
    listeners.forEach(Conflated::deliver);
  }
}
