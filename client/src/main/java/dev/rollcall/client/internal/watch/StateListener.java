package dev.rollcall.client.internal.watch;

import dev.rollcall.client.RegistryException;

/**
 * Receives the progress and the freshness of a watched state. Called on the event loop; must not
 * block.
 */
public interface StateListener {
  /** Called when there are no further changes up to a revision. */
  void progressed(long revision);

  /**
   * Called when the registry was restored. The new state follows, and may have a lower revision.
   */
  void historyChanged();

  /** Called when the state is up to date: the node is in contact with its leader. */
  void fresh();

  /** Called when the state may be out of date, with the reason in one line. */
  void stale(String cause);

  /** Called when the registry refuses the watch before the first state. The watch has ended. */
  void refused(RegistryException cause);

  /**
   * Called when the registry has refused the watch several times in a row. The client continues to
   * retry, because an administrator may grant the right or replace the token. A listener that
   * cannot wait for that must end the watch.
   */
  default void denied(RegistryException cause) {}
}
