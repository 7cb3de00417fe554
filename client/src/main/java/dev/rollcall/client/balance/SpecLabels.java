package dev.rollcall.client.balance;

import dev.rollcall.client.ServiceSpec;
import dev.rollcall.wire.BalanceLabel;
import dev.rollcall.wire.CanaryLabel;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The labels of a service's spec with which operators configure the balancers of all callers.
 * Callers ignore invalid values: a typo must not stop their calls.
 */
public final class SpecLabels {
  /** Policies in order of preference, such as {@code peak_ewma, least_request}. */
  public static final String POLICY = BalanceLabel.NAME;

  /** Subsets of the spec with their percentages of the calls, such as {@code next=5}. */
  public static final String CANARY = CanaryLabel.NAME;

  private static final String PREFIX = "rollcall.";

  private SpecLabels() {}

  /**
   * Returns the spec's labels that begin with {@code rollcall.} but are not known. They are
   * probably typos.
   */
  public static List<String> unknown(ServiceSpec spec) {
    return spec.labels().keySet().stream()
        .filter(label -> label.startsWith(PREFIX) && !label.equals(POLICY) && !label.equals(CANARY))
        .toList();
  }

  /**
   * Returns the first problem in a spec's {@link #POLICY} and {@link #CANARY} labels, in one line;
   * empty when both are valid.
   */
  public static Optional<String> flaw(ServiceSpec spec) {
    String policies = spec.labels().get(POLICY);
    if (policies != null && policy(spec).isEmpty()) {
      return Optional.of(
          "label %s contains no known policy: '%s'; use one of %s"
              .formatted(POLICY, policies, Policy.names()));
    }
    int sum = 0;
    for (String one : entries(spec, CANARY)) {
      Optional<Map.Entry<String, Integer>> canary = CanaryLabel.share(one);
      if (canary.isEmpty()) {
        return Optional.of("label %s contains '%s'; write SUBSET=PERCENT".formatted(CANARY, one));
      }
      if (!spec.subsets().containsKey(canary.get().getKey())) {
        return Optional.of(
            "label %s contains the subset '%s', which the spec does not have"
                .formatted(CANARY, canary.get().getKey()));
      }
      sum += canary.get().getValue();
    }
    return sum > CanaryLabel.PERCENT_MAX
        ? Optional.of(
            "the percentages of label %s add up to %d; the limit is 100".formatted(CANARY, sum))
        : Optional.empty();
  }

  /**
   * The first policy in the label that this version supports. Without the label, the policy for the
   * spec's load balancing hint.
   */
  static Optional<Policy> policy(ServiceSpec spec) {
    return BalanceLabel.policies(spec.labels())
        .map(names -> names.stream().flatMap(name -> Policy.named(name).stream()).findFirst())
        .orElseGet(() -> Policy.of(spec.loadBalancing()));
  }

  /** Percentages by subset. */
  static Map<String, Integer> canaries(ServiceSpec spec) {
    return CanaryLabel.shares(spec.labels());
  }

  private static String[] entries(ServiceSpec spec, String label) {
    String text = spec.labels().get(label);
    return text == null ? new String[0] : text.split(",", -1);
  }
}
