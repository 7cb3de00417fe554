package dev.rollcall.store.model;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;

/** The feature level of a {@link ModelRegistry}, and the level with which it began. */
final class ModelLevels {
  private int agreed = 1;
  private int founding;

  int agreed() {
    return agreed;
  }

  /** The level with which the cluster began; 0 if that was below 6. */
  int founding() {
    return founding;
  }

  Outcome apply(Command.RaiseFeatureLevel command, long revision) {
    if (command.level() < agreed) {
      return new Outcome.FeatureLevelHigher(revision, agreed);
    }
    if (command.isFounding() && agreed == 1 && command.level() >= 6) {
      founding = command.level();
    }
    agreed = command.level();
    return new Outcome.FeatureLevelRaised(revision, agreed);
  }
}
