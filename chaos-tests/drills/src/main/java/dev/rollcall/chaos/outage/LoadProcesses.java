package dev.rollcall.chaos.outage;

import dev.rollcall.testkit.node.ChildProcess;
import dev.rollcall.testkit.node.NodeProcess;
import dev.rollcall.testkit.node.NodeProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs the clients in several processes ({@link Fleet}), each with a limit of open files. */
final class LoadProcesses implements AutoCloseable {
  /** The text before a {@link Tally}. */
  static final String REPORT = "report ";

  /** The text after it, so that a partly written line is not read. */
  static final String END = " end";

  private static final int CLIENTS_PER_PROCESS_MAX = 10_000;

  private final List<ChildProcess> processes = new ArrayList<>();
  private int orders;

  LoadProcesses(Path directory, int clients, List<NodeProcess> nodes) {
    var program =
        NodeProgram.onClassPath(
            Fleet.class.getName(),
            "-Xms1500m",
            "-Xmn1g",
            "-Xmx3g",
            "-XX:+AlwaysPreTouch",
            "-XX:+UseSerialGC",
            "-Dio.netty.leakDetection.level=disabled",
            "-Drollcall.log.level=OFF");
    int count = Math.ceilDiv(clients, CLIENTS_PER_PROCESS_MAX);
    for (int i = 0; i < count; i++) {
      processes.add(
          program.start(
              directory,
              directory.resolve("clients-" + i + ".log"),
              List.of(
                  Long.toString((long) clients * i / count),
                  Long.toString((long) clients * (i + 1) / count),
                  ports(nodes, NodeProcess::clientAddress),
                  ports(nodes, NodeProcess::httpAddress))));
    }
  }

  private static String ports(List<NodeProcess> nodes, Function<NodeProcess, String> address) {
    return nodes.stream()
        .map(address)
        .map(text -> text.substring(text.lastIndexOf(':') + 1))
        .collect(Collectors.joining(","));
  }

  /**
   * Runs a phase in all processes, and returns the sum of their counts.
   *
   * @param amount see {@link Order#amount}; the processes share it
   */
  Tally run(Order.Phase phase, Duration limit, double amount) {
    var order = new Order(phase, limit.toMillis(), amount / processes.size());
    processes.forEach(process -> process.sendLine(order.line()));
    orders++;
    var sum = new Tally();
    for (ChildProcess process : processes) {
      process.await(() -> reports(process).size() == orders, "end the phase " + phase);
      String line = reports(process).getLast();
      sum.add(Tally.parse(line.substring(REPORT.length(), line.length() - END.length())));
    }
    return sum;
  }

  private static List<String> reports(ChildProcess process) {
    return process.lines().stream()
        .filter(line -> line.startsWith(REPORT) && line.endsWith(END))
        .toList();
  }

  @Override
  public void close() {
    processes.forEach(ChildProcess::close);
  }
}
