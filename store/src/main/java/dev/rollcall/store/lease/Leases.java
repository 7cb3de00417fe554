package dev.rollcall.store.lease;

import java.util.Optional;
import java.util.function.Consumer;

/** A read-only view of the leases. Used only by the apply thread. */
public interface Leases {
  /** The lease with this id. */
  Optional<Lease> find(long leaseId);

  /** Visits all leases in order of id. */
  void forEach(Consumer<Lease> visitor);

  /** Visits all leases in order of id, without creating objects. */
  void forEachTtl(TtlVisitor visitor);

  /** The number of leases. */
  int size();

  /** The number of leases without keys in a namespace: only these are subject to the guard. */
  int size(String foldedNamespace);

  /** The number of leases in a namespace that have instances and no keys. */
  int withInstances(String foldedNamespace);

  /** The number of suspect leases without keys in a namespace. */
  int suspects(String foldedNamespace);

  /** The number of suspect leases. */
  int suspects();

  /** Returns whether an existing lease is suspect. */
  boolean isSuspect(long leaseId);

  /**
   * Returns whether a lease exists and has keys. Such a lease always expires when it is not renewed
   * in time.
   */
  boolean hasKeys(long leaseId);

  /** The number and size of a lease's keys; 0 when the lease does not exist. */
  KeyUsage keyUsage(long leaseId);

  /**
   * Returns the caller that created a lease; empty when unknown, or when there is no such lease.
   */
  String owner(long leaseId);

  /** Visits leases one by one. */
  interface TtlVisitor {
    /** Visits a lease. */
    void accept(long leaseId, long ttlMillis, boolean isSuspect);
  }
}
