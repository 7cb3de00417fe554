package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.consul.deployment.Deployment;
import dev.rollcall.chaos.process.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Takes the programs of one product through all stages. Not thread-safe. */
final class Run implements AutoCloseable {
  /** Several times what the slowest program needs on an idle machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** All programs start at once, which takes long on a busy machine. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

  /** Longer than the TTL of an agent, so that an expiry that a fault has caused is noticed. */
  private static final Duration OBSERVED = Duration.ofSeconds(20);

  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration UNRELATED_INTERVAL = Duration.ofSeconds(2);

  private final Deployment servers;
  private final Site site;
  private final Consumer<String> progress;
  private final List<Observer> observers = new ArrayList<>();
  private final Map<String, List<Cell>> cells = new LinkedHashMap<>();
  private volatile boolean isClosed;

  Run(Deployment servers, Site site, Consumer<String> progress) {
    this.servers = servers;
    this.site = site;
    this.progress = progress;
  }

  /** Returns a cell for each stage, by the title of the row. */
  Map<String, List<Cell>> run(List<Program> programs) {
    site.change(Stage.START);
    Tasks.map(programs, program -> program.start(site))
        .forEach(rows -> rows.forEach(row -> observers.add(new Observer(row))));
    observers.forEach(observer -> repeat(PROBE_INTERVAL, count -> observer.probe()));
    repeat(UNRELATED_INTERVAL, site::changeUnrelated);
    recordResults(awaitExpected(START_TIMEOUT));

    begin(Stage.LEADER_KILLED);
    servers.withLeaderKilled(() -> changeAndObserve(Stage.LEADER_KILLED));

    begin(Stage.RESTART);
    servers.restartServers();
    changeAndObserve(Stage.RESTART);

    site.host2().prepareDeath();
    begin(Stage.HOST_DEAD);
    site.host2().close();
    changeAndObserve(Stage.HOST_DEAD);
    return cells;
  }

  private void begin(Stage stage) {
    progress.accept(stage.title());
    observers.forEach(observer -> observer.begin(stage));
  }

  private void changeAndObserve(Stage stage) {
    site.change(stage);
    long start = awaitExpected(TIMEOUT);
    if (isConfirmedSince(start)) {
      Timing.pass(OBSERVED);
      start = awaitExpected(TIMEOUT);
    }
    recordResults(start);
  }

  /** Waits until all rows show the expected value, or until a timeout; returns when it began. */
  private long awaitExpected(Duration timeout) {
    long start = System.nanoTime();
    while (!isConfirmedSince(start) && Timing.since(start).compareTo(timeout) < 0) {
      Timing.pass(PROBE_INTERVAL);
    }
    return start;
  }

  private boolean isConfirmedSince(long nanos) {
    return observers.stream().allMatch(observer -> observer.isConfirmedSince(nanos));
  }

  private void recordResults(long nanos) {
    for (Observer observer : observers) {
      cells.computeIfAbsent(observer.title(), it -> new ArrayList<>()).add(observer.result(nanos));
    }
  }

  private void repeat(Duration interval, IntConsumer action) {
    Thread.startVirtualThread(() -> {
      for (int count = 0; !isClosed; count++) {
        action.accept(count);
        Timing.pass(interval);
      }
    });
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
