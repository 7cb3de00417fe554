package dev.rollcall.server;

import dev.rollcall.server.config.StartFailure;
import dev.rollcall.server.replication.CatchUp;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Delays a starting node until it has caught up. */
record CatchUpWait(Node node, Readiness readiness, CompletableFuture<StartFailure> failed) {
  private static final long CHECK_MILLIS = 10;

  /**
   * The longest wait. It is longer than the time after which a node concludes that there is no
   * leader.
   */
  private static final int ELECTION_TIMEOUTS_MAX = 4;

  /** Waits until all entries are applied that the node's log records as committed. */
  void awaitReplay() throws InterruptedException {
    readiness.starting("the log is being applied");
    try {
      CompletableFuture.anyOf(node.registry.node().replayed(), failed).get();
    } catch (ExecutionException e) {
      throw FailureTable.of(e);
    }
    requireNotFailed();
  }

  /**
   * Waits until the node has applied all entries that the cluster has committed, and the feature
   * level of a new cluster. A node that was a member before waits only a short time, and then
   * serves clients even if it has not caught up: it accepts writes and keepalives, and refuses
   * reads.
   */
  void awaitCaughtUp(boolean hasJustJoined) throws InterruptedException {
    readiness.starting(() -> Readiness.behind(node.status()));
    long begun = System.nanoTime();
    long longest = ELECTION_TIMEOUTS_MAX * node.registry.node().electionTimeoutNanos();
    while ((node.registry.catchUp() != CatchUp.State.CURRENT || node.registry.isFounding())
        && !failed.isDone()
        && (hasJustJoined || (isWorthWaiting() && System.nanoTime() - begun < longest))) {
      TimeUnit.MILLISECONDS.sleep(CHECK_MILLIS);
    }
    requireNotFailed();
  }

  private boolean isWorthWaiting() {
    return node.registry.catchUp() != CatchUp.State.ALONE
        && node.status().snapshotBytes().isEmpty();
  }

  private void requireNotFailed() {
    if (failed.isDone()) {
      throw failed.join();
    }
  }
}
