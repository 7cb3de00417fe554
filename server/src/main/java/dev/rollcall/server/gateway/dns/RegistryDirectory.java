package dev.rollcall.server.gateway.dns;

import dev.rollcall.dns.Addresses;
import dev.rollcall.dns.Directory;
import dev.rollcall.dns.NameServer;
import dev.rollcall.dns.QueryHandler;
import dev.rollcall.server.api.BindFailure;
import dev.rollcall.server.config.HostPort;
import dev.rollcall.server.config.Setting;
import dev.rollcall.server.discovery.PreparedQuery;
import dev.rollcall.server.gateway.spi.Endpoints;
import dev.rollcall.server.gateway.spi.Members;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.instance.Status;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.wire.consul.ConsulNames;
import java.net.BindException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The data of the node's DNS server: the services and hosts in this node's state, as far as the
 * configured role may read them. Needs no quorum.
 */
public final class RegistryDirectory implements Directory {
  private static final Need READ_HOSTS = Need.someOf(Right.READ, ServiceKey.DEFAULT_NAMESPACE);

  private final RequestHandler handler;
  private final Caller caller;
  private final Supplier<Members> members;
  private final int httpPort;
  private final Hosts hosts;

  /** An instance with its records in the catalog. */
  private record Described(
      RegisteredInstance registered,
      Optional<dev.rollcall.v1.Host> host,
      Optional<ConsulService> service) {
    static Described of(RegisteredInstance registered, Catalog catalog) {
      var host = catalog.hostOf(registered);
      return new Described(
          registered, host, host.flatMap(it -> catalog.service(it, registered.instance().key())));
    }

    boolean matches(PreparedQuery query) {
      var instance = registered.instance();
      boolean warns =
          Stream.concat(
                  host.stream().flatMap(it -> it.getChecksList().stream()),
                  service.stream().flatMap(it -> it.getChecksList().stream()))
              .filter(check -> !query.selection().ignoredChecks().contains(check.getId()))
              .anyMatch(check -> check.getStatus() == CheckStatus.CHECK_STATUS_WARNING);
      return !(warns && query.onlyPassing())
          && query.matchesTags(
              service.<List<String>>map(ConsulService::getTagsList).orElse(instance.tags()))
          && query.matchesMeta(
              host.map(it -> it.getMetadataMap()).orElse(Map.of()),
              service.map(ConsulService::getMetadataMap).orElse(instance.metadata()));
    }

    Instance instance() {
      boolean hasAddressOfHost = service.filter(it -> it.getAddress().isEmpty()).isPresent();
      return dnsInstance(registered).withNode(hasAddressOfHost ? host.orElseThrow().getName() : "");
    }
  }

  private RegistryDirectory(NodeParts parts) {
    handler = parts.handler();
    caller = new Caller("dns", parts.config().dns().role(), "");
    members = parts.members();
    httpPort = parts.config().http().port();
    hosts = new Hosts(() -> parts.handler().view(caller), parts.clock());
  }

  /**
   * Starts the DNS server of a node, if the settings have an address for it.
   *
   * @throws dev.rollcall.server.config.StartFailure when the address cannot be bound
   */
  public static Endpoints open(NodeParts parts) {
    return parts
        .config()
        .dns()
        .bind()
        .map(bind -> start(bind, parts))
        .map(Endpoints.NONE::withCloseable)
        .orElse(Endpoints.NONE);
  }

  private static NameServer start(HostPort bind, NodeParts parts) {
    var queryHandler =
        new QueryHandler(
            new RegistryDirectory(parts),
            parts.config().dns().udpBytesMax(),
            () -> TimeUnit.MILLISECONDS.toSeconds(parts.clock().wallMillis()),
            () -> ThreadLocalRandom.current().nextDouble());
    try {
      return NameServer.start(queryHandler, bind.socketAddress(), Runnable::run);
    } catch (BindException e) {
      throw BindFailure.of(Setting.DNS_LISTEN, bind, e);
    }
  }

  @Override
  public Optional<List<Instance>> service(String namespace, String name, boolean needsNodes) {
    ReadView view = current();
    Optional<ServiceSnapshot> service = find(view, namespace, name);
    if (name.equalsIgnoreCase(REGISTRY_SERVICE)
        && service.filter(it -> it.instances().isEmpty()).isPresent()) {
      return Optional.of(
          members.get().addresses().stream()
              .map(address -> HostPort.parse(address).host())
              .map(host -> Instance.ofRegistry(host, httpPort).withNode(hostAt(host).orElse("")))
              .toList());
    }
    Catalog catalog = view.catalog();
    return service
        .filter(it -> it.revision() != 0)
        .map(it ->
            it.instances().stream()
                .map(
                    each -> needsNodes ? Described.of(each, catalog).instance() : dnsInstance(each))
                .toList());
  }

  /** Returns a service; empty if the name is invalid, or the role may not read it. */
  private static Optional<ServiceSnapshot> find(ReadView view, String namespace, String name) {
    try {
      var key = new ServiceKey(namespace, ConsulNames.service(name));
      ServiceSnapshot service = view.service(key);
      view.countLookup(key);
      return Optional.of(service);
    } catch (InvalidRequest | Refused e) {
      return Optional.empty();
    }
  }

  /** Needs only the right to read the service, like the execution of a query over HTTP. */
  @Override
  public Optional<QueryResult> query(String name) {
    ReadView view = current();
    return PreparedQuery.find(view, name)
        .flatMap(query ->
            find(view, "", query.service())
                .map(service -> execute(query, service, view.catalog())));
  }

  private static QueryResult execute(
      PreparedQuery query, ServiceSnapshot service, Catalog catalog) {
    return new QueryResult(
        service.instances().stream()
            .map(registered -> Described.of(registered, catalog))
            .filter(it -> it.matches(query))
            .map(Described::instance)
            .toList(),
        query.ttlSeconds());
  }

  @Override
  public Optional<Host> host(String name) {
    return current()
        .catalog()
        .host(ServiceKey.DEFAULT_NAMESPACE, name)
        .filter(host -> handler.permits(caller, READ_HOSTS))
        .map(host -> new Host(host.getName(), host.getAddress(), host.getMetadataMap()))
        .or(() -> Optional.of(self()).filter(self -> self.name().equalsIgnoreCase(name)));
  }

  /** Returns the host at this node's address. Without an agent there, the address is its name. */
  @Override
  public Host self() {
    String address = HostPort.parse(members.get().address()).host();
    return new Host(hostAt(address).orElse(address), address, Map.of());
  }

  private Optional<String> hostAt(String address) {
    return Addresses.parse(address).flatMap(parsed -> hosts.names(parsed).host());
  }

  /**
   * Returns a new view, since the rights of the role may change. Throws while the node is catching
   * up, so that the resolver queries another node.
   */
  private ReadView current() {
    ReadView now = handler.view(caller);
    try {
      now.requireCurrent();
    } catch (Refused e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
    return now;
  }

  @Override
  public Names namesAt(InetAddress address) {
    current();
    return hosts.names(address);
  }

  @Override
  public Client client(InetAddress address) {
    return new Client(address.getHostAddress(), hosts.zone(address));
  }

  private static Instance dnsInstance(RegisteredInstance registered) {
    var instance = registered.instance();
    Endpoint main = instance.mainEndpoint();
    return new Instance(
        main.host(),
        main.port(),
        instance.weight(),
        instance.locality().zone(),
        instance.tags(),
        registered.effectiveStatus() == Status.UP);
  }
}
