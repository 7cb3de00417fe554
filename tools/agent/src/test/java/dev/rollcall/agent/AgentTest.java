package dev.rollcall.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class AgentTest {
  @TempDir private Path directory;

  /** Consul 798: the agent used its token for callers without one. */
  @Test
  void programsGetTheRightsOfTheTokenOnlyOnRequest() {
    assertThat(PortOptions.listenAddress(Optional.empty(), true)).isEqualTo("none");
    assertThat(PortOptions.listenAddress(Optional.empty(), false)).isEqualTo("127.0.0.1:8078");
    assertThat(PortOptions.listenAddress(Optional.of("127.0.0.1:80"), true))
        .isEqualTo("127.0.0.1:80");
  }

  @Test
  void systemdAcceptsTheExitCodeOfAStop() throws IOException {
    var codes = Agent.commandLine().getCommandSpec().usageMessage().exitCodeList();
    assertThat(codes).containsEntry("143", "stopped by SIGTERM");
    assertThat(Files.readAllLines(Path.of("../../dist/src/systemd/rollcall-agent.service")))
        .contains("SuccessExitStatus=143");
  }

  @ParameterizedTest
  @CsvSource({
    "--ttl=48h, --ttl must be 1 s to 24 h",
    "--ttl=soon, --ttl: not a duration",
    "--listen=8078, --listen must be HOST:PORT or none",
    "--host-address=a b, --host-address must be a name or an address",
    "--allowed-names=a.example.com:80, --allowed-names must be names without a port",
    "--proxy=orders, --proxy must be PORT=SERVICE[,EXPRESSION]",
    "--proxy=8081=my shop, service must",
    "--engine=docker, the address of the engine must be unix://PATH or tcp://HOST:PORT"
  })
  void invalidOptionsAreReported(String option, String message) {
    var messages = new StringWriter();
    CommandLine command =
        Agent.commandLine().setErr(new PrintWriter(messages)).setOut(new PrintWriter(messages));
    int code =
        command.execute(
            "--endpoints=127.0.0.1:1",
            "--timeout=1ms",
            "--state-dir=" + directory,
            "--listen=127.0.0.1:0",
            option);
    assertThat(code).isEqualTo(2);
    assertThat(messages.toString()).contains(message);
  }
}
