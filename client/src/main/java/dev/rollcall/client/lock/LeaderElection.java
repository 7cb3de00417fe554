package dev.rollcall.client.lock;

import dev.rollcall.client.RegistryException;
import dev.rollcall.client.cache.KeyCache;
import dev.rollcall.client.keys.KeyEntry;
import dev.rollcall.client.keys.Value;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A leader election. One candidate is the leader at a time; the next leader is the one that has
 * waited longest. Returned by {@code RegistryClient.election}; thread-safe. When the leader writes
 * to other systems, it has to send its {@linkplain Leadership#fencingToken fencing token}, as with
 * a {@link Lock}.
 */
public final class LeaderElection {
  private final Contest contest;

  LeaderElection(Contest contest) {
    this.contest = contest;
  }

  /**
   * Blocks until this candidate is the leader.
   *
   * @param name name of the candidate, such as its address; other clients can read the name
   * @param timeout time to wait while another candidate is the leader
   * @return empty after a timeout
   * @throws RegistryException when the registry is unreachable or refuses a request
   */
  public Optional<Leadership> campaign(String name, Duration timeout) throws InterruptedException {
    return contest.acquire(Value.of(name), timeout).map(Leadership::new);
  }

  /**
   * Returns the current leader, linearizable; empty when there is none. Blocks for at most the call
   * timeout.
   */
  public Optional<Leader> leader() {
    return contest.holder().map(LeaderElection::leader);
  }

  /**
   * Calls the listener on the client's callback thread with the current leader, and again after
   * each change. A slow listener may miss some leaders. While the registry is unreachable, the
   * listener is not called. Does not block.
   *
   * @return a cache; close it to stop the calls
   */
  public KeyCache observe(Consumer<Optional<Leader>> listener) {
    KeyCache candidates = contest.keys().cachePrefix(contest.prefix());
    var reported = new AtomicReference<Optional<Leader>>();
    candidates.addListener(view -> {
      if (view.revision() > 0) {
        Optional<Leader> now = leader(view.entries().values());
        if (!now.equals(reported.getAndSet(now))) {
          listener.accept(now);
        }
      }
    });
    return candidates;
  }

  private static Optional<Leader> leader(Collection<KeyEntry> candidates) {
    return Contest.oldest(candidates).map(LeaderElection::leader);
  }

  private static Leader leader(KeyEntry oldest) {
    return new Leader(oldest.value().text(), oldest.createRevision());
  }

  /** The leadership of a candidate. Thread-safe. */
  public static final class Leadership implements AutoCloseable {
    private final Contender contender;

    private Leadership(Contender contender) {
      this.contender = contender;
    }

    /** The fencing token of this leadership, which is higher than those of all previous leaders. */
    public long fencingToken() {
      return contender.fencingToken();
    }

    /** The key of this leader; a transaction can compare its create revision. */
    public String key() {
      return contender.key();
    }

    /** Returns whether the candidate is the leader now, by this process's clock. */
    public boolean isLeader() {
      return contender.isHolding();
    }

    /** Runs the listener when the leadership is lost; see {@link Lock.Held#onLost}. */
    public void onLost(Runnable listener) {
      contender.onLost(listener);
    }

    /** Resigns. Blocks for at most the call timeout. */
    @Override
    public void close() {
      contender.leave();
    }
  }
}
