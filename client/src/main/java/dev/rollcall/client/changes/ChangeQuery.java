package dev.rollcall.client.changes;

import java.util.Objects;

/**
 * Selects the changes to deliver.
 *
 * @param scope kind of objects
 * @param name name of the service or the key; with SERVICES and KEYS a prefix, which is empty for
 *     all
 * @param instanceId id of the instance with INSTANCE; otherwise empty
 * @param filter only instances that match this expression; an instance that no longer matches is
 *     reported as removed. Empty for all instances; must be empty for keys
 * @param hasPreviousValues whether changes have the previous values
 * @param fromRevision the first revision to deliver, which may be in the future; 0 means from now
 *     on
 * @param historyId id of the history to which the revision belongs, from {@link
 *     ChangeFeed#position}; empty for the registry's current history
 */
public record ChangeQuery(
    Scope scope,
    String name,
    String instanceId,
    String filter,
    boolean hasPreviousValues,
    long fromRevision,
    String historyId) {
  /** The kinds of objects whose changes can be watched. */
  public enum Scope {
    /** One service: its instances and its spec. */
    SERVICE,
    /** One instance. */
    INSTANCE,
    /** All services whose names begin with the given name: their instances and specs. */
    SERVICES,
    /** One key. */
    KEY,
    /** All keys that begin with the given name. */
    KEYS
  }

  /** Refuses null values and a negative revision. */
  public ChangeQuery {
    Objects.requireNonNull(scope, "scope");
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(instanceId, "instanceId");
    Objects.requireNonNull(filter, "filter");
    Objects.requireNonNull(historyId, "historyId");
    if (fromRevision < 0) {
      throw new IllegalArgumentException("revision must not be negative: " + fromRevision);
    }
  }

  private static ChangeQuery of(Scope scope, String name, String instanceId) {
    return new ChangeQuery(scope, name, instanceId, "", false, 0, "");
  }

  /** Returns a query for the changes of a service, from now on. */
  public static ChangeQuery service(String name) {
    return of(Scope.SERVICE, name, "");
  }

  /** Returns a query for the changes of an instance, from now on. */
  public static ChangeQuery instance(String service, String instanceId) {
    return of(Scope.INSTANCE, service, instanceId);
  }

  /**
   * Returns a query for the changes of all services of the client's namespace whose names begin
   * with the prefix, from now on.
   */
  public static ChangeQuery services(String prefix) {
    return of(Scope.SERVICES, prefix, "");
  }

  /** Returns a query for the changes of a key, from now on. */
  public static ChangeQuery key(String key) {
    return of(Scope.KEY, key, "");
  }

  /**
   * Returns a query for the changes of all keys of the client's namespace that begin with the
   * prefix, from now on.
   */
  public static ChangeQuery keys(String prefix) {
    return of(Scope.KEYS, prefix, "");
  }

  /** Returns a copy for only the instances that match the expression. */
  public ChangeQuery withFilter(String expression) {
    return new ChangeQuery(
        scope, name, instanceId, expression, hasPreviousValues, fromRevision, historyId);
  }

  /** Returns a copy for changes with their previous values. */
  public ChangeQuery withPreviousValues() {
    return new ChangeQuery(scope, name, instanceId, filter, true, fromRevision, historyId);
  }

  /** Returns a copy that begins at a revision of the registry's current history. */
  public ChangeQuery from(long revision) {
    return from(revision, "");
  }

  /** Returns a copy that begins at a revision of the history with this id. */
  public ChangeQuery from(long revision, String history) {
    return new ChangeQuery(scope, name, instanceId, filter, hasPreviousValues, revision, history);
  }
}
