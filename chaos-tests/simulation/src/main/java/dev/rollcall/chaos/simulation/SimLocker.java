package dev.rollcall.chaos.simulation;

import static dev.rollcall.chaos.simulation.VirtualTime.MILLISECOND;

import com.google.protobuf.ByteString;
import dev.rollcall.chaos.simulation.Observation.LockHeld;
import dev.rollcall.chaos.simulation.Observation.LockReleased;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.kv.KeyEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * A client that acquires a lock by the steps of docs/keys.md: a lease, and a key with it; the
 * client with the oldest key has the lock, and the key's create revision is the fencing token. It
 * renews the lease, and considers itself the holder for 0.8 of the TTL after the start of the last
 * acknowledged request. Then it releases the lock, or stops its renewals.
 */
final class SimLocker {
  /** The namespace of the keys, folded. */
  static final String NAMESPACE = "locks";

  private static final String PREFIX = "locks/one/";

  /** The TTL of the lease: long compared with the errors of the nodes' clocks. */
  private static final long TTL_MILLIS = 10_000;

  private static final long TRUSTED_NANOS = TTL_MILLIS * MILLISECOND / 5 * 4;

  /** Just before a node whose clock is far too fast would end the lease. */
  private static final long NEARLY_TTL_NANOS = (TTL_MILLIS - 500) * MILLISECOND;

  private static final long RENEW_MILLIS = 2_000;
  private static final int SILENT_EVERY = 4;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final Calls calls;
  private final int number;

  /** The number of the current acquisition, which identifies late responses to earlier ones. */
  private long acquisition;

  private long leaseId;
  private long leaseUntilNanos;
  private boolean isHolding;
  private boolean isSilent;
  private boolean isPaused;
  private boolean isIdle;

  SimLocker(SimCluster cluster, RandomGenerator random, int number) {
    this.cluster = cluster;
    this.random = random;
    this.number = number;
    this.calls = new Calls(cluster, random, number);
  }

  void start() {
    after(random.nextLong(100, 3_000), this::acquire);
  }

  /** Acquires no more locks, and releases the current one. */
  void pause() {
    isPaused = true;
  }

  /** Ends a {@link #pause}. */
  void resume() {
    isPaused = false;
    if (isIdle) {
      isIdle = false;
      start();
    }
  }

  private void after(long millis, Runnable action) {
    cluster.time().after(millis * MILLISECOND, action);
  }

  private void acquire() {
    long current = ++acquisition;
    isSilent = false;
    leaseId = 0;
    if (isPaused) {
      isIdle = true;
      return;
    }
    long requestedNanos = cluster.time().nowNanos();
    calls.write(
        Request.of(new Command.GrantLease(NAMESPACE, TTL_MILLIS)),
        outcome -> {
          if (outcome.orElse(null) instanceof Outcome.LeaseGranted granted) {
            leaseId = granted.leaseId();
            leaseUntilNanos = requestedNanos + TRUSTED_NANOS;
            renewLater(current);
            createKey(current);
          } else {
            start();
          }
        });
  }

  private void createKey(long current) {
    var put = new Command.PutKey(NAMESPACE, key(), ByteString.EMPTY, leaseId, OptionalLong.empty());
    calls.write(
        Request.of(put),
        outcome -> {
          if (outcome.orElse(null) instanceof Outcome.KeyPut) {
            waitInQueue(current);
          } else {
            giveUp(current);
          }
        });
  }

  private String key() {
    return PREFIX + "%016x".formatted(leaseId);
  }

  private void waitInQueue(long current) {
    after(random.nextLong(20, 300), () -> readKeys(current));
  }

  private void readKeys(long current) {
    if (current != acquisition) {
      return;
    }
    if (!hasLease() || isPaused) {
      giveUp(current);
      return;
    }
    calls.keys(
        NAMESPACE,
        PREFIX,
        keys -> {
          if (current == acquisition) {
            keysRead(current, keys);
          }
        });
  }

  private void keysRead(long current, Optional<List<KeyEntry>> keys) {
    var oldest =
        keys.flatMap(all -> all.stream().min(Comparator.comparingLong(KeyEntry::createRevision)));
    if (oldest.isPresent() && oldest.get().key().equals(key()) && hasLease()) {
      isHolding = true;
      cluster.world().report(new LockHeld(number, oldest.get().createRevision()));
      hold(current, cluster.time().nowNanos() + random.nextLong(50, 4_000) * MILLISECOND);
    } else {
      waitInQueue(current);
    }
  }

  /** Holds the lock for a while, or until the lease may have expired. */
  private void hold(long current, long untilNanos) {
    after(
        10,
        () -> {
          if (!hasLease() || cluster.time().nowNanos() >= untilNanos) {
            releaseLocally();
            giveUp(current);
          } else {
            hold(current, untilNanos);
          }
        });
  }

  /**
   * Also returns false when the TTL has nearly passed on the clock of any node. A real client
   * cannot know this; the simulated one uses it so that a fast clock does not cause two holders.
   */
  private boolean hasLease() {
    long now = cluster.time().nowNanos();
    long renewedNanos = leaseUntilNanos - TRUSTED_NANOS;
    return now < leaseUntilNanos
        && cluster.nodes().stream()
            .map(SimNode::clock)
            .allMatch(clock ->
                clock.leaseNanosMaxAt(now) - clock.leaseNanosMaxAt(renewedNanos)
                    < NEARLY_TTL_NANOS);
  }

  private void releaseLocally() {
    isHolding = false;
    cluster.world().report(new LockReleased(number));
  }

  private void renewLater(long current) {
    after(RENEW_MILLIS, () -> renew(current));
  }

  private void renew(long current) {
    if (current != acquisition || isSilent) {
      return;
    }
    long requestedNanos = cluster.time().nowNanos();
    calls.renew(
        leaseId,
        ttl -> {
          if (current == acquisition && ttl.orElse(0L) > 0) {
            long until = requestedNanos + TRUSTED_NANOS;
            // After the lease may have expired, a late response to a renewal does not restore the
            // lock.
            leaseUntilNanos = hasLease() ? Math.max(leaseUntilNanos, until) : 0;
          }
        });
    renewLater(current);
  }

  /** Releases the lock, or lets its lease expire. */
  private void giveUp(long current) {
    if (current != acquisition) {
      return;
    }
    acquisition++;
    if (isHolding) {
      throw new IllegalStateException("the client still holds the lock");
    }
    if (leaseId != 0 && random.nextInt(SILENT_EVERY) > 0) {
      release(leaseId, key());
    }
    start();
  }

  /** Deletes the key, which wakes the waiting clients, and revokes its lease. */
  private void release(long lease, String key) {
    var revoke = Request.of(new Command.RevokeLease(lease));
    if (random.nextBoolean()) {
      calls.writeInVain(revoke, outcome -> {});
    } else {
      calls.writeInVain(
          Request.of(new Command.DeleteKeys(NAMESPACE, key, false, OptionalLong.empty())),
          deleted -> calls.writeInVain(revoke, outcome -> {}));
    }
  }
}
