package dev.rollcall.client.internal.keepalive;

import com.google.protobuf.ByteString;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.Unavailable;
import dev.rollcall.client.RegistryException.WrongCluster;
import dev.rollcall.client.internal.transport.Backoff;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.transport.EventLoop.Timer;
import dev.rollcall.client.internal.transport.Node;
import dev.rollcall.client.internal.transport.NodeStream;
import dev.rollcall.client.internal.transport.Nodes;
import dev.rollcall.client.internal.transport.Purpose;
import dev.rollcall.v1.KeepAliveRequest;
import dev.rollcall.v1.KeepAliveResponse;
import dev.rollcall.v1.LeaseRenewal;
import dev.rollcall.v1.RegistrationGrpc;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Renews all leases of a client about three times per TTL, over one stream. When the stream fails,
 * or a node does not respond within a sixth of the shortest TTL in the request (250 ms to 2 s), the
 * keeper switches to another node immediately and repeats the requests. It never stops trying:
 * without a quorum no lease expires, so a lease may still exist long after its last confirmation.
 *
 * <p>All leases belong to one {@linkplain dev.rollcall.client.internal.transport.CurrentHistory
 * history} of the registry, and are lost when it ends: in the next history, their ids may belong to
 * other programs.
 */
public final class LeaseKeeper {
  private static final int LEASES_PER_REQUEST_MAX = 10_000;
  private static final Duration RESPONSE_TIMEOUT_MIN = Duration.ofMillis(250);
  private static final Duration RESPONSE_TIMEOUT_MAX = Duration.ofSeconds(2);
  private static final Duration RECONNECT_MIN = Duration.ofMillis(50);
  private static final Duration RECONNECT_MAX = Duration.ofMillis(500);

  /** The longest wait for the first renewal over a new connection. */
  private static final Duration FIRST_RENEWAL_MAX = Duration.ofSeconds(3);

  private final EventLoop loop;
  private final Nodes nodes;
  private final Backoff backoff;
  private final Map<Long, Lease> leases = new HashMap<>();
  private final Deque<PendingRequest> pendingRequests = new ArrayDeque<>();

  /**
   * The nodes that have refused a renewal with HISTORY_CHANGED since the last confirmed renewal.
   */
  private final Set<Node> refusingNodes = new HashSet<>();

  private @Nullable NodeStream<KeepAliveRequest, KeepAliveResponse> stream;
  private Timer dueTimer = Timer.NONE;
  private Timer responseTimer = Timer.NONE;
  private boolean waitsToReconnect;
  private boolean isClosed;

  /** Creates a keeper without leases. */
  public LeaseKeeper(EventLoop loop, Nodes nodes) {
    this.loop = loop;
    this.nodes = nodes;
    this.backoff = Backoff.withImmediateFirst(loop, RECONNECT_MIN, RECONNECT_MAX);
    nodes.history().onChange(this::historyEnded);
  }

  /**
   * Returns the time until which a confirmed lease counts as held, by the loop's clock.
   *
   * @param sentAtNanos time when the confirmed request was sent
   */
  public static long assumedValidUntilNanos(long sentAtNanos, Duration ttl) {
    return sentAtNanos + ttl.toNanos() / 10 * 8;
  }

  /** The id of the history to which new leases belong; empty while it is not known. Thread-safe. */
  public ByteString historyId() {
    return nodes.history().id();
  }

  /**
   * Starts to renew a lease, or adds a listener if the keeper already renews it.
   *
   * @param ttl granted TTL
   * @param sentAtNanos time when the request that created the lease was first sent, by the loop's
   *     clock
   */
  public void keep(long leaseId, Duration ttl, long sentAtNanos, LeaseListener listener) {
    Lease existing = leases.get(leaseId);
    if (existing != null) {
      existing.listeners.addIfAbsent(listener);
      return;
    }
    Lease lease = new Lease(leaseId, listener);
    lease.confirm(sentAtNanos, ttl.toNanos());
    lease.dueNanos = nextDue(lease, sentAtNanos);
    leases.put(leaseId, lease);
    scheduleOverdueCheck(lease);
    sendDueRenewals();
  }

  /** Removes a listener. Without listeners the lease is no longer renewed. */
  public void release(long leaseId, LeaseListener listener) {
    Lease lease = leases.get(leaseId);
    if (lease != null && lease.listeners.remove(listener) && lease.listeners.isEmpty()) {
      leases.remove(leaseId);
      lease.overdueTimer.cancel();
      sendDueRenewals();
    }
  }

  /** Stops all renewals. */
  public void close() {
    isClosed = true;
    leases.values().forEach(lease -> lease.overdueTimer.cancel());
    leases.clear();
    sendDueRenewals();
  }

  /** Sends the renewals that are due and sets the timer for the next ones. */
  private void sendDueRenewals() {
    dueTimer.cancel();
    if (leases.isEmpty()) {
      disconnectStream();
      return;
    }
    if (waitsToReconnect || isClosed) {
      return;
    }
    if (stream == null && !connect()) {
      return;
    }
    long now = loop.nanoTime();
    List<Lease> due = new ArrayList<>();
    long nextNanos = Long.MAX_VALUE;
    for (Lease lease : leases.values()) {
      if (lease.isRenewalPending) {
        continue;
      }
      // To save messages, this includes leases that are due within the next thirtieth of their TTL.
      if (lease.dueNanos - now <= lease.ttlNanos / 30) {
        due.add(lease);
      } else {
        nextNanos = Math.min(nextNanos, lease.dueNanos - now);
      }
    }
    for (int from = 0; from < due.size(); from += LEASES_PER_REQUEST_MAX) {
      sendRenewals(due.subList(from, Math.min(due.size(), from + LEASES_PER_REQUEST_MAX)), now);
    }
    if (nextNanos != Long.MAX_VALUE) {
      dueTimer = loop.schedule(Duration.ofNanos(nextNanos), this::sendDueRenewals);
    }
  }

  private boolean connect() {
    Optional<Node> node = nodes.choose(Purpose.KEEPALIVE);
    if (node.isEmpty()) {
      notConfirmed(nodes.noNodeFailure());
      reconnectLater(RECONNECT_MAX);
      return false;
    }
    stream =
        NodeStream.open(
            nodes,
            Purpose.KEEPALIVE,
            node.get(),
            RegistrationGrpc.getKeepAliveMethod(),
            new NodeStream.Listener<>() {
              @Override
              public void message(KeepAliveResponse message) {
                responseReceived(message);
              }

              @Override
              public void closed(RegistryException cause) {
                refused(node.get(), cause.reason());
                streamFailed(cause);
              }
            });
    return true;
  }

  /**
   * Handles a refusal with HISTORY_CHANGED. One refusal proves nothing: the node may have been left
   * out of a forced recovery. The history counts as ended only when the same node refuses again,
   * which means that all nodes were tried without a confirmation.
   */
  private void refused(Node node, Reason reason) {
    if (reason == Reason.HISTORY_CHANGED && !refusingNodes.add(node)) {
      nodes.history().ended();
    }
  }

  private void historyEnded() {
    refusingNodes.clear();
    disconnectStream();
    List<Lease> ended = List.copyOf(leases.values());
    leases.clear();
    for (Lease lease : ended) {
      lease.overdueTimer.cancel();
      lease.listeners.forEach(LeaseListener::historyEnded);
    }
  }

  private void sendRenewals(List<Lease> batch, long now) {
    KeepAliveRequest.Builder request = KeepAliveRequest.newBuilder();
    long shortestTtl = Long.MAX_VALUE;
    for (Lease lease : batch) {
      request.addLeaseIds(lease.id);
      lease.isRenewalPending = true;
      shortestTtl = Math.min(shortestTtl, lease.ttlNanos);
    }
    long timeoutNanos =
        Math.max(
            RESPONSE_TIMEOUT_MIN.toNanos(),
            Math.min(RESPONSE_TIMEOUT_MAX.toNanos(), shortestTtl / 6));
    pendingRequests.add(new PendingRequest(List.copyOf(batch), now, now + timeoutNanos));
    if (pendingRequests.size() == 1) {
      startResponseTimer();
    }
    if (stream != null) {
      stream.send(request.build());
    }
  }

  private void startResponseTimer() {
    responseTimer.cancel();
    PendingRequest oldest = pendingRequests.peek();
    if (oldest != null) {
      long wait = Math.max(0, oldest.deadlineNanos - loop.nanoTime());
      responseTimer = loop.schedule(Duration.ofNanos(wait), this::responseTimedOut);
    }
  }

  private void responseTimedOut() {
    if (stream != null) {
      nodes.disconnect(Purpose.KEEPALIVE, stream.node());
      streamFailed(unavailable(stream.node(), "does not answer"));
    }
  }

  private void responseReceived(KeepAliveResponse response) {
    PendingRequest request = pendingRequests.poll();
    NodeStream<?, ?> from = stream;
    if (request == null || from == null) {
      if (from != null) { // a response without a request violates the protocol
        streamFailed(unavailable(from.node(), "sent a response without a request"));
      }
      return;
    }
    Optional<WrongCluster> wrong = nodes.check(from.node(), response.getHeader());
    if (wrong.isPresent()) {
      streamFailed(wrong.get());
      return;
    }
    nodes.history().confirmed(response.getHeader());
    if (stream != from) {
      return; // the history has ended, and with it all leases
    }
    refusingNodes.clear();
    startResponseTimer();
    for (LeaseRenewal renewal : response.getRenewalsList()) {
      renewed(renewal, request.sentAtNanos);
    }
    if (request.batch.stream().anyMatch(lease -> lease.isRenewalPending && isStillRenewed(lease))) {
      // A lease that is missing in the response would never be renewed again.
      streamFailed(unavailable(from.node(), "sent a response without a requested lease"));
      return;
    }
    nodes.succeeded(from.node());
    backoff.reset();
    sendDueRenewals();
  }

  private boolean isStillRenewed(Lease lease) {
    return leases.get(lease.id) == lease;
  }

  private void renewed(LeaseRenewal renewal, long sentAtNanos) {
    Lease lease = leases.get(renewal.getLeaseId());
    if (lease == null) {
      return; // the lease was released meanwhile
    }
    lease.isRenewalPending = false;
    if (!renewal.getAlive()) {
      leases.remove(lease.id);
      lease.overdueTimer.cancel();
      lease.listeners.forEach(LeaseListener::lost);
      return;
    }
    lease.confirm(sentAtNanos, Duration.ofMillis(renewal.getTtlMillis()).toNanos());
    lease.dueNanos = nextDue(lease, sentAtNanos);
    if (lease.assumedValidUntilNanos - loop.nanoTime() > 0) {
      boolean wasAssumedValid = lease.isAssumedValid;
      lease.isAssumedValid = true;
      if (!wasAssumedValid) {
        scheduleOverdueCheck(lease);
      }
      lease.listeners.forEach(it -> it.renewed(lease.assumedValidUntilNanos));
    }
  }

  /**
   * Returns the time of the next renewal: a third of the TTL after the last request, reduced at
   * random by up to a tenth, so that clients do not synchronize.
   */
  private long nextDue(Lease lease, long sentAtNanos) {
    return sentAtNanos + (long) (lease.ttlNanos / 3.0 * (0.9 + 0.1 * loop.random()));
  }

  /**
   * Notifies the listeners when the lease is not confirmed in time. Each lease has one timer; if
   * the lease was renewed before it fires, the timer is set again.
   */
  private void scheduleOverdueCheck(Lease lease) {
    long left = Math.max(0, lease.assumedValidUntilNanos - loop.nanoTime());
    lease.overdueTimer =
        loop.schedule(
            Duration.ofNanos(left),
            () -> {
              if (lease.assumedValidUntilNanos - loop.nanoTime() > 0) {
                scheduleOverdueCheck(lease);
              } else {
                lease.isAssumedValid = false;
                lease.listeners.forEach(LeaseListener::confirmationOverdue);
              }
            });
  }

  /** Closes a failed stream, and repeats all pending requests at another node. */
  private void streamFailed(RegistryException cause) {
    notConfirmed(cause);
    NodeStream<?, ?> old = stream;
    if (old != null) {
      nodes.failed(Purpose.KEEPALIVE, old.node());
    }
    disconnectStream();
    long now = loop.nanoTime();
    for (Lease lease : leases.values()) {
      if (lease.isRenewalPending) {
        lease.isRenewalPending = false;
        lease.dueNanos = now;
      }
    }
    if (!leases.isEmpty()) {
      reconnectLater(backoff.next());
    }
  }

  private void notConfirmed(RegistryException cause) {
    leases.values().forEach(lease -> lease.listeners.forEach(it -> it.notConfirmed(cause)));
  }

  private static RegistryException unavailable(Node node, String what) {
    return new Unavailable(Reason.UNREACHABLE, node + ": " + what + " (keepalive)", null);
  }

  private void reconnectLater(Duration delay) {
    waitsToReconnect = true;
    loop.schedule(
        delay,
        () -> {
          waitsToReconnect = false;
          renewSoon();
          sendDueRenewals();
        });
  }

  /**
   * Renews a lease soon after a reconnect, even if no renewal is due for hours. The connection may
   * have closed because the registry was restored, and the response then reveals the new history.
   */
  private void renewSoon() {
    long now = loop.nanoTime();
    long soonNanos = (long) (FIRST_RENEWAL_MAX.toNanos() * (0.7 + 0.3 * loop.random()));
    leases.values().stream()
        .min(Comparator.comparingLong(lease -> lease.dueNanos - now))
        .ifPresent(lease -> lease.dueNanos = now + Math.min(lease.dueNanos - now, soonNanos));
  }

  private void disconnectStream() {
    responseTimer.cancel();
    pendingRequests.clear();
    if (stream != null) {
      stream.cancel();
      stream = null;
    }
  }

  /** A pending request. Responses arrive in the same order as the requests. */
  private record PendingRequest(List<Lease> batch, long sentAtNanos, long deadlineNanos) {}
}
