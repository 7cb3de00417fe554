package dev.rollcall.store.model;

import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.ServiceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The content of a registry that a restored backup also has: everything except the revisions of
 * services, the change log and client sessions.
 *
 * @param content all objects, in an order that depends only on the content
 */
public record RegistryContents(List<Object> content) {
  /** The first valid name of a service, and the first valid instance id, in sort order. */
  private static final String FIRST_SERVICE = "-";

  private static final String FIRST_ID = " ";

  public RegistryContents {
    content = List.copyOf(content);
  }

  /**
   * Reads the content. Called by the apply thread.
   *
   * @param namespaces all namespaces with content, in lower case
   */
  public static RegistryContents of(RegistryStore store, List<String> namespaces) {
    var content = new ArrayList<Object>();
    for (String namespace : namespaces) {
      for (var summary : store.services(namespace, "", Optional.empty(), Integer.MAX_VALUE)) {
        var service = store.service(summary.service());
        content.addAll(service.instances());
        service.spec().ifPresent(content::add);
      }
      content.addAll(store.keys(namespace, "", Optional.empty(), Integer.MAX_VALUE).entries());
      var first = new InstanceKey(new ServiceKey(namespace, FIRST_SERVICE), FIRST_ID);
      content.addAll(store.overrides(first, Integer.MAX_VALUE));
    }
    var leases = new TreeMap<Long, Object>();
    store.leases().forEach(lease -> leases.put(lease.id(), lease));
    content.addAll(leases.values());
    store.guards().forEach(content::add);
    var access = store.access();
    content.addAll(List.of(access.mode(), access.roles(), access.tokens()));
    content.add(store.status().featureLevel());
    content.add(store.status().foundingLevel());
    return new RegistryContents(content);
  }
}
