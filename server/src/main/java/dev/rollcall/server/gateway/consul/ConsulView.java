package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.config.HostPort;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.hosts.SilentHosts;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSummary;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.Host;
import dev.rollcall.wire.consul.ConsulInstance;
import dev.rollcall.wire.consul.ConsulNames;
import dev.rollcall.wire.consul.ConsulObjects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and entries of a namespace that a caller may read, for one request. Each part is read
 * once, so a stream has the same elements when it is requested again. Used by one thread at a time.
 */
final class ConsulView {
  /** The service whose instances are the nodes of the registry. */
  static final String REGISTRY = "consul";

  private static final int PAGE_SERVICES = 1_000;

  private final ReadView view;
  private final String namespace;
  private final Cluster cluster;
  private final Catalog catalog;
  private @Nullable List<ServiceState> services;

  /**
   * The facts about the cluster that responses depend on.
   *
   * @param servers the hosts of the registry's nodes, each with the port of its peers
   * @param httpPort the HTTP port of this node, which stands for that of all
   * @param showsSilent whether silent hosts and their instances are shown
   */
  record Cluster(List<HostPort> servers, int httpPort, boolean showsSilent) {
    static Cluster of(NodeParts parts) {
      StoreStatus status = parts.handler().view(Caller.NODE).status();
      return new Cluster(
          parts.members().get().addresses().stream().map(HostPort::parse).toList(),
          parts.config().http().port(),
          !SilentHosts.retention(parts.config().silentHostRetention(), status).isZero());
    }
  }

  ConsulView(ReadView view, String namespace, Cluster cluster) {
    this.view = view;
    this.namespace = namespace;
    this.cluster = cluster;
    catalog = view.catalog();
  }

  /**
   * Returns the index of a service, or of a whole namespace: the revision of the last change plus
   * one, since clients treat 0 as no index. An index must never decrease. So if the change log has
   * no change of the service, the start of the change log counts as its last change. A change
   * counts only when all its parts are published.
   */
  static long index(ReadView view, String namespace, Optional<ServiceKey> service) {
    StoreStatus status = view.status();
    long compacted = status.compactRevision() - 1;
    long ofInstances =
        service
            .map(key -> view.service(key).revision())
            .map(revision -> revision > 0 ? revision : compacted)
            .orElseGet(() -> Math.max(compacted, view.servicesRevision()));
    Catalog catalog = view.catalog();
    long ofHosts = service.map(catalog::changedAt).orElseGet(() -> catalog.changedAt(namespace));
    return 1 + Math.min(status.revision(), Math.max(ofInstances, ofHosts));
  }

  /** Returns the entries of a service. */
  Supplier<Stream<ConsulEntry>> entries(ServiceKey key) {
    ServiceState state = ServiceState.read(view, key, cluster.showsSilent());
    return key.foldedName().equals(REGISTRY)
        ? () -> Stream.concat(servers(), state.entries())
        : state::entries;
  }

  /** Returns the entries of all services. */
  Stream<ConsulEntry> entries() {
    return Stream.concat(servers(), services().stream().flatMap(ServiceState::entries));
  }

  /** Returns the services that have entries, in order of name. */
  List<ServiceState> services() {
    if (services == null) {
      var keys = new TreeSet<ServiceKey>();
      Stream.iterate(
              page(Optional.empty()),
              page -> !page.isEmpty(),
              page -> page(Optional.of(page.getLast().service().foldedName())))
          .flatMap(List::stream)
          .filter(summary -> summary.instances() > 0)
          .forEach(summary -> keys.add(summary.service()));
      if (cluster.showsSilent()) {
        view.catalog().servicesWithLost(namespace).filter(view::shows).forEach(keys::add);
      }
      services =
          keys.stream().map(key -> ServiceState.read(view, key, cluster.showsSilent())).toList();
    }
    return services;
  }

  /** Returns the recorded hosts, in order of name. */
  Stream<ConsulNode> hosts() {
    return catalog.hosts(namespace, "").map(ConsulNode::new).filter(this::isShown);
  }

  /** Returns the recorded hosts, then the addresses of other instances. */
  Stream<ConsulNode> nodes() {
    var seen = new HashSet<String>();
    Stream<ConsulNode> addresses =
        services().stream()
            .flatMap(state ->
                state.snapshot().instances().stream()
                    .filter(it -> state.catalog().hostOf(it).isEmpty()))
            .map(it -> ConsulNode.of(it.instance()));
    return Stream.concat(
        hosts(),
        Stream.concat(addresses, servers().map(ConsulEntry::node))
            .filter(node -> !node.isRecorded() && seen.add(node.name()))
            .filter(node -> catalog.host(namespace, node.name()).isEmpty()));
  }

  /** Returns the location of a recorded host. */
  Locality locality(String name) {
    return catalog
        .host(namespace, name)
        .map(host -> ConsulInstance.locality(host, ConsulService.getDefaultInstance()))
        .map(place -> new Locality(place.getRegion(), place.getZone(), ""))
        .orElse(Locality.UNKNOWN);
  }

  /** A node with its entries. */
  record NodeEntries(ConsulNode node, List<ConsulEntry> entries) {}

  /** Returns all nodes with their entries. Only the entries of one node are in memory at a time. */
  Stream<NodeEntries> nodesWithEntries() {
    var byNode = new HashMap<String, List<Supplier<ConsulEntry>>>();
    entries()
        .forEach(entry ->
            byNode
                .computeIfAbsent(entry.node().name(), name -> new ArrayList<>(1))
                .add(entry.deferred(catalog)));
    return nodes()
        .map(node ->
            new NodeEntries(
                node,
                byNode.getOrDefault(node.name(), List.of()).stream().map(Supplier::get).toList()));
  }

  /** Returns the name of the node at an address of the registry. */
  String serverName(String address) {
    return catalog.hostAt(namespace, address).map(Host::getName).orElse(address);
  }

  /** Returns the node of a name. */
  Optional<NodeEntries> node(String name) {
    Optional<ConsulNode> recorded =
        catalog.host(namespace, name).map(ConsulNode::new).filter(this::isShown);
    ConsulNode node = recorded.orElseGet(() -> ConsulNode.at(name));
    var entries = new ArrayList<ConsulEntry>();
    List<Long> leaseIds = recorded.map(it -> catalog.leaseIds(it.host())).orElse(List.of());
    services().stream().flatMap(state -> state.entriesOn(node, leaseIds)).forEach(entries::add);
    if (recorded.isPresent() && cluster.showsSilent()) {
      catalog
          .lost(node.host())
          .filter(lost -> view.shows(lost.instance().key().service()))
          .filter(lost -> view.instance(lost.instance().key()).isEmpty())
          .forEach(lost -> entries.add(ConsulEntry.ofLost(catalog, node.host(), lost)));
    }
    if (cluster.servers().stream().anyMatch(server -> node.isAt(server.host()))) {
      servers().filter(it -> it.node().name().equals(node.name())).forEach(entries::add);
    }
    return recorded
        .or(() -> entries.stream().findFirst().map(ConsulEntry::node))
        .map(found -> new NodeEntries(found, entries));
  }

  /**
   * Returns the nodes of the registry as entries of {@link #REGISTRY}. A node is on the host that
   * has its address.
   */
  Stream<ConsulEntry> servers() {
    var service =
        ConsulService.newBuilder()
            .setId(REGISTRY)
            .setName(REGISTRY)
            .setPort(cluster.httpPort())
            .setPassingWeight(1)
            .setWarningWeight(1)
            .setCreateRevision(1)
            .setModRevision(1)
            .build();
    return cluster.servers().stream()
        .map(HostPort::host)
        .distinct()
        .map(address ->
            catalog
                .hostAt(namespace, address)
                .map(ConsulNode::new)
                .orElseGet(() -> ConsulNode.at(address)))
        .map(node -> new ConsulEntry(node, service, Optional.empty(), false));
  }

  /** Returns the hosts with agents and the nodes of the registry, as members. */
  Stream<Map<String, Object>> members(boolean isWan) {
    List<ConsulNode> servers = servers().map(ConsulEntry::node).toList();
    Stream<Map<String, Object>> ofServers = servers.stream().map(node -> member(node, isWan, true));
    return isWan
        ? ofServers
        : Stream.concat(
            ofServers,
            hosts()
                .filter(node -> !node.host().getExternal() && !servers.contains(node))
                .map(node -> member(node, false, false)));
  }

  private Map<String, Object> member(ConsulNode node, boolean isWan, boolean isServer) {
    int port =
        cluster.servers().stream()
            .filter(server -> isServer && node.isAt(server.host()))
            .map(HostPort::port)
            .findFirst()
            .orElse(0);
    int status =
        node.isSilent()
            ? ConsulObjects.FAILED
            : node.host().getLeaving() ? ConsulObjects.LEAVING : ConsulObjects.ALIVE;
    String name = isWan ? node.name() + "." + ConsulNames.DATACENTER : node.name();
    var json = ConsulObjects.member(name, node.host().getAddress(), port, isServer, status);
    if (isWan && json.get("Tags") instanceof Map<?, ?> tags) {
      tags.remove("wan_join_port");
    }
    return json;
  }

  private boolean isShown(ConsulNode node) {
    return cluster.showsSilent() || !node.isSilent();
  }

  private List<ServiceSummary> page(Optional<String> after) {
    return view.services(namespace, "", after, PAGE_SERVICES);
  }
}
