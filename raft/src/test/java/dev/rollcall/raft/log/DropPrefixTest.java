package dev.rollcall.raft.log;

import static dev.rollcall.raft.log.Fixtures.IDENTITY;
import static dev.rollcall.raft.log.Fixtures.SMALL;
import static dev.rollcall.raft.log.Fixtures.commands;
import static dev.rollcall.raft.log.Fixtures.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rollcall.raft.core.EntryKind;
import dev.rollcall.raft.core.HardState;
import dev.rollcall.raft.core.Invariant;
import dev.rollcall.raft.core.Ready.Persist;
import dev.rollcall.raft.core.RecoveredState.ConfigurationAt;
import dev.rollcall.raft.log.WrittenLog.BatchPosition;
import dev.rollcall.raft.log.fake.MemoryDisk;
import dev.rollcall.raft.log.fake.MemoryDisk.Loss;
import dev.rollcall.testkit.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** A log that drops its beginning keeps all other entries, and drops only whole files. */
final class DropPrefixTest {
  private final MemoryDisk disk = new MemoryDisk(Seeds.generator(1));
  private SegmentedLog log = SegmentedLog.create(disk, IDENTITY, SMALL, Fixtures.FIRST);
  private LogModel expected = LogModel.created();

  @Test
  void dropsSegmentsThatContainOnlyDroppedEntries() throws IOException {
    appendUntil(segments -> segments == 5);
    List<BatchPosition> positions = WrittenLog.positions(disk);
    long thirdBegins = firstIndexOf(positions, 3);
    log.dropPrefix(thirdBegins - 1);
    assertThat(log.firstIndex()).isEqualTo(firstIndexOf(positions, 2));
    log.dropPrefix(thirdBegins);
    assertThat(Segment.ids(disk.list())).containsExactly(3L, 4L, 5L);
    for (int i = 0; i < 2; i++) {
      assertThat(LogModel.of(log)).isEqualTo(expected.from(thirdBegins));
      reopen();
    }
  }

  @Test
  void neverDropsTheTail() throws IOException {
    appendUntil(segments -> segments == 3);
    log.dropPrefix(log.lastIndex() + 1);
    assertThat(Segment.ids(disk.list())).containsExactly(3L);
    assertThat(LogModel.of(log)).isEqualTo(expected.from(log.firstIndex()));
    reopen();
    assertThat(LogModel.of(log)).isEqualTo(expected.from(log.firstIndex()));
    assertThat(log.firstIndex()).isGreaterThan(1);
  }

  @Test
  void refusesToReadDroppedEntries() throws IOException {
    appendUntil(segments -> segments == 3);
    log.dropPrefix(log.lastIndex());
    long first = log.firstIndex();
    assertThat(log.term(first - 1)).isEqualTo(1);
    assertThatExceptionOfType(Invariant.Violation.class)
        .isThrownBy(() -> log.entries(first - 1, first, Long.MAX_VALUE));
    assertThatExceptionOfType(Invariant.Violation.class).isThrownBy(() -> log.term(first - 2));
    assertThatExceptionOfType(CorruptLog.class).isThrownBy(() -> log.restored(first - 2));
  }

  @Test
  void keepsTermVoteCommitIndexAndConfiguration() throws IOException {
    var voted = new HardState(7, Optional.of(Fixtures.OTHER));
    byte[] second = Fixtures.SECOND.encode().bytes();
    append(write(voted, 1, Fixtures.entry(7, 2, EntryKind.CONFIGURATION, second)));
    long committed = 1;
    while (Segment.ids(disk.list()).size() < 3) {
      committed = expected.lastIndex();
      append(write(voted, committed, Fixtures.command(7, committed + 1, "x")));
    }
    log.dropPrefix(committed);
    assertThat(log.firstIndex()).isGreaterThan(2);
    reopen();
    assertThat(log.restored(log.firstIndex() - 1).hardState()).isEqualTo(voted);
    assertThat(log.restored(log.firstIndex() - 1).commitIndex()).isEqualTo(committed);
    assertThat(log.restored(log.firstIndex() - 1).configurations())
        .containsExactly(new ConfigurationAt(2, Fixtures.SECOND));
  }

  /**
   * The header of the second segment contains the id of the previous entry. If a later batch
   * replaces that entry, the log cannot begin with the second segment.
   */
  @Test
  void logCannotBeginWithASegmentWhosePreviousEntryWasReplaced() throws IOException {
    appendUntil(segments -> segments == 2);
    long secondBegins = firstIndexOf(WrittenLog.positions(disk), 2);
    append(commands(2, secondBegins - 1, "replaced", "and more"));
    log.dropPrefix(secondBegins + 1);
    assertThat(log.firstIndex()).isEqualTo(1);
    appendUntil(segments -> segments == 4);
    log.dropPrefix(expected.lastIndex());
    assertThat(Segment.ids(disk.list())).containsExactly(4L);
    assertThat(LogModel.of(log)).isEqualTo(expected.from(log.firstIndex()));
    reopen();
    assertThat(LogModel.of(log)).isEqualTo(expected.from(log.firstIndex()));
  }

  @Test
  void crashWhileDroppingLeavesALogThatBeginsWithASegment() throws IOException {
    appendUntil(segments -> segments == 6);
    List<BatchPosition> positions = WrittenLog.positions(disk);
    List<Long> begins = List.of(1L, firstIndexOf(positions, 2), firstIndexOf(positions, 3));
    Seeds.each(
        20,
        random -> {
          for (long step = 0; step < 8; step++) {
            MemoryDisk copy = disk.copy(random);
            copy.crash(Loss.NOTHING);
            SegmentedLog opened = SegmentedLog.open(copy, IDENTITY, SMALL);
            copy.endPowerAfter(step);
            try {
              opened.dropPrefix(begins.getLast());
            } catch (LogFailure e) {
              assertThat(e).hasMessageContaining("no power");
            }
            copy.crash(Seeds.oneOf(random, Loss.values()));
            LogModel found = LogModel.of(SegmentedLog.open(copy, IDENTITY, SMALL));
            assertThat(begins).contains(found.firstIndex());
            assertThat(found).isEqualTo(expected.from(found.firstIndex()));
          }
        });
  }

  /**
   * A crash after segment 1 is dropped leaves segment 2 as the oldest file. The entry before
   * segment 2 was replaced, so recovery must skip that segment.
   */
  @Test
  void crashWhileDroppingSkipsASegmentWithWhichTheLogCannotBegin() throws IOException {
    appendUntil(segments -> segments == 2);
    long secondBegins = firstIndexOf(WrittenLog.positions(disk), 2);
    append(commands(2, secondBegins - 1, "replaced", "and more"));
    appendUntil(segments -> segments == 5);
    List<BatchPosition> positions = WrittenLog.positions(disk);
    List<Long> begins =
        List.of(
            1L, firstIndexOf(positions, 3), firstIndexOf(positions, 4), firstIndexOf(positions, 5));
    Seeds.each(
        20,
        random -> {
          for (long step = 0; step < 12; step++) {
            MemoryDisk copy = disk.copy(random);
            copy.crash(Loss.NOTHING);
            SegmentedLog opened = SegmentedLog.open(copy, IDENTITY, SMALL);
            copy.endPowerAfter(step);
            try {
              opened.dropPrefix(begins.getLast());
            } catch (LogFailure e) {
              assertThat(e).hasMessageContaining("no power");
            }
            copy.crash(Seeds.oneOf(random, Loss.values()));
            LogModel found = LogModel.of(SegmentedLog.open(copy, IDENTITY, SMALL));
            assertThat(begins).contains(found.firstIndex());
            assertThat(found).isEqualTo(expected.from(found.firstIndex()));
            assertThat(Segment.ids(copy.list()).getFirst()).isNotEqualTo(2L);
          }
        });
  }

  @Test
  void keepsTwoDroppedFilesForReuseAndDeletesTheOthers() throws IOException {
    appendUntil(segments -> segments == 6);
    log.dropPrefix(expected.lastIndex());
    assertThat(disk.list())
        .containsExactly("0000000000000001.spare", "0000000000000002.spare", Segment.name(6));
    assertThat(log.prepareSpare()).isFalse();
    appendUntil(segments -> segments == 3);
    assertThat(disk.list()).containsExactly(Segment.name(6), Segment.name(7), Segment.name(8));
    LogModel before = LogModel.of(log);
    reopen();
    assertThat(LogModel.of(log)).isEqualTo(before);
  }

  /** After a torn write, old bytes in a reused file are not treated as a part of the segment. */
  @Test
  void oldBytesOfAReusedFileAreNotRead() throws IOException {
    appendUntil(segments -> segments == 3);
    log.dropPrefix(expected.lastIndex());
    appendUntil(segments -> segments == 2);
    append(commands(1, expected.lastIndex() + 1, "forced"));
    LogModel forced = expected.from(log.firstIndex());
    Persist unconfirmed = commands(1, expected.lastIndex() + 1, "torn", "torn");
    log.append(unconfirmed);
    log.force();
    List<BatchPosition> positions = WrittenLog.positions(disk);
    BatchPosition last = positions.getLast();
    for (long at = last.start(); at < last.end(); at++) {
      MemoryDisk torn = disk.copy(Seeds.generator(1));
      torn.corrupt(last.file(), at, 0x21);
      torn.crash(Loss.NOTHING);
      assertThat(LogModel.of(SegmentedLog.open(torn, IDENTITY, SMALL))).isEqualTo(forced);
    }
  }

  /**
   * When a node starts, it copies the tail into a spare file. Old bytes after the end of the copy
   * must not look like batches of the tail.
   */
  @Test
  void entriesTruncatedDuringRecoveryDoNotReappearFromASpareFile() throws IOException {
    appendUntil(segments -> segments == 3);
    log.dropPrefix(expected.lastIndex());
    append(commands(1, expected.lastIndex() + 1, "forced"));
    LogModel forced = expected.from(log.firstIndex());
    log.append(commands(1, expected.lastIndex() + 1, "torn"));
    log.append(commands(1, expected.lastIndex() + 2, "after the tear"));
    log.force();
    List<BatchPosition> positions = WrittenLog.positions(disk);
    BatchPosition torn = positions.get(positions.size() - 2);
    for (long step = 0; step < 12; step++) {
      // The first open reads intact data from the page cache. The power fails during that open, so
      // the second open finds the batch torn.
      MemoryDisk copy = disk.copy(Seeds.generator(step));
      copy.crash(Loss.NOTHING);
      copy.endPowerAfter(step);
      try {
        SegmentedLog.open(copy, IDENTITY, SMALL).close();
      } catch (LogFailure e) {
        assertThat(e).hasMessageContaining("no power");
        copy.crash(Loss.EVERYTHING);
        copy.corrupt(torn.file(), torn.start(), 1);
        LogModel found = LogModel.of(SegmentedLog.open(copy, IDENTITY, SMALL));
        assertThat(found).as("step %d", step).isEqualTo(forced);
      }
    }
  }

  /** A dropped file is neither closed nor overwritten while a reader uses it. */
  @Test
  void readerWithAnOlderViewCanContinue() throws IOException {
    var recording = new RecordingDisk(disk);
    disk.crash(Loss.NOTHING);
    log = SegmentedLog.open(recording, IDENTITY, SMALL);
    appendUntil(segments -> segments == 5);
    recording.duringNextRead(() -> {
      log.dropPrefix(expected.lastIndex());
      try {
        appendUntil(segments -> segments == 3);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    });
    assertThat(log.entries(1, 3, Long.MAX_VALUE)).isEqualTo(expected.entries().subList(0, 3));
    assertThat(log.firstIndex()).isGreaterThan(3);
    assertThat(log.prepareSpare()).isFalse();
    appendUntil(segments -> segments == 4);
    assertThat(LogModel.of(log)).isEqualTo(expected.from(log.firstIndex()));
  }

  @Test
  void forcesPendingAppends() throws IOException {
    appendUntil(segments -> segments == 2);
    Persist waiting = commands(1, expected.lastIndex() + 1, "waits");
    log.append(waiting);
    log.dropPrefix(expected.lastIndex());
    assertThat(log.lastIndex()).isEqualTo(expected.with(waiting).lastIndex());
  }

  private void append(Persist write) {
    log.append(write);
    log.force();
    expected = expected.with(write);
  }

  private void appendUntil(IntPredicate segments) throws IOException {
    while (!segments.test(Segment.ids(disk.list()).size())) {
      append(commands(expected.hardState().currentTerm(), expected.lastIndex() + 1, "an entry"));
    }
  }

  private void reopen() {
    disk.crash(Loss.EVERYTHING);
    log = SegmentedLog.open(disk, IDENTITY, SMALL);
  }

  private static long firstIndexOf(List<BatchPosition> positions, long segment) {
    return positions.stream()
        .filter(place -> place.file().equals(Segment.name(segment)))
        .mapToLong(place -> place.header().firstIndex())
        .findFirst()
        .orElseThrow();
  }
}
