package dev.rollcall.server.replication;

import dev.rollcall.server.replication.DeadlineProposer.LeaderCommands;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import java.util.function.LongSupplier;

/**
 * Gives a new cluster the highest feature level that all its initial members support, before its
 * first write (docs/adr/0010-feature-levels.md). Each initial member knows this level durably, so
 * whichever of them leads can propose it. A leader with an older version does not; once it has
 * changed the registry or the members, the cluster counts as an upgraded one.
 *
 * <p>{@link #isPending} is thread-safe; the apply thread calls the other methods.
 */
final class Founding {
  private final RegistryStore store;
  private final LongSupplier configurationIndex;
  private final LeaderCommands commands;
  private volatile int level;

  // 0 while idle.
  private long term;
  private boolean isProposed;

  /**
   * @param configurationIndex returns the index of the entry with the current members
   */
  Founding(RegistryStore store, LongSupplier configurationIndex, LeaderCommands commands) {
    this.store = store;
    this.configurationIndex = configurationIndex;
    this.commands = commands;
  }

  /** See {@link Registry#foundAt}. */
  void setLevel(int foundingLevel) {
    level = foundingLevel;
  }

  /** Returns whether the cluster is new, and this node has not applied its level yet. */
  boolean isPending() {
    StoreStatus state = store.status();
    return state.featureLevel() == Features.FIRST_LEVEL
        && level > Features.FIRST_LEVEL
        && state.revision() == 0
        && configurationIndex.getAsLong() == 1;
  }

  void leadershipStarted(long newTerm) {
    term = newTerm;
    isProposed = false;
    leadershipConfirmed();
  }

  /** Proposes the level if it is pending and the earlier proposal is settled. */
  void leadershipConfirmed() {
    if (term != 0 && !isProposed && isPending()) {
      isProposed = true;
      long proposedIn = term;
      commands.propose(term, new Command.RaiseFeatureLevel(level, true), () -> settled(proposedIn));
    }
  }

  void leadershipEnded() {
    term = 0;
  }

  private void settled(long proposedIn) {
    if (term == proposedIn) {
      isProposed = false;
    }
  }
}
