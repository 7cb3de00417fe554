package dev.rollcall.bench;

import dev.rollcall.bench.fleet.FleetCommand;
import dev.rollcall.bench.systems.BesideCommand;
import dev.rollcall.bench.systems.SteadyCommand;
import dev.rollcall.testkit.node.NodeProcess;
import dev.rollcall.testkit.node.NodeProgram;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code bin/bench}: benchmarks of whole processes, without JMH. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    subcommands = {
      ApplyCost.class,
      ResolveCost.class,
      Footprint.class,
      LeaseLoad.class,
      WatchLoad.class,
      BackupLoad.class,
      EurekaLoad.class,
      ThunderingHerd.class,
      TlsCost.class,
      AccessCost.class,
      DnsCost.class,
      XdsLoad.class,
      FleetCommand.class,
      BesideCommand.class,
      SteadyCommand.class
    },
    synopsisSubcommandLabel = "COMMAND")
public final class Bench {
  private Bench() {}

  /**
   * Starts a cluster with the nodes of this source tree, with data directories in this directory,
   * and waits until it is ready.
   */
  static List<NodeProcess> startNodes(Path directory, int count) {
    return startNodes(home(), directory, count);
  }

  /** Returns the root of this source tree. */
  public static Path home() {
    return Path.of(System.getProperty("rollcall.home"));
  }

  /** Starts a cluster with the nodes of another source tree, which must have been built. */
  static List<NodeProcess> startNodes(Path home, Path directory, int count) {
    List<NodeProcess> nodes =
        NodeProcess.startCluster(NodeProgram.registryd(home), directory, count);
    nodes.forEach(NodeProcess::awaitReady);
    return nodes;
  }

  /** Runs the benchmark that the arguments select. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Bench()).execute(arguments));
  }
}
