package dev.rollcall.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.cli.training.TrainingLoad;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingLoadTest {
  /** Each round leaves an instance by gRPC, one by Eureka's protocol, and last one by REST. */
  @Test
  void nodeAcceptsTheRequestsOfEveryRound(@TempDir Path directory) throws InterruptedException {
    try (var node = TestNode.start(directory)) {
      TrainingLoad.main(
          new String[] {node.httpAddress().toString(), node.clientAddress().toString()});

      assertThat(node.storeStatus().instances()).isEqualTo(300);
    }
  }
}
