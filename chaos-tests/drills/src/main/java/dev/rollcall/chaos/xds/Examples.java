package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.client.Endpoint;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.testkit.node.ChildProcess;
import dev.rollcall.testkit.node.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the examples of {@code docs/xds.md}. Only their addresses are replaced. */
final class Examples {
  private static final Duration TTL = Duration.ofMinutes(1);

  /** The output of the program: a health response with the status SERVING. */
  private static final String SERVING = "<Buffer 08 01>";

  private final XdsTestbed testbed;
  private final Endpoint node;

  Examples(XdsTestbed testbed) {
    this.testbed = testbed;
    node = Endpoint.parse("grpc://" + testbed.cluster().endpoint(0));
  }

  /** Runs each example once. */
  Row run() {
    Page page = testbed.page();
    Instance instance = testbed.start(testbed.next(Page.SERVICE, "http"));
    List<Call> calls =
        List.of(
            callThrough(Kind.EDS_DELTA, page.frontProxy(), "0.0.0.0, port_value: 10000"),
            callThrough(Kind.ADS_DELTA, page.sidecar(), "127.0.0.1, port_value: 10001"));
    instance.close();
    runProgram(page);
    return Row.of(
        "the examples of docs/xds.md", calls, call -> false, "the gRPC program printed " + SERVING);
  }

  private Call callThrough(Kind kind, String example, String listener) {
    int port = FreePorts.choose(1).getFirst();
    String config = Page.replace(example, listener, "127.0.0.1, port_value: " + port);
    config = Page.replace(config, "port_value: 7400", "port_value: " + node.port());
    try (var envoy = new Envoy(testbed, "example", config);
        var client = new ListenerClient(kind, Target.http(Page.SERVICE), port)) {
      envoy.awaitReady();
      envoy.requireUpdatesAccepted();
      return client.call();
    }
  }

  /** The program calls gRPC's health service. A node has one, and so serves as the instance. */
  private void runProgram(Page page) {
    String bootstrap = Page.replace(page.bootstrap(), "127.0.0.1:7400", node.hostAndPort());
    Path libraries = testbed.home().resolve(GrpcProgram.NODE_DIRECTORY).resolve("node_modules");
    var program = new ProcessBuilder("node", testbed.write("check.js", page.program()).toString());
    program.environment().put("NODE_PATH", libraries.toString());
    program
        .environment()
        .put("GRPC_XDS_BOOTSTRAP", testbed.write("bootstrap.json", bootstrap).toString());
    ServiceInstance instance = testbed.next(Page.SERVICE).endpoint(node).build();
    var registration = testbed.registry().registerAndWait(instance, TTL);
    try (registration;
        var process = ChildProcess.start(program, testbed.newFile("check.log"))) {
      if (process.awaitExit() != 0 || !process.lines().contains(SERVING)) {
        throw new ChaosFailure("the gRPC program of docs/xds.md failed: " + process.summary());
      }
    }
  }
}
