package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.process.Drill;
import dev.rollcall.chaos.spring.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code bin/drill xds-check}: tests gRPC programs and Envoys that find services by xDS. */
@Command(
    name = "xds-check",
    description = {
      "Runs the examples of docs/xds.md. Then two gRPC programs, in Java and for Node.js, and four"
          + " Envoys (endpoints alone, or also clusters and routes; by both variants of the"
          + " protocol) call three services continuously. Meanwhile, instances start, are drained,"
          + " are killed, get other weights and serve as canaries, and the three nodes are"
          + " restarted and killed.",
      "With --only experiments, it measures Envoy in ten experiments against one node.",
      "The variable ENVOY names another Envoy than that of 'bin/prepare envoy'."
    },
    exitCodeList = {
      "0:only calls to killed or absent instances failed (excused), each instance got its share,"
          + " and no update was rejected",
      "1:a check failed, or a program could not be built or started",
      "2:wrong usage"
    })
public final class XdsCheck extends Drill {
  private static final String EXAMPLES = "examples";
  private static final String EVENTS = "events";
  private static final String EXPERIMENTS = "experiments";

  @Option(
      names = "--home",
      defaultValue = "${sys:rollcall.home:-.}",
      description = "The source tree with the programs; ${DEFAULT-VALUE}.")
  private Path home;

  @Option(
      names = "--only",
      paramLabel = "PART",
      split = ",",
      converter = Parts.class,
      completionCandidates = Parts.class,
      description = "${COMPLETION-CANDIDATES}; by default examples and events.")
  private List<String> only = List.of(EXAMPLES, EVENTS);

  @Override
  protected boolean run(Path directory) throws IOException {
    Path root = home.toAbsolutePath();
    printEvent("using " + Envoy.program(root));
    List<Event> events = chosen(EVENTS, Event.values());
    List<Experiment> experiments = chosen(EXPERIMENTS, Experiment.values());
    var rows = new ArrayList<Row>();
    try {
      if (only.contains(EXAMPLES) || !experiments.isEmpty()) {
        try (var testbed = new XdsTestbed(root, directory.resolve("one-node"), 1)) {
          if (only.contains(EXAMPLES)) {
            printEvent("the examples of docs/xds.md");
            rows.add(new Examples(testbed).run());
          }
          for (Experiment experiment : experiments) {
            printEvent(experiment.title());
            rows.add(Experiments.run(testbed, experiment));
          }
        }
      }
      if (!events.isEmpty()) {
        rows.addAll(runEvents(root, directory, events));
      }
    } finally {
      if (!rows.isEmpty()) {
        System.out.print(Row.TITLES);
        rows.forEach(row -> System.out.print(row.text()));
      }
    }
    return rows.stream().allMatch(Row::isPassed);
  }

  private List<Row> runEvents(Path root, Path directory, List<Event> chosen) throws IOException {
    printEvent("building the Java program");
    new Build(root, directory).interop("xds");
    try (var testbed = new XdsTestbed(root, directory.resolve("three-nodes"), 3);
        var events = new Events(testbed)) {
      return events.run(chosen, this::printEvent);
    }
  }

  /** Returns the parts of a group that {@code --only} names, in its order. */
  private <P extends Enum<P>> List<P> chosen(String group, P[] parts) {
    return only.stream()
        .flatMap(name ->
            Arrays.stream(parts).filter(part -> name.equals(group) || name.equals(name(part))))
        .toList();
  }

  private static String name(Enum<?> part) {
    return part.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The values of {@code --only}: each group, followed by its parts. */
  static final class Parts implements Iterable<String>, ITypeConverter<String> {
    private static final List<String> NAMES =
        Stream.of(
                Stream.of(EXAMPLES, EVENTS),
                Arrays.stream(Event.values()).map(XdsCheck::name),
                Stream.of(EXPERIMENTS),
                Arrays.stream(Experiment.values()).map(XdsCheck::name))
            .flatMap(names -> names)
            .toList();

    @Override
    public Iterator<String> iterator() {
      return NAMES.iterator();
    }

    @Override
    public String convert(String text) {
      String name = text.toLowerCase(Locale.ROOT);
      if (!NAMES.contains(name)) {
        throw new TypeConversionException("expected one of " + String.join(", ", NAMES));
      }
      return name;
    }
  }
}
