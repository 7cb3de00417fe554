package dev.rollcall.wire;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The label of a service's spec that lists balancing policies in order of preference, such as
 * {@code peak_ewma,least_request}. Each caller uses the first that it supports.
 */
public final class BalanceLabel {
  /** The name of the label. */
  public static final String NAME = "rollcall.balance";

  private BalanceLabel() {}

  /** Returns the {@link #normalized} names in the label; empty if the label is missing. */
  public static Optional<List<String>> policies(Map<String, String> labels) {
    return Optional.ofNullable(labels.get(NAME))
        .map(text -> Arrays.stream(text.split(",", -1)).map(BalanceLabel::normalized).toList());
  }

  /** Returns the name of a policy in upper case and with underscores: {@code LEAST_REQUEST}. */
  public static String normalized(String name) {
    return name.strip().replace('-', '_').toUpperCase(Locale.ROOT);
  }
}
