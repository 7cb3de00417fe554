package dev.rollcall.store.access;

import dev.rollcall.store.instance.ServiceKey;
import java.util.List;
import java.util.Locale;

/**
 * The right that a request requires.
 *
 * @param anyOf the rights, of which one is sufficient
 * @param namespace namespace in lower case; empty for rights without a namespace, or if any
 *     namespace is sufficient
 * @param name name, in lower case for services; may be an invalid name
 * @param extent names for which the right is required
 * @param strictness access modes in which the right is required
 */
public record Need(
    List<Right> anyOf, String namespace, String name, Extent extent, Strictness strictness) {
  /** Any right is sufficient; required to read the addresses of the cluster. */
  public static final Need ANY_RIGHT = new Need(List.of(Right.values()), "", "", Extent.SOME);

  /** Required to save a snapshot. */
  public static final Need BACK_UP = of(Right.BACK_UP);

  /** Required to change the cluster itself. */
  public static final Need ADMIN = of(Right.ADMIN);

  /**
   * Required to change the access rules, even while they are not enforced: otherwise any caller
   * could have changed them before.
   */
  public static final Need RULES = ADMIN.with(Strictness.ALWAYS);

  /**
   * A placeholder for a namespace and a service in error messages about {@link #ANY_RIGHT}. They
   * need not exist: a grant for them is sufficient, and allows nothing else. With {@code *} in the
   * message, administrators would grant all services.
   */
  private static final String PLACEHOLDER = "metrics";

  private static final List<Right> WRITERS = List.of(Right.REGISTER, Right.WRITE_KEYS);

  /** The access modes in which a right is required. */
  public enum Strictness {
    /** Always, even while access control is off. */
    ALWAYS,
    /** While access control is enforced. */
    ENFORCED,
    /**
     * While access control is enforced, to renew leases. A token that expired less than a day ago
     * is sufficient, since a failed rotation of tokens must not empty the registry.
     */
    TO_RENEW
  }

  /** The names for which the right is required. */
  public enum Extent {
    /** Exactly this name. */
    ONE,
    /** All names with this prefix. */
    ALL,
    /** Any name in the namespace. */
    SOME
  }

  /** A right for one service. */
  public static Need of(Right right, ServiceKey service) {
    return new Need(List.of(right), service.foldedNamespace(), service.foldedName(), Extent.ONE);
  }

  /** A right for one service, whose name need not be valid. */
  public static Need ofName(Right right, String foldedNamespace, String name) {
    return new Need(List.of(right), foldedNamespace, name.toLowerCase(Locale.ROOT), Extent.ONE);
  }

  /** A right for all services with a prefix. */
  public static Need all(Right right, String foldedNamespace, String prefix) {
    return new Need(List.of(right), foldedNamespace, prefix.toLowerCase(Locale.ROOT), Extent.ALL);
  }

  /** A right for at least one service or key in a namespace, whichever it is. */
  public static Need someOf(Right right, String foldedNamespace) {
    return new Need(List.of(right), foldedNamespace, "", Extent.SOME);
  }

  /** A right for one key. */
  public static Need ofKey(Right right, String foldedNamespace, String key) {
    return new Need(List.of(right), foldedNamespace, key, Extent.ONE);
  }

  /** A right for all keys with a prefix. */
  public static Need allKeys(Right right, String foldedNamespace, String prefix) {
    return new Need(List.of(right), foldedNamespace, prefix, Extent.ALL);
  }

  /** A right to write in a namespace, for a lease; in any namespace when it is empty. */
  public static Need toWriteIn(String foldedNamespace) {
    return new Need(WRITERS, foldedNamespace, "", Extent.SOME);
  }

  /** Creates a need for {@link Strictness#ENFORCED}. */
  public Need(List<Right> anyOf, String namespace, String name, Extent extent) {
    this(anyOf, namespace, name, extent, Strictness.ENFORCED);
  }

  private static Need of(Right right) {
    return new Need(List.of(right), "", "", Extent.ONE);
  }

  /** The same need, to renew leases. */
  public Need toRenew() {
    return with(Strictness.TO_RENEW);
  }

  private Need with(Strictness other) {
    return new Need(anyOf, namespace, name, extent, other);
  }

  /** Returns whether any right is sufficient. */
  public boolean isAnyRight() {
    return anyOf.equals(ANY_RIGHT.anyOf);
  }

  /**
   * The smallest sufficient grant, as text. Its name may be invalid, since requests may contain any
   * name.
   */
  @Override
  public String toString() {
    return Grant.text(anyOf.getFirst(), grantedNamespace(), grantedName());
  }

  /** The namespace of the smallest sufficient grant. */
  public String grantedNamespace() {
    return isAnywhere() ? PLACEHOLDER : namespace;
  }

  /** The name of the smallest sufficient grant. */
  public String grantedName() {
    return switch (extent) {
      case ONE -> name;
      case ALL -> name + Grant.ALL;
      case SOME -> isAnywhere() ? PLACEHOLDER : hasNames() ? Grant.ALL : "";
    };
  }

  private boolean isAnywhere() {
    return namespace.isEmpty() && hasNames();
  }

  private boolean hasNames() {
    var scope = anyOf.getFirst().scope();
    return scope == Right.Scope.SERVICES || scope == Right.Scope.KEYS;
  }
}
