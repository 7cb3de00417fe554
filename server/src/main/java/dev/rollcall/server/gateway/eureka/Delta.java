package dev.rollcall.server.gateway.eureka;

import dev.rollcall.server.gateway.eureka.InstanceWriter.Action;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceSnapshot;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The instances that changed in the last three minutes, each with its last change. A client that
 * polls more often than that gets every change. Applying a change twice is harmless, since it
 * replaces or removes a whole instance.
 */
final class Delta {
  /** How long a change stays in the delta, as in Eureka's servers. */
  static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(180);

  /**
   * How much longer a change may stay in the delta. Without this, each change that expires would
   * cost a new view.
   */
  static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** {@link AppView} caches only short apps. For larger ones, the delta caches each instance. */
  private static final int SHARED_INSTANCES_MAX = 100;

  static final Delta EMPTY = new Delta(Collections.emptySortedMap());

  /** By the name of the app. The next delta shares the parts that do not change. */
  private final SortedMap<String, Part> parts;

  private final OptionalLong oldestNanos;

  private Delta(SortedMap<String, Part> parts) {
    this.parts = parts;
    oldestNanos = parts.values().stream().mapToLong(Part::oldestNanos).min();
  }

  /** The last change of an instance. Several deltas contain it, so its encoded bytes are cached. */
  private record Event(EncodedInstance instance, long nanos) {}

  /**
   * The changes of an app.
   *
   * @param events by the id of the instance; not empty
   * @param piece the app with the instances of the events
   */
  private record Part(SortedMap<String, Event> events, long oldestNanos, Piece piece) {
    static Part of(SortedMap<String, Event> events, Piece piece) {
      long oldestNanos = events.values().stream().mapToLong(Event::nanos).min().orElseThrow();
      return new Part(events, oldestNanos, piece);
    }
  }

  /** Returns a piece for each app, with its changed instances. */
  List<Piece> apps() {
    return parts.values().stream().map(Part::piece).toList();
  }

  /** Returns whether the delta contains changes that have expired. */
  boolean isStale(long nowNanos) {
    return oldestNanos.isPresent()
        && nowNanos - oldestNanos.getAsLong() > WINDOW_NANOS + SLACK_NANOS;
  }

  /** Returns a builder for the delta of the next view. */
  Next next(long nowNanos, WireEncoder encoder) {
    return new Next(this, nowNanos, encoder);
  }

  /** Builds a delta. Not thread-safe. */
  static final class Next {
    private final long nowNanos;
    private final WireEncoder encoder;
    private final TreeMap<String, Part> parts;

    /** All events of the apps whose parts are being replaced. */
    private final Map<String, SortedMap<String, Event>> changed = new HashMap<>();

    private Next(Delta before, long nowNanos, WireEncoder encoder) {
      this.nowNanos = nowNanos;
      this.encoder = encoder;
      parts = new TreeMap<>(before.parts);
      before.parts.forEach((app, part) -> {
        if (isExpired(part.oldestNanos())) {
          eventsOf(app).values().removeIf(event -> isExpired(event.nanos()));
        }
      });
    }

    /** Adds all instances of an app that is new, at least to some clients. */
    void added(AppView app) {
      app.snapshot().instances().forEach(instance -> put(app.name(), instance, Action.ADDED));
      var events = eventsOf(app.name());
      if (events.size() == app.snapshot().size() && events.size() <= SHARED_INSTANCES_MAX) {
        // The list of all apps has the same bytes. After a start this is true of nearly all apps.
        parts.put(app.name(), Part.of(events, app));
        changed.remove(app.name());
      }
    }

    /**
     * Adds the instances of an app that has no instances any more, or those that were removed from
     * it.
     */
    void deleted(String app, Collection<RegisteredInstance> instances) {
      instances.forEach(instance -> put(app, instance, Action.DELETED));
    }

    /** Adds the differences between the previous and the current state of an app. */
    void changed(String app, ServiceSnapshot before, ServiceSnapshot now) {
      for (var instance : now.instances()) {
        var old = before.find(instance.id());
        if (old.isEmpty()) {
          put(app, instance, Action.ADDED);
        } else if (!old.get().equals(instance)) {
          put(app, instance, Action.MODIFIED);
        }
      }
      for (var instance : before.instances()) {
        if (now.find(instance.id()).isEmpty()) {
          put(app, instance, Action.DELETED);
        }
      }
    }

    Delta make() {
      changed.forEach((app, events) -> {
        if (events.isEmpty()) {
          parts.remove(app);
        } else {
          List<Piece> instances = events.values().stream().<Piece>map(Event::instance).toList();
          parts.put(app, Part.of(events, Piece.ofApp(app, instances)));
        }
      });
      return new Delta(parts);
    }

    private boolean isExpired(long nanos) {
      return nowNanos - nanos > WINDOW_NANOS;
    }

    private void put(String app, RegisteredInstance instance, Action action) {
      var encoded = new EncodedInstance(encoder, instance, action);
      eventsOf(app).put(instance.id(), new Event(encoded, nowNanos));
    }

    private SortedMap<String, Event> eventsOf(String app) {
      return changed.computeIfAbsent(
          app,
          first -> {
            Part part = parts.get(app);
            return part == null ? new TreeMap<>() : new TreeMap<>(part.events());
          });
    }
  }
}
