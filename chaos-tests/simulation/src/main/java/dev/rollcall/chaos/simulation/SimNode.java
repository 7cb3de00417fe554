package dev.rollcall.chaos.simulation;

import static dev.rollcall.chaos.simulation.VirtualTime.MILLISECOND;

import dev.rollcall.chaos.simulation.Observation.Crashed;
import dev.rollcall.chaos.simulation.Observation.LogRead;
import dev.rollcall.chaos.simulation.Observation.LogReopened;
import dev.rollcall.chaos.simulation.Observation.Started;
import dev.rollcall.raft.core.Configuration;
import dev.rollcall.raft.core.EntryId;
import dev.rollcall.raft.core.HardState;
import dev.rollcall.raft.core.LogStart;
import dev.rollcall.raft.core.Member;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.driver.ApplyLoop;
import dev.rollcall.raft.driver.LogWriter;
import dev.rollcall.raft.driver.SnapshotWorker;
import dev.rollcall.raft.driver.StateDiverged;
import dev.rollcall.raft.driver.Worker;
import dev.rollcall.raft.log.ClusterId;
import dev.rollcall.raft.log.CorruptLog;
import dev.rollcall.raft.log.Disk;
import dev.rollcall.raft.log.HistoryId;
import dev.rollcall.raft.log.LogFailure;
import dev.rollcall.raft.log.LogIdentity;
import dev.rollcall.raft.log.SegmentedLog;
import dev.rollcall.raft.log.fake.MemoryDisk;
import dev.rollcall.store.HistoryStart;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.base.OrderedStore.StorageFailure;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.fake.MemoryOrderedStore;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node: a disk and rows that survive crashes, and, while it runs, a {@link SimProcess} with the
 * product's classes. A crash affects the log's disk and the store's rows differently, as in
 * reality.
 */
final class SimNode {
  private static final int STARTS_PER_POWER_LOSS = 5;

  /** About the number of disk operations with which a start copies the tail of the log. */
  private static final int OPERATIONS_OF_AN_OPEN = 12;

  private final SimCluster cluster;
  private final VirtualTime time;
  private final RandomGenerator random;
  private final int number;
  private final NodeId id;
  private final SimClock clock;
  private final MemoryDisk disk;
  private final FaultyDisk faults;
  private final LogIdentity identity;

  private MemoryOrderedStore rows = new MemoryOrderedStore();
  private @Nullable SegmentedLog log;
  private @Nullable SimProcess process;
  private @Nullable Configuration configuration;
  private EntryId lastDurable = EntryId.NONE;
  private long durableConfigurationIndex;

  /** The last index of the log in the previous process. */
  private long lastIndexBefore = Long.MAX_VALUE;

  private Features features = Features.CURRENT;
  private boolean isRetired;
  private boolean isLost;
  private boolean isStateWrong;
  private long pausedUntilNanos;
  private long diskStalledUntilNanos;
  private long applyStalledUntilNanos;
  private long snapshotsStalledUntilNanos;
  private int slowness = 1;
  private long slowUntilNanos;
  private int starts;
  private boolean powerEnds;
  private boolean crashesInWrite; // then a stall does not delay writes
  private Runnable onStateFailure = () -> {};
  private Runnable afterPowerLoss = () -> {};

  SimNode(SimCluster cluster, int number, RandomGenerator random) {
    this.cluster = cluster;
    this.time = cluster.time();
    this.random = random;
    this.number = number;
    this.id = SimCluster.idOf(number);
    this.clock =
        new SimClock(time, cluster.config().clockPpm(random), random.nextLong(-5000, 5000));
    this.disk = new MemoryDisk(new SplittableRandom(random.nextLong()));
    this.faults = new FaultyDisk(disk);
    this.identity = new LogIdentity(new ClusterId(1, 1), new HistoryId(2, 2), id, 0);
  }

  /** Makes the node one of the initial members. */
  void startAsInitialMember(Configuration first) {
    configuration = first;
    log = SegmentedLog.create(disk, identity, cluster.config().log(), first);
  }

  /** Makes the node the only member of a new history. */
  void begin(RestoreSource source, HistoryStart start) {
    configuration = cluster.first();
    rows = source.rows(start);
    log = source.beginLog(disk, identity, cluster.config().log(), member());
  }

  /** Stops the node, and recovers its data for a new history. */
  RecoveredNode recover() {
    kill();
    return RecoveredNode.of(SegmentedLog.open(disk, identity, cluster.config().log()), rows);
  }

  /** Starts the node as a new member without data. */
  void join(LogStart start) {
    if (!hasLog() && !isRetired && !isLost) {
      configuration = start.configuration().configuration();
      log =
          SegmentedLog.createFrom(disk, identity, cluster.config().log(), HardState.INITIAL, start);
      startIfDown();
    }
  }

  /** Stops the machine for ever. */
  void retire() {
    crash();
    isRetired = true;
  }

  boolean isRetired() {
    return isRetired;
  }

  /** Returns whether the node has lost its disk; then the machine is off. */
  boolean isLost() {
    return isLost;
  }

  /** Returns whether the node's disk is damaged, even if the node has not detected it. */
  boolean isDamaged() {
    return faults.isDamaged();
  }

  /** Corrupts the node's state, until it is replaced. */
  void corruptState() {
    isStateWrong = true;
  }

  /** Called when a snapshot has replaced the state. */
  void stateReplaced() {
    isStateWrong = false;
  }

  boolean isStateWrong() {
    return isStateWrong;
  }

  /** Returns whether no fault has removed or damaged data of the node. */
  boolean isIntact() {
    return !isLost && !isStateWrong && !isDamaged();
  }

  /** Returns the faults of the node's disk. */
  FaultyDisk faultyDisk() {
    return faults;
  }

  /** Returns the configuration that is in force on the node, or was when it last ran. */
  Configuration configuration() {
    return process == null
        ? Objects.requireNonNull(configuration, "the node was never part of a cluster")
        : process.status().configuration();
  }

  int number() {
    return number;
  }

  NodeId id() {
    return id;
  }

  Member member() {
    return new Member(id, "peer-" + number, "client-" + number);
  }

  SimClock clock() {
    return clock;
  }

  boolean hasLog() {
    return log != null;
  }

  /**
   * Returns the durable log of the current process, or of the last one. If the disk was damaged or
   * lost since then, this is the log before the damage.
   */
  SegmentedLog log() {
    return Objects.requireNonNull(log, "the node was never part of a cluster");
  }

  /**
   * Returns whether the disk has this entry, or a state that includes it if the log begins later.
   */
  boolean holds(EntryId id) {
    return hasLog()
        && (id.index() < log().firstIndex()
            || (id.index() <= log().lastIndex() && log().term(id.index()) == id.term()));
  }

  @Nullable SimProcess process() {
    return process;
  }

  SimProcess requireProcess() {
    return Objects.requireNonNull(process, "the node is down");
  }

  /**
   * Returns the index of the configuration that was in force when the last process ended, if it is
   * certainly durable; else 0.
   */
  long durableConfigurationIndex() {
    return isDamaged() ? 0 : durableConfigurationIndex;
  }

  /**
   * Returns whether the node is running and has applied everything that its log knew to be
   * committed.
   */
  boolean isUp() {
    return process != null && process.registry().node().replayed().isDone();
  }

  void startIfDown() {
    if (process == null && hasLog() && !isRetired && !isLost) {
      cluster.world().report(new Started(number));
      faults.ignoreEarlierFailures();
      try {
        if (++starts % STARTS_PER_POWER_LOSS == 0) {
          losePowerWhileOpeningTheLog();
        }
        var opened = SegmentedLog.open(observedDisk(), identity, cluster.config().log());
        log = opened;
        if (opened.lastIndex() > lastIndexBefore) {
          cluster.world().totals().marks.hit(CoverageMark.UNFORCED_WRITE_SURVIVED);
        }
        long differsAt = isDamaged() ? 0 : LogOnDisk.of(disk).differsAt(opened);
        boolean isKept = holds(lastDurable);
        cluster.world().report(new LogReopened(number, lastDurable, isKept, differsAt));
        process = new SimProcess(this, cluster, random, opened, RegistryStore.open(rows, features));
      } catch (LogFailure | CorruptLog | StorageFailure e) {
        failed(e);
        return;
      }
      process.start();
    }
  }

  /** Interrupts the copying of the log's tail. Other power losses only hit running processes. */
  private void losePowerWhileOpeningTheLog() {
    disk.endPowerAfter(random.nextInt(OPERATIONS_OF_AN_OPEN));
    try {
      var unused = SegmentedLog.open(observedDisk(), identity, cluster.config().log());
    } catch (LogFailure e) {
      if (disk.hasPower()) {
        throw e;
      }
    }
    disk.crash(MemoryDisk.Loss.SOME);
  }

  private Disk observedDisk() {
    return new ObservedDisk(disk, cluster.world().totals().marks);
  }

  /**
   * Pauses all threads of the node for a while, like a garbage collection or a hypervisor; its
   * clocks continue.
   */
  void pause(long nanos) {
    pausedUntilNanos = time.nowNanos() + nanos;
  }

  /** Stalls all writes to the log for a while. */
  void stallDisk(long nanos) {
    diskStalledUntilNanos = time.nowNanos() + nanos;
  }

  /** Stalls the apply thread and the snapshot thread, each for its own time. */
  void stallState(long applyNanos, long snapshotNanos) {
    applyStalledUntilNanos = time.nowNanos() + applyNanos;
    snapshotsStalledUntilNanos = time.nowNanos() + snapshotNanos;
  }

  /** Ends pauses, stalls and disk errors; damage stays. */
  void endPauses() {
    faults.heal();
    pausedUntilNanos = 0;
    slowUntilNanos = 0;
    diskStalledUntilNanos = 0;
    applyStalledUntilNanos = 0;
    snapshotsStalledUntilNanos = 0;
  }

  boolean isPaused() {
    return time.nowNanos() < pausedUntilNanos;
  }

  /** Returns the earliest time at which a part may run again. */
  long notBeforeNanos(Worker part) {
    long stalledUntilNanos =
        switch (part) {
          // The operating system accepts writes; a sync waits.
          case LogWriter log -> log.forcesNext() && !crashesInWrite ? diskStalledUntilNanos : 0;
          case ApplyLoop<?> apply -> applyStalledUntilNanos;
          case SnapshotWorker snapshots -> snapshotsStalledUntilNanos;
          default -> 0;
        };
    return Math.max(pausedUntilNanos, stalledUntilNanos);
  }

  /** Returns the end of the node's current pause. */
  long slowUntilNanos() {
    return Math.max(
        Math.max(pausedUntilNanos, slowUntilNanos),
        Math.max(applyStalledUntilNanos, snapshotsStalledUntilNanos));
  }

  /** Slows the node down by this factor for a while. */
  void slowDown(int factor, long nanos) {
    slowness = factor;
    slowUntilNanos = time.nowNanos() + nanos;
  }

  /** Returns the factor by which the node is slowed down. */
  int slowness() {
    return time.nowNanos() < slowUntilNanos ? slowness : 1;
  }

  /** Turns off the power between two events. */
  void crash() {
    if (process != null) {
      compareLogWithDisk();
      stop(true, lastCertain());
    } else if (hasLog() && !isLost) {
      disk.crash(MemoryDisk.Loss.SOME);
    }
  }

  /** Makes the node start with the previous feature level. Called before its first start. */
  void useOldVersion() {
    features = new Features(Features.CURRENT.supported() - 1, Features.CURRENT.levels());
  }

  int supportedLevel() {
    return features.supported();
  }

  boolean isOldVersion() {
    return features.supported() < Features.CURRENT.supported();
  }

  /** Restarts the node with the current version. */
  void upgrade() {
    kill();
    features = Features.CURRENT;
    startIfDown();
  }

  /** Kills the node's process between two events; the machine continues. */
  void kill() {
    if (process != null) {
      compareLogWithDisk();
      stop(false, lastCertain());
    }
  }

  /** Erases the disk: the operator must replace the node. */
  void wipe() {
    crash();
    isLost = true;
  }

  private void stop(boolean losesPower, EntryId lastCertain) {
    durableConfigurationIndex = 0;
    if (process != null) {
      configuration = configuration();
      EntryId entry = process.observer().configurationEntry(process.status().configurationIndex());
      boolean isDurable = entry.index() <= lastCertain.index() && holds(entry);
      durableConfigurationIndex = isDurable ? entry.index() : 0;
    }
    process = null;
    lastDurable = lastCertain;
    lastIndexBefore = log().lastIndex();
    powerEnds = false;
    crashesInWrite = false;
    var totals = cluster.world().totals();
    totals.crashes++;
    disk.crash(MemoryDisk.Loss.NOTHING); // marks the end of the process
    if (losesPower) {
      var before = DiskImage.of(disk);
      disk.crash(random.nextInt(4) == 0 ? MemoryDisk.Loss.EVERYTHING : MemoryDisk.Loss.SOME);
      if (!before.equals(DiskImage.of(disk))) {
        totals.crashesLosingData++;
      }
    }
    rows = rows.crash(random);
    cluster.world().report(new Crashed(number));
    cluster.network().nodeStopped(number);
  }

  /** Returns the last entry of the log that no pending write can replace. */
  private EntryId lastCertain() {
    long last =
        process == null
            ? log().lastIndex()
            : Math.min(log().lastIndex(), process.observer().unwrittenFrom() - 1);
    long index = Math.max(log().firstIndex() - 1, last);
    return new EntryId(log().term(index), index);
  }

  /** Reports the difference between the log and the disk, for {@link DurableIsOnTheDisk}. */
  void compareLogWithDisk() {
    boolean isDamaged = isDamaged();
    EntryId reported = lastCertain();
    long lastIndex = 0;
    long term = 0;
    if (!isDamaged) {
      var onDisk = LogOnDisk.of(disk);
      lastIndex = onDisk.lastIndex();
      term = onDisk.term(reported.index());
    }
    boolean isWriting = requireProcess().observer().unwrittenFrom() <= reported.index() + 1;
    cluster.world().report(new LogRead(number, reported, lastIndex, term, isWriting, isDamaged));
  }

  /** Turns off the power during a disk operation, after this many other operations. */
  void crashAtDiskOperation(int operationsMore, Runnable afterwards) {
    if (process != null) {
      disk.endPowerAfter(operationsMore);
      powerEnds = true;
      crashesInWrite = true;
      afterPowerLoss = afterwards;
    }
  }

  /** Turns off the power the next time that the node reaches this durability point. */
  void crashAt(DurabilityPoint point, Runnable afterwards) {
    if (process != null) {
      point.endPower(disk, rows);
      powerEnds = true;
      afterPowerLoss =
          () -> {
            cluster.world().totals().powerLost(point);
            afterwards.run();
          };
    }
  }

  /** Returns whether {@link #crashAtDiskOperation} or {@link #crashAt} has scheduled a crash. */
  boolean isCrashPlanned() {
    return powerEnds;
  }

  /**
   * Cancels crashes scheduled by {@link #crashAtDiskOperation} and {@link #crashAt}. If the power
   * is already off, the node crashes now: the log may not have noticed, since it treats a failure
   * to create a spare file like a full disk.
   */
  void cancelCrash() {
    if (process != null && powerEnds && (!disk.hasPower() || rows.hasFailed())) {
      stop(true, EntryId.NONE);
      afterPowerLoss.run();
    }
    disk.keepPower();
    rows.cancelFailure();
    powerEnds = false;
    crashesInWrite = false;
  }

  /**
   * Handles the failure of a part of the process. After a simulated power failure, the node crashes
   * now. After a simulated disk error, the process ends and its supervisor restarts it. If the log
   * is damaged and the node reports this, the operator replaces the node. Any other failure is a
   * bug.
   */
  void failed(RuntimeException failure) {
    if (powerEnds && (!disk.hasPower() || rows.hasFailed())) {
      stop(true, EntryId.NONE);
      afterPowerLoss.run();
    } else if (failure instanceof CorruptLog && isDamaged()) {
      stop(false, EntryId.NONE);
      isLost = true;
      cluster.world().totals().damageFound++;
    } else if (failure instanceof StateDiverged && mayDiverge()) {
      stop(false, EntryId.NONE);
      isLost = isStateWrong;
      if (!isLost) {
        restartLater();
      }
    } else if (faults.hasFailedProcess() || hasStateFailed()) {
      stop(false, EntryId.NONE);
      restartLater();
    } else {
      throw failure;
    }
  }

  private void restartLater() {
    time.after(random.nextLong(50, 3000) * MILLISECOND, this::startIfDown);
  }

  /**
   * Returns whether this node may stop because its state differs from other nodes. This is allowed
   * for a node with a wrong state. If no state had a majority, it is allowed for all nodes while
   * one of them has a wrong state; then the operator restarts the correct nodes.
   */
  private boolean mayDiverge() {
    return isStateWrong
        || (requireProcess().observer().isDisputed()
            && cluster.nodes().stream().anyMatch(SimNode::isStateWrong));
  }

  private boolean hasStateFailed() {
    if (rows.hasFailed()) {
      onStateFailure.run();
      return true;
    }
    return false;
  }

  /**
   * Makes the next operation of the state's disk fail.
   *
   * @param onInjected called when the process has stopped because of it
   */
  void failState(MemoryOrderedStore.Step step, Runnable onInjected) {
    rows.failAt(step, false);
    onStateFailure = onInjected;
  }
}
