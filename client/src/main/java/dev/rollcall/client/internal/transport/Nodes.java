package dev.rollcall.client.internal.transport;

import com.google.protobuf.ByteString;
import dev.rollcall.client.ChannelFactory;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.WrongCluster;
import dev.rollcall.client.internal.transport.Node.Source;
import dev.rollcall.client.internal.transport.NodeDirectory.ListedNode;
import dev.rollcall.v1.ResponseHeader;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The known nodes, from which the client chooses one for each purpose. The first choice is a random
 * node of the lowest tier, which is used until it fails. After a failure the client prefers nodes
 * that have not failed, by tier and at random within a tier. When all nodes have failed, it uses
 * the one whose failure is the oldest, and queries the directory again.
 *
 * <p>A failed connection is closed, and the next attempt opens a new one, because gRPC's reconnect
 * delay grows far longer than an election takes. The callers' backoff limits the number of
 * attempts.
 */
public final class Nodes {
  private static final System.Logger LOG = System.getLogger("dev.rollcall.client");
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final EventLoop loop;
  private final ChannelFactory factory;
  private final ClusterPin pin = new ClusterPin();
  private final LastWrite lastWrite = new LastWrite();
  private final CurrentHistory history = new CurrentHistory();
  private final Map<String, Node> byAddress = new LinkedHashMap<>();
  private final Map<String, Node> unknownNodes = new LinkedHashMap<>();
  private final Map<Purpose, Node> current = new EnumMap<>(Purpose.class);
  private final List<ManagedChannel> retired = new ArrayList<>();
  private @Nullable WrongCluster wrongCluster;
  private final AddressLookup lookup;
  private final OtherClusterWatch otherCluster;
  private boolean isClosed;

  /** Creates the configured nodes. Connects to none yet. */
  public Nodes(EventLoop loop, ChannelFactory factory, Collection<String> addresses) {
    this(loop, factory, addresses, NodeDirectory.NONE);
  }

  /** Creates the configured nodes, with a directory for further nodes. Connects to none yet. */
  public Nodes(
      EventLoop loop,
      ChannelFactory factory,
      Collection<String> addresses,
      NodeDirectory directory) {
    this.loop = loop;
    this.factory = factory;
    this.lookup = new AddressLookup(loop, directory, this::setListed);
    this.otherCluster = new OtherClusterWatch(loop, this);
    for (String address : addresses) {
      byAddress.computeIfAbsent(address, Node::new).sources.add(Source.CONFIGURATION);
    }
  }

  /**
   * Returns the node to use; empty when no node was found yet ({@link #afterLookup}), or all nodes
   * belong to another cluster.
   */
  public Optional<Node> choose(Purpose purpose) {
    Node sticky = current.get(purpose);
    if (sticky != null && byAddress.get(sticky.address()) == sticky) {
      return Optional.of(sticky);
    }
    Node best = null;
    int candidates = 0;
    for (Node node : byAddress.values()) {
      if (node.isOfAnotherCluster()) {
        continue;
      }
      int order = best == null ? -1 : compare(node, best);
      candidates = order < 0 ? 1 : order == 0 ? candidates + 1 : candidates;
      // Reservoir sampling: the n-th of equal nodes replaces the choice with probability 1/n, so
      // that all are equally likely.
      if (order < 0 || (order == 0 && loop.random() * candidates < 1)) {
        best = node;
      }
    }
    if (best == null || best.hasFailed) {
      lookup.start();
    }
    if (best != null) {
      current.put(purpose, best);
    }
    return Optional.ofNullable(best);
  }

  private static int compare(Node a, Node b) {
    if (a.hasFailed != b.hasFailed) {
      return a.hasFailed ? 1 : -1;
    }
    return a.hasFailed
        ? Long.compare(a.failedAtNanos - b.failedAtNanos, 0)
        : Integer.compare(a.tier, b.tier);
  }

  /** Records a successful response of a node. */
  public void succeeded(Node node) {
    node.hasFailed = false;
  }

  /**
   * Records a failure of a node. The next {@link #choose} for this purpose returns another node, if
   * there is one.
   */
  public void failed(Purpose purpose, Node node) {
    node.hasFailed = true;
    node.failedAtNanos = loop.nanoTime();
    current.remove(purpose, node);
  }

  /**
   * Records that a node does not respond: it is no longer used for any purpose, and its connection
   * is closed.
   */
  public void unresponsive(Purpose purpose, Node node) {
    disconnect(purpose, node);
    failed(purpose, node);
    current.values().removeIf(node::equals);
  }

  /** Closes a connection that may be broken; the next attempt opens a new one. */
  public void disconnect(Purpose purpose, Node node) {
    ManagedChannel channel =
        purpose.needsOwnConnection() ? node.keepaliveChannel : node.sharedChannel;
    if (channel == null) {
      return;
    }
    if (purpose.needsOwnConnection()) {
      node.keepaliveChannel = null;
    } else {
      node.sharedChannel = null;
    }
    // Not shutdownNow: calls for the other purpose may still run on it.
    channel.shutdown();
    retired.removeIf(ManagedChannel::isTerminated);
    if (!channel.isTerminated()) {
      retired.add(channel);
    }
  }

  private void disconnect(Node node) {
    disconnect(Purpose.CALLS, node);
    disconnect(Purpose.KEEPALIVE, node);
  }

  /**
   * Checks the cluster id in a node's response. A node of another cluster is not used until it
   * reports the client's cluster, or the client accepts the other one.
   */
  public Optional<WrongCluster> check(Node node, ResponseHeader header) {
    Optional<WrongCluster> wrong = pin.check(header, node.address());
    if (wrong.isEmpty()) {
      node.otherCluster = ByteString.EMPTY;
      return wrong;
    }
    if (!node.otherCluster.equals(header.getClusterId())) {
      node.otherCluster = header.getClusterId();
      node.otherClusterSinceNanos = loop.nanoTime();
      LOG.log(Level.WARNING, "a node is not used: {0}", wrong.get().getMessage());
    }
    wrongCluster = wrong.get();
    current.values().removeIf(node::equals);
    otherCluster.start();
    return wrong;
  }

  /** All nodes, including those of another cluster. */
  List<Node> all() {
    return List.copyOf(byAddress.values());
  }

  /** Switches to another cluster, in which all previous ids are invalid. */
  void accept(ByteString cluster) {
    LOG.log(
        Level.WARNING,
        "all endpoints now belong to cluster {0}: switching to it",
        WireCodec.hex(cluster));
    pin.accept(cluster);
    wrongCluster = null;
    byAddress.values().forEach(node -> node.otherCluster = ByteString.EMPTY);
    lastWrite.reset();
    history.ended();
  }

  /** Returns the reason why there is no usable node. */
  public RegistryException noNodeFailure() {
    WrongCluster wrong = wrongCluster;
    RegistryException notFound = lookup.failure();
    if (wrong != null || notFound == null) {
      return wrong != null ? wrong : new WrongCluster("no endpoint belongs to this cluster");
    }
    return notFound;
  }

  /**
   * Runs the task after the current lookup of nodes, even if that fails. Returns false, and does
   * not run the task, when no lookup is running.
   */
  public boolean afterLookup(Runnable task) {
    return lookup.afterLookup(task);
  }

  /** The event loop on which all methods are called. */
  EventLoop loop() {
    return loop;
  }

  /** The cluster that this client accepts. */
  public ClusterPin pin() {
    return pin;
  }

  /** The latest write of this client, through any node. */
  public LastWrite lastWrite() {
    return lastWrite;
  }

  /** The history to which this client's ids belong. */
  public CurrentHistory history() {
    return history;
  }

  /** The number of usable nodes. */
  public int usableCount() {
    return (int) byAddress.values().stream().filter(node -> !node.isOfAnotherCluster()).count();
  }

  /** The connection to a node for a purpose. */
  public Channel channel(Purpose purpose, Node node) {
    ManagedChannel channel =
        purpose.needsOwnConnection() ? node.keepaliveChannel : node.sharedChannel;
    if (channel == null) {
      if (isClosed) {
        throw new IllegalStateException("the client is closed");
      }
      try {
        channel = factory.channel(node.address());
      } catch (RuntimeException e) {
        return new FailingChannel(e);
      }
      if (purpose.needsOwnConnection()) {
        node.keepaliveChannel = channel;
      } else {
        node.sharedChannel = channel;
      }
    }
    return channel;
  }

  /** Returns the node at an address, even if the client does not know it yet. */
  public Node at(String address) {
    Node node = byAddress.get(address);
    return node != null ? node : unknownNodes.computeIfAbsent(address, Node::new);
  }

  /**
   * Updates the members that the cluster reports. Configured nodes are never removed: the client
   * may be unable to reach the addresses that the cluster advertises.
   */
  public void setMembers(Collection<String> addresses) {
    update(Source.CLUSTER, addresses);
  }

  private void setListed(Collection<ListedNode> nodes) {
    update(Source.DIRECTORY, nodes.stream().map(ListedNode::address).toList());
    byAddress.values().forEach(node -> node.tier = Node.TIER_UNKNOWN);
    for (ListedNode listed : nodes) {
      Node node = byAddress.get(listed.address());
      if (node != null) {
        node.tier = Math.min(node.tier, listed.tier());
      }
    }
  }

  private void update(Source source, Collection<String> addresses) {
    byAddress.values().forEach(node -> node.sources.remove(source));
    for (String address : addresses) {
      byAddress.computeIfAbsent(address, Node::new).sources.add(source);
    }
    List<Node> removed = byAddress.values().stream().filter(it -> it.sources.isEmpty()).toList();
    for (Node node : removed) {
      byAddress.remove(node.address());
      disconnect(node); // running streams continue until the node stops
    }
  }

  /**
   * Closes all connections immediately.
   *
   * @return the connections that have not terminated yet
   */
  public List<ManagedChannel> close() {
    isClosed = true;
    lookup.close();
    otherCluster.close();
    byAddress.values().forEach(this::disconnect);
    unknownNodes.values().forEach(this::disconnect);
    retired.forEach(ManagedChannel::shutdownNow);
    List<ManagedChannel> closing = List.copyOf(retired);
    retired.clear();
    return closing;
  }

  /**
   * Waits up to 2 s until the connections have terminated. Must not be called on the event loop.
   */
  public static void awaitTermination(List<ManagedChannel> connections) {
    long deadlineNanos = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
    try {
      for (ManagedChannel connection : connections) {
        connection.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
