package dev.rollcall.server.gateway.xds;

import dev.rollcall.store.instance.ServiceSpec;
import dev.rollcall.wire.BalanceLabel;
import java.util.Arrays;
import java.util.List;

/** The policies of a service's spec that xDS can express. */
enum BalancingPolicy {
  ROUND_ROBIN,
  RANDOM,
  LEAST_REQUEST,
  FEWEST_REQUESTS,
  RING_HASH,
  MAGLEV;

  /** Returns the first policy of a spec that the client supports; round robin if there is none. */
  static BalancingPolicy of(ServiceSpec spec, boolean isEnvoy) {
    List<String> names = names(spec);
    return names.stream()
        .flatMap(name -> Arrays.stream(values()).filter(each -> each.name().equals(name)))
        .filter(policy -> isEnvoy || policy.isInGrpc())
        .findFirst()
        // xDS has no policy that measures response times; this one also avoids slow instances.
        .orElse(names.contains("PEAK_EWMA") ? LEAST_REQUEST : ROUND_ROBIN);
  }

  private static List<String> names(ServiceSpec spec) {
    return BalanceLabel.policies(spec.labels())
        .orElseGet(() ->
            switch (spec.loadBalancing()) {
              case UNSPECIFIED, ROUND_ROBIN -> List.of(ROUND_ROBIN.name());
              case RANDOM -> List.of(RANDOM.name());
              case POWER_OF_TWO -> List.of(LEAST_REQUEST.name());
              case LEAST_REQUEST -> List.of(FEWEST_REQUESTS.name());
              case RING_HASH -> List.of(RING_HASH.name());
            });
  }

  /**
   * gRPC has a hash ring, too, but multiplies the weight of each endpoint with that of its
   * locality, which gives wrong shares.
   */
  private boolean isInGrpc() {
    return this == ROUND_ROBIN || this == LEAST_REQUEST || this == FEWEST_REQUESTS;
  }

  /** Returns whether the policy chooses by the key of a call. */
  boolean usesKeys() {
    return this == RING_HASH || this == MAGLEV;
  }
}
