package dev.rollcall.client.internal.transport;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.Indeterminate;
import dev.rollcall.client.RegistryException.InvalidRequest;
import dev.rollcall.client.RegistryException.NotFound;
import dev.rollcall.client.RegistryException.Refused;
import dev.rollcall.client.RegistryException.Unavailable;
import dev.rollcall.tls.TlsFailure;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The failure of one attempt, from its gRPC status. Only this class converts gRPC errors into
 * exceptions of the client.
 *
 * <p>The registry sends a reason with each refusal. A status without a reason comes from a proxy,
 * the connection, or another program that listens on the port. The request itself is usually not
 * the cause, so the client retries.
 *
 * @param verdict what the client does next
 * @param reason reason from the registry; OTHER when this version does not support it; UNREACHABLE
 *     when the node did not respond
 * @param message one line, with the address of the node
 * @param incarnation with STALE_INCARNATION, the incarnation to exceed; otherwise 0
 * @param retryAfter the minimum delay that the node requested
 * @param mayBeExecuted whether the request may have taken effect
 * @param isConnection whether the connection failed, and not the request
 */
record CallFailure(
    Verdict verdict,
    Reason reason,
    String message,
    long incarnation,
    Duration retryAfter,
    boolean mayBeExecuted,
    boolean isConnection,
    Throwable cause) {

  /** The domain of the registry's reasons in {@link ErrorInfo}. */
  private static final String DOMAIN = "rollcall.dev";

  /** gRPC's prefix for the message with which a node closes a connection. */
  private static final String GOAWAY_PREFIX = "debug data: ";

  /** What the client does after a failed attempt. */
  enum Verdict {
    /** Try another node, or the same one later. */
    RETRY,
    /** The program at the port does not support the request; try another node. */
    TRY_OTHER_NODE,
    /** The request is invalid. */
    INVALID,
    /** The object in the request does not exist. */
    NOT_FOUND,
    /** The registry refuses the request. */
    REFUSED
  }

  /** Converts a status that is not OK. */
  static CallFailure of(
      Status status, @Nullable Metadata trailers, String address, boolean wasSent) {
    var details = Details.of(status, trailers);
    boolean hasNoReason = details.reason().isEmpty();
    Reason reason = details.reason().orElse(Reason.OTHER);
    Verdict verdict =
        hasNoReason ? verdictWithoutReason(status) : verdict(status.getCode(), reason);
    boolean isConnection =
        hasNoReason
            && (status.getCode() == Status.Code.UNAVAILABLE
                || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || status.getCode() == Status.Code.CANCELLED);
    String message =
        address + ": " + (isConnection ? connectionFailure(status) : description(status));
    return new CallFailure(
        verdict,
        isConnection || verdict == Verdict.TRY_OTHER_NODE ? Reason.UNREACHABLE : reason,
        message.replace('\n', ' '),
        details.incarnation,
        details.retryAfter,
        verdict == Verdict.RETRY
            && wasSent
            && (reason == Reason.OTHER || reason == Reason.OUTCOME_UNKNOWN),
        isConnection,
        status.asException());
  }

  private static String description(Status status) {
    String description = status.getDescription();
    if (description == null || description.isBlank()) {
      return status.getCode().toString();
    }
    int reason = description.indexOf(GOAWAY_PREFIX);
    if (reason >= 0) {
      return description.substring(reason + GOAWAY_PREFIX.length());
    }
    if (description.equals("http2 exception")) {
      return "this port does not support gRPC; use the node's port for clients";
    }
    return isUnknownMethod(status)
        ? "this port does not support the request; it may be the port for members, or belong to an"
            + " older node"
        : description;
  }

  /** Describes a failed connection, because gRPC's own description is only {@code io exception}. */
  private static String connectionFailure(Status status) {
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return "no answer in time";
    }
    var tls = TlsFailure.explain(status.getCause());
    if (tls.isPresent()) {
      return tls.get();
    }
    Throwable cause = status.getCause();
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof UnknownHostException) {
      return "no such host";
    }
    return cause == null || cause.getMessage() == null ? description(status) : cause.getMessage();
  }

  private static boolean isUnknownMethod(Status status) {
    String description = status.getDescription();
    return status.getCode() == Status.Code.UNIMPLEMENTED
        && description != null
        && description.startsWith("Method not found");
  }

  private static Verdict verdictWithoutReason(Status status) {
    if (isUnknownMethod(status)) {
      return Verdict.TRY_OTHER_NODE;
    }
    String description = status.getDescription();
    boolean isTooLarge = // a limit of this process, so a retry would fail too
        status.getCode() == Status.Code.RESOURCE_EXHAUSTED
            && description != null
            && description.contains("exceeds maximum size");
    return isTooLarge ? Verdict.REFUSED : Verdict.RETRY;
  }

  private static Verdict verdict(Status.Code code, Reason reason) {
    return switch (code) {
      case INVALID_ARGUMENT, OUT_OF_RANGE -> Verdict.INVALID;
      case NOT_FOUND -> Verdict.NOT_FOUND;
      case FAILED_PRECONDITION, ALREADY_EXISTS, UNIMPLEMENTED, PERMISSION_DENIED, UNAUTHENTICATED ->
          Verdict.REFUSED;
      case RESOURCE_EXHAUSTED ->
          switch (reason) {
            case OVERLOADED, DISK_LOW, MEMORY_LOW, NAMESPACE_FULL, OTHER -> Verdict.RETRY;
            default -> Verdict.REFUSED;
          };
      // UNAVAILABLE and DEADLINE_EXCEEDED are expected; other codes mean that the node has a
      // problem.
      default -> Verdict.RETRY;
    };
  }

  /**
   * Returns how informative the failure is: 2 for a message of the registry, 1 for a failed
   * connection, 0 for a timeout.
   */
  int informativeness() {
    boolean isTimeout = Status.fromThrowable(cause).getCode() == Status.Code.DEADLINE_EXCEEDED;
    return !isConnection ? 2 : isTimeout ? 0 : 1;
  }

  /** Returns the exception for a request that is not retried because of this failure. */
  RegistryException finalFailure() {
    return switch (verdict) {
      case INVALID -> new InvalidRequest(reason, message);
      case NOT_FOUND -> new NotFound(reason, message, cause);
      case REFUSED, TRY_OTHER_NODE -> new Refused(reason, message, incarnation, cause);
      case RETRY -> timedOut(mayBeExecuted, "");
    };
  }

  /** Returns the exception for a request that timed out. */
  RegistryException timedOut(boolean anyMayBeExecuted, String attempts) {
    return anyMayBeExecuted
        ? new Indeterminate("outcome unknown" + attempts + "; last: " + message, cause)
        : new Unavailable(reason, summary() + attempts + "; last: " + message, cause);
  }

  private String summary() {
    return switch (reason) {
      case NO_QUORUM -> "the registry has no quorum";
      case OVERLOADED -> "the registry is overloaded";
      case DISK_LOW -> "the disk of the registry is nearly full";
      case MEMORY_LOW -> "the memory of the registry is nearly full";
      case NAMESPACE_FULL -> "the namespace has reached its limit";
      case NOT_READY -> "the registry is not ready";
      case TOO_FAR_BEHIND -> "no node was up to date enough";
      default -> "no node answered";
    };
  }

  /**
   * The machine-readable part of a status. Without a reason, the status is not from the registry.
   */
  private record Details(Optional<Reason> reason, long incarnation, Duration retryAfter) {
    static Details of(Status status, @Nullable Metadata trailers) {
      Optional<Reason> reason = Optional.empty();
      long incarnation = 0;
      Duration retryAfter = Duration.ZERO;
      com.google.rpc.Status rpc = StatusProto.fromStatusAndTrailers(status, trailers);
      try {
        for (Any detail : rpc.getDetailsList()) {
          if (detail.is(ErrorInfo.class)) {
            ErrorInfo error = detail.unpack(ErrorInfo.class);
            if (error.getDomain().equals(DOMAIN)) {
              reason = Optional.of(Reason.named(error.getReason()));
              incarnation = Long.parseLong(error.getMetadataOrDefault("incarnation", "0"));
            }
          } else if (detail.is(RetryInfo.class)) {
            var delay = detail.unpack(RetryInfo.class).getRetryDelay();
            retryAfter = Duration.ofSeconds(delay.getSeconds(), delay.getNanos());
          }
        }
      } catch (InvalidProtocolBufferException | NumberFormatException e) {
        // If the details cannot be read, the status code decides.
        return new Details(reason, incarnation, retryAfter);
      }
      return new Details(reason, incarnation, retryAfter);
    }
  }
}
