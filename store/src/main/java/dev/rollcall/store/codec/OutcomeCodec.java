package dev.rollcall.store.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rollcall.storage.v1.EmptyOutcome;
import dev.rollcall.storage.v1.FeatureLevelTooLowOutcome;
import dev.rollcall.storage.v1.LeaseFullOutcome;
import dev.rollcall.storage.v1.LeaseGrantedOutcome;
import dev.rollcall.storage.v1.LeasesExpiredOutcome;
import dev.rollcall.storage.v1.LeasesJudgedOutcome;
import dev.rollcall.storage.v1.OutcomeRecord;
import dev.rollcall.storage.v1.RegisteredOutcome;
import dev.rollcall.storage.v1.StaleIncarnationOutcome;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.store.instance.InstanceStateCodec;

/**
 * Encodes and decodes outcomes, for responses to forwarded commands and for the rows of sessions.
 */
public final class OutcomeCodec {
  private static final EmptyOutcome EMPTY = EmptyOutcome.getDefaultInstance();

  private OutcomeCodec() {}

  /** Encodes an outcome. Equal outcomes have equal bytes. */
  public static byte[] encode(Outcome outcome) {
    var builder = OutcomeRecord.newBuilder().setRevision(outcome.revision());
    switch (outcome) {
      case Outcome.Registered o ->
          builder.setRegistered(
              RegisteredOutcome.newBuilder().setLeaseId(o.leaseId()).setTtlMillis(o.ttlMillis()));
      case Outcome.Updated o -> builder.setUpdated(o.instance().message());
      case Outcome.Deregistered o -> builder.setDeregistered(EMPTY);
      case Outcome.LeasesExpired o ->
          builder.setLeasesExpired(
              LeasesExpiredOutcome.newBuilder().setLeases(o.leases()).setInstances(o.instances()));
      case Outcome.LeaseGranted o ->
          builder.setLeaseGranted(
              LeaseGrantedOutcome.newBuilder().setLeaseId(o.leaseId()).setTtlMillis(o.ttlMillis()));
      case Outcome.LeaseRevoked o -> builder.setLeaseRevoked(o.instances());
      case Outcome.OverrideSet o ->
          builder.setOverrideSet(InstanceStateCodec.toMessage(o.override()));
      case Outcome.OverrideCleared o -> builder.setOverrideCleared(o.existed());
      case Outcome.SpecPut o -> builder.setSpecPut(SpecCodec.toMessage(o.spec()));
      case Outcome.SpecDeleted o -> builder.setSpecDeleted(EMPTY);
      case Outcome.SpecNotFound o -> builder.setSpecNotFound(EMPTY);
      case Outcome.RevisionMismatch o -> builder.setRevisionMismatch(o.actual());
      case Outcome.GuardEngaged o -> builder.setGuardEngaged(EMPTY);
      case Outcome.GuardReleased o -> builder.setGuardReleased(o.suspects());
      case Outcome.GuardNotEngaged o -> builder.setGuardNotEngaged(EMPTY);
      case Outcome.LeasesMarked o ->
          builder.setLeasesJudged(
              LeasesJudgedOutcome.newBuilder().setLeases(o.leases()).setInstances(o.instances()));
      case Outcome.FeatureLevelRaised o -> builder.setFeatureLevelRaised(o.level());
      case Outcome.FeatureLevelHigher o -> builder.setFeatureLevelHigher(o.agreed());
      case Outcome.FeatureLevelTooLow o ->
          builder.setFeatureLevelTooLow(
              FeatureLevelTooLowOutcome.newBuilder().setNeeded(o.needed()).setAgreed(o.agreed()));
      case Outcome.ChangesCompacted o -> builder.setChangesCompacted(o.compactRevision());
      case Outcome.CompactionAnnounced o -> builder.setCompactionAnnounced(o.isNew());
      case Outcome.LeaseExists o -> builder.setLeaseExists(o.leaseId());
      case Outcome.HostEdited o -> builder.setHostEdited(o.isChanged());
      case Outcome.HostInUse o -> builder.setHostInUse(EMPTY);
      case Outcome.HostFull o -> builder.setHostFull(EMPTY);
      case Outcome.SessionOpened o -> builder.setSessionOpened(o.sessionId());
      case Outcome.AccessEdited o -> builder.setAccessEdited(o.isChanged());
      case Outcome.LastAdministrator o -> builder.setLastAdministrator(EMPTY);
      case Outcome.TooManyRules o -> builder.setTooManyRules(EMPTY);
      case Outcome.AccessOutdated o -> builder.setAccessOutdated(o.epoch());
      case Outcome.Nothing o -> builder.setNothing(EMPTY);
      case Outcome.InstanceNotFound o ->
          builder.setInstanceNotFound(InstanceCodec.toMessage(o.key()));
      case Outcome.LeaseNotFound o -> builder.setLeaseNotFound(o.leaseId());
      case Outcome.LeaseFull o -> builder.setLeaseFull(toMessage(o));
      case Outcome.StaleIncarnation o ->
          builder.setStaleIncarnation(
              StaleIncarnationOutcome.newBuilder()
                  .setKey(InstanceCodec.toMessage(o.key()))
                  .setIncarnation(o.incarnation()));
      case Outcome.IncarnationReused o ->
          builder.setIncarnationReused(InstanceCodec.toMessage(o.key()));
      case Outcome.LeaseOfOtherNamespace o -> builder.setLeaseOfOtherNamespace(o.leaseId());
      case Outcome.KeyPut o -> builder.setKeyPut(KeyOutcomeCodec.toMessage(o));
      case Outcome.KeysDeleted o -> builder.setKeysDeleted(o.keys());
      case Outcome.Transacted o -> builder.setTransacted(KeyOutcomeCodec.toMessage(o));
      case Outcome.LeaseKeysFull o -> builder.setLeaseKeysFull(o.leaseId());
      case Outcome.TooManyKeys o -> builder.setTooManyKeys(EMPTY);
      case Outcome.SessionExpired o -> builder.setSessionExpired(o.sessionId());
      case Outcome.RequestTooOld o -> builder.setRequestTooOld(o.sequence());
    }
    return ProtoBytes.of(builder.build());
  }

  /**
   * Decodes an outcome.
   *
   * @throws IllegalArgumentException when the bytes are not an outcome, or this version does not
   *     support it
   */
  public static Outcome decode(byte[] bytes) {
    try {
      return decode(OutcomeRecord.parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not an outcome: " + e.getMessage(), e);
    }
  }

  private static Outcome decode(OutcomeRecord message) {
    long revision = message.getRevision();
    return switch (message.getOutcomeCase()) {
      case REGISTERED -> registered(revision, message.getRegistered());
      case UPDATED ->
          new Outcome.Updated(revision, InstanceCodec.registeredFromMessage(message.getUpdated()));
      case DEREGISTERED -> new Outcome.Deregistered(revision);
      case LEASES_EXPIRED -> expired(revision, message.getLeasesExpired());
      case LEASE_GRANTED -> granted(revision, message.getLeaseGranted());
      case LEASE_REVOKED -> new Outcome.LeaseRevoked(revision, message.getLeaseRevoked());
      case OVERRIDE_SET ->
          new Outcome.OverrideSet(
              revision, InstanceStateCodec.fromMessage(message.getOverrideSet()));
      case OVERRIDE_CLEARED -> new Outcome.OverrideCleared(revision, message.getOverrideCleared());
      case SPEC_PUT ->
          new Outcome.SpecPut(revision, SpecCodec.registeredFromMessage(message.getSpecPut()));
      case SPEC_DELETED -> new Outcome.SpecDeleted(revision);
      case SPEC_NOT_FOUND -> new Outcome.SpecNotFound(revision);
      case REVISION_MISMATCH ->
          new Outcome.RevisionMismatch(revision, message.getRevisionMismatch());
      case GUARD_ENGAGED -> new Outcome.GuardEngaged(revision);
      case GUARD_RELEASED -> new Outcome.GuardReleased(revision, message.getGuardReleased());
      case GUARD_NOT_ENGAGED -> new Outcome.GuardNotEngaged(revision);
      case LEASES_JUDGED -> marked(revision, message.getLeasesJudged());
      case FEATURE_LEVEL_RAISED ->
          new Outcome.FeatureLevelRaised(revision, message.getFeatureLevelRaised());
      case FEATURE_LEVEL_HIGHER ->
          new Outcome.FeatureLevelHigher(revision, message.getFeatureLevelHigher());
      case FEATURE_LEVEL_TOO_LOW -> tooLow(revision, message.getFeatureLevelTooLow());
      case CHANGES_COMPACTED ->
          new Outcome.ChangesCompacted(revision, message.getChangesCompacted());
      case COMPACTION_ANNOUNCED ->
          new Outcome.CompactionAnnounced(revision, message.getCompactionAnnounced());
      case LEASE_EXISTS -> new Outcome.LeaseExists(revision, message.getLeaseExists());
      case HOST_EDITED -> new Outcome.HostEdited(revision, message.getHostEdited());
      case HOST_IN_USE -> new Outcome.HostInUse(revision);
      case HOST_FULL -> new Outcome.HostFull(revision);
      case SESSION_OPENED -> new Outcome.SessionOpened(revision, message.getSessionOpened());
      case ACCESS_EDITED -> new Outcome.AccessEdited(revision, message.getAccessEdited());
      case LAST_ADMINISTRATOR -> new Outcome.LastAdministrator(revision);
      case TOO_MANY_RULES -> new Outcome.TooManyRules(revision);
      case ACCESS_OUTDATED -> new Outcome.AccessOutdated(revision, message.getAccessOutdated());
      case NOTHING -> new Outcome.Nothing(revision);
      case INSTANCE_NOT_FOUND ->
          new Outcome.InstanceNotFound(
              revision, InstanceCodec.fromMessage(message.getInstanceNotFound()));
      case LEASE_NOT_FOUND -> new Outcome.LeaseNotFound(revision, message.getLeaseNotFound());
      case LEASE_FULL -> full(revision, message.getLeaseFull());
      case STALE_INCARNATION -> stale(revision, message.getStaleIncarnation());
      case INCARNATION_REUSED ->
          new Outcome.IncarnationReused(
              revision, InstanceCodec.fromMessage(message.getIncarnationReused()));
      case LEASE_OF_OTHER_NAMESPACE ->
          new Outcome.LeaseOfOtherNamespace(revision, message.getLeaseOfOtherNamespace());
      case KEY_PUT -> KeyOutcomeCodec.keyPut(revision, message.getKeyPut());
      case KEYS_DELETED -> new Outcome.KeysDeleted(revision, message.getKeysDeleted());
      case TRANSACTED -> KeyOutcomeCodec.transacted(revision, message.getTransacted());
      case LEASE_KEYS_FULL -> new Outcome.LeaseKeysFull(revision, message.getLeaseKeysFull());
      case TOO_MANY_KEYS -> new Outcome.TooManyKeys(revision);
      case SESSION_EXPIRED -> new Outcome.SessionExpired(revision, message.getSessionExpired());
      case REQUEST_TOO_OLD -> new Outcome.RequestTooOld(revision, message.getRequestTooOld());
      case OUTCOME_NOT_SET ->
          throw new IllegalArgumentException(
              "the outcome is missing, or this version does not support it");
    };
  }

  private static LeaseFullOutcome.Builder toMessage(Outcome.LeaseFull full) {
    return LeaseFullOutcome.newBuilder()
        .setLeaseId(full.leaseId())
        .setInstancesMax(full.instancesMax());
  }

  private static Outcome registered(long revision, RegisteredOutcome message) {
    return new Outcome.Registered(revision, message.getLeaseId(), message.getTtlMillis());
  }

  private static Outcome expired(long revision, LeasesExpiredOutcome message) {
    return new Outcome.LeasesExpired(revision, message.getLeases(), message.getInstances());
  }

  private static Outcome granted(long revision, LeaseGrantedOutcome message) {
    return new Outcome.LeaseGranted(revision, message.getLeaseId(), message.getTtlMillis());
  }

  private static Outcome stale(long revision, StaleIncarnationOutcome message) {
    return new Outcome.StaleIncarnation(
        revision, InstanceCodec.fromMessage(message.getKey()), message.getIncarnation());
  }

  private static Outcome full(long revision, LeaseFullOutcome message) {
    return new Outcome.LeaseFull(revision, message.getLeaseId(), message.getInstancesMax());
  }

  private static Outcome marked(long revision, LeasesJudgedOutcome message) {
    return new Outcome.LeasesMarked(revision, message.getLeases(), message.getInstances());
  }

  private static Outcome tooLow(long revision, FeatureLevelTooLowOutcome message) {
    return new Outcome.FeatureLevelTooLow(revision, message.getNeeded(), message.getAgreed());
  }
}
