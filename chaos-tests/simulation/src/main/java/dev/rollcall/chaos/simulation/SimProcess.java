package dev.rollcall.chaos.simulation;

import static dev.rollcall.chaos.simulation.VirtualTime.MILLISECOND;
import static dev.rollcall.chaos.simulation.VirtualTime.SECOND;

import dev.rollcall.chaos.simulation.Observation.CallAnswered;
import dev.rollcall.chaos.simulation.Observation.CallReceived;
import dev.rollcall.chaos.simulation.Observation.ForwardAnswered;
import dev.rollcall.chaos.simulation.Observation.OverdueCallsEnded;
import dev.rollcall.chaos.simulation.Observation.RequestAnswered;
import dev.rollcall.chaos.simulation.Observation.RequestArrived;
import dev.rollcall.chaos.simulation.Observation.RequestForwarded;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.Outbound;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.raft.driver.RaftNode;
import dev.rollcall.raft.driver.RaftStatus;
import dev.rollcall.raft.driver.SnapshotMessage;
import dev.rollcall.raft.driver.StateMachine;
import dev.rollcall.raft.driver.Transport;
import dev.rollcall.raft.driver.Worker;
import dev.rollcall.raft.log.SegmentedLog;
import dev.rollcall.server.replication.Capacity;
import dev.rollcall.server.replication.ForwardRequest;
import dev.rollcall.server.replication.ForwardResult;
import dev.rollcall.server.replication.Registry;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.watch.WatchHub;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One process of a node, from start to crash: the product's classes on the node's durable data.
 * Each part that has its own thread in production runs one step at a time.
 */
final class SimProcess implements Turns.Owner {
  private static final long REGISTRY_TICK_NANOS = 20 * MILLISECOND;
  private static final long CHECK_NANOS = 2 * SECOND;

  /** The byte limit of the ring per change: low enough to take effect often. */
  private static final int RING_CHANGE_BYTES = 400;

  private final SimNode node;
  private final SimCluster cluster;
  private final VirtualTime time;
  private final RandomGenerator random;
  private final int number;
  private final SegmentedLog ownLog;
  private final RegistryStore store;
  private final ReceivedSnapshots receivedSnapshots;
  private final WatchHub hub;
  private final Registry registry;
  private final SimStreams streams;
  private final RequestHandler handler;
  private final SimServices services;
  private final ProcessObserver observer;

  /**
   * @param log the open log of the node
   * @param store the open store of the node
   */
  SimProcess(
      SimNode node,
      SimCluster cluster,
      RandomGenerator random,
      SegmentedLog log,
      RegistryStore store) {
    this.node = node;
    this.cluster = cluster;
    this.time = cluster.time();
    this.random = random;
    this.number = node.number();
    this.ownLog = log;
    this.store = store;
    receivedSnapshots = new ReceivedSnapshots(node, time, cluster.world());
    observer = new ProcessObserver(number, cluster, log, store);
    int ringChangesMax = cluster.config().ringChangesMax();
    hub = new WatchHub(ringChangesMax, (long) RING_CHANGE_BYTES * ringChangesMax, store);
    registry =
        new Registry(
            store,
            hub,
            this::forward,
            node.clock(),
            cluster.config().replication(),
            Capacity.ENOUGH,
            this::raftNode);
    registry.foundAt(cluster.foundingLevel());
    var authorizer = SimRequestHandler.authorizer(this, node.clock());
    streams = new SimStreams(node, this, cluster, authorizer::permit);
    handler = SimRequestHandler.of(this, node.clock(), authorizer);
    services = new SimServices(handler, node, cluster.historyId());
    observer.started(status(), node.durableConfigurationIndex());
  }

  RegistryStore store() {
    return store;
  }

  int number() {
    return number;
  }

  WatchHub hub() {
    return hub;
  }

  /** Returns the entry point for client requests to this node. */
  RequestHandler handler() {
    return handler;
  }

  /** Returns the gRPC services for the product's client. */
  SimServices services() {
    return services;
  }

  /** Returns the watch streams of this process. */
  SimStreams streams() {
    return streams;
  }

  ReceivedSnapshots receivedSnapshots() {
    return receivedSnapshots;
  }

  Registry registry() {
    return registry;
  }

  RaftStatus status() {
    return registry.node().status();
  }

  /** Returns the observer of this process. */
  ProcessObserver observer() {
    return observer;
  }

  /** Makes the state durable in the next step of the Raft thread. */
  void flush() {
    registry.node().execute(store::flush);
  }

  @Override
  public boolean isAlive() {
    return node.process() == this;
  }

  void start() {
    var parts = registry.node();
    var threads = cluster.config().threads();
    runPart(parts.raftLoop(), threads.raft(), 0);
    runPart(parts.logWriter(), threads.log(), SimConfig.Threads.DISK_STALL_NANOS);
    runPart(parts.applyLoop(), threads.apply(), SimConfig.Threads.APPLY_STALL_NANOS);
    runPart(parts.snapshots(), threads.snapshots(), SimConfig.Threads.DISK_STALL_NANOS);
    tick();
    flushLater();
    checkLater();
  }

  /**
   * @param stallNanos the maximum additional wait of some steps
   */
  private void runPart(Worker part, long maxNanos, long stallNanos) {
    int stallEvery = cluster.config().threads().stallEvery();
    var runPart =
        new Turns(
            time,
            node.clock(),
            part,
            () -> {
              long latency = node.slowness() * random.nextLong(maxNanos / 20, maxNanos);
              boolean stalls = stallNanos > 0 && random.nextInt(stallEvery) == 0;
              return stalls ? latency + random.nextLong(stallNanos) : latency;
            },
            this);
    runPart.wake();
  }

  @Override
  public void failed(RuntimeException failure) {
    observer.failed(status());
    node.failed(failure);
  }

  @Override
  public void stepEnded() {
    observer.stepEnded(status(), registry.node().replayed().isDone());
  }

  @Override
  public long notBeforeNanos(Worker part) {
    return node.notBeforeNanos(part);
  }

  private void report(Observation observation) {
    cluster.world().report(observation);
  }

  private void tick() {
    time.after(
        REGISTRY_TICK_NANOS,
        () -> {
          if (isAlive()) {
            if (!node.isPaused()) {
              long clockNanos = node.clock().nanoTime();
              registry.tick();
              report(new OverdueCallsEnded(number, clockNanos));
            }
            tick();
          }
        });
  }

  private void flushLater() {
    time.after(
        random.nextLong(500, cluster.config().flushMillisMax() + 1) * MILLISECOND,
        () -> {
          if (isAlive()) {
            flush();
            flushLater();
          }
        });
  }

  private void checkLater() {
    time.after(
        CHECK_NANOS,
        () -> {
          if (isAlive()) {
            node.compareLogWithDisk();
            receivedSnapshots.reportUseless(store.status().lastApplied());
            checkLater();
          }
        });
  }

  private RaftNode<Outcome> raftNode(StateMachine<Outcome> machine, Clock stamps) {
    return new RaftNode<>(
        cluster.config().node(node.id()),
        ownLog,
        new ObservedStateMachine(machine, store, receivedSnapshots, node, cluster.world()),
        new Transport() {
          @Override
          public void send(List<Outbound> messages) {
            SimProcess.this.send(messages);
          }

          @Override
          public void send(NodeId to, SnapshotMessage message) {
            SimProcess.this.send(to, message);
          }
        },
        stamps,
        new SplittableRandom(random.nextLong()),
        observer::trace);
  }

  private void send(List<Outbound> messages) {
    long wallMillis = node.clock().wallMillis();
    for (Outbound outbound : messages) {
      int to = cluster.node(outbound.to()).number();
      observer.sent(to, outbound.message());
      cluster
          .network()
          .send(
              number,
              to,
              outbound.message(),
              () -> {
                var receiver = cluster.nodes().get(to).process();
                if (receiver != null) {
                  receiver.registry.memberClockReported(node.id(), wallMillis);
                  receiver.registry.node().receive(node.id(), outbound.message());
                }
              });
    }
  }

  private void send(NodeId to, SnapshotMessage message) {
    observer.sent(message);
    int receiverNumber = cluster.node(to).number();
    cluster
        .network()
        .send(
            number,
            receiverNumber,
            message,
            () -> {
              var receiver = cluster.nodes().get(receiverNumber).process();
              if (receiver != null) {
                receiver.registry.node().receive(node.id(), message);
              }
            });
  }

  private void forward(NodeId leader, ForwardRequest request, Consumer<ForwardResult> response) {
    int to = cluster.node(leader).number();
    long id = cluster.world().nextRequest();
    report(new RequestForwarded(number, id));
    Consumer<ForwardResult> answered =
        result -> {
          if (result instanceof ForwardResult.Renewed) {
            report(new ForwardAnswered(number, id));
          }
          response.accept(result);
        };
    cluster
        .network()
        .sendOnce(
            number,
            to,
            () -> {
              var receiver = cluster.nodes().get(to).process();
              if (receiver != null) {
                receiver.forwarded(id, request, number, this, answered);
              }
            });
  }

  private void forwarded(
      long id,
      ForwardRequest request,
      int from,
      SimProcess sender,
      Consumer<ForwardResult> response) {
    report(new RequestArrived(number, id));
    long deadlineNanos = node.clock().nanoTime() + request.waitMillis() * MILLISECOND;
    report(new CallReceived(number, id, deadlineNanos));
    registry.onForwarded(
        request,
        result -> {
          report(new CallAnswered(number, id));
          if (result instanceof ForwardResult.Renewed) {
            report(new RequestAnswered(number, id));
          }
          respond(from, sender, response, result);
        });
  }

  private void respond(
      int to, SimProcess sender, Consumer<ForwardResult> response, ForwardResult result) {
    if (isAlive()) {
      cluster
          .network()
          .sendOnce(
              number,
              to,
              () -> {
                if (sender.isAlive()) {
                  response.accept(result);
                }
              });
    }
  }
}
