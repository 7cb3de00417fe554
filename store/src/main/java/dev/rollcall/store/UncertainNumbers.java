package dev.rollcall.store;

import dev.rollcall.store.base.OrderedStore;
import dev.rollcall.store.base.OrderedStore.Operation;
import dev.rollcall.store.catalog.Renumbering;
import dev.rollcall.store.instance.Interner;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.RegisteredSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Replaces the revisions and ids that a forced recovery has assigned to entries that are not known
 * to be committed. A later leader may have replaced these entries on the lost nodes, and issued the
 * same numbers for other writes.
 *
 * <p>The entries are first applied with the numbers of the old history, since they may have been
 * acknowledged, and may refer to each other's numbers. The new numbers have the same order.
 */
final class UncertainNumbers {
  private final OrderedStore rows;
  private final Counters certain;
  private final Counters last;
  private final Counters start;
  private final List<Operation> operations = new ArrayList<>();

  private UncertainNumbers(OrderedStore rows, Counters certain, Counters last, Counters start) {
    this.last = last;
    this.rows = rows;
    this.certain = certain;
    this.start = start;
  }

  /** Records the last certain numbers durably, unless an interrupted recovery has done so. */
  static void markAfter(Counters certain, OrderedStore rows) {
    if (rows.get(RowKeys.certain()).isEmpty()) {
      rows.write(
          new OrderedStore.Batch(
              List.of(new Operation.Put(RowKeys.certain(), RowCodec.encode(certain)))));
      rows.flush();
    }
  }

  /**
   * Returns the operations that replace the uncertain numbers and remove the mark. They must be
   * written in one batch with the counters.
   *
   * @param counters at the start of the new history; advanced beyond the new numbers
   */
  static List<Operation> replace(OrderedStore rows, Counters counters) {
    var mark = rows.get(RowKeys.certain());
    if (mark.isEmpty()) {
      return List.of();
    }
    var last = RowCodec.counters(rows.get(RowKeys.meta()).orElseThrow());
    var numbers = new UncertainNumbers(rows, RowCodec.counters(mark.get()), last, counters);
    if (last.lastApplied > numbers.certain.lastApplied) {
      numbers.replaceInInstances();
      numbers.replaceInSpecs();
      numbers.replaceInKeys();
      numbers.replaceInLeases();
      numbers.endSessions();
      counters.revision = Math.max(counters.revision, numbers.revision(last.revision));
      counters.compactRevision = counters.revision + 1;
      counters.lastLeaseId = Math.max(counters.lastLeaseId, numbers.leaseId(last.lastLeaseId));
    }
    numbers.operations.add(new Operation.Delete(RowKeys.certain()));
    return numbers.operations;
  }

  private long revision(long old) {
    return old > certain.revision ? start.revision + (old - certain.revision) : old;
  }

  /** Ids above the last assigned one were chosen by clients, and stay. */
  private long leaseId(long old) {
    return old > certain.lastLeaseId && old <= last.lastLeaseId
        ? start.lastLeaseId + (old - certain.lastLeaseId)
        : old;
  }

  private void replaceInInstances() {
    forEach(
        RowKeys.INSTANCES,
        (key, value) -> {
          var old = RowCodec.instance(value, Interner.NONE);
          // A certain entry may have chosen an id that lies among the uncertain ones.
          if (old.modRevision() > certain.revision || leaseId(old.leaseId()) != old.leaseId()) {
            var instance =
                new RegisteredInstance(
                    old.instance(),
                    old.state(),
                    leaseId(old.leaseId()),
                    revision(old.createRevision()),
                    revision(old.modRevision()));
            operations.add(new Operation.Put(key, RowCodec.encode(instance)));
          }
        });
  }

  private void replaceInSpecs() {
    forEach(
        RowKeys.SPECS,
        (key, value) -> {
          var old = RowCodec.spec(value);
          if (old.modRevision() > certain.revision) {
            var spec =
                new RegisteredSpec(
                    old.spec(), revision(old.createRevision()), revision(old.modRevision()));
            operations.add(new Operation.Put(key, RowCodec.encode(spec)));
          }
        });
  }

  private void replaceInKeys() {
    var renumbering = new Renumbering(this::revision, this::leaseId);
    forEach(
        RowKeys.KEYS,
        (key, value) -> {
          var old = RowCodec.key(value);
          var entry = renumbering.of(old);
          if (!entry.key().equals(old.key())) {
            operations.add(new Operation.Delete(key));
          }
          if (!entry.equals(old)) {
            operations.add(
                new Operation.Put(
                    RowKeys.key(entry.foldedNamespace(), entry.key()), RowCodec.encode(entry)));
          }
        });
  }

  private void replaceInLeases() {
    forEach(
        RowKeys.LEASES,
        (key, value) -> {
          long old = RowKeys.number(key, 1);
          if (leaseId(old) != old) {
            operations.add(new Operation.Delete(key));
            operations.add(new Operation.Put(RowKeys.lease(leaseId(old)), value));
          }
        });
  }

  /** Ends the sessions whose id or stored outcomes may be from an uncertain entry. */
  private void endSessions() {
    var ended = new HashSet<Long>();
    forEach(
        RowKeys.SESSIONS,
        (key, value) -> {
          long id = RowKeys.number(key, 1);
          if (RowCodec.session(id, value).lastWriteWallMillis() >= certain.wallMillis) {
            ended.add(id);
            operations.add(new Operation.Delete(key));
          }
        });
    forEach(
        RowKeys.OUTCOMES,
        (key, value) -> {
          if (ended.contains(RowKeys.number(key, 1))) {
            operations.add(new Operation.Delete(key));
          }
        });
  }

  private void forEach(byte table, BiConsumer<byte[], byte[]> visitor) {
    rows.scan(
        RowKeys.from(table),
        RowKeys.to(table),
        (key, value) -> {
          visitor.accept(key, value);
          return true;
        });
  }
}
