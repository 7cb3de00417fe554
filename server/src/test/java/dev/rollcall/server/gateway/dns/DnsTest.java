package dev.rollcall.server.gateway.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.server.HttpNode;
import dev.rollcall.server.TestAccess;
import dev.rollcall.server.TestClient;
import dev.rollcall.server.TestNode;
import dev.rollcall.server.config.StartFailure;
import dev.rollcall.testkit.node.FreePorts;
import dev.rollcall.v1.AccessMode;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.PutHostRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Tests DNS queries to a node. */
class DnsTest {
  @TempDir Path directory;
  private final String listen = "127.0.0.1:" + FreePorts.choose(1).get(0);

  private Message query(String name, int type) throws IOException {
    String[] parts = listen.split(":", -1);
    var resolver = new SimpleResolver(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])));
    return resolver.send(
        Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
  }

  private static List<String> data(Message response) {
    return response.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }

  @Test
  void serviceIsFoundByItsName() throws IOException {
    try (var server = TestNode.single(directory, "--dns-listen=" + listen);
        var http = new HttpNode(server.httpAddress())) {
      http.json(
          "PUT",
          "/v1/services/Orders/instances/o-1?ttl_millis=86400000",
          """
          {"endpoints": [{"name": "admin", "host": "10.0.0.1", "port": 9000},
                         {"name": "http", "host": "10.0.0.1", "port": 8080}], "tags": ["blue"]}
          """);

      assertThat(data(query("orders.service.rollcall.", Type.A))).containsExactly("10.0.0.1");
      assertThat(data(query("blue.orders.service.consul.", Type.SRV)))
          .containsExactly("1 25600 8080 0a000001.addr.consul.");
      assertThat(data(query("1.0.0.10.in-addr.arpa.", Type.PTR)))
          .containsExactly("orders.service.rollcall.");

      http.send("DELETE", "/v1/services/orders/instances/o-1", "");
      Message empty = query("orders.service.rollcall.", Type.A);
      assertThat(empty.getRcode()).as("the name exists, without records").isEqualTo(Rcode.NOERROR);
      assertThat(data(empty)).isEmpty();
    }
  }

  @Test
  void hostsQueriesAndTheRegistryHaveNames() throws IOException {
    String httpListen = "--http-listen=127.0.0.1:" + FreePorts.choose(1).get(0);
    try (var server = TestNode.single(directory, "--dns-listen=" + listen, httpListen);
        var http = new HttpNode(server.httpAddress())) {
      register(http, "h1", "10.0.0.1", "passing");
      register(http, "h2", "::2", "warning");
      http.json(
          "POST",
          "/v1/query",
          """
          {"Name": "good", "Service": {"Service": "db", "OnlyPassing": true}}
          """);

      assertThat(data(query("h1.node.consul.", Type.A))).containsExactly("10.0.0.1");
      assertThat(data(query("db.service.consul.", Type.SRV)))
          .containsExactlyInAnyOrder(
              "1 51200 5432 h1.node.dc1.consul.", "1 25600 5432 h2.node.dc1.consul.");
      assertThat(data(query("good.query.consul.", Type.SRV)))
          .containsExactly("1 51200 5432 h1.node.dc1.consul.");
      assertThat(data(query("2." + "0.".repeat(31) + "ip6.arpa.", Type.PTR)))
          .containsExactly("h2.node.dc1.consul.");
      assertThat(data(query("consul.service.consul.", Type.SRV)))
          .containsExactly("1 256 %d 7f000001.addr.consul.".formatted(server.httpAddress().port()));
      assertThat(data(query("consul.", Type.NS))).containsExactly("127.0.0.1.node.dc1.consul.");
    }
  }

  @Test
  void addressOfASilentHostHasTheNameOfItsSuccessor() throws IOException {
    try (var server = TestNode.single(directory, "--dns-listen=" + listen);
        var client = new TestClient(server.clientAddress());
        var http = new HttpNode(server.httpAddress())) {
      var grant = GrantLeaseRequest.newBuilder().setTtlMillis(3_000).build();
      long lease = client.registration().grantLease(grant).getLeaseId();
      var host = Host.newBuilder().setName("h1").setAddress("10.0.0.1").addLeaseIds(lease);
      var unused =
          HostsGrpc.newBlockingStub(client.channel())
              .putHost(PutHostRequest.newBuilder().setHost(host).build());
      var critical = http.get("/v1/health/state/critical");
      if (!critical.body().contains("h1")) {
        String index = critical.headers().firstValue("X-Consul-Index").orElseThrow();
        critical = http.get("/v1/health/state/critical?wait=30s&index=" + index);
      }
      assertThat(critical.body()).contains("h1");
      register(http, "h2", "10.0.0.1", "passing");

      assertThat(data(query("1.0.0.10.in-addr.arpa.", Type.PTR)))
          .containsExactly("h2.node.dc1.consul.");
    }
  }

  private static void register(HttpNode http, String host, String address, String status) {
    String body =
        """
        {"Node": "%s", "Address": "%s",
         "Service": {"Service": "db", "Port": 5432, "Weights": {"Passing": 2, "Warning": 1}},
         "Check": {"Name": "alive", "Status": "%s", "ServiceID": "db"}}
        """
            .formatted(host, address, status);
    assertThat(http.send("PUT", "/v1/catalog/register", body).body()).isEqualTo("true");
  }

  @Test
  void enforcedAccessLimitsServicesToTheRightsOfTheRole() throws IOException {
    var role = "--dns-role=admin";
    for (String flag : List.of(role, "--log-level=info")) {
      Path data = directory.resolve(flag.substring(2, 5));
      try (var server = TestNode.single(data, "--dns-listen=" + listen, flag);
          var client = new TestClient(server.clientAddress());
          var http = new HttpNode(server.httpAddress())) {
        register(http, "h1", "10.0.0.1", "passing");
        client.register("orders", "o-1", 60_000);
        assertThat(data(query("orders.service.rollcall.", Type.SRV))).hasSize(1);
        new TestAccess(client, data).setMode(AccessMode.ACCESS_MODE_ENFORCE);
        assertThat(data(query("orders.service.rollcall.", Type.SRV)))
            .as(flag)
            .hasSize(flag.equals(role) ? 1 : 0);
        assertThat(data(query("h1.node.consul.", Type.A))).hasSize(flag.equals(role) ? 1 : 0);
      }
    }
  }

  @Test
  void startFailsIfTheAddressIsInUse() {
    try (var server = TestNode.single(directory)) {
      String usedAddress = server.httpAddress().toString();
      assertThatThrownBy(
              () -> TestNode.single(directory.resolve("other"), "--dns-listen=" + usedAddress))
          .isInstanceOf(StartFailure.class)
          .hasMessageContaining("dns-listen " + usedAddress);
    }
  }
}
