package dev.rollcall.server.replication;

import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.Payload;
import dev.rollcall.raft.core.Ready.RefusalReason;
import dev.rollcall.raft.core.Role;
import dev.rollcall.raft.driver.ProposalListener;
import dev.rollcall.raft.driver.RaftNode;
import dev.rollcall.raft.driver.RaftStatus;
import dev.rollcall.server.replication.ForwardRequest.Operation;
import dev.rollcall.server.replication.ForwardResult.Decided;
import dev.rollcall.server.replication.ForwardResult.Refused;
import dev.rollcall.server.replication.ForwardResult.Renewed;
import dev.rollcall.server.replication.Result.Failed;
import dev.rollcall.server.replication.Submission.Deduplication;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Failure;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.codec.CommandCodec;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaderCommand;
import dev.rollcall.store.command.CommandRules;
import dev.rollcall.store.command.CommandRules.Effect;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.InvalidRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Executes write requests: proposes them if this node leads, and otherwise forwards them to the
 * leader. Repeats an attempt if it was certainly not executed, or if repeating is harmless.
 * Thread-safe; the state of a request is in its {@link Submission}.
 */
final class Proposer {
  private static final Failed<Outcome> OVERLOADED =
      new Failed<>(Failure.OVERLOADED, "the leader has reached its limit of writes in progress");

  private final RaftNode<Outcome> node;
  private final RegistryStore store;
  private final OpenRequests requests;
  private final Retries retries;
  private final Forwarder forwarder;
  private final Capacity capacity;
  private final LongPredicate mayHaveEnded;
  private volatile Consumer<Caller> writeListener = caller -> {};
  private volatile BooleanSupplier holdsWrites = () -> false;
  // Guarded by this. Attempts in progress on this node that may be repeated elsewhere.
  private final Set<Attempt> localAttempts = new LinkedHashSet<>();

  /**
   * @param mayHaveEnded called on the apply thread with the lease of a registration that was just
   *     applied; returns whether the end of the lease may follow in the log
   */
  Proposer(
      RaftNode<Outcome> node,
      RegistryStore store,
      OpenRequests requests,
      Retries retries,
      Forwarder forwarder,
      Capacity capacity,
      LongPredicate mayHaveEnded) {
    this.node = node;
    this.store = store;
    this.requests = requests;
    this.retries = retries;
    this.forwarder = forwarder;
    this.capacity = capacity;
    this.mayHaveEnded = mayHaveEnded;
  }

  /**
   * Sets a listener that receives the caller of each applied write, on the apply thread. Set before
   * the first write.
   */
  void onWrite(Consumer<Caller> listener) {
    writeListener = listener;
  }

  /** Sets a condition under which this node proposes no request yet. Set before the first write. */
  void holdWritesWhile(BooleanSupplier condition) {
    holdsWrites = condition;
  }

  /** A client's request; see {@link Registry#submit}. */
  void submit(Caller caller, Request request, long deadlineNanos, Consumer<Result<Outcome>> done) {
    if (request.command() instanceof LeaderCommand) {
      throw new IllegalArgumentException("only a leader may propose " + request.command());
    }
    var command = Payload.wrap(CommandCodec.encode(request));
    Effect effect = CommandRules.of(request.command()).effect();
    requests
        .admit(size(command, effect), deadlineNanos, Submission.NOT_EXECUTED, done)
        .ifPresent(pending ->
            attempt(
                new Submission(
                    caller,
                    command,
                    deduplication(request),
                    effect,
                    store.features().needed(request.command()),
                    pending)));
  }

  /**
   * Submits an operator's request that only the leader of this term may propose, and no later one.
   */
  void submitOwn(
      Caller caller,
      long term,
      LeaderCommand command,
      long deadlineNanos,
      Consumer<Result<Outcome>> done) {
    var encoded = Payload.wrap(CommandCodec.encode(Request.of(command)));
    requests
        .admit(
            new OpenRequests.Size(encoded.length(), true),
            deadlineNanos,
            Submission.NOT_EXECUTED,
            done)
        .ifPresent(pending ->
            propose(
                new Submission(
                    caller,
                    encoded,
                    Deduplication.NONE,
                    CommandRules.of(command).effect(),
                    store.features().needed(command),
                    pending),
                () -> pending.fail(Submission.NOT_EXECUTED),
                (payload, listener) -> node.proposeInTerm(term, payload, listener)));
  }

  /**
   * Handles a request forwarded by another node. Proposes it on this node or refuses it; never
   * forwards it again.
   */
  void submitForwarded(
      Operation.Execute requested, long deadlineNanos, Consumer<Result<Outcome>> done) {
    Payload command = requested.command();
    var forwardable = forwardable(command);
    if (forwardable.isEmpty()) {
      done.accept(Submission.NOT_EXECUTED);
      return;
    }
    Command decoded = forwardable.get();
    Effect effect = CommandRules.of(decoded).effect();
    requests
        .admit(size(command, effect), deadlineNanos, Submission.NOT_EXECUTED, done)
        .ifPresent(pending -> {
          int needed = store.features().needed(decoded);
          var submission =
              new Submission(
                  requested.caller(), command, Deduplication.NONE, effect, needed, pending);
          propose(submission, () -> pending.fail(Submission.NOT_EXECUTED));
        });
  }

  /**
   * Proposes a command of the leader itself, if this node is still the leader of this term.
   *
   * @param settled runs on the apply thread once the command is applied or certainly never will be
   */
  void proposeOwn(long term, Command command, Runnable settled) {
    if (store.features().needed(command) > store.status().featureLevel()) {
      node.execute(settled);
      return;
    }
    // The command has the epoch of this node's access rules. Without it, an operator's command
    // could be refused as allowed by outdated rules.
    var caller = new Request.Caller("", store.access().epoch());
    node.proposeInTerm(
        term,
        Payload.wrap(CommandCodec.encode(Request.of(command).by(caller))),
        new ProposalListener<>() {
          @Override
          public void applied(long index, Outcome outcome) {
            settled.run();
          }

          @Override
          public void refused(RefusalReason reason, Optional<NodeId> leader) {
            // Not called directly: when a limit is reached, propose calls this before it returns,
            // and the caller is not ready for the result yet.
            node.execute(settled);
          }

          @Override
          public void lost() {
            settled.run();
          }
        });
  }

  /**
   * Stops waiting for proposals from an earlier leadership, if repeating them is harmless. Their
   * outcome is known once their index is applied, but if the new leader writes little, it may take
   * long until the log reaches that index.
   */
  void giveUpLostLeadership(RaftStatus status) {
    if (status.role() == Role.LEADER) {
      return;
    }
    List<Attempt> over;
    synchronized (this) {
      over = List.copyOf(localAttempts);
      localAttempts.clear();
    }
    for (Attempt attempt : over) {
      if (attempt.submission.attemptResultUnknown(attempt.number)) {
        retry(attempt.submission);
      }
    }
  }

  private void attempt(Submission submission) {
    RaftStatus status = node.status();
    if (status.role() == Role.LEADER) {
      propose(submission, () -> retry(submission));
    } else if (status.leader().isPresent()) {
      forward(submission, status.leader().get());
    } else {
      retry(submission);
    }
  }

  private void retry(Submission submission) {
    retries.later(submission.pending(), () -> attempt(submission));
  }

  /**
   * Proposes the command on this node.
   *
   * @param unexecuted runs if this attempt was certainly not executed
   */
  private void propose(Submission submission, Runnable unexecuted) {
    propose(
        submission,
        unexecuted,
        submission.effect() == Effect.REMOVES ? node::proposeReserved : node::propose);
  }

  /**
   * Proposes the command on this node.
   *
   * @param unexecuted runs if this attempt was certainly not executed
   * @param node makes the proposal
   */
  private void propose(
      Submission submission,
      Runnable unexecuted,
      BiConsumer<Payload, ProposalListener<Outcome>> node) {
    if (holdsWrites.getAsBoolean()) {
      unexecuted.run();
      return;
    }
    StoreStatus state = store.status();
    if (submission.featureLevel() > state.featureLevel()) {
      refuse(
          submission,
          new Outcome.FeatureLevelTooLow(
              state.revision(), submission.featureLevel(), state.featureLevel()),
          unexecuted);
      return;
    }
    var missing = capacity.shortage(submission.command().length());
    if (missing.isPresent() && submission.effect() == Effect.ADDS) {
      refuse(submission, missing.get().refusal());
      return;
    }
    int number = submission.begin();
    if (number == 0) {
      return;
    }
    var attempt = new Attempt(submission, number);
    begun(attempt);
    ProposalListener<Outcome> listener =
        new ProposalListener<>() {
          @Override
          public void applied(long index, Outcome outcome) {
            ended(attempt);
            writeListener.accept(submission.caller());
            if (outcome instanceof Outcome.Registered it && mayHaveEnded.test(it.leaseId())) {
              // The lease may expire later in the log; the caller tries again after that entry.
              refusedByLeader(submission, number, ForwardResult.Reason.INDETERMINATE);
            } else if (outcome instanceof Outcome.LeaseGranted it
                && mayHaveEnded.test(it.leaseId())) {
              // The end of an earlier lease with the same id would end this one.
              refusedByLeader(submission, number, ForwardResult.Reason.INDETERMINATE);
            } else {
              submission.decided(outcome);
            }
          }

          @Override
          public void refused(RefusalReason reason, Optional<NodeId> leader) {
            ended(attempt);
            if (submission.attemptNotExecuted(number)) {
              switch (reason) {
                case NOT_LEADER -> unexecuted.run();
                case OVERLOADED -> refuse(submission, OVERLOADED);
                case CHANGE_UNDER_WAY, TERM_NOT_COMMITTED, INVALID_CHANGE ->
                    throw new IllegalStateException("unexpected refusal of a command: " + reason);
              }
            }
          }

          @Override
          public void lost() {
            ended(attempt);
            if (submission.attemptNotExecuted(number)) {
              unexecuted.run();
            }
          }
        };
    node.accept(submission.command(), listener);
  }

  /** The number of watched attempts. */
  synchronized int localAttemptCount() {
    return localAttempts.size();
  }

  private synchronized void begun(Attempt attempt) {
    if (attempt.submission.isRepeatable()) {
      localAttempts.add(attempt);
    }
  }

  private synchronized void ended(Attempt attempt) {
    localAttempts.remove(attempt);
  }

  private void forward(Submission submission, NodeId leader) {
    int attempt = submission.begin();
    if (attempt == 0) {
      return;
    }
    var operation = new Operation.Execute(submission.command(), submission.caller());
    long deadlineNanos = submission.pending().deadlineNanos();
    Consumer<ForwardResult> receiver = answer -> forwarded(submission, attempt, answer);
    if (submission.isRepeatable()) {
      // After a lost response the request is sent again: a command that was executed already is
      // recognised.
      forwarder.forwardRepeatable(
          leader, operation, deadlineNanos, submission.attemptsWithUnknownResult(), receiver);
    } else {
      forwarder.forward(leader, operation, deadlineNanos, receiver);
    }
  }

  private void forwarded(Submission submission, int attempt, ForwardResult answer) {
    switch (answer) {
      case Decided(Outcome.FeatureLevelTooLow tooLow) ->
          refuse(
              submission,
              tooLow,
              () -> refusedByLeader(submission, attempt, ForwardResult.Reason.NOT_LEADER));
      case Decided(var outcome) -> submission.decided(outcome);
      case Refused(var reason) -> refusedByLeader(submission, attempt, reason);
      case Renewed renewed ->
          refusedByLeader(submission, attempt, ForwardResult.Reason.INDETERMINATE);
    }
  }

  private void refusedByLeader(Submission submission, int attempt, ForwardResult.Reason reason) {
    switch (reason) {
      case NOT_LEADER -> {
        if (submission.attemptNotExecuted(attempt)) {
          retry(submission);
        }
      }
      case OVERLOADED -> refused(submission, attempt, OVERLOADED);
      case DISK_LOW -> refused(submission, attempt, Shortage.DISK.refusal());
      case MEMORY_LOW -> refused(submission, attempt, Shortage.MEMORY.refusal());
      case INDETERMINATE -> {
        if (submission.attemptResultUnknown(attempt)) {
          if (submission.isRepeatable()) {
            retry(submission);
          } else {
            submission.pending().fail(Submission.UNKNOWN);
          }
        }
      }
    }
  }

  private void refused(Submission submission, int attempt, Failed<Outcome> failure) {
    if (submission.attemptNotExecuted(attempt)) {
      refuse(submission, failure);
    }
  }

  /** Refuses a write with a failure that means that nothing was executed. */
  private void refuse(Submission submission, Failed<Outcome> failure) {
    if (submission.attemptsWithUnknownResult() > 0) {
      retry(submission); // an earlier attempt may have been executed
    } else {
      submission.pending().fail(failure);
    }
  }

  /**
   * Refuses a write without another attempt: members with an older version would stop at the
   * command, so it must not enter the log. A new leader may refuse a write because it has not
   * applied the higher feature level yet; earlier attempts may still have been executed.
   */
  private static void refuse(
      Submission submission, Outcome.FeatureLevelTooLow outcome, Runnable unexecuted) {
    if (submission.attemptsWithUnknownResult() > 0) {
      unexecuted.run();
    } else {
      submission.decided(outcome);
    }
  }

  /**
   * Returns the command if a peer may forward it. The peer may have a later version, and a command
   * that this version cannot read would stop every node that finds it in the log.
   */
  private static Optional<Command> forwardable(Payload command) {
    try {
      return Optional.of(CommandCodec.decode(command.bytes()).command())
          .filter(decoded -> !(decoded instanceof LeaderCommand));
    } catch (InvalidRequest unreadable) {
      return Optional.empty();
    }
  }

  /**
   * The size of a request, for the limits. A removal may exceed the limits: it frees resources, and
   * usually its client is about to stop.
   */
  private static OpenRequests.Size size(Payload encoded, Effect effect) {
    return new OpenRequests.Size(encoded.length(), effect == Effect.REMOVES);
  }

  private static Deduplication deduplication(Request request) {
    if (request.repeat().isPresent()) {
      return Deduplication.OUTCOME;
    }
    return CommandRules.of(request.command()).isRepeatable()
        ? Deduplication.EFFECT
        : Deduplication.NONE;
  }

  /** One attempt of a submission; equal only to itself. */
  private record Attempt(Submission submission, int number) {}
}
