package dev.rollcall.client.grpc;

import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.balance.BalancerBuilder;
import io.grpc.CallOptions;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Lets all gRPC channels of the process resolve services by name: {@code registry:///orders}, with
 * optional parameters after {@code ?}, separated by {@code &}:
 *
 * <ul>
 *   <li>{@code ns=prod}: the namespace; by default the client's
 *   <li>{@code endpoint=grpc}: the name of the endpoint; by default the first endpoint with the
 *       protocol {@code grpc}
 *   <li>{@code policy=peak_ewma}: the policy; by default that of the service's spec
 *   <li>{@code subset=20}: the number of instances to connect to; by default all
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class RegistryChannels implements AutoCloseable {
  /** The open resolver providers, of which gRPC uses the last one. Guarded by itself. */
  private static final List<ServiceNames> OPEN = new ArrayList<>();

  /**
   * The call option for the key of a call, from {@link dev.rollcall.client.balance.Balancer#key}.
   */
  public static final CallOptions.Key<Long> KEY = CallOptions.Key.create("rollcall-key");

  private final ServiceNames provider;

  private RegistryChannels(ServiceNames provider) {
    this.provider = provider;
  }

  /**
   * Registers a name resolver that uses this client. The client must stay open as long as channels
   * use the resolver. Needs no service files on the class path, so it also works in a fat JAR. New
   * channels use the client that was registered last and is not closed.
   */
  public static RegistryChannels register(RegistryClient client) {
    return register(client, settings -> settings);
  }

  /**
   * Registers a name resolver that uses this client.
   *
   * @param settings changes the settings of each channel's balancer, such as the zone of the
   *     process
   */
  public static RegistryChannels register(
      RegistryClient client, UnaryOperator<BalancerBuilder> settings) {
    return register(client, settings, InetAddress::getAllByName);
  }

  static RegistryChannels register(
      RegistryClient client,
      UnaryOperator<BalancerBuilder> settings,
      HostAddresses.DnsLookup hosts) {
    var provider = new ServiceNames(client, settings, hosts);
    synchronized (OPEN) {
      OPEN.add(provider);
      preferLatest();
      NameResolverRegistry.getDefaultRegistry().register(provider);
    }
    LoadBalancerRegistry.getDefaultRegistry().register(InstancePolicy.PROVIDER);
    return new RegistryChannels(provider);
  }

  /**
   * Gives the latest provider the highest priority. gRPC compares priorities whenever a provider is
   * added or removed.
   */
  private static void preferLatest() {
    for (int i = 0; i < OPEN.size(); i++) {
      OPEN.get(i).prefer(i == OPEN.size() - 1);
    }
  }

  /** Closes the resolver. Open channels keep their last instances. */
  @Override
  public void close() {
    synchronized (OPEN) {
      if (OPEN.remove(provider)) {
        preferLatest();
        NameResolverRegistry.getDefaultRegistry().deregister(provider);
      }
    }
    provider.close();
  }
}
