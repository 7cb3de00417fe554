package dev.rollcall.agent.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.agent.check.Check.Probe;
import dev.rollcall.agent.consul.CheckDefinition.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckDefinitionTest {
  @ParameterizedTest
  @CsvSource({
    "http://[127.0.0.1]:9998/health, http://127.0.0.1:9998/health",
    "http://[::1]:9998, http://[::1]:9998/",
    "HTTPS://localhost?a=1#top, https://localhost:443/?a=1",
    "http://:80/a b|c%, http://localhost:80/a%20b%7Cc%25"
  })
  void urlIsReadAsGoReadsIt(String given, String sent) {
    assertThat(http("'HTTP': '%s'".formatted(given)).url()).isEqualTo(sent);
  }

  @Test
  void requestHasConsulsHeadersUnlessItHasItsOwn() {
    assertThat(http("'HTTP': 'http://ann:p%40ss@localhost'").options().headers())
        .containsEntry("User-Agent", List.of("Consul Health Check"))
        .containsEntry("Accept", List.of("text/plain, text/*, */*"))
        .containsEntry("Authorization", List.of("Basic YW5uOnBAc3M="));
    assertThat(
            http("'HTTP': 'http://localhost', 'Header': {'user-agent': ['me'], 'X_Y': ['z']}")
                .options()
                .headers())
        .containsOnlyKeys("user-agent", "X_Y", "Accept");
  }

  @Test
  void fieldsMayHaveTheNamesOfConfigurationFiles() {
    Probe.Http http =
        http("'http': 'https://localhost', 'tls_skip_verify': true, 'tls_server_name': 'a'");
    assertThat(http.acceptsAnyCertificate()).isTrue();
    assertThat(http.options().serverName()).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP, 127.0.0.1:8080/x, must be a URL",
    "HTTP, http://localhost:99999, there is no port",
    "TCP, 127.0.0.1, must be host:port",
    "GRPC, a b:80, neither a name nor an address",
    "OSService, sshd, does not run"
  })
  void checkThatCannotPassIsAcceptedWithItsCause(String field, String value, String cause) {
    assertThat(read("'%s': '%s', 'Interval': '1s'".formatted(field, value)).kind())
        .isInstanceOfSatisfying(Kind.Failing.class, it -> assertThat(it.cause()).contains(cause));
  }

  @ParameterizedTest
  @CsvSource({
    "60s, 1m0s",
    "0.1s, 100ms",
    "1500us, 1.5ms",
    "250µs, 250µs",
    "3601.5s, 1h0m1.5s",
    "7ns, 7ns"
  })
  void intervalIsShownAsGoWritesIt(String given, String shown) {
    assertThat(read("'TCP': ':80', 'Interval': '%s'".formatted(given)).message().getInterval())
        .isEqualTo(shown);
  }

  private static Probe.Http http(String fields) {
    return (Probe.Http) ((Kind.Probed) read(fields + ", 'Interval': '1s'").kind()).check().probe();
  }

  private static CheckDefinition read(String fields) {
    return CheckDefinition.of(
        ConsulJson.parse("{" + fields.replace('\'', '"') + "}"), "id", "name");
  }
}
