package dev.rollcall.store;

import dev.rollcall.store.command.Command;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.RemoveHostRequest;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Creates random commands about a few hosts, checks and services.
 *
 * @param leases returns the id of a lease, which may not exist
 */
record RandomHosts(RandomGenerator random, LongSupplier leases) {
  Command next(String namespace) {
    return random.nextInt(6) == 0 ? remove(namespace) : put(namespace);
  }

  String hostName() {
    return "host-" + random.nextInt(3);
  }

  ConsulService service() {
    return ConsulService.newBuilder()
        .setName(random.nextBoolean() ? "pay" : "Stock")
        .setId("s-" + random.nextInt(2))
        .putMetadata("k" + random.nextInt(2), "v")
        .putMetadata("a", "b")
        .addChecks(check())
        .build();
  }

  private Command put(String namespace) {
    var host =
        Host.newBuilder()
            .setNamespace(namespace)
            .setName(hostName())
            .setAddress(random.nextInt(8) == 0 ? "10.0.0.2" : "10.0.0.1")
            .setLeaving(random.nextInt(6) == 0)
            .setExternal(random.nextInt(20) == 0)
            .addChecks(check());
    random
        .ints(1 + random.nextInt(2))
        .mapToLong(i -> leases.getAsLong())
        .distinct()
        .forEach(host::addLeaseIds);
    var request = PutHostRequest.newBuilder().setHost(host).setComplete(random.nextInt(5) == 0);
    for (int count = random.nextInt(3); count > 0; count--) {
      request.addServices(service());
    }
    if (random.nextInt(10) == 0) {
      request.setUnchangedSinceRevision(1 + random.nextInt(100));
    }
    return new Command.PutHost(request.build());
  }

  private Command remove(String namespace) {
    return new Command.RemoveHost(
        RemoveHostRequest.newBuilder()
            .setNamespace(namespace)
            .setName(hostName())
            .setSilentSinceMillis(random.nextBoolean() ? 0 : Long.MAX_VALUE)
            .setLostServiceId(random.nextBoolean() ? "" : service().getId())
            .build());
  }

  private HealthCheck check() {
    return HealthCheck.newBuilder()
        .setId("c-" + random.nextInt(2))
        .setStatus(CheckStatus.forNumber(random.nextInt(4)))
        .build();
  }
}
