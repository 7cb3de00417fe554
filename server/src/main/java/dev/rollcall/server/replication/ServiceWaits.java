package dev.rollcall.server.replication;

import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.RevisionChanges;
import dev.rollcall.store.instance.ServiceKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Callers that wait for a change of one service, or of any service. Thread-safe for platform
 * threads; a lock is held briefly, but not while a caller continues.
 */
final class ServiceWaits {
  private static final int SWEPT_MIN = 64;

  private final RegistryStore store;
  private final Map<Subject, List<Wait>> waits = new HashMap<>(); // guarded by this
  // Guarded by this. Waits added since abandoned ones were last removed, and the number at which
  // they are removed again.
  private int added;
  private int sweptAt = SWEPT_MIN;
  private boolean isClosed; // guarded by this

  /**
   * A waiting caller.
   *
   * @param answers runs its callbacks
   */
  private record Wait(CompletableFuture<Void> changed, Executor answers) {}

  /**
   * The changes that end a wait.
   *
   * @param service absent for any service
   * @param isCatalog whether they are those of hosts and checks, instead of instances and specs
   */
  private record Subject(Optional<ServiceKey> service, boolean isCatalog) {}

  ServiceWaits(RegistryStore store) {
    this.store = store;
  }

  /** See {@link Registry#awaitChange}. */
  void await(
      Optional<ServiceKey> service,
      long revision,
      CompletableFuture<Void> changed,
      Executor answers) {
    boolean isComplete = add(new Subject(service, false), new Wait(changed, answers));
    // Checked after adding the wait: earlier changes are visible here, and later ones complete it.
    if (isComplete || revisionOf(service) > revision) {
      changed.complete(null);
    }
  }

  /** See {@link Registry#awaitCatalog}. */
  void awaitCatalog(
      Optional<ServiceKey> service,
      String foldedNamespace,
      long revision,
      CompletableFuture<Void> changed,
      Executor answers) {
    boolean isComplete = add(new Subject(service, true), new Wait(changed, answers));
    var catalog = new Catalog(store.keyView());
    long last = service.map(catalog::changedAt).orElseGet(() -> catalog.changedAt(foldedNamespace));
    if (isComplete || last > revision) {
      changed.complete(null);
    }
  }

  /** Continues callers after these changes were published. Called only by the apply thread. */
  void changed(List<RevisionChanges> revisions) {
    release(removeChanged(revisions));
  }

  /** Continues all callers, since the state was replaced. */
  void releaseAll() {
    release(removeAll());
  }

  /** Continues all waiting callers; later callers do not wait. */
  void close() {
    synchronized (this) {
      isClosed = true;
    }
    releaseAll();
  }

  /** The number of waits, some of which may have been abandoned. */
  synchronized int size() {
    return waits.values().stream().mapToInt(List::size).sum();
  }

  /** Adds a wait; returns whether the change has already happened or the node is stopping. */
  private synchronized boolean add(Subject subject, Wait wait) {
    if (isClosed) {
      return true;
    }
    added++;
    if (added > sweptAt) {
      waits.values().forEach(each -> each.removeIf(old -> old.changed.isDone()));
      waits.values().removeIf(List::isEmpty);
      added = size();
      sweptAt = 2 * added + SWEPT_MIN;
    }
    waits.computeIfAbsent(subject, key -> new ArrayList<>()).add(wait);
    return false;
  }

  private long revisionOf(Optional<ServiceKey> service) {
    return service.map(key -> store.service(key).revision()).orElseGet(store::servicesRevision);
  }

  private synchronized List<Wait> removeChanged(List<RevisionChanges> revisions) {
    if (waits.isEmpty()) {
      return List.of();
    }
    var removed = new ArrayList<Wait>();
    for (var revision : revisions) {
      for (var change : revision.changes()) {
        if (change instanceof Change.OfService it) {
          removed.addAll(remove(new Subject(Optional.of(it.service()), false)));
          removed.addAll(remove(new Subject(Optional.empty(), false)));
        } else if (Catalog.contains(change)) {
          removed.addAll(remove(new Subject(Catalog.changedService(change), true)));
        }
      }
    }
    return removed;
  }

  private List<Wait> remove(Subject subject) {
    var waiting = waits.remove(subject);
    return waiting == null ? List.of() : waiting;
  }

  private synchronized List<Wait> removeAll() {
    var all = waits.values().stream().flatMap(List::stream).toList();
    waits.clear();
    return all;
  }

  /** Continues callers on their executors, not on this thread: there may be thousands of them. */
  private static void release(List<Wait> over) {
    if (!over.isEmpty()) {
      over.stream()
          .collect(Collectors.groupingBy(Wait::answers))
          .forEach((answers, each) ->
              answers.execute(() -> each.forEach(wait -> wait.changed.complete(null))));
    }
  }
}
