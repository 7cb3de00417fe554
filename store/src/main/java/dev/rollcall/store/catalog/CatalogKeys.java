package dev.rollcall.store.catalog;

import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.Host;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.HexFormat;

/**
 * The keys of the catalog and their values. All names are folded, and only an instance id, which
 * comes last, may contain a slash.
 *
 * <pre>
 * host/NAMESPACE/HOST                      rollcall.v1.Host
 * service/NAMESPACE/HOST/SERVICE/ID        rollcall.v1.ConsulService
 * lost/NAMESPACE/HOST/SERVICE/ID           rollcall.v1.Instance
 * lost-of/NAMESPACE/SERVICE/HOST/ID        the key "lost/…"
 * lease/ID                                 the key "host/…"
 * lease-of/NAMESPACE/HOST/ID               the id
 * silent/TIME/NAMESPACE/HOST               the number of its lost instances
 * changed/HASH                             "NAMESPACE/" or "NAMESPACE/SERVICE"
 * </pre>
 */
final class CatalogKeys {
  static final String HOST = "host/";
  static final String SERVICE = "service/";
  static final String LOST = "lost/";
  static final String LEASE = "lease/";
  static final String LEASE_OF = "lease-of/";
  static final String SILENT = "silent/";
  static final String CHANGED = "changed/";

  private CatalogKeys() {}

  static String hosts(String foldedNamespace) {
    return HOST + foldedNamespace + "/";
  }

  static String host(Host host) {
    return HOST + path(host);
  }

  static String services(Host host) {
    return SERVICE + path(host) + "/";
  }

  static String service(Host host, InstanceKey key) {
    return services(host) + key.service().foldedName() + "/" + key.instanceId();
  }

  static String lost(Host host) {
    return LOST + path(host) + "/";
  }

  static String lost(Host host, InstanceKey key) {
    return lost(host) + key.service().foldedName() + "/" + key.instanceId();
  }

  static String lostIn(String foldedNamespace) {
    return "lost-of/" + foldedNamespace + "/";
  }

  static String lostOf(ServiceKey service) {
    return lostIn(service.foldedNamespace()) + service.foldedName() + "/";
  }

  static String lostOf(Host host, InstanceKey key) {
    return lostOf(key.service()) + ConsulNames.folded(host.getName()) + "/" + key.instanceId();
  }

  /** Returns the instance in a key that begins with "service/" or "lost/". */
  static InstanceKey instance(String key) {
    String[] parts = key.split("/", 5);
    return new InstanceKey(new ServiceKey(parts[1], parts[3]), parts[4]);
  }

  /** Returns the key of the host in a key that begins with "service/" or "lost/". */
  static String hostIn(String key) {
    String[] parts = key.split("/", 4);
    return hosts(parts[1]) + parts[2];
  }

  /** Returns the key of the host in a key that begins with {@link #SILENT}. */
  static String silentHost(String key) {
    return HOST + key.substring(key.indexOf('/', SILENT.length()) + 1);
  }

  static String lease(long leaseId) {
    return LEASE + leaseId;
  }

  static String leases(Host host) {
    return LEASE_OF + path(host) + "/";
  }

  static String silent(Host host) {
    return SILENT + HexFormat.of().toHexDigits(host.getSilentSinceMillis()) + "/" + path(host);
  }

  /**
   * Returns the key whose revision is that of the last change of a namespace or a service. It must
   * outlive the service, so that an index never decreases; the hash limits the number of such keys.
   * Services with equal hashes only share an index.
   */
  static String changed(String subject) {
    return CHANGED + HexFormat.of().toHexDigits((short) subject.hashCode());
  }

  static String subject(String foldedNamespace) {
    return foldedNamespace + "/";
  }

  static String subject(ServiceKey service) {
    return subject(service.foldedNamespace()) + service.foldedName();
  }

  private static String path(Host host) {
    return host.getNamespace() + "/" + ConsulNames.folded(host.getName());
  }
}
