package dev.rollcall.store;

import dev.rollcall.store.base.OrderedStore;
import dev.rollcall.store.base.OrderedStore.Operation;
import dev.rollcall.store.base.UnknownFormat;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.UnknownFeatureLevel;
import dev.rollcall.store.snapshot.DamagedSnapshot;
import dev.rollcall.store.snapshot.SnapshotScanner;
import java.util.ArrayList;
import java.util.List;

/**
 * A writer that restores a registry. It writes the rows of a snapshot into an empty store as the
 * beginning of another history. Registered instances and keys are kept. Revisions, lease ids and
 * session ids continue after a {@link HistoryStart}. The change log is dropped, and with it the
 * records of removed instances, as in a complete compaction. Sessions of the old history are
 * dropped: this history may not contain their latest writes, so their stored outcomes could be
 * wrong. Not thread-safe. After any exception the store must be discarded.
 */
public final class RestoredRegistry {
  private final OrderedStore rows;
  private final HistoryStart start;
  private final SnapshotContents contents;
  private final SnapshotScanner scanner = new SnapshotScanner();
  private long revision;

  /**
   * Creates a writer for an empty store.
   *
   * @param features features of the software that will use the store
   * @param start start of the new history
   */
  public RestoredRegistry(OrderedStore rows, Features features, HistoryStart start) {
    this.rows = rows;
    this.start = start;
    contents = new SnapshotContents(features);
  }

  /**
   * Writes the next chunk's rows.
   *
   * @throws DamagedSnapshot when the chunk is damaged or out of order
   * @throws UnknownFormat when a later version made the snapshot
   * @throws UnknownFeatureLevel when the snapshot needs a later version
   */
  public void add(byte[] chunk) {
    var operations = new ArrayList<Operation>();
    scanner.add(chunk, (key, value) -> add(key, value, operations));
    if (!operations.isEmpty()) {
      rows.write(new OrderedStore.Batch(operations));
    }
  }

  /**
   * Verifies that the snapshot is complete, and makes the rows durable.
   *
   * @throws DamagedSnapshot when a part of the snapshot is missing
   */
  public void finish() {
    if (!scanner.isWhole()) {
      throw new DamagedSnapshot("its end is missing");
    }
    if (contents.lastApplied() != scanner.lastApplied() || contents.lastApplied() == 0) {
      throw new DamagedSnapshot(
          "its rows are as of entry %d, but its header has entry %d"
              .formatted(contents.lastApplied(), scanner.lastApplied()));
    }
    rows.flush();
  }

  /** Statistics about the snapshot, as far as it was read. */
  public SnapshotContents contents() {
    return contents;
  }

  /** The revision after which the new history continues; 0 until the row of counters was read. */
  public long revision() {
    return revision;
  }

  private void add(byte[] key, byte[] value, List<Operation> operations) {
    try {
      contents.add(key, value);
      switch (key[0]) {
        case RowKeys.CHANGES, RowKeys.REVISIONS, RowKeys.SESSIONS, RowKeys.OUTCOMES -> {}
        case RowKeys.META -> operations.add(new Operation.Put(key, withHistoryStart(value)));
        default -> operations.add(new Operation.Put(key, value));
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DamagedSnapshot("a row cannot be read: " + e.getMessage());
    }
  }

  private byte[] withHistoryStart(byte[] meta) {
    var counters = RowCodec.counters(meta);
    start.begin(counters);
    revision = counters.revision;
    return RowCodec.encode(counters);
  }
}
