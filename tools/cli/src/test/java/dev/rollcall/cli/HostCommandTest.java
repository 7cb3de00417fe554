package dev.rollcall.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.RegistryServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostCommandTest {
  @Test
  void hostIsListedAndRemoved(@TempDir Path directory) throws IOException, InterruptedException {
    try (RegistryServer node = TestNode.start(directory)) {
      recordHost(node);

      assertThat(run(node, "list")).containsPattern("web-1 +10.0.0.1 +external +- +0");
      assertThat(run(node, "list --silent -o json")).isEqualTo("0 []");
      assertThat(run(node, "remove WEB-1")).isEqualTo("0 removed WEB-1");
      assertThat(run(node, "remove web-1")).isEqualTo("1 there is no host web-1");
    }
  }

  private static void recordHost(RegistryServer node) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + node.httpAddress() + "/v1/catalog/register"))
            .PUT(BodyPublishers.ofString("{\"Node\": \"web-1\", \"Address\": \"10.0.0.1\"}"));
    try (var http = HttpClient.newHttpClient()) {
      assertThat(http.send(request.build(), BodyHandlers.ofString()).body()).isEqualTo("true");
    }
  }

  /** Returns the exit code and the output. */
  private static String run(RegistryServer node, String words) {
    var out = new StringWriter();
    String line = "--endpoints=%s --timeout=60s host %s".formatted(node.clientAddress(), words);
    int code =
        RegistryCtl.commandLine().setOut(new PrintWriter(out, true)).execute(line.split(" ", -1));
    return code + " " + out.toString().strip();
  }
}
