package dev.rollcall.agent.consul;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that sessions which are created through an agent depend on its host. */
class AgentSessionsTest {
  @Test
  void sessionNeedsTheRecordOfItsHostInTheNamespaceOfTheAgent(@TempDir Path directory)
      throws Exception {
    try (var host = new TestHost(directory, "Prod")) {
      URI leader = host.agentHttp().resolve("/v1/status/leader");
      TestHost.await(() -> TestHost.send("GET", leader, "").statusCode() == 200);
      URI create = host.agentHttp().resolve("/v1/session/create");
      assertThat(TestHost.send("PUT", create, "").body()).startsWith("Missing node registration");

      host.startRegistrar();
      host.awaitRegistry();
      assertThat(TestHost.send("PUT", create, "").statusCode()).isEqualTo(200);

      host.put("check/register", "{\"Name\": \"disk\", \"TTL\": \"1h\"}");
      host.awaitRegistry();
      assertThat(TestHost.send("PUT", create, "{\"Checks\": [\"disk\"]}").body())
          .isEqualTo("Check 'disk' is in critical state");
    }
  }
}
