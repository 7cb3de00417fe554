package dev.rollcall.client.cache;

import dev.rollcall.client.ClientMetrics;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one service, kept up to date by a watch. Reading is lock-free and never waits.
 * While the registry is unreachable the last known instances stay; see {@link #state()}. Caches of
 * the same service and filter share one watch. Thread-safe.
 */
public final class ServiceCache implements AutoCloseable {
  private final ServiceFeed feed;
  private final Runnable release;
  private final Function<String, ServiceCache> filteredCaches;
  private final Set<ServiceCache> children = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> ready;

  /** Removes this cache from its parent's list. */
  private Runnable removeFromParent = () -> {}; // guarded by this

  /** The view when the cache was closed; null before. */
  private volatile @Nullable CacheView last;

  /**
   * Creates a cache that reads a feed.
   *
   * @param filteredCaches creates a cache of the instances that match a filter
   */
  ServiceCache(ServiceFeed feed, Runnable release, Function<String, ServiceCache> filteredCaches) {
    this.feed = feed;
    this.release = release;
    this.filteredCaches = filteredCaches;
    this.ready = feed.ready();
  }

  /** The name of the service, as given by the caller. */
  public String service() {
    return feed.service();
  }

  /**
   * All known instances, with any status, in order of id. Immutable; the same object until an
   * instance changes. When too many leases miss their renewal at about the same time, their
   * instances stay in the cache and are {@linkplain dev.rollcall.client.Standing#isSuspect
   * suspect}.
   */
  public List<ServiceInstance> instances() {
    return view().instances();
  }

  /** The last revision of the registry that is included; 0 before the first state. */
  public long revision() {
    return view().revision();
  }

  /**
   * The spec of the service: labels, load balancing, subsets; empty when there is none. Balancers
   * use the spec; the cache itself does not.
   */
  public Optional<ServiceSpec> spec() {
    return view().spec();
  }

  /** The state of the cache: whether the instances are up to date. */
  public CacheState state() {
    return view().state();
  }

  /**
   * Returns a cache of the instances that match a filter. Closing this cache closes the returned
   * one too.
   *
   * @param filter such as {@code meta.env == prod}
   */
  public synchronized ServiceCache filtered(String filter) {
    ServiceCache child = filteredCaches.apply(filter);
    if (last == null) {
      children.add(child);
      child.onClose(() -> children.remove(child));
    } else {
      child.close();
    }
    return child;
  }

  private synchronized void onClose(Runnable action) {
    removeFromParent = action;
  }

  /** The metrics of the client, for balancers over this cache. */
  public ClientMetrics metrics() {
    return feed.metrics();
  }

  /** Returns instances, revision, spec and state, which are consistent with each other. */
  public CacheView view() {
    CacheView closed = last;
    return closed == null ? feed.view() : closed;
  }

  /**
   * Blocks until the first state has arrived. For a service without instances this takes a little
   * longer, until a node that is in contact with its leader has confirmed that there are none.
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
   * Returns a future that completes when {@link #awaitReady} would return, and fails when it would
   * throw an exception. It completes on the client's thread, which must not block: continue with
   * methods such as {@code thenRunAsync}.
   */
  public CompletableFuture<Void> ready() {
    return ready.copy();
  }

  /**
   * Calls the listener on the client's callback thread after each change. If the cache already has
   * instances, the first call reports them all as added. For a slow listener, several changes are
   * merged into one.
   */
  public synchronized void addListener(Consumer<CacheChange> listener) {
    Objects.requireNonNull(listener, "listener");
    if (last == null) {
      feed.addChangeListener(this, listener);
    }
  }

  /**
   * Calls the listener on the client's callback thread when the state changes to another type, for
   * example from {@code Live} to {@code Degraded}. A slow listener may miss short-lived states.
   */
  public synchronized void onStateChange(Consumer<CacheState> listener) {
    Objects.requireNonNull(listener, "listener");
    if (last == null) {
      feed.addStateListener(this, listener);
    }
  }

  /**
   * Closes the cache: the instances no longer change, {@link #state()} is degraded, and listeners
   * are not called again. Does not block.
   */
  @Override
  public synchronized void close() {
    if (last == null) {
      last = feed.lastView();
      feed.cacheClosed(this, ready);
      release.run();
      removeFromParent.run();
      children.forEach(ServiceCache::close);
    }
  }
}
