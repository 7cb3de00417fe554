package dev.rollcall.store;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.CommandRules;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.kv.KeyDraft;
import dev.rollcall.store.kv.KeyEdit;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.store.kv.KeyTable;
import dev.rollcall.store.lease.KeyUsage;
import dev.rollcall.store.lease.LeaseTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies commands about keys. Each command is atomic and has one revision: its effects are first
 * computed in a {@link dev.rollcall.store.kv.KeyDraft}, which is discarded if the command is
 * refused. Used only by the apply thread.
 */
final class KeyApplier {
  private final Counters counters;
  private final KeyTable keys;
  private final LeaseTable leases;
  private final UsableLeases usableLeases;
  private final RevisionWriter writer;

  KeyApplier(
      Counters counters,
      KeyTable keys,
      LeaseTable leases,
      UsableLeases usableLeases,
      RevisionWriter writer) {
    this.counters = counters;
    this.keys = keys;
    this.leases = leases;
    this.usableLeases = usableLeases;
    this.writer = writer;
  }

  Outcome apply(Command.PutKey command) {
    var before = keys.live(command.foldedNamespace(), command.key());
    if (isUnexpected(command.expectedRevision(), before)) {
      return new Outcome.RevisionMismatch(counters.revision, modRevision(before));
    }
    var refused = refusal(command.foldedNamespace(), command.leaseId());
    if (refused.isPresent()) {
      return refused.get();
    }
    var draft = draft(command.foldedNamespace(), command.putOfSameValueCreatesRevision());
    var entry = draft.put(command.key(), command.value(), command.leaseId());
    return refusal(draft)
        .orElseGet(() -> {
          execute(draft);
          return new Outcome.KeyPut(
              entry.modRevision(),
              entry.withoutValue(),
              Optional.ofNullable(before).map(KeyEntry::withoutValue));
        });
  }

  Outcome apply(Command.DeleteKeys command) {
    var before = keys.live(command.foldedNamespace(), command.key());
    if (isUnexpected(command.expectedRevision(), before)) {
      return new Outcome.RevisionMismatch(counters.revision, modRevision(before));
    }
    var draft = draft(command.foldedNamespace(), false);
    int deleted = draft.delete(command.key(), command.isPrefix());
    return refusal(draft).orElseGet(() -> new Outcome.KeysDeleted(execute(draft), deleted));
  }

  Outcome apply(Command.Transact command) {
    var draft = draft(command.foldedNamespace(), command.putOfSameValueCreatesRevision());
    boolean isSuccess = draft.areTrue(command.compares());
    var operations = isSuccess ? command.success() : command.failure();
    for (var operation : operations) {
      if (operation instanceof KeyOperation.Put put) {
        var refused = refusal(command.foldedNamespace(), put.leaseId());
        if (refused.isPresent()) {
          return refused.get();
        }
      }
    }
    var results = draft.run(operations);
    return refusal(draft)
        .orElseGet(() -> new Outcome.Transacted(execute(draft), isSuccess, results));
  }

  private KeyDraft draft(String foldedNamespace, boolean putOfSameValueCreatesRevision) {
    return keys.draft(
        foldedNamespace,
        counters.revision + 1,
        CommandRules.putOfSameValueCreatesRevision(
            foldedNamespace, putOfSameValueCreatesRevision, counters.featureLevel),
        limits());
  }

  private KeyLimits limits() {
    return CommandRules.keyLimits(counters.featureLevel);
  }

  /**
   * Executes the edits of a draft; returns their revision, or the last revision when there are
   * none.
   */
  private long execute(KeyDraft draft) {
    if (draft.edits().isEmpty()) {
      return counters.revision;
    }
    writer.edit(draft.edits());
    return writer.commit();
  }

  /**
   * Returns the reason why no key may be set with this lease, if there is one; 0 means no lease.
   */
  private Optional<Outcome> refusal(String foldedNamespace, long leaseId) {
    if (leaseId == 0) {
      return Optional.empty();
    }
    var lease = usableLeases.find(leaseId);
    if (lease.isEmpty()) {
      return Optional.of(new Outcome.LeaseNotFound(counters.revision, leaseId));
    }
    return lease.get().foldedNamespace().equals(foldedNamespace)
        ? Optional.empty()
        : Optional.of(new Outcome.LeaseOfOtherNamespace(counters.revision, leaseId));
  }

  /**
   * Returns the reason to refuse the command, if there is one: too many keys or bytes, for one
   * command or for a lease.
   */
  private Optional<Outcome> refusal(KeyDraft draft) {
    if (draft.exceedsLimits()
        || (counters.featureLevel >= Features.HOSTS_LEVEL && draft.exceedsReplacementLimit())) {
      return Optional.of(new Outcome.TooManyKeys(counters.revision));
    }
    for (var change : added(draft.edits()).entrySet()) {
      var before = leases.keyUsage(change.getKey());
      var after = before.plus(change.getValue());
      boolean isFull =
          (after.keys() > before.keys() && after.keys() > limits().keys())
              || (after.bytes() > before.bytes() && after.bytes() > limits().bytes());
      if (isFull) {
        return Optional.of(new Outcome.LeaseKeysFull(counters.revision, change.getKey()));
      }
    }
    return Optional.empty();
  }

  /** Returns the changes in number and size of each lease's keys, in order of lease id. */
  private static Map<Long, KeyUsage> added(List<KeyEdit> edits) {
    var added = new TreeMap<Long, KeyUsage>();
    for (var edit : edits) {
      switch (edit) {
        case KeyEdit.Put(var entry, var previous) -> {
          previous.ifPresent(removed -> add(added, removed, -1));
          add(added, entry, 1);
        }
        case KeyEdit.Delete(var removed) -> add(added, removed, -1);
      }
    }
    return added;
  }

  private static void add(Map<Long, KeyUsage> added, KeyEntry entry, int sign) {
    if (entry.leaseId() != 0) {
      added.merge(entry.leaseId(), new KeyUsage(sign, sign * (long) entry.bytes()), KeyUsage::plus);
    }
  }

  private static boolean isUnexpected(OptionalLong expected, @Nullable KeyEntry before) {
    return expected.isPresent() && expected.getAsLong() != modRevision(before);
  }

  private static long modRevision(@Nullable KeyEntry entry) {
    return entry == null ? 0 : entry.modRevision();
  }
}
