package dev.rollcall.server.gateway.xds;

import com.google.protobuf.Any;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.UInt32Value;
import io.envoyproxy.envoy.config.cluster.v3.CircuitBreakers;
import io.envoyproxy.envoy.config.cluster.v3.Cluster;
import io.envoyproxy.envoy.config.cluster.v3.Cluster.LbPolicy;
import io.envoyproxy.envoy.config.cluster.v3.LoadBalancingPolicy;
import io.envoyproxy.envoy.config.cluster.v3.OutlierDetection;
import io.envoyproxy.envoy.config.core.v3.AggregatedConfigSource;
import io.envoyproxy.envoy.config.core.v3.ApiVersion;
import io.envoyproxy.envoy.config.core.v3.ConfigSource;
import io.envoyproxy.envoy.config.core.v3.Http2ProtocolOptions;
import io.envoyproxy.envoy.config.core.v3.TypedExtensionConfig;
import io.envoyproxy.envoy.extensions.load_balancing_policies.least_request.v3.LeastRequest;
import io.envoyproxy.envoy.extensions.load_balancing_policies.round_robin.v3.RoundRobin;
import io.envoyproxy.envoy.extensions.load_balancing_policies.wrr_locality.v3.WrrLocality;
import io.envoyproxy.envoy.extensions.upstreams.http.v3.HttpProtocolOptions;

/** Creates clusters: how a client connects to the instances of a service and chooses among them. */
final class Clusters {
  private static final Duration CONNECT_MAX = seconds(5);

  /** The default is 1,024. Older versions of gRPC in Java read a larger number as negative. */
  private static final UInt32Value UNLIMITED = UInt32Value.of(Integer.MAX_VALUE);

  private static final CircuitBreakers NO_LIMITS =
      CircuitBreakers.newBuilder()
          .addThresholds(
              CircuitBreakers.Thresholds.newBuilder()
                  .setMaxConnections(UNLIMITED)
                  .setMaxPendingRequests(UNLIMITED)
                  .setMaxRequests(UNLIMITED)
                  .setMaxRetries(UNLIMITED))
          .build();

  /**
   * Ejects an instance after one failed connection, or after five responses with a status 5xx.
   * Envoy has one duration and one limit for both. So ejections are short, for instances that
   * restart, and leave half of the instances, for overloaded services that respond with 503.
   */
  private static final OutlierDetection EJECTION =
      OutlierDetection.newBuilder()
          .setSplitExternalLocalOriginErrors(true)
          .setConsecutiveLocalOriginFailure(UInt32Value.of(1))
          .setInterval(seconds(1))
          .setBaseEjectionTime(seconds(3))
          .setMaxEjectionTime(seconds(30))
          .setMaxEjectionPercent(UInt32Value.of(50))
          // gRPC would count every status but OK as a failure of the instance.
          .setEnforcingSuccessRate(UInt32Value.of(0))
          .build();

  private static final UInt32Value TWO_CHOICES = UInt32Value.of(2);

  /** The most instances that gRPC compares for a call. */
  private static final UInt32Value MANY_CHOICES = UInt32Value.of(10);

  private Clusters() {}

  /** Returns a cluster whose endpoints come on the same stream. */
  static Cluster of(ResourceName name, ServiceState service, ClientProfile client) {
    var cluster =
        Cluster.newBuilder()
            .setName(name.text())
            .setType(Cluster.DiscoveryType.EDS)
            .setConnectTimeout(CONNECT_MAX)
            .setCircuitBreakers(NO_LIMITS)
            .setOutlierDetection(EJECTION)
            .setEdsClusterConfig(
                Cluster.EdsClusterConfig.newBuilder()
                    .setEdsConfig(
                        ConfigSource.newBuilder()
                            .setAds(AggregatedConfigSource.getDefaultInstance())
                            .setResourceApiVersion(ApiVersion.V3)))
            .setCommonLbConfig(
                Cluster.CommonLbConfig.newBuilder()
                    .setLocalityWeightedLbConfig(
                        Cluster.CommonLbConfig.LocalityWeightedLbConfig.getDefaultInstance()));
    setHttpVersion(cluster, service.protocols().httpVersion(name.choice().endpoint()));
    if (client.isEnvoy()) {
      setEnvoyPolicy(cluster, service.policy(true));
      // Also while no instance uses TLS: the first one must not get a request in plain text.
      client.tls().socket(name.service()).ifPresent(cluster::addTransportSocketMatches);
    } else {
      setGrpcPolicy(cluster, service.policy(false));
    }
    return cluster.build();
  }

  private static void setHttpVersion(
      Cluster.Builder cluster, ServiceProtocols.HttpVersion version) {
    var options = HttpProtocolOptions.newBuilder();
    var http2 = Http2ProtocolOptions.getDefaultInstance();
    switch (version) {
      case HTTP_1 -> {
        return;
      }
      case HTTP_2 -> options.getExplicitHttpConfigBuilder().setHttp2ProtocolOptions(http2);
      case MIXED -> options.getUseDownstreamProtocolConfigBuilder().setHttp2ProtocolOptions(http2);
    }
    cluster.putTypedExtensionProtocolOptions(
        HttpProtocolOptions.getDescriptor().getFullName(), Any.pack(options.build()));
  }

  private static void setEnvoyPolicy(Cluster.Builder cluster, BalancingPolicy policy) {
    cluster.setLbPolicy(
        switch (policy) {
          case ROUND_ROBIN -> LbPolicy.ROUND_ROBIN;
          case RANDOM -> LbPolicy.RANDOM;
          case LEAST_REQUEST, FEWEST_REQUESTS -> LbPolicy.LEAST_REQUEST;
          case RING_HASH -> LbPolicy.RING_HASH;
          case MAGLEV -> LbPolicy.MAGLEV;
        });
    if (policy == BalancingPolicy.FEWEST_REQUESTS) {
      cluster.getLeastRequestLbConfigBuilder().setChoiceCount(MANY_CHOICES);
    }
  }

  /** gRPC rejects an {@code lb_policy} that it lacks, but skips such an entry of a list. */
  private static void setGrpcPolicy(Cluster.Builder cluster, BalancingPolicy policy) {
    if (policy != BalancingPolicy.ROUND_ROBIN) {
      var choices = policy == BalancingPolicy.FEWEST_REQUESTS ? MANY_CHOICES : TWO_CHOICES;
      var inLocality =
          firstSupported(
              LeastRequest.newBuilder().setChoiceCount(choices).build(),
              RoundRobin.getDefaultInstance());
      cluster.setLoadBalancingPolicy(
          firstSupported(WrrLocality.newBuilder().setEndpointPickingPolicy(inLocality).build()));
    }
  }

  private static LoadBalancingPolicy firstSupported(Message... policies) {
    var list = LoadBalancingPolicy.newBuilder();
    for (Message policy : policies) {
      list.addPoliciesBuilder()
          .setTypedExtensionConfig(
              TypedExtensionConfig.newBuilder()
                  .setName(policy.getDescriptorForType().getName())
                  .setTypedConfig(Any.pack(policy)));
    }
    return list.build();
  }

  private static Duration seconds(int seconds) {
    return Duration.newBuilder().setSeconds(seconds).build();
  }
}
