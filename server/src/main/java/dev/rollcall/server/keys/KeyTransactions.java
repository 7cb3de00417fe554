package dev.rollcall.server.keys;

import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.OutcomeRefusals;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.CommandRules;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.store.kv.KeyResult;
import dev.rollcall.v1.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Executes transactions whose conditions are too complex for a single command, for protocols such
 * as etcd's. The transaction is prepared from the current keys; if another caller changes them
 * before it is executed, it is prepared again. Thread-safe.
 *
 * @param namespace folded namespace
 * @param putOfSameValueCreatesRevision whether a put of the current value creates a revision
 */
public record KeyTransactions(
    RequestHandler handler, String namespace, boolean putOfSameValueCreatesRevision) {
  /**
   * The maximum number of attempts, since other callers may change the same keys again and again.
   */
  private static final int ATTEMPTS_MAX = 50;

  /**
   * Prepares and executes a transaction.
   *
   * @param needs rights that the caller needs for the keys that are read
   * @param work prepares the transaction, perhaps several times, and returns a function from its
   *     revision to the response
   */
  public <A> CompletableFuture<A> run(
      Call call, List<Need> needs, Function<KeyTransaction, LongFunction<A>> work) {
    return run(call, needs, work, 1);
  }

  private <A> CompletableFuture<A> run(
      Call call, List<Need> needs, Function<KeyTransaction, LongFunction<A>> work, int count) {
    return handler
        .read(call, new Consistency.Linearizable())
        .thenComposeAsync(
            reading -> {
              var transaction =
                  new KeyTransaction(reading.view().keys(needs), namespace, limits(reading.view()));
              LongFunction<A> answer = work.apply(transaction);
              if (transaction.written().isEmpty()) {
                return CompletableFuture.completedFuture(
                    answer.apply(transaction.view().revision()));
              }
              // A response that cannot be created must be detected before anything is executed.
              var unused = answer.apply(transaction.view().revision() + 1);
              return handler
                  .submit(
                      call,
                      Request.of(transaction.command(putOfSameValueCreatesRevision)),
                      Outcome.Transacted.class)
                  .thenCompose(outcome -> {
                    if (outcome.succeeded()) {
                      return CompletableFuture.completedFuture(
                          answer(transaction, outcome, work, answer));
                    }
                    if (count < ATTEMPTS_MAX) {
                      return run(call, needs, work, count + 1);
                    }
                    throw new Refused(
                        ErrorReason.OVERLOADED,
                        "other clients repeatedly changed the same keys: try again later");
                  });
            },
            Thread::startVirtualThread);
  }

  /**
   * Deletes all keys with a prefix. If they exceed the limits of one command, several commands
   * delete them in order of key, each at its own revision.
   */
  public CompletableFuture<Outcome.KeysDeleted> deletePrefix(Call call, String prefix) {
    return deleteRest(call, prefix, 0);
  }

  private CompletableFuture<Outcome.KeysDeleted> deleteRest(Call call, String prefix, int deleted) {
    var all = new Command.DeleteKeys(namespace, prefix, true, OptionalLong.empty());
    return handler
        .submit(call, Request.of(all))
        .thenCompose(outcome ->
            switch (outcome) {
              case Outcome.KeysDeleted(long revision, int keys) ->
                  CompletableFuture.completedFuture(
                      new Outcome.KeysDeleted(revision, deleted + keys));
              case Outcome.TooManyKeys tooMany ->
                  deleteFirst(call, prefix)
                      .thenCompose(keys ->
                          deleteRest(call, prefix, deleted + keys)
                              .exceptionally(KeyTransactions::partlyDeleted));
              default -> throw new Refused(OutcomeRefusals.of(outcome));
            });
  }

  /** Deletes as many keys with a prefix as one command may; returns their number. */
  private CompletableFuture<Integer> deleteFirst(Call call, String prefix) {
    // The right to write is enough, since the caller learns only the number of the keys.
    var needs = List.of(Need.allKeys(Right.WRITE_KEYS, namespace, prefix));
    return handler
        .read(call, new Consistency.Linearizable())
        .thenComposeAsync(
            reading -> {
              KeyLimits limits = limits(reading.view());
              var first =
                  reading
                      .view()
                      .keys(needs)
                      .keys(namespace, prefix, Optional.empty(), limits.operations());
              var command =
                  new Command.Transact(
                      namespace, List.of(), deletions(first.entries(), limits), List.of());
              return handler.submit(call, Request.of(command), Outcome.Transacted.class);
            },
            Thread::startVirtualThread)
        .thenApply(outcome ->
            outcome.results().stream().mapToInt(it -> ((KeyResult.Deleted) it).keys()).sum());
  }

  /**
   * Uses a quarter of the limit of bytes: values may grow until the execution, and the keys must
   * fit a message between members.
   */
  private static List<KeyOperation> deletions(List<KeyEntry> entries, KeyLimits limits) {
    var deletions = new ArrayList<KeyOperation>();
    long bytes = 0;
    for (KeyEntry entry : entries) {
      bytes += entry.bytes();
      if (bytes > limits.bytes() / 4) {
        break;
      }
      deletions.add(new KeyOperation.Delete(entry.key(), false));
    }
    return deletions;
  }

  private static Outcome.KeysDeleted partlyDeleted(Throwable thrown) {
    Refusal refusal =
        Refusal.of(thrown).orElseThrow(() -> new CompletionException(Refusal.cause(thrown)));
    throw new Refused(
        ErrorReason.OUTCOME_UNKNOWN,
        "some of the keys were deleted, and the next step ended with %s: repeat the request"
            .formatted(refusal.reason()));
  }

  private static KeyLimits limits(ReadView view) {
    return CommandRules.keyLimits(view.status().featureLevel());
  }

  /**
   * Returns the response. If it cannot be updated with the executed transaction, the prepared
   * response is used, since the change was made.
   */
  private static <A> A answer(
      KeyTransaction transaction,
      Outcome.Transacted outcome,
      Function<KeyTransaction, LongFunction<A>> work,
      LongFunction<A> answer) {
    try {
      return transaction
          .atExecution(outcome.results())
          .map(work)
          .orElse(answer)
          .apply(outcome.revision());
    } catch (RuntimeException e) {
      throw new Refused(
          ErrorReason.OUTCOME_UNKNOWN,
          "executed, but the response cannot be created: " + e.getMessage());
    }
  }
}
