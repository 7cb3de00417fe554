package dev.rollcall.client.changes;

import dev.rollcall.client.RegistryException;
import java.util.OptionalLong;

/**
 * Receives changes on the client's callback thread, one call at a time. The listener may be slow:
 * the client buffers a limited amount, and then stops reading from the node. An exception of the
 * listener is logged, and the change counts as delivered.
 */
public interface ChangeListener {
  /**
   * Receives the changes of one revision. Each revision is delivered once, complete and in order.
   */
  void changed(RevisionChanges changes);

  /** Called when there are no further changes up to a revision. */
  default void progressed(long revision) {}

  /** Called when changes arrive without delay again, after {@link #degraded}. */
  default void live() {}

  /**
   * Called when changes may be delayed, because the registry is unreachable or has no leader. The
   * client continues to retry.
   *
   * @param cause the problem, in one line
   */
  default void degraded(String cause) {}

  /**
   * Called when some changes are no longer available. All changes before the gap have been
   * delivered.
   *
   * @return the revision to continue from, in the gap's history; empty ends the feed
   */
  default OptionalLong gap(ChangeGap gap) {
    return OptionalLong.empty();
  }

  /**
   * Called once, as the last call, when the feed cannot continue. Not called when the feed or the
   * client is closed.
   *
   * @param cause has the reason COMPACTED or HISTORY_CHANGED after a gap; otherwise the reason why
   *     the registry refused the query
   */
  default void ended(RegistryException cause) {}
}
