package dev.rollcall.chaos.consul;

import dev.rollcall.chaos.consul.deployment.Agent;
import dev.rollcall.chaos.consul.deployment.ConsulDeployment;
import dev.rollcall.chaos.consul.deployment.InstalledPrograms;
import dev.rollcall.chaos.consul.deployment.RollcallDeployment;
import dev.rollcall.testkit.node.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts a new Consul and a new node with an agent, and runs the program in {@code
 * chaos-tests/programs/consul/beside} that compares their answers.
 *
 * @param isPassed whether the rules allow all differences
 * @param report the output of the program
 */
record Comparison(boolean isPassed, List<String> report) {
  /** The name by which the cases know the host. */
  private static final String HOST = "host1";

  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  /**
   * Runs the comparison.
   *
   * @param answers the file that gets all answers
   * @param titles parts of the titles of the cases to run; none for all cases
   */
  static Comparison run(
      InstalledPrograms programs, Path directory, Path answers, List<String> titles)
      throws IOException {
    try (var consul =
            ConsulDeployment.startAlone(programs.consul(), directory.resolve("consul"), HOST);
        var node = new RollcallDeployment(programs.home(), directory.resolve("rollcall"), 1);
        var agent = node.startAgent(HOST, "127.0.0.1")) {
      var command = new ArrayList<String>();
      command.add(programs.path("python"));
      command.add(programs.source("consul/beside/compare.py").toString());
      command.addAll(List.of(ports(consul), ports(agent), answers.toString()));
      command.addAll(titles);
      try (var python =
          ChildProcess.start(new ProcessBuilder(command), directory.resolve("report.txt"))) {
        return new Comparison(python.awaitExit(TIMEOUT) == 0, python.lines());
      }
    }
  }

  private static String ports(Agent agent) {
    return agent.http().port() + "," + agent.dnsPort();
  }
}
