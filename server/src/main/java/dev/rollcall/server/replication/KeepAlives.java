package dev.rollcall.server.replication;

import static dev.rollcall.server.request.Failure.NO_QUORUM;

import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.Role;
import dev.rollcall.raft.driver.RaftNode;
import dev.rollcall.raft.driver.RaftStatus;
import dev.rollcall.raft.driver.ReadListener;
import dev.rollcall.server.replication.ForwardRequest.Operation;
import dev.rollcall.server.replication.ForwardResult.Decided;
import dev.rollcall.server.replication.ForwardResult.Refused;
import dev.rollcall.server.replication.ForwardResult.Renewed;
import dev.rollcall.server.replication.Result.Failed;
import dev.rollcall.server.request.Failure;
import dev.rollcall.store.command.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Renews leases. The leader confirms its leadership by a read round that begins after the request
 * arrived, and then moves the deadlines ({@link LeaseExpirer}). Other nodes forward their requests
 * to the leader, and split its response. A round or a forwarded request costs far more than a
 * renewal, so a follower collects requests until the next tick. A busy leader collects them until
 * the next tick or until it has {@value #ROUND_LEASES_MIN} leases. Renewals may be repeated safely.
 * Thread-safe; a lock is held briefly, but not while calling out.
 */
final class KeepAlives {
  /** The maximum number of leases in one forwarded request. */
  static final int FORWARDED_LEASES_MAX = 10_000;

  /**
   * For this many leases a leader starts a round at once. It is less than the open requests of one
   * stream, so that ticks do not limit the rate of a client with many leases.
   */
  static final int ROUND_LEASES_MIN = 8;

  /** The rounds between two ticks that a leader starts at once, so that rare renewals are fast. */
  static final int IMMEDIATE_ROUNDS_MAX = 2;

  private static final Failed<List<Long>> UNCONFIRMED =
      new Failed<>(NO_QUORUM, "no leader with a quorum confirmed the leases within the deadline");

  private static final Failed<List<Long>> OVERLOADED =
      new Failed<>(Failure.OVERLOADED, "the leader has reached its limit of open requests");

  private final RaftNode<Outcome> node;
  private final OwnedLeases leases;
  private final OpenRequests requests;
  private final Retries retries;
  private final Forwarder forwarder;
  private final TickSignal signal;
  // Guarded by this.
  private List<Request> collected = new ArrayList<>();
  // Guarded by this.
  private int collectedLeases;
  // Guarded by this.
  private int roundsSinceTick;

  /**
   * @param signal signalled when a request waits for the next tick
   */
  KeepAlives(
      RaftNode<Outcome> node,
      OwnedLeases leases,
      OpenRequests requests,
      Retries retries,
      Forwarder forwarder,
      TickSignal signal) {
    this.node = node;
    this.leases = leases;
    this.requests = requests;
    this.retries = retries;
    this.forwarder = forwarder;
    this.signal = signal;
  }

  /** See {@link Registry#renewTogether}. */
  void renew(List<RenewalRequest> requested, Executor answers) {
    var batch = new ArrayList<Request>(requested.size());
    for (RenewalRequest request : requested) {
      String renewer = request.renewer();
      var renewers =
          renewer.isEmpty()
              ? List.<Renewer>of()
              : List.of(new Renewer(renewer, request.leaseIds().size()));
      admit(
              new Operation.Renew(request.leaseIds(), node.status().self(), renewers),
              request.deadlineNanos(),
              request.done(),
              answers)
          .ifPresent(batch::add);
    }
    attempt(batch);
  }

  /**
   * Handles a request forwarded by another node. Confirms it on this node or refuses it; never
   * forwards it again.
   */
  void renewForwarded(
      Operation.Renew requested, long deadlineNanos, Consumer<Result<List<Long>>> done) {
    admit(requested, deadlineNanos, done, Runnable::run)
        .ifPresent(request -> {
          if (node.status().role() == Role.LEADER) {
            confirm(List.of(request), one -> one.pending.fail(UNCONFIRMED));
          } else {
            request.pending.fail(UNCONFIRMED);
          }
        });
  }

  /** Returns whether requests wait for the next tick. */
  synchronized boolean hasCollected() {
    return !collected.isEmpty();
  }

  /** Confirms or forwards the waiting requests; called at each tick. */
  void flush() {
    synchronized (this) {
      roundsSinceTick = 0;
    }
    send(takeCollected());
  }

  private Optional<Request> admit(
      Operation.Renew requested,
      long deadlineNanos,
      Consumer<Result<List<Long>>> done,
      Executor answers) {
    long[] ids = LongList.array(requested.leaseIds());
    return requests
        .admit(ids.length * Long.BYTES, deadlineNanos, UNCONFIRMED, done)
        .map(pending -> new Request(ids, requested, pending, answers));
  }

  private void attempt(List<Request> batch) {
    RaftStatus status = node.status();
    if (batch.isEmpty()) {
      return;
    }
    if (status.leader().isEmpty()) {
      batch.forEach(this::retry);
      return;
    }
    batch.forEach(this::collect);
    List<Request> due = status.role() == Role.LEADER ? takeIfRoundIsDue() : List.of();
    if (due.isEmpty()) {
      signal.send();
    }
    send(due);
  }

  /** Returns the collected requests if they need not wait for the tick, and otherwise none. */
  private synchronized List<Request> takeIfRoundIsDue() {
    if (roundsSinceTick < IMMEDIATE_ROUNDS_MAX) {
      roundsSinceTick++;
      return takeCollected();
    }
    return collectedLeases >= ROUND_LEASES_MIN ? takeCollected() : List.of();
  }

  private void retry(Request request) {
    retries.later(request.pending, () -> attempt(List.of(request)));
  }

  private void confirm(List<Request> batch, Consumer<Request> unconfirmed) {
    node.read(
        new ReadListener() {
          @Override
          public void ready() {
            extend(batch, unconfirmed);
          }

          @Override
          public void failed() {
            batch.forEach(unconfirmed);
          }
        });
  }

  /** Moves the deadlines, on the apply thread. */
  private void extend(List<Request> batch, Consumer<Request> unconfirmed) {
    var answers = new ResponseBatch();
    for (Request request : batch) {
      leases.renew(
          request.requested.through(),
          request.leaseIds,
          request.requested.renewers(),
          answers.to(request, unconfirmed));
    }
    answers.deliver();
  }

  private void collect(Request request) {
    List<Request> full = List.of();
    synchronized (this) {
      int leases = request.leaseIds.length;
      if (collectedLeases + leases > FORWARDED_LEASES_MAX) {
        full = takeCollected();
      }
      collected.add(request);
      collectedLeases += leases;
    }
    send(full);
  }

  private synchronized List<Request> takeCollected() {
    var taken = collected;
    collected = new ArrayList<>();
    collectedLeases = 0;
    return taken;
  }

  private void send(List<Request> requests) {
    var batch = requests.stream().filter(request -> request.pending.isOpen()).toList();
    if (batch.isEmpty()) {
      return;
    }
    RaftStatus status = node.status();
    if (status.role() == Role.LEADER) {
      confirm(batch, this::retry);
    } else if (status.leader().isPresent()) {
      forward(batch, status.leader().get());
    } else {
      batch.forEach(this::retry);
    }
  }

  private void forward(List<Request> batch, NodeId leader) {
    int count = 0;
    long deadlineNanos = batch.getFirst().pending.deadlineNanos();
    for (Request request : batch) {
      count += request.leaseIds.length;
      long other = request.pending.deadlineNanos();
      deadlineNanos = other - deadlineNanos > 0 ? other : deadlineNanos;
    }
    var ids = new long[count];
    int from = 0;
    for (Request request : batch) {
      System.arraycopy(request.leaseIds, 0, ids, from, request.leaseIds.length);
      from += request.leaseIds.length;
    }
    forwarder.forwardRepeatable(
        leader,
        new Operation.Renew(new LongList(ids), node.status().self(), renewers(batch)),
        deadlineNanos,
        0,
        answer -> forwarded(batch, ids.length, answer));
  }

  /** The callers of a batch, in the order of its leases; empty when none of them has a name. */
  private static List<Renewer> renewers(List<Request> batch) {
    if (batch.stream().allMatch(request -> request.requested.renewers().isEmpty())) {
      return List.of();
    }
    return batch.stream()
        .flatMap(request ->
            request.requested.renewers().isEmpty()
                ? Stream.of(new Renewer("", request.leaseIds.length))
                : request.requested.renewers().stream())
        .toList();
  }

  private void forwarded(List<Request> batch, int leases, ForwardResult answer) {
    switch (answer) {
      case Renewed(var ttlMillis) -> {
        if (ttlMillis.size() == leases) {
          split(batch, ttlMillis);
        } else {
          batch.forEach(this::retry);
        }
      }
      case Decided decided -> batch.forEach(this::retry);
      case Refused(var reason) -> {
        switch (reason) {
          case OVERLOADED -> batch.forEach(request -> request.pending.fail(OVERLOADED));
          case NOT_LEADER, INDETERMINATE, DISK_LOW, MEMORY_LOW -> batch.forEach(this::retry);
        }
      }
    }
  }

  private static void split(List<Request> batch, List<Long> ttlMillis) {
    var answers = new ResponseBatch();
    int from = 0;
    for (Request request : batch) {
      int to = from + request.leaseIds.length;
      answers.add(request, List.copyOf(ttlMillis.subList(from, to)));
      from = to;
    }
    answers.deliver();
  }

  /** One request to renew leases; equal only to itself. */
  private static final class Request {
    private final long[] leaseIds;
    private final Operation.Renew requested;
    private final PendingRequest<List<Long>> pending;

    /** Runs the tasks that deliver the result. */
    private final Executor answers;

    private Request(
        long[] leaseIds,
        Operation.Renew requested,
        PendingRequest<List<Long>> pending,
        Executor answers) {
      this.leaseIds = leaseIds;
      this.requested = requested;
      this.pending = pending;
      this.answers = answers;
    }
  }

  /**
   * Collects results that are known at the same time, so that those for the same executor are
   * delivered in one task. Later results are delivered separately. Used by one thread at a time.
   */
  private static final class ResponseBatch {
    private final Map<Executor, List<Runnable>> tasks = new LinkedHashMap<>();
    private boolean isDelivered;

    private LeaseRenewal.Listener to(Request request, Consumer<Request> unconfirmed) {
      return new LeaseRenewal.Listener() {
        @Override
        public void renewed(List<Long> ttlMillis) {
          add(request, ttlMillis);
        }

        @Override
        public void notLeading() {
          unconfirmed.accept(request);
        }
      };
    }

    private void add(Request request, List<Long> ttlMillis) {
      Runnable answer = () -> request.pending.done(ttlMillis);
      if (isDelivered) {
        request.answers.execute(answer);
      } else {
        tasks.computeIfAbsent(request.answers, none -> new ArrayList<>()).add(answer);
      }
    }

    private void deliver() {
      isDelivered = true;
      tasks.forEach((executor, answers) -> executor.execute(() -> answers.forEach(Runnable::run)));
      tasks.clear();
    }
  }
}
