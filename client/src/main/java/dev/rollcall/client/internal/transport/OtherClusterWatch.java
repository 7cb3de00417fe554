package dev.rollcall.client.internal.transport;

import com.google.protobuf.ByteString;
import dev.rollcall.client.internal.transport.EventLoop.Timer;
import dev.rollcall.v1.ClusterGrpc;
import dev.rollcall.v1.MembersRequest;
import dev.rollcall.v1.MembersResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Monitors nodes that report a different cluster id than the client's. A single such node may just
 * be a wrong address: the client stays with its cluster, and uses the node again once it reports
 * the client's cluster id. But when all endpoints have reported the same other cluster for a
 * minute, the registry was rebuilt, and the client accepts the new cluster. Used only on the event
 * loop.
 */
final class OtherClusterWatch {
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration ACCEPT_AFTER = Duration.ofMinutes(1);

  private final EventLoop loop;
  private final Nodes nodes;
  private Timer timer = Timer.NONE;
  private boolean isRunning;

  /** Creates the object. It monitors no node yet. */
  OtherClusterWatch(EventLoop loop, Nodes nodes) {
    this.loop = loop;
    this.nodes = nodes;
  }

  /** Requests the cluster id of all nodes periodically, until none reports another cluster. */
  void start() {
    if (!isRunning) {
      isRunning = true;
      probeLater();
    }
  }

  void close() {
    isRunning = true; // prevents a later start
    timer.cancel();
  }

  private void probeLater() {
    long nanos = (long) (PERIOD.toNanos() * (0.8 + 0.2 * loop.random()));
    timer = loop.schedule(Duration.ofNanos(nanos), this::probe);
  }

  private void probe() {
    List<Node> all = nodes.all();
    if (all.stream().noneMatch(Node::isOfAnotherCluster)) {
      isRunning = false;
      return;
    }
    Optional<ByteString> reported = reportedByAll(all);
    if (reported.isPresent()) {
      isRunning = false;
      nodes.accept(reported.get());
      return;
    }
    all.forEach(this::probe);
    probeLater();
  }

  private void probe(Node node) {
    if (node.isOfAnotherCluster()) {
      // An address may belong to several nodes, for example behind a load balancer: reconnect to
      // reach another one.
      nodes.disconnect(Purpose.CALLS, node);
    }
    var attempt =
        new UnaryAttempt<MembersRequest, MembersResponse>(
            loop,
            node,
            new UnaryAttempt.Handler<>() {
              @Override
              public void answered(Node from, MembersResponse answer) {
                var unused = nodes.check(from, answer.getHeader());
              }

              @Override
              public void failed(Node from, CallFailure failure) {
                if (failure.isConnection()) {
                  nodes.disconnect(Purpose.CALLS, from);
                }
              }
            });
    var request =
        UnaryCall.read(
            ClusterGrpc.getMembersMethod(),
            MembersRequest.getDefaultInstance(),
            MembersResponse::getHeader,
            TIMEOUT);
    attempt.start(nodes.channel(Purpose.CALLS, node), request, ByteString.EMPTY, TIMEOUT);
  }

  /**
   * Returns the other cluster if all endpoints have reported it for {@link #ACCEPT_AFTER}, and
   * still do.
   */
  private Optional<ByteString> reportedByAll(List<Node> all) {
    long now = loop.nanoTime();
    ByteString reported = ByteString.EMPTY;
    for (Node node : all) {
      if (!node.isEndpoint()) {
        continue;
      }
      boolean hasLongReported =
          node.isOfAnotherCluster()
              && now - node.otherClusterSinceNanos >= ACCEPT_AFTER.toNanos()
              && now - node.lastMessageSince(node.otherClusterSinceNanos) <= 2 * PERIOD.toNanos();
      if (!hasLongReported || !(reported.isEmpty() || reported.equals(node.otherCluster))) {
        return Optional.empty();
      }
      reported = node.otherCluster;
    }
    return reported.isEmpty() ? Optional.empty() : Optional.of(reported);
  }
}
