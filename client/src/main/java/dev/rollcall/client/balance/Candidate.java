package dev.rollcall.client.balance;

import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.Lifecycle;
import dev.rollcall.client.ServiceInstance;

/**
 * An instance with its weight, which each {@link Stage} may change.
 *
 * @param instance current state of the instance in the registry
 * @param isReachable false when the caller cannot reach it at present
 * @param weight relative to the others
 */
record Candidate(
    InstanceTarget target, ServiceInstance instance, boolean isReachable, double weight) {
  Candidate times(double factor) {
    return new Candidate(target, instance, isReachable, weight * factor);
  }

  /** Returns whether the instance can be called. */
  boolean isUp() {
    return instance.effectiveStatus() == InstanceStatus.UP && isReachable && weight > 0;
  }

  /**
   * Returns whether the instance counts as lost capacity: it is down, out of service, unreachable
   * or suspect. Being drained does not count, because that is planned.
   */
  boolean isMissing() {
    boolean isOut = instance.effectiveStatus() == InstanceStatus.OUT_OF_SERVICE;
    return instance.effectiveStatus() == InstanceStatus.DOWN
        || (isOut && instance.standing().lifecycle() == Lifecycle.ACTIVE)
        || !isReachable
        || isSuspect();
  }

  /**
   * Returns whether the lease was not renewed, and only the guard or the service's floor keeps the
   * instance.
   */
  boolean isSuspect() {
    return instance.standing().isSuspect();
  }
}
