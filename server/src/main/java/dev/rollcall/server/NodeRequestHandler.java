package dev.rollcall.server;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.api.CallThreads;
import dev.rollcall.server.audit.AuditEvent;
import dev.rollcall.server.audit.AuditLog;
import dev.rollcall.server.audit.AuditedCommands;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.server.overload.Backlog;
import dev.rollcall.server.overload.LoadShedder;
import dev.rollcall.server.overload.SheddableWrites;
import dev.rollcall.server.replication.CatchUp;
import dev.rollcall.server.replication.LinearizableRead;
import dev.rollcall.server.replication.ReadPoint;
import dev.rollcall.server.replication.Registry;
import dev.rollcall.server.replication.RenewalRequest;
import dev.rollcall.server.replication.Result;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.ContentRule;
import dev.rollcall.server.request.Failure;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.server.request.OutcomeRefusals;
import dev.rollcall.server.request.PinnedRegistry;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.server.request.WatchClient;
import dev.rollcall.server.request.WatchRequests;
import dev.rollcall.server.traffic.Rates;
import dev.rollcall.server.traffic.RequestMeter;
import dev.rollcall.server.traffic.SpeedWindow;
import dev.rollcall.server.watch.WatchPump;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.ServiceKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Executes requests without checking the caller's rights, by passing each call to the responsible
 * package. Responses to reads are created on the event loops: a large response must not delay the
 * apply thread, which completes the reads.
 */
public final class NodeRequestHandler implements RequestHandler {
  private static final Executor AFTER_CHANGE =
      task -> Thread.ofVirtual().name("changed").start(task);

  private final Registry registry;
  private final RegistryStore store;
  private final WatchPump watches;
  private final ReadView view;
  private final LoopBatches<LinearizableRead> reads;
  private final LoopBatches<RenewalRequest> renewals;
  private final CallerLimits limits;
  private final NamespaceLimits namespaces;
  private final WriteLimits writes;
  private final LoadShedder shedder;
  private final AuditLog audit;
  private final RequestMeter meter;
  private final Clock clock;

  /** An event loop, since virtual threads must not use the node's locks. */
  private final Executor loops;

  /**
   * The parts of a node that execute the requests, and the limits of requests.
   *
   * @param loops event loops that create the responses to reads
   * @param limits limits for callers and namespaces
   */
  public record Parts(
      Registry registry,
      RegistryStore store,
      WatchPump watches,
      CallThreads loops,
      ServerConfig.Limits limits,
      LoadShedder shedder,
      Clock clock,
      AuditLog audit) {}

  /** Creates the handler of a node. */
  public NodeRequestHandler(Parts parts) {
    limits = new CallerLimits(parts.limits().callerRequests(), parts.clock());
    namespaces = new NamespaceLimits(parts.limits(), parts.store());
    writes = new WriteLimits(parts.store());
    shedder = parts.shedder();
    audit = parts.audit();
    registry = parts.registry();
    meter = registry.meter();
    clock = parts.clock();
    store = parts.store();
    watches = parts.watches();
    loops = parts.loops().executor();
    view = new ReadView(store, this::isOutdated).counting(meter.services()::count);
    reads = new LoopBatches<>(registry::readTogether, parts.loops());
    renewals = new LoopBatches<>(registry::renewTogether, parts.loops());
  }

  @Override
  public CompletableFuture<Outcome> submit(Call call, Request request) {
    var outcome = execute(call, request);
    if (call.caller().isNode()) {
      return outcome; // The calling code writes the audit log.
    }
    return AuditedCommands.event(call.caller(), request.command())
        .map(event -> {
          var unused =
              audit.record(event, finalOutcome(outcome), OutcomeRefusals::find, Outcome::revision);
          return outcome;
        })
        .orElse(outcome);
  }

  /**
   * Returns the outcome for the audit log. Never completes if the access rules have changed during
   * the request, since the command is then checked and executed again.
   */
  private static CompletableFuture<Outcome> finalOutcome(CompletableFuture<Outcome> outcome) {
    return outcome.thenCompose(value ->
        value instanceof Outcome.AccessOutdated
            ? new CompletableFuture<>()
            : CompletableFuture.completedFuture(value));
  }

  private CompletableFuture<Outcome> execute(Call call, Request request) {
    count(meter.writers(), call.caller());
    return limits
        .count(call.caller())
        .or(() -> ContentRule.refusal(request.command()))
        .or(() -> namespaces.refusal(request.command()))
        .or(() -> writes.refusal(request))
        .or(() -> overloadRefusal(request.command()))
        .map(refusal -> CompletableFuture.<Outcome>failedFuture(new Refused(refusal)))
        .orElseGet(() ->
            timed(
                meter.writes(),
                shedder.writes(),
                done -> registry.submit(call.caller(), request, call.deadlineNanos(), done)));
  }

  private Optional<Refusal> overloadRefusal(Command command) {
    return SheddableWrites.contains(command, store::instance)
        ? shedder.refusalOfWrite()
        : Optional.empty();
  }

  @Override
  public CompletableFuture<List<Long>> renew(Call call, List<Long> leaseIds) {
    // Either the node has already checked the caller's rights, or the rules are not enforced.
    String renewer = call.caller().isNode() ? "" : call.caller().name();
    return futureOf(
        shedder.renewals(),
        done -> renewals.add(new RenewalRequest(renewer, leaseIds, call.deadlineNanos(), done)));
  }

  @Override
  public void admitLookup() {
    var refusal = shedder.refusalOfLookup();
    if (refusal.isPresent()) {
      throw new Refused(refusal.get());
    }
  }

  @Override
  public void admitCaller(Caller caller) {
    var refusal = limits.count(caller);
    if (refusal.isPresent()) {
      throw new Refused(refusal.get());
    }
  }

  @Override
  public CompletableFuture<FreshView> read(Call call, Consistency level) {
    count(meter.readers(), call.caller());
    var refusal = limits.count(call.caller());
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(new Refused(refusal.get()));
    }
    if (isOutdated()) {
      return CompletableFuture.failedFuture(new Refused(Refusal.CATCHING_UP));
    }
    long deadlineNanos = call.deadlineNanos();
    // Other reads are not part of the backlog: they wait for as long as their caller chooses.
    CompletableFuture<ReadPoint> point =
        level instanceof Consistency.Linearizable
            ? timed(
                meter.lookups(),
                shedder.reads(),
                done -> reads.add(new LinearizableRead(deadlineNanos, onLoop(done))))
            : futureOf(done -> registry.read(level, deadlineNanos, onLoop(done)));
    return point.thenApply(reached -> new FreshView(view, reached.lagMillis()));
  }

  private Consumer<Result<ReadPoint>> onLoop(Consumer<Result<ReadPoint>> done) {
    return result -> loops.execute(() -> done.accept(result));
  }

  @Override
  public ReadView view(Caller caller) {
    return view;
  }

  @Override
  public CompletableFuture<Void> changed(
      Caller caller, Optional<ServiceKey> service, long revision) {
    var changed = new CompletableFuture<Void>();
    callFromLoop(() -> registry.awaitChange(service, revision, changed, AFTER_CHANGE), changed);
    return changed;
  }

  @Override
  public CompletableFuture<Void> changedInCatalog(
      Optional<ServiceKey> service, String foldedNamespace, long revision) {
    CompletableFuture<Void> changed = changed(Caller.NODE, service, revision);
    callFromLoop(
        () -> registry.awaitCatalog(service, foldedNamespace, revision, changed, AFTER_CHANGE),
        changed);
    return changed;
  }

  @Override
  public CompletableFuture<Void> overdue(Call call) {
    var overdue = new CompletableFuture<Void>();
    Runnable complete = () -> callFromLoop(() -> overdue.complete(null), overdue);
    callFromLoop(
        () -> {
          Runnable cancel = registry.atDeadline(call.deadlineNanos(), complete);
          var unused = overdue.whenComplete((none, thrown) -> callFromLoop(cancel, overdue));
        },
        overdue);
    return overdue;
  }

  @Override
  public WatchRequests watch(Caller caller, WatchClient client) {
    return watches.open(caller, client);
  }

  @Override
  public CompletableFuture<Caller> permit(Call call, Need need) {
    return CompletableFuture.completedFuture(call.caller());
  }

  @Override
  public boolean permits(Caller caller, Need need) {
    return true;
  }

  @Override
  public CompletableFuture<PinnedRegistry> pin(Caller caller) {
    if (isOutdated()) {
      return CompletableFuture.failedFuture(new Refused(Refusal.CATCHING_UP));
    }
    return audit.record(
        new AuditEvent(caller, "snapshot.save", "cluster", Map.of()),
        PinnedRegistry.on(registry.node()::execute, store),
        pinned -> Optional.empty(),
        pinned -> pinned.status().revision());
  }

  @Override
  public CompletableFuture<Outcome> raiseFeatureLevel(Call call, long term, int level) {
    return futureOf(
        done -> registry.raiseFeatureLevel(call.caller(), term, level, call.deadlineNanos(), done));
  }

  private boolean isOutdated() {
    return registry.catchUp() == CatchUp.State.CATCHING_UP;
  }

  private static void count(Rates<String> callers, Caller caller) {
    String name = caller.nameOrHost();
    if (!name.isEmpty()) {
      callers.count(name);
    }
  }

  /** Starts a request with a backlog, and records its time if it succeeds. */
  private <T> CompletableFuture<T> timed(
      SpeedWindow times, Backlog backlog, Consumer<Consumer<Result<T>>> request) {
    long startNanos = clock.nanoTime();
    return futureOf(
        backlog,
        done ->
            request.accept(result -> {
              if (result instanceof Result.Done<T>) {
                times.served(clock.nanoTime() - startNanos);
              }
              done.accept(result);
            }));
  }

  /** Starts a request, and counts it in a backlog until it has a result. */
  private <T> CompletableFuture<T> futureOf(
      Backlog backlog, Consumer<Consumer<Result<T>>> request) {
    CompletableFuture<T> answered = futureOf(request);
    Backlog.Entry entry = backlog.add();
    var unused =
        answered.whenComplete((value, thrown) -> {
          if (thrown == null) {
            entry.served();
          } else {
            entry.failed();
          }
        });
    return answered;
  }

  private <T> CompletableFuture<T> futureOf(Consumer<Consumer<Result<T>>> request) {
    var answered = new CompletableFuture<T>();
    Consumer<Result<T>> done =
        result -> {
          switch (result) {
            case Result.Done<T>(var value) -> answered.complete(value);
            case Result.Failed<T>(var failure, var message) ->
                answered.completeExceptionally(new Refused(Refusal.of(failure, message)));
          }
        };
    if (Thread.currentThread().isVirtual()) {
      callFromLoop(() -> request.accept(done), answered);
    } else {
      request.accept(done);
    }
    return answered;
  }

  private void callFromLoop(Runnable request, CompletableFuture<?> answered) {
    try {
      loops.execute(() -> {
        try {
          request.run();
        } catch (RuntimeException | Error e) {
          answered.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      var stopping = Refusal.of(Failure.NOT_READY, "the node is stopping; use another node");
      answered.completeExceptionally(new Refused(stopping));
    }
  }
}
