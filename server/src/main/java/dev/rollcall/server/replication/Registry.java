package dev.rollcall.server.replication;

import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.Role;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.raft.driver.PlatformThread;
import dev.rollcall.raft.driver.RaftNode;
import dev.rollcall.raft.driver.StateMachine;
import dev.rollcall.server.replication.ForwardRequest.Operation;
import dev.rollcall.server.replication.ForwardResult.Decided;
import dev.rollcall.server.replication.ForwardResult.Reason;
import dev.rollcall.server.replication.ForwardResult.Refused;
import dev.rollcall.server.replication.ForwardResult.Renewed;
import dev.rollcall.server.replication.Result.Done;
import dev.rollcall.server.replication.Result.Failed;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.traffic.RequestMeter;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.watch.WatchHub;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The replicated registry on one node: the entry point of this package. Writes go through the log,
 * on any node; keepalives go to the leader's memory; reads check how current this node's store is.
 * Every call is answered exactly once, by its deadline (plus the time between two ticks), on any
 * thread: the caller's, within the call; the apply thread; the thread that calls {@link #tick}; a
 * thread of the link. Callbacks must be quick, must not block and must not throw: on the apply
 * thread an exception stops the node.
 *
 * <p>Starts no thread. Any platform thread may call any method ({@link PlatformThread}); {@link
 * #tick} is called about every 20 ms by one thread at a time, which may pause while there is
 * nothing to do ({@link #tryPause}). Deadlines are {@link Clock#nanoTime} of the given clock.
 */
public final class Registry implements AutoCloseable {
  /** The longest pause between ticks. A request with an earlier deadline ends it. */
  public static final Duration PAUSE_MAX = Duration.ofMillis(200);

  private final Clock clock;
  private final MemberClocks members;
  private final ReplicatedClock stamps;
  private final TickSignal signal = new TickSignal();
  private final RaftNode<Outcome> node;
  private final Timers timers;
  private final OpenRequests requests;
  private final Retries retries;
  private final RevisionWaits revisions;
  private final ServiceWaits services;
  private final LeaseExpirer expirer;
  private final Founding founding;
  private final Proposer proposer;
  private final KeepAlives keepAlives;
  private final LinearizableReader reader;
  private final RequestMeter meter;
  private volatile CatchUp catchUp;
  private volatile OptionalLong firstLeaderNanos = OptionalLong.empty();

  /**
   * Creates the registry and its node, which need each other.
   *
   * @param raft creates the node that replicates the given state machine, with this clock
   */
  public Registry(
      RegistryStore store,
      WatchHub hub,
      LeaderLink link,
      Clock clock,
      ReplicationLimits limits,
      Capacity capacity,
      BiFunction<StateMachine<Outcome>, Clock, RaftNode<Outcome>> raft) {
    this.clock = clock;
    meter = new RequestMeter(clock.nanoTime());
    catchUp = CatchUp.atStart(clock.nanoTime());
    timers = new Timers(clock.nanoTime(), signal);
    requests = new OpenRequests(limits, timers, clock);
    retries = new Retries(clock, signal);
    revisions = new RevisionWaits();
    services = new ServiceWaits(store);
    var leaseTimers = new LeaseTimers();
    var floors = new Floors(store.leases(), store::service, leaseTimers::isEnding);
    var guard =
        new ExpiryGuard(store.leases(), store.guards(), limits.guard(), this::propose, floors);
    expirer =
        new LeaseExpirer(
            store.leases(),
            leaseTimers,
            guard,
            new FailoverGrace(store.leases(), limits.slowClients(), this::silentMembers),
            this::expire,
            clock,
            limits.expiryBatchesMax());
    expirer.expectReturningFleet(this::sinceFirstLeaderNanos);
    expirer.countCatalog(leaseId -> new Catalog(store.keyView()).bytesOfLease(leaseId));
    members = new MemberClocks(clock);
    stamps = new ReplicatedClock(clock, this::agreedMillis, () -> store.status().wallMillis());
    var deadlines = new DeadlineProposer(store::nextDeadlineMillis, this::propose, stamps);
    var compactor = new ChangeLogCompactor(store, limits.changeLog(), this::propose, stamps);
    founding = new Founding(store, this::configurationIndex, this::propose);
    var tasks = new RegistryStateMachine.LeaderTasks(founding, deadlines, compactor);
    node =
        raft.apply(
            new RegistryStateMachine(store, expirer, tasks, hub, revisions, services), stamps);
    var forwarder = new Forwarder(link, timers, clock, limits.responseTimeout());
    proposer =
        new Proposer(node, store, requests, retries, forwarder, capacity, expirer::mayHaveEnded);
    proposer.holdWritesWhile(founding::isPending);
    keepAlives =
        new KeepAlives(
            node, new OwnedLeases(expirer, store.leases()), requests, retries, forwarder, signal);
    reader = new LinearizableReader(node, store, requests, retries, revisions, clock);
  }

  /**
   * Sets the feature level with which a new cluster begins: the highest one that all initial
   * members support. Has no effect on a cluster that is in use. Set once, before the node runs.
   */
  public void foundAt(int featureLevel) {
    founding.setLevel(featureLevel);
  }

  /** Returns whether the cluster is new, and this node has not applied its level yet. */
  public boolean isFounding() {
    return founding.isPending();
  }

  /** The counts of the requests that clients send to this node. */
  public RequestMeter meter() {
    return meter;
  }

  /** The Raft node, for its workers, its status and its messages. */
  public RaftNode<Outcome> node() {
    return node;
  }

  /**
   * Executes a command, on any node. The outcome (registered, no such lease) is a value. Repeats
   * failed attempts until the deadline if nothing was executed, or if repeating is harmless.
   * Failures: NO_QUORUM, OVERLOADED, DISK_LOW, MEMORY_LOW, NOT_READY (nothing was executed),
   * INDETERMINATE.
   *
   * @throws IllegalArgumentException for a command that only a leader may propose
   */
  public void submit(
      Caller caller, Request request, long deadlineNanos, Consumer<Result<Outcome>> done) {
    PlatformThread.require();
    proposer.submit(caller, request, deadlineNanos, done);
  }

  /**
   * Proposes a higher feature level for the cluster. Fails unless this node is the leader of this
   * term. The caller has checked that the software of every member supports the level. Failures are
   * those of {@link #submit}.
   */
  public void raiseFeatureLevel(
      Caller caller, long term, int level, long deadlineNanos, Consumer<Result<Outcome>> done) {
    PlatformThread.require();
    proposer.submitOwn(caller, term, new Command.RaiseFeatureLevel(level), deadlineNanos, done);
  }

  /**
   * Renews leases. The result contains their TTLs in milliseconds in the requested order, 0 for a
   * lease that does not exist. A quorum has confirmed the leader after the request arrived; each
   * lease is valid for at least its TTL from that arrival. Failures: NO_QUORUM, OVERLOADED,
   * NOT_READY; leases may have been renewed nevertheless, and repeating the request is harmless.
   *
   * @see RenewalRequest
   */
  public void renew(
      String renewer, List<Long> leaseIds, long deadlineNanos, Consumer<Result<List<Long>>> done) {
    renewTogether(
        List.of(new RenewalRequest(renewer, leaseIds, deadlineNanos, done)), Runnable::run);
  }

  /**
   * Renews the leases of several keepalives together, each as in {@link #renew}. Results that are
   * known at the same time are delivered in one task of {@code answers}.
   *
   * @param answers gets tasks from any thread, so it must neither block nor refuse
   */
  public void renewTogether(List<RenewalRequest> requests, Executor answers) {
    PlatformThread.require();
    keepAlives.renew(requests, answers);
  }

  /**
   * Answers once the store on this node is as current as requested; the caller then reads it.
   * Failures: NO_QUORUM (linearizable only), TOO_FAR_BEHIND, OVERLOADED, NOT_READY.
   */
  public void read(Consistency level, long deadlineNanos, Consumer<Result<ReadPoint>> done) {
    PlatformThread.require();
    reader.read(level, deadlineNanos, done);
  }

  /**
   * Requests several linearizable reads together, each as in {@link #read}. Reads that succeed at
   * the same time are answered in one task of {@code answers}.
   *
   * @param answers gets tasks from the apply thread, so it must neither block nor refuse
   */
  public void readTogether(List<LinearizableRead> reads, Executor answers) {
    PlatformThread.require();
    reader.readTogether(reads, answers);
  }

  /**
   * Completes a future once this node has published a change of a service, or of any service, after
   * a revision, and when the node stops. Has no deadline; a caller that gives up completes the
   * future itself.
   *
   * @param service absent for any service
   * @param answers gets tasks from the apply thread, so it must neither block nor refuse
   */
  public void awaitChange(
      Optional<ServiceKey> service,
      long revision,
      CompletableFuture<Void> changed,
      Executor answers) {
    PlatformThread.require();
    services.await(service, revision, changed, answers);
  }

  /** Like {@link #awaitChange}, for the catalog of a service, or else of a namespace. */
  public void awaitCatalog(
      Optional<ServiceKey> service,
      String foldedNamespace,
      long revision,
      CompletableFuture<Void> changed,
      Executor answers) {
    PlatformThread.require();
    services.awaitCatalog(service, foldedNamespace, revision, changed, answers);
  }

  /**
   * Runs a callback at a deadline, or when this registry is closed before it. Does not count as an
   * open request.
   *
   * @return an action that cancels the callback
   */
  public Runnable atDeadline(long deadlineNanos, Runnable callback) {
    PlatformThread.require();
    return timers.at(deadlineNanos, callback)::cancel;
  }

  /**
   * Handles a request forwarded by another node. Answers it once, and never forwards it again.
   *
   * @param answer as for the other calls
   */
  public void onForwarded(ForwardRequest request, Consumer<ForwardResult> answer) {
    long deadlineNanos =
        clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.waitMillis()));
    switch (request.operation()) {
      case Operation.Execute execute ->
          proposer.submitForwarded(
              execute, deadlineNanos, result -> answer.accept(answerOf(result, Decided::new)));
      case Operation.Renew renew ->
          keepAlives.renewForwarded(
              renew, deadlineNanos, result -> answer.accept(answerOf(result, Renewed::new)));
    }
  }

  /** Takes the wall clock of another member, as in a message from it. Thread-safe. */
  public void memberClockReported(NodeId member, long wallMillis) {
    members.clockReported(member, wallMillis);
  }

  /**
   * The replicated wall clock, with which this node would timestamp an entry now (docs/store.md,
   * two clocks). Thread-safe.
   */
  public long stampMillis() {
    return stamps.wallMillis();
  }

  /**
   * The clock with which the leader stamps entries, as any member knows it, even one whose own
   * clock is wrong. Thread-safe.
   */
  public Clock clusterClock() {
    return new Clock() {
      @Override
      public long nanoTime() {
        return clock.nanoTime();
      }

      @Override
      public long wallMillis() {
        return Math.max(commonMillis(), stamps.continuedMillis());
      }
    };
  }

  /** Takes the agreed time from the leader. Thread-safe. */
  public void agreedTimeReported(long agreedMillis) {
    members.agreedTimeReported(agreedMillis);
  }

  /** The highest time that the wall clocks of a quorum have reached. Thread-safe. */
  public long agreedMillis() {
    var status = node.status();
    return members.agreedMillis(status.self(), status.configuration());
  }

  /**
   * The agreed time on any member, including those that only know it from the leader. This node
   * checks the expiry of tokens and its own clock by it. Thread-safe.
   */
  public long commonMillis() {
    return isLeading()
        ? agreedMillis()
        : members.agreedMillisFromLeader().orElseGet(this::agreedMillis);
  }

  /**
   * The agreed time that this node, while it leads, sends to the others; 0 when it does not lead.
   * Thread-safe.
   */
  public long agreedMillisForMembers() {
    var status = node.status();
    return isLeading() ? members.quorumMillis(status.self(), status.configuration()).orElse(0) : 0;
  }

  private boolean isLeading() {
    return node.status().role() == Role.LEADER;
  }

  /**
   * Sets a listener that receives the caller of each applied write that this node has proposed, for
   * callers at any node. Called only by the apply thread. Set once, before the first write.
   */
  public void onWrite(Consumer<Caller> listener) {
    proposer.onWrite(listener);
  }

  /**
   * Sets a condition under which this node, as leader, keeps lapsed leases: renewals of living
   * clients may then be late. It is checked on the apply thread, so it must be quick.
   */
  public void spareLeasesWhile(BooleanSupplier isOverloaded) {
    expirer.spareWhile(isOverloaded);
  }

  /**
   * Sets whether clients can reach this node; true at first. While they cannot, lease time stands
   * still if this node leads: after an outage of all nodes, none may be able to take renewals yet.
   */
  public void setAcceptsClients(boolean accepts) {
    expirer.setAcceptsClients(accepts);
  }

  /**
   * Sets an action that ends a pause of the ticks; it may run on any thread, and must be quick. Set
   * once, before the first pause.
   */
  public void onWork(Runnable wakeUp) {
    signal.onSend(wakeUp);
    node.onStatusChange(signal::send);
  }

  /**
   * Returns whether {@link #tick} has nothing to do for {@link #PAUSE_MAX}. If so, it need not be
   * called until the action of {@link #onWork} runs. Called by the thread that calls tick.
   */
  public boolean tryPause() {
    signal.arm();
    boolean canPause =
        timers.isIdleUntil(clock.nanoTime() + PAUSE_MAX.toNanos())
            && retries.size() == 0
            && !keepAlives.hasCollected();
    if (!canPause) {
      signal.disarm();
    }
    return canPause;
  }

  /**
   * Processes deadlines, repeats requests that wait for a leader, and confirms or forwards
   * collected renewals.
   */
  public void tick() {
    timers.runDue(clock.nanoTime());
    var status = node.status();
    catchUp = catchUp.next(status, clock.nanoTime(), node.electionTimeoutNanos());
    if (firstLeaderNanos.isEmpty() && status.leader().isPresent()) {
      firstLeaderNanos = OptionalLong.of(clock.nanoTime());
    }
    proposer.giveUpLostLeadership(status);
    retries.run(status);
    keepAlives.flush();
    revisions.sweep();
  }

  /** Whether this node has caught up with the cluster, as of the last tick. Thread-safe. */
  public CatchUp.State catchUp() {
    return catchUp.state();
  }

  /** The number of unanswered requests. */
  public int requestsOpen() {
    return requests.count();
  }

  /**
   * The number of lapsed leases that were not renewed and whose end is not proposed; 0 unless this
   * node leads.
   */
  public int leasesLapsed() {
    return expirer.lapsed();
  }

  /** The number of leases that this node has ended as leader because they were not renewed. */
  public long leasesExpired() {
    return expirer.expired();
  }

  /**
   * The number of entries in memory for requests, including answered ones: retries, waits and
   * timers.
   */
  int requestsHeld() {
    return retries.size() + revisions.size() + timers.size() + proposer.localAttemptCount();
  }

  /**
   * Answers all waiting requests as if their deadline had passed, and all later requests with
   * NOT_READY.
   */
  @Override
  public void close() {
    requests.close();
    services.close();
  }

  private long sinceFirstLeaderNanos() {
    long now = clock.nanoTime();
    return now - firstLeaderNanos.orElse(now);
  }

  private long configurationIndex() {
    return node.status().configurationIndex();
  }

  private Set<NodeId> silentMembers() {
    return node.status().silentMembers();
  }

  private void expire(long term, List<Long> leaseIds, Runnable settled) {
    propose(term, new Command.ExpireLeases(leaseIds), settled);
  }

  private void propose(long term, Command command, Runnable settled) {
    proposer.proposeOwn(term, command, settled);
  }

  private static <T> ForwardResult answerOf(Result<T> result, Function<T, ForwardResult> success) {
    return switch (result) {
      case Done<T>(var value) -> success.apply(value);
      case Failed<T>(var failure, var message) ->
          new Refused(
              switch (failure) {
                case OVERLOADED -> Reason.OVERLOADED;
                case DISK_LOW -> Reason.DISK_LOW;
                case MEMORY_LOW -> Reason.MEMORY_LOW;
                case INDETERMINATE -> Reason.INDETERMINATE;
                case NO_QUORUM, NOT_READY, TOO_FAR_BEHIND -> Reason.NOT_LEADER;
              });
    };
  }
}
