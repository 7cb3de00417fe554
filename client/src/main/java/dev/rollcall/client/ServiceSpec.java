package dev.rollcall.client;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings that operators give a service. The service need not have instances. The registry
 * validates the settings.
 *
 * @param namespace namespace of the service; empty for the client's namespace
 * @param labels labels with a value, in order of key; the limits are those of an instance's
 *     metadata
 * @param defaultTtl TTL of registrations that do not set one; empty for the registry's default
 * @param floor minimum number of instances that stay registered even when their leases are not
 *     renewed; 0 means none
 * @param loadBalancing suggested load balancing
 * @param subsets filters by name, in order of name
 * @param createRevision revision of the spec's creation; 0 before the registry has stored it
 * @param modRevision revision of the spec's last change; 0 before the registry has stored it
 */
public record ServiceSpec(
    String namespace,
    String service,
    Map<String, String> labels,
    Optional<Duration> defaultTtl,
    int floor,
    LoadBalancing loadBalancing,
    Map<String, String> subsets,
    long createRevision,
    long modRevision) {
  public ServiceSpec {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    subsets = Collections.unmodifiableMap(new TreeMap<>(subsets));
  }

  /** Returns an empty spec in the client's namespace. */
  public static ServiceSpec of(String service) {
    return new ServiceSpec(
        "", service, Map.of(), Optional.empty(), 0, LoadBalancing.UNSPECIFIED, Map.of(), 0, 0);
  }

  /** Returns a copy with these labels. */
  public ServiceSpec withLabels(Map<String, String> all) {
    return new ServiceSpec(
        namespace, service, all, defaultTtl, floor, loadBalancing, subsets, 0, 0);
  }

  /** Returns a copy with this default time to live. */
  public ServiceSpec withDefaultTtl(Duration ttl) {
    return new ServiceSpec(
        namespace, service, labels, Optional.of(ttl), floor, loadBalancing, subsets, 0, 0);
  }

  /** Returns a copy with this floor. */
  public ServiceSpec withFloor(int instances) {
    return new ServiceSpec(
        namespace, service, labels, defaultTtl, instances, loadBalancing, subsets, 0, 0);
  }

  /** Returns a copy with this suggested load balancing. */
  public ServiceSpec withLoadBalancing(LoadBalancing hint) {
    return new ServiceSpec(namespace, service, labels, defaultTtl, floor, hint, subsets, 0, 0);
  }

  /** Returns a copy with these subsets. */
  public ServiceSpec withSubsets(Map<String, String> filters) {
    return new ServiceSpec(
        namespace, service, labels, defaultTtl, floor, loadBalancing, filters, 0, 0);
  }
}
