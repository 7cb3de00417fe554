package dev.rollcall.spring;

import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.cache.CacheState;
import dev.rollcall.client.cache.ServiceCache;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.cloud.client.ServiceInstance;

/** The caches of all services that this application has looked up, one per service. Thread-safe. */
public final class ServiceCaches {
  private static final Log LOG = LogFactory.getLog(ServiceCaches.class);

  /** The timeout for the first state of a cache: longer than an election in the registry. */
  private static final long FIRST_STATE_SECONDS_MAX = 3;

  private final RegistryClient client;
  private final Consumer<String> changed;
  private final ConcurrentHashMap<String, Entry> caches = new ConcurrentHashMap<>();

  private record Entry(
      ServiceCache cache, CompletableFuture<ServiceCache> first, RecentAddresses recentAddresses) {}

  /**
   * Starts empty; the first lookup of a service adds its cache.
   *
   * @param changed called with the name of each service whose instances have changed, on the
   *     client's callback thread
   */
  public ServiceCaches(RegistryClient client, Consumer<String> changed) {
    this.client = client;
    this.changed = changed;
  }

  /**
   * Returns the cache of a service; the first call creates it.
   *
   * @throws dev.rollcall.client.RegistryException.InvalidRequest when the name is invalid
   */
  public ServiceCache of(String service) {
    return entry(service).cache();
  }

  /**
   * Returns the cache of a service as soon as it has its first state, or at the latest 3 s after
   * the first call for this service.
   *
   * @return completes on the client's callback thread or on a timer thread; neither may be blocked
   * @throws dev.rollcall.client.RegistryException.InvalidRequest when the name is invalid
   */
  public CompletionStage<ServiceCache> first(String service) {
    return entry(service).first().minimalCompletionStage();
  }

  /**
   * Returns the instances that are registered only in other registries, without duplicate
   * addresses.
   *
   * <p>Rollcall takes precedence: the result does not contain instances that are also registered in
   * Rollcall, even if they cannot be called. It also omits instances that have left Rollcall in the
   * last minutes, because other registries list stopped instances for some time. But an application
   * may have returned to the other registry with the same address. So such an instance is still
   * included if it registered with Eureka after it left Rollcall, or if no other instance can be
   * called.
   *
   * @param found instances of the service from other registries
   */
  public List<ServiceInstance> unknown(String service, List<ServiceInstance> found) {
    Entry entry = caches.get(service.toLowerCase(Locale.ROOT));
    if (found.isEmpty() || entry == null) {
      return found;
    }
    List<dev.rollcall.client.ServiceInstance> instances = entry.cache().instances();
    Set<String> addresses =
        instances.stream()
            .flatMap(RecentAddresses::addresses)
            .collect(Collectors.toCollection(HashSet::new));
    List<ServiceInstance> otherRegistries =
        found.stream()
            .filter(it -> addresses.add(RecentAddresses.address(it.getHost(), it.getPort())))
            .toList();
    List<ServiceInstance> remaining =
        otherRegistries.stream().filter(it -> !entry.recentAddresses().has(it)).toList();
    boolean isCallable =
        !remaining.isEmpty()
            || instances.stream().anyMatch(it -> it.effectiveStatus() == InstanceStatus.UP);
    return isCallable ? remaining : otherRegistries;
  }

  /** Returns the names of all cached services, in lower case. */
  public Set<String> followed() {
    return Set.copyOf(caches.keySet());
  }

  private Entry entry(String service) {
    String name = service.toLowerCase(Locale.ROOT); // the registry ignores case
    Entry entry = caches.get(name);
    return entry != null ? entry : caches.computeIfAbsent(name, this::newEntry);
  }

  private Entry newEntry(String service) {
    ServiceCache cache = client.cache(service);
    var first = new CompletableFuture<ServiceCache>();
    cache.onStateChange(state -> stateChanged(cache, first));
    stateChanged(cache, first);
    cache.addListener(change -> changed.accept(service));
    var recentAddresses = new RecentAddresses();
    cache.addListener(recentAddresses);
    return new Entry(
        cache,
        first.completeOnTimeout(cache, FIRST_STATE_SECONDS_MAX, TimeUnit.SECONDS),
        recentAddresses);
  }

  private static void stateChanged(ServiceCache cache, CompletableFuture<ServiceCache> first) {
    CacheState state = cache.state();
    if (state instanceof CacheState.Refused refused) {
      LOG.warn(
          "the registry refuses lookups of %s: %s"
              .formatted(cache.service(), refused.cause().getMessage()));
    }
    if (!(state instanceof CacheState.Empty)) {
      first.complete(cache);
    }
  }
}
