package dev.rollcall.store.command;

import com.google.protobuf.ByteString;
import dev.rollcall.store.access.AccessEdit;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.wire.InstanceRules;
import java.util.stream.Stream;

/**
 * The properties of each command that do not depend on the state. The compiler requires a line here
 * for each new command.
 *
 * @param featureLevel feature level that the command needs; never changes for an existing command
 * @param effect effect on the size of the registry
 * @param isRepeatable whether a repeated command has no further effect and returns the first
 *     outcome, even without a session
 */
public record CommandRules(int featureLevel, Effect effect, boolean isRepeatable) {
  private static final CommandRules ADDS = new CommandRules(1, Effect.ADDS, false);
  private static final CommandRules ADDS_REPEATABLY = new CommandRules(1, Effect.ADDS, true);
  private static final CommandRules CHANGES = new CommandRules(1, Effect.CHANGES, false);
  private static final CommandRules REMOVES = new CommandRules(1, Effect.REMOVES, false);
  private static final CommandRules REMOVES_REPEATABLY = new CommandRules(1, Effect.REMOVES, true);

  /** The effect of a command on the size of the registry. */
  public enum Effect {
    /** The command may add data, so it is refused when disk or memory are nearly full. */
    ADDS,
    /** The command has no large effect on the size. */
    CHANGES,
    /**
     * The command frees space. Part of the limit for pending commands is reserved for such
     * commands, so they are accepted when others are refused.
     */
    REMOVES
  }

  /** The rules of a command. */
  public static CommandRules of(Command command) {
    return switch (command) {
      case Command.Register register -> ADDS_REPEATABLY;
      // The new metadata and tags may be longer than the old ones.
      case Command.Update update ->
          update.metadata().isPresent() || update.tags().isPresent() ? ADDS : CHANGES;
      // Without an incarnation, the repeated command could remove a later registration of the
      // instance.
      case Command.Deregister deregister ->
          deregister.incarnation() != 0 ? REMOVES_REPEATABLY : REMOVES;
      // The repeated command would create a second lease.
      case Command.GrantLease grant ->
          ADDS.withRaisedLimitsIf(
              grant.chosenId() != 0 || grant.ttlMillis() > InstanceRules.TTL_MILLIS_MAX);
      // The repeated command would not find the lease.
      case Command.RevokeLease revoke -> REMOVES;
      // The deadline depends on the timestamp of the entry, so the repeated command would move it.
      case Command.SetLifecycle set -> CHANGES;
      case Command.SetOverride set -> ADDS;
      // Another caller may have set the override, the spec or the key between two attempts.
      case Command.ClearOverride clear -> CHANGES;
      case Command.PutServiceSpec put -> ADDS;
      case Command.DeleteServiceSpec delete -> CHANGES;
      case Command.PutKey put -> ADDS.withRaisedLimitsIf(isLarge(put.value()));
      case Command.DeleteKeys delete -> CHANGES;
      case Command.Transact transact ->
          (puts(transact) ? ADDS : CHANGES).withRaisedLimitsIf(isLarge(transact));
      case Command.AnnounceCompaction announce ->
          new CommandRules(Features.HOSTS_LEVEL, Effect.CHANGES, false);
      // The guard may have been engaged again between two attempts.
      case Command.ReleaseGuard release -> CHANGES;
      // A late repeat could replace a newer state of the checks, or remove a host that is back.
      case Command.PutHost put -> new CommandRules(Features.HOSTS_LEVEL, Effect.ADDS, false);
      case Command.RemoveHost remove ->
          new CommandRules(Features.HOSTS_LEVEL, Effect.REMOVES, false);
      case Command.OpenSession open -> CHANGES;
      // The repeated command finds the rules as requested, and changes nothing.
      case Command.EditAccess(var edit) -> new CommandRules(level(edit), Effect.CHANGES, true);
      case Command.ExpireLeases expire -> CHANGES;
      case Command.PassDeadlines pass -> CHANGES;
      case Command.EngageGuard engage -> CHANGES;
      case Command.SuspectLeases suspect -> CHANGES;
      case Command.TrustLeases trust -> CHANGES;
      case Command.RaiseFeatureLevel raise -> CHANGES;
      case Command.CompactChanges compact -> CHANGES;
    };
  }

  /**
   * Returns whether a put that sets the same value and lease as before creates a revision.
   *
   * @param isRequested whether the command requests a revision
   */
  public static boolean putOfSameValueCreatesRevision(
      String foldedNamespace, boolean isRequested, int featureLevel) {
    // At feature level 3, the namespace decides, and all members ignore the field of the command:
    // versions that support only this level do not have the field.
    return featureLevel == Features.PUT_REVISION_BY_NAMESPACE_LEVEL
        ? foldedNamespace.equals("etcd")
        : featureLevel > Features.PUT_REVISION_BY_NAMESPACE_LEVEL && isRequested;
  }

  /** Returns the limits of keys at a feature level. */
  public static KeyLimits keyLimits(int featureLevel) {
    return featureLevel >= Features.HOSTS_LEVEL ? KeyLimits.RAISED : KeyLimits.FIRST;
  }

  private CommandRules withRaisedLimitsIf(boolean exceedsFirstLimits) {
    return exceedsFirstLimits ? new CommandRules(Features.HOSTS_LEVEL, effect, isRepeatable) : this;
  }

  private static boolean isLarge(ByteString value) {
    return value.size() > KeyLimits.FIRST.valueBytes();
  }

  private static boolean isLarge(Command.Transact transact) {
    return Stream.of(transact.compares(), transact.success(), transact.failure())
            .anyMatch(list -> list.size() > KeyLimits.FIRST.operations())
        || transact.values().anyMatch(CommandRules::isLarge);
  }

  private static int level(AccessEdit edit) {
    return edit instanceof AccessEdit.LogIn || edit instanceof AccessEdit.AddAdministrator
        ? Features.TOKEN_ORIGIN_LEVEL
        : Features.ACCESS_LEVEL;
  }

  private static boolean puts(Command.Transact transact) {
    return Stream.concat(transact.success().stream(), transact.failure().stream())
        .anyMatch(KeyOperation.Put.class::isInstance);
  }
}
