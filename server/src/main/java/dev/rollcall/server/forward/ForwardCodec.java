package dev.rollcall.server.forward;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rollcall.forward.v1.Failure;
import dev.rollcall.forward.v1.ForwardResponse;
import dev.rollcall.forward.v1.RenewLeases;
import dev.rollcall.forward.v1.RenewedLeases;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.Payload;
import dev.rollcall.server.api.Headers;
import dev.rollcall.server.replication.ForwardRequest;
import dev.rollcall.server.replication.ForwardRequest.Operation;
import dev.rollcall.server.replication.ForwardResult;
import dev.rollcall.server.replication.Renewer;
import dev.rollcall.server.request.Caller;
import dev.rollcall.store.codec.OutcomeCodec;
import java.util.List;
import java.util.Optional;

/**
 * Converts between the Protobuf messages of rollcall.forward.v1 and the classes of
 * server.replication.
 */
final class ForwardCodec {
  private ForwardCodec() {}

  static dev.rollcall.forward.v1.ForwardRequest toMessage(ForwardRequest request) {
    var message =
        dev.rollcall.forward.v1.ForwardRequest.newBuilder()
            .setRequestId(request.id())
            .setDeadlineMillis(request.waitMillis());
    switch (request.operation()) {
      case Operation.Execute(var command, var caller) ->
          message
              .setCommand(UnsafeByteOperations.unsafeWrap(command.bytes()))
              .setCaller(
                  dev.rollcall.forward.v1.Caller.newBuilder()
                      .setProtocol(caller.protocol())
                      .setName(caller.name()));
      case Operation.Renew(var leaseIds, var through, var renewers) -> {
        var renew =
            RenewLeases.newBuilder().addAllLeaseIds(leaseIds).setThrough(Headers.bytes(through));
        for (var renewer : renewers) {
          renew.addRenewers(
              dev.rollcall.forward.v1.Renewer.newBuilder()
                  .setName(renewer.name())
                  .setLeases(renewer.leases()));
        }
        message.setRenew(renew);
      }
    }
    return message.build();
  }

  static dev.rollcall.forward.v1.ForwardRequest join(
      dev.rollcall.forward.v1.ForwardRequest first,
      List<dev.rollcall.forward.v1.ForwardRequest> more) {
    return first.toBuilder().addAllMore(more).build();
  }

  static ForwardResponse join(ForwardResponse first, List<ForwardResponse> more) {
    return first.toBuilder().addAllMore(more).build();
  }

  /** Converts a request; empty when this version does not know its kind. */
  static Optional<ForwardRequest> fromMessage(dev.rollcall.forward.v1.ForwardRequest message) {
    Operation operation;
    switch (message.getRequestCase()) {
      case COMMAND ->
          operation =
              new Operation.Execute(
                  Payload.wrap(message.getCommand().toByteArray()),
                  new Caller(message.getCaller().getProtocol(), message.getCaller().getName(), ""));
      case RENEW ->
          operation =
              new Operation.Renew(
                  message.getRenew().getLeaseIdsList(),
                  node(message.getRenew().getThrough()),
                  message.getRenew().getRenewersList().stream()
                      .map(renewer -> new Renewer(renewer.getName(), renewer.getLeases()))
                      .toList());
      default -> {
        return Optional.empty();
      }
    }
    return Optional.of(
        new ForwardRequest(message.getRequestId(), message.getDeadlineMillis(), operation));
  }

  /**
   * Nodes of version 0.1.0 do not send their id. The id 0 then stands for a node that never counts
   * as silent.
   */
  private static NodeId node(ByteString bytes) {
    return bytes.size() == 2 * Long.BYTES
        ? new NodeId(
            bytes.asReadOnlyByteBuffer().getLong(),
            bytes.asReadOnlyByteBuffer().getLong(Long.BYTES))
        : new NodeId(0, 0);
  }

  static ForwardResponse toMessage(long requestId, ForwardResult answer) {
    var message = ForwardResponse.newBuilder().setRequestId(requestId);
    switch (answer) {
      case ForwardResult.Decided(var outcome) ->
          message.setOutcome(UnsafeByteOperations.unsafeWrap(OutcomeCodec.encode(outcome)));
      case ForwardResult.Renewed(var ttlMillis) ->
          message.setRenewed(RenewedLeases.newBuilder().addAllTtlMillis(ttlMillis));
      case ForwardResult.Refused(var reason) -> message.setFailure(toMessage(reason));
    }
    return message.build();
  }

  /**
   * Converts a response. If it cannot be understood, the request was answered but the outcome is
   * unknown.
   */
  static ForwardResult fromMessage(ForwardResponse message) {
    return switch (message.getResponseCase()) {
      case OUTCOME -> decided(message.getOutcome().toByteArray());
      case RENEWED -> new ForwardResult.Renewed(message.getRenewed().getTtlMillisList());
      case FAILURE -> new ForwardResult.Refused(reason(message.getFailure()));
      case RESPONSE_NOT_SET -> new ForwardResult.Refused(ForwardResult.Reason.INDETERMINATE);
    };
  }

  private static ForwardResult decided(byte[] outcome) {
    try {
      return new ForwardResult.Decided(OutcomeCodec.decode(outcome));
    } catch (IllegalArgumentException e) {
      return new ForwardResult.Refused(ForwardResult.Reason.INDETERMINATE);
    }
  }

  private static Failure toMessage(ForwardResult.Reason reason) {
    return switch (reason) {
      case NOT_LEADER -> Failure.FAILURE_NOT_LEADER;
      case OVERLOADED -> Failure.FAILURE_OVERLOADED;
      case INDETERMINATE -> Failure.FAILURE_INDETERMINATE;
      case DISK_LOW -> Failure.FAILURE_DISK_LOW;
      case MEMORY_LOW -> Failure.FAILURE_MEMORY_LOW;
    };
  }

  private static ForwardResult.Reason reason(Failure failure) {
    return switch (failure) {
      case FAILURE_NOT_LEADER -> ForwardResult.Reason.NOT_LEADER;
      case FAILURE_OVERLOADED -> ForwardResult.Reason.OVERLOADED;
      case FAILURE_DISK_LOW -> ForwardResult.Reason.DISK_LOW;
      case FAILURE_MEMORY_LOW -> ForwardResult.Reason.MEMORY_LOW;
      case FAILURE_INDETERMINATE, FAILURE_UNSPECIFIED, UNRECOGNIZED ->
          ForwardResult.Reason.INDETERMINATE;
    };
  }
}
