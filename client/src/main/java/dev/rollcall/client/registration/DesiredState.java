package dev.rollcall.client.registration;

import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.WireCodec;
import dev.rollcall.v1.InstanceKey;
import dev.rollcall.v1.Lifecycle;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResponseHeader;
import dev.rollcall.v1.SetLifecycleRequest;
import dev.rollcall.v1.SetLifecycleResponse;
import dev.rollcall.v1.UpdateRequest;
import dev.rollcall.v1.UpdateResponse;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The desired status and drain of an instance, and the status and drain that the registry has
 * confirmed for the current incarnation. Used only on the event loop.
 */
final class DesiredState {
  private final Registrations.Wiring wiring;
  private final PendingRequest request;
  private ServiceInstance desired;
  private InstanceStatus confirmedStatus;

  /** Whether an update with an unknown outcome may have replaced the confirmed status. */
  private boolean isStatusUncertain;

  /** The desired end of the drain; null without a drain. */
  private @Nullable Long drainUntilNanos;

  /** Whether the registry has confirmed this drain for the current incarnation. */
  private boolean isDrainConfirmed;

  DesiredState(Registrations.Wiring wiring, PendingRequest request, ServiceInstance instance) {
    this.wiring = wiring;
    this.request = request;
    this.desired = instance;
    this.confirmedStatus = instance.status();
  }

  /** The instance with the desired status. */
  ServiceInstance instance() {
    return desired;
  }

  void status(InstanceStatus status) {
    desired = desired.toBuilder().status(status).build();
  }

  void drain(Duration grace) {
    drainUntilNanos = wiring.loop().nanoTime() + grace.toNanos();
    isDrainConfirmed = false;
  }

  /** Records a new registration with this status and without a drain. */
  void registered(InstanceStatus status) {
    confirmedStatus = status;
    isStatusUncertain = false;
    isDrainConfirmed = false;
  }

  /** Resets the desired state to the actual one, after a refusal. */
  void revert() {
    desired = desired.toBuilder().status(confirmedStatus).build();
    drainUntilNanos = null;
  }

  /**
   * Sends a request for the next difference between the desired and the confirmed state, if there
   * is one.
   *
   * @return false when there is no difference
   */
  boolean sendNext(
      InstanceKey key,
      long incarnation,
      Consumer<ResponseHeader> changed,
      Consumer<RegistryException> failed) {
    Long until = drainUntilNanos;
    if (desired.status() != confirmedStatus || isStatusUncertain) {
      sendStatus(key, incarnation, changed, failed);
      return true;
    }
    if (until != null && !isDrainConfirmed) {
      sendDrain(key, incarnation, until, changed, failed);
      return true;
    }
    return false;
  }

  private void sendStatus(
      InstanceKey key,
      long incarnation,
      Consumer<ResponseHeader> changed,
      Consumer<RegistryException> failed) {
    InstanceStatus status = desired.status();
    UpdateRequest message =
        UpdateRequest.newBuilder()
            .setKey(key)
            .setIncarnation(incarnation)
            .setStatus(WireCodec.encode(status))
            .build();
    request.send(
        UnaryCall.write(
            RegistrationGrpc.getUpdateMethod(),
            message,
            UpdateResponse::getHeader,
            wiring.callTimeout()),
        answer -> {
          confirmedStatus = status;
          isStatusUncertain = false;
          changed.accept(answer.message().getHeader());
        },
        failure -> {
          isStatusUncertain |= failure.executed() == RegistryException.Executed.UNKNOWN;
          failed.accept(failure);
        });
  }

  private void sendDrain(
      InstanceKey key,
      long incarnation,
      long untilNanos,
      Consumer<ResponseHeader> changed,
      Consumer<RegistryException> failed) {
    long leftMillis = Duration.ofNanos(untilNanos - wiring.loop().nanoTime()).toMillis();
    SetLifecycleRequest message =
        SetLifecycleRequest.newBuilder()
            .setKey(key)
            .setIncarnation(incarnation)
            .setLifecycle(Lifecycle.LIFECYCLE_DRAINING)
            .setGraceMillis(Math.max(leftMillis, Registration.GRACE_MIN.toMillis()))
            .build();
    request.send(
        UnaryCall.write(
            RegistrationGrpc.getSetLifecycleMethod(),
            message,
            SetLifecycleResponse::getHeader,
            wiring.callTimeout()),
        answer -> {
          Long currentDrain = drainUntilNanos;
          isDrainConfirmed = currentDrain != null && currentDrain == untilNanos;
          changed.accept(answer.message().getHeader());
        },
        failed);
  }
}
