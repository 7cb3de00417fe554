package dev.rollcall.store.lease;

import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.wire.InstanceRules;
import java.util.List;

/**
 * A lease. Its instances and keys are removed when it ends.
 *
 * @param ttlMillis time within which the lease must be renewed, in lease time
 * @param foldedNamespace namespace of its instances and keys, in lower case
 * @param endsWithLastInstance whether a registration created the lease, which then ends when it has
 *     neither instances nor keys left; a granted lease may be empty
 * @param isSuspect whether the lease was not renewed in time, but is kept by a guard or by the
 *     {@linkplain dev.rollcall.store.instance.ServiceSpec#floor() floor} of a service
 * @param instances keys of its instances, in order, at most {@link #INSTANCES_MAX}
 * @param owner caller that created the lease; empty when unknown
 */
public record Lease(
    long id,
    long ttlMillis,
    String foldedNamespace,
    boolean endsWithLastInstance,
    boolean isSuspect,
    List<InstanceKey> instances,
    String owner) {
  /** The maximum number of instances of a lease. */
  public static final int INSTANCES_MAX = 1_000;

  /** The maximum TTL of a granted lease, which is that of etcd: some 285 years. */
  public static final long TTL_MILLIS_MAX = 9_000_000_000_000L;

  /** The default TTL. */
  public static final long TTL_MILLIS_DEFAULT = 30_000;

  public Lease {
    instances = List.copyOf(instances);
  }

  /** Creates a lease without an owner, which is not suspect. */
  public Lease(
      long id,
      long ttlMillis,
      String foldedNamespace,
      boolean endsWithLastInstance,
      List<InstanceKey> instances) {
    this(id, ttlMillis, foldedNamespace, endsWithLastInstance, false, instances, "");
  }

  /** Returns a copy that is or is not suspect. */
  public Lease withSuspicion(boolean suspect) {
    return new Lease(
        id, ttlMillis, foldedNamespace, endsWithLastInstance, suspect, instances, owner);
  }

  /** Returns a copy with other instances, in order of key. */
  public Lease withInstances(List<InstanceKey> others) {
    return new Lease(
        id, ttlMillis, foldedNamespace, endsWithLastInstance, isSuspect, others, owner);
  }

  /** Returns a copy with another owner. */
  public Lease withOwner(String other) {
    return new Lease(
        id, ttlMillis, foldedNamespace, endsWithLastInstance, isSuspect, instances, other);
  }

  /**
   * Checks a time to live.
   *
   * @throws InvalidRequest when the time is out of range
   */
  public static void requireTtl(long ttlMillis) {
    InvalidRequest.throwIf(InstanceRules.ttl(ttlMillis));
  }

  /**
   * Checks the time to live of a granted lease, which may be longer than that of a registration.
   *
   * @throws InvalidRequest when the time is out of range
   */
  public static void requireGrantableTtl(long ttlMillis) {
    if (ttlMillis <= InstanceRules.TTL_MILLIS_MAX) {
      requireTtl(ttlMillis);
    } else if (ttlMillis > TTL_MILLIS_MAX) {
      throw new InvalidRequest(
          InvalidRequest.Rule.TTL_OUT_OF_RANGE,
          "TTL must be at most %d ms, not %d ms".formatted(TTL_MILLIS_MAX, ttlMillis));
    }
  }
}
