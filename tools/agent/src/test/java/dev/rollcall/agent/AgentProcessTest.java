package dev.rollcall.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.client.RegistryClient;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.testkit.node.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents in processes of their own, whose log nothing reads. */
class AgentProcessTest {
  @TempDir private Path directory;

  @Test
  void agentWorksWithAFullLogAndItsSuccessorRemovesWhatHasEnded() throws Exception {
    Path services = Files.createDirectory(directory.resolve("services"));
    // The messages about these files exceed the buffer of a pipe, and come before the others.
    for (int number = 0; number < 400; number++) {
      Files.writeString(services.resolve("a".repeat(200) + number + ".yaml"), "{}");
    }
    Files.writeString(services.resolve("living.yaml"), "{port: 80, check: none}");
    Files.writeString(services.resolve("ending.yaml"), "{port: 81, check: none}");
    try (var node =
            RegistryServer.start(
                "--data-dir=" + directory.resolve("data"),
                "--client-listen=127.0.0.1:0",
                "--peer-listen=127.0.0.1:0",
                "--http-listen=127.0.0.1:0");
        var client = RegistryClient.builder().endpoints(node.clientAddress().toString()).build()) {
      runAgentUntil(node, () -> client.listServices("").size() == 2, false);

      Files.delete(services.resolve("ending.yaml"));
      Files.deleteIfExists(directory.resolve("state/files/ending.yaml"));
      runAgentUntil(node, () -> client.resolve("ending").instances().isEmpty(), false);
      assertThat(client.resolve("living").instances()).hasSize(1);
      assertThat(client.leases().hosts().find("h").orElseThrow().getLeaving()).isFalse();

      Files.writeString(services.resolve("new.yaml"), "{port: 82, check: none}");
      runAgentUntil(node, () -> !client.resolve("new").instances().isEmpty(), true);
      assertThat(client.leases().hosts().find("h").orElseThrow().getLeaving()).isTrue();
      assertThat(client.resolve("living").instances()).hasSize(1);
    }
  }

  private void runAgentUntil(RegistryServer node, BooleanSupplier condition, boolean stopsInOrder)
      throws IOException, InterruptedException {
    Process agent =
        new ProcessBuilder(
                ChildProcess.java(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                // As in the launcher. Otherwise the JVM writes a warning directly to the full pipe.
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Agent.class.getName(),
                "--endpoints=" + node.clientAddress(),
                "--engine=none",
                "--listen=none",
                "--ttl=1h",
                "--host-name=h",
                "--host-address=127.0.0.1",
                "--state-dir=" + directory.resolve("state"),
                "--services=" + directory.resolve("services"))
            .start();
    try {
      long deadlineNanos = System.nanoTime() + Duration.ofMinutes(3).toNanos();
      while (!condition.getAsBoolean()) {
        assertThat(agent.isAlive()).isTrue();
        assertThat(System.nanoTime() - deadlineNanos).isNegative();
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
      if (stopsInOrder) {
        agent.toHandle().destroy();
        assertThat(agent.waitFor()).isEqualTo(143);
      }
    } finally {
      agent.destroyForcibly().waitFor();
    }
  }
}
