package dev.rollcall.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.chaos.check.ClientHistory;
import dev.rollcall.chaos.check.HistoryEvent;
import dev.rollcall.chaos.check.HistoryEvent.Answered;
import dev.rollcall.chaos.check.HistoryEvent.Requested;
import dev.rollcall.chaos.check.HistoryEvent.RevisionReached;
import dev.rollcall.chaos.check.RegistryReply;
import dev.rollcall.chaos.check.RegistryReply.InstanceState;
import dev.rollcall.chaos.check.RegistryRequest;
import dev.rollcall.chaos.check.RevisionChecker;
import dev.rollcall.chaos.check.SearchLimit;
import dev.rollcall.chaos.check.Verdict;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Changes one response in the history of a simulated run, and tests that the responsible checker
 * rejects it: the search (contents against real time), the revision checker (responses against
 * changes), or both.
 */
class MutatedHistoriesTest {
  /**
   * The seed of a run without compaction of the change log, after which the search would accept
   * more histories.
   */
  private static final long SEED = 5;

  private static final int SECONDS = 20;
  private static final long STEPS_MAX = 1_000_000;

  private static List<HistoryEvent> recorded;
  private static final Map<Long, Requested> REQUESTS = new HashMap<>();

  @BeforeAll
  static void simulate() {
    recorded = List.copyOf(Simulation.historyOf(Scenario.of(SEED, SECONDS)).events());
    assertThat(recorded).noneMatch(HistoryEvent.RemovalsForgotten.class::isInstance);
    for (var event : recorded) {
      if (event instanceof Requested requestOf) {
        REQUESTS.put(requestOf.call(), requestOf);
      }
    }
  }

  @Test
  void theRecordedHistoryPasses() {
    assertThat(search(recorded)).isInstanceOf(Verdict.Linearizable.class);
    assertThat(RevisionChecker.check(recorded)).isEmpty();
  }

  /** Swaps two reads of a service, one before and one after a change. */
  @Test
  void swappedReadsAreRefusedByBoth() {
    var events = new ArrayList<>(recorded);
    int early =
        indexOf(it -> it.reply() instanceof RegistryReply.ReadResult && isLinearizableRead(it));
    var first = (Answered) events.get(early);
    int late =
        indexOf(it ->
            it.reply() instanceof RegistryReply.ReadResult
                && isLinearizableRead(it)
                && requestOf(it).request().equals(requestOf(first).request())
                && requestOf(it).nanos() > first.nanos()
                && !contents(it).equals(contents(first)));
    var second = (Answered) events.get(late);
    events.set(early, new Answered(first.nanos(), first.call(), second.reply()));
    events.set(late, new Answered(second.nanos(), second.call(), first.reply()));

    assertRefusedBySearch(events);
    assertRefusedByRevisions(events);
  }

  /**
   * The content was correct at the revision of the response, but had changed before the read began.
   */
  @Test
  void aStaleReadIsRefusedByBoth() {
    var events = new ArrayList<>(recorded);
    int early =
        indexOf(it -> it.reply() instanceof RegistryReply.ReadResult && isLinearizableRead(it));
    var first = (Answered) events.get(early);
    int late =
        indexOf(it ->
            isLinearizableRead(it)
                && requestOf(it).request().equals(requestOf(first).request())
                && requestOf(it).nanos() > first.nanos()
                && !contents(it).equals(contents(first)));
    var second = (Answered) events.get(late);
    events.set(late, new Answered(second.nanos(), second.call(), first.reply()));

    assertRefusedBySearch(events);
    assertRefusedByRevisions(events);
  }

  /** The search ignores reads that may be stale; the revision checker checks their content. */
  @Test
  void aWrongReadThatMayBeOldIsRefusedByRevisions() {
    var events = new ArrayList<>(recorded);
    int indexOf =
        indexOf(it ->
            requestOf(it).request() instanceof RegistryRequest.Read read
                && !read.isLinearizable()
                && !contents(it).isEmpty());
    var read = (Answered) events.get(indexOf);
    long revision = ((RegistryReply.ReadResult) read.reply()).revision();
    events.set(
        indexOf,
        new Answered(read.nanos(), read.call(), new RegistryReply.ReadResult(revision, Map.of())));

    assertRefusedByRevisions(events);
    assertThat(search(events)).isInstanceOf(Verdict.Linearizable.class);
  }

  /** The revision is older than the read allows, but the content of the service is the same. */
  @Test
  void aReadOfAnOldRevisionWithoutADifferenceIsRefusedByRevisions() {
    var events = new ArrayList<>(recorded);
    int indexOf =
        indexOf(it ->
            isLinearizableRead(it)
                && it.reply() instanceof RegistryReply.ReadResult result
                && result.revision() > newest(result) + 1
                && newest(result) > 0
                && happenedBefore(requestOf(it).nanos()) > newest(result)
                && isUnchangedSince(requestOf(it), newest(result)));
    var read = (Answered) events.get(indexOf);
    var result = (RegistryReply.ReadResult) read.reply();
    events.set(
        indexOf,
        new Answered(
            read.nanos(),
            read.call(),
            new RegistryReply.ReadResult(newest(result), result.instances())));

    assertRefusedByRevisions(events);
    assertThat(search(events)).isInstanceOf(Verdict.Linearizable.class);
  }

  /** A read returned the effect of the write, which then has no cause. */
  @Test
  void anAcknowledgedWriteThatIsDroppedIsRefusedByTheSearch() {
    assertRefusedBySearch(without(seenUpdate(), it -> true));
  }

  @Test
  void aRefusedWriteWithAnEffectIsRefusedByTheSearch() {
    long update = seenUpdate();
    var events = new ArrayList<HistoryEvent>();
    for (var event : recorded) {
      events.add(
          event instanceof Answered(long nanos, long call, var reply) && call == update
              ? new Answered(nanos, call, new RegistryReply.Refused())
              : event);
    }

    assertRefusedBySearch(events);
    assertThat(RevisionChecker.check(events)).isEmpty();
  }

  @Test
  void aWriteWithUnknownOutcomeMayTakeEffect() {
    var events = without(seenUpdate(), event -> event instanceof Answered);

    assertThat(search(events)).isInstanceOf(Verdict.Linearizable.class);
    assertThat(RevisionChecker.check(events)).isEmpty();
  }

  @Test
  void aMissingExpiryIsRefusedByBoth() {
    var events = new ArrayList<HistoryEvent>();
    for (var event : recorded) {
      boolean isExpiry =
          event instanceof RevisionReached(long nanos, var changes)
              && changes.changes().stream().anyMatch(it -> it.toString().contains("EXPIRED"));
      if (!isExpiry) {
        events.add(event);
      }
    }
    assertThat(events).hasSizeLessThan(recorded.size());

    assertRefusedBySearch(events);
    assertRefusedByRevisions(events);
  }

  @Test
  void aSearchWithoutStepsIsNoPass() {
    assertThat(history(recorded).check(SearchLimit.ofSteps(10)))
        .isInstanceOf(Verdict.TimedOut.class);
  }

  /** Returns an acknowledged update whose weight a linearizable read has returned. */
  private static long seenUpdate() {
    var returned = new HashSet<InstanceState>();
    for (var event : recorded) {
      if (event instanceof Answered answered && isLinearizableRead(answered)) {
        returned.addAll(contents(answered).values());
      }
    }
    int indexOf =
        indexOf(it ->
            it.reply()
                    instanceof
                    RegistryReply.WriteResult(Outcome.Updated(long revision, var instance))
                && requestOf(it).request()
                    instanceof RegistryRequest.Write(Command.Update update, var repeat)
                && update.weight().isPresent()
                && returned.contains(
                    new InstanceState(
                        0, instance.instance().incarnation(), update.weight().getAsInt())));
    return ((Answered) recorded.get(indexOf)).call();
  }

  private static List<HistoryEvent> without(long call, Predicate<HistoryEvent> dropped) {
    var events = new ArrayList<HistoryEvent>();
    for (var event : recorded) {
      boolean isOfCall =
          switch (event) {
            case Requested requestOf -> requestOf.call() == call;
            case Answered answered -> answered.call() == call;
            case RevisionReached happened -> false;
            case HistoryEvent.RemovalsForgotten forgot -> false;
          };
      if (!isOfCall || !dropped.test(event)) {
        events.add(event);
      }
    }
    return events;
  }

  private static int indexOf(Predicate<Answered> condition) {
    for (int indexOf = 0; indexOf < recorded.size(); indexOf++) {
      if (recorded.get(indexOf) instanceof Answered answered && condition.test(answered)) {
        return indexOf;
      }
    }
    throw new AssertionError("seed " + SEED + " has no such response: choose another seed");
  }

  private static Requested requestOf(Answered answered) {
    return Objects.requireNonNull(REQUESTS.get(answered.call()));
  }

  private static boolean isLinearizableRead(Answered answered) {
    return answered.reply() instanceof RegistryReply.ReadResult
        && requestOf(answered).request() instanceof RegistryRequest.Read read
        && read.isLinearizable();
  }

  /** Returns the content of a read, without revisions. */
  private static Map<String, InstanceState> contents(Answered answered) {
    var contents = new TreeMap<String, InstanceState>();
    if (answered.reply() instanceof RegistryReply.ReadResult result) {
      result
          .instances()
          .forEach(
              (id, it) -> contents.put(id, new InstanceState(0, it.incarnation(), it.weight())));
    }
    return contents;
  }

  private static long newest(RegistryReply.ReadResult result) {
    return result.instances().values().stream()
        .mapToLong(InstanceState::modRevision)
        .max()
        .orElse(0);
  }

  private static long happenedBefore(long nanos) {
    long last = 0;
    for (var event : recorded) {
      if (event instanceof RevisionReached(long at, var changes) && at < nanos) {
        last = changes.revision();
      }
    }
    return last;
  }

  /** Returns whether the service has not changed between a revision and the request. */
  private static boolean isUnchangedSince(Requested requestOf, long revision) {
    Set<Long> changed = new HashSet<>();
    for (var event : recorded) {
      if (event instanceof RevisionReached(long at, var changes)
          && changes.changes().stream()
              .anyMatch(it ->
                  it instanceof Change.OfService change
                      && change.service().equals(requestOf.request().service()))) {
        changed.add(changes.revision());
      }
    }
    return changed.stream()
        .noneMatch(it -> it > revision && it <= happenedBefore(requestOf.nanos()));
  }

  private static void assertRefusedBySearch(List<HistoryEvent> events) {
    assertThat(search(events)).isInstanceOf(Verdict.NotLinearizable.class);
  }

  private static void assertRefusedByRevisions(List<HistoryEvent> events) {
    assertThat(RevisionChecker.check(events)).isPresent();
  }

  private static Verdict search(List<HistoryEvent> events) {
    return history(events).check(SearchLimit.ofSteps(STEPS_MAX));
  }

  private static ClientHistory history(List<HistoryEvent> events) {
    var history = new ClientHistory();
    events.forEach(history::add);
    return history;
  }
}
