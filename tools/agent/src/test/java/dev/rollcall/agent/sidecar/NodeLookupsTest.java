package dev.rollcall.agent.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rollcall.client.RegistryClient;
import dev.rollcall.dns.Directory.Host;
import dev.rollcall.dns.Directory.Instance;
import dev.rollcall.dns.Directory.QueryResult;
import dev.rollcall.server.RegistryServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lookups of the agent's name server, with a real node. */
class NodeLookupsTest {
  private static final String EXTERNAL =
      """
      {"Node": "h2", "Address": "10.0.0.2", "Service": {"Service": "db", "Port": 5432}}
      """;
  private static final String QUERY =
      """
      {"Name": "geo", "Service": {"Service": "db"}, "DNS": {"TTL": "10s"}}
      """;

  @Test
  void resultsOutliveTheNodes(@TempDir Path directory) throws Exception {
    var node =
        RegistryServer.start(
            "--data-dir=" + directory,
            "--client-listen=127.0.0.1:0",
            "--peer-listen=127.0.0.1:0",
            "--http-listen=127.0.0.1:0");
    URI http = URI.create("http://" + node.httpAddress());
    var host = new Host("h2", "10.0.0.2", Map.of());
    var instance = new Instance("10.0.0.2", 5432, 100, "", List.of(), true, "h2");
    List<Instance> plain = List.of(instance.withNode(""));
    var result = new QueryResult(List.of(instance), 10);
    try (var client = RegistryClient.builder().endpoints(node.clientAddress().toString()).build()) {
      var lookups =
          new NodeLookups(
              "default",
              client.leases().hosts(),
              () -> List.of(http),
              new NodeHttp(Optional.empty(), Optional.empty(), false));
      try (node) {
        send("PUT", http.resolve("/v1/catalog/register"), EXTERNAL);
        send("POST", http.resolve("/v1/query"), QUERY);

        assertThat(lookups.host("h2")).contains(host);
        assertThat(lookups.host("none")).isEmpty();
        assertThat(lookups.query("geo")).contains(result);
        assertThat(lookups.query("none")).isEmpty();
        assertThat(lookups.withNodes("db", 1, plain)).containsExactly(instance);
        assertThat(lookups.registry()).extracting(Instance::port).containsExactly(http.getPort());
      }

      assertThat(lookups.host("h2")).contains(host);
      assertThat(lookups.query("geo")).contains(result);
      assertThat(lookups.withNodes("db", 2, plain)).containsExactly(instance);
      assertThat(lookups.withNodes("other", 1, plain)).isEqualTo(plain);
      assertThatIllegalStateException().isThrownBy(() -> lookups.query("other"));
    }
  }

  private static void send(String method, URI uri, String body)
      throws IOException, InterruptedException {
    try (var client = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(uri).method(method, BodyPublishers.ofString(body));
      var response = client.send(request.build(), BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
  }
}
