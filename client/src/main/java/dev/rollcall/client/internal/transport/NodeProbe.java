package dev.rollcall.client.internal.transport;

import com.google.protobuf.ByteString;
import dev.rollcall.client.internal.transport.EventLoop.Timer;
import dev.rollcall.v1.ClusterGrpc;
import dev.rollcall.v1.MembersRequest;
import dev.rollcall.v1.MembersResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a node still responds while the client only receives changes from it. A machine
 * that lost its power or network, or a paused process, does not close the connection, and gRPC's
 * pings are at least 10 s apart.
 *
 * <p>Sends a request only when no message of any kind has arrived for about 1.5 s. The node can
 * respond without contacting other nodes. With 40,000 idle clients, each of three nodes gets about
 * 10,000 requests a second, at random times, and needs less than half a processor for them. Busy
 * clients send fewer requests.
 */
public final class NodeProbe {
  private static final Duration QUIET_MAX = Duration.ofMillis(1_500);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /**
   * The number of nodes that must stop responding within {@link #SERIES} before the client assumes
   * that all are overloaded.
   */
  private static final int FAILURES_OF_OVERLOAD = 2;

  private static final int DOUBLINGS_MAX = 3;
  private static final Duration SERIES = Duration.ofMinutes(1);

  private final EventLoop loop;
  private final Nodes nodes;
  private final Runnable onFailure;
  private Timer timer = Timer.NONE;
  private @Nullable UnaryAttempt<?, ?> attempt;
  private long sinceNanos;
  private int failures;
  private long lastFailureNanos;

  /**
   * Creates the probe. It checks no node yet.
   *
   * @param onFailure called once on the event loop when the node stops responding
   */
  public NodeProbe(EventLoop loop, Nodes nodes, Runnable onFailure) {
    this.loop = loop;
    this.nodes = nodes;
    this.onFailure = onFailure;
  }

  /** Starts to check this node instead of the previous one. Called only on the event loop. */
  public void follow(Node node) {
    stop();
    awaitSilence(node);
  }

  /** Stops the checks. Called only on the event loop. */
  public void stop() {
    timer.cancel();
    if (attempt != null) {
      attempt.cancel();
      attempt = null;
    }
  }

  private void awaitSilence(Node node) {
    sinceNanos = loop.nanoTime();
    await(node, (long) (QUIET_MAX.toNanos() * (0.8 + 0.2 * loop.random())));
  }

  private void await(Node node, long quietNanos) {
    long quietForNanos = loop.nanoTime() - node.lastMessageSince(sinceNanos);
    if (quietForNanos >= quietNanos) {
      probe(node);
    } else {
      timer =
          loop.schedule(
              Duration.ofNanos(quietNanos - quietForNanos), () -> await(node, quietNanos));
    }
  }

  private void probe(Node node) {
    long sentAtNanos = loop.nanoTime();
    Duration timeout = timeout(sentAtNanos);
    var newAttempt =
        new UnaryAttempt<MembersRequest, MembersResponse>(
            loop,
            node,
            new UnaryAttempt.Handler<>() {
              @Override
              public void answered(Node from, MembersResponse answer) {
                awaitSilence(node);
              }

              @Override
              public void failed(Node from, CallFailure failure) {
                long now = loop.nanoTime();
                boolean hasSentMessage = node.lastMessageSince(sentAtNanos) != sentAtNanos;
                // If the timer fired much too late, this process was paused, not the node.
                boolean wasPaused = now - sentAtNanos > 2 * timeout.toNanos();
                if (!failure.isConnection() || hasSentMessage || wasPaused) {
                  awaitSilence(node);
                } else {
                  failures++;
                  lastFailureNanos = now;
                  onFailure.run();
                }
              }
            });
    attempt = newAttempt;
    var request =
        UnaryCall.read(
            ClusterGrpc.getMembersMethod(),
            MembersRequest.getDefaultInstance(),
            MembersResponse::getHeader,
            timeout);
    newAttempt.start(nodes.channel(Purpose.WATCH, node), request, ByteString.EMPTY, timeout);
  }

  /**
   * Returns the timeout. It is longer after several nodes have stopped responding: then all are
   * probably overloaded, and clients that switch nodes and fetch snapshots would increase the load.
   */
  private Duration timeout(long nowNanos) {
    if (nowNanos - lastFailureNanos > SERIES.toNanos()) {
      failures = 0;
    }
    int doublings = Math.max(0, Math.min(failures - FAILURES_OF_OVERLOAD + 1, DOUBLINGS_MAX));
    return TIMEOUT.multipliedBy(1L << doublings);
  }
}
