package dev.rollcall.chaos.outage;

import java.time.Duration;

/**
 * The connection of one client, by one protocol, and the client's lease. Requests block, and
 * connect if necessary. Thread-safe for one renewal and one other request at a time.
 */
interface Connection {
  /** Returns the time between two renewals. */
  Duration renewalPeriod();

  /** Registers the client with a new lease; further calls change the registration. */
  Reply register();

  Reply renew();

  /** Looks up the instances of one service. */
  Reply lookUp();

  /** Sends the lookup with which a client of this protocol starts or returns. */
  default Reply lookUpFirst(boolean isNewClient) {
    return lookUp();
  }

  /** Closes the connection. The next request opens one to the next node. */
  void moveToNextNode();
}
