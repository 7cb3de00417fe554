package dev.rollcall.server.gateway.etcd;

import dev.rollcall.server.api.StatusMapper;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.store.Compacted;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Errors with etcd's status codes and texts, which its clients compare exactly. */
final class EtcdErrors {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdErrors.class);

  private EtcdErrors() {}

  private static EtcdRefusal error(Status.Code code, String text) {
    return new EtcdRefusal(code, "etcdserver: " + text);
  }

  static EtcdRefusal emptyKey() {
    return error(Status.Code.INVALID_ARGUMENT, "key is not provided");
  }

  static EtcdRefusal keyNotFound() {
    return error(Status.Code.INVALID_ARGUMENT, "key not found");
  }

  static EtcdRefusal valueProvided() {
    return error(Status.Code.INVALID_ARGUMENT, "value is provided");
  }

  static EtcdRefusal leaseProvided() {
    return error(Status.Code.INVALID_ARGUMENT, "lease is provided");
  }

  static EtcdRefusal tooManyOperations() {
    return error(Status.Code.INVALID_ARGUMENT, "too many operations in txn request");
  }

  static EtcdRefusal duplicateKey() {
    return error(Status.Code.INVALID_ARGUMENT, "duplicate key given in txn request");
  }

  static EtcdRefusal future() {
    return error(Status.Code.OUT_OF_RANGE, "mvcc: required revision is a future revision");
  }

  static EtcdRefusal compacted() {
    return error(Status.Code.OUT_OF_RANGE, "mvcc: required revision has been compacted");
  }

  static EtcdRefusal leaseNotFound() {
    return error(Status.Code.NOT_FOUND, "requested lease not found");
  }

  static EtcdRefusal leaseExists() {
    return error(Status.Code.FAILED_PRECONDITION, "lease already exists");
  }

  /** The error after which clients continue without a token. */
  static EtcdRefusal authenticationNotEnabled() {
    return error(Status.Code.FAILED_PRECONDITION, "authentication is not enabled");
  }

  static EtcdRefusal authenticationFailed() {
    return error(
        Status.Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password");
  }

  static EtcdRefusal noLeader() {
    return error(Status.Code.UNAVAILABLE, "no leader");
  }

  /** The error that etcd's own library for elections returns. */
  static EtcdRefusal election(String why) {
    return new EtcdRefusal(Status.Code.UNKNOWN, "election: " + why);
  }

  /** The error that ends a stream so that its client reconnects and resumes. */
  static EtcdRefusal interrupted(String why) {
    return new EtcdRefusal(Status.Code.UNAVAILABLE, why);
  }

  /** The error for a feature of etcd that this registry does not have. */
  static EtcdRefusal unsupported(String what) {
    return new EtcdRefusal(
        Status.Code.UNIMPLEMENTED,
        "Rollcall does not support %s: see docs/etcd.md".formatted(what));
  }

  /** The error for a request that etcd would accept, but that exceeds a limit of the registry. */
  static EtcdRefusal tooLarge(String why) {
    return new EtcdRefusal(Status.Code.RESOURCE_EXHAUSTED, why);
  }

  /** Returns the error to send for a failed call. */
  static EtcdRefusal of(@Nullable Throwable thrown) {
    Throwable cause =
        thrown == null ? new IllegalStateException("no answer") : Refusal.cause(thrown);
    if (cause instanceof EtcdRefusal refusal) {
      return refusal;
    }
    if (cause instanceof Compacted) {
      return compacted();
    }
    return Refusal.of(cause)
        .map(EtcdErrors::of)
        .orElseGet(() -> {
          LOG.error("internal error while answering a call", cause);
          return new EtcdRefusal(Status.Code.INTERNAL, "internal error of the node, see its log");
        });
  }

  static EtcdRefusal of(Refusal refusal) {
    return switch (refusal.reason()) {
      case LEASE_NOT_FOUND -> leaseNotFound();
      case COMPACTED -> compacted();
      case NO_QUORUM, NOT_READY -> noLeader();
      case OUTCOME_UNKNOWN -> error(Status.Code.UNAVAILABLE, "request timed out");
      case OVERLOADED -> error(Status.Code.UNAVAILABLE, "too many requests");
      case DISK_LOW, MEMORY_LOW, NAMESPACE_FULL ->
          error(Status.Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded");
      case TTL_OUT_OF_RANGE -> error(Status.Code.OUT_OF_RANGE, "too large lease TTL");
      case TOO_MANY_KEYS -> tooManyOperations();
      case VALUE_TOO_LARGE, REQUEST_TOO_LARGE ->
          error(Status.Code.INVALID_ARGUMENT, "request is too large");
      case UNAUTHENTICATED -> error(Status.Code.UNAUTHENTICATED, "invalid auth token");
      case NOT_PERMITTED -> error(Status.Code.PERMISSION_DENIED, "permission denied");
      default -> new EtcdRefusal(StatusMapper.code(refusal.reason()), refusal.message());
    };
  }
}
