package dev.rollcall.bench.systems;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code bin/bench beside}: compares Rollcall with etcd and ZooKeeper, and checks the goals. */
@Command(
    name = "beside",
    mixinStandardHelpOptions = true,
    description = {
      "Runs the same workloads on three nodes each of Rollcall, etcd and ZooKeeper, alternately on"
          + " this machine, and prints a table.",
      "Latencies at a fixed rate are measured from the scheduled time of each request."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:new nodes met their goals, or were not compared with etcd, or --quick was given",
      "1:new nodes missed a goal",
      "2:wrong usage"
    })
public final class BesideCommand implements Callable<Integer> {
  private static final int ROUNDS = 3;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "NAME",
      converter = Names.class,
      completionCandidates = Names.class,
      description = "Runs only these measurements: ${COMPLETION-CANDIDATES}.")
  private List<Measurement> measurements = Measurements.ALL;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Number of rounds; 3, or 1 with --quick.")
  private @Nullable Integer rounds;

  @Option(
      names = "--quick",
      description =
          "One short round of five minutes, with up to 20,000 instances instead of 100,000.")
  private boolean isQuick;

  @Option(
      names = "--peers",
      split = ",",
      paramLabel = "NAME",
      converter = Peers.class,
      description = "Systems to compare with: etcd, zookeeper, or none; by default both.")
  private List<Peer> peers = List.of(Peer.ETCD, Peer.ZOOKEEPER);

  @Option(
      names = "--etcd",
      paramLabel = "PATH",
      description = "Path of etcd; by default the newest release, built with Go.")
  private String etcd = "";

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Also writes all results to this file, as JSON.")
  private @Nullable Path json;

  @Option(names = "--picture", paramLabel = "FILE", description = "Draws the ratios as an SVG.")
  private @Nullable Path picture;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "Directory for the data of the nodes.")
  private String directory = "target/bench-data";

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Another system. */
  enum Peer {
    /** {@link Etcd}. */
    ETCD,
    /** {@link Zookeeper}. */
    ZOOKEEPER,
    /** No other system. */
    NONE
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    if (peers.contains(Peer.ETCD)) {
      if (etcd.isEmpty()) {
        etcd = Etcd.newest();
      }
      out.println(Etcd.version(etcd));
    }
    var otherProcesses = new OtherProcesses();
    Results results = new Rounds(systems(), measurements, scale(), out).run(rounds(), directory);
    out.println();
    out.print(Table.of(results));
    double otherCores = otherProcesses.cores();
    out.printf(
        "%n'Many instances' means %,d. Other programs used %.1f of %d cores during the"
            + " measurements.%n",
        scale().held(), otherCores, Runtime.getRuntime().availableProcessors());
    out.flush();
    if (json != null) {
      Files.writeString(json, Report.json(results, scale(), otherCores));
    }
    if (picture != null) {
      Files.writeString(picture, Picture.svg(results));
    }
    // The client of a quick run is hardly warm, so its figures decide nothing.
    List<Row> missed =
        isQuick || !peers.contains(Peer.ETCD) ? List.of() : missedByNewNodes(measurements, results);
    missed.forEach(row -> out.printf("New nodes missed their goal: %s%n", row.text()));
    return missed.isEmpty() ? 0 : 1;
  }

  /** Returns the rows of cold nodes whose goal was missed, or which could not be measured. */
  static List<Row> missedByNewNodes(List<Measurement> measurements, Results results) {
    return measurements.stream()
        .filter(measurement -> measurement.stage() == Measurement.Stage.COLD)
        .flatMap(measurement -> measurement.rows().stream())
        .filter(row -> row.hasGoal() && !results.isGoalReached(row).orElse(false))
        .toList();
  }

  List<Measurement> measurements() {
    return measurements;
  }

  int rounds() {
    if (rounds != null) {
      return rounds;
    }
    return isQuick ? 1 : ROUNDS;
  }

  Scale scale() {
    return isQuick ? Scale.QUICK : Scale.FULL;
  }

  List<ComparedSystem> systems() {
    var systems = new ArrayList<ComparedSystem>();
    systems.add(new ComparedSystem(ComparedSystem.ROLLCALL, Rollcall::new));
    if (peers.contains(Peer.ETCD)) {
      systems.add(new ComparedSystem(ComparedSystem.ETCD, below -> new Etcd(etcd, below)));
    }
    if (peers.contains(Peer.ZOOKEEPER)) {
      String classPath = System.getProperty("rollcall.zookeeper", "");
      systems.add(
          new ComparedSystem(ComparedSystem.ZOOKEEPER, below -> new Zookeeper(classPath, below)));
    }
    return systems;
  }

  /** The names of the measurements. */
  static final class Names implements ITypeConverter<Measurement>, Iterable<String> {
    @Override
    public Measurement convert(String name) {
      return Measurements.ALL.stream()
          .filter(measurement -> measurement.name().equals(name))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException(
                  "unknown value '%s'; possible are %s".formatted(name, String.join(", ", this))));
    }

    @Override
    public Iterator<String> iterator() {
      return Measurements.ALL.stream().map(Measurement::name).iterator();
    }
  }

  /** The names of peers. */
  static final class Peers implements ITypeConverter<Peer> {
    @Override
    public Peer convert(String name) {
      return Arrays.stream(Peer.values())
          .filter(peer -> peer.name().toLowerCase(Locale.ROOT).equals(name))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException(
                  "unknown value '%s'; possible are %s"
                      .formatted(
                          name,
                          Arrays.stream(Peer.values())
                              .map(peer -> peer.name().toLowerCase(Locale.ROOT))
                              .collect(Collectors.joining(", ")))));
    }
  }
}
