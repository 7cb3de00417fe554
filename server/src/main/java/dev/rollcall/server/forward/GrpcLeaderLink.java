package dev.rollcall.server.forward;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.api.CallThreads;
import dev.rollcall.server.replication.ForwardRequest;
import dev.rollcall.server.replication.ForwardRequest.Operation;
import dev.rollcall.server.replication.ForwardResult;
import dev.rollcall.server.replication.ForwardResult.Reason;
import dev.rollcall.server.replication.LeaderLink;
import io.grpc.ManagedChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the leader's node over gRPC, with one channel for each current or former
 * leader. Renewals and commands have a stream each, so that renewals do not wait behind commands.
 * After a stream has broken, the next request opens a new one, at most every {@value #PAUSE_MILLIS}
 * ms.
 */
public final class GrpcLeaderLink implements LeaderLink, AutoCloseable {
  private static final long PAUSE_MILLIS = 50;

  private final Function<NodeId, Optional<String>> addresses;
  private final ByteString historyId;
  private final Function<String, ManagedChannel> channels;
  private final Executor afterCurrentWork;
  private final Clock clock;
  private final LongAdder sent = new LongAdder();
  // Guarded by this.
  private final Map<Target, Connection> connections = new HashMap<>();
  private boolean closed;

  /**
   * Creates a link without connections.
   *
   * @param addresses returns the peer address of a member
   * @param channels opens a connection to a peer address; this class closes it
   * @param callThreads commands that one of these threads sends in one turn share a message
   */
  public GrpcLeaderLink(
      Function<NodeId, Optional<String>> addresses,
      ByteString historyId,
      Function<String, ManagedChannel> channels,
      CallThreads callThreads,
      Clock clock) {
    this.addresses = addresses;
    this.historyId = historyId;
    this.channels = channels;
    afterCurrentWork = task -> callThreads.current().orElse(Runnable::run).execute(task);
    this.clock = clock;
  }

  /** A node and its address. When the address changes, the node needs a new connection. */
  private record Target(NodeId node, String address) {}

  private record Connection(ManagedChannel channel, Lane commands, Lane renewals) {
    Lane laneOf(Operation operation) {
      return switch (operation) {
        case Operation.Execute execute -> commands;
        case Operation.Renew renew -> renewals;
      };
    }
  }

  /** The latest stream for one kind of request. */
  private static final class Lane {
    final Executor afterCurrentWork;
    @Nullable LeaderStream stream;
    long openedNanos;

    Lane(Executor afterCurrentWork) {
      this.afterCurrentWork = afterCurrentWork;
    }

    void close() {
      if (stream != null) {
        stream.close();
      }
    }
  }

  /** The number of requests sent. */
  public long sent() {
    return sent.sum();
  }

  @Override
  public void send(NodeId leader, ForwardRequest request, Consumer<ForwardResult> answer) {
    LeaderStream stream = stream(leader, request.operation());
    if (stream == null) {
      answer.accept(new ForwardResult.Refused(Reason.NOT_LEADER));
      return;
    }
    sent.increment();
    stream.send(ForwardCodec.toMessage(request), answer);
  }

  @Override
  public void close() {
    List<Connection> all;
    synchronized (this) {
      closed = true;
      all = List.copyOf(connections.values());
      connections.clear();
    }
    for (Connection connection : all) {
      connection.commands().close();
      connection.renewals().close();
      connection.channel().shutdownNow();
    }
  }

  private synchronized @Nullable LeaderStream stream(NodeId leader, Operation operation) {
    if (closed) {
      return null;
    }
    Connection connection = connection(leader);
    if (connection == null) {
      return null;
    }
    Lane lane = connection.laneOf(operation);
    LeaderStream stream = lane.stream;
    if (stream != null && !stream.isBroken()) {
      return stream;
    }
    long now = clock.nanoTime();
    boolean soon =
        stream != null && now - lane.openedNanos < TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
    if (soon) {
      return null;
    }
    lane.openedNanos = now;
    // gRPC's own back-off between connection attempts grows to minutes; an election takes a second.
    connection.channel().resetConnectBackoff();
    LeaderStream opened =
        LeaderStream.open(
            connection.channel(), StreamIdentity.headers(historyId, leader), lane.afterCurrentWork);
    lane.stream = opened;
    return opened;
  }

  private @Nullable Connection connection(NodeId leader) {
    return addresses
        .apply(leader)
        .map(address -> connections.computeIfAbsent(new Target(leader, address), this::connect))
        .orElse(null);
  }

  private Connection connect(Target target) {
    // Renewals arrive here joined already, and must not wait for the end of a turn.
    return new Connection(
        channels.apply(target.address()), new Lane(afterCurrentWork), new Lane(Runnable::run));
  }
}
