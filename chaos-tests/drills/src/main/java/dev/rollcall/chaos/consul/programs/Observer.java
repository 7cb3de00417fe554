package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.testkit.node.ProcessFailure;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Records the values of a row, and judges them for each stage. Thread-safe. */
final class Observer {
  private static final String NO_VALUE = "no value";

  private final Row row;
  private final Set<String> others = new LinkedHashSet<>();
  private Stage stage = Stage.START;
  private long stageNanos = System.nanoTime();
  private String oldValue = NO_VALUE;
  private String value = NO_VALUE;
  private long probedNanos = stageNanos;
  private Optional<Duration> changedAfter = Optional.empty();
  private String lastError = "";

  Observer(Row row) {
    this.row = row;
  }

  String title() {
    return row.title();
  }

  synchronized void begin(Stage next) {
    stage = next;
    stageNanos = System.nanoTime();
    oldValue = value;
    changedAfter = Optional.empty();
    others.clear();
  }

  /** Probes the row once. */
  void probe() {
    long start = System.nanoTime();
    try {
      record(row.probe().get(), start);
    } catch (ChaosFailure | ProcessFailure e) {
      synchronized (this) {
        lastError = String.valueOf(e.getMessage());
      }
    }
  }

  private synchronized void record(String probed, long startNanos) {
    if (!probed.equals(value)) {
      changedAfter = Optional.of(Duration.ofNanos(System.nanoTime() - stageNanos));
    }
    value = probed;
    probedNanos = startNanos;
    if (stage.isFaultOfServers() && !isExpected() && !value.equals(oldValue)) {
      others.add(value);
    }
  }

  private boolean isExpected() {
    return value.matches(row.expected().apply(stage));
  }

  /** Returns whether the last probe began after this time, and returned the expected value. */
  synchronized boolean isConfirmedSince(long nanos) {
    return probedNanos - nanos > 0 && isExpected();
  }

  /** Returns the result of the stage, which needs a confirmation after this time. */
  synchronized Cell result(long nanos) {
    return new Cell(value, changedAfter, List.copyOf(others), problem(nanos));
  }

  private Optional<String> problem(long nanos) {
    if (probedNanos - nanos <= 0) {
      return Optional.of("no answer: " + lastError);
    }
    if (!isExpected()) {
      return Optional.of("'%s' instead of '%s'".formatted(value, row.expected().apply(stage)));
    }
    if (row.isSteady() && !others.isEmpty()) {
      return Optional.of("'%s' for some time".formatted(String.join("', '", others)));
    }
    return Optional.empty();
  }
}
