package dev.rollcall.server.gateway.etcd;

import dev.rollcall.server.api.StatusMapper;
import io.grpc.Status;

/** An error with etcd's status code and text, for gRPC and JSON. */
final class EtcdRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Status.Code code;

  EtcdRefusal(Status.Code code, String text) {
    super(text);
    this.code = code;
  }

  Status.Code code() {
    return code;
  }

  Status status() {
    return code.toStatus().withDescription(getMessage());
  }

  /** Returns the exception that gRPC sends to the client. */
  RuntimeException toGrpc() {
    return StatusMapper.exception(code, String.valueOf(getMessage()));
  }
}
