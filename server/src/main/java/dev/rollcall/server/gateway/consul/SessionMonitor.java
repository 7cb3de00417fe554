package dev.rollcall.server.gateway.consul;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.kv.KeyView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ends the sessions whose host or checks have failed, and renews the leases of sessions without a
 * TTL. These leases last a day, so that one whose session was never recorded does not stay for
 * ever.
 *
 * <p>Every node runs a monitor, since the leader may not serve Consul's API. A node that lags ends
 * no session wrongly: a failure is final.
 */
final class SessionMonitor {
  /** The TTL of the lease of a session that has none. */
  static final Duration LEASE_TTL = Duration.ofDays(1);

  private static final long RENEWAL_NANOS = LEASE_TTL.dividedBy(24).toNanos();
  private static final long PERIOD_MILLIS = 250;
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The pause after a pass, as a multiple of its computing time. */
  private static final int PAUSE_FACTOR = 20;

  /** That time includes stops of the whole process, which must not keep locks for minutes. */
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private static final int REVOCATIONS_AT_ONCE = 100;
  private static final int RENEWALS_AT_ONCE = 10_000;

  private final RequestHandler handler;
  private final Clock clock;

  /** Guards the other fields. */
  private final AtomicBoolean isRunning = new AtomicBoolean();

  private long checkedRevision;
  private long nextPassNanos;
  private long nextRenewalNanos;

  SessionMonitor(RequestHandler handler, Clock clock) {
    this.handler = handler;
    this.clock = clock;
    nextPassNanos = clock.nanoTime();
    nextRenewalNanos = nextPassNanos;
  }

  /** Starts the monitor of a node. It ends with the node's timer. */
  static void start(NodeParts parts) {
    var monitor = new SessionMonitor(parts.handler(), parts.clock());
    var unused =
        parts
            .timer()
            .scheduleWithFixedDelay(
                monitor::tick, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    if (isRunning.getAndSet(true)) {
      return;
    }
    if (!isDue()) {
      isRunning.set(false);
      return;
    }
    Thread.ofVirtual()
        .name("consul-sessions")
        .start(() -> {
          try {
            pass();
          } catch (Refused e) {
            // No quorum, or overload: the next tick tries again.
          } finally {
            isRunning.set(false);
          }
        });
  }

  /** Returns whether it is time for a pass. */
  boolean isDue() {
    long now = clock.nanoTime();
    boolean isChanged = handler.view(Caller.NODE).status().revision() != checkedRevision;
    return now - nextPassNanos >= 0 && (isChanged || now - nextRenewalNanos >= 0);
  }

  /** Examines all sessions once, and waits for the results. */
  void pass() {
    long begin = clock.nanoTime();
    ReadView view = handler.view(Caller.NODE);
    long revision = view.status().revision();
    KeyView keys = view.keys(KvStore.READ);
    // After the keys, so that the catalog is not older than a session.
    var history = new CheckHistory(view.catalog());
    List<KvSession> sessions =
        KvSelection.SESSIONS.entries(keys).stream()
            .flatMap(entry -> KvSession.of(entry).stream())
            .toList();
    List<KvSession> failed = sessions.stream().filter(it -> it.hasFailed(history)).toList();
    long end = clock.nanoTime();
    nextPassNanos = end + Math.min((end - begin) * PAUSE_FACTOR, PAUSE_NANOS_MAX);
    batches(failed, REVOCATIONS_AT_ONCE).forEach(this::revoke);
    checkedRevision = revision;
    if (begin - nextRenewalNanos >= 0) {
      List<Long> leases =
          sessions.stream().filter(KvSession::isRenewed).map(KvSession::leaseId).toList();
      batches(leases, RENEWALS_AT_ONCE).forEach(some -> Answers.await(handler.renew(call(), some)));
      nextRenewalNanos = begin + RENEWAL_NANOS;
    }
  }

  /** Revokes leases. The outcomes do not matter: another node may have been faster. */
  private void revoke(List<KvSession> sessions) {
    Answers.await(
        CompletableFuture.allOf(
            sessions.stream()
                .map(session -> Request.of(new Command.RevokeLease(session.leaseId())))
                .map(request -> handler.submit(call(), request))
                .toArray(CompletableFuture<?>[]::new)));
  }

  private static <T> Stream<List<T>> batches(List<T> all, int size) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
        .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)));
  }

  private Call call() {
    return new Call(Caller.NODE, clock.nanoTime() + TIMEOUT_NANOS);
  }
}
