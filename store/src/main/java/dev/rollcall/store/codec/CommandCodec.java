package dev.rollcall.store.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rollcall.storage.v1.AnnounceCompactionCommand;
import dev.rollcall.storage.v1.Asker;
import dev.rollcall.storage.v1.CommandRecord;
import dev.rollcall.storage.v1.CompactChangesCommand;
import dev.rollcall.storage.v1.EngageGuardCommand;
import dev.rollcall.storage.v1.ExpireLeasesCommand;
import dev.rollcall.storage.v1.GrantChosenLeaseCommand;
import dev.rollcall.storage.v1.PassDeadlinesCommand;
import dev.rollcall.storage.v1.SuspectLeasesCommand;
import dev.rollcall.storage.v1.TrustLeasesCommand;
import dev.rollcall.storage.v1.UpdateCommand;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InstanceStateCodec;
import dev.rollcall.store.instance.Interner;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.Status;
import dev.rollcall.v1.DeleteServiceSpecRequest;
import dev.rollcall.v1.DeregisterRequest;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.MetadataPatch;
import dev.rollcall.v1.OpenSessionRequest;
import dev.rollcall.v1.PutServiceSpecRequest;
import dev.rollcall.v1.RaiseFeatureLevelRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.ReleaseGuardRequest;
import dev.rollcall.v1.RevokeLeaseRequest;
import dev.rollcall.v1.SetLifecycleRequest;
import dev.rollcall.v1.SetOverrideRequest;
import dev.rollcall.v1.TagsPatch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Converts commands between Protobuf messages and Java objects, and encodes requests as log
 * entries. Equal requests have equal bytes.
 */
public final class CommandCodec {
  private CommandCodec() {}

  /** Encodes a request for the log, or to forward it to the leader. */
  public static byte[] encode(Request request) {
    var builder = withoutCommand(request);
    switch (request.command()) {
      case Command.Register register -> builder.setRegister(toMessage(register));
      case Command.Update update -> builder.setUpdate(toMessage(update));
      case Command.Deregister deregister ->
          builder.setDeregister(
              DeregisterRequest.newBuilder()
                  .setKey(InstanceCodec.toMessage(deregister.key()))
                  .setIncarnation(deregister.incarnation()));
      case Command.ExpireLeases expire ->
          builder.setExpireLeases(
              ExpireLeasesCommand.newBuilder().addAllLeaseIds(expire.leaseIds()));
      case Command.GrantLease grant -> setGrant(builder, grant);
      case Command.RevokeLease(long leaseId) ->
          builder.setRevokeLease(RevokeLeaseRequest.newBuilder().setLeaseId(leaseId));
      case Command.SetLifecycle set -> builder.setSetLifecycle(toMessage(set));
      case Command.SetOverride set -> builder.setSetOverride(toMessage(set));
      case Command.ClearOverride(InstanceKey key) ->
          builder.setClearOverride(InstanceCodec.toMessage(key));
      case Command.PutServiceSpec put -> builder.setPutServiceSpec(toMessage(put));
      case Command.DeleteServiceSpec delete -> builder.setDeleteServiceSpec(toMessage(delete));
      case Command.EngageGuard(var foldedNamespace) ->
          builder.setEngageGuard(EngageGuardCommand.newBuilder().setNamespace(foldedNamespace));
      case Command.ReleaseGuard(var foldedNamespace, var actor) ->
          builder.setReleaseGuard(
              ReleaseGuardRequest.newBuilder().setNamespace(foldedNamespace).setActor(actor));
      case Command.SuspectLeases(var leaseIds) ->
          builder.setSuspectLeases(SuspectLeasesCommand.newBuilder().addAllLeaseIds(leaseIds));
      case Command.TrustLeases(var leaseIds) ->
          builder.setTrustLeases(TrustLeasesCommand.newBuilder().addAllLeaseIds(leaseIds));
      case Command.PassDeadlines() ->
          builder.setPassDeadlines(PassDeadlinesCommand.getDefaultInstance());
      case Command.CompactChanges(long revision) ->
          builder.setCompactChanges(CompactChangesCommand.newBuilder().setRevision(revision));
      case Command.AnnounceCompaction(long revision) ->
          builder.setAnnounceCompaction(
              AnnounceCompactionCommand.newBuilder().setRevision(revision));
      case Command.RaiseFeatureLevel(int level, boolean isFounding) ->
          builder
              .setRaiseFeatureLevel(RaiseFeatureLevelRequest.newBuilder().setLevel(level))
              .setFounding(isFounding);
      case Command.PutKey put ->
          builder
              .setPutKey(KeyCommandCodec.toMessage(put))
              .setEqualPutIsChange(put.putOfSameValueCreatesRevision());
      case Command.DeleteKeys delete -> builder.setDeleteKeys(KeyCommandCodec.toMessage(delete));
      case Command.Transact transact ->
          builder
              .setTransact(KeyCommandCodec.toMessage(transact))
              .setEqualPutIsChange(transact.putOfSameValueCreatesRevision());
      case Command.PutHost(var message) -> builder.setPutHost(message);
      case Command.RemoveHost(var message) -> builder.setRemoveHost(message);
      case Command.OpenSession() -> builder.setOpenSession(OpenSessionRequest.getDefaultInstance());
      case Command.EditAccess(var edit) -> builder.setEditAccess(AccessCodec.toMessage(edit));
    }
    return ProtoBytes.of(builder.build());
  }

  private static CommandRecord.Builder withoutCommand(Request request) {
    var builder = CommandRecord.newBuilder();
    request
        .repeat()
        .ifPresent(repeat ->
            builder
                .setSessionId(repeat.sessionId())
                .setSequence(repeat.sequence())
                .setLowestUnacknowledged(repeat.lowestUnacknowledged()));
    if (!request.caller().equals(Request.Caller.NOBODY)) {
      builder.setAsker(
          Asker.newBuilder()
              .setName(request.caller().name())
              .setAccessEpoch(request.caller().accessEpoch()));
    }
    return builder;
  }

  /**
   * Decodes a request.
   *
   * @throws InvalidRequest when the bytes are not a request, or this version does not support it
   */
  public static Request decode(byte[] bytes) {
    return decode(bytes, Interner.NONE);
  }

  public static Request decode(byte[] bytes, Interner interner) {
    CommandRecord message;
    try {
      message = CommandRecord.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new InvalidRequest(Rule.OTHER, "not a command: " + e.getMessage());
    }
    Optional<Request.Repeat> repeat =
        message.getSessionId() == 0
            ? Optional.empty()
            : Optional.of(
                new Request.Repeat(
                    message.getSessionId(),
                    message.getSequence(),
                    message.getLowestUnacknowledged()));
    var caller =
        message.hasAsker()
            ? new Request.Caller(
                interner.text(message.getAsker().getName()), message.getAsker().getAccessEpoch())
            : Request.Caller.NOBODY;
    return new Request(decode(message, interner), repeat, caller);
  }

  private static Command decode(CommandRecord message, Interner interner) {
    return switch (message.getCommandCase()) {
      case REGISTER ->
          fromMessage(
              message.getRegister(), instance -> InstanceCodec.fromMessage(instance, interner));
      case UPDATE -> fromMessage(message.getUpdate());
      case DEREGISTER -> fromMessage(message.getDeregister());
      case EXPIRE_LEASES -> new Command.ExpireLeases(message.getExpireLeases().getLeaseIdsList());
      case GRANT_LEASE -> fromMessage(message.getGrantLease());
      case GRANT_CHOSEN_LEASE -> fromMessage(message.getGrantChosenLease());
      case REVOKE_LEASE -> fromMessage(message.getRevokeLease());
      case SET_LIFECYCLE -> fromMessage(message.getSetLifecycle());
      case SET_OVERRIDE -> fromMessage(message.getSetOverride());
      case CLEAR_OVERRIDE ->
          new Command.ClearOverride(InstanceCodec.fromMessage(message.getClearOverride()));
      case PUT_SERVICE_SPEC -> fromMessage(message.getPutServiceSpec());
      case DELETE_SERVICE_SPEC -> fromMessage(message.getDeleteServiceSpec());
      case ENGAGE_GUARD -> new Command.EngageGuard(message.getEngageGuard().getNamespace());
      case RELEASE_GUARD -> fromMessage(message.getReleaseGuard());
      case SUSPECT_LEASES ->
          new Command.SuspectLeases(message.getSuspectLeases().getLeaseIdsList());
      case TRUST_LEASES -> new Command.TrustLeases(message.getTrustLeases().getLeaseIdsList());
      case COMPACT_CHANGES -> new Command.CompactChanges(message.getCompactChanges().getRevision());
      case PASS_DEADLINES -> new Command.PassDeadlines();
      case RAISE_FEATURE_LEVEL ->
          new Command.RaiseFeatureLevel(
              message.getRaiseFeatureLevel().getLevel(), message.getFounding());
      case ANNOUNCE_COMPACTION ->
          new Command.AnnounceCompaction(message.getAnnounceCompaction().getRevision());
      case PUT_KEY ->
          KeyCommandCodec.fromMessage(message.getPutKey(), message.getEqualPutIsChange());
      case DELETE_KEYS -> KeyCommandCodec.fromMessage(message.getDeleteKeys());
      case TRANSACT ->
          KeyCommandCodec.fromMessage(message.getTransact(), message.getEqualPutIsChange());
      case PUT_HOST -> new Command.PutHost(message.getPutHost());
      case REMOVE_HOST -> new Command.RemoveHost(message.getRemoveHost());
      case OPEN_SESSION -> new Command.OpenSession();
      case EDIT_ACCESS -> new Command.EditAccess(AccessCodec.fromMessage(message.getEditAccess()));
      case COMMAND_NOT_SET ->
          throw new InvalidRequest(
              Rule.OTHER, "the command is missing, or this version does not support it");
    };
  }

  private static RegisterRequest toMessage(Command.Register register) {
    var builder = RegisterRequest.newBuilder();
    for (var instance : register.instances()) {
      builder.addInstances(InstanceCodec.toMessage(instance));
    }
    switch (register.lease()) {
      case LeaseChoice.NewLease(long ttlMillis) -> builder.setTtlMillis(ttlMillis);
      case LeaseChoice.ExistingLease(long leaseId) -> builder.setLeaseId(leaseId);
      case LeaseChoice.DefaultLease() -> {}
    }
    return builder.build();
  }

  /**
   * Converts a registration from a message.
   *
   * @param instances converts an instance
   */
  static Command fromMessage(
      RegisterRequest message, Function<dev.rollcall.v1.Instance, Instance> instances) {
    LeaseChoice lease =
        switch (message.getKeeperCase()) {
          case TTL_MILLIS -> new LeaseChoice.NewLease(message.getTtlMillis());
          case LEASE_ID -> new LeaseChoice.ExistingLease(message.getLeaseId());
          case KEEPER_NOT_SET -> new LeaseChoice.DefaultLease();
        };
    return new Command.Register(message.getInstancesList().stream().map(instances).toList(), lease);
  }

  static Command fromMessage(DeregisterRequest message) {
    return new Command.Deregister(
        InstanceCodec.fromMessage(message.getKey()), message.getIncarnation());
  }

  private static void setGrant(CommandRecord.Builder entry, Command.GrantLease grant) {
    if (grant.chosenId() == 0) {
      entry.setGrantLease(
          GrantLeaseRequest.newBuilder()
              .setNamespace(grant.foldedNamespace())
              .setTtlMillis(grant.ttlMillis()));
    } else {
      entry.setGrantChosenLease(
          GrantChosenLeaseCommand.newBuilder()
              .setNamespace(grant.foldedNamespace())
              .setTtlMillis(grant.ttlMillis())
              .setLeaseId(grant.chosenId()));
    }
  }

  private static Command fromMessage(GrantChosenLeaseCommand message) {
    return new Command.GrantLease(
        message.getNamespace(), message.getTtlMillis(), message.getLeaseId());
  }

  static Command fromMessage(GrantLeaseRequest message) {
    return new Command.GrantLease(message.getNamespace(), message.getTtlMillis());
  }

  static Command fromMessage(RevokeLeaseRequest message) {
    return new Command.RevokeLease(message.getLeaseId());
  }

  static Command fromMessage(ReleaseGuardRequest message) {
    return new Command.ReleaseGuard(message.getNamespace(), message.getActor());
  }

  private static SetLifecycleRequest toMessage(Command.SetLifecycle set) {
    return SetLifecycleRequest.newBuilder()
        .setKey(InstanceCodec.toMessage(set.key()))
        .setIncarnation(set.incarnation())
        .setLifecycle(InstanceStateCodec.toMessage(set.lifecycle()))
        .setGraceMillis(set.graceMillis())
        .build();
  }

  static Command fromMessage(SetLifecycleRequest message) {
    return new Command.SetLifecycle(
        InstanceCodec.fromMessage(message.getKey()),
        message.getIncarnation(),
        InstanceStateCodec.lifecycle(message.getLifecycle()),
        message.getGraceMillis());
  }

  private static SetOverrideRequest toMessage(Command.SetOverride set) {
    return SetOverrideRequest.newBuilder()
        .setKey(InstanceCodec.toMessage(set.key()))
        .setStatus(InstanceCodec.toMessage(set.status()))
        .setActor(set.actor())
        .setReason(set.reason())
        .setTtlMillis(set.ttlMillis())
        .build();
  }

  static Command fromMessage(SetOverrideRequest message) {
    return new Command.SetOverride(
        InstanceCodec.fromMessage(message.getKey()),
        InstanceCodec.status(message.getStatus()),
        message.getActor(),
        message.getReason(),
        message.getTtlMillis());
  }

  private static PutServiceSpecRequest toMessage(Command.PutServiceSpec put) {
    var builder = PutServiceSpecRequest.newBuilder().setSpec(SpecCodec.toMessage(put.spec()));
    put.expectedRevision().ifPresent(builder::setExpectedRevision);
    return builder.build();
  }

  static Command.PutServiceSpec fromMessage(PutServiceSpecRequest message) {
    return new Command.PutServiceSpec(
        SpecCodec.fromMessage(message.getSpec()),
        message.hasExpectedRevision()
            ? OptionalLong.of(message.getExpectedRevision())
            : OptionalLong.empty());
  }

  private static DeleteServiceSpecRequest toMessage(Command.DeleteServiceSpec delete) {
    var builder =
        DeleteServiceSpecRequest.newBuilder()
            .setNamespace(delete.service().namespace())
            .setService(delete.service().name());
    delete.expectedRevision().ifPresent(builder::setExpectedRevision);
    return builder.build();
  }

  static Command fromMessage(DeleteServiceSpecRequest message) {
    return new Command.DeleteServiceSpec(
        new ServiceKey(message.getNamespace(), message.getService()),
        message.hasExpectedRevision()
            ? OptionalLong.of(message.getExpectedRevision())
            : OptionalLong.empty());
  }

  private static UpdateCommand toMessage(Command.Update update) {
    var builder =
        UpdateCommand.newBuilder()
            .setKey(InstanceCodec.toMessage(update.key()))
            .setIncarnation(update.incarnation())
            .setExpectedRevision(update.expectedRevision());
    update.status().ifPresent(status -> builder.setStatus(InstanceCodec.toMessage(status)));
    update.weight().ifPresent(builder::setWeight);
    update
        .metadata()
        .ifPresent(
            entries -> builder.setMetadata(MetadataPatch.newBuilder().putAllEntries(entries)));
    update.tags().ifPresent(values -> builder.setTags(TagsPatch.newBuilder().addAllValues(values)));
    return builder.build();
  }

  static Command fromMessage(UpdateCommand message) {
    Optional<Status> status =
        message.hasStatus()
            ? Optional.of(InstanceCodec.status(message.getStatus()))
            : Optional.empty();
    OptionalInt weight =
        message.hasWeight()
            ? OptionalInt.of(InstanceCodec.weight(message.getWeight()))
            : OptionalInt.empty();
    Optional<SortedMap<String, String>> metadata =
        message.hasMetadata()
            ? Optional.of(new TreeMap<>(message.getMetadata().getEntriesMap()))
            : Optional.empty();
    Optional<List<String>> tags =
        message.hasTags() ? Optional.of(message.getTags().getValuesList()) : Optional.empty();
    return new Command.Update(
        InstanceCodec.fromMessage(message.getKey()),
        message.getIncarnation(),
        message.getExpectedRevision(),
        status,
        weight,
        metadata,
        tags);
  }
}
