package dev.rollcall.client.lock;

import com.google.protobuf.ByteString;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.internal.keepalive.LeaseListener;
import dev.rollcall.client.internal.transport.Futures;
import dev.rollcall.client.internal.watch.KeyListener;
import dev.rollcall.client.keys.KeyEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A participant in a {@link Contest} for a lock or a leadership, with its own lease and key. In
 * this class, "the lock" means either. It holds the lock as soon as it sees that its key is the
 * oldest. It loses the lock permanently when the lease may have expired, or the key was deleted.
 * Methods are called on the event loop, unless they say otherwise.
 */
final class Contender implements LeaseListener, KeyListener {
  private enum Stage {
    /** Another key is older, or the keys have not been received yet. */
    WAITING,
    /** The contender holds the lock. */
    HOLDING,
    /** The contender has left the contest or lost the lock. */
    ENDED
  }

  private final Contests contests;
  private final Contests.Wiring wiring;
  private final long leaseId;
  private final String key;
  private final CompletableFuture<Boolean> decision = new CompletableFuture<>();
  private final CompletableFuture<Void> orderKnown = new CompletableFuture<>();
  private final Map<String, KeyEntry> entries = new HashMap<>();
  private final List<Runnable> lossListeners = new ArrayList<>();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private final CompletableFuture<Void> leaseEnded = new CompletableFuture<>();
  private boolean wasKeySeen;
  private Runnable endWatch = () -> {};
  private volatile Stage stage = Stage.WAITING;
  private volatile boolean isLost;
  private volatile boolean isLeaseLost;
  private volatile long assumedValidUntilNanos;
  private volatile long fencingToken;

  /** Creates a contender with a lease that was just granted. */
  Contender(Contests contests, String prefix, long leaseId, long assumedValidUntilNanos) {
    this.contests = contests;
    this.wiring = contests.wiring();
    this.leaseId = leaseId;
    this.key = prefix + "%016x".formatted(leaseId);
    this.assumedValidUntilNanos = assumedValidUntilNanos;
  }

  /**
   * Starts to renew the lease and to watch the keys of the contest.
   *
   * @param historyId id of the registry's history before the lease was granted; empty if unknown
   */
  void start(String prefix, Duration ttl, long sentAtNanos, ByteString historyId) {
    if (!historyId.isEmpty() && !historyId.equals(wiring.keeper().historyId())) {
      end(); // the lease may be from the old history, and the keeper would not notice that
      return;
    }
    wiring.keeper().keep(leaseId, ttl, sentAtNanos, this);
    endWatch = wiring.watches().watchKeys(wiring.namespace(), prefix, true, this);
  }

  /** The key of this contender. Thread-safe. */
  String key() {
    return key;
  }

  /** The lease of this contender. Thread-safe. */
  long leaseId() {
    return leaseId;
  }

  /**
   * Returns a future that completes when the order of the keys is known, or this contender has
   * ended. Thread-safe.
   */
  CompletableFuture<Void> orderKnown() {
    return orderKnown;
  }

  /**
   * Returns a future that completes with true when this contender holds the lock, and with false
   * when it never will. The future fails when the client has no right to read the keys.
   * Thread-safe.
   */
  CompletableFuture<Boolean> decision() {
    return decision;
  }

  /** The create revision of the key; valid only after the contender got the lock. Thread-safe. */
  long fencingToken() {
    return fencingToken;
  }

  /**
   * Returns whether this contender holds the lock and its lease is valid by this process's clock.
   * Thread-safe.
   */
  boolean isHolding() {
    return stage == Stage.HOLDING && isAssumedValid();
  }

  private boolean isAssumedValid() {
    return assumedValidUntilNanos - wiring.loop().nanoTime() > 0;
  }

  /**
   * Runs the listener once, on a separate thread, when the lock is lost; immediately if it is
   * already lost. Thread-safe.
   */
  void onLost(Runnable listener) {
    wiring
        .loop()
        .execute(() -> {
          if (isLost) {
            wiring.losses().execute(listener);
          } else {
            lossListeners.add(listener);
          }
        });
  }

  /**
   * Leaves the contest: stops renewing the lease, and revokes it unless the lock was lost. Does not
   * fail when no node responds, because the lease then expires. Blocks for at most the call
   * timeout; an interrupt ends the wait, not the request. Thread-safe.
   */
  void leave() {
    if (!isClosed.compareAndSet(false, true)) {
      return;
    }
    wiring
        .loop()
        .execute(() -> {
          lossListeners.clear();
          end();
        });
    revokeLease(isLeaseEnding());
    try {
      wiring.loop().await(leaseEnded, wiring.timeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException | ExecutionException e) {
      return; // the lease has ended, or expires because no node responds
    }
  }

  /**
   * Ends this contender because the client is closed: waiting threads fail, and the holder loses
   * the lock. Thread-safe.
   *
   * @return a future that completes when the lease has ended or the request has failed
   */
  CompletableFuture<?> closeWithClient() {
    // Checked before the lock is marked as lost, because the lease still has to be revoked.
    boolean isLeaseEnding = isLeaseEnding();
    var closed = new IllegalStateException("the client is closed");
    orderKnown.completeExceptionally(closed);
    decision.completeExceptionally(closed);
    wiring
        .loop()
        .execute(() -> {
          if (stage != Stage.ENDED) {
            lose();
          }
        });
    if (isClosed.compareAndSet(false, true)) {
      revokeLease(isLeaseEnding);
    }
    return leaseEnded;
  }

  /** Returns whether the lease is lost or may have expired. Then it need not be revoked. */
  private boolean isLeaseEnding() {
    return isLeaseLost || isLost;
  }

  private void revokeLease(boolean isLeaseEnding) {
    CompletableFuture<?> answer =
        isLeaseEnding
            ? CompletableFuture.completedFuture(null)
            : wiring.revocations().apply(leaseId);
    Futures.whenDone(
        answer,
        (revoked, failure) -> {
          leaseEnded.complete(null);
          // Removed only after the revocation, so that a client that is being closed waits for it.
          contests.remove(this);
        });
  }

  private void end() {
    stage = Stage.ENDED;
    wiring.keeper().release(leaseId, this);
    endWatch.run();
    decision.complete(false);
    orderKnown.complete(null);
  }

  private void lose() {
    isLost = stage == Stage.HOLDING;
    end();
    if (isLost) {
      contests.remove(this); // the application may never close the lost lock
      lossListeners.forEach(wiring.losses()::execute);
      lossListeners.clear();
    }
  }

  @Override
  public void renewed(long untilNanos) {
    assumedValidUntilNanos = untilNanos;
    decide();
  }

  @Override
  public void confirmationOverdue() {
    // A waiting contender has no lock to lose, and its lease may still exist.
    if (stage == Stage.HOLDING) {
      lose();
    }
  }

  @Override
  public void lost() {
    isLeaseLost = true;
    if (stage != Stage.ENDED) {
      lose();
    }
  }

  @Override
  public void replaced(long revision, List<KeyEntry> all) {
    entries.clear();
    changed(revision, all, List.of());
  }

  @Override
  public void changed(long revision, List<KeyEntry> puts, List<String> deleted) {
    deleted.forEach(entries::remove);
    puts.forEach(it -> entries.put(it.key(), it));
    decide();
  }

  private void decide() {
    if (stage == Stage.ENDED) {
      return;
    }
    KeyEntry own = entries.get(key);
    if (own == null) {
      if (wasKeySeen) {
        lose(); // the key was deleted, or the registry was restored
      }
      return;
    }
    wasKeySeen = true;
    if (stage == Stage.WAITING && isAssumedValid() && own.equals(oldest())) {
      fencingToken = own.createRevision();
      stage = Stage.HOLDING;
      decision.complete(true);
    } else if (stage == Stage.HOLDING && own.createRevision() != fencingToken) {
      // The key was deleted and created again: another contender may have held the lock in between.
      lose();
    }
    orderKnown.complete(null);
  }

  private KeyEntry oldest() {
    return entries.values().stream()
        .min(Comparator.comparingLong(KeyEntry::createRevision))
        .orElseThrow();
  }

  @Override
  public void progressed(long revision) {}

  @Override
  public void historyChanged() {}

  @Override
  public void fresh() {}

  @Override
  public void stale(String cause) {}

  @Override
  public void refused(RegistryException cause) {
    denied(cause);
  }

  /**
   * Ends a waiting contender: without the watch it would not notice that it got the lock, and would
   * block the others.
   */
  @Override
  public void denied(RegistryException cause) {
    if (stage == Stage.WAITING) {
      decision.completeExceptionally(cause);
      orderKnown.completeExceptionally(cause);
      end();
    }
  }
}
