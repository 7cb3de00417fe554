package dev.rollcall.client.balance;

import dev.rollcall.client.LoadBalancing;
import dev.rollcall.wire.BalanceLabel;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The policies for picking an instance. All respect weights. */
public enum Policy {
  /** All instances in turn. */
  ROUND_ROBIN(RoundRobinPicker::of),
  /** A random instance. */
  RANDOM(RandomPicker::new),
  /** Of two random instances, the one with fewer open calls of this process. */
  LEAST_REQUEST(LeastRequestPicker::new),
  /**
   * Of all instances, the one with the fewest open calls of this process. Each pick compares all
   * instances.
   */
  FEWEST_REQUESTS(FewestRequestsPicker::new),
  /**
   * Of two random instances, the one with the lower expected latency. This is computed from its
   * open calls and a moving average, which reacts to a slow response immediately and forgets it
   * within seconds. Not for streams.
   */
  PEAK_EWMA(PeakEwmaPicker::new),
  /**
   * The instance that owns the call's key on a hash ring; few keys move when an instance is added
   * or removed.
   */
  RING_HASH(pool -> new OwnerPicker(pool, new RingHash(pool))),
  /**
   * The instance that owns the call's key in a Maglev table: faster and more even than the ring,
   * but more keys move when the instances change.
   */
  MAGLEV(pool -> new OwnerPicker(pool, new Maglev(pool)));

  @SuppressWarnings("ImmutableEnumChecker") // functions without state
  private final Function<Pool, Picker> pickers;

  Policy(Function<Pool, Picker> pickers) {
    this.pickers = pickers;
  }

  /** Creates a picker with this policy. */
  Picker picker(Pool pool) {
    return pickers.apply(pool);
  }

  /** Returns whether the policy prefers instances with less load. */
  boolean avoidsLoad() {
    return this == LEAST_REQUEST || this == FEWEST_REQUESTS || this == PEAK_EWMA;
  }

  /** Returns the names of all policies, for messages. */
  public static String names() {
    return Arrays.stream(values())
        .map(policy -> policy.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(", "));
  }

  /** Returns the policy of that name, such as {@code least_request}. Ignores case. */
  public static Optional<Policy> named(String name) {
    String constantName = BalanceLabel.normalized(name);
    return Arrays.stream(values()).filter(policy -> policy.name().equals(constantName)).findFirst();
  }

  /** Returns the policy for the hint of a service's spec. */
  static Optional<Policy> of(LoadBalancing hint) {
    return switch (hint) {
      case UNSPECIFIED -> Optional.empty();
      case ROUND_ROBIN -> Optional.of(ROUND_ROBIN);
      case RANDOM -> Optional.of(RANDOM);
      case POWER_OF_TWO -> Optional.of(LEAST_REQUEST);
      case LEAST_REQUEST -> Optional.of(FEWEST_REQUESTS);
      case RING_HASH -> Optional.of(RING_HASH);
    };
  }
}
