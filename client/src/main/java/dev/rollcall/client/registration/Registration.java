package dev.rollcall.client.registration;

import dev.rollcall.client.ClientMetrics;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.internal.transport.BoundedTime;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.transport.Futures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The handle of a registered instance. Until it is closed, the client renews the lease, and
 * registers the instance again, with a higher incarnation, when the registry has removed it. When
 * another process registers the same instance later, this handle is FAILED until that registration
 * ends, and then registers the instance again; with {@link
 * dev.rollcall.client.RegistryClientBuilder#takeBack} it registers again immediately. A handle
 * whose client lacks a right is FAILED until the right is granted. Thread-safe; methods do not
 * block unless documented.
 */
public final class Registration implements AutoCloseable {
  static final Duration GRACE_MIN = Duration.ofSeconds(1);
  private static final Duration GRACE_MAX = Duration.ofHours(24);
  private static final Duration CLOSE_MARGIN = Duration.ofSeconds(1);

  private final EventLoop loop;
  private final Executor callbacks;
  private final ClientMetrics metrics;
  private final RegistrationCycle cycle;
  private final Duration closeTimeout;
  private final List<Consumer<RegistrationState>> listeners = new CopyOnWriteArrayList<>();
  private volatile RegistrationState state = RegistrationState.REGISTERING;
  private volatile CompletableFuture<Void> registered = new CompletableFuture<>();
  private volatile ServiceInstance instance;
  private volatile long revision;
  private volatile @Nullable RegistryException lastFailure;
  private volatile boolean isReplaced;

  /**
   * Completes when the registration has ended. Also used to detect a closed client, whose event
   * loop runs no more tasks.
   */
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  Registration(Registrations.Wiring wiring, ServiceInstance instance, Duration ttl) {
    this.loop = wiring.loop();
    this.callbacks = wiring.callbacks();
    this.metrics = wiring.metrics();
    this.closeTimeout = wiring.closeTimeout();
    this.instance = instance;
    this.cycle = new RegistrationCycle(wiring, this, instance, ttl);
  }

  void start() {
    loop.execute(cycle::start);
  }

  /** The instance with the latest requested changes. */
  public ServiceInstance instance() {
    return instance;
  }

  /** The state of the registration. */
  public RegistrationState state() {
    return state;
  }

  /** The revision of the last acknowledged registration or change; 0 before the first one. */
  public long revision() {
    return revision;
  }

  /**
   * The reason why the last attempt to register, change or deregister failed, or why the
   * registration is SUSPENDED.
   */
  public Optional<RegistryException> lastFailure() {
    return Optional.ofNullable(lastFailure);
  }

  /**
   * Calls the listener after each change of state, in order, on the client's callback thread. A
   * listener that blocks delays only the other callbacks of the client.
   */
  public void onStateChange(Consumer<RegistrationState> listener) {
    listeners.add(listener);
  }

  /**
   * Blocks until the state is REGISTERED.
   *
   * @return false after the timeout; the client continues to retry
   * @throws RegistryException when the registration was refused, even if the client continues to
   *     retry
   * @throws IllegalStateException when the registration was closed
   */
  public boolean awaitRegistered(Duration timeout) throws InterruptedException {
    try {
      loop.await(registered, timeout);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RegistryException failure) {
        throw failure;
      }
      throw new IllegalStateException("the registration was closed", e.getCause());
    }
  }

  /**
   * Changes the reported status, now or as soon as the instance is registered. After several calls,
   * the status of the last one applies. The instance keeps this status when it is registered again.
   */
  public void status(InstanceStatus status) {
    requireReportable(status);
    loop.execute(() -> cycle.status(status, null));
  }

  /**
   * Changes the status like {@link #status}. The future completes on the callback thread with the
   * revision of the change. Without a confirmation within the call timeout, the future fails with
   * {@link RegistryException.Indeterminate}, but the client continues to retry.
   */
  public CompletableFuture<Long> statusConfirmed(InstanceStatus status) {
    requireReportable(status);
    return change(changed -> cycle.status(status, changed));
  }

  /**
   * Drains the instance, now or as soon as it is registered: lookups show it as OUT_OF_SERVICE, and
   * as terminating after the grace period. It stays registered until {@link #close}, and is drained
   * again when it has to be registered again. A drain cannot be undone, because the program is
   * about to stop.
   *
   * @param grace 1 s to 24 h
   * @return completes on the callback thread with the revision of the drain. Callers whose caches
   *     have reached this revision send no new requests. Fails like {@link #statusConfirmed}
   * @throws RegistryException.InvalidRequest when the grace period is out of range
   */
  public CompletableFuture<Long> drain(Duration grace) {
    if (grace.compareTo(GRACE_MIN) < 0 || grace.compareTo(GRACE_MAX) > 0) {
      throw new RegistryException.InvalidRequest(
          Reason.INVALID_REQUEST,
          "grace must be 1 s to 24 h, not " + BoundedTime.of(grace).toMillis() + " ms");
    }
    return change(changed -> cycle.drain(grace, changed));
  }

  private static void requireReportable(InstanceStatus status) {
    if (status == InstanceStatus.UNKNOWN) {
      throw new IllegalArgumentException("an instance cannot report UNKNOWN");
    }
  }

  private CompletableFuture<Long> change(Consumer<CompletableFuture<Long>> change) {
    if (ended.isDone()) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("the registration is closed"));
    }
    var changed = new CompletableFuture<Long>();
    loop.execute(() -> change.accept(changed));
    return changed;
  }

  /**
   * Removes the instance and closes the handle. The future completes on the callback thread within
   * the client's close timeout. It fails with a {@link RegistryException} when the registry has not
   * confirmed the removal; the instance then expires with its lease.
   */
  public CompletableFuture<Void> deregister() {
    var ended = end();
    return ended.isDone() ? ended.copy() : Futures.completingOn(callbacks, ended);
  }

  /**
   * Removes the instance and closes the handle. Blocks for at most the client's close timeout. Does
   * not fail when the registry is unreachable, because the lease then expires.
   */
  @Override
  public void close() {
    try {
      loop.await(end(), closeTimeout.plus(CLOSE_MARGIN));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException | ExecutionException e) {
      // lastFailure() has the cause.
      return;
    }
  }

  /** Ends the registration. The future completes on the event loop. */
  CompletableFuture<Void> end() {
    if (!ended.isDone()) {
      loop.execute(() -> cycle.close(ended));
    }
    return ended;
  }

  /** Records that a later handle of the same client has registered the instance. Thread-safe. */
  void replaced() {
    isReplaced = true;
  }

  /** Returns whether a later handle of the same client has replaced this one. */
  boolean isReplaced() {
    return isReplaced;
  }

  /** Runs the action on the event loop when the registration has ended. */
  void whenEnded(Runnable action) {
    Futures.whenDone(ended, (nothing, failure) -> action.run());
  }

  /** Records why an attempt failed. Called only on the event loop. */
  void failure(RegistryException failure) {
    lastFailure = failure;
  }

  /** Records the revision that was acknowledged. Called only on the event loop. */
  void acknowledged(long atRevision) {
    revision = atRevision;
  }

  /** Records the instance with the latest requested changes. Called only on the event loop. */
  void setInstance(ServiceInstance newInstance) {
    instance = newInstance;
  }

  /** Publishes a state and calls the listeners. Called only on the event loop. */
  void setState(RegistrationState next) {
    if (state == next) {
      return;
    }
    state = next;
    if (registered.isDone()) {
      registered = new CompletableFuture<>();
    }
    if (next == RegistrationState.REGISTERED) {
      registered.complete(null);
    } else {
      RegistryException failure = lastFailure;
      if (next == RegistrationState.FAILED && failure != null) {
        registered.completeExceptionally(failure);
      } else if (next == RegistrationState.CLOSED) {
        registered.completeExceptionally(new IllegalStateException("closed"));
      }
    }
    metrics.registered(instance.service(), instance.id(), next);
    for (Consumer<RegistrationState> listener : listeners) {
      callbacks.execute(() -> listener.accept(next));
    }
  }
}
