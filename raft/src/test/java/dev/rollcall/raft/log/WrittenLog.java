package dev.rollcall.raft.log;

import dev.rollcall.raft.core.Ready.Persist;
import dev.rollcall.raft.log.Disk.DiskFile;
import dev.rollcall.raft.log.SegmentReader.Found;
import dev.rollcall.raft.log.fake.MemoryDisk;
import dev.rollcall.raft.log.fake.MemoryDisk.Loss;
import dev.rollcall.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A log for tests that damage it, with its states after each batch. State n is the state after
 * batch n; batch 1 creates the log.
 */
final class WrittenLog {
  private final MemoryDisk disk = new MemoryDisk(Seeds.generator(1));
  private final List<LogModel> states = new ArrayList<>(List.of(LogModel.created()));
  private final LogConfig config;
  private final SegmentedLog log;

  WrittenLog(LogConfig config) {
    this.config = config;
    this.log = SegmentedLog.create(disk, Fixtures.IDENTITY, config, Fixtures.FIRST);
  }

  /** Appends writes, each of which must be small enough for one batch. */
  WrittenLog append(Persist... writes) {
    for (Persist write : writes) {
      log.append(write);
      states.add(states.getLast().with(write));
    }
    return this;
  }

  WrittenLog force() {
    log.force();
    return this;
  }

  /**
   * Makes the last batches durable, exactly like {@link #force}. The name tells the reader that no
   * later batch records their durability, so recovery treats them as unacknowledged.
   */
  WrittenLog forceUnconfirmed() {
    log.force();
    return this;
  }

  WrittenLog prepareSpare() {
    log.prepareSpare();
    return this;
  }

  /** Closes the log, then opens and closes it again. */
  WrittenLog restart() {
    log.close();
    SegmentedLog.open(disk, Fixtures.IDENTITY, config).close();
    return this;
  }

  /** Returns a copy of the disk, which a test can damage. */
  MemoryDisk disk() {
    return disk.copy(Seeds.generator(1));
  }

  LogModel state(long sequence) {
    return states.get((int) sequence - 1);
  }

  LogModel last() {
    return states.getLast();
  }

  /** Opens the log on a damaged disk, and returns its content. */
  LogModel read(MemoryDisk damaged) {
    damaged.crash(Loss.NOTHING);
    try (SegmentedLog opened = SegmentedLog.open(damaged, Fixtures.IDENTITY, config)) {
      return LogModel.of(opened);
    }
  }

  /** The positions of the batches, by sequence. */
  List<BatchPosition> positions() throws IOException {
    return positions(disk);
  }

  static List<BatchPosition> positions(MemoryDisk disk) throws IOException {
    var positions = new ArrayList<BatchPosition>();
    for (long id : Segment.ids(disk.list())) {
      try (DiskFile file = disk.open(Segment.name(id))) {
        var window = new ReadAheadBuffer(1 << 14);
        var header = SegmentReader.segmentHeader(file, id, "", window);
        long position = header.map(SegmentHeaderCodec::lengthBytes).orElse(0);
        long salt = header.map(SegmentHeader::salt).orElse(0L);
        var reader = new SegmentReader(disk, new Segment(id, salt, file), window);
        while (reader.batch(position) instanceof Found.Intact batch) {
          positions.add(new BatchPosition(Segment.name(id), position, batch.header()));
          position += batch.header().lengthBytes();
        }
      }
    }
    return positions;
  }

  /** Fills the file with zeros from the offset on, as if the data had never reached the disk. */
  static void tear(MemoryDisk disk, String name, long from) throws IOException {
    try (DiskFile file = disk.open(name)) {
      file.write(ByteBuffer.allocate(Math.toIntExact(file.sizeBytes() - from)), from);
      file.force();
    }
  }

  /** Returns whether the batch is undamaged on the disk. */
  boolean isIntact(BatchPosition place, MemoryDisk damaged) throws IOException {
    return bytes(place, disk).equals(bytes(place, damaged));
  }

  private static ByteBuffer bytes(BatchPosition place, MemoryDisk from) throws IOException {
    var buffer = ByteBuffer.allocate(place.header().lengthBytes());
    try (DiskFile file = from.open(place.file())) {
      file.read(buffer, place.start());
    }
    return buffer.flip();
  }

  /** The position of a batch. */
  record BatchPosition(String file, long start, BatchHeader header) {
    long end() {
      return start + header.lengthBytes();
    }
  }
}
