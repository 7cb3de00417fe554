package dev.rollcall.store.model;

import dev.rollcall.store.access.AccessEdit;
import dev.rollcall.store.access.AccessMode;
import dev.rollcall.store.access.AccessToken;
import dev.rollcall.store.access.Grant;
import dev.rollcall.store.access.PasswordHash;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The access rules and the owners of leases in a {@link ModelRegistry}, without the limits of the
 * rules and the times at which tokens were created.
 */
public final class ModelAccess {
  /** The access rules. Each edit changes a copy, which is discarded if the edit is refused. */
  private record Rules(
      AccessMode mode,
      long epoch,
      Map<String, Set<Grant>> grants,
      Map<String, PasswordHash> passwords,
      Map<String, AccessToken> tokens) {
    Rules copy() {
      var copied = new TreeMap<String, Set<Grant>>();
      grants.forEach((role, all) -> copied.put(role, new TreeSet<>(all)));
      return new Rules(mode, epoch, copied, new TreeMap<>(passwords), new TreeMap<>(tokens));
    }

    Rules withMode(AccessMode other, boolean increasesEpoch) {
      return new Rules(other, increasesEpoch ? epoch + 1 : epoch, grants, passwords, tokens);
    }

    boolean isAdministrator(String role, Set<String> visited) {
      return visited.add(role)
          && grants.getOrDefault(role, Set.of()).stream()
              .anyMatch(grant ->
                  grant.right() == Right.ADMIN
                      || (grant.right() == Right.AS_ROLE
                          && isAdministrator(grant.name(), visited)));
    }

    boolean mayAdministrate(String role) {
      boolean exists = grants.containsKey(role) || passwords.containsKey(role);
      var visited = new HashSet<String>();
      return (exists && isAdministrator(role, visited)) || isAdministrator("anonymous", visited);
    }
  }

  private final Map<Long, String> leaseOwners = new HashMap<>();
  private Rules rules =
      new Rules(AccessMode.OFF, 0, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  private String caller = "";

  /** Returns whether the rules are enforced. */
  boolean isEnforced() {
    return rules.mode == AccessMode.ENFORCE;
  }

  /** The ids of all tokens. */
  public Set<String> tokens() {
    return rules.tokens.keySet();
  }

  /** The grants of each role that has any. */
  public Map<String, Set<Grant>> grants() {
    return rules.grants;
  }

  /** Returns the epoch of the rules. */
  public long epoch() {
    return rules.epoch;
  }

  boolean isOutdated(Request request) {
    return isEnforced()
        && request.caller().accessEpoch() < rules.epoch
        && !(request.command() instanceof Command.LeaderCommand);
  }

  void setCaller(String name) {
    caller = name;
  }

  /** Makes the last caller the owner of new leases. */
  void setOwner(Collection<Long> leases) {
    // A client may choose the id of an ended lease.
    leaseOwners.keySet().retainAll(new HashSet<>(leases));
    leases.forEach(id -> leaseOwners.putIfAbsent(id, caller));
  }

  boolean mayUse(long leaseId) {
    return !isEnforced()
        || caller.equals(leaseOwners.getOrDefault(leaseId, ""))
        || rules.mayAdministrate(caller);
  }

  /** Returns the owner of a lease. */
  public String owner(long leaseId) {
    return leaseOwners.getOrDefault(leaseId, "");
  }

  Outcome apply(AccessEdit edit, long revision, long wallMillis) {
    rules.tokens.values().removeIf(token -> hasExpired(token, wallMillis - 86_400_000));
    var before = rules;
    var after = changed(edit, rules.copy());
    boolean isSame =
        after.mode == before.mode
            && after.grants.equals(before.grants)
            && after.passwords.equals(before.passwords)
            && after.tokens.equals(before.tokens);
    if (isSame) {
      return new Outcome.AccessEdited(revision, false);
    }
    boolean adds =
        edit instanceof AccessEdit.Allow
            || edit instanceof AccessEdit.PutToken
            || edit instanceof AccessEdit.LogIn
            || edit instanceof AccessEdit.AddAdministrator;
    if (!adds && after.mode == AccessMode.ENFORCE && !hasAdministrator(after, wallMillis)) {
      return new Outcome.LastAdministrator(revision);
    }
    rules = after;
    return new Outcome.AccessEdited(revision, true);
  }

  private static boolean hasExpired(AccessToken token, long wallMillis) {
    return token.expiresWallMillis() != 0 && token.expiresWallMillis() <= wallMillis;
  }

  private static boolean hasAdministrator(Rules rules, long wallMillis) {
    var roles = new HashSet<>(rules.passwords.keySet());
    for (var token : rules.tokens.values()) {
      if (!hasExpired(token, wallMillis + 3_599_999)) {
        roles.add(token.role());
      }
    }
    return roles.stream().anyMatch(rules::mayAdministrate);
  }

  private static Rules changed(AccessEdit edit, Rules next) {
    return switch (edit) {
      case AccessEdit.Allow(var role, var grants) -> {
        next.grants.computeIfAbsent(role, key -> new TreeSet<>()).addAll(grants);
        yield next;
      }
      case AccessEdit.Disallow(var role, var grants) -> {
        next.grants.getOrDefault(role, new TreeSet<>()).removeAll(Set.copyOf(grants));
        next.grants.values().removeIf(Set::isEmpty);
        yield next.withMode(next.mode, true);
      }
      case AccessEdit.PutToken(var token) -> {
        next.tokens.merge(
            token.id(),
            token.withOrigin(0, Optional.empty()),
            (existing, other) ->
                other.isSame(existing) ? other.withOrigin(0, existing.logInHost()) : existing);
        yield next;
      }
      case AccessEdit.AddAdministrator(var token, var grants) ->
          changed(
              new AccessEdit.PutToken(token),
              changed(new AccessEdit.Allow(token.role(), grants), next));
      case AccessEdit.LogIn(var token, var host, var salt) -> {
        var password = next.passwords.get(token.role());
        if (password != null && password.salt().equals(salt)) {
          next.tokens.putIfAbsent(token.id(), token.withOrigin(0, Optional.of(host)));
        }
        yield next;
      }
      case AccessEdit.DeleteToken(var id) -> {
        var deleted = next.tokens.remove(id);
        boolean hadNoRights =
            deleted != null && deleted.isOfLogIn() && !next.grants.containsKey(deleted.role());
        yield next.withMode(next.mode, !hadNoRights);
      }
      case AccessEdit.PutPassword(var role, var password) -> {
        boolean isOther = !Optional.ofNullable(next.passwords.remove(role)).equals(password);
        password.ifPresent(hash -> next.passwords.put(role, hash));
        var logIns = tokensOf(next, role).stream().filter(AccessToken::isOfLogIn).toList();
        yield next.withMode(next.mode, isOther && next.tokens.values().removeAll(logIns));
      }
      case AccessEdit.DeleteRole(var role) -> {
        next.grants.remove(role);
        next.passwords.remove(role);
        next.tokens.values().removeAll(tokensOf(next, role));
        yield next.withMode(next.mode, true);
      }
      case AccessEdit.SetMode(var mode) -> next.withMode(mode, true);
    };
  }

  private static List<AccessToken> tokensOf(Rules rules, String role) {
    return rules.tokens.values().stream().filter(token -> token.role().equals(role)).toList();
  }
}
