package dev.rollcall.store;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.UnknownFeatureLevel;
import java.util.Optional;

/**
 * Applies changes of the cluster's feature level, and refuses commands that need a higher level.
 * The level cannot be watched, so changing it creates no revision. Used only by the apply thread.
 */
final class FeatureLevelApplier {
  private final Counters counters;
  private final Features features;
  private final RowWriter rows;

  FeatureLevelApplier(Counters counters, Features features, RowWriter rows) {
    this.counters = counters;
    this.features = features;
    this.rows = rows;
  }

  /**
   * Returns the refusal of a command that needs a higher feature level than the cluster has. This
   * is the second check: the leader has checked the level before it proposed the command.
   */
  Optional<Outcome> refusal(Command command) {
    int needed = features.needed(command);
    return needed > counters.featureLevel
        ? Optional.of(
            new Outcome.FeatureLevelTooLow(counters.revision, needed, counters.featureLevel))
        : Optional.empty();
  }

  /**
   * Raises the level.
   *
   * @throws UnknownFeatureLevel when this version does not support the level: the node must stop
   */
  Outcome apply(Command.RaiseFeatureLevel command) {
    int level = command.level();
    features.requireKnown("entry " + (counters.lastApplied + 1), level);
    if (level < counters.featureLevel) {
      return new Outcome.FeatureLevelHigher(counters.revision, counters.featureLevel);
    }
    if (level > counters.featureLevel) {
      // Versions with lower levels ignore the flag, and all members must write the same row.
      if (command.isFounding()
          && counters.featureLevel == Features.FIRST_LEVEL
          && level >= Features.HOSTS_LEVEL) {
        counters.foundingLevel = level;
      }
      counters.featureLevel = level;
      rows.putFeatureLevel(level, counters.foundingLevel);
    }
    return new Outcome.FeatureLevelRaised(counters.revision, level);
  }
}
