package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.postgres.PatroniServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** PostgreSQL under Patroni, with the primary on host2 and a replica on host1. */
final class Databases {
  /**
   * The primary outlasts a slow restart of the servers. The TTL is longer than a stage, so only the
   * death of the host, which {@code serfHealth} reports, can end its session in time.
   */
  private static final String TIMES = "{ttl: 180, loop_wait: 3, retry_timeout: 60}";

  private Databases() {}

  static List<Row> start(Site site) throws IOException {
    PatroniServer first = start(site.host2());
    first.process().await(first::isPrimary, "become the primary");
    PatroniServer second = start(site.host1());
    second.process().await(second::isReplica, "follow the primary");
    var servers = Map.of(site.host2(), first, site.host1(), second);
    return List.of(new Row("Patroni's primary is on", Stage::lockHolder, () -> primaries(servers)));
  }

  private static PatroniServer start(Host host) throws IOException {
    String registry =
        "consul: {host: \"%s\", checks: [serfHealth]}".formatted(host.agent().address());
    var server = new PatroniServer(host.name(), registry, TIMES, host.directory());
    host.onDeath(server::kill);
    host.onDeath(server::close);
    return server;
  }

  private static String primaries(Map<Host, PatroniServer> servers) {
    return Row.words(
        servers.entrySet().stream()
            .filter(entry -> entry.getKey().isAlive() && isPrimary(entry.getValue()))
            .map(entry -> entry.getKey().name()));
  }

  private static boolean isPrimary(PatroniServer server) {
    int status = server.status("/primary");
    if (status == PatroniServer.NO_RESPONSE) {
      throw new ChaosFailure("Patroni does not respond: " + server.process().summary());
    }
    return status == 200;
  }
}
