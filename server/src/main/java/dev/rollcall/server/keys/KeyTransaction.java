package dev.rollcall.server.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.rollcall.server.request.Refused;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.kv.Compare;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.store.kv.KeyOrder;
import dev.rollcall.store.kv.KeyPage;
import dev.rollcall.store.kv.KeyResult;
import dev.rollcall.store.kv.KeyRules;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.v1.ErrorReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A transaction that is prepared from a snapshot of the keys. Every key on which its decision
 * depends becomes a condition of the resulting {@link #command}, so it is only executed if these
 * keys are unchanged. Not thread-safe.
 */
public final class KeyTransaction {
  /** The revision of entries that this transaction has not written yet. */
  public static final long PENDING = Long.MAX_VALUE;

  /** The maximum size of a command's keys and values, so that it fits a message between members. */
  private static final long COMMAND_BYTES_MAX = 6 << 20;

  /** The maximum number of keys with one prefix that the response to a change reports. */
  private static final int REPORTED_MAX = KeyOperation.Range.LIMIT_MAX;

  private final KeyView preparedView;
  private final KeyView view;
  private final String namespace;
  private final KeyLimits limits;

  /** The written keys with their new entries; empty for deleted ones. */
  private final TreeMap<String, Optional<KeyEntry>> written = new TreeMap<>(KeyOrder.INSTANCE);

  /** The revisions of the keys that were read, 0 for missing ones. */
  private final Map<String, Long> read = new LinkedHashMap<>();

  /** The prefixes whose keys are reported in the response. */
  private final Set<String> reportedPrefixes = new LinkedHashSet<>();

  /** The single keys that are reported in the response. */
  private final Set<String> reportedKeys = new LinkedHashSet<>();

  /** The numbers of keys that the executed command has deleted, by prefix; empty before. */
  private final Map<String, Integer> executedDeletions = new HashMap<>();

  /** The prefixes whose keys are all deleted. */
  private final Set<String> deleted = new LinkedHashSet<>();

  KeyTransaction(KeyView view, String namespace, KeyLimits limits) {
    this(view, view, namespace, limits);
  }

  private KeyTransaction(KeyView preparedView, KeyView view, String namespace, KeyLimits limits) {
    this.preparedView = preparedView;
    this.view = view;
    this.namespace = namespace;
    this.limits = limits;
  }

  /**
   * The keys from which the command was prepared. They differ from the {@link #view} only while the
   * response is computed again, and decisions must then be the same as before.
   */
  public KeyView preparedView() {
    return preparedView;
  }

  /** The keys before the transaction. */
  public KeyView view() {
    return view;
  }

  /** The written keys with their new entries; empty for deleted ones. */
  public SortedMap<String, Optional<KeyEntry>> written() {
    return Collections.unmodifiableSortedMap(written);
  }

  /** Returns a key as it will be after the transaction. */
  public Optional<KeyEntry> find(String key) {
    Optional<KeyEntry> next = written.get(key);
    return next == null ? view.key(namespace, key) : next;
  }

  /**
   * Returns a key like {@link #find}. The transaction is then executed only if this key is
   * unchanged.
   */
  public Optional<KeyEntry> dependOn(String key) {
    if (!written.containsKey(key)) {
      requireUnchanged(key);
    }
    return find(key);
  }

  /** Includes all keys with a prefix in the response; the transaction does not depend on them. */
  public void reportKeys(String prefix) {
    reportedPrefixes.add(prefix);
  }

  /**
   * Includes a key in the response as it is at the execution. The transaction does not depend on
   * it, so concurrent changes of the key cause no second attempt.
   */
  public void reportKey(String key) {
    reportedKeys.add(key);
  }

  private void requireUnchanged(String key) {
    read.putIfAbsent(key, view.key(namespace, key).map(KeyEntry::modRevision).orElse(0L));
  }

  /** Sets a key. */
  public void put(String key, ByteString value, long leaseId) {
    KeyRules.requireValue(value, limits);
    Optional<KeyEntry> previous = find(key);
    written.put(
        key,
        Optional.of(
            new KeyEntry(
                namespace,
                key,
                value,
                previous.map(KeyEntry::createRevision).orElse(PENDING),
                PENDING,
                previous.map(KeyEntry::version).orElse(0L) + 1,
                leaseId)));
  }

  /** Deletes a key. */
  public void delete(String key) {
    written.put(key, Optional.empty());
  }

  /** Deletes all keys with a prefix, including ones created concurrently; returns their number. */
  public int deleteAll(String prefix) {
    int stored = 0;
    for (KeyEntry entry : page(prefix, limits.keys() + 1).entries()) {
      if (!isUnderDeletedPrefix(entry.key())) {
        stored++;
        written.putIfAbsent(entry.key(), Optional.of(entry));
      }
    }
    // The command has also deleted the keys that were created after the view.
    int count = deleted.add(prefix) ? executedDeletions.getOrDefault(prefix, stored) - stored : 0;
    for (var each : written.tailMap(prefix).entrySet()) {
      if (!each.getKey().startsWith(prefix)) {
        break;
      }
      count += each.setValue(Optional.empty()).isPresent() ? 1 : 0;
    }
    return count;
  }

  private boolean isUnderDeletedPrefix(String key) {
    return deleted.stream().anyMatch(key::startsWith);
  }

  private KeyPage page(String prefix, int limit) {
    return view.keys(namespace, prefix, Optional.empty(), limit);
  }

  /** Returns a copy of an entry, with {@link #PENDING} replaced by this revision. */
  public static KeyEntry at(long revision, KeyEntry entry) {
    return new KeyEntry(
        entry.foldedNamespace(),
        entry.key(),
        entry.value(),
        entry.createRevision() == PENDING ? revision : entry.createRevision(),
        entry.modRevision() == PENDING ? revision : entry.modRevision(),
        entry.version(),
        entry.leaseId());
  }

  /**
   * Returns the command, with the condition that the keys that were read are unchanged.
   *
   * @throws Refused when it is too large
   */
  Command.Transact command(boolean putOfSameValueCreatesRevision) {
    List<KeyOperation> changes = changes();
    reportedKeys.removeAll(read.keySet());
    if (!canReportKeysBeside(changes)) {
      reportedKeys.forEach(this::requireUnchanged);
      reportedKeys.clear();
    }
    // Reads come first, so that they return the keys before the changes.
    var operations = new ArrayList<KeyOperation>();
    for (String prefix : reportedPrefixes) {
      if (page(prefix, REPORTED_MAX).hasMore()) {
        throw new Refused(
            ErrorReason.TOO_MANY_KEYS,
            "the response to a change contains at most %d keys of a range".formatted(REPORTED_MAX));
      }
      operations.add(new KeyOperation.Range(prefix, REPORTED_MAX));
    }
    reportedKeys.forEach(key -> operations.add(new KeyOperation.Get(key)));
    operations.addAll(changes);
    requireWithinLimits(operations.size());
    var compares = new ArrayList<Compare>();
    read.forEach((key, revision) ->
        compares.add(
            new Compare(
                key,
                Compare.Result.EQUAL,
                new Compare.Target.Numeric(Compare.Property.MOD_REVISION, revision))));
    return new Command.Transact(
        namespace, compares, operations, List.of(), putOfSameValueCreatesRevision);
  }

  private List<KeyOperation> changes() {
    var changes = new ArrayList<KeyOperation>();
    deleted.forEach(prefix -> changes.add(new KeyOperation.Delete(prefix, true)));
    written.forEach((key, entry) -> {
      if (entry.isPresent()) {
        changes.add(new KeyOperation.Put(key, entry.get().value(), entry.get().leaseId()));
      } else if (!isUnderDeletedPrefix(key)) {
        changes.add(new KeyOperation.Delete(key, false));
      }
    });
    return changes;
  }

  /** Leaves a third of the limit of reads, since values may grow until the execution. */
  private boolean canReportKeysBeside(List<KeyOperation> changes) {
    long bytes =
        Stream.concat(
                reportedKeys.stream().flatMap(key -> view.key(namespace, key).stream()),
                reportedPrefixes.stream().flatMap(it -> page(it, REPORTED_MAX).entries().stream()))
            .mapToLong(KeyLimits::bytesToRead)
            .sum();
    return bytes <= limits.readBytes() / 3 * 2L
        && reportedPrefixes.size() + reportedKeys.size() + changes.size() <= limits.operations();
  }

  private void requireWithinLimits(int operations) {
    if (read.size() > limits.operations() || operations > limits.operations()) {
      throw new Refused(
          ErrorReason.TOO_MANY_KEYS,
          "the transaction depends on %d keys and has %d operations; the limit is %d of each%s"
              .formatted(
                  read.size(),
                  operations,
                  limits.operations(),
                  limits.equals(KeyLimits.RAISED)
                      ? ""
                      : " below feature level " + Features.HOSTS_LEVEL));
    }
    long bytes =
        Stream.of(
                    read.keySet().stream(),
                    reportedKeys.stream(),
                    written.keySet().stream().filter(key -> !isUnderDeletedPrefix(key)))
                .flatMap(keys -> keys)
                .mapToLong(key -> key.getBytes(UTF_8).length)
                .sum()
            + written.values().stream()
                .flatMap(Optional::stream)
                .mapToLong(it -> it.value().size())
                .sum();
    if (bytes > COMMAND_BYTES_MAX) {
      throw new Refused(
          ErrorReason.REQUEST_TOO_LARGE,
          "the keys and values of the transaction have %d bytes; the limit is %d"
              .formatted(bytes, COMMAND_BYTES_MAX));
    }
  }

  /**
   * Returns a new transaction on the keys as they were when the command was executed, so that the
   * response can be computed again. Empty if the prepared response is right.
   *
   * @param results results of the {@link #command}
   */
  Optional<KeyTransaction> atExecution(List<KeyResult> results) {
    if (reportedPrefixes.isEmpty() && reportedKeys.isEmpty() && deleted.isEmpty()) {
      return Optional.empty();
    }
    var before = new HashMap<String, Optional<KeyEntry>>();
    Iterator<KeyResult> next = results.iterator();
    for (String prefix : reportedPrefixes) {
      page(prefix, REPORTED_MAX)
          .entries()
          .forEach(entry -> before.putIfAbsent(entry.key(), Optional.empty()));
      var found = (KeyResult.Found) next.next();
      if (found.hasMore()) {
        throw new IllegalStateException("too many keys were created at the same time");
      }
      found.entries().forEach(entry -> before.put(entry.key(), Optional.of(entry)));
    }
    for (String key : reportedKeys) {
      before.put(key, ((KeyResult.Found) next.next()).entries().stream().findFirst());
    }
    var executed =
        new KeyTransaction(
            view, view.before(view.revision(), namespace, before), namespace, limits);
    for (String prefix : deleted) {
      executed.executedDeletions.put(prefix, ((KeyResult.Deleted) next.next()).keys());
    }
    return Optional.of(executed);
  }
}
