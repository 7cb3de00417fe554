package dev.rollcall.store.model;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.lease.Guard;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The leases of a {@link ModelRegistry}, which of them are suspect, and the guards. */
final class ModelLeases {
  /**
   * A lease.
   *
   * @param isGranted whether a client requested the lease, which may then be empty; else a
   *     registration created it
   */
  record ModelLease(long ttlMillis, String foldedNamespace, boolean isGranted) {}

  private final TreeMap<Long, ModelLease> byId = new TreeMap<>();
  private final TreeSet<Long> suspects = new TreeSet<>();
  private final TreeMap<String, Guard> guards = new TreeMap<>();
  private long lastId;

  /** Adds a lease; returns its id. */
  long add(long ttlMillis, String foldedNamespace, boolean isGranted) {
    do {
      lastId++;
    } while (has(lastId));
    byId.put(lastId, new ModelLease(ttlMillis, foldedNamespace, isGranted));
    return lastId;
  }

  Outcome grant(Command.GrantLease command, long revision) {
    long id = command.chosenId();
    if (has(id)) {
      return new Outcome.LeaseExists(revision, id);
    }
    if (id == 0) {
      id = add(command.ttlMillis(), command.foldedNamespace(), true);
    } else {
      byId.put(id, new ModelLease(command.ttlMillis(), command.foldedNamespace(), true));
      lastId = Math.max(lastId, 1L << 48);
    }
    return new Outcome.LeaseGranted(revision, id, command.ttlMillis());
  }

  void remove(long id) {
    byId.remove(id);
    suspects.remove(id);
  }

  boolean has(long id) {
    return byId.containsKey(id);
  }

  ModelLease get(long id) {
    @Nullable ModelLease lease = byId.get(id);
    if (lease == null) {
      throw new IllegalStateException("lease " + id + " does not exist");
    }
    return lease;
  }

  List<Long> ids() {
    return List.copyOf(byId.keySet());
  }

  Set<Long> suspects() {
    return suspects;
  }

  Map<String, Guard> guards() {
    return guards;
  }

  /** Returns the leases in a command that exist and are not marked as requested yet. */
  List<Long> toMark(List<Long> leaseIds, boolean areSuspect) {
    return leaseIds.stream()
        .distinct()
        .filter(id -> has(id) && suspects.contains(id) != areSuspect)
        .toList();
  }

  void mark(long id, boolean isSuspect) {
    if (isSuspect) {
      suspects.add(id);
    } else {
      suspects.remove(id);
    }
  }

  boolean isEngaged(String foldedNamespace) {
    var guard = guards.get(foldedNamespace);
    return guard != null && guard.isEngaged();
  }

  /**
   * Engages the guard of a namespace; an engaged one stays unchanged.
   *
   * @param hasKeys whether a lease has keys, so that it is not subject to the guard
   */
  void engage(String foldedNamespace, long wallMillis, LongPredicate hasKeys) {
    if (!isEngaged(foldedNamespace)) {
      long guarded =
          byId.keySet().stream().filter(id -> isGuarded(id, foldedNamespace, hasKeys)).count();
      guards.put(foldedNamespace, Guard.engaged(foldedNamespace, wallMillis, (int) guarded));
    }
  }

  /** Releases a guard, if it is engaged. */
  Outcome release(
      Command.ReleaseGuard command, long revision, long wallMillis, LongPredicate hasKeys) {
    String foldedNamespace = command.foldedNamespace();
    if (!isEngaged(foldedNamespace)) {
      return new Outcome.GuardNotEngaged(revision);
    }
    guards.computeIfPresent(
        foldedNamespace, (name, guard) -> guard.released(wallMillis, command.actor()));
    long released = suspects.stream().filter(id -> isGuarded(id, foldedNamespace, hasKeys)).count();
    return new Outcome.GuardReleased(revision, (int) released);
  }

  private boolean isGuarded(long id, String foldedNamespace, LongPredicate hasKeys) {
    return get(id).foldedNamespace.equals(foldedNamespace) && !hasKeys.test(id);
  }
}
