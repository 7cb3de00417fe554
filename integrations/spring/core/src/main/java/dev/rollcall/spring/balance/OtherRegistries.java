package dev.rollcall.spring.balance;

import dev.rollcall.spring.ServiceCaches;
import dev.rollcall.spring.discovery.RollcallInstance;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Mono;

/**
 * The instances of a service that are registered only in other registries, during a migration to
 * Rollcall. Thread-safe.
 */
final class OtherRegistries {
  /**
   * The time for which a list is cached, because requests to other registries may use the network.
   * For comparison, Eureka's client refreshes its list every 30 s.
   */
  private static final long CACHED_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The time for which the last instances are kept when other registries return an empty list,
   * because a failed registry may also return an empty list.
   */
  private static final long KEPT_WHEN_EMPTY_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final ServiceInstanceListSupplier all;
  private final ServiceCaches caches;
  private final AtomicLong requestedNanos = new AtomicLong(System.nanoTime() - CACHED_NANOS);
  private volatile List<ServiceInstance> lastInstances = List.of();
  private volatile long listedNanos = System.nanoTime();

  /**
   * Creates the object. Sends no request yet.
   *
   * @param all lists the instances in all registries
   */
  OtherRegistries(ServiceInstanceListSupplier all, ServiceCaches caches) {
    this.all = all;
    this.caches = caches;
  }

  /**
   * Returns the last known instances. Never waits for other registries, which may be unreachable.
   */
  List<ServiceInstance> latest() {
    long lastRequestNanos = requestedNanos.get();
    long now = System.nanoTime();
    if (now - lastRequestNanos >= CACHED_NANOS
        && requestedNanos.compareAndSet(lastRequestNanos, now)) {
      request().subscribe(instances -> {}, failure -> {}); // keep the last known instances
    }
    return exclusive(lastInstances);
  }

  /** Returns the last known instances, or waits for a response when there are none. */
  Mono<List<ServiceInstance>> list() {
    List<ServiceInstance> latest = latest();
    return latest.isEmpty() ? request() : Mono.just(latest);
  }

  private Mono<List<ServiceInstance>> request() {
    return Mono.defer(() -> all.get().next())
        .defaultIfEmpty(List.of())
        .map(instances -> {
          var found = instances.stream().filter(it -> !(it instanceof RollcallInstance)).toList();
          long now = System.nanoTime();
          if (!found.isEmpty() || now - listedNanos > KEPT_WHEN_EMPTY_NANOS) {
            lastInstances = found;
            listedNanos = now;
          }
          return exclusive(lastInstances);
        });
  }

  private List<ServiceInstance> exclusive(List<ServiceInstance> instances) {
    return caches.unknown(all.getServiceId(), instances);
  }
}
