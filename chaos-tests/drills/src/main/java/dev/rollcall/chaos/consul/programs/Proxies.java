package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.consul.deployment.LocalHttp;
import dev.rollcall.chaos.consul.deployment.Ports;
import dev.rollcall.testkit.Programs;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

/** Traefik with Consul's catalog, and HAProxy with DNS over UDP. */
final class Proxies {
  /** Enough for Traefik's round robin to reach each instance, even if it starts anew meanwhile. */
  private static final int REQUESTS = 8;

  private static final int POOL = 60;
  private static final int POOL_OF_HOST2 = 10;

  private Proxies() {}

  static List<Row> traefik(Site site) {
    var proxy = new LocalHttp(Ports.next());
    String provider = "--providers.consulCatalog.";
    var command =
        List.of(
            site.programs().path("traefik"),
            "--global.checkNewVersion=false",
            "--global.sendAnonymousUsage=false",
            "--entryPoints.web.address=" + proxy.address(),
            provider + "endpoint.address=" + site.host1().agent().address(),
            provider + "exposedByDefault=false",
            provider + "defaultRule=PathPrefix(`/`)",
            provider + "watch=true");
    site.host1().start("traefik", command);
    return List.of(new Row("Traefik calls", Stage::instances, () -> called(proxy)));
  }

  /** Returns the instances that answer through the proxy, and the statuses of failed requests. */
  private static String called(LocalHttp proxy) {
    Stream<HttpResponse<String>> responses = Stream.generate(() -> proxy.send("GET", "/", ""));
    return Row.words(
        responses
            .limit(REQUESTS)
            .map(it -> it.statusCode() == 200 ? it.body() : Integer.toString(it.statusCode())));
  }

  static List<Row> haproxy(Site site) throws IOException {
    int port = Ports.next();
    for (int i = 1; i <= POOL; i++) {
      Host host = i <= POOL_OF_HOST2 ? site.host2() : site.host1();
      String service =
          """
          {"ID": "pool-%d", "Name": "pool", "Address": "127.1.0.%1$d", "Port": %d}
          """
              .formatted(i, port);
      host.agent().retry("PUT", Site.REGISTER, service);
    }
    var statistics = new LocalHttp(Ports.next());
    Host host = site.host1();
    // The resolver has the settings of Consul's manual. No server is called or checked.
    String settings =
        """
        global
          maxconn 100
        defaults
          mode http
          timeout connect 20s
          timeout client 20s
          timeout server 20s
        resolvers consul
          nameserver consul 127.0.0.1:%d
          accepted_payload_size 8192
          hold valid 5s
        frontend statistics
          bind %s
          stats uri /
        backend pool
          server-template server %d _pool._tcp.service.consul resolvers consul resolve-prefer ipv4
        """
            .formatted(host.dnsPort(), statistics.address(), POOL);
    String program = Programs.find("haproxy").orElseThrow().toString();
    host.start("haproxy", List.of(program, "-db", "-f", host.write("haproxy.cfg", settings)));
    return List.of(
        new Row(
            "HAProxy has by UDP",
            stage -> (stage == Stage.HOST_DEAD ? POOL - POOL_OF_HOST2 : POOL) + " servers",
            () -> resolvedServers(statistics) + " servers"));
  }

  private static long resolvedServers(LocalHttp statistics) {
    return statistics
        .get("/;csv")
        .lines()
        .filter(line -> line.startsWith("pool,server") && !line.contains("MAINT"))
        .count();
  }
}
