package dev.rollcall.server.gateway.eureka;

import dev.rollcall.store.instance.RegisteredInstance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * All apps at one moment, with the delta and the hash for both: a client that applies the delta has
 * these apps. Immutable, except that lists are encoded on the first request. Thread-safe.
 */
final class RegistryView {
  private final SortedMap<String, AppView> apps;
  private final Delta delta;
  private final String hash;
  private final SharedList all;
  private final SharedList changes;

  /**
   * Creates a view.
   *
   * @param apps the apps by case-folded name, none of them empty
   * @param revision the view contains at least all changes up to this revision
   */
  RegistryView(SortedMap<String, AppView> apps, Delta delta, long revision, ListEncoder lists) {
    this.apps = Collections.unmodifiableSortedMap(apps);
    this.delta = delta;
    hash = StatusCounts.sum(apps.values().stream().map(AppView::statuses).toList()).hash();
    // Netflix' server increments this number for each delta, and the Python client ignores a delta
    // whose number it already has.
    all = lists.of(out -> WireEncoder.apps(out, 1, hash, pieces(apps.values())));
    changes = lists.of(out -> WireEncoder.apps(out, revision, hash, pieces(delta.apps())));
  }

  private static Iterator<Piece> pieces(Collection<? extends Piece> pieces) {
    return Collections.<Piece>unmodifiableCollection(pieces).iterator();
  }

  SortedMap<String, AppView> apps() {
    return apps;
  }

  Delta delta() {
    return delta;
  }

  String hash() {
    return hash;
  }

  /** Returns the list of all apps. */
  SharedList all() {
    return all;
  }

  /** Returns the list of recent changes, with the hash of all apps. */
  SharedList changes() {
    return changes;
  }

  /** Returns the time that encoding the lists has taken so far. */
  long encodingNanos() {
    return all.tookNanos() + changes.tookNanos();
  }

  /** Releases the lists of this view, after a newer view has replaced it. */
  void retire() {
    all.retire();
    changes.retire();
  }

  /** Returns the first instance with this id in any app. */
  Optional<RegisteredInstance> instance(String id) {
    return apps.values().stream().flatMap(app -> app.snapshot().find(id).stream()).findFirst();
  }

  /** Returns the apps with those of their instances that have this VIP address. */
  Piece vip(String address, boolean isSecure, WireEncoder encoder) {
    var matching = new ArrayList<Piece>();
    var counts = new ArrayList<StatusCounts>();
    for (var app : apps.values()) {
      List<RegisteredInstance> instances =
          app.snapshot().instances().stream()
              .filter(instance -> hasVip(instance, address, isSecure))
              .toList();
      if (!instances.isEmpty()) {
        matching.add(Piece.ofApp(app.name(), encoder.pieces(instances)));
        counts.add(StatusCounts.of(instances));
      }
    }
    String hashOfThem = StatusCounts.sum(counts).hash();
    return out -> WireEncoder.apps(out, 1, hashOfThem, pieces(matching));
  }

  private static boolean hasVip(RegisteredInstance instance, String address, boolean isSecure) {
    return InstanceWriter.vip(instance.instance(), isSecure)
        .filter(vips -> Arrays.asList(vips.split(",")).contains(address))
        .isPresent();
  }
}
