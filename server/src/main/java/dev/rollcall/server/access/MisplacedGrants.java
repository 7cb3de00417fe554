package dev.rollcall.server.access;

import dev.rollcall.store.access.Grant;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.kv.KeyView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds grants that were probably written for another namespace: they match no key, but would match
 * keys elsewhere. There are two causes. The first slash ends the namespace, so {@code registry/*}
 * is the whole namespace {@code registry}, not a prefix in the default one. And versions up to
 * 0.2.0 stored the grant {@code /registry/*} without its first slash. Not thread-safe.
 */
final class MisplacedGrants {
  /** The maximum number of look-ups for one role; further grants are not checked. */
  private static final int LOOKUPS_MAX = 20_000;

  private static final int NAMESPACES_MAX = 1_000;

  private final KeyView keys;
  private final List<String> namespaces;
  private int lookups;

  MisplacedGrants(KeyView keys) {
    this.keys = keys;
    namespaces =
        keys.namespaces(NAMESPACES_MAX).stream()
            .filter(it -> !it.equals(Catalog.NAMESPACE))
            .toList();
  }

  /** Returns a warning for each grant of a role that looks misplaced. */
  List<String> warnings(String role, Collection<Grant> grants) {
    var lines = new ArrayList<String>();
    for (Grant grant : grants) {
      boolean isOfKeys = grant.right().scope() == Right.Scope.KEYS;
      if (isOfKeys && !grant.namespace().equals(Grant.ALL) && !matches(grant)) {
        alternatives(grant)
            .filter(this::matches)
            .findFirst()
            .ifPresent(other ->
                lines.add(
                    ("%s has the grant %s, which matches no key; %s would match keys:"
                            + " grant that instead")
                        .formatted(role, grant, other)));
      }
    }
    return lines;
  }

  private Stream<Grant> alternatives(Grant grant) {
    String whole = grant.namespace() + "/" + grant.name();
    var names =
        grant.namespace().equals(ServiceKey.DEFAULT_NAMESPACE)
            ? Stream.of("/" + grant.name(), whole)
            : Stream.of(whole);
    return names.flatMap(
        name -> namespaces.stream().map(namespace -> new Grant(grant.right(), namespace, name)));
  }

  private boolean matches(Grant grant) {
    String name = grant.name();
    return ++lookups <= LOOKUPS_MAX
        && (name.endsWith(Grant.ALL)
            ? !keys.keys(
                    grant.namespace(), name.substring(0, name.length() - 1), Optional.empty(), 1)
                .entries()
                .isEmpty()
            : keys.key(grant.namespace(), name).isPresent());
  }
}
