package dev.rollcall.client;

/**
 * The services to list.
 *
 * @param prefix only services whose names start with this prefix, ignoring case; empty for all
 * @param filter only services that match this expression, such as {@code labels.team == pay and
 *     instances > 0}; empty for all. The registry refuses an invalid filter with {@link
 *     Reason#INVALID_FILTER}
 * @param pageSize services per page, 1 to 10,000; 0 for the server's default (1,000)
 * @param pageToken token from the previous page; empty for the first page
 * @param consistency consistency of the read
 */
public record ServiceQuery(
    String prefix, String filter, int pageSize, String pageToken, Consistency consistency) {
  /** Returns a query for the first page of all names that start with the prefix, linearizable. */
  public static ServiceQuery prefix(String prefix) {
    return new ServiceQuery(prefix, "", 0, "", Consistency.linearizable());
  }

  /** Returns a copy for only the services that match the expression. */
  public ServiceQuery withFilter(String expression) {
    return new ServiceQuery(prefix, expression, pageSize, pageToken, consistency);
  }

  /** Returns a copy with another page size. */
  public ServiceQuery withPageSize(int services) {
    return new ServiceQuery(prefix, filter, services, pageToken, consistency);
  }

  /**
   * Returns a copy for the page that follows the one with this {@link ServicePage#nextPageToken}.
   */
  public ServiceQuery after(String nextPageToken) {
    return new ServiceQuery(prefix, filter, pageSize, nextPageToken, consistency);
  }

  /** Returns a copy with this consistency. */
  public ServiceQuery withConsistency(Consistency level) {
    return new ServiceQuery(prefix, filter, pageSize, pageToken, level);
  }
}
