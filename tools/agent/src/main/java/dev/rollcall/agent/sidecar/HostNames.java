package dev.rollcall.agent.sidecar;

import dev.rollcall.agent.http.HttpError;
import dev.rollcall.agent.registry.HostServices;
import dev.rollcall.agent.registry.Offer;
import dev.rollcall.client.Endpoint;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.cache.ServiceCache;
import dev.rollcall.dns.Addresses;
import dev.rollcall.dns.Directory;
import dev.rollcall.dns.NameServer;
import dev.rollcall.dns.QueryHandler;
import dev.rollcall.wire.MainEndpoint;
import dev.rollcall.wire.consul.ConsulNames;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Serves DNS queries of programs on this host from the agent's caches. The first query for a
 * service waits until its cache is filled.
 */
public final class HostNames implements Directory {
  /** Limit on concurrent queries. Further ones are dropped, and resolvers retry them. */
  private static final int QUERIES_MAX = 1_000;

  private final Lookups lookups;
  private final dev.rollcall.agent.registry.Host host;
  private final HostServices services;
  private final NodeLookups nodes;

  /**
   * Creates the directory of a host.
   *
   * @param nodes finds what the caches do not have
   */
  public HostNames(
      Lookups lookups,
      dev.rollcall.agent.registry.Host host,
      HostServices services,
      NodeLookups nodes) {
    this.lookups = lookups;
    this.host = host;
    this.services = services;
    this.nodes = nodes;
  }

  /**
   * Starts the name server.
   *
   * @param udpBytesMax maximum size of a response over UDP
   * @throws BindException when the address cannot be bound
   */
  public NameServer start(InetSocketAddress at, int udpBytesMax) throws BindException {
    var queryHandler =
        new QueryHandler(
            this,
            udpBytesMax,
            () -> Instant.now().getEpochSecond(),
            () -> ThreadLocalRandom.current().nextDouble());
    var permits = new Semaphore(QUERIES_MAX);
    return NameServer.start(
        queryHandler,
        at,
        query -> {
          if (permits.tryAcquire()) {
            Thread.startVirtualThread(() -> {
              try {
                query.run();
              } finally {
                permits.release();
              }
            });
          }
        });
  }

  @Override
  public Optional<List<Instance>> service(String namespace, String name, boolean needsNodes) {
    if (!namespace.isEmpty() && !namespace.equalsIgnoreCase(nodes.namespace())) {
      return Optional.empty();
    }
    try {
      ServiceCache cache = lookups.service(ConsulNames.service(name)).cache();
      long revision = cache.revision();
      List<ServiceInstance> instances = cache.instances();
      boolean isRegistry = instances.isEmpty() && name.equalsIgnoreCase(REGISTRY_SERVICE);
      List<Instance> found =
          isRegistry ? nodes.registry() : instances.stream().map(HostNames::dnsInstance).toList();
      // Instances from Consul's interface have ids of the form HOST:ID.
      boolean hasNodes =
          needsNodes && (isRegistry || instances.stream().anyMatch(it -> it.id().contains(":")));
      return Optional.of(hasNodes ? nodes.withNodes(name, revision, found) : found)
          .filter(all -> !all.isEmpty());
    } catch (RegistryException.InvalidRequest e) {
      return Optional.empty(); // not a valid service name
    } catch (HttpError e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static Instance dnsInstance(ServiceInstance instance) {
    Endpoint main = main(instance);
    return new Instance(
        main.host(),
        main.port(),
        instance.weight(),
        instance.locality().zone(),
        instance.tags(),
        instance.effectiveStatus() == InstanceStatus.UP);
  }

  private static Endpoint main(ServiceInstance instance) {
    return MainEndpoint.of(instance.endpoints(), Endpoint::name);
  }

  @Override
  public Optional<QueryResult> query(String name) {
    return nodes.query(name);
  }

  @Override
  public Optional<Host> host(String name) {
    return name.equalsIgnoreCase(host.name()) ? Optional.of(self()) : nodes.host(name);
  }

  @Override
  public Host self() {
    return new Host(host.name(), host.address(), host.message().getMetadataMap());
  }

  /** Finds only this host and its services. */
  @Override
  public Names namesAt(InetAddress address) {
    var wanted = Optional.of(address);
    List<Offer> offers =
        services.statuses().stream()
            .map(status -> status.offer())
            .filter(offer -> Addresses.parse(main(offer.instance()).host()).equals(wanted))
            .toList();
    return new Names(
        Optional.of(host.name()).filter(name -> Addresses.parse(host.address()).equals(wanted)),
        names(offers, true),
        names(offers, false));
  }

  private static List<String> names(List<Offer> offers, boolean isConsul) {
    return offers.stream()
        .filter(offer -> offer.description().isPresent() == isConsul)
        .map(offer -> offer.key().service())
        .distinct()
        .sorted()
        .toList();
  }

  /** All clients are on this host. Their addresses are those of clients on other hosts, too. */
  @Override
  public Client client(InetAddress address) {
    return new Client(host.name() + "/" + address.getHostAddress(), host.zone());
  }
}
