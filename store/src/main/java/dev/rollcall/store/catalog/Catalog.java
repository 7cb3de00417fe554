package dev.rollcall.store.catalog;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.Instance;
import dev.rollcall.wire.ConsulMetadata;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The catalog at one revision. Immutable and thread-safe. Checks no rights. */
public final class Catalog {
  /** The namespace of the catalog's keys. It is not a valid name, so requests cannot use it. */
  public static final String NAMESPACE = "~catalog";

  private static final int PAGE_KEYS = 256;

  private final KeyView keys;

  /** Creates the catalog in these keys. */
  public Catalog(KeyView keys) {
    this.keys = keys;
  }

  /** An instance that a host had when it became silent. */
  public record Lost(Host host, RegisteredInstance instance) {}

  /** Returns whether a change is one of the catalog. */
  public static boolean contains(Change change) {
    return change instanceof Change.OfKey key && key.namespace().equals(NAMESPACE);
  }

  /** Returns the service whose {@link #changedAt(ServiceKey)} a change advances. */
  public static Optional<ServiceKey> changedService(Change change) {
    if (contains(change)
        && change instanceof Change.KeyPut put
        && put.key().startsWith(CatalogKeys.CHANGED)) {
      String[] names = put.entry().value().toStringUtf8().split("/", 2);
      return names[1].isEmpty()
          ? Optional.empty()
          : Optional.of(new ServiceKey(names[0], names[1]));
    }
    return Optional.empty();
  }

  /** Returns the key of the instance that a description on a host belongs to. */
  public static InstanceKey instanceKey(Host host, ConsulService service) {
    return new InstanceKey(
        new ServiceKey(host.getNamespace(), ConsulNames.service(service.getName())),
        ConsulNames.instanceId(host.getName(), service.getId()));
  }

  /** The revision of the registry; later changes are not included. */
  public long revision() {
    return keys.revision();
  }

  /** Returns a revision at or after the last change in a namespace; 0 if there was none. */
  public long changedAt(String foldedNamespace) {
    return changed(CatalogKeys.subject(foldedNamespace));
  }

  /**
   * Returns a revision at or after the last change of a service's descriptions, lost instances and
   * hosts; 0 if there was none.
   */
  public long changedAt(ServiceKey service) {
    return changed(CatalogKeys.subject(service));
  }

  /** Returns the host of a name. */
  public Optional<Host> host(String foldedNamespace, String name) {
    return hostOfKey(CatalogKeys.hosts(foldedNamespace) + ConsulNames.folded(name));
  }

  /**
   * Returns hosts in order of their folded names.
   *
   * @param after only hosts after this name; empty for all
   */
  public Stream<Host> hosts(String foldedNamespace, String after) {
    String prefix = CatalogKeys.hosts(foldedNamespace);
    return entries(prefix, prefix + ConsulNames.folded(after)).map(it -> parse(Host.parser(), it));
  }

  /** Returns the first host with a live agent at this address. Reads all hosts. */
  public Optional<Host> hostAt(String foldedNamespace, String address) {
    return hosts(foldedNamespace, "")
        .filter(host -> !host.getExternal() && host.getSilentSinceMillis() == 0)
        .filter(host -> host.getAddress().equalsIgnoreCase(address))
        .findFirst();
  }

  /** Returns the host of an instance. */
  public Optional<Host> hostOf(RegisteredInstance instance) {
    return hostOfLease(instance.leaseId());
  }

  /** Returns the host that has a lease, or had it before it changed to other leases. */
  public Optional<Host> hostOfLease(long leaseId) {
    return entry(CatalogKeys.lease(leaseId)).flatMap(it -> hostOfKey(it.value().toStringUtf8()));
  }

  /** Returns the leases for which {@link #hostOfLease} returns this host. */
  public List<Long> leaseIds(Host host) {
    return entries(CatalogKeys.leases(host))
        .map(it -> Long.valueOf(it.value().toStringUtf8()))
        .toList();
  }

  /** Returns the size of the records that the end of a lease may replace or delete. */
  public long bytesOfLease(long leaseId) {
    return hostOfLease(leaseId).stream()
        .flatMap(host ->
            Stream.of(
                entry(CatalogKeys.host(host)).stream(),
                entries(CatalogKeys.services(host)),
                entries(CatalogKeys.lost(host))))
        .flatMapToLong(records -> records.mapToLong(KeyEntry::bytes))
        .sum();
  }

  /** Returns the silent hosts of all namespaces, in the order in which they became silent. */
  public Stream<Host> silentHosts() {
    return entries(CatalogKeys.SILENT)
        .map(entry -> hostOfKey(CatalogKeys.silentHost(entry.key())).orElseThrow());
  }

  /** Returns the number of silent hosts in all namespaces. */
  public long silentCount() {
    return entries(CatalogKeys.SILENT).count();
  }

  /** Returns the number of instances that these hosts have lost. */
  public long lostCount() {
    return entries(CatalogKeys.SILENT)
        .mapToLong(entry -> Long.parseLong(entry.value().toStringUtf8()))
        .sum();
  }

  /** Returns the description of an instance. */
  public Optional<ConsulService> service(Host host, InstanceKey key) {
    return entry(CatalogKeys.service(host, key)).map(it -> parse(ConsulService.parser(), it));
  }

  /** Returns the revision of the last change of a host or of this description on it. */
  public long describedAt(Host host, InstanceKey key) {
    return Stream.of(CatalogKeys.host(host), CatalogKeys.service(host, key))
        .mapToLong(name -> entry(name).map(KeyEntry::modRevision).orElse(0L))
        .max()
        .orElse(0);
  }

  /** Returns the descriptions on a host, including those whose instances are not registered. */
  public Stream<ConsulService> services(Host host) {
    return entries(CatalogKeys.services(host)).map(it -> parse(ConsulService.parser(), it));
  }

  /** Returns the lost instances of a host. */
  public Stream<RegisteredInstance> lost(Host host) {
    return entries(CatalogKeys.lost(host)).map(Catalog::instance);
  }

  /** Returns the lost instances of a service, in order of host. */
  public Stream<Lost> lost(ServiceKey service) {
    return entries(CatalogKeys.lostOf(service))
        .map(reference -> entry(reference.value().toStringUtf8()).orElseThrow())
        .map(it -> new Lost(hostOfKey(CatalogKeys.hostIn(it.key())).orElseThrow(), instance(it)));
  }

  /** Returns the services with lost instances, in order of their folded names. */
  public Stream<ServiceKey> servicesWithLost(String foldedNamespace) {
    return entries(CatalogKeys.lostIn(foldedNamespace))
        .map(reference -> CatalogKeys.instance(reference.value().toStringUtf8()).service())
        .distinct()
        .sorted();
  }

  /** Returns the checks of an instance's host, followed by its own. */
  public List<HealthCheck> checksOf(RegisteredInstance instance) {
    var checks = new ArrayList<HealthCheck>();
    hostOf(instance)
        .ifPresent(host -> {
          checks.addAll(host.getChecksList());
          service(host, instance.instance().key())
              .ifPresent(it -> checks.addAll(it.getChecksList()));
        });
    return checks;
  }

  /** Returns the metadata of an instance, without what an agent has added to it. */
  public Map<String, String> givenMetadata(RegisteredInstance instance) {
    Map<String, String> all = instance.instance().metadata();
    boolean hasCause =
        all.containsKey(ConsulMetadata.CAUSE)
            && (all.containsKey(ConsulMetadata.KEY)
                || hostOf(instance)
                    .filter(host -> service(host, instance.instance().key()).isEmpty())
                    .isPresent());
    return hasCause ? withoutCause(instance) : all;
  }

  /** Returns the metadata of an agent's instance without the cause of a failure. */
  public static Map<String, String> withoutCause(RegisteredInstance instance) {
    var given = new TreeMap<>(instance.instance().metadata());
    given.remove(ConsulMetadata.CAUSE);
    return given;
  }

  /** Returns a check of a host, or of a service on it. */
  public Optional<HealthCheck> check(String foldedNamespace, String hostName, String checkId) {
    return host(foldedNamespace, hostName).flatMap(host -> check(host, checkId));
  }

  private Optional<HealthCheck> check(Host host, String checkId) {
    return Stream.concat(
            host.getChecksList().stream(),
            services(host).flatMap(service -> service.getChecksList().stream()))
        .filter(check -> check.getId().equals(checkId))
        .findFirst();
  }

  /**
   * Returns the revision since which a check has existed and not been critical; 0 if it is missing
   * or critical. {@link ConsulNames#SERF_CHECK} stands for the leases of a host with an agent.
   */
  public long healthySince(String foldedNamespace, String hostName, String checkId) {
    return host(foldedNamespace, hostName)
        .flatMap(host ->
            checkId.equals(ConsulNames.SERF_CHECK) && !host.getExternal()
                ? Optional.of(host.getHealthyRevision())
                : check(host, checkId).map(HealthCheck::getHealthyRevision))
        .orElse(0L);
  }

  Optional<KeyEntry> entry(String key) {
    return keys.key(NAMESPACE, key);
  }

  Stream<KeyEntry> entries(String prefix) {
    return entries(prefix, "");
  }

  private Stream<KeyEntry> entries(String prefix, String after) {
    return Stream.iterate(
            page(prefix, after),
            page -> !page.isEmpty(),
            page -> page.size() < PAGE_KEYS ? List.of() : page(prefix, page.getLast().key()))
        .flatMap(List::stream);
  }

  private List<KeyEntry> page(String prefix, String after) {
    return keys.keys(NAMESPACE, prefix, Optional.of(after), PAGE_KEYS).entries();
  }

  private long changed(String subject) {
    return entry(CatalogKeys.changed(subject)).map(KeyEntry::modRevision).orElse(0L);
  }

  private Optional<Host> hostOfKey(String key) {
    return entry(key).map(it -> parse(Host.parser(), it));
  }

  private static RegisteredInstance instance(KeyEntry entry) {
    return InstanceCodec.registeredFromMessage(parse(Instance.parser(), entry));
  }

  static <M> M parse(Parser<M> parser, KeyEntry entry) {
    try {
      return parser.parseFrom(entry.value());
    } catch (InvalidProtocolBufferException e) {
      throw new Invariant.Violation("the catalog cannot read " + entry.key(), e);
    }
  }
}
