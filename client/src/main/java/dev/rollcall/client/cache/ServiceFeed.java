package dev.rollcall.client.cache;

import dev.rollcall.client.ClientMetrics;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.ServiceSpec;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.watch.WatchListener;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The feed for the instances of one service. If the instances disappear while the state may be out
 * of date, the view keeps them.
 */
final class ServiceFeed extends Feed<CacheView> implements WatchListener {
  private final String service;
  private final String filter;
  private final ClientMetrics metrics;
  private final Optional<CacheCopies.Copy> copy;

  /** The copy from disk, until it is used or the registry has responded. */
  private Optional<CacheView> old;

  // Accessed only on the event loop.
  private final TreeMap<String, ServiceInstance> instances = new TreeMap<>();
  private Optional<ServiceSpec> spec = Optional.empty();
  private long serviceRevision;
  private boolean isChanged;

  ServiceFeed(EventLoop loop, Executor callbacks, Parts parts) {
    super(loop, callbacks, CacheView.NOTHING);
    service = parts.service();
    filter = parts.filter();
    metrics = parts.metrics();
    copy = parts.copy();
    old = copy.flatMap(CacheCopies.Copy::read);
  }

  /**
   * The parameters of a feed.
   *
   * @param copy the copy on disk, if copies are turned on
   */
  record Parts(
      String service, String filter, ClientMetrics metrics, Optional<CacheCopies.Copy> copy) {}

  /**
   * Waits for the registry, and uses the copy from disk if there is no response. Called only on the
   * event loop.
   */
  void start() {
    if (old.isPresent()) {
      copy.ifPresent(it -> it.readWhenUnreachable(this::useCopy));
    }
  }

  /** Uses the copy from disk. Returns false when the registry has already responded. */
  private boolean useCopy() {
    boolean isNeeded = !isLoaded();
    if (isNeeded) {
      old.ifPresent(this::begin);
    }
    old = Optional.empty();
    return isNeeded;
  }

  private void begin(CacheView copied) {
    if (!isChanged) {
      spec = copied.spec();
      serviceRevision = copied.serviceRevision();
    }
    begin(copied, copied.state() instanceof CacheState.Degraded known ? known.cause() : "");
  }

  String service() {
    return service;
  }

  ClientMetrics metrics() {
    return metrics;
  }

  /** Returns the final view of a closed cache. */
  CacheView lastView() {
    CacheView now = view();
    return now.withState(lastState(now.state()));
  }

  void addChangeListener(Object owner, Consumer<CacheChange> listener) {
    addListener(owner, new ChangeListener(listener));
  }

  void addStateListener(Object owner, Consumer<CacheState> listener) {
    addListener(owner, new StateListener(listener, view().state()));
  }

  @Override
  public void specified(Optional<ServiceSpec> now) {
    spec = now;
  }

  @Override
  public void replaced(long newRevision, List<ServiceInstance> all) {
    instances.clear();
    all.forEach(it -> instances.put(it.id(), it));
    updated(newRevision);
  }

  @Override
  public void changed(long newRevision, List<ServiceInstance> upserts, List<String> removedIds) {
    upserts.forEach(it -> instances.put(it.id(), it));
    removedIds.forEach(instances::remove);
    updated(newRevision);
  }

  private void updated(long newRevision) {
    isChanged = true;
    // An empty state is accepted only from a node that is in contact with its leader; fresh() then
    // calls loaded().
    if (!instances.isEmpty()) {
      loaded();
    }
    serviceRevision = newRevision;
    progressed(newRevision);
  }

  @Override
  public void fresh() {
    copy.ifPresent(CacheCopies.Copy::registryResponded);
    loaded();
    super.fresh();
  }

  /** Falls back to the copy from disk when the registry refuses the watch. */
  @Override
  public void refused(RegistryException cause) {
    useCopy();
    super.refused(cause);
  }

  @Override
  CacheView next(CacheView old) {
    CacheView now = nextView(old);
    boolean hasChanged = !now.instances().equals(old.instances()) || !now.spec().equals(old.spec());
    if (hasChanged || !now.state().getClass().equals(old.state().getClass())) {
      metrics.cached(service, filter, now.instances().size(), now.state());
      copy.filter(it -> now.state().isLive()).ifPresent(it -> it.scheduleWrite(this::view));
    }
    return now;
  }

  @Override
  void ended() {
    copy.ifPresent(it -> it.flush(view()));
  }

  private CacheView nextView(CacheView old) {
    if (!isLoaded()) {
      return CacheView.NOTHING.withState(state(old.state()));
    }
    if (!isUpToDate() && instances.isEmpty() && !old.instances().isEmpty()) {
      return old.withState(state(old.state()));
    }
    List<ServiceInstance> visible = isChanged ? List.copyOf(instances.values()) : old.instances();
    if (visible.equals(old.instances())) {
      // After a reconnect the registry sends all instances again: keep the old object if it is
      // equal.
      visible = old.instances();
    }
    isChanged = false;
    return new CacheView(visible, revision(), serviceRevision, state(old.state()), spec);
  }

  /**
   * Calls the listener if the instances differ from the last delivered ones. Called on the callback
   * thread.
   */
  private static final class ChangeListener implements Consumer<CacheView> {
    private final Consumer<CacheChange> listener;
    private List<ServiceInstance> delivered = List.of();

    ChangeListener(Consumer<CacheChange> listener) {
      this.listener = listener;
    }

    @Override
    public void accept(CacheView view) {
      if (view.instances().equals(delivered)) {
        return;
      }
      CacheChange change = CacheChange.between(delivered, view.instances(), view.revision());
      delivered = view.instances();
      listener.accept(change);
    }
  }

  /**
   * Calls the listener if the state has another type than the last delivered one. Called on the
   * callback thread.
   */
  private static final class StateListener implements Consumer<CacheView> {
    private final Consumer<CacheState> listener;
    private CacheState delivered;

    StateListener(Consumer<CacheState> listener, CacheState now) {
      this.listener = listener;
      this.delivered = now;
    }

    @Override
    public void accept(CacheView view) {
      if (!view.state().getClass().equals(delivered.getClass())) {
        delivered = view.state();
        listener.accept(delivered);
      }
    }
  }
}
