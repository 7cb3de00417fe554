package dev.rollcall.server.gateway.eureka;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.ChangeLogVisitor;
import dev.rollcall.store.Compacted;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Creates a view on the first request after a change of the registry. Concurrent requests share one
 * view, and each request sees everything that this node had applied when it arrived. Thread-safe;
 * methods may block.
 */
final class RegistryViews {
  private static final int PAGE_SIZE = 1_000;

  /**
   * The maximum number of revisions of the change log that are read for a view. Clients that miss a
   * removal because of this limit detect it by the hash.
   */
  private static final int REVISIONS_MAX = 10_000;

  /**
   * The length of the pause after a view, as a multiple of the time that creating it and encoding
   * its lists took. No view is created during the pause, and requests wait. It lasts at least 50 ms
   * and at most a second. So if the registry changes all the time, views usually take no more than
   * a fifth of one processor.
   */
  private static final int PAUSE_FACTOR = 4;

  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final ReadView registry;
  private final Clock clock;
  private final WireEncoder encoder;
  private final ListEncoder lists;
  private final ReentrantLock creationLock = new ReentrantLock();
  private volatile @Nullable VersionedView newest;

  /** When the latest view was complete, and how long creating it took. */
  private long createdNanos; // guarded by creationLock

  private long tookNanos; // guarded by creationLock

  /** A view that contains at least all changes up to a revision. */
  private record VersionedView(long revision, RegistryView view) {}

  RegistryViews(ReadView registry, WireEncoder encoder, ListEncoder lists) {
    this.registry = registry;
    clock = lists.clock();
    this.encoder = encoder;
    this.lists = lists;
    createdNanos = clock.nanoTime() - PAUSE_NANOS_MAX;
  }

  /** Returns the current view if it already exists. Never blocks. */
  Optional<RegistryView> currentIfCreated() {
    long currentRevision = registry.status().revision();
    var latest = newest;
    return latest != null && isFresh(latest, currentRevision)
        ? Optional.of(latest.view())
        : Optional.empty();
  }

  /** Returns the current view; creates it if the registry has changed. */
  RegistryView current() {
    long currentRevision = registry.status().revision();
    var latest = newest;
    if (latest != null && isFresh(latest, currentRevision)) {
      return latest.view();
    }
    creationLock.lock();
    try {
      latest = newest;
      if (latest == null || !isFresh(latest, currentRevision)) {
        pause();
        long beganNanos = clock.nanoTime();
        var before = latest;
        latest = create(before, beganNanos);
        newest = latest;
        if (before != null && before.view() != latest.view()) {
          before.view().retire();
        }
        createdNanos = clock.nanoTime();
        tookNanos = createdNanos - beganNanos;
      }
      return latest.view();
    } finally {
      creationLock.unlock();
    }
  }

  private boolean isFresh(VersionedView latest, long currentRevision) {
    return latest.revision() >= currentRevision && !latest.view().delta().isStale(clock.nanoTime());
  }

  private void pause() {
    while (true) {
      long nanos = pauseNanos();
      if (nanos <= 0 || Thread.currentThread().isInterrupted()) {
        return;
      }
      LockSupport.parkNanos(nanos);
    }
  }

  /**
   * Returns how much longer the pause lasts. The caller holds the lock, or there is no other thread
   * yet.
   */
  long pauseNanos() {
    var latest = newest;
    long spentNanos = latest == null ? 0 : tookNanos + latest.view().encodingNanos();
    long pauseNanos = Math.clamp(PAUSE_FACTOR * spentNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
    return createdNanos + pauseNanos - clock.nanoTime();
  }

  private VersionedView create(@Nullable VersionedView before, long nowNanos) {
    // The revision is read first, so that the view is at least as new.
    long revision = registry.status().revision();
    if (before == null) {
      // Clients that come from another node may have missed any change.
      var apps = apps(new TreeMap<>());
      var delta = Delta.EMPTY.next(nowNanos, encoder);
      removedSince(0, apps).forEach(gone -> delta.deleted(app(gone), List.of(gone)));
      apps.values().forEach(delta::added);
      return new VersionedView(revision, new RegistryView(apps, delta.make(), revision, lists));
    }
    var old = before.view().apps();
    var apps = apps(old);
    var delta = before.view().delta().next(nowNanos, encoder);
    var removed = removedSince(before.revision(), apps);
    removed.forEach(gone -> delta.deleted(app(gone), List.of(gone)));
    boolean isSame =
        removed.isEmpty() && apps.size() == old.size() && !before.view().delta().isStale(nowNanos);
    for (var each : apps.entrySet()) {
      var earlier = old.get(each.getKey());
      if (each.getValue().equals(earlier)) {
        continue;
      }
      isSame = false;
      var app = each.getValue();
      if (earlier == null) {
        delta.added(app);
      } else {
        delta.changed(app.name(), earlier.snapshot(), app.snapshot());
      }
    }
    for (var each : old.entrySet()) {
      if (!apps.containsKey(each.getKey())) {
        isSame = false;
        delta.deleted(each.getValue().name(), each.getValue().snapshot().instances());
      }
    }
    // Keys and other namespaces increase the revision, too.
    return new VersionedView(
        revision, isSame ? before.view() : new RegistryView(apps, delta.make(), revision, lists));
  }

  /**
   * Returns the instances that were removed after a revision and within the window of the delta,
   * and are not registered now. Some of them existed only between two views of this node, but
   * clients may know them from another node.
   */
  private List<RegisteredInstance> removedSince(long revision, SortedMap<String, AppView> apps) {
    long sinceMillis = clock.wallMillis() - TimeUnit.NANOSECONDS.toMillis(Delta.WINDOW_NANOS);
    var removed = new ArrayList<RegisteredInstance>();
    ChangeLogVisitor visitor =
        changes -> {
          if (changes.wallMillis() >= sinceMillis) {
            changes.changes().stream()
                .flatMap(change -> removed(change).stream())
                .filter(gone -> isAbsent(gone, apps))
                .forEach(removed::add);
          }
          return true;
        };
    long from = Math.max(revision, registry.status().revision() - REVISIONS_MAX) + 1;
    while (true) {
      try {
        registry.changes(from, visitor);
        return removed;
      } catch (Compacted e) {
        from = e.compactRevision();
      }
    }
  }

  private static Optional<RegisteredInstance> removed(Change change) {
    return change instanceof Change.Removed removed
            && removed.service().foldedNamespace().equals(ServiceKey.DEFAULT_NAMESPACE)
        ? Optional.of(removed.previous())
        : Optional.empty();
  }

  private static boolean isAbsent(RegisteredInstance gone, SortedMap<String, AppView> apps) {
    var app = apps.get(gone.instance().key().service().foldedName());
    return app == null || app.snapshot().find(gone.id()).isEmpty();
  }

  private static String app(RegisteredInstance instance) {
    return AppView.name(instance.instance().key().service());
  }

  /** Returns the current apps. Unchanged ones are the same objects as before. */
  private SortedMap<String, AppView> apps(SortedMap<String, AppView> before) {
    var apps = new TreeMap<String, AppView>();
    Optional<String> after = Optional.empty();
    while (true) {
      var page = registry.services(ServiceKey.DEFAULT_NAMESPACE, "", after, PAGE_SIZE);
      for (var summary : page) {
        String name = summary.service().foldedName();
        var earlier = before.get(name);
        if (earlier != null && earlier.snapshot().revision() == summary.revision()) {
          apps.put(name, earlier);
        } else {
          var snapshot = registry.service(summary.service());
          if (snapshot.size() > 0) {
            apps.put(name, new AppView(snapshot, encoder));
          }
        }
      }
      if (page.size() < PAGE_SIZE) {
        return apps;
      }
      after = Optional.of(page.getLast().service().foldedName());
    }
  }
}
