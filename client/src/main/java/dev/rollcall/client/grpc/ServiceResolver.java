package dev.rollcall.client.grpc;

import dev.rollcall.client.Endpoint;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.balance.Balancer;
import dev.rollcall.client.balance.Subset;
import dev.rollcall.client.cache.CacheState;
import dev.rollcall.client.cache.CacheView;
import dev.rollcall.client.cache.ServiceCache;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a service to its instances, and updates the channel when they change. While the registry
 * is unreachable, the channel keeps the last known instances. All methods but {@link
 * #getServiceAuthority} run in the channel's synchronization context.
 */
final class ServiceResolver extends NameResolver {
  /** The id of the instance to which a group of addresses belongs. */
  static final Attributes.Key<String> INSTANCE = Attributes.Key.create("rollcall-instance");

  /** The factory for the channel's balancer. */
  static final Attributes.Key<BalancerFactory> BALANCER =
      Attributes.Key.create("rollcall-balancer");

  /** The reason why there is no instance, in one line. */
  static final Attributes.Key<String> EMPTY_REASON = Attributes.Key.create("rollcall-emptyReason");

  /** If the registry does not respond within this time, calls without wait-for-ready fail. */
  private static final long REGISTRY_TIMEOUT_SECONDS = 3;

  private static final long LOOKUP_RETRY_SECONDS = 5;

  private final ServiceName name;
  private final ServiceNames provider;
  private final SynchronizationContext syncContext;
  private final Args args;
  private final Executor lookupExecutor;
  private final HostAddresses addresses;

  /** Hosts that could not be resolved. They are tried again after a pause. */
  private final Set<String> notFound = new TreeSet<>();

  private final long seed = ThreadLocalRandom.current().nextLong();
  private @Nullable Listener2 listener;
  private @Nullable ServiceCache cache;
  private @Nullable BalancerFactory balancer;
  private boolean hasReported;
  private boolean isLookingUp;

  ServiceResolver(ServiceName name, ServiceNames provider, Args args) {
    this.name = name;
    this.provider = provider;
    this.args = args;
    syncContext = args.getSynchronizationContext();
    addresses = new HostAddresses(provider.hosts());
    lookupExecutor =
        Optional.ofNullable(args.getOffloadExecutor()).orElseGet(ForkJoinPool::commonPool);
  }

  /** The name that the certificates of the instances must contain. */
  @Override
  public String getServiceAuthority() {
    return name.service();
  }

  @Override
  public void start(Listener2 newListener) {
    listener = newListener;
    try {
      ServiceCache opened = provider.open(name);
      cache = opened;
      balancer = ids -> balancer(opened, ids);
      opened.addListener(change -> syncContext.execute(this::updateChannel));
      opened.onStateChange(state -> syncContext.execute(this::updateChannel));
    } catch (RuntimeException e) {
      // After an exception here, gRPC would shut down the channel.
      newListener.onError(unavailable(String.valueOf(e.getMessage())));
      return;
    }
    syncContext.execute(this::updateChannel);
    runLater(this::reportMissingResponse, REGISTRY_TIMEOUT_SECONDS);
  }

  private Balancer balancer(ServiceCache instances, Supplier<Map<String, Boolean>> ids) {
    var settings = Balancer.over(instances).among(ids).endpoint(name::isSuitable);
    var builder = provider.settings().apply(settings);
    name.policy().ifPresent(builder::policy);
    return builder.build();
  }

  /**
   * Resolves host names again after a connection has failed. The list of instances needs no
   * refresh.
   */
  @Override
  public void refresh() {
    if (cache != null) {
      resolveHosts(addresses.resolved());
      reportMissingResponse();
    }
  }

  @Override
  public void shutdown() {
    if (cache != null) {
      cache.close();
      cache = null;
    }
  }

  private void reportMissingResponse() {
    updateChannel(); // the callback thread may be blocked by a listener of the application
    if (cache != null && listener != null && !hasReported) {
      CacheState state = cache.state();
      String cause = state instanceof CacheState.Empty empty ? ": " + empty.cause() : "";
      listener.onError(unavailable("the registry has not answered yet" + cause));
    }
  }

  private void updateChannel() {
    if (cache == null || listener == null) {
      return;
    }
    CacheView view = cache.view();
    if (view.state() instanceof CacheState.Refused refused) {
      listener.onError(unavailable(String.valueOf(refused.cause().getMessage())));
      return;
    }
    if (view.state() instanceof CacheState.Empty) {
      return;
    }
    List<ServiceInstance> selected = selected(view.instances());
    var groups = groups(selected);
    String emptyReason =
        name.emptyReason(view.instances().stream().anyMatch(ServiceResolver::isCallable));
    if (!groups.isEmpty()) {
      hasReported = true;
      listener.onResult(result(groups, emptyReason));
    } else if (!selected.isEmpty()) {
      if (!isLookingUp) {
        hasReported = true;
        listener.onError(unavailable("cannot resolve the hosts " + notFound));
      }
    } else if (view.state().isLive()) {
      // An empty list is trusted only while the cache is up to date.
      hasReported = true;
      listener.onResult(result(groups, emptyReason));
    }
  }

  private static boolean isCallable(ServiceInstance instance) {
    return instance.effectiveStatus() == InstanceStatus.UP && instance.weight() > 0;
  }

  /** The instances to connect to. */
  private List<ServiceInstance> selected(List<ServiceInstance> instances) {
    List<ServiceInstance> callable =
        instances.stream()
            .filter(ServiceResolver::isCallable)
            .filter(it -> it.endpoints().stream().anyMatch(name::isSuitable))
            .toList();
    return name.subset().isEmpty() ? callable : Subset.of(callable, name.subset().getAsInt(), seed);
  }

  private List<EquivalentAddressGroup> groups(List<ServiceInstance> instances) {
    var groups = new ArrayList<EquivalentAddressGroup>();
    var unknown = new HashSet<String>();
    var hosts = new HashSet<String>();
    for (ServiceInstance instance : instances) {
      Endpoint endpoint =
          instance.endpoints().stream().filter(name::isSuitable).findFirst().orElseThrow();
      hosts.add(endpoint.host());
      List<SocketAddress> hostAddresses = addresses.of(endpoint);
      if (!hostAddresses.isEmpty()) {
        var id = Attributes.newBuilder().set(INSTANCE, instance.id()).build();
        groups.add(new EquivalentAddressGroup(hostAddresses, id));
      } else if (!notFound.contains(endpoint.host())) {
        unknown.add(endpoint.host());
      }
    }
    addresses.retainOnly(hosts);
    resolveHosts(unknown);
    return groups;
  }

  /** Resolves hosts unless a lookup is running, and retries those that fail after a pause. */
  private void resolveHosts(Set<String> hosts) {
    if (hosts.isEmpty() || isLookingUp) {
      return;
    }
    isLookingUp = true;
    lookupExecutor.execute(() -> {
      Set<String> missing = addresses.resolve(hosts);
      syncContext.execute(() -> {
        isLookingUp = false;
        notFound.addAll(missing);
        if (!missing.isEmpty()) {
          runLater(this::retryNotFound, LOOKUP_RETRY_SECONDS);
        }
        updateChannel();
      });
    });
  }

  private void retryNotFound() {
    notFound.clear();
    updateChannel();
  }

  private void runLater(Runnable task, long seconds) {
    var unused =
        syncContext.schedule(task, seconds, TimeUnit.SECONDS, args.getScheduledExecutorService());
  }

  // setAddresses is deprecated, but many applications use a gRPC version that lacks its
  // replacement.
  @SuppressWarnings("deprecation")
  private ResolutionResult result(List<EquivalentAddressGroup> groups, String emptyReason) {
    var rollcallPolicy = Map.of(InstancePolicy.NAME, Map.of());
    var fallbackPolicy = Map.of("round_robin", Map.of());
    return ResolutionResult.newBuilder()
        .setAddresses(groups)
        .setAttributes(
            Attributes.newBuilder().set(BALANCER, balancer).set(EMPTY_REASON, emptyReason).build())
        .setServiceConfig(
            args.getServiceConfigParser()
                .parseServiceConfig(
                    Map.of("loadBalancingConfig", List.of(rollcallPolicy, fallbackPolicy))))
        .build();
  }

  private Status unavailable(String cause) {
    return Status.UNAVAILABLE.withDescription("service '%s': %s".formatted(name.service(), cause));
  }
}
