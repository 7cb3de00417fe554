package dev.rollcall.store.codec;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.rollcall.storage.v1.UpdateCommand;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.filter.Filter;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.store.kv.KeyRules;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.v1.ClearOverrideRequest;
import dev.rollcall.v1.DeleteKeysRequest;
import dev.rollcall.v1.DeleteServiceSpecRequest;
import dev.rollcall.v1.DeregisterRequest;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.PutKeyRequest;
import dev.rollcall.v1.PutServiceSpecRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.ReleaseGuardRequest;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.v1.RevokeLeaseRequest;
import dev.rollcall.v1.SetLifecycleRequest;
import dev.rollcall.v1.SetOverrideRequest;
import dev.rollcall.v1.TransactRequest;
import dev.rollcall.v1.UpdateRequest;
import dev.rollcall.v1.WriteId;
import java.util.Optional;

/**
 * Converts requests of clients to commands with {@link CommandCodec}, adds the session and sequence
 * number of the write, and checks the rules that apply only to new requests. Every method throws
 * {@link InvalidRequest} when a request breaks a rule.
 */
public final class RequestCodec {
  private RequestCodec() {}

  /** Converts a request to register instances. */
  public static Request fromMessage(RegisterRequest message) {
    return Request.of(CommandCodec.fromMessage(message, InstanceCodec::fromMessage));
  }

  /** Converts a request to change fields of an instance. */
  public static Request fromMessage(UpdateRequest message) {
    var update =
        UpdateCommand.newBuilder()
            .setKey(message.getKey())
            .setIncarnation(message.getIncarnation())
            .setExpectedRevision(message.getExpectedRevision());
    if (message.hasStatus()) {
      update.setStatusValue(message.getStatusValue());
    }
    if (message.hasWeight()) {
      update.setWeight(message.getWeight());
    }
    if (message.hasMetadata()) {
      update.setMetadata(message.getMetadata());
    }
    if (message.hasTags()) {
      update.setTags(message.getTags());
    }
    return new Request(
        CommandCodec.fromMessage(update.build()),
        repeat(message.getSessionId(), message.getSequence(), message.getLowestUnacknowledged()));
  }

  /**
   * Converts a request to record a host. Fields of later versions are dropped: the catalog would
   * store them, and members that know them would apply the command differently.
   */
  public static Request fromMessage(PutHostRequest message) {
    return Request.of(new Command.PutHost(withKnownFields(PutHostRequest.parser(), message)));
  }

  /** Converts a request to remove a host. */
  public static Request fromMessage(RemoveHostRequest message) {
    return Request.of(new Command.RemoveHost(withKnownFields(RemoveHostRequest.parser(), message)));
  }

  private static <M extends Message> M withKnownFields(Parser<M> parser, M message) {
    try {
      return DiscardUnknownFieldsParser.wrap(parser).parseFrom(message.toByteString());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a message cannot be read from its own bytes", e);
    }
  }

  /** Converts a request to remove an instance. */
  public static Request fromMessage(DeregisterRequest message) {
    return Request.of(CommandCodec.fromMessage(message));
  }

  /** Converts a request to create a lease without instances. */
  public static Request fromMessage(GrantLeaseRequest message) {
    Lease.requireTtl(message.getTtlMillis());
    return new Request(
        CommandCodec.fromMessage(message),
        repeat(message.getSessionId(), message.getSequence(), message.getLowestUnacknowledged()));
  }

  /** Converts a request to revoke a lease. */
  public static Request fromMessage(RevokeLeaseRequest message) {
    return Request.of(CommandCodec.fromMessage(message));
  }

  /** Converts a request to change the lifecycle stage of an instance. */
  public static Request fromMessage(SetLifecycleRequest message) {
    return new Request(
        CommandCodec.fromMessage(message),
        repeat(message.getSessionId(), message.getSequence(), message.getLowestUnacknowledged()));
  }

  /** Converts a request to override a status. */
  public static Request fromMessage(SetOverrideRequest message) {
    return new Request(
        CommandCodec.fromMessage(message),
        repeat(message.getSessionId(), message.getSequence(), message.getLowestUnacknowledged()));
  }

  /** Converts a request to remove an override. */
  public static Request fromMessage(ClearOverrideRequest message) {
    return new Request(
        new Command.ClearOverride(InstanceCodec.fromMessage(message.getKey())),
        repeat(message.getSessionId(), message.getSequence(), message.getLowestUnacknowledged()));
  }

  /** Converts a request to set the spec of a service. */
  public static Request fromMessage(PutServiceSpecRequest message) {
    var put = CommandCodec.fromMessage(message);
    put.spec().subsets().values().forEach(Filter::parse);
    return new Request(
        put,
        repeat(message.getSessionId(), message.getSequence(), message.getLowestUnacknowledged()));
  }

  /** Converts a request to delete the spec of a service. */
  public static Request fromMessage(DeleteServiceSpecRequest message) {
    return new Request(
        CommandCodec.fromMessage(message),
        repeat(message.getSessionId(), message.getSequence(), message.getLowestUnacknowledged()));
  }

  /** Converts a request to set a key. */
  public static Request fromMessage(PutKeyRequest message) {
    KeyRules.requireValue(message.getValue());
    return new Request(KeyCommandCodec.fromMessage(message, false), repeat(message.getWriteId()));
  }

  /** Converts a request to delete keys. */
  public static Request fromMessage(DeleteKeysRequest message) {
    return new Request(KeyCommandCodec.fromMessage(message), repeat(message.getWriteId()));
  }

  /** Converts a request for a transaction. */
  public static Request fromMessage(TransactRequest message) {
    Command.Transact.requireLengths(
        KeyLimits.FIRST,
        message.getComparesList(),
        message.getSuccessList(),
        message.getFailureList());
    var transact = KeyCommandCodec.fromMessage(message, false);
    transact.values().forEach(KeyRules::requireValue);
    var repeat = repeat(message.getWriteId());
    // A transaction that only reads can be repeated without a session, and its outcome, with all
    // keys that it read, is not stored.
    return transact.isReadOnly() ? Request.of(transact) : new Request(transact, repeat);
  }

  /** Converts an operator's request to release a guard. */
  public static Command fromMessage(ReleaseGuardRequest message) {
    if (message.getActor().isEmpty()) {
      throw new InvalidRequest(Rule.OTHER, "actor must not be empty");
    }
    return CommandCodec.fromMessage(message);
  }

  private static Optional<Request.Repeat> repeat(WriteId id) {
    return repeat(id.getSessionId(), id.getSequence(), id.getLowestUnacknowledged());
  }

  private static Optional<Request.Repeat> repeat(
      long sessionId, long sequence, long lowestUnacknowledged) {
    if (sessionId == 0) {
      if (sequence != 0 || lowestUnacknowledged != 0) {
        throw new InvalidRequest(
            Rule.OTHER, "sequence and lowest_unacknowledged need a session_id");
      }
      return Optional.empty();
    }
    return Optional.of(new Request.Repeat(sessionId, sequence, lowestUnacknowledged));
  }
}
