package dev.rollcall.server.gateway.consul;

import com.google.protobuf.ByteString;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.keys.KeyTransactions;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.v1.ErrorReason;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Writes Consul's keys to the registry. Thread-safe; each method waits for its result. */
final class KvStore {
  static final String NAMESPACE = "consul";

  /** The right to read Consul's keys and sessions. */
  static final List<Need> READ = List.of(Need.allKeys(Right.READ_KEYS, NAMESPACE, ""));

  private final RequestHandler handler;
  private final KeyTransactions attempts;

  KvStore(RequestHandler handler) {
    this.handler = handler;
    attempts = new KeyTransactions(handler, NAMESPACE, false);
  }

  /** Runs operations atomically, perhaps several times. */
  <A> A run(Call call, Function<KvWrites, A> work) {
    return runWithRevision(
        call,
        writes -> {
          A answer = work.apply(writes);
          return revision -> answer;
        });
  }

  /** Runs operations whose result depends on the revision at which they take effect. */
  <A> A runWithRevision(Call call, Function<KvWrites, LongFunction<A>> work) {
    return Answers.await(attempts.run(call, READ, attempt -> work.apply(new KvWrites(attempt))));
  }

  /**
   * Uses up the first revision of a new registry. Its number is the index of keys that never
   * existed, so a client that waits for a key would overlook one that is written at it.
   */
  void skipFirstRevision(Call call) {
    if (handler.view(call.caller()).status().revision() == 0) {
      List<KeyOperation> operations =
          List.of(
              new KeyOperation.Put(KvItem.DELAY, ByteString.EMPTY, 0),
              new KeyOperation.Delete(KvItem.DELAY, false));
      submit(
          call,
          new Command.Transact(NAMESPACE, List.of(), operations, List.of()),
          Outcome.Transacted.class);
    }
  }

  /** Deletes the keys with a prefix: atomically, unless they are too many for one command. */
  void deletePrefix(Call call, String prefix) {
    try {
      run(
          call,
          writes -> {
            writes.deletePrefix(prefix);
            return true;
          });
    } catch (Refused e) {
      if (e.refusal().reason() != ErrorReason.TOO_MANY_KEYS) {
        throw e;
      }
      KvItem.PARTS.forEach(part -> Answers.await(attempts.deletePrefix(call, part + prefix)));
    }
  }

  /**
   * Starts the lock-delay of a key whose holder's session has ended. The first attempt to acquire
   * the lock does this.
   */
  void beginDelay(Call call, String key) {
    KvState orphaned = run(call, writes -> writes.orphanedState(key));
    if (orphaned.delayMillis() > 0) {
      long lease = grant(call, orphaned.delayMillis());
      run(
          call,
          writes -> {
            writes.delay(key, orphaned, lease);
            return true;
          });
    }
  }

  /** Grants a lease; returns its id. */
  long grant(Call call, long ttlMillis) {
    return submit(call, new Command.GrantLease(NAMESPACE, ttlMillis), Outcome.LeaseGranted.class)
        .leaseId();
  }

  /** Ends a lease, unless it has already ended. */
  void revoke(Call call, long leaseId) {
    try {
      submit(call, new Command.RevokeLease(leaseId), Outcome.LeaseRevoked.class);
    } catch (Refused e) {
      if (e.refusal().reason() != ErrorReason.LEASE_NOT_FOUND) {
        throw e;
      }
    }
  }

  <O extends Outcome> O submit(Call call, Command command, Class<O> success) {
    return Answers.await(handler.submit(call, Request.of(command), success));
  }
}
