package dev.rollcall.chaos.outage;

import java.time.Duration;

/**
 * What the number of a client determines. Half of the clients speak gRPC, a quarter Eureka's
 * protocol, and a quarter Consul's.
 */
record Identity(int number) {
  private static final int CLIENTS_PER_SERVICE = 20;
  private static final int PROTOCOL_CYCLE = 4;
  private static final int ONE_NEW_IN = 10;

  enum Protocol {
    GRPC,
    EUREKA,
    CONSUL
  }

  Protocol protocol() {
    return switch (number % PROTOCOL_CYCLE) {
      case 0 -> Protocol.EUREKA;
      case 1 -> Protocol.CONSUL;
      default -> Protocol.GRPC;
    };
  }

  /** Returns whether the client starts during the outage, so that it has no lease yet. */
  boolean isNew() {
    return number / PROTOCOL_CYCLE % ONE_NEW_IN == ONE_NEW_IN - 1;
  }

  /** Returns the Spring starter's default TTL for a quarter, and the registry's for the others. */
  Duration grpcTtl() {
    return Duration.ofSeconds(number / PROTOCOL_CYCLE % 4 == 0 ? 10 : 30);
  }

  /** Returns the service of the client's instance. */
  String service() {
    return "service-" + number / CLIENTS_PER_SERVICE;
  }

  String instanceId() {
    return "client-" + number;
  }
}
