package dev.rollcall.chaos.faults;

import dev.rollcall.chaos.process.Scratch;
import dev.rollcall.chaos.testbed.ContainerTestbed;
import dev.rollcall.chaos.testbed.FaultKind;
import dev.rollcall.chaos.testbed.ProcessTestbed;
import dev.rollcall.chaos.testbed.Testbed;
import dev.rollcall.chaos.workload.Journal;
import dev.rollcall.chaos.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bin/drill containers}: runs {@link FaultRun}, and writes a verdict and a report. */
@Command(
    name = "containers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs a cluster of the shipped image, injects one fault after the other, and"
          + " checks the responses to clients of all kinds during the run.",
      "Without a container engine, nodes run as processes; the last line of the output says which."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:every check passed",
      "1:a check failed, or a checker reached its limit",
      "2:wrong usage, or no image"
    })
public final class Containers implements Callable<Integer> {
  private static final int MINUTES_MAX = 120;

  private enum Runner {
    containers,
    processes
  }

  @Option(
      names = "--minutes",
      defaultValue = "5",
      description = "Length of the run; ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(
      names = "--seed",
      description = "Seed of the faults and the requests; by default the current time.")
  private @Nullable Long seed;

  @Option(
      names = "--nemesis",
      split = ",",
      paramLabel = "NAME",
      converter = FaultConverter.class,
      description =
          "Only these faults: kill, kill-all, pause, cut, loss, slow, disk-full, clock, leap,"
              + " replace, hand-over, stuck-apply, upgrade; all faults that the runner supports"
              + " when not given.")
  private List<FaultKind> faults = List.of();

  @Option(
      names = "--workload",
      split = ",",
      paramLabel = "NAME",
      converter = WorkloadConverter.class,
      description =
          "Only these clients: services, keys, leases, locks, registrations; all when not given.")
  private List<Workload.Kind> workloads = List.of(Workload.Kind.values());

  @Option(
      names = "--nodes",
      defaultValue = "3",
      description = "Number of members, 3 or 5; ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(
      names = "--runner",
      description =
          "How to run the nodes: ${COMPLETION-CANDIDATES}. The default is containers if there is a"
              + " container engine.")
  private @Nullable Runner runner;

  @Option(
      names = "--image",
      defaultValue = "rollcall:latest",
      description = "Image of the nodes, built by dist/deploy/image; ${DEFAULT-VALUE}.")
  private String image;

  @Option(
      names = "--from",
      paramLabel = "IMAGE",
      description =
          "Image of a released version, with which the nodes start; the fault 'upgrade' replaces"
              + " it.")
  private @Nullable String from;

  @Option(names = "--stop-early", description = "Stops at the first anomaly.")
  private boolean stopsEarly;

  @Option(
      names = "--report",
      defaultValue = "chaos-report.html",
      paramLabel = "FILE",
      description = "File for the report; ${DEFAULT-VALUE}.")
  private Path report;

  @Spec private CommandSpec spec = CommandSpec.create();

  private static final class FaultConverter implements ITypeConverter<FaultKind> {
    @Override
    public FaultKind convert(String name) {
      return FaultKind.named(name);
    }
  }

  private static final class WorkloadConverter implements ITypeConverter<Workload.Kind> {
    @Override
    public Workload.Kind convert(String name) {
      return Workload.Kind.named(name);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (nodes != 3 && nodes != 5) {
      throw new ParameterException(spec.commandLine(), "--nodes is 3 or 5, not " + nodes);
    }
    if (minutes <= 0 || minutes > MINUTES_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "--minutes must be above 0 and at most %d, since all requests are kept in memory"
              .formatted(MINUTES_MAX));
    }
    var journal = new Journal(System.out::println);
    Path directory = Files.createTempDirectory("rollcall-containers-");
    boolean isPassed;
    try (Testbed testbed = testbed(directory)) {
      var plan =
          new FaultRun.Plan(
              Duration.ofMillis((long) (minutes * 60_000)),
              nodes,
              seed != null ? seed : System.currentTimeMillis(),
              chosen(testbed),
              workloads,
              stopsEarly);
      System.out.printf(
          "containers: %s, %d nodes, %s min, seed %d, nemeses %s, workloads %s%n",
          testbed.description(), nodes, minutes, plan.seed(), plan.faults(), workloads);
      isPassed = run(testbed, journal, plan);
    }
    if (isPassed) {
      Scratch.delete(directory);
      return 0;
    }
    System.out.printf("containers: the output of the nodes is in %s%n", directory);
    return 1;
  }

  /** Runs the plan, and writes the report; returns whether all checks passed. */
  private boolean run(Testbed testbed, Journal journal, FaultRun.Plan plan)
      throws IOException, InterruptedException {
    try {
      new FaultRun(testbed, journal, plan).run();
    } catch (RuntimeException e) {
      journal.anomaly("start", String.valueOf(e), Duration.ZERO);
    }
    var run = new Run(testbed.description(), plan, journal.now());
    var figures = new Figures(journal);
    Files.writeString(report, Report.html(run, figures, journal.anomalies()));
    System.out.println(Verdict.of(run, figures, journal.anomalies()));
    System.out.printf("containers: the report is %s%n", report);
    return journal.anomalies().isEmpty();
  }

  /** A finished run. */
  record Run(String runner, FaultRun.Plan plan, Duration took) {}

  private Testbed testbed(Path directory) throws IOException {
    boolean hasEngine = runner != Runner.processes && ContainerTestbed.isEngineAvailable();
    var versions = new ContainerTestbed.Images(image, Optional.ofNullable(from));
    if (runner == Runner.containers && !hasEngine) {
      throw new ParameterException(
          spec.commandLine(), "there is no container engine: set DOCKER_HOST, or start one");
    }
    if (hasEngine) {
      versions
          .missing()
          .ifPresent(missing -> {
            throw new ParameterException(
                spec.commandLine(),
                "there is no image %s: run dist/deploy/image and dist/deploy/chaos-image"
                    .formatted(missing));
          });
    }
    return hasEngine
        ? new ContainerTestbed(directory, nodes, versions)
        : new ProcessTestbed(directory, nodes);
  }

  private Set<FaultKind> chosen(Testbed testbed) {
    Collection<FaultKind> possible = testbed.faults();
    if (faults.isEmpty()) {
      return EnumSet.copyOf(possible);
    }
    for (FaultKind fault : faults) {
      if (!possible.contains(fault)) {
        throw new ParameterException(
            spec.commandLine(),
            "the fault '%s' is not supported with %s%s"
                .formatted(
                    fault,
                    testbed.description(),
                    fault == FaultKind.UPGRADE ? "; it needs --from" : ""));
      }
    }
    return EnumSet.copyOf(faults);
  }
}
