package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.chaos.spring.Build;
import dev.rollcall.testkit.node.ChildProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A gRPC program in Java or for Node.js that calls services by xDS. Not thread-safe. */
final class GrpcProgram implements Caller {
  /** The directory of the program for Node.js and its libraries, in the source tree. */
  static final String NODE_DIRECTORY = "chaos-tests/programs/xds-node";

  /** The common host name of all nodes. */
  private static final String HOST = "registry.test";

  private final Kind kind;
  private final List<String> names;
  private final ChildProcess process;
  private final List<Call> calls = new ArrayList<>();
  private int linesRead;

  /** Starts a program, which calls each name at this rate. */
  GrpcProgram(XdsTestbed testbed, Kind kind, List<String> names, int perSecond) {
    this.kind = kind;
    this.names = names;
    var arguments = new ArrayList<>(List.of(Integer.toString(perSecond)));
    arguments.addAll(names);
    ProcessBuilder program =
        kind == Kind.JAVA ? java(testbed, arguments) : node(testbed, arguments);
    program
        .environment()
        .put(
            "GRPC_XDS_BOOTSTRAP_CONFIG",
            """
            {"xds_servers": [{"server_uri": "%s", "channel_creds": [{"type": "insecure"}],
              "server_features": ["ignore_resource_deletion"]}],
             "node": {"id": "%s", "locality": {"zone": "%s"}}}
            """
                .formatted(address(kind, testbed.cluster()), kind.title(), kind.locality().zone()));
    process = ChildProcess.start(program, testbed.newFile(kind.title() + ".log"));
  }

  private static ProcessBuilder java(XdsTestbed testbed, List<String> arguments) {
    NodeCluster cluster = testbed.cluster();
    Path hosts =
        testbed.write(
            "hosts",
            cluster.nodes().stream()
                .map(node -> cluster.endpoint(node).split(":", 2)[0] + " " + HOST)
                .collect(Collectors.joining("\n")));
    var program =
        new ProcessBuilder(
            new Build(testbed.home(), testbed.directory())
                .interopCommand("xds", "dev.rollcall.interop.xds.Application", arguments));
    program.environment().put("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
    return program;
  }

  private static ProcessBuilder node(XdsTestbed testbed, List<String> arguments) {
    Path script = testbed.home().resolve(NODE_DIRECTORY).resolve("application.js");
    var command = new ArrayList<>(List.of("node", script.toString()));
    command.addAll(arguments);
    return new ProcessBuilder(command);
  }

  /**
   * Returns one address for all nodes, without which a program cannot switch between them. The
   * libraries support different forms.
   */
  private static String address(Kind kind, NodeCluster cluster) {
    return kind == Kind.JAVA
        ? "dns:///" + HOST + ":" + cluster.endpoint(0).split(":", 2)[1]
        : cluster.nodes().stream()
            .map(cluster::endpoint)
            .collect(Collectors.joining(",", "ipv4:", ""));
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public List<String> names() {
    return names;
  }

  @Override
  public Stream<Call> calls() {
    List<String> lines = process.lines();
    // The last line of a running program may be incomplete.
    int complete = process.isAlive() ? lines.size() - 1 : lines.size();
    for (; linesRead < complete; linesRead++) {
      Call.read(kind, lines.get(linesRead)).ifPresent(calls::add);
    }
    return calls.stream();
  }

  @Override
  public void stop() {
    process.requireAlive();
    process.stop();
  }

  @Override
  public void close() {
    process.close();
  }
}
