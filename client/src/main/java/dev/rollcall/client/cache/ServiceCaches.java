package dev.rollcall.client.cache;

import dev.rollcall.client.ClientMetrics;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.watch.Watches;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * All service caches of one client. Caches of the same service and filter share a feed.
 * Thread-safe.
 */
public final class ServiceCaches {
  private final EventLoop loop;
  private final Executor callbacks;
  private final Watches watches;
  private final ClientMetrics metrics;
  private final CacheCopies diskCopies;

  // The map and the user counts are guarded by the map; the feeds belong to the event loop.
  private final Map<String, SharedFeed> byName = new HashMap<>();

  /** Starts empty; {@link #cache} adds caches on demand. */
  public ServiceCaches(
      EventLoop loop,
      Executor callbacks,
      Watches watches,
      ClientMetrics metrics,
      CacheCopies diskCopies) {
    this.loop = loop;
    this.callbacks = callbacks;
    this.watches = watches;
    this.metrics = metrics;
    this.diskCopies = diskCopies;
  }

  /**
   * Returns a cache of the instances of a service that match a filter; an empty filter matches all.
   * The cache is empty until a node responds.
   */
  public ServiceCache cache(String namespace, String service, String filter) {
    String name = (namespace + '/' + service).toLowerCase(Locale.ROOT) + ' ' + filter;
    synchronized (byName) {
      SharedFeed shared = byName.get(name);
      if (shared == null) {
        var diskCopy = diskCopies.of(namespace, service, filter);
        var parts = new ServiceFeed.Parts(service, filter, metrics, diskCopy);
        shared = new SharedFeed(new ServiceFeed(loop, callbacks, parts));
        byName.put(name, shared);
        SharedFeed started = shared;
        loop.execute(() -> {
          started.feed.start();
          started.endWatch = watches.watch(namespace, service, filter, started.feed);
        });
      }
      shared.users++;
      return new ServiceCache(
          shared.feed,
          () -> release(name),
          extraFilter -> cache(namespace, service, combined(filter, extraFilter)));
    }
  }

  private static String combined(String filter, String extraFilter) {
    return filter.isEmpty() ? extraFilter : "(%s) and (%s)".formatted(filter, extraFilter);
  }

  private void release(String name) {
    synchronized (byName) {
      SharedFeed shared = byName.get(name);
      if (shared != null && --shared.users == 0) {
        byName.remove(name);
        loop.execute(() -> {
          shared.feed.ended();
          shared.endWatch.run();
        });
      }
    }
  }

  /**
   * Closes all feeds, which also fails the callers that wait for a cache to become ready. Called
   * only on the event loop.
   */
  public void close() {
    synchronized (byName) {
      byName.values().forEach(shared -> shared.feed.closed());
    }
  }

  /** A feed, and the number of caches that use it. */
  private static final class SharedFeed {
    final ServiceFeed feed;
    int users;
    Runnable endWatch = () -> {};

    SharedFeed(ServiceFeed feed) {
      this.feed = feed;
    }
  }
}
