package dev.rollcall.client.registration;

import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.Indeterminate;
import dev.rollcall.client.RegistryException.NotFound;
import dev.rollcall.client.RegistryException.Refused;
import dev.rollcall.client.RegistryException.Unavailable;
import dev.rollcall.client.RegistryException.WrongCluster;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.internal.keepalive.LeaseListener;
import dev.rollcall.client.internal.transport.Backoff;
import dev.rollcall.client.internal.transport.EventLoop.Timer;
import dev.rollcall.client.internal.transport.IncompatibleLibraries;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.UnaryCalls.Answer;
import dev.rollcall.client.internal.transport.WireCodec;
import dev.rollcall.v1.DeregisterRequest;
import dev.rollcall.v1.DeregisterResponse;
import dev.rollcall.v1.InstanceKey;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegisterResponse;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResponseHeader;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one instance registered. Used only on the event loop. {@link RegistrationState} lists the
 * states.
 *
 * <p><b>One difference at a time.</b> The application sets the desired state: an instance, later
 * another status or a drain, and at the end its removal. The actual state is the one that the
 * registry has acknowledged. {@link #register} and {@link #reconcile} send a request for one
 * difference between the two, and the response triggers the next request. At most one request is
 * pending. After a transient failure, a request is repeated with a growing delay.
 *
 * <p><b>Incarnations.</b> Each registration has an incarnation, a number from the clock; the
 * registry keeps the registration with the highest one. The content of an incarnation never
 * changes, so an attempt without a response can be repeated, even if the registry has executed it.
 * When the lease no longer exists, the instance is registered with the next incarnation and the
 * current desired state.
 *
 * <p><b>Conflicts.</b> The registry refuses an incarnation below the highest one, and returns the
 * highest. What the handle does depends on the origin of that incarnation:
 *
 * <ul>
 *   <li>An earlier process had a wrong clock: this is assumed when the other incarnation is more
 *       than a minute ahead of the clock, and this handle has never been registered. The handle
 *       registers with a higher incarnation.
 *   <li>Otherwise another process has registered the instance. The handle waits until that
 *       registration ends, because the two would otherwise replace each other for ever. Its state
 *       is then FAILED. A handle that was never registered becomes FAILED only after two TTLs: if
 *       the other process has stopped, its registration expires within that time.
 *   <li>Another handle of the same client has replaced this one: the handle fails permanently.
 * </ul>
 *
 * With {@code takeBack} the handle always registers with a higher incarnation immediately.
 */
final class RegistrationCycle implements LeaseListener {
  private static final System.Logger LOG = System.getLogger("dev.rollcall.client");
  private static final Duration RETRY_MIN = Duration.ofMillis(100);
  private static final Duration RETRY_MAX = Duration.ofSeconds(2);
  private static final Duration LOSS_RETRY_MAX = Duration.ofSeconds(10);

  /** The time over which the clients of a restored registry spread their registrations. */
  private static final Duration RESTORE_SPREAD_MAX = Duration.ofSeconds(2);

  /** The delays between attempts while a right is missing or the token is not valid. */
  private static final Duration REFUSAL_RETRY_MIN = Duration.ofSeconds(1);

  private static final Duration REFUSAL_RETRY_MAX = Duration.ofSeconds(10);

  /** The largest assumed difference between the clocks of two processes. */
  private static final long CLOCK_DIFFERENCE_MICROS_MAX = 60_000_000;

  private final Registrations.Wiring wiring;
  private final Registration handle;
  private final Duration ttl;
  private final Backoff retryBackoff;
  private final Backoff lossBackoff;
  private final Backoff refusalBackoff;
  private final PendingRequest request;
  private final DesiredState desired;
  private final ChangeWaiters waiters;

  /** The instance with which this incarnation was registered. */
  private ServiceInstance sent;

  private long incarnation;
  private boolean isFirstIncarnation = true;
  private boolean mayBeRegistered;
  private long earliestSentNanos;
  private long leaseId;
  private long registeredAtNanos;

  /**
   * The time when this handle began to wait for another process's registration to end; null without
   * such a conflict.
   */
  private @Nullable Long conflictSinceNanos;

  /** The failure of the last renewal; null after a successful one. */
  private @Nullable RegistryException renewalFailure;

  private boolean isRegistered;
  private boolean isRegistering;
  private boolean hasEnded;
  private boolean isFinished;
  private @Nullable CompletableFuture<Void> closing;
  private Timer retryTimer = Timer.NONE;
  private Timer closeTimer = Timer.NONE;

  RegistrationCycle(
      Registrations.Wiring wiring, Registration handle, ServiceInstance instance, Duration ttl) {
    this.wiring = wiring;
    this.handle = handle;
    this.ttl = ttl;
    this.sent = instance;
    this.retryBackoff = Backoff.withImmediateFirst(wiring.loop(), RETRY_MIN, RETRY_MAX);
    this.lossBackoff = Backoff.withImmediateFirst(wiring.loop(), RETRY_MIN, LOSS_RETRY_MAX);
    this.refusalBackoff = Backoff.waiting(wiring.loop(), REFUSAL_RETRY_MIN, REFUSAL_RETRY_MAX);
    this.request = new PendingRequest(wiring.calls(), handle::failure);
    this.desired = new DesiredState(wiring, request, instance);
    this.waiters = new ChangeWaiters(wiring, handle);
  }

  void start() {
    beginIncarnation(wiring.incarnations().next());
    register();
  }

  private void beginIncarnation(long newIncarnation) {
    incarnation = newIncarnation;
    sent = desired.instance();
    mayBeRegistered = false;
    conflictSinceNanos = null;
  }

  private void register() {
    if (hasEnded || closing != null) {
      deregisterIfNeeded();
      return;
    }
    try {
      sendRegistration();
    } catch (LinkageError e) {
      isRegistering = false;
      fail(IncompatibleLibraries.failureFor(e));
    }
  }

  private void sendRegistration() {
    RegisterRequest message =
        RegisterRequest.newBuilder()
            .addInstances(WireCodec.encode(sent, sent.namespace(), incarnation))
            .setTtlMillis(ttl.toMillis())
            .build();
    long startedAtNanos = wiring.loop().nanoTime();
    isRegistering = true;
    request.send(
        UnaryCall.write(
            RegistrationGrpc.getRegisterMethod(),
            message,
            RegisterResponse::getHeader,
            wiring.callTimeout()),
        this::registered,
        failure -> notRegistered(failure, startedAtNanos));
  }

  private void registered(Answer<RegisterResponse> answer) {
    isRegistering = false;
    long sentAtNanos = mayBeRegistered ? earliestSentNanos : answer.sentAtNanos();
    mayBeRegistered = true;
    isRegistered = true;
    isFirstIncarnation = false;
    registeredAtNanos = wiring.loop().nanoTime();
    leaseId = answer.message().getLeaseId();
    desired.registered(sent.status());
    retryBackoff.reset();
    refusalBackoff.reset();
    handle.acknowledged(answer.message().getHeader().getRevision());
    if (closing != null) {
      deregisterIfNeeded();
      return;
    }
    handle.setState(RegistrationState.REGISTERED);
    Duration granted = Duration.ofMillis(answer.message().getTtlMillis());
    wiring.keeper().keep(leaseId, granted, sentAtNanos, this);
    reconcile();
  }

  private void notRegistered(RegistryException failure, long startedAtNanos) {
    isRegistering = false;
    if (failure.executed() == RegistryException.Executed.UNKNOWN && !mayBeRegistered) {
      mayBeRegistered = true;
      earliestSentNanos = startedAtNanos;
    }
    if (closing != null) {
      deregisterIfNeeded();
    } else if (isTransient(failure)) {
      retryLater(this::register);
    } else if (failure.reason() == Reason.STALE_INCARNATION) {
      replacedByAnother((Refused) failure);
    } else if (mayBeAcceptedLater(failure)) {
      failAndRetry(failure, this::register);
    } else {
      fail(failure);
    }
  }

  private void replacedByAnother(Refused failure) {
    long conflicting = failure.incarnation().orElse(incarnation);
    if (conflicting <= incarnation || wiring.takeBack()) {
      registerAbove(conflicting);
    } else if (handle.isReplaced()) {
      fail(failure);
    } else if (isFirstIncarnation
        && !mayBeRegistered
        && conflicting > wiring.loop().wallMicros() + CLOCK_DIFFERENCE_MICROS_MAX) {
      registerAbove(conflicting);
    } else {
      awaitOtherRegistration(failure, conflicting);
    }
  }

  private void registerAbove(long conflicting) {
    beginIncarnation(
        Math.max(Math.max(conflicting, incarnation) + 1, wiring.incarnations().next()));
    retryLater(this::register);
  }

  /**
   * Waits until the other process's registration has ended, and then registers with a higher
   * incarnation. To check, the handle tries to deregister its own incarnation: the registry refuses
   * that while the other registration exists, and the request needs no right to read. The new
   * incarnation skips one number. If the other process is still running, it registers again with
   * the skipped number, and is refused.
   */
  private void awaitOtherRegistration(Refused failure, long conflicting) {
    long now = wiring.loop().nanoTime();
    long since = conflictSinceNanos == null ? now : conflictSinceNanos;
    conflictSinceNanos = since;
    sendDeregistration(
        wiring.callTimeout(),
        answer -> registerAbove(conflicting + 1),
        answer -> {
          if (answer instanceof NotFound) {
            registerAbove(conflicting + 1);
          } else if (answer.reason() != Reason.STALE_INCARNATION) {
            notRegistered(answer, now);
          } else if (!isFirstIncarnation || now - since > 2 * ttl.toNanos()) {
            failAndRetry(failure, () -> awaitOtherRegistration(failure, conflicting));
          } else {
            retryLater(() -> awaitOtherRegistration(failure, conflicting));
          }
        });
  }

  /**
   * Returns whether a retry can succeed. After any other failure, the registry would refuse the
   * request again.
   */
  private static boolean isTransient(RegistryException failure) {
    return failure instanceof Unavailable
        || failure instanceof Indeterminate
        || failure instanceof WrongCluster
        || failure.reason() == Reason.UNREACHABLE;
  }

  /**
   * Returns whether a later attempt may succeed once the token is replaced, a right is granted or
   * the cluster is upgraded. Also true for refusals whose reason this version does not know.
   */
  private static boolean mayBeAcceptedLater(RegistryException failure) {
    return switch (failure.reason()) {
      case UNAUTHENTICATED, NOT_PERMITTED, FEATURE_LEVEL_TOO_LOW -> true;
      case OTHER -> failure instanceof Refused;
      default -> false;
    };
  }

  /** Sets the state FAILED and continues to retry, because the cause may disappear. */
  private void failAndRetry(RegistryException failure, Runnable next) {
    if (handle.state() != RegistrationState.FAILED) {
      LOG.log(Level.WARNING, "{0} is not registered: {1}", name(), failure.getMessage());
    }
    handle.failure(failure);
    handle.setState(RegistrationState.FAILED);
    waiters.failed(failure);
    retryAfter(refusalBackoff.next(), next);
  }

  @Override
  public void notConfirmed(RegistryException cause) {
    renewalFailure = cause;
    // Failures of single nodes are not reported while another node confirms the lease in time.
    if (cause instanceof WrongCluster || handle.state() == RegistrationState.SUSPENDED) {
      handle.failure(cause);
    }
  }

  @Override
  public void renewed(long assumedValidUntilNanos) {
    renewalFailure = null;
    if (handle.state() == RegistrationState.SUSPENDED) {
      handle.setState(RegistrationState.REGISTERED);
    }
  }

  @Override
  public void confirmationOverdue() {
    if (handle.state() == RegistrationState.REGISTERED) {
      if (renewalFailure != null) {
        handle.failure(renewalFailure);
      }
      handle.setState(RegistrationState.SUSPENDED);
    }
  }

  @Override
  public void lost() {
    if (wiring.loop().nanoTime() - registeredAtNanos > ttl.toNanos()) {
      lossBackoff.reset();
    }
    registerAgain(lossBackoff.next());
  }

  /**
   * Registers the instance again, with its status and its drain: the restored registry may have an
   * old version of the instance, or none.
   */
  @Override
  public void historyEnded() {
    long maxNanos = Math.min(RESTORE_SPREAD_MAX.toNanos(), ttl.toNanos() / 4);
    registerAgain(Duration.ofNanos((long) (maxNanos * wiring.loop().random())));
  }

  private void registerAgain(Duration delay) {
    if (hasEnded || closing != null || !isRegistered) {
      return;
    }
    isRegistered = false;
    handle.setState(RegistrationState.RE_REGISTERING);
    // A pending change belongs to the lost incarnation.
    request.abandon();
    retryTimer.cancel();
    beginIncarnation(incarnation + 1);
    retryTimer = wiring.loop().schedule(delay, this::register);
  }

  /** Sets the desired status, which is sent as soon as possible. */
  void status(InstanceStatus status, @Nullable CompletableFuture<Long> changed) {
    if (mayChange(changed)) {
      desired.status(status);
      handle.setInstance(desired.instance());
      reconcile();
    }
  }

  /**
   * Sets the desired drain, which is sent as soon as possible, and again after each new
   * registration.
   */
  void drain(Duration grace, CompletableFuture<Long> changed) {
    if (mayChange(changed)) {
      desired.drain(grace);
      reconcile();
    }
  }

  private boolean mayChange(@Nullable CompletableFuture<Long> changed) {
    boolean mayChange = !hasEnded && closing == null;
    if (changed != null && !mayChange) {
      waiters.fail(changed, new IllegalStateException("the registration is closed"));
    } else if (changed != null && handle.state() == RegistrationState.FAILED) {
      // The change is sent when the registration succeeds.
      waiters.fail(changed, handle.lastFailure().orElseThrow());
    } else if (changed != null) {
      waiters.add(changed);
    }
    return mayChange;
  }

  /** Sends the next difference between the desired and the actual state. */
  private void reconcile() {
    if (!isRegistered || request.isPresent() || closing != null || hasEnded) {
      return;
    }
    if (!desired.sendNext(key(), incarnation, this::changed, this::notUpdated)) {
      waiters.confirmed(handle.revision());
    }
  }

  private void changed(ResponseHeader header) {
    retryBackoff.reset();
    refusalBackoff.reset();
    handle.acknowledged(header.getRevision());
    reconcile();
  }

  private void notUpdated(RegistryException failure) {
    if (isTransient(failure)) {
      retryLater(this::reconcile);
    } else if (failure instanceof NotFound
        || (failure.reason() == Reason.STALE_INCARNATION && wiring.takeBack())) {
      wiring.keeper().release(leaseId, this);
      lost(); // this response reveals the loss before a keepalive does
    } else if (failure.reason() == Reason.STALE_INCARNATION) {
      wiring.keeper().release(leaseId, this);
      isRegistered = false;
      handle.setState(RegistrationState.RE_REGISTERING);
      replacedByAnother((Refused) failure);
    } else if (mayBeAcceptedLater(failure)) {
      waiters.failed(failure);
      retryAfter(refusalBackoff.next(), this::reconcile);
    } else {
      // Only the change is refused; the registration stays unchanged.
      desired.revert();
      handle.setInstance(desired.instance());
      waiters.failed(failure);
    }
  }

  /**
   * Ends the registration within the close timeout. Further calls do nothing.
   *
   * @param ended completes on the event loop, exceptionally when the instance may still be
   *     registered
   */
  void close(CompletableFuture<Void> ended) {
    if (closing == null) {
      closing = ended;
      beginClose();
    }
  }

  private void beginClose() {
    retryTimer.cancel();
    wiring.keeper().release(leaseId, this);
    closeTimer = wiring.loop().schedule(wiring.closeTimeout(), this::closeTimedOut);
    // Wait for a pending registration: if it arrived after the deregistration, the instance would
    // stay for its whole TTL.
    if (!isRegistering) {
      request.abandon();
      deregisterIfNeeded();
    }
  }

  private void deregisterIfNeeded() {
    if (isFinished || !mayBeRegistered) {
      finish(null);
      return;
    }
    mayBeRegistered = false;
    sendDeregistration(
        wiring.closeTimeout(),
        answer -> finish(null),
        failure -> {
          // "Not found" also means success: an earlier attempt has removed the instance.
          Throwable last = failure instanceof Indeterminate ? failure.getCause() : failure;
          boolean isRemoved =
              last instanceof NotFound
                  || (last instanceof Refused it && it.reason() == Reason.STALE_INCARNATION);
          finish(isRemoved ? null : failure);
        });
  }

  private void sendDeregistration(
      Duration timeout,
      Consumer<Answer<DeregisterResponse>> answered,
      Consumer<RegistryException> failed) {
    DeregisterRequest message =
        DeregisterRequest.newBuilder().setKey(key()).setIncarnation(incarnation).build();
    request.send(
        UnaryCall.write(
            RegistrationGrpc.getDeregisterMethod(),
            message,
            DeregisterResponse::getHeader,
            timeout),
        answered,
        failed);
  }

  private void closeTimedOut() {
    if (!isFinished) {
      request.abandon();
      RegistryException last =
          handle.lastFailure().orElseGet(() -> new Indeterminate("no answer", null));
      finish(
          new Indeterminate(
              "not deregistered within "
                  + wiring.closeTimeout().toMillis()
                  + " ms; the lease will expire",
              last));
    }
  }

  private void finish(@Nullable RegistryException failure) {
    hasEnded = true;
    isFinished = true;
    closeTimer.cancel();
    retryTimer.cancel();
    if (failure != null) {
      handle.failure(failure);
    }
    handle.setState(RegistrationState.CLOSED);
    waiters.failed(new IllegalStateException("the registration was closed"));
    CompletableFuture<Void> ended = closing;
    if (ended == null) {
      return;
    }
    if (failure == null) {
      ended.complete(null);
    } else {
      ended.completeExceptionally(failure);
    }
  }

  private void fail(RegistryException failure) {
    LOG.log(Level.WARNING, "{0} is no longer kept registered: {1}", name(), failure.getMessage());
    isRegistered = false;
    hasEnded = true;
    wiring.keeper().release(leaseId, this);
    handle.failure(failure);
    handle.setState(RegistrationState.FAILED);
    waiters.failed(failure);
  }

  private void retryLater(Runnable action) {
    retryAfter(retryBackoff.next(), action);
  }

  private void retryAfter(Duration delay, Runnable action) {
    retryTimer.cancel();
    retryTimer = wiring.loop().schedule(delay, action);
  }

  private String name() {
    return sent.service() + "/" + sent.id();
  }

  private InstanceKey key() {
    return InstanceKey.newBuilder()
        .setNamespace(sent.namespace())
        .setService(sent.service())
        .setInstanceId(sent.id())
        .build();
  }
}
