package dev.rollcall.client;

/**
 * Selects the instances to look up, and their order.
 *
 * @param service name of the service
 * @param filter only instances that match this expression, such as {@code meta.env == prod and
 *     semver(version) >= 2.3}; empty for all. The registry refuses an invalid filter with {@link
 *     Reason#INVALID_FILTER}
 * @param subset only instances of this subset of the service's spec; empty for all. An unknown
 *     subset is refused with {@link Reason#SUBSET_NOT_FOUND}
 * @param healthyOnly whether to return only instances whose effective status is UP
 * @param endpoint only instances that have an endpoint of this name; empty for all. Their other
 *     endpoints are returned too
 * @param near place of the caller: instances of its sub-zone come first, then those of its zone,
 *     then those of its region, then all others; each group in order of id. Empty parts are
 *     ignored. {@link Locality#NONE} means in order of id only
 * @param limit the highest number of instances to return, in that order; 0 means all
 * @param consistency consistency of the read
 */
public record Lookup(
    String service,
    String filter,
    String subset,
    boolean healthyOnly,
    String endpoint,
    Locality near,
    int limit,
    Consistency consistency) {
  /**
   * Checks the limit.
   *
   * @throws RegistryException.InvalidRequest when it is negative
   */
  public Lookup {
    if (limit < 0) {
      throw Rules.invalid(Reason.INVALID_REQUEST, "limit must not be negative: " + limit);
    }
  }

  /** Returns a lookup of all instances of a service, linearizable. */
  public static Lookup of(String service) {
    return new Lookup(service, "", "", false, "", Locality.NONE, 0, Consistency.linearizable());
  }

  /** Returns a copy for only the instances that match the expression. */
  public Lookup withFilter(String expression) {
    return new Lookup(service, expression, subset, healthyOnly, endpoint, near, limit, consistency);
  }

  /** Returns a copy for only the instances of this subset of the service's spec. */
  public Lookup withSubset(String name) {
    return new Lookup(service, filter, name, healthyOnly, endpoint, near, limit, consistency);
  }

  /** Returns a copy for only the instances whose effective status is UP. */
  public Lookup withHealthyOnly() {
    return new Lookup(service, filter, subset, true, endpoint, near, limit, consistency);
  }

  /** Returns a copy for only the instances with an endpoint of this name. */
  public Lookup withEndpoint(String name) {
    return new Lookup(service, filter, subset, healthyOnly, name, near, limit, consistency);
  }

  /** Returns a copy that sorts the instances nearest to this place first. */
  public Lookup withNear(Locality place) {
    return new Lookup(service, filter, subset, healthyOnly, endpoint, place, limit, consistency);
  }

  /** Returns a copy with this limit. */
  public Lookup withLimit(int instances) {
    return new Lookup(service, filter, subset, healthyOnly, endpoint, near, instances, consistency);
  }

  /** Returns a copy with this consistency. */
  public Lookup withConsistency(Consistency level) {
    return new Lookup(service, filter, subset, healthyOnly, endpoint, near, limit, level);
  }
}
