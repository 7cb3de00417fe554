package dev.rollcall.agent.registry;

/**
 * The last request of the registrar for an offer.
 *
 * @param leaseId lease of the registered instance; 0 if this host has none
 */
record LastRequest(Desired sent, long leaseId, Outcome outcome) {
  /** The state of an offer in the registry. */
  enum Outcome {
    /** A request may or may not have been executed. */
    UNCONFIRMED,
    /** The instance is registered, and an update may or may not have been executed. */
    UPDATING,
    /** The registry has the offer as sent. */
    CONFIRMED,
    /**
     * The lease was lost. The offer is registered again, unless another host has registered the
     * instance since.
     */
    LEASE_LOST,
    /** The registry refused the offer; no further attempt until the offer changes. */
    REFUSED,
    /**
     * Another host has registered the instance. This host registers it again only after it is gone.
     */
    OWNED_BY_OTHER
  }

  /** Returns whether a desired state needs a request. */
  boolean isDifferent(Desired next) {
    return switch (outcome) {
      case UNCONFIRMED, UPDATING, LEASE_LOST -> true;
      case CONFIRMED -> !sent.equals(next);
      case REFUSED ->
          !sent.instance().equals(next.instance())
              || !sent.description().equals(next.description());
      case OWNED_BY_OTHER -> !isSameInstance(next);
    };
  }

  /**
   * Returns whether the registered instance can be updated; one that has left is registered again.
   */
  boolean canBeUpdatedTo(Desired next) {
    return (outcome == Outcome.CONFIRMED || outcome == Outcome.UPDATING)
        && leaseId != 0
        && isSameInstance(next)
        && !sent.isLeaving();
  }

  /** Ignores status and weight, which follow from checks. */
  private boolean isSameInstance(Desired next) {
    return sent.instance().toBuilder()
        .status(next.instance().status())
        .weight(next.instance().weight())
        .build()
        .equals(next.instance());
  }

  /** Returns a copy with another outcome. */
  LastRequest with(Outcome next) {
    return new LastRequest(sent, leaseId, next);
  }
}
