package dev.rollcall.server.request;

import dev.rollcall.v1.WatchRequest;

/**
 * Receives the requests of a client that watches: they begin and cancel watches, and acknowledge
 * changes.
 */
public interface WatchRequests extends StreamRequests<WatchRequest> {
  /**
   * Requests {@link WatchClient#progress} once all watches are up to date. There is no answer on a
   * stream without watches, or while a watch begins at a revision that is still to come.
   */
  void requestProgress();
}
