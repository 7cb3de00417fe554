package dev.rollcall.server.replication;

import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.replication.ParkedRenewals.Parked;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.RevisionChanges;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.lease.GuardTable;
import dev.rollcall.store.lease.Leases;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Keeps the deadlines of leases in the leader's memory, and proposes the end of lapsed ones. Used
 * only by the apply thread, so that it is always consistent with the replicated state.
 *
 * <p>If deadlines were replicated, every keepalive would need a log entry, and there are thousands
 * each second. So the log contains only the beginning and the end of a lease, and the leader alone
 * knows its deadline. The disadvantage shows when the leader changes: the next one knows no
 * deadlines, and gives every lease its full TTL ({@link #leadershipStarted}). Deadlines are in
 * {@link LeaseClock lease time}, which passes only while a quorum confirms the leadership: so
 * leases do not lapse because their leader was paused or disconnected.
 *
 * <p>The states of a lease: LIVE → HELD (the deadline has passed) → LAPSED (in a queue) → EXPIRING
 * (the end is proposed) → gone (the end is applied), or HELD again if the state keeps the lease for
 * the floor of a service. The {@link ExpiryGuard} decides how long a lease is HELD: usually it
 * allows the lease to expire immediately, and always if the lease has keys.
 *
 * <p>A renewal returns a lease to LIVE until it is EXPIRING. Then its end is in the log or on its
 * way there, and may or may not be applied. So the renewal waits: the result is "gone" once the end
 * is applied, and "alive" once that certainly will not happen. The package's documentation contains
 * the proof.
 *
 * <p>Gray and Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache
 * Consistency" (1989).
 */
public final class LeaseExpirer {
  /** The maximum number of leases that one command ends. */
  static final int BATCH_LEASES_MAX = 500;

  /**
   * The number of instances and keys after which a command ends no further lease, so that changes
   * stay small.
   */
  static final int BATCH_ITEMS_MAX = 1_000;

  /** The same limit for the bytes of keys and values, including those of the catalog. */
  static final long BATCH_KEY_BYTES_MAX = 4 << 20;

  /** The time after which a spared lease is checked again. */
  private static final long SPARED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Leases leases;
  private final ExpiryGuard guard;
  private final FailoverGrace grace;
  private final ExpiryProposer expiries;
  private final Clock clock;
  private final int batchesMax;

  private final LeaseClock leaseClock = new LeaseClock();
  private final ReturnGrace returning = new ReturnGrace();
  private final LeaseTimers timers;
  private final ParkedRenewals parked = new ParkedRenewals();
  private final Set<Batch> proposed = new LinkedHashSet<>();
  // The leases that expired in the entries that were applied last.
  private final Set<Long> expiredJustNow = new HashSet<>();
  // The ends of these leases may still be applied, although they have no timer: they were
  // proposed in an earlier leadership, or the lease has ended in the meantime.
  private final Set<Long> abandoned = new HashSet<>();
  // 0 while idle.
  private long term;
  private LongSupplier uptimeNanos = () -> Long.MAX_VALUE;
  private LongUnaryOperator catalogBytes = leaseId -> 0;
  private volatile BooleanSupplier isOverloaded = () -> false;
  private volatile boolean acceptsClients = true;
  private volatile int lapsed;
  private final LongAdder expired = new LongAdder();

  /** Creates an idle expirer without a guard, for measurements and for tests of expiry alone. */
  public static LeaseExpirer unguarded(
      Leases leases, ExpiryProposer expiries, Clock clock, int batchesMax) {
    var timers = new LeaseTimers();
    var floors = new Floors(leases, ServiceSnapshot::empty, timers::isEnding);
    var guard =
        new ExpiryGuard(leases, new GuardTable(), GuardLimits.NEVER, LeaseExpirer::nothing, floors);
    var grace = new FailoverGrace(leases, SlowClients.NONE, Set::of);
    return new LeaseExpirer(leases, timers, guard, grace, expiries, clock, batchesMax);
  }

  /**
   * Creates an idle expirer.
   *
   * @param timers empty timers, which the guard may read
   * @param batchesMax maximum number of ExpireLeases commands in progress
   */
  LeaseExpirer(
      Leases leases,
      LeaseTimers timers,
      ExpiryGuard guard,
      FailoverGrace grace,
      ExpiryProposer expiries,
      Clock clock,
      int batchesMax) {
    this.leases = leases;
    this.timers = timers;
    this.guard = guard;
    this.grace = grace;
    this.expiries = expiries;
    this.clock = clock;
    this.batchesMax = batchesMax;
  }

  /** Proposes the end of leases. */
  public interface ExpiryProposer {
    /**
     * Proposes to end the leases if this node is still the leader of this term.
     *
     * @param settled runs on the apply thread once the command is applied or certainly never will
     *     be; does not run if neither becomes known
     */
    void propose(long term, List<Long> leaseIds, Runnable settled);
  }

  /**
   * Enables the {@link ReturnGrace}. Set once, before the apply thread runs.
   *
   * @param sinceFirstLeaderNanos returns the time since this node first knew a leader
   */
  void expectReturningFleet(LongSupplier sinceFirstLeaderNanos) {
    uptimeNanos = sinceFirstLeaderNanos;
  }

  /**
   * Sets the size of the records in the catalog that end with a lease. Set once, before the apply
   * thread runs.
   */
  void countCatalog(LongUnaryOperator bytesOfLease) {
    catalogBytes = bytesOfLease;
  }

  /** See {@link Registry#spareLeasesWhile}. Thread-safe. */
  void spareWhile(BooleanSupplier overloaded) {
    isOverloaded = overloaded;
  }

  /** See {@link Registry#setAcceptsClients}. Thread-safe. */
  void setAcceptsClients(boolean accepts) {
    acceptsClients = accepts;
  }

  /**
   * Begins a leadership, after all earlier committed entries were applied: every lease gets its
   * full TTL.
   */
  public void leadershipStarted(long newTerm) {
    leadershipEnded();
    abandoned.clear();
    term = newTerm;
    leaseClock.start(clock.nanoTime());
    returning.start(uptimeNanos.getAsLong(), leases.size(), leaseClock.confirmedNanos());
    guard.leadershipStarted(newTerm, leaseClock.confirmedNanos());
    leases.forEachTtl(this::begin);
  }

  /** Advances lease time, and proposes the end of lapsed leases. */
  void leadershipConfirmed() {
    if (term == 0 || !acceptsClients) {
      return;
    }
    leaseClock.confirmed(clock.nanoTime());
    guard.advance(leaseClock.confirmedNanos());
    grace.updateSilentMembers(leaseClock.confirmedNanos());
    timers.advance(leaseClock.confirmedNanos(), this::deadlinePassed);
    guard.evaluate(leaseId -> timers.lapse(timers.find(leaseId)));
    lapsed = guard.held() + timers.lapsed();
    proposeLapsed();
  }

  /** Ends a leadership, and forgets everything; waiting renewals fail: not the leader. */
  public void leadershipEnded() {
    term = 0;
    leaseClock.stop();
    guard.leadershipEnded();
    grace.clear();
    timers.clear();
    lapsed = 0;
    var batches = List.copyOf(proposed);
    proposed.clear();
    for (Batch batch : batches) {
      for (long id : batch.leaseIds) {
        abandoned.add(id);
        parked.release(id).forEach(Parked::notLeading);
      }
    }
  }

  /** Handles leases that applied entries have created and ended. */
  void applied(List<Long> created, List<Long> ended) {
    expiredJustNow.clear();
    if (term == 0) {
      return;
    }
    for (long id : ended) {
      int slot = timers.find(id);
      if (slot != LeaseTimers.NONE) {
        if (timers.state(slot) == LeaseTimers.EXPIRING) {
          expiredJustNow.add(id);
          abandoned.add(id);
        }
        timers.remove(slot);
        guard.ended(id);
        grace.settled(id);
        parked.release(id).forEach(Parked::gone);
      }
    }
    // After the ends, since a client may choose the id of an ended lease again.
    for (long id : created) {
      if (timers.find(id) == LeaseTimers.NONE) {
        leases.find(id).ifPresent(lease -> begin(id, lease.ttlMillis(), lease.isSuspect()));
      }
    }
    expired.add(expiredJustNow.size());
  }

  /** Handles changes of instances and specs by applied entries. */
  void changed(List<RevisionChanges> revisions) {
    guard.changed(revisions);
  }

  /** Releases held leases to which keys were just attached: a lock must not outlive its holder. */
  void keysAttached(List<Long> leaseIds) {
    for (long id : leaseIds) {
      if (leases.hasKeys(id) && guard.releaseHeld(id)) {
        timers.lapse(timers.find(id));
      }
    }
  }

  /**
   * Renews a lease that an applied command reports to a client as alive, since a repeated command
   * may be answered long after the lease was created. The commit proves the leadership.
   */
  void reportedAlive(long leaseId) {
    int slot = timers.find(leaseId);
    if (slot != LeaseTimers.NONE && timers.state(slot) != LeaseTimers.EXPIRING) {
      extend(slot, presentNanos());
    }
  }

  /**
   * Returns whether the end of a lease is, or may be, in the log after a command that was just
   * applied and reports the lease as alive. Then this result must not be returned to the client; a
   * second attempt is applied after the end. An end before the command does not matter: a session
   * gets its stored outcome.
   */
  boolean mayHaveEnded(long leaseId) {
    int slot = timers.find(leaseId);
    return (slot != LeaseTimers.NONE && timers.state(slot) == LeaseTimers.EXPIRING)
        || expiredJustNow.contains(leaseId)
        || abandoned.contains(leaseId);
  }

  /**
   * Renews leases. The caller must have confirmed the leadership by a quorum round that began after
   * the request arrived.
   *
   * @param through node to which the clients sent their renewals
   */
  void renew(NodeId through, long[] leaseIds, LeaseRenewal.Listener listener) {
    if (term == 0) {
      listener.notLeading();
      return;
    }
    var renewal = new LeaseRenewal(leaseIds.length, listener);
    long present = presentNanos();
    byte route = grace.route(through);
    for (int i = 0; i < leaseIds.length; i++) {
      int slot = timers.find(leaseIds[i]);
      if (slot == LeaseTimers.NONE) {
        renewal.put(i, 0);
      } else if (timers.state(slot) == LeaseTimers.EXPIRING) {
        parked.park(leaseIds[i], renewal, i);
      } else {
        if (timers.route(slot) == FailoverGrace.UNKNOWN) {
          returning.firstRenewal(timers.ttlMillis(slot), timers.deadlineNanos(slot), present);
        }
        extend(slot, present);
        timers.route(slot, route);
        renewal.put(i, timers.ttlMillis(slot));
      }
    }
    renewal.answerIfComplete();
  }

  /** The number of leases with a deadline; 0 on a node that does not lead. */
  public int size() {
    return timers.size();
  }

  /**
   * The number of lapsed leases that were not renewed and whose end is not proposed. Thread-safe.
   */
  int lapsed() {
    return lapsed;
  }

  /** The number of leases that this node has ended as leader because they lapsed. Thread-safe. */
  long expired() {
    return expired.sum();
  }

  /** Ignores commands of the guard: without a guard there are none. */
  private static void nothing(long ofTerm, Command command, Runnable settled) {
    throw new IllegalStateException("without a guard: " + command);
  }

  private void begin(long leaseId, long ttlMillis, boolean isSuspect) {
    int slot = timers.add(leaseId, ttlMillis, presentNanos());
    if (isSuspect) {
      timers.markSuspect(slot);
    }
  }

  private void deadlinePassed(long leaseId) {
    int slot = timers.find(leaseId);
    long now = leaseClock.confirmedNanos();
    long renewedNanos =
        timers.deadlineNanos(slot) - TimeUnit.MILLISECONDS.toNanos(timers.ttlMillis(slot));
    if (grace.spares(leaseId, timers.route(slot), renewedNanos, now)
        || returning.spares(now)
        || isOverloaded.getAsBoolean()) {
      timers.spare(slot, now + SPARED_NANOS);
      if (leases.isSuspect(leaseId)) {
        timers.markSuspect(slot);
      }
    } else if (!guard.lapsed(leaseId)) {
      timers.lapse(slot);
    }
  }

  private void extend(int slot, long presentNanos) {
    long before = timers.deadlineNanos(slot);
    timers.extend(slot, presentNanos);
    grace.settled(timers.id(slot));
    if (timers.state(slot) != LeaseTimers.LIVE) {
      timers.revive(slot);
      guard.renewed(timers.id(slot), before);
    }
  }

  private long presentNanos() {
    return leaseClock.presentNanos(clock.nanoTime());
  }

  private void proposeLapsed() {
    while (proposed.size() < batchesMax) {
      long[] leaseIds = takeBatch();
      if (leaseIds.length == 0) {
        return;
      }
      var batch = new Batch(leaseIds);
      proposed.add(batch);
      expiries.propose(term, new LongList(leaseIds), () -> settled(batch));
    }
  }

  private long[] takeBatch() {
    var batch = new long[BATCH_LEASES_MAX];
    int count = 0;
    int items = 0;
    long keyBytes = 0;
    while (count < BATCH_LEASES_MAX && items < BATCH_ITEMS_MAX && keyBytes < BATCH_KEY_BYTES_MAX) {
      int slot = timers.firstLapsed();
      if (slot == LeaseTimers.NONE) {
        break;
      }
      timers.expire(slot);
      batch[count++] = timers.id(slot);
      items += leases.find(timers.id(slot)).map(lease -> lease.instances().size()).orElse(0);
      var claim = leases.keyUsage(timers.id(slot));
      items += claim.keys();
      keyBytes += claim.bytes() + catalogBytes.applyAsLong(timers.id(slot));
    }
    return Arrays.copyOf(batch, count);
  }

  /**
   * Ends a batch that was applied or certainly never will be; leases that still exist continue or
   * lapse again.
   */
  private void settled(Batch batch) {
    if (!proposed.remove(batch)) {
      return;
    }
    boolean isApplied = true;
    for (long id : batch.leaseIds) {
      abandoned.remove(id);
      int slot = timers.find(id);
      // A lease in another state is a new one with the same id.
      if (slot != LeaseTimers.NONE && timers.state(slot) == LeaseTimers.EXPIRING) {
        isApplied = false;
        continueLease(slot);
      }
    }
    // After a refusal the next confirmation retries it, without a busy loop.
    if (isApplied) {
      proposeLapsed();
    }
  }

  private void continueLease(int slot) {
    var waiting = parked.release(timers.id(slot));
    long id = timers.id(slot);
    if (waiting.isEmpty()) {
      // Its end was not applied, or the state has kept it for the floor of a service.
      if (guard.endPrevented(id)) {
        timers.hold(slot);
      } else {
        timers.lapse(slot);
      }
      return;
    }
    extend(slot, presentNanos());
    waiting.forEach(renewal -> renewal.renewed(timers.ttlMillis(slot)));
  }

  /** The leases of one proposed command; equal only to itself. */
  private static final class Batch {
    private final long[] leaseIds;

    private Batch(long[] leaseIds) {
      this.leaseIds = leaseIds;
    }
  }
}
