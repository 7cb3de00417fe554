package dev.rollcall.server.replication;

import dev.rollcall.raft.core.Invariant;
import dev.rollcall.store.lease.SlotIndex;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * The deadline and the state of each lease, by slot. A timing wheel of 4,096 buckets of 100 ms
 * finds the leases that are due. A renewal only writes the new deadline; when the lease's bucket is
 * due, the lease moves to the bucket of its new deadline. So a lease is processed about once for
 * each TTL, however often it is renewed, but at least once for each turn of the wheel (410 s). All
 * times are lease time, the clock of {@link LeaseClock}. Used only by the apply thread.
 *
 * <p>LIVE or SUSPECT → HELD (the deadline has passed) → LAPSED → EXPIRING (the end is proposed). If
 * the lease does not end then, EXPIRING → HELD or LAPSED. All of them can go back to LIVE.
 *
 * <p>Each property has an array of its own: this takes 26 bytes for each lease, and no object.
 */
final class LeaseTimers {
  /** No lease. */
  static final int NONE = SlotIndex.NONE;

  /** The lease is on the wheel. */
  static final byte LIVE = 0;

  /** The lease is on the wheel, and suspect in the replicated state. */
  static final byte SUSPECT = 1;

  /**
   * The deadline has passed, and the guard has not allowed the lease to expire; it can still be
   * renewed.
   */
  static final byte HELD = 2;

  /** The lease may expire and is in the queue, oldest first; it can still be renewed. */
  static final byte LAPSED = 3;

  /** The end of the lease is proposed. */
  static final byte EXPIRING = 4;

  /** Longer TTLs count as some 30 years, so that deadlines do not overflow. */
  private static final long TIMED_MILLIS_MAX = 1_000_000_000_000L;

  private static final long NANOS_A_MILLI = 1_000_000;
  private static final long TICK_NANOS = 100_000_000;
  private static final int BUCKETS = 1 << 12;
  private static final int LAPSED_LIST = BUCKETS;

  private SlotIndex index = new SlotIndex();
  private SlotLists lists = new SlotLists(BUCKETS + 1);
  // By slot.
  private long[] deadlineNanos = new long[0];
  private long[] ttlMillis = new long[0];
  private byte[] states = new byte[0];
  private byte[] routes = new byte[0];
  // The last bucket that was processed.
  private long tick = Long.MIN_VALUE;
  private int lapsed;

  /** Adds a new lease, which is LIVE. Its TTL begins at this time. */
  int add(long leaseId, long ttl, long presentNanos) {
    int slot = index.add(leaseId);
    if (slot >= states.length) {
      int capacity = index.capacity();
      deadlineNanos = Arrays.copyOf(deadlineNanos, capacity);
      ttlMillis = Arrays.copyOf(ttlMillis, capacity);
      states = Arrays.copyOf(states, capacity);
      routes = Arrays.copyOf(routes, capacity);
      lists.grow(capacity);
    }
    ttlMillis[slot] = ttl;
    extend(slot, presentNanos);
    states[slot] = LIVE;
    routes[slot] = FailoverGrace.UNKNOWN;
    addToWheel(slot);
    return slot;
  }

  /** The slot of a lease, or {@link #NONE}. */
  int find(long leaseId) {
    return index.find(leaseId);
  }

  /** Forgets a lease. */
  void remove(int slot) {
    unlink(slot);
    index.remove(slot);
  }

  /** Renews a lease: its TTL begins at this time. It stays in its bucket until that is due. */
  void extend(int slot, long presentNanos) {
    deadlineNanos[slot] =
        presentNanos + Math.min(ttlMillis[slot], TIMED_MILLIS_MAX) * NANOS_A_MILLI;
  }

  /**
   * HELD → LIVE with this deadline, although the lease was not renewed; see {@link FailoverGrace}.
   */
  void spare(int slot, long untilNanos) {
    deadlineNanos[slot] = untilNanos;
    revive(slot);
  }

  /**
   * Moves each lease whose deadline has passed at this time to HELD, at most 100 ms late.
   *
   * @param held receives the ids of these leases
   */
  void advance(long nowNanos, LongConsumer held) {
    long now = Math.floorDiv(nowNanos, TICK_NANOS);
    long first = Math.max(tick + 1, now - BUCKETS + 1);
    for (tick = first; tick <= now; tick++) {
      processBucket(bucket(tick), now, held);
    }
    tick = now;
  }

  /** The lease that has been LAPSED for longest, or {@link #NONE}. */
  int firstLapsed() {
    return lists.first(LAPSED_LIST);
  }

  /** Any state → LIVE. */
  void revive(int slot) {
    unlink(slot);
    states[slot] = LIVE;
    addToWheel(slot);
  }

  /** LIVE → SUSPECT. */
  void markSuspect(int slot) {
    Invariant.check(states[slot] == LIVE, "lease %d is not live", id(slot));
    states[slot] = SUSPECT;
  }

  /** EXPIRING → HELD. */
  void hold(int slot) {
    Invariant.check(states[slot] == EXPIRING, "the end of lease %d is not proposed", id(slot));
    states[slot] = HELD;
  }

  /** Returns whether the end of a lease is proposed, or will be proposed soon. */
  boolean isEnding(long leaseId) {
    int slot = find(leaseId);
    return slot != NONE && (states[slot] == LAPSED || states[slot] == EXPIRING);
  }

  /** HELD or EXPIRING → LAPSED, at the end of the queue. */
  void lapse(int slot) {
    Invariant.check(
        states[slot] == HELD || states[slot] == EXPIRING,
        "lease %d is neither held nor expiring",
        id(slot));
    states[slot] = LAPSED;
    lists.add(LAPSED_LIST, slot);
    lapsed++;
  }

  /** LAPSED → EXPIRING. */
  void expire(int slot) {
    Invariant.check(states[slot] == LAPSED, "lease %d may not expire", id(slot));
    unlink(slot);
    states[slot] = EXPIRING;
  }

  long id(int slot) {
    return index.id(slot);
  }

  long ttlMillis(int slot) {
    return ttlMillis[slot];
  }

  long deadlineNanos(int slot) {
    return deadlineNanos[slot];
  }

  /** The route of the last renewal of a lease; see {@link FailoverGrace}. */
  byte route(int slot) {
    return routes[slot];
  }

  void route(int slot, byte route) {
    routes[slot] = route;
  }

  byte state(int slot) {
    return states[slot];
  }

  int size() {
    return index.size();
  }

  /** The number of LAPSED leases. */
  int lapsed() {
    return lapsed;
  }

  /** Forgets everything. */
  void clear() {
    index = new SlotIndex();
    lists = new SlotLists(BUCKETS + 1);
    deadlineNanos = new long[0];
    ttlMillis = new long[0];
    states = new byte[0];
    routes = new byte[0];
    tick = Long.MIN_VALUE;
    lapsed = 0;
  }

  private void processBucket(int bucket, long now, LongConsumer held) {
    int last = lists.last(bucket);
    int slot = lists.first(bucket);
    while (slot != SlotLists.NONE) {
      // Stop at the lease that was last at the start: behind it, this loop adds leases that are due
      // in a later turn of the wheel.
      int after = slot == last ? SlotLists.NONE : lists.after(slot);
      lists.remove(slot);
      if (dueTick(slot) > now) {
        addToWheel(slot);
      } else {
        states[slot] = HELD;
        held.accept(index.id(slot));
      }
      slot = after;
    }
  }

  /** Removes a lease from the list of its state. */
  private void unlink(int slot) {
    switch (states[slot]) {
      case LIVE, SUSPECT -> lists.remove(slot);
      case LAPSED -> {
        lists.remove(slot);
        lapsed--;
      }
      default -> {}
    }
  }

  private void addToWheel(int slot) {
    lists.add(bucket(Math.max(dueTick(slot), tick + 1)), slot);
  }

  private long dueTick(int slot) {
    return Math.floorDiv(deadlineNanos[slot], TICK_NANOS) + 1;
  }

  private static int bucket(long tick) {
    return (int) (tick & BUCKETS - 1);
  }
}
