package dev.rollcall.server;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.bootstrap.ClusterIdentity;
import dev.rollcall.raft.bootstrap.InitialisedNode;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.RaftConfig;
import dev.rollcall.raft.core.Role;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.raft.driver.RaftDriver;
import dev.rollcall.raft.driver.RaftNode;
import dev.rollcall.raft.driver.RaftNodeConfig;
import dev.rollcall.raft.driver.RaftStatus;
import dev.rollcall.raft.driver.StateMachine;
import dev.rollcall.raft.log.LogIdentity;
import dev.rollcall.raft.transport.GrpcIntroductionClient;
import dev.rollcall.raft.transport.GrpcTransport;
import dev.rollcall.raft.transport.MemberReport;
import dev.rollcall.server.api.Headers;
import dev.rollcall.server.cluster.MembershipSynchronizer;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.server.forward.GrpcLeaderLink;
import dev.rollcall.server.health.Delay;
import dev.rollcall.server.health.HealthMonitor;
import dev.rollcall.server.health.RoundTrips;
import dev.rollcall.server.health.SlowRequestLog;
import dev.rollcall.server.metrics.NodeMetrics;
import dev.rollcall.server.replication.CatchUp;
import dev.rollcall.server.replication.Registry;
import dev.rollcall.server.replication.ReplicationLimits;
import dev.rollcall.server.replication.Shortage;
import dev.rollcall.server.space.DiskSpace;
import dev.rollcall.server.space.HeapSpace;
import dev.rollcall.server.space.StateSize;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.watch.WatchHub;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * The replicated registry of a running node: its log, store and Raft node, and the connections to
 * its peers.
 */
final class Node implements AutoCloseable {
  /**
   * The maximum number of changes that are kept for slow watches: some 30 MiB of typical instances.
   * Without watches, no changes are kept. With a higher limit, fewer slow watches would need a new
   * snapshot.
   */
  private static final int RING_CHANGES_MAX = 16_384;

  /**
   * The changes may use this fraction of the heap (one 32nd), but at most {@link #RING_BYTES_MAX}.
   */
  private static final int RING_PART_OF_HEAP = 32;

  private static final long RING_BYTES_MAX = 64L << 20;

  private static final long TRANSFER_CHECK_NANOS = 2_000_000;

  final LogIdentity identity;
  final RegistryStore store;
  final WatchHub hub;
  final Registry registry;
  final Headers headers;
  final MembershipSynchronizer membershipSynchronizer;
  final HealthMonitor health;
  final StateSize stateSize;

  private final Clock clock;
  private final Ports ports;
  private final DiskSpace disk;
  private final HeapSpace heap = HeapSpace.ofThisProcess();
  private final LowMemoryMembers lowMemoryMembers;
  private final SlowRequestLog slowRequestLog;
  private final GuardLog guardLog;
  private final ClockLog clockLog;
  private final AccessModeLog accessModeLog;
  private final ServerConfig config;
  private final Function<RegisteredInstance, Duration> failoverMax;
  private final GrpcTransport transport;
  private final Closers closers;

  /**
   * The dependencies of a node.
   *
   * @param initialised identity and log of the node; the node closes the log
   * @param store an open store; the node closes it
   * @param disk the free disk space
   * @param random thread-safe source of random numbers
   * @param failoverMax how long the client that registered an instance may take to switch to
   *     another node
   * @param stopListeners called when the node must stop, on the thread that found the reason
   */
  record Parts(
      ServerConfig config,
      InitialisedNode initialised,
      RegistryStore store,
      DiskSpace disk,
      Ports ports,
      Clock clock,
      SecureRandom random,
      NodeMetrics metrics,
      Function<RegisteredInstance, Duration> failoverMax,
      StopListeners stopListeners) {}

  /**
   * Called when a node must stop for an internal reason.
   *
   * @param fatal called when a part of the node has failed
   * @param removed called when the node is no longer a member
   */
  record StopListeners(Consumer<Throwable> fatal, Consumer<NodeId> removed) {}

  private Node(Parts parts, Closers closers) {
    this.closers = closers;
    config = parts.config();
    failoverMax = parts.failoverMax();
    clock = parts.clock();
    lowMemoryMembers = new LowMemoryMembers(clock);
    stateSize = new StateSize(config.dataDir());
    slowRequestLog = new SlowRequestLog(LoggerFactory.getLogger(SlowRequestLog.class), clock);
    identity = parts.initialised().identity();
    store = parts.store();
    guardLog = new GuardLog(store::guardView);
    accessModeLog = new AccessModeLog(config, () -> store.access().mode());
    hub = new WatchHub(RING_CHANGES_MAX, ringBytesMax(), store);
    ByteString historyId = ByteString.copyFrom(identity.historyId().bytes());
    headers =
        new Headers(
            ByteString.copyFrom(identity.clusterId().bytes()), historyId, identity.nodeId());
    var loops = parts.ports().peerLoops;
    transport =
        closers.add(
            new GrpcTransport(
                identity,
                config.peer().advertisedAt(parts.ports().peerPort()).toString(),
                this::report,
                new GrpcTransport.Channels(loops::heartbeatChannel, loops::peerChannel),
                loops.timer(),
                parts.random()));
    disk = parts.disk();
    ports = parts.ports();
    GrpcLeaderLink link = closers.add(leaderLink(historyId));
    var roundTrips = new RoundTrips(clock);
    registry =
        new Registry(
            store,
            hub,
            link,
            clock,
            limits(),
            this::shortage,
            (machine, stamps) -> raftNode(parts, machine, stamps, roundTrips));
    health = new HealthMonitor(registry.node(), disk, roundTrips, clock, parts.metrics());
    clockLog = new ClockLog(this::clockAheadMillis);
    membershipSynchronizer =
        new MembershipSynchronizer(
            registry.node(),
            transport,
            new ClusterIdentity(identity.clusterId(), identity.historyId()),
            () -> new GrpcIntroductionClient(loops::peerChannel),
            () -> parts.stopListeners().removed().accept(identity.nodeId()));
    registry.onWrite(parts.metrics().writes());
    registry.foundAt(parts.initialised().foundingLevel());
    registry.setAcceptsClients(false);
    closers.add(RaftDriver.start(registry.node(), parts.stopListeners().fatal()));
    closers.add(
        Maintenance.start(
            new Deadlines(), store, this::checkResources, parts.stopListeners().fatal()));
    closers.add(registry);
    measure(parts.metrics(), link);
  }

  private GrpcLeaderLink leaderLink(ByteString historyId) {
    return new GrpcLeaderLink(
        transport::address, historyId, ports.clientLoops::peerChannel, ports.clientLoops, clock);
  }

  private void measure(NodeMetrics metrics, GrpcLeaderLink link) {
    metrics.bindSpeed(registry.meter());
    metrics.bindRaft(this::status);
    metrics.bindLag(() -> lagSeconds(status().lagNanos(clock.nanoTime())));
    metrics.bindStore(store::status);
    metrics.bindChangeLog(store::status, store::changeLogBytes);
    metrics.bindGuards(store::guardView, registry::leasesLapsed);
    metrics.gauge(
        () -> this,
        "clock.ahead.seconds",
        "How far the wall clock of this node is ahead of the clocks of a majority",
        node -> node.clockAheadMillis() / 1_000.0);
    metrics.gauge(
        () -> stateSize,
        "registry.disk.bytes",
        "Size of the state on disk, with the change log",
        StateSize::bytes);
    metrics.gauge(
        store::access,
        "access.enforced",
        "1 while the access rules are enforced, else 0",
        rules -> rules.isEnforced() ? 1 : 0);
    metrics.gauge(
        () -> disk,
        "disk.free",
        "Bytes that are free on the disk of the data directory",
        DiskSpace::usableBytes);
    metrics.gauge(
        () -> disk,
        "disk.low",
        "1 while the free disk space is below the setting disk-low",
        d -> d.isLow() ? 1 : 0);
    metrics.gauge(
        () -> heap,
        "memory.low",
        "1 while this node's heap has no room for registrations",
        h -> h.isLow() ? 1 : 0);
    metrics.counter(
        registry,
        "leases.expired",
        "Leases that this node ended as leader because they were not renewed",
        Registry::leasesExpired);
    metrics.counter(
        link,
        "forwarded",
        "Requests that this node has forwarded to the leader",
        GrpcLeaderLink::sent);
    metrics.gauge(
        () -> registry,
        "requests.open",
        "Requests that wait for a response",
        Registry::requestsOpen);
  }

  private static double lagSeconds(OptionalLong nanos) {
    return nanos.isPresent() ? nanos.getAsLong() / 1e9 : Double.POSITIVE_INFINITY;
  }

  private ReplicationLimits limits() {
    return new ReplicationLimits(
            config.limits().requestsInFlight(),
            ReplicationLimits.DEFAULT.bytesOpenMax(),
            ReplicationLimits.DEFAULT.responseTimeout(),
            ReplicationLimits.DEFAULT.expiryBatchesMax())
        .withChangeLog(config.changeLog())
        .withSlowClients(lease ->
            lease.instances().stream()
                .findFirst()
                .flatMap(store::instance)
                .map(failoverMax)
                .orElse(Duration.ZERO));
  }

  /** Creates the node and starts its threads. If that fails, closes all its parts. */
  static Node start(Parts parts) {
    var closers = new Closers();
    closers.add(parts.store());
    closers.add(parts.initialised().log());
    try {
      return new Node(parts, closers);
    } catch (RuntimeException e) {
      closers.close();
      throw e;
    }
  }

  /** The transport for messages to and from peers. */
  GrpcTransport transport() {
    return transport;
  }

  /**
   * Transfers leadership to the most up-to-date voter, if this node leads and there are other
   * voters. Waits for the transfer, at most for an election timeout. Without it, the other members
   * would first have to detect that this node has stopped.
   */
  void transferLeadership() {
    RaftStatus status = status();
    if (status.role() != Role.LEADER || status.configuration().voters().size() < 2) {
      return;
    }
    registry.node().transferLeadership(Optional.empty());
    long deadline = clock.nanoTime() + config.timing().electionTimeout().toNanos();
    while (status().role() == Role.LEADER && deadline - clock.nanoTime() > 0) {
      LockSupport.parkNanos(TRANSFER_CHECK_NANOS);
    }
  }

  private void checkResources(long stalledNanos) {
    disk.check();
    heap.check();
    health.check(stalledNanos);
    stateSize.check();
    registry.meter().endSecond(clock.nanoTime());
    slowRequestLog.check(
        registry.meter().speeds(),
        Delay.describeHigh("this node", health.delays(), (int) health.roundTrip().toMillis()));
    guardLog.check();
    clockLog.check();
    accessModeLog.check();
  }

  /** Connects the health status of the ports with the state of this node. */
  void updateHealth() {
    ports.setCurrent(registry.catchUp() == CatchUp.State.CURRENT);
  }

  /** Lets leases lapse from now on, and begins to log whether access is enforced. */
  void serving() {
    registry.setAcceptsClients(true);
    accessModeLog.serving();
  }

  private static long ringBytesMax() {
    return Math.min(RING_BYTES_MAX, Runtime.getRuntime().maxMemory() / RING_PART_OF_HEAP);
  }

  private Optional<Shortage> shortage(int bytes) {
    if (health.lacksDisk()) {
      return Optional.of(Shortage.DISK);
    }
    boolean hasMemory =
        !lowMemoryMembers.isAny(status().configuration().voters()) && heap.takes(bytes);
    return hasMemory ? Optional.empty() : Optional.of(Shortage.MEMORY);
  }

  /** Returns whether registrations are refused because memory is low. */
  boolean isMemoryLow() {
    return heap.isLow();
  }

  /** Reports this node's clock and health. The report is sent with each message to a member. */
  private MemberReport report() {
    return new MemberReport(
        clock.wallMillis(),
        registry.agreedMillisForMembers(),
        heap.isLow(),
        Optional.of(health.own()));
  }

  /** Returns how far the wall clock of this node is ahead of the clocks of a majority. */
  long clockAheadMillis() {
    return clock.wallMillis() - registry.commonMillis();
  }

  /**
   * Returns how far the clock that stamps revisions is ahead of the clocks of a majority; 0 unless
   * this node leads.
   */
  long replicatedClockAheadMillis() {
    return status().role() == Role.LEADER
        ? Math.max(0, registry.stampMillis() - registry.commonMillis())
        : 0;
  }

  /**
   * A clock that shows the time on which a majority agrees. It is used for expiry times, on which
   * all members must agree.
   */
  Clock commonClock() {
    return new Clock() {
      @Override
      public long nanoTime() {
        return clock.nanoTime();
      }

      @Override
      public long wallMillis() {
        return registry.commonMillis();
      }
    };
  }

  /** Records the clock and health that another member has reported. Thread-safe. */
  void reported(NodeId member, MemberReport report) {
    registry.memberClockReported(member, report.wallMillis());
    if (report.agreedMillis() != 0) {
      registry.agreedTimeReported(report.agreedMillis());
    }
    lowMemoryMembers.reported(member, report.isMemoryLow());
    health.reported(member, report.health());
  }

  RaftStatus status() {
    return registry.node().status();
  }

  /**
   * Returns whether this node's data may be outdated: it has had no contact with a leader for two
   * election timeouts. After only one, a healthy node could count as stale, since it proves its
   * freshness every half election timeout.
   */
  boolean isStale() {
    var contact = status().leaderContactNanos();
    long silenceMax = 2 * config.timing().electionTimeout().toNanos();
    return contact.isEmpty() || clock.nanoTime() - contact.getAsLong() > silenceMax;
  }

  /**
   * Answers all waiting requests, stops the threads in order, makes the store durable, and closes
   * the files.
   */
  @Override
  public void close() {
    closers.close();
  }

  private RaftNode<Outcome> raftNode(
      Parts parts, StateMachine<Outcome> machine, Clock stamps, RoundTrips roundTrips) {
    RaftConfig standard = RaftConfig.DEFAULT;
    var timing = config.timing();
    var raft =
        standard.with(
            new RaftConfig.Timing(
                timing.heartbeatTicks(),
                timing.electionTimeoutTicks(),
                standard.timing().commitRecordTicks(),
                standard.timing().verifyTicks(),
                5 * timing.electionTimeoutTicks() / 2));
    return new RaftNode<>(
        new RaftNodeConfig(identity.nodeId(), raft, timing.tick()),
        parts.initialised().log(),
        machine,
        transport,
        stamps,
        parts.random(),
        new RaftTrace(parts.metrics()).andThen(roundTrips));
  }

  /** Processes the registry's deadlines and changes of the members. */
  private final class Deadlines implements Maintenance.Deadlines {
    @Override
    public void tick() {
      registry.tick();
      updateHealth();
      membershipSynchronizer.tick();
    }

    @Override
    public boolean tryPause() {
      return membershipSynchronizer.isIdle() && registry.tryPause();
    }

    @Override
    public void onWork(Runnable wakeUp) {
      registry.onWork(wakeUp);
    }
  }
}
