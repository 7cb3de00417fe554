package dev.rollcall.bench;

import dev.rollcall.testkit.node.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Compares a benchmark between this source tree and another one, each with its own {@code
 * bin/bench}. The other tree may be older if it prints the same labels. Only one of the two
 * processes runs at a time, and they alternate several times per second, so that both have the same
 * conditions: the speed of a machine can change by a factor of two within a minute.
 *
 * @param tree root of the other tree, which must have been built
 * @param arguments the arguments for {@code bin/bench}
 * @param directory the directory for the output of both
 */
record TreeComparison(Path tree, List<String> arguments, Path directory) {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final long SLICE_NANOS = 200_000_000;

  /**
   * Operations per CPU second, one value for each run.
   *
   * @param label the label of the rate in the output, up to the colon
   */
  record Rates(String label, List<Double> here, List<Double> there) {
    String line(String benchmark, String name) {
      return TreeComparison.line(benchmark, name, costs(here), costs(there));
    }

    private static List<Double> costs(List<Double> rates) {
      return rates.stream().map(rate -> 1 / rate).toList();
    }
  }

  /**
   * Returns a line with the ratio of this tree's cost to that of the other one, calculated for each
   * run.
   */
  static String line(String benchmark, String name, List<Double> here, List<Double> there) {
    List<Double> ratios =
        IntStream.range(0, here.size()).mapToObj(i -> here.get(i) / there.get(i)).toList();
    return "%s: %s: cost of this tree / cost of the other tree: %s; below 1 this tree is cheaper"
        .formatted(benchmark, name, Spread.of(ratios).show("%.2f"));
  }

  /** Runs the benchmark of both trees several times, and returns the rates with these labels. */
  List<Rates> run(int runs, String... labels) {
    List<Rates> rates =
        Arrays.stream(labels)
            .map(each -> new Rates(each, new ArrayList<>(), new ArrayList<>()))
            .toList();
    for (int run = 0; run < runs; run++) {
      try (var here = start(Bench.home(), "here-" + run);
          var there = start(tree, "there-" + run)) {
        if (run % 2 == 0) {
          alternate(here, there);
        } else {
          alternate(there, here);
        }
        for (Rates each : rates) {
          each.here.add(rate(here, each.label));
          each.there.add(rate(there, each.label));
        }
      }
    }
    return rates;
  }

  private ChildProcess start(Path home, String name) {
    var command = new ArrayList<String>();
    command.add(home.toAbsolutePath().resolve("bin/bench").toString());
    command.addAll(arguments);
    return ChildProcess.start(new ProcessBuilder(command), directory.resolve(name));
  }

  /** Lets the two processes run alternately until one ends, then waits for the other. */
  private static void alternate(ChildProcess one, ChildProcess other) {
    other.pause();
    while (one.isAlive() && other.isAlive()) {
      LockSupport.parkNanos(SLICE_NANOS);
      one.pause();
      other.resume();
      LockSupport.parkNanos(SLICE_NANOS);
      other.pause();
      one.resume();
    }
    other.resume();
    one.awaitExit(TIMEOUT);
    other.awaitExit(TIMEOUT);
  }

  private static double rate(ChildProcess process, String label) {
    String output = String.join("\n", process.lines());
    var found = Pattern.compile(Pattern.quote(label) + ": ([^ ]+) ").matcher(output);
    if (!found.find()) {
      throw new IllegalStateException("no '%s' in: %s".formatted(label, output));
    }
    // Removes the thousands separators, which depend on the locale.
    return Double.parseDouble(found.group(1).replaceAll("[^0-9]", ""));
  }
}
