package dev.rollcall.server.audit;

import dev.rollcall.server.request.Caller;
import dev.rollcall.store.access.AccessEdit;
import dev.rollcall.store.access.Grant;
import dev.rollcall.store.command.Command;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Selects the commands for the audit log: those of operators, not those of applications. */
public final class AuditedCommands {
  private AuditedCommands() {}

  /** Returns the event for a command; empty when it is not recorded. */
  public static Optional<AuditEvent> event(Caller caller, Command command) {
    return switch (command) {
      case Command.SetOverride set -> {
        var details = new LinkedHashMap<String, String>();
        details.put("status", set.status().name().toLowerCase(Locale.ROOT));
        details.put("actor", set.actor());
        details.put("reason", set.reason());
        yield event(caller, "override.set", set.key(), details);
      }
      case Command.ClearOverride clear -> event(caller, "override.clear", clear.key(), Map.of());
      case Command.PutServiceSpec put -> event(caller, "spec.put", put.spec().service(), Map.of());
      case Command.DeleteServiceSpec delete ->
          event(caller, "spec.delete", delete.service(), Map.of());
      case Command.ReleaseGuard release ->
          event(
              caller, "guard.release", release.foldedNamespace(), Map.of("actor", release.actor()));
      case Command.EditAccess(var edit) -> Optional.of(event(caller, edit));
      case Command.RemoveHost(var request) ->
          event(caller, "host.remove", request.getNamespace() + "/" + request.getName(), Map.of());
      case Command.PutHost put -> Optional.empty();
      case Command.Register register -> Optional.empty();
      case Command.Update update -> Optional.empty();
      case Command.Deregister deregister -> Optional.empty();
      case Command.SetLifecycle set -> Optional.empty();
      case Command.GrantLease grant -> Optional.empty();
      case Command.RevokeLease revoke -> Optional.empty();
      case Command.PutKey put -> Optional.empty();
      case Command.DeleteKeys delete -> Optional.empty();
      case Command.Transact transact -> Optional.empty();
      case Command.OpenSession open -> Optional.empty();
      case Command.AnnounceCompaction announce -> Optional.empty();
      case Command.LeaderCommand ofLeader -> Optional.empty();
    };
  }

  private static AuditEvent event(Caller caller, AccessEdit edit) {
    return switch (edit) {
      case AccessEdit.Allow(var role, var grants) ->
          new AuditEvent(caller, "access.allow", role, Map.of("grants", text(grants)));
      case AccessEdit.Disallow(var role, var grants) ->
          new AuditEvent(caller, "access.disallow", role, Map.of("grants", text(grants)));
      case AccessEdit.PutToken(var token) ->
          new AuditEvent(caller, "token.create", token.role(), Map.of("id", token.id()));
      case AccessEdit.LogIn logIn ->
          new AuditEvent(caller, "login", logIn.token().role(), Map.of());
      case AccessEdit.AddAdministrator add ->
          new AuditEvent(caller, "access.init", add.token().role(), Map.of());
      case AccessEdit.DeleteToken(var id) -> new AuditEvent(caller, "token.revoke", id, Map.of());
      case AccessEdit.PutPassword(var role, var password) ->
          new AuditEvent(
              caller, password.isPresent() ? "password.set" : "password.clear", role, Map.of());
      case AccessEdit.DeleteRole(var role) -> new AuditEvent(caller, "role.delete", role, Map.of());
      case AccessEdit.SetMode(var mode) ->
          new AuditEvent(caller, "access.mode", mode.name().toLowerCase(Locale.ROOT), Map.of());
    };
  }

  private static String text(List<Grant> grants) {
    return grants.stream().map(Grant::toString).collect(Collectors.joining(", "));
  }

  private static Optional<AuditEvent> event(
      Caller caller, String action, Object target, Map<String, String> details) {
    return Optional.of(new AuditEvent(caller, action, target.toString(), details));
  }
}
