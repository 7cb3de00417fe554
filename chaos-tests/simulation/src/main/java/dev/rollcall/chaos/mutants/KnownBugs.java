package dev.rollcall.chaos.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bin/drill known-bugs}: tests that {@code bin/drill containers} finds known bugs. */
@Command(
    name = "known-bugs",
    aliases = "teeth",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Builds the server with one known bug at a time, and runs 'bin/drill containers' with it"
          + " until a checker finds the bug. Needs the sources.",
      "Nodes run as processes, since only those can lose data that was not synced to disk."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:the expected checker found each bug", "1:it missed a bug", "2:wrong usage"})
public final class KnownBugs implements Callable<Integer> {
  private static final Pattern FOUND =
      Pattern.compile(" *([0-9.]+) s  ANOMALY found by '([^']+)'.*");

  /** The time that a run may take to stop, after its limit in minutes. */
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(8);

  private static final List<Bug> BUGS =
      List.of(
          new Bug(
              "raft/mutants/01-no-force.patch",
              "kill-all",
              "registrations,keys",
              // A node that has lost a part of its log may refuse to start over its state.
              "acknowledged writes|recovery"),
          new Bug(
              "raft/mutants/64-leader-reads-unconfirmed.patch",
              // When a paused leader continues, it answers waiting reads before it receives a
              // message from the next leader.
              "pause",
              "keys,services",
              "linearizability of .*|revisions"),
          new Bug("chaos-tests/sabotage/wall-clock-expiry.patch", "clock", "leases", "leases"),
          new Bug("store/mutants/s04-lease-clock-uncapped.patch", "leap", "leases", "leases"),
          new Bug(
              "store/mutants/s22-leases-of-last-leadership.patch",
              "hand-over",
              "locks",
              "workload locks|recovery"),
          new Bug("store/mutants/s80-resume-one-too-late.patch", "kill,cut", "keys", "watches"),
          new Bug(
              "store/mutants/s05-repeat-executed.patch",
              "kill,cut,pause",
              "keys",
              "writes happen once"));

  @Option(
      names = "--minutes",
      defaultValue = "10",
      description = "Limit for each bug; ${DEFAULT-VALUE}.")
  private int minutes;

  @Option(names = "--seed", defaultValue = "1", description = "Seed of the runs; ${DEFAULT-VALUE}.")
  private long seed;

  @Option(
      names = "--only",
      paramLabel = "NAME",
      description = "Only patches whose name contains this text.")
  private String only = "";

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * A patch that breaks a guarantee, and the faults and workloads that show it.
   *
   * @param checker regular expression for the names of the checkers that should find it
   */
  private record Bug(String patch, String nemesis, String workload, String checker) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path home = Path.of(System.getProperty("rollcall.home"));
    Path scratch = Files.createTempDirectory("rollcall-known-bugs-");
    var compiler = new MutantCompiler(home, scratch);
    List<Bug> chosen = BUGS.stream().filter(bug -> bug.patch.contains(only)).toList();
    if (chosen.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          "no patch has '%s' in its name; the patches are: %s"
              .formatted(only, BUGS.stream().map(Bug::patch).toList()));
    }
    boolean areAllFound = true;
    for (Bug bug : chosen) {
      Mutant mutant = Mutant.read(home.resolve(bug.patch).toAbsolutePath().normalize());
      Path output = scratch.resolve(mutant.name() + ".out");
      System.out.printf("known-bugs: %s%n", mutant.what());
      ChildJvm.run(
          compiler.make(mutant),
          arguments(bug),
          output,
          Duration.ofMinutes(minutes).plus(STOP_TIMEOUT));
      areAllFound &= report(bug, output);
    }
    System.out.println(
        areAllFound ? "known-bugs: found every bug" : "known-bugs: FAILED: missed a bug");
    return areAllFound ? 0 : 1;
  }

  private List<String> arguments(Bug bug) {
    return List.of(
        "dev.rollcall.chaos.Drills",
        "containers",
        "--runner=processes",
        "--stop-early",
        "--minutes=" + minutes,
        "--seed=" + seed,
        "--nemesis=" + bug.nemesis,
        "--workload=" + bug.workload,
        "--report=/dev/null");
  }

  /** Prints which checker found a bug; returns whether that was the expected one. */
  private static boolean report(Bug bug, Path output) throws IOException {
    List<Matcher> all =
        Files.readAllLines(output).stream().map(FOUND::matcher).filter(Matcher::matches).toList();
    // Prefer the expected checker, since others may have found the bug earlier.
    Optional<Matcher> found =
        all.stream()
            .filter(each -> each.group(2).matches(bug.checker))
            .findFirst()
            .or(() -> all.stream().findFirst());
    if (found.isEmpty()) {
      System.out.printf("known-bugs: NOT FOUND; the output of the run is in %s%n", output);
      return false;
    }
    String by = found.get().group(2);
    boolean isRight = by.matches(bug.checker);
    System.out.printf(
        "known-bugs: found after %s s by '%s'%s%n",
        found.get().group(1), by, isRight ? "" : ", expected '" + bug.checker + "'");
    return isRight;
  }
}
