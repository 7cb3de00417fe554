package dev.rollcall.server.api;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.Durations;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.v1.ErrorReason;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a refusal to a gRPC status: a status with a {@code google.rpc.ErrorInfo} of domain
 * {@value #DOMAIN}, whose reason is the name of an {@link ErrorReason}. docs/errors.md contains the
 * table of {@link #code} for users; a test compares them.
 */
public final class StatusMapper {
  /** Domain of every ErrorInfo. */
  public static final String DOMAIN = "rollcall.dev";

  private static final Logger LOG = LoggerFactory.getLogger(StatusMapper.class);

  private StatusMapper() {}

  /** The gRPC status code of a reason. */
  public static Status.Code code(ErrorReason reason) {
    return switch (reason) {
      case INVALID_NAME,
          ENDPOINT_REQUIRED,
          TOO_MANY_ENDPOINTS,
          INVALID_ENDPOINT,
          METADATA_TOO_LARGE,
          INVALID_TAGS,
          INVALID_WEIGHT,
          TTL_OUT_OF_RANGE,
          RECORD_TOO_LARGE,
          REQUEST_TOO_LARGE,
          INVALID_FILTER,
          INVALID_KEY,
          VALUE_TOO_LARGE,
          INVALID_REQUEST ->
          Status.Code.INVALID_ARGUMENT;
      case INSTANCE_NOT_FOUND,
          LEASE_NOT_FOUND,
          MEMBER_NOT_FOUND,
          SPEC_NOT_FOUND,
          SUBSET_NOT_FOUND,
          KEY_NOT_FOUND ->
          Status.Code.NOT_FOUND;
      case STALE_INCARNATION,
          REQUEST_TOO_OLD,
          SESSION_EXPIRED,
          COMPACTED,
          HISTORY_CHANGED,
          MEMBER_UNREACHABLE,
          MEMBER_NOT_WAITING,
          CHANGE_UNDER_WAY,
          INVALID_CHANGE,
          REVISION_MISMATCH,
          TOO_MANY_KEYS,
          FEATURE_LEVEL_TOO_LOW,
          HOST_IN_USE,
          FEATURE_LEVEL_UNSUPPORTED ->
          Status.Code.FAILED_PRECONDITION;
      case LEASE_FULL, OVERLOADED, DISK_LOW, MEMORY_LOW, TOO_MANY_WATCHES, NAMESPACE_FULL ->
          Status.Code.RESOURCE_EXHAUSTED;
      case NO_QUORUM, OUTCOME_UNKNOWN, NOT_READY -> Status.Code.UNAVAILABLE;
      case UNAUTHENTICATED -> Status.Code.UNAUTHENTICATED;
      case NOT_PERMITTED -> Status.Code.PERMISSION_DENIED;
      case NOT_SUPPORTED -> Status.Code.UNIMPLEMENTED;
      case TOO_FAR_BEHIND -> Status.Code.DEADLINE_EXCEEDED;
      case ERROR_REASON_UNSPECIFIED, UNRECOGNIZED -> Status.Code.INTERNAL;
    };
  }

  /** Converts a refusal. */
  public static StatusRuntimeException status(Refusal refusal) {
    String reason = refusal.reason().name();
    var info =
        ErrorInfo.newBuilder()
            .setDomain(DOMAIN)
            .setReason(reason)
            .putAllMetadata(refusal.metadata());
    var status =
        com.google.rpc.Status.newBuilder()
            .setCode(code(refusal.reason()).value())
            .setMessage(reason + ": " + refusal.message())
            .addDetails(Any.pack(info.build()));
    refusal
        .retryAfter()
        .map(wait -> RetryInfo.newBuilder().setRetryDelay(Durations.fromNanos(wait.toNanos())))
        .ifPresent(retry -> status.addDetails(Any.pack(retry.build())));
    return StatusProto.toStatusRuntimeException(status.build());
  }

  /** The exception that ends a call with a status and a message of another protocol. */
  public static RuntimeException exception(Status.Code code, String text) {
    return code.toStatus().withDescription(text).asRuntimeException();
  }

  /** The status of a refusal without metadata. */
  public static StatusRuntimeException status(ErrorReason reason, String message) {
    return status(new Refusal(reason, message));
  }

  /**
   * Converts the failure of a call. If another member refused the call, the result is its status
   * with all details. Any other exception is a fault of this node, and is logged.
   */
  public static StatusRuntimeException status(@Nullable Throwable thrown) {
    Throwable cause =
        thrown == null ? new IllegalStateException("no answer") : Refusal.cause(thrown);
    return Refusal.of(cause)
        .map(StatusMapper::status)
        .orElseGet(() -> cause instanceof StatusRuntimeException e ? e : fault(cause));
  }

  /** The reason in another member's refusal, if it contains one. */
  public static Optional<String> reason(StatusRuntimeException refusal) {
    var status = StatusProto.fromThrowable(refusal);
    try {
      for (Any detail : status == null ? List.<Any>of() : status.getDetailsList()) {
        if (detail.is(ErrorInfo.class)) {
          return Optional.of(detail.unpack(ErrorInfo.class).getReason());
        }
      }
      return Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  private static StatusRuntimeException fault(Throwable cause) {
    LOG.error("internal error while answering a call", cause);
    return Status.INTERNAL
        .withDescription(
            ErrorReason.ERROR_REASON_UNSPECIFIED + ": internal error of the node, see its log")
        .asRuntimeException();
  }

  /** Ends a call with a refusal, in an interceptor before its service. */
  public static void refuse(ServerCall<?, ?> call, Refusal refusal) {
    StatusRuntimeException status = status(refusal);
    Metadata trailers = status.getTrailers();
    call.close(status.getStatus(), trailers == null ? new Metadata() : trailers);
  }
}
