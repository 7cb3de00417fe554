package dev.rollcall.server.request;

import dev.rollcall.store.access.AccessTable;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.wire.HostRules;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Converts outcomes that refuse a command to {@link Refusal}s. */
public final class OutcomeRefusals {
  private static final Refusal HOST_IN_USE =
      new Refusal(
          ErrorReason.HOST_IN_USE,
          "a live host of another machine or role has this name, or another host has the lease:"
              + " choose another name, or remove that host");

  private static final Refusal HOST_FULL =
      new Refusal(
          ErrorReason.LEASE_FULL,
          "a host can describe at most %d instances, with %d bytes in total"
              .formatted(HostRules.SERVICES_MAX, HostRules.SERVICES_BYTES_MAX));

  private OutcomeRefusals() {}

  /**
   * Converts the outcome of a refused command.
   *
   * @throws IllegalArgumentException when the command was successful
   */
  public static Refusal of(Outcome outcome) {
    return find(outcome)
        .orElseThrow(() -> new IllegalArgumentException("not a refusal: " + outcome));
  }

  /** The refusal in an outcome, if the command was refused. */
  public static Optional<Refusal> find(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused
        ? Optional.of(refusal(refused))
        : Optional.empty();
  }

  private static Refusal refusal(Outcome.Refused outcome) {
    return switch (outcome) {
      case Outcome.InstanceNotFound o ->
          new Refusal(ErrorReason.INSTANCE_NOT_FOUND, "no such instance: " + o.key());
      case Outcome.LeaseNotFound o ->
          new Refusal(ErrorReason.LEASE_NOT_FOUND, "no such lease: " + o.leaseId());
      case Outcome.LeaseFull o ->
          new Refusal(
              ErrorReason.LEASE_FULL,
              "lease " + o.leaseId() + " can have at most " + o.instancesMax() + " instances");
      case Outcome.LeaseExists o ->
          new Refusal(ErrorReason.INVALID_REQUEST, "the lease exists already: " + o.leaseId());
      case Outcome.HostInUse o -> HOST_IN_USE;
      case Outcome.HostFull o -> HOST_FULL;
      case Outcome.LeaseKeysFull o -> refusedKeys(o);
      case Outcome.TooManyKeys o -> refusedKeys();
      case Outcome.StaleIncarnation o -> stale(o);
      case Outcome.IncarnationReused o ->
          new Refusal(
              ErrorReason.INVALID_REQUEST,
              "the incarnation is registered with other content: " + o.key());
      case Outcome.LeaseOfOtherNamespace o ->
          new Refusal(
              ErrorReason.INVALID_REQUEST,
              "all instances and keys of a lease must be in one namespace: lease " + o.leaseId());
      case Outcome.SpecNotFound o ->
          new Refusal(ErrorReason.SPEC_NOT_FOUND, "the service has no spec");
      case Outcome.RevisionMismatch o ->
          new Refusal(
              ErrorReason.REVISION_MISMATCH,
              o.actual() == 0
                  ? "there is no such record; nothing was changed"
                  : "the record is at revision " + o.actual() + "; nothing was changed",
              Map.of("revision", Long.toString(o.actual())));
      case Outcome.FeatureLevelHigher o ->
          new Refusal(
              ErrorReason.INVALID_CHANGE,
              "the feature level is " + o.agreed() + " and cannot be lowered");
      case Outcome.FeatureLevelTooLow o -> refusedLevel(o);
      case Outcome.SessionExpired o ->
          new Refusal(
              ErrorReason.SESSION_EXPIRED,
              "no such session: " + o.sessionId() + "; the command was not executed");
      case Outcome.RequestTooOld o ->
          new Refusal(
              ErrorReason.REQUEST_TOO_OLD,
              "the request with sequence "
                  + o.sequence()
                  + " is too old: its outcome is no longer stored; it was not executed");
      case Outcome.LastAdministrator o ->
          new Refusal(
              ErrorReason.INVALID_CHANGE,
              "no role could change access any more; first give another role the right ADMIN, and a"
                  + " token or a password");
      case Outcome.TooManyRules o ->
          new Refusal(
              ErrorReason.INVALID_CHANGE,
              "at most %d roles, %d grants of a role, and %d tokens: remove unused ones"
                  .formatted(
                      AccessTable.ROLES_MAX, AccessTable.GRANTS_MAX, AccessTable.TOKENS_MAX));
      case Outcome.AccessOutdated o ->
          new Refusal(
              ErrorReason.NO_QUORUM,
              "the access rules were changed during the request; it was not executed");
    };
  }

  private static Refusal stale(Outcome.StaleIncarnation o) {
    return new Refusal(
        ErrorReason.STALE_INCARNATION,
        "another process has registered %s since, with incarnation %d"
            .formatted(o.key(), o.incarnation()),
        Map.of("incarnation", Long.toString(o.incarnation())));
  }

  private static Refusal refusedLevel(Outcome.FeatureLevelTooLow low) {
    return new Refusal(
        ErrorReason.FEATURE_LEVEL_TOO_LOW,
        "the request needs feature level %d, and the cluster uses level %d; nothing was executed"
            .formatted(low.needed(), low.agreed()),
        Map.of("needed", Integer.toString(low.needed()), "agreed", Integer.toString(low.agreed())));
  }

  private static Refusal refusedKeys(Outcome.LeaseKeysFull full) {
    return new Refusal(
        ErrorReason.LEASE_FULL,
        "lease %d can have at most %s"
            .formatted(
                full.leaseId(),
                byLevel(
                    limits -> "%d keys with %d bytes".formatted(limits.keys(), limits.bytes()))));
  }

  private static Refusal refusedKeys() {
    return new Refusal(
        ErrorReason.TOO_MANY_KEYS,
        "one request can %s; nothing was changed"
            .formatted(
                byLevel(limits ->
                    "delete %d keys with %d bytes, and read %d bytes"
                        .formatted(limits.keys(), limits.bytes(), limits.readBytes()))));
  }

  /** Describes the limits of both feature levels, since an outcome does not contain the level. */
  private static String byLevel(Function<KeyLimits, String> text) {
    return "%s (below feature level %d: %s)"
        .formatted(text.apply(KeyLimits.RAISED), Features.HOSTS_LEVEL, text.apply(KeyLimits.FIRST));
  }
}
