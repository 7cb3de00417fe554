package dev.rollcall.client.internal.watch;

import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.WrongCluster;
import dev.rollcall.client.changes.ChangeQuery;
import dev.rollcall.client.internal.transport.Backoff;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.transport.EventLoop.Timer;
import dev.rollcall.client.internal.transport.IncompatibleLibraries;
import dev.rollcall.client.internal.transport.Node;
import dev.rollcall.client.internal.transport.NodeProbe;
import dev.rollcall.client.internal.transport.NodeStream;
import dev.rollcall.client.internal.transport.Nodes;
import dev.rollcall.client.internal.transport.Purpose;
import dev.rollcall.client.internal.transport.WireCodec;
import dev.rollcall.v1.AckRevision;
import dev.rollcall.v1.CancelWatch;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.WatchRequest;
import dev.rollcall.v1.WatchResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A set of watches that share one stream to one node. A client has one set for its caches and
 * locks, and one for each change feed. All watches move to another node, and continue from their
 * current revisions, when the stream fails, when the node stops responding, or when it has no
 * contact with its leader for a few seconds.
 */
public final class Watches {
  private static final Duration RECONNECT_MIN = Duration.ofMillis(50);
  private static final Duration RECONNECT_MAX = Duration.ofSeconds(2);
  private static final Duration RESTART_MAX = Duration.ofSeconds(30);

  /** After a stream has worked for this time, the reconnect delay starts again from its minimum. */
  private static final Duration STABLE = Duration.ofSeconds(10);

  /** The timeout for the next part of a response. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The time for which the client stays with a node that has no contact with a leader. It is longer
   * than an election, during which no node has a leader.
   */
  private static final Duration STALE_MIN = Duration.ofSeconds(4);

  private static final Duration STALE_MAX = Duration.ofSeconds(30);

  private static final Duration ACK_DELAY = Duration.ofMillis(250);

  private final EventLoop loop;
  private final Nodes nodes;
  private final int inFlightMax;
  private final Backoff reconnects;
  private final Backoff staleMoves;
  private final NodeProbe nodeProbe;
  private final Set<Watch> watches = new LinkedHashSet<>();
  private final Map<Long, Watch> byId = new HashMap<>();
  private @Nullable NodeStream<WatchRequest, WatchResponse> stream;
  private long lastWatchId;
  private long connectedAtNanos;
  private long staleAtNanos;
  private long acknowledged;
  private long applied;
  private long appliedAtNanos;

  /**
   * The number of handled messages for which no new message was requested yet, because a listener
   * is behind.
   */
  private int unrequested;

  private boolean waitsToReconnect;
  private Timer overdueTimer = Timer.NONE;
  private @Nullable Timer staleTimer;
  private @Nullable Timer ackTimer;

  /** Creates the object without watches. */
  public Watches(EventLoop loop, Nodes nodes) {
    this(loop, nodes, NodeStream.IN_FLIGHT_MAX);
  }

  /**
   * Creates the object without watches.
   *
   * @param inFlightMax highest number of messages in flight
   */
  public Watches(EventLoop loop, Nodes nodes, int inFlightMax) {
    this.loop = loop;
    this.nodes = nodes;
    this.inFlightMax = inFlightMax;
    this.reconnects = Backoff.withImmediateFirst(loop, RECONNECT_MIN, RECONNECT_MAX);
    this.nodeProbe = new NodeProbe(loop, nodes, this::leaveUnresponsiveNode);
    this.staleMoves = Backoff.waiting(loop, STALE_MIN, STALE_MAX);
  }

  /**
   * Starts to watch the instances of a service that match a filter; an empty filter matches all.
   *
   * @return an action that ends the watch; to be called on the event loop
   */
  public Runnable watch(String namespace, String service, String filter, WatchListener listener) {
    return add(
        () -> {
          var parts = new ServiceParts(namespace, service, filter, listener);
          return new StateWatch(parts, listener, nodes.lastWrite(), restarts());
        },
        listener::refused);
  }

  /**
   * Starts to watch one key, or all keys with a prefix.
   *
   * @return an action that ends the watch; to be called on the event loop
   */
  public Runnable watchKeys(String namespace, String key, boolean isPrefix, KeyListener listener) {
    return add(
        () -> {
          var parts = new KeyParts(namespace, key, isPrefix, listener);
          return new StateWatch(parts, listener, nodes.lastWrite(), restarts());
        },
        listener::refused);
  }

  /**
   * Starts to watch changes.
   *
   * @return an action that ends the watch; to be called on the event loop
   */
  public Runnable watchChanges(String namespace, ChangeQuery query, ChangesListener listener) {
    return add(
        () -> {
          CreateWatch template =
              ChangeCodec.encode(query, namespace)
                  .setHistoryId(WireCodec.bytes(query.historyId()))
                  .build();
          return new ChangesWatch(template, listener, restarts());
        },
        listener::refused);
  }

  private Backoff restarts() {
    return Backoff.withImmediateFirst(loop, RECONNECT_MIN, RESTART_MAX);
  }

  /** Adds a watch. If its request cannot be created, the watch ends immediately. */
  private Runnable add(Supplier<Watch> newWatch, Consumer<RegistryException> refused) {
    Watch watch = null;
    try {
      watch = newWatch.get();
      return add(watch);
    } catch (LinkageError e) {
      watches.remove(watch);
      refused.accept(IncompatibleLibraries.failureFor(e));
      return () -> {};
    }
  }

  private Runnable add(Watch watch) {
    watches.add(watch);
    if (stream != null) {
      create(watch);
    } else if (!waitsToReconnect) {
      connect();
    }
    return () -> end(watch);
  }

  private void end(Watch watch) {
    if (!watches.remove(watch)) {
      return;
    }
    if (watches.isEmpty()) {
      disconnectStream("no longer watched");
    } else if (byId.remove(watch.watchId(), watch)) {
      sendCancel(watch.watchId());
    }
  }

  private void reconnect() {
    try {
      connect();
    } catch (LinkageError e) {
      String cause = String.valueOf(IncompatibleLibraries.failureFor(e).getMessage());
      watches.forEach(watch -> watch.disconnected(cause));
      reconnectLater(RECONNECT_MAX);
    }
  }

  private void connect() {
    waitsToReconnect = false;
    if (watches.isEmpty() || stream != null) {
      return;
    }
    Optional<Node> node = nodes.choose(Purpose.WATCH);
    if (node.isEmpty() && nodes.afterLookup(this::reconnect)) {
      waitsToReconnect = true;
      return;
    }
    if (node.isEmpty()) {
      String cause = String.valueOf(nodes.noNodeFailure().getMessage());
      watches.forEach(watch -> watch.disconnected(cause));
      reconnectLater(RECONNECT_MAX);
      return;
    }
    connectedAtNanos = loop.nanoTime();
    acknowledged = 0;
    applied = 0;
    unrequested = 0;
    stream =
        NodeStream.openManual(
            nodes,
            Purpose.WATCH,
            node.get(),
            DiscoveryGrpc.getWatchMethod(),
            new NodeStream.Listener<>() {
              @Override
              public void message(WatchResponse message) {
                received(message);
              }

              @Override
              public void closed(RegistryException cause) {
                leaveNode(String.valueOf(cause.getMessage()));
              }
            });
    stream.request(inFlightMax);
    nodeProbe.follow(node.get());
    Set.copyOf(watches).forEach(this::create);
  }

  private void create(Watch watch) {
    long id = ++lastWatchId;
    byId.put(id, watch);
    send(WatchRequest.newBuilder().setCreate(watch.create(id, loop.nanoTime())).build());
    scheduleOverdueCheck();
  }

  private void received(WatchResponse response) {
    NodeStream<?, ?> from = stream;
    for (long id : response.getWatchIdsList()) {
      if (stream == from) {
        received(byId.get(id), response);
      }
    }
    if (stream == from) {
      unrequested++;
      requestMore();
    }
  }

  /** Called on the event loop when a listener on another thread has handled a change. */
  public void changeHandled() {
    watches.forEach(watch -> acknowledgeLater(watch.appliedRevision()));
    requestMore();
  }

  /** Requests further messages, unless a listener is behind. */
  private void requestMore() {
    if (stream != null && unrequested > 0 && watches.stream().noneMatch(Watch::isFull)) {
      stream.request(unrequested);
      unrequested = 0;
    }
  }

  private void received(@Nullable Watch watch, WatchResponse response) {
    if (watch == null || (response.hasCreated() && isOfAnotherCluster(response))) {
      return;
    }
    switch (watch.receive(response, loop.nanoTime())) {
      case CONTINUE -> acknowledgeLater(watch.appliedRevision());
      case CANCEL -> {
        sendCancel(watch.watchId());
        scheduleOverdueCheck();
      }
      case CREATE -> {
        byId.remove(watch.watchId());
        createLater(watch);
      }
      case REAUTHENTICATE -> {
        if (watches.stream().anyMatch(Watch::isFollowing)) {
          byId.remove(watch.watchId());
          createLater(watch);
        } else {
          leaveNode(watch.problem());
        }
      }
      case LEAVE_NODE -> leaveNode(watch.problem());
      case END -> {
        byId.remove(watch.watchId());
        end(watch);
      }
    }
    if (response.hasFreshness() || response.hasCreated()) {
      scheduleStaleCheck();
    }
  }

  private boolean isOfAnotherCluster(WatchResponse response) {
    NodeStream<?, ?> from = stream;
    if (from == null) {
      return false;
    }
    Optional<WrongCluster> wrong = nodes.check(from.node(), response.getCreated().getHeader());
    if (wrong.isPresent()) {
      leaveNode(String.valueOf(wrong.get().getMessage()));
    } else {
      nodes.succeeded(from.node());
    }
    return wrong.isPresent();
  }

  private void createLater(Watch watch) {
    NodeStream<?, ?> current = stream;
    loop.schedule(
        watch.restartDelay(),
        () -> {
          // A new stream has already created all watches.
          if (stream == current && watches.contains(watch)) {
            create(watch);
          }
        });
  }

  /**
   * Schedules a check that switches to another node if this one stops in the middle of a response.
   */
  private void scheduleOverdueCheck() {
    overdueTimer.cancel();
    overdueTimer =
        loop.schedule(
            RESPONSE_TIMEOUT,
            () -> {
              long now = loop.nanoTime();
              boolean isAnyIncomplete = false;
              for (Watch watch : watches) {
                if (watch.isOverdue(now, RESPONSE_TIMEOUT.toNanos() / 2)) {
                  leaveUnresponsiveNode();
                  return;
                }
                isAnyIncomplete |= !watch.isFollowing();
              }
              if (isAnyIncomplete) {
                scheduleOverdueCheck();
              }
            });
  }

  private void leaveUnresponsiveNode() {
    NodeStream<?, ?> unresponsive = stream;
    if (unresponsive != null) {
      nodes.unresponsive(Purpose.WATCH, unresponsive.node());
      leaveNode(unresponsive.node() + " stopped responding");
    }
  }

  /**
   * Schedules a switch to another node while this one has no contact with its leader: the other
   * node may have contact.
   */
  private void scheduleStaleCheck() {
    boolean isStale = watches.stream().anyMatch(Watch::isNodeStale);
    if (isStale == (staleTimer != null)) {
      return;
    }
    staleTimer = canceled(staleTimer);
    if (!isStale) {
      return;
    }
    long now = loop.nanoTime();
    if (now - staleAtNanos > 2 * STALE_MAX.toNanos()) {
      staleMoves.reset();
    }
    staleAtNanos = now;
    staleTimer =
        loop.schedule(
            staleMoves.next(),
            () -> {
              staleTimer = null;
              if (nodes.usableCount() > 1) {
                leaveNode("the node has no contact with its leader");
              } else {
                scheduleStaleCheck();
              }
            });
  }

  private void acknowledgeLater(long revision) {
    if (revision > applied) {
      applied = revision;
      appliedAtNanos = loop.nanoTime();
    }
    if (applied > acknowledged && ackTimer == null) {
      ackTimer = loop.schedule(ACK_DELAY, this::acknowledge);
    }
  }

  private void acknowledge() {
    ackTimer = null;
    acknowledged = applied;
    AckRevision ack =
        AckRevision.newBuilder()
            .setRevision(applied)
            .setAppliedMicrosAgo((loop.nanoTime() - appliedAtNanos) / 1_000)
            .build();
    send(WatchRequest.newBuilder().setAck(ack).build());
  }

  private void leaveNode(String cause) {
    NodeStream<?, ?> current = stream;
    if (current != null) {
      nodes.failed(Purpose.WATCH, current.node());
    }
    if (loop.nanoTime() - connectedAtNanos > STABLE.toNanos()) {
      reconnects.reset();
    }
    disconnectStream(cause);
    if (!watches.isEmpty()) {
      reconnectLater(reconnects.next());
    }
  }

  private void reconnectLater(Duration delay) {
    waitsToReconnect = true;
    loop.schedule(delay, this::reconnect);
  }

  private void disconnectStream(String cause) {
    nodeProbe.stop();
    overdueTimer.cancel();
    staleTimer = canceled(staleTimer);
    ackTimer = canceled(ackTimer);
    byId.clear();
    if (stream != null) {
      stream.cancel();
      stream = null;
    }
    watches.forEach(watch -> watch.disconnected(cause));
  }

  private static @Nullable Timer canceled(@Nullable Timer timer) {
    if (timer != null) {
      timer.cancel();
    }
    return null;
  }

  private void sendCancel(long watchId) {
    send(WatchRequest.newBuilder().setCancel(CancelWatch.newBuilder().setWatchId(watchId)).build());
  }

  private void send(WatchRequest request) {
    if (stream != null) {
      stream.send(request);
    }
  }

  /** Closes all watches. */
  public void close() {
    watches.clear();
    disconnectStream("the client was closed");
  }
}
