package dev.rollcall.client.access;

/**
 * A right and its scope.
 *
 * @param namespace namespace of the scope, or {@code *} for all; empty with BACK_UP, ADMIN and
 *     AS_ROLE
 * @param name name of a service or a key, or a prefix followed by {@code *}; with AS_ROLE, the name
 *     of a role
 */
public record Grant(Right right, String namespace, String name) {
  /** Returns a grant for the whole cluster. */
  public static Grant of(Right right) {
    return new Grant(right, "", "");
  }

  /** Returns text such as {@code REGISTER default/orders}. */
  @Override
  public String toString() {
    String scope = namespace.isEmpty() ? name : namespace + "/" + name;
    return scope.isEmpty() ? right.toString() : right + " " + scope;
  }
}
