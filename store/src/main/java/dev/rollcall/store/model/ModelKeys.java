package dev.rollcall.store.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.kv.Compare;
import dev.rollcall.store.kv.Compare.Target;
import dev.rollcall.store.kv.KeyEdit;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.store.kv.KeyResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The keys of a {@link ModelRegistry}. */
final class ModelKeys {
  private static final int READ_KEY_BYTES = 64;

  private static final Comparator<KeyEntry> IN_ORDER =
      Comparator.comparing(KeyEntry::foldedNamespace)
          .thenComparing(entry -> entry.key().getBytes(UTF_8), Arrays::compareUnsigned);

  private List<KeyEntry> entries = new ArrayList<>();
  private final ModelLevels levels;
  private long announcedCompaction;

  ModelKeys(ModelLevels levels) {
    this.levels = levels;
  }

  /** The limit of the keys that a command deletes, and of those of a lease. */
  private int keysMax() {
    return levels.agreed() < 6 ? 1_000 : 20_000;
  }

  private long bytesMax() {
    return levels.agreed() < 6 ? 4L << 20 : 16L << 20;
  }

  private long readBytesMax() {
    return levels.agreed() < 6 ? 1L << 20 : 3L << 20;
  }

  Outcome apply(Command.AnnounceCompaction command, long revision) {
    if (command.revision() <= announcedCompaction) {
      return new Outcome.CompactionAnnounced(revision, false);
    }
    announcedCompaction = command.revision();
    return new Outcome.CompactionAnnounced(revision, true);
  }

  /** Returns all keys, in order of namespace and key. */
  List<KeyEntry> all() {
    return entries.stream().sorted(IN_ORDER).toList();
  }

  /** The rule that may forbid putting a key under a lease. */
  interface LeaseRule {
    /** Returns the reason to refuse a lease, if there is one; 0 means no lease. */
    Optional<Outcome> refusal(String foldedNamespace, long leaseId);
  }

  ModelResult apply(Command.PutKey command, long revision, LeaseRule leases) {
    String namespace = command.foldedNamespace();
    var before = find(entries, namespace, command.key());
    var trial = new Trial(namespace, revision + 1, command.putOfSameValueCreatesRevision());
    var now = trial.put(command.key(), command.value(), command.leaseId());
    var refused =
        mismatch(before, command.expectedRevision(), revision)
            .or(() -> leases.refusal(namespace, command.leaseId()));
    return finish(
        trial,
        revision,
        refused,
        new Outcome.KeyPut(
            now.modRevision(), now.withoutValue(), before.map(KeyEntry::withoutValue)));
  }

  ModelResult apply(Command.DeleteKeys command, long revision) {
    var before = find(entries, command.foldedNamespace(), command.key());
    var trial = new Trial(command.foldedNamespace(), revision + 1, false);
    int deleted = trial.delete(command.key(), command.isPrefix());
    return finish(
        trial,
        revision,
        mismatch(before, command.expectedRevision(), revision),
        new Outcome.KeysDeleted(trial.revisionAfter(), deleted));
  }

  ModelResult apply(Command.Transact command, long revision, LeaseRule leases) {
    String namespace = command.foldedNamespace();
    var trial = new Trial(namespace, revision + 1, command.putOfSameValueCreatesRevision());
    boolean isSuccess = command.compares().stream().allMatch(trial::holds);
    var operations = isSuccess ? command.success() : command.failure();
    var results = operations.stream().map(trial::run).toList();
    var refused =
        operations.stream()
            .flatMap(each -> each instanceof KeyOperation.Put put ? Stream.of(put) : Stream.empty())
            .flatMap(put -> leases.refusal(namespace, put.leaseId()).stream())
            .findFirst();
    return finish(
        trial,
        revision,
        refused,
        new Outcome.Transacted(trial.revisionAfter(), isSuccess, results));
  }

  private ModelResult finish(
      Trial trial, long revision, Optional<Outcome> refused, Outcome otherwise) {
    return refused
        .or(() -> trial.refusal(revision))
        .map(ModelResult::withoutChanges)
        .orElseGet(() -> {
          entries = trial.keysAfter;
          return new ModelResult(otherwise, trial.changes);
        });
  }

  private static Optional<Outcome> mismatch(
      Optional<KeyEntry> before, OptionalLong expected, long revision) {
    long actual = before.map(KeyEntry::modRevision).orElse(0L);
    return expected.isPresent() && expected.getAsLong() != actual
        ? Optional.of(new Outcome.RevisionMismatch(revision, actual))
        : Optional.empty();
  }

  /** Executes an edit of a key without a lease; returns its change. */
  Change execute(KeyEdit edit) {
    return switch (edit) {
      case KeyEdit.Put(var entry, var previous) -> {
        previous.ifPresent(entries::remove);
        entries.add(entry);
        yield new Change.KeyPut(entry, previous);
      }
      case KeyEdit.Delete(var previous) -> {
        entries.remove(previous);
        yield new Change.KeyDeleted(previous, Change.KeyCause.DELETED);
      }
    };
  }

  boolean hasKeys(long leaseId) {
    return entries.stream().anyMatch(entry -> entry.leaseId() == leaseId);
  }

  /** Removes the keys of a lease; returns the changes, in order. */
  List<Change> removeKeysOfLease(long leaseId) {
    var removed = all().stream().filter(entry -> entry.leaseId() == leaseId).toList();
    entries.removeAll(removed);
    return removed.stream()
        .<Change>map(entry -> new Change.KeyDeleted(entry, Change.KeyCause.LEASE_ENDED))
        .toList();
  }

  private static Optional<KeyEntry> find(List<KeyEntry> list, String namespace, String key) {
    return list.stream()
        .filter(entry -> entry.foldedNamespace().equals(namespace) && entry.key().equals(key))
        .findFirst();
  }

  private static long size(KeyEntry entry) {
    return (long) entry.key().getBytes(UTF_8).length + entry.value().size();
  }

  /** A trial run of a command, which computes its effects on a copy of the keys. */
  private final class Trial {
    private final List<Change> changes = new ArrayList<>();
    private final String namespace;
    private final long revision;
    private final List<KeyEntry> keysAfter = new ArrayList<>(entries);
    private final boolean putOfSameValueCreatesRevision;
    private long bytesRead;
    private long bytesReplaced;

    private Trial(String namespace, long revision, boolean isRequested) {
      this.namespace = namespace;
      this.revision = revision;
      putOfSameValueCreatesRevision =
          switch (levels.agreed()) {
            case 1, 2 -> false;
            case 3 -> namespace.equals("etcd");
            default -> isRequested;
          };
    }

    long revisionAfter() {
      return changes.isEmpty() ? revision - 1 : revision;
    }

    Optional<Outcome> refusal(long revisionNow) {
      return exceedsLimits()
          ? Optional.of(new Outcome.TooManyKeys(revisionNow))
          : fullLease().map(id -> new Outcome.LeaseKeysFull(revisionNow, id));
    }

    private boolean exceedsLimits() {
      var deleted =
          changes.stream()
              .filter(Change.KeyDeleted.class::isInstance)
              .map(each -> ((Change.KeyDeleted) each).previous())
              .toList();
      return deleted.size() > keysMax()
          || deleted.stream().mapToLong(ModelKeys::size).sum() > bytesMax()
          || (levels.agreed() >= 6 && bytesReplaced > bytesMax())
          || bytesRead > readBytesMax();
    }

    /** The first lease whose keys grow beyond the limit. */
    private Optional<Long> fullLease() {
      var leases = new TreeSet<Long>();
      keysAfter.forEach(entry -> leases.add(entry.leaseId()));
      leases.remove(0L);
      return leases.stream()
          .filter(id ->
              growsBeyond(count(entries, id), count(keysAfter, id), keysMax())
                  || growsBeyond(bytes(entries, id), bytes(keysAfter, id), bytesMax()))
          .findFirst();
    }

    private static boolean growsBeyond(long before, long after, long max) {
      return after > before && after > max;
    }

    private static long count(List<KeyEntry> list, long leaseId) {
      return list.stream().filter(entry -> entry.leaseId() == leaseId).count();
    }

    private static long bytes(List<KeyEntry> list, long leaseId) {
      return list.stream()
          .filter(entry -> entry.leaseId() == leaseId)
          .mapToLong(ModelKeys::size)
          .sum();
    }

    boolean holds(Compare compare) {
      var entry = find(keysAfter, namespace, compare.key());
      return switch (compare.target()) {
        case Target.Value(var value) when entry.isEmpty() ->
            compare.result() == Compare.Result.NOT_EQUAL;
        case Target.Value(var value) ->
            isTrue(
                compare.result(),
                Arrays.compareUnsigned(entry.get().value().toByteArray(), value.toByteArray()));
        case Target.Numeric(var property, long value) ->
            isTrue(compare.result(), Long.compare(entry.map(numbers(property)).orElse(0L), value));
      };
    }

    private static Function<KeyEntry, Long> numbers(Compare.Property property) {
      return switch (property) {
        case MOD_REVISION -> KeyEntry::modRevision;
        case CREATE_REVISION -> KeyEntry::createRevision;
        case VERSION -> KeyEntry::version;
        case LEASE_ID -> KeyEntry::leaseId;
      };
    }

    private static boolean isTrue(Compare.Result result, int order) {
      return switch (result) {
        case EQUAL -> order == 0;
        case NOT_EQUAL -> order != 0;
        case LESS -> order < 0;
        case GREATER -> order > 0;
      };
    }

    KeyResult run(KeyOperation operation) {
      return switch (operation) {
        case KeyOperation.Get(var key) ->
            read(find(keysAfter, namespace, key).stream().toList(), Integer.MAX_VALUE);
        case KeyOperation.Range(var prefix, int limit) -> read(withPrefix(prefix), limit);
        case KeyOperation.Put(var key, var value, long leaseId) ->
            new KeyResult.Put(put(key, value, leaseId).withoutValue());
        case KeyOperation.Delete(var key, boolean isPrefix) ->
            new KeyResult.Deleted(delete(key, isPrefix));
      };
    }

    KeyEntry put(String key, ByteString value, long leaseId) {
      var before = find(keysAfter, namespace, key);
      if (before.isPresent()
          && before.get().value().equals(value)
          && before.get().leaseId() == leaseId
          && !putOfSameValueCreatesRevision) {
        return before.get();
      }
      var now =
          new KeyEntry(
              namespace,
              key,
              value,
              before.map(KeyEntry::createRevision).orElse(revision),
              revision,
              before.map(KeyEntry::version).orElse(0L) + 1,
              leaseId);
      bytesReplaced += before.isPresent() ? size(before.get()) : 0;
      before.ifPresent(keysAfter::remove);
      keysAfter.add(now);
      changes.add(new Change.KeyPut(now, before));
      return now;
    }

    int delete(String key, boolean isPrefix) {
      var removed = isPrefix ? withPrefix(key) : find(keysAfter, namespace, key).stream().toList();
      keysAfter.removeAll(removed);
      removed.forEach(entry -> changes.add(new Change.KeyDeleted(entry, Change.KeyCause.DELETED)));
      return removed.size();
    }

    private List<KeyEntry> withPrefix(String prefix) {
      return keysAfter.stream()
          .filter(entry -> entry.foldedNamespace().equals(namespace))
          .filter(entry -> entry.key().startsWith(prefix))
          .sorted(IN_ORDER)
          .toList();
    }

    private KeyResult read(List<KeyEntry> found, int limit) {
      var page = found.subList(0, Math.min(limit, found.size()));
      page.forEach(entry -> bytesRead += size(entry) + READ_KEY_BYTES);
      return new KeyResult.Found(page, found.size() > limit);
    }
  }

  /** Returns all keys of each namespace, in order of key. */
  Map<String, List<KeyEntry>> byNamespace() {
    var byNamespace = new HashMap<String, List<KeyEntry>>();
    all()
        .forEach(entry ->
            byNamespace
                .computeIfAbsent(entry.foldedNamespace(), namespace -> new ArrayList<>())
                .add(entry));
    return byNamespace;
  }
}
