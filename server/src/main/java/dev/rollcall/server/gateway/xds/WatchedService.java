package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.rollcall.server.gateway.xds.ResourceName.Choice;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import io.envoyproxy.envoy.config.endpoint.v3.ClusterLoadAssignment;
import io.envoyproxy.envoy.config.route.v3.RouteConfiguration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A service that clients subscribe to. Each change is evaluated once, and each resource is created
 * once for all clients with the same profile. Used only by the xds thread.
 */
final class WatchedService {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedService.class);

  /** Changes within this time of each other are sent together. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** One service may use at most a tenth of the thread. */
  private static final int PAUSE_FACTOR = 9;

  /** Up to this number, cached resources are kept even if no client needs them any more. */
  private static final int RESOURCES_MIN = 64;

  private final XdsPump pump;
  private final ServiceKey key;
  private final Set<Subscription> subscriptions = new LinkedHashSet<>();
  private final Map<ResourceKey, Resource> resources = new HashMap<>();
  private final Map<EndpointsKey, Content> endpoints = new HashMap<>();
  private ServiceState state;
  private Version version;
  private long nextNanos;
  private boolean hasWarnedOfTls;
  private CompletableFuture<Void> changed = new CompletableFuture<>();

  /** The key of a resource that several clients may share. */
  private record ResourceKey(ResourceType type, String name, ClientProfile client) {}

  /** The key of endpoints that resources with several names may share. */
  private record EndpointsKey(Choice choice, ClientProfile client) {}

  WatchedService(XdsPump pump, ServiceKey key) {
    this.pump = pump;
    this.key = key;
    version = pump.version();
    state = new ServiceState(pump.snapshot(key));
    version = version.atLeast(state.revision());
    nextNanos = pump.now();
    listen();
    warnOfHosts();
  }

  private void warnOfHosts() {
    for (RegisteredInstance each : state.callable()) {
      Instance instance = each.instance();
      if (IpAddresses.of(instance, instance.mainEndpoint()).isEmpty()) {
        pump.warn(
            ("xDS clients do not get the instances of %s with hosts such as %s:"
                    + " register IP addresses without a zone")
                .formatted(key, instance.mainEndpoint().host()));
        return;
      }
    }
  }

  private void warnOfTls(ClientProfile client) {
    if (client.isEnvoy()
        && !client.tls().hasCa()
        && state.protocols().usesTls()
        && !hasWarnedOfTls) {
      hasWarnedOfTls = true;
      pump.warn(
          ("an Envoy does not start TLS to the endpoints of %s that need it:"
                  + " unless its callers do, name their CA in its node.metadata.rollcall.ca_file")
              .formatted(key));
    }
  }

  /** Adds a subscription. Its client gets each change. */
  void add(Subscription subscription) {
    subscriptions.add(subscription);
    subscription.update(resource(subscription));
  }

  void remove(Subscription subscription) {
    subscriptions.remove(subscription);
    if (subscriptions.isEmpty()) {
      pump.remove(key);
      changed.complete(null); // ends the wait
    } else if (resources.size() > 2 * subscriptions.size() + RESOURCES_MIN) {
      resources.clear(); // most of them have no subscribers any more
    }
  }

  /** Refreshes the service, unless its state is already at least as new as this revision. */
  void refreshTo(long revision) {
    if (version.revision() < revision) {
      refresh();
    }
  }

  private void listen() {
    var next = pump.changed(Optional.of(key), state.revision());
    changed = next;
    var unused =
        next.whenComplete((nothing, thrown) ->
            pump.run(() -> {
              if (!subscriptions.isEmpty()) {
                pump.runAt(nextNanos, () -> hasChanged(next));
              }
            }));
  }

  /** Refreshes the service, unless that has happened since the change. */
  @SuppressWarnings("ReferenceEquality") // each wait is a different object
  private void hasChanged(CompletableFuture<Void> change) {
    if (change == changed && !subscriptions.isEmpty()) {
      refresh();
    }
  }

  private void refresh() {
    long begin = pump.now();
    version = pump.version();
    state = state.next(pump.snapshot(key));
    version = version.atLeast(state.revision());
    resources.clear();
    endpoints.clear();
    for (Subscription each : List.copyOf(subscriptions)) {
      each.update(resource(each));
    }
    long end = pump.now();
    nextNanos = end + Math.max(PAUSE_NANOS, PAUSE_FACTOR * (end - begin));
    changed.complete(null);
    listen();
  }

  private Resource resource(Subscription subscription) {
    ResourceType type = subscription.list.type;
    ResourceName name = subscription.name.orElseThrow();
    ClientProfile client = subscription.list.stream.profile().relevantTo(type, state);
    return resources.computeIfAbsent(
        new ResourceKey(type, name.text(), client),
        resourceKey -> {
          try {
            return create(type, name, client);
          } catch (RuntimeException e) {
            LOG.error("internal error in service {}; its clients get no updates", key, e);
            return subscription.current();
          }
        });
  }

  private Resource create(ResourceType type, ResourceName name, ClientProfile client) {
    return switch (type) {
      case CLUSTER -> {
        warnOfTls(client);
        yield encode(type, name, Clusters.of(name, state, client));
      }
      case ENDPOINTS -> endpoints(name, client);
      case LISTENER -> encode(type, name, Routing.listener(name, state));
      case ROUTES -> {
        RouteConfiguration routes = Routing.routes(name, state);
        yield encode(type, name, routes).leadingTo(Routing.clusters(routes));
      }
    };
  }

  private Resource encode(ResourceType type, ResourceName name, Message message) {
    return Resource.of(type, name, version, ByteString.EMPTY, Content.of(message));
  }

  private Resource endpoints(ResourceName name, ClientProfile client) {
    Content content =
        endpoints.computeIfAbsent(
            new EndpointsKey(state.withoutUnknownNames(name.choice()), client),
            shared -> Content.of(Assignments.of(shared.choice(), state, client)));
    var beginning = ClusterLoadAssignment.newBuilder().setClusterName(name.text()).build();
    return Resource.of(ResourceType.ENDPOINTS, name, version, beginning.toByteString(), content);
  }
}
