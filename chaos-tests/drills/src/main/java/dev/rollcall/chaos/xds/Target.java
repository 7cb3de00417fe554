package dev.rollcall.chaos.xds;

/** A name to call through Envoy, by gRPC or by HTTP/1.1. */
record Target(String name, boolean isGrpc) {
  static Target grpc(String name) {
    return new Target(name, true);
  }

  static Target http(String name) {
    return new Target(name, false);
  }
}
