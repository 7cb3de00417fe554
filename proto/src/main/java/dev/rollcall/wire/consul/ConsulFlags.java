package dev.rollcall.wire.consul;

import java.util.Optional;

/** Parses the values of boolean parameters. */
public final class ConsulFlags {
  private ConsulFlags() {}

  /** Returns the value of a flag; empty for a text that Consul refuses. */
  public static Optional<Boolean> parse(String text) {
    return switch (text) {
      case "1", "t", "T", "true", "True", "TRUE" -> Optional.of(true);
      case "0", "f", "F", "false", "False", "FALSE" -> Optional.of(false);
      default -> Optional.empty();
    };
  }
}
