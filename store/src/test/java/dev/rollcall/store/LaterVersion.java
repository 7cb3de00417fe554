package dev.rollcall.store;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.CommandRules;
import dev.rollcall.store.command.Features;

/** Simulated future versions of the software, whose second feature level adds granted leases. */
public final class LaterVersion {
  /** A version with as many levels as this one. */
  public static final Features FEATURES = supporting(Features.CURRENT.supported());

  private LaterVersion() {}

  static Features supporting(int level) {
    return new Features(
        level,
        command ->
            command instanceof Command.GrantLease && level > Features.FIRST_LEVEL
                ? Math.max(2, Math.min(level, CommandRules.of(command).featureLevel()))
                : CommandRules.of(command).featureLevel());
  }
}
