package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.testkit.node.ChildProcess;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that a running program shows: a row of the table.
 *
 * @param expected a regular expression for the value at the end of each stage
 * @param probe returns the current value, or throws {@link ChaosFailure} if it gets none
 * @param isSteady whether other values than the old and the new one are failures during a fault of
 *     the servers
 */
record Row(
    String title, Function<Stage, String> expected, Supplier<String> probe, boolean isSteady) {
  Row(String title, Function<Stage, String> expected, Supplier<String> probe) {
    this(title, expected, probe, true);
  }

  /** Returns a probe for the rest of the last line that begins with this word. */
  static Supplier<String> lastLine(ChildProcess program, String word) {
    return () -> {
      program.requireAlive();
      return program.lines().reversed().stream()
          .filter(line -> line.equals(word) || line.startsWith(word + " "))
          .findFirst()
          .map(line -> line.substring(word.length()).strip())
          .orElseThrow(
              () -> new ChaosFailure("no line '%s': %s".formatted(word, program.summary())));
    };
  }

  /** Returns the value of a probe for a set of words. */
  static String words(Stream<String> words) {
    String text = words.distinct().sorted().collect(Collectors.joining(" "));
    return text.isEmpty() ? "none" : text;
  }
}
