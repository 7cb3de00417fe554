package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.instance.ServiceKey;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Caches the names and tags of all services, with an index that moves only when they change. Every
 * Spring application requests them every three seconds, and other programs watch them while checks
 * change all the time. Thread-safe.
 */
final class ServiceLists {
  private static final int NAMESPACES_MAX = 100;

  private final NodeParts parts;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Listing> byNamespace = new HashMap<>(); // guarded by the lock

  /**
   * The services of a namespace, in order of name.
   *
   * @param index index at which this node first saw these names and tags
   * @param checkedIndex index of the namespace at which it last saw them
   */
  record Listing(SortedMap<ServiceKey, Service> services, long index, long checkedIndex) {}

  /**
   * A service as Consul's clients know it.
   *
   * @param revision see {@link ServiceState#revision}
   */
  record Service(String name, List<String> tags, long revision) {
    static Service of(ServiceKey key, Stream<ConsulEntry> entries, long revision) {
      var names = new TreeSet<String>();
      var tags = new LinkedHashSet<String>();
      entries.forEach(entry -> {
        names.add(entry.service().getName());
        tags.addAll(entry.service().getTagsList());
      });
      String name = names.isEmpty() || names.contains(key.name()) ? key.name() : names.first();
      return new Service(name, List.copyOf(tags), revision);
    }
  }

  ServiceLists(NodeParts parts) {
    this.parts = parts;
  }

  /**
   * Returns the current listing, with all services whatever the caller may read. May block.
   *
   * @param clientIndex the index that the client has, perhaps from another node; the result does
   *     not have a lower one unless this node is behind
   */
  Listing current(String namespace, long clientIndex) {
    ReadView view = parts.handler().view(Caller.NODE);
    lock.lock();
    try {
      long now = ConsulView.index(view, namespace, Optional.empty());
      Listing last = byNamespace.getOrDefault(namespace, new Listing(new TreeMap<>(), 0, 0));
      var services = last.checkedIndex() == now ? last.services() : read(view, namespace, last);
      boolean isSame =
          last.index() >= Math.max(1, clientIndex)
              && (last.checkedIndex() == now || content(services).equals(content(last.services())));
      var listing = new Listing(services, isSame ? last.index() : now, now);
      if (byNamespace.size() >= NAMESPACES_MAX && !byNamespace.containsKey(namespace)) {
        byNamespace.clear();
      }
      byNamespace.put(namespace, listing);
      return listing;
    } finally {
      lock.unlock();
    }
  }

  private SortedMap<ServiceKey, Service> read(ReadView view, String namespace, Listing last) {
    var services = new TreeMap<ServiceKey, Service>();
    for (ServiceState state :
        new ConsulView(view, namespace, ConsulView.Cluster.of(parts)).services()) {
      ServiceKey key = state.snapshot().key();
      Service known = last.services().get(key);
      services.put(
          key,
          known != null && known.revision() == state.revision()
              ? known
              : Service.of(key, state.entries(), state.revision()));
    }
    return services;
  }

  private static Map<String, Set<String>> content(Map<ServiceKey, Service> services) {
    var content = new HashMap<String, Set<String>>();
    services.values().forEach(service -> content.put(service.name(), Set.copyOf(service.tags())));
    return content;
  }
}
