package dev.rollcall.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of a lookup in one service.
 *
 * @param service the requested name
 * @param instances in order of id, unless the lookup requests the nearest first; with any status,
 *     unless the lookup requests healthy ones; empty when the service is unknown
 * @param revision revision of the registry at the node that responded
 * @param serviceRevision revision of the last change in this service, 0 when it never had one
 * @param lag maximum age of the state: time since the node last received a message from a leader
 *     and had applied all entries known then; 0 for a linearizable read
 * @param isOneRevision whether all instances are as of {@code serviceRevision}. False only if a
 *     large service changed between two pages in every attempt to read it. An instance that changed
 *     meanwhile then has either its old or its new state. A {@link RegistryClient#cache} always
 *     shows a single revision
 * @param spec the spec of the service, as of {@code serviceRevision}
 * @param isGuarded whether the namespace's guard is engaged, because too many leases missed their
 *     renewal at about the same time: {@linkplain Standing#isSuspect suspect} instances may be
 *     gone. {@link Operations#guard} has the details
 */
public record ResolvedService(
    String service,
    List<ServiceInstance> instances,
    long revision,
    long serviceRevision,
    Duration lag,
    boolean isOneRevision,
    Optional<ServiceSpec> spec,
    boolean isGuarded) {
  /** Copies the list. */
  public ResolvedService {
    instances = List.copyOf(instances);
  }
}
