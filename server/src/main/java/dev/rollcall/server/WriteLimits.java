package dev.rollcall.server;

import dev.rollcall.server.request.Refusal;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.CommandRules;
import dev.rollcall.store.command.CommandRules.Effect;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.kv.KeyDraft;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.v1.ErrorReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses writes that are small but would need much memory or processor time on every node. The
 * limits are checked against this node's state, so concurrent writes may exceed them slightly.
 * Thread-safe.
 */
final class WriteLimits {
  /**
   * The maximum size of all sessions with their outcomes. Above it, only writes that free memory
   * are accepted in sessions.
   */
  static final long SESSION_BYTES_MAX = 64L << 20;

  private final RegistryStore store;

  WriteLimits(RegistryStore store) {
    this.store = store;
  }

  /** Returns the refusal of a write that would exceed a limit. */
  Optional<Refusal> refusal(Request request) {
    var command = request.command();
    if (keepsAnOutcome(request) && store.sessionBytes() > SESSION_BYTES_MAX) {
      return Optional.of(
          new Refusal(
              ErrorReason.OVERLOADED,
              ("sessions contain %d bytes of outcomes that no client has acknowledged:"
                      + " repeat the request later")
                  .formatted(store.sessionBytes()),
              Map.of()));
    }
    return command instanceof Command.Transact transact && replacesTooMuch(transact)
        ? Optional.of(
            new Refusal(
                ErrorReason.TOO_MANY_KEYS,
                ("one request can replace at most %d bytes of keys and values: split it"
                        + " into several requests")
                    .formatted(limits().bytes()),
                Map.of()))
        : Optional.empty();
  }

  /**
   * Returns whether the write stores an outcome. Removals do not count: they release locks and end
   * instances.
   */
  private static boolean keepsAnOutcome(Request request) {
    return request.command() instanceof Command.OpenSession
        || (request.repeat().isPresent()
            && CommandRules.of(request.command()).effect() != Effect.REMOVES);
  }

  private boolean replacesTooMuch(Command.Transact transact) {
    // So few puts never replace too many bytes, even with the largest values.
    int putsHarmless = limits().bytes() / limits().valueBytes();
    if (puts(transact.success()) <= putsHarmless && puts(transact.failure()) <= putsHarmless) {
      return false;
    }
    String namespace = transact.foldedNamespace();
    boolean putOfSameValueCreatesRevision =
        CommandRules.putOfSameValueCreatesRevision(
            namespace, transact.putOfSameValueCreatesRevision(), store.status().featureLevel());
    KeyDraft draft = store.keyView().draft(namespace, putOfSameValueCreatesRevision, limits());
    var unused =
        draft.run(draft.areTrue(transact.compares()) ? transact.success() : transact.failure());
    return draft.exceedsReplacementLimit();
  }

  private KeyLimits limits() {
    return CommandRules.keyLimits(store.status().featureLevel());
  }

  private static long puts(List<KeyOperation> steps) {
    return steps.stream().filter(KeyOperation.Put.class::isInstance).count();
  }
}
