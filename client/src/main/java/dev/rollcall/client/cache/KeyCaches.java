package dev.rollcall.client.cache;

import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.watch.Watches;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/** All caches of keys of one client. Thread-safe. */
public final class KeyCaches {
  private final EventLoop loop;
  private final Executor callbacks;
  private final Watches watches;

  /**
   * The open feeds, and for each the action that ends its watch; accessed only on the event loop.
   */
  private final Map<KeyFeed, Runnable> open = new HashMap<>();

  /** Creates the object without caches. */
  public KeyCaches(EventLoop loop, Executor callbacks, Watches watches) {
    this.loop = loop;
    this.callbacks = callbacks;
    this.watches = watches;
  }

  /**
   * Returns a cache of one key, or of all keys with a prefix. The cache is empty until a node
   * responds.
   */
  public KeyCache cache(String namespace, String key, boolean isPrefix) {
    var feed = new KeyFeed(loop, callbacks);
    loop.execute(() -> open.put(feed, watches.watchKeys(namespace, key, isPrefix, feed)));
    return new KeyCache(feed, () -> loop.execute(() -> release(feed)));
  }

  private void release(KeyFeed feed) {
    Runnable end = open.remove(feed);
    if (end != null) {
      end.run();
    }
  }

  /**
   * Closes all feeds, which also fails the callers that wait for a cache to become ready. Called
   * only on the event loop.
   */
  public void close() {
    open.keySet().forEach(KeyFeed::closed);
  }
}
