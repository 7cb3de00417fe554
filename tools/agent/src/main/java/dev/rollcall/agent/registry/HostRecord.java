package dev.rollcall.agent.registry;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.PutHostRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The record of this host in the registry, with its checks and leases. A cluster at an old feature
 * level has none, and a name in use is refused: the services are then registered without it, and
 * the record is tried again later. Thread-safe.
 */
final class HostRecord {
  /** The time from a refusal to the next attempt. */
  static final Duration RETRY = Duration.ofSeconds(30);

  private final Host host;
  private final Registry registry;
  private final HostLeases leases;
  private final LongSupplier nanoTime;
  private final Consumer<String> log;

  /**
   * Guards the fields below. Each request replaces the whole record, so only requests with the same
   * record may be concurrent.
   */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** The last record that the registry has accepted; null without one. */
  private dev.rollcall.v1.@Nullable Host recorded;

  /** Whether no request with another record may have been executed since. */
  private boolean isConfirmed;

  /** Whether the registry knows that all instances are registered. */
  private boolean isComplete;

  /** Whether the descriptions in the registry may differ from those that were sent. */
  private boolean isInterrupted;

  private boolean isLeaving;
  private long retryNanos;
  private String refusal = "";

  HostRecord(
      Host host,
      Registry registry,
      HostLeases leases,
      LongSupplier nanoTime,
      Consumer<String> log) {
    this.host = host;
    this.registry = registry;
    this.leases = leases;
    this.nanoTime = nanoTime;
    this.log = log;
    retryNanos = nanoTime.getAsLong();
  }

  /**
   * Updates the record before a round of requests.
   *
   * @return whether the described services have to be registered again
   * @throws RegistryException when the call has to be repeated
   */
  boolean begin() {
    lock.writeLock().lock();
    try {
      if (recorded != null || isDue()) {
        put(false);
      }
      boolean wasInterrupted = isInterrupted;
      isInterrupted = false;
      return wasInterrupted;
    } finally {
      lock.writeLock().unlock();
    }
  }

  private boolean isDue() {
    if (nanoTime.getAsLong() - retryNanos < 0) {
      return false;
    }
    boolean isDue = registry.mayRecordHosts();
    if (!isDue) {
      retryNanos = nanoTime.getAsLong() + RETRY.toNanos();
    }
    return isDue;
  }

  /**
   * Tells the registry that all instances are registered. It drops those from before a silence of
   * the host.
   *
   * @throws RegistryException when the call has to be repeated
   */
  void complete() {
    lock.writeLock().lock();
    try {
      if (recorded != null) {
        put(true);
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Tells the registry that the agent stops, so that the host is not silent when its leases end.
   *
   * @throws RegistryException when the registry may not know it
   */
  void leave() {
    lock.writeLock().lock();
    try {
      isLeaving = true;
      if (recorded != null) {
        put(false);
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Adds a lease to the record, before an instance is registered under it.
   *
   * @throws RegistryException when the call has to be repeated
   */
  void include(long leaseId) {
    lock.readLock().lock();
    try {
      if (recorded == null || recorded.getLeaseIdsList().contains(leaseId)) {
        return;
      }
    } finally {
      lock.readLock().unlock();
    }
    lock.writeLock().lock();
    try {
      put(false);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Returns whether the registry has a record of this host. */
  boolean isRecorded() {
    lock.readLock().lock();
    try {
      return recorded != null;
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Sends the description of a service, if the host is recorded.
   *
   * @throws RegistryException when the registry may not have it
   */
  void describe(ConsulService service) {
    lock.readLock().lock();
    try {
      if (recorded != null) {
        registry.putHost(
            PutHostRequest.newBuilder().setHost(recorded).addServices(service).build());
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  private void put(boolean completes) {
    try {
      List<Long> own = leases.own(); // refused to an agent whose role may only read
      if (recorded != null && !own.containsAll(recorded.getLeaseIdsList())) {
        isComplete = false; // the host has ended with one of its leases
        isInterrupted = true;
      }
      send(own, completes);
    } catch (RegistryException.Refused | RegistryException.InvalidRequest e) {
      refused(e);
    }
  }

  private void send(List<Long> leaseIds, boolean completes) {
    dev.rollcall.v1.Host next =
        host.message().toBuilder().addAllLeaseIds(leaseIds).setLeaving(isLeaving).build();
    if (isConfirmed && next.equals(recorded) && (isComplete || !completes)) {
      return;
    }
    isConfirmed = false;
    registry.putHost(PutHostRequest.newBuilder().setHost(next).setComplete(completes).build());
    if (!refusal.isEmpty()) {
      log.accept("the registry has recorded this host");
      refusal = "";
    }
    isInterrupted |= recorded == null;
    recorded = next;
    isConfirmed = true;
    isComplete |= completes;
  }

  private void refused(RegistryException failure) {
    isInterrupted |= recorded != null;
    recorded = null;
    isComplete = false;
    retryNanos = nanoTime.getAsLong() + RETRY.toNanos();
    if (!failure.reason().name().equals(refusal)) {
      refusal = failure.reason().name();
      log.accept(
          "the host '%s' is not recorded, so Consul's clients see its services without it: %s%s"
              .formatted(
                  host.name(),
                  failure.getMessage(),
                  failure.reason() == Reason.HOST_IN_USE ? "; see --host-name" : ""));
    }
  }
}
