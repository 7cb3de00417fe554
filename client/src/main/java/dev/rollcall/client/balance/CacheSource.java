package dev.rollcall.client.balance;

import dev.rollcall.client.ClientMetrics;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.ServiceSpec;
import dev.rollcall.client.cache.CacheState;
import dev.rollcall.client.cache.ServiceCache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Provides the instances of a cache, and of the subsets that the balancer uses. */
final class CacheSource implements Source {
  private final ServiceCache cache;
  private final Map<String, Subset> subsets = new ConcurrentHashMap<>();

  CacheSource(ServiceCache cache) {
    this.cache = cache;
  }

  /**
   * A subset, with its filter from the spec.
   *
   * @param before the cache of the previous filter, in use until the new cache has its instances
   */
  private record Subset(String filter, ServiceCache cache, @Nullable ServiceCache before) {
    boolean isFilled() {
      return !(cache.state() instanceof CacheState.Empty);
    }

    /**
     * Returns whether the subset needs no update: it has this filter, and no previous cache is due
     * to be closed.
     */
    boolean isSettled(String wanted) {
      return filter.equals(wanted) && (before == null || !isFilled());
    }

    List<ServiceInstance> instances() {
      return before == null || isFilled() ? cache.instances() : before.instances();
    }
  }

  @Override
  public List<ServiceInstance> instances() {
    return cache.instances();
  }

  @Override
  public Optional<ServiceSpec> spec() {
    return cache.spec();
  }

  @Override
  public boolean isLive() {
    return cache.state().isLive();
  }

  @Override
  public ClientMetrics metrics() {
    return cache.metrics();
  }

  @Override
  public List<ServiceInstance> subset(String name) {
    String filter = spec().map(spec -> spec.subsets().get(name)).orElse("");
    Subset known = subsets.get(name);
    if (known == null ? filter.isEmpty() : known.isSettled(filter)) {
      return known == null ? List.of() : known.instances();
    }
    Subset now = subsets.compute(name, (same, before) -> updated(before, filter));
    return now == null ? List.of() : now.instances();
  }

  private @Nullable Subset updated(@Nullable Subset before, String filter) {
    if (before != null && before.isSettled(filter)) {
      return before;
    }
    if (before != null && before.before() != null) {
      before.before().close();
    }
    if (before != null && before.filter().equals(filter)) {
      return new Subset(filter, before.cache(), null);
    }
    if (filter.isEmpty()) {
      if (before != null) {
        before.cache().close();
      }
      return null;
    }
    return new Subset(filter, cache.filtered(filter), before == null ? null : before.cache());
  }
}
