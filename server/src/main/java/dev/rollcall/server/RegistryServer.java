package dev.rollcall.server;

import dev.rollcall.raft.bootstrap.Bootstrap;
import dev.rollcall.raft.bootstrap.InitialisedNode;
import dev.rollcall.raft.bootstrap.Introduction;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.raft.driver.RaftStatus;
import dev.rollcall.raft.driver.SnapshotConfig;
import dev.rollcall.raft.driver.StateDiverged;
import dev.rollcall.raft.log.Disk;
import dev.rollcall.raft.log.FileDisk;
import dev.rollcall.raft.transport.PeerService;
import dev.rollcall.server.access.AccessService;
import dev.rollcall.server.access.Authorizer;
import dev.rollcall.server.access.AuthorizingRequestHandler;
import dev.rollcall.server.access.InitKey;
import dev.rollcall.server.access.RefusalLog;
import dev.rollcall.server.audit.AuditLog;
import dev.rollcall.server.backup.RestoredDirectory;
import dev.rollcall.server.backup.SnapshotStreams;
import dev.rollcall.server.cluster.ClusterService;
import dev.rollcall.server.cluster.MemberAddresses;
import dev.rollcall.server.config.ConfigReader;
import dev.rollcall.server.config.DataPermissions;
import dev.rollcall.server.config.ExitCode;
import dev.rollcall.server.config.HostPort;
import dev.rollcall.server.config.Invocation;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.server.config.StartFailure;
import dev.rollcall.server.forward.ForwardingService;
import dev.rollcall.server.forward.GrpcPeerCalls;
import dev.rollcall.server.gateway.spi.Protocol;
import dev.rollcall.server.metrics.MeasuredDisk;
import dev.rollcall.server.metrics.NodeMetrics;
import dev.rollcall.server.overload.LoadShedder;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.server.space.DiskSpace;
import dev.rollcall.server.space.FileVolume;
import dev.rollcall.server.space.HeapSpace;
import dev.rollcall.server.watch.WatchDriver;
import dev.rollcall.server.watch.WatchLimits;
import dev.rollcall.server.watch.WatchPump;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.rocks.RocksOrderedStore;
import dev.rollcall.v1.ErrorReason;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * A node of a Rollcall cluster: creates its parts in order, and closes them in reverse order. A
 * process may run several nodes, each with its own directory.
 */
public final class RegistryServer implements AutoCloseable {
  private static final Path LOG_DIRECTORY = Path.of("log");
  private static final Path STATE_DIRECTORY = Path.of("state");

  private final ServerConfig config;
  private final Clock clock;
  private final Software software;
  private final List<Protocol> protocols;
  private final Closers closers = new Closers();
  private final SecureRandom random = new SecureRandom();
  private final ReentrantLock admissions = new ReentrantLock();
  private final Readiness readiness = new Readiness();
  private final CompletableFuture<StartFailure> failed = new CompletableFuture<>();
  private boolean isServing; // guarded by failed
  private final NodeMetrics metrics;
  private final AuditLog audit;
  private final Ports ports;
  private final PeerService peers;
  private final Node node;
  private final RefusalLog refusals;
  private final Authorizer authorizer;
  private final WatchDriver watches;
  private final LoadShedder shedder;
  private final RequestHandler handler;
  private final SnapshotStreams snapshots;
  private final DiskSpace disk;
  private final HealthReport health;
  private final ClientServices clients;

  private RegistryServer(
      ServerConfig config, UnaryOperator<Disk> disks, Clock clock, Software software)
      throws InterruptedException {
    this.config = config;
    this.clock = clock;
    this.software = software;
    protocols = software.protocols().enabledBy(config);
    DataPermissions.requireOwnUser(config.dataDir(), "registryd");
    try {
      metrics = closers.add(new NodeMetrics());
      audit = closers.add(AuditLog.open(config.auditFile(), clock));
      FileDisk directory = closers.add(FileDisk.open(config.dataDir()));
      DataPermissions.closeToOthers(config.dataDir());
      Quarantine.requireNone(config.dataDir());
      RestoredDirectory.requireNoUnfinishedRestore(config.dataDir());
      FileDisk logDirectory = closers.add(FileDisk.open(config.dataDir().resolve(LOG_DIRECTORY)));
      disk = new DiskSpace(volume(List.of(directory, logDirectory)), config.diskRoom());
      ports = Ports.bind(config, metrics, readiness::checks, closers);
      var logDisk = new MeasuredDisk(disks.apply(logDirectory), metrics.registry());
      var nodeBootstrap = new NodeBootstrap(config, ports, readiness);
      Bootstrap bootstrap =
          Bootstrap.open(
              disks.apply(directory), logDisk, nodeBootstrap.settings(software.features()), random);
      peers = new PeerService(bootstrap::introduce, bootstrap::admit);
      ports.openToPeers(List.of(peers.bindService()));
      InitialisedNode initialised = nodeBootstrap.run(bootstrap);
      node = startNode(initialised);
      closers.add(node);
      refusals = new RefusalLog(clock, audit);
      authorizer =
          new Authorizer(
              node.store::access, node.commonClock(), refusals, config.isAccessRequired());
      ports.restrictBy(authorizer);
      watches = startWatches();
      shedder = new LoadShedder(clock, ports.httpBacklog());
      metrics.bindShedder(shedder);
      node.registry.spareLeasesWhile(shedder::mayDelayRenewals);
      handler = new AuthorizingRequestHandler(nodeHandler(), authorizer);
      snapshots = closers.add(snapshotStreams());
      health =
          new HealthReport(
              new HealthReport.Parts(
                  config, clock, metrics, node, disk, logDisk, ports, watches.pump(), snapshots));
      openToPeers(bootstrap::introduction);
      var wait = new CatchUpWait(node, readiness, failed);
      wait.awaitReplay();
      wait.awaitCaughtUp(initialised.hasJustJoined());
      clients = closers.add(clientServices(bootstrap::introduction));
      clients.open();
      serving();
    } catch (RuntimeException | InterruptedException e) {
      closers.close();
      throw e;
    }
  }

  /**
   * Starts a node, and returns when it serves. A new node of a cluster with several members waits
   * until all of them have responded; a node with an initialised directory does not. There may be
   * no leader at that time, and the node may not have caught up with the cluster: see {@code
   * /readyz}.
   *
   * @param disks wraps the disks of the data directory and of the log, for example to simulate lost
   *     writes; the identity function for normal use
   * @throws StartFailure with the exit code and one line; all parts are closed then
   * @throws InterruptedException when interrupted while waiting for other members; all parts are
   *     closed then
   */
  public static RegistryServer start(ServerConfig config, UnaryOperator<Disk> disks, Clock clock)
      throws InterruptedException {
    return start(config, disks, clock, Software.CURRENT);
  }

  /**
   * Starts a node with the flags of {@code registryd}, within another program.
   *
   * @throws StartFailure when a flag is wrong or the node cannot start; all parts are closed then
   * @throws InterruptedException when interrupted while waiting for other members
   */
  public static RegistryServer start(String... flags) throws InterruptedException {
    if (ConfigReader.read(List.of(flags), Map.of()) instanceof Invocation.Run run) {
      return start(run.config(), UnaryOperator.identity(), Clock.SYSTEM);
    }
    throw new IllegalArgumentException("these are not the flags of a node: " + List.of(flags));
  }

  /** Starts a node with the features of another version of this software. */
  static RegistryServer start(
      ServerConfig config, UnaryOperator<Disk> disks, Clock clock, Software software)
      throws InterruptedException {
    try {
      return new RegistryServer(config, disks, clock, software);
    } catch (RuntimeException e) {
      throw DataPermissions.explain(FailureTable.of(e), config.dataDir());
    }
  }

  /** {@code registryd}. */
  public static void main(String[] arguments) {
    Launch.run(List.of(arguments));
  }

  /**
   * Completed when a part of the node has failed, on the thread where that happened. The node no
   * longer serves. The process should end with the exit code, or, if that is {@link
   * ExitCode#RESTART}, close the node and start it again.
   */
  public CompletableFuture<StartFailure> failed() {
    return failed;
  }

  /** The address for clients on this machine. */
  public HostPort clientAddress() {
    return config.client().bind().withPort(ports.clientPort());
  }

  /** The address for other members on this machine. */
  public HostPort peerAddress() {
    return config.peer().bind().withPort(ports.peerPort());
  }

  /** The HTTP address on this machine. */
  public HostPort httpAddress() {
    return config.http().withPort(ports.httpPort());
  }

  /** The id of this node. */
  public NodeId nodeId() {
    return node.identity.nodeId();
  }

  /** The current state of this node in the Raft group. */
  public RaftStatus raftStatus() {
    return node.status();
  }

  /** The current status of the node's store. */
  public StoreStatus storeStatus() {
    return node.store.status();
  }

  LoadShedder loadShedder() {
    return shedder;
  }

  /**
   * Stops the node in order: sets it to not ready, transfers leadership, ends the streams, waits a
   * short time for running calls, and makes all data durable. Further calls do nothing.
   */
  @Override
  public void close() {
    readiness.stopping();
    node.transferLeadership();
    var stopping = new Refusal(ErrorReason.NOT_READY, "the node is stopping; use another node");
    ports.closeToClients();
    clients.endStreams(stopping);
    watches.close(stopping);
    snapshots.close(stopping);
    ports.awaitClients();
    ports.closeToPeers();
    peers.close();
    closers.close();
  }

  private FileVolume volume(List<FileDisk> locked) {
    Path data = config.dataDir();
    return new FileVolume(
        data, List.of(data.resolve(LOG_DIRECTORY), data.resolve(STATE_DIRECTORY)), locked);
  }

  private Node startNode(InitialisedNode initialised) {
    readiness.starting("the store is being read");
    RegistryStore store;
    try {
      store =
          RegistryStore.open(
              RocksOrderedStore.open(config.dataDir().resolve(STATE_DIRECTORY)),
              software.features(),
              HeapSpace::hasRoomFor);
    } catch (RuntimeException e) {
      initialised.log().close();
      throw e;
    }
    var parts =
        new Node.Parts(
            config,
            initialised,
            store,
            disk,
            ports,
            clock,
            random,
            metrics,
            software.protocols()::failoverMax,
            new Node.StopListeners(this::fail, this::removed));
    return Node.start(parts);
  }

  private void openToPeers(Supplier<Introduction> introduction) throws InterruptedException {
    var calls = peerCalls();
    var check =
        new DirectoryCheck(
            config,
            config.peer().advertisedAt(ports.peerPort()),
            member -> MemberAddresses.fetch(calls, member),
            clock);
    check.check(node.identity.nodeId(), node.status().configuration());
    var raft = node.registry.node();
    peers.open(
        node.identity,
        raft::receive,
        raft::receive,
        node.membershipSynchronizer,
        new PeerService.SenderListener(node.transport()::recordSender, node::reported));
    ports.openToPeers(
        List.of(
            peers.bindService(),
            ForwardingService.of(
                new ForwardingService.Parts(
                    node.registry::onForwarded, ports.clientLoops::timer, raft::execute),
                node.headers.historyId(),
                node.identity.nodeId()),
            ForwardingService.withIdentityCheck(
                ClusterService.forMembers(clusterParts(introduction)),
                node.headers.historyId(),
                node.identity.nodeId())));
  }

  private NodeRequestHandler nodeHandler() {
    return new NodeRequestHandler(
        new NodeRequestHandler.Parts(
            node.registry,
            node.store,
            watches.pump(),
            ports.clientLoops,
            config.limits(),
            shedder,
            clock,
            audit));
  }

  private WatchDriver startWatches() {
    var started =
        WatchDriver.start(
            new WatchPump.Parts(
                node.registry,
                node.store,
                node.hub,
                clock,
                node.headers,
                authorizer::permit,
                WatchLimits.of(Runtime.getRuntime().maxMemory())
                    .withCallerMax(config.limits().callerWatches()),
                node::isStale,
                metrics.propagation(),
                this::fail));
    metrics.bindWatches(started.pump());
    return closers.add(started);
  }

  private ClusterService.Parts clusterParts(Supplier<Introduction> introduction) {
    return new ClusterService.Parts(
        handler,
        node.registry.node(),
        software.features().supported(),
        clock,
        health,
        node::clockAheadMillis,
        node.headers,
        peerCalls(),
        ports.peerLoops::peerChannel,
        introduction,
        admissions,
        snapshots,
        audit);
  }

  private GrpcPeerCalls peerCalls() {
    return new GrpcPeerCalls(
        node.transport()::address, node.headers.historyId(), ports.peerLoops::peerChannel);
  }

  private SnapshotStreams snapshotStreams() {
    var streams =
        new SnapshotStreams(
            new SnapshotStreams.Parts(handler::pin, clock, node.headers, SnapshotConfig.DEFAULT));
    metrics.bindSnapshots(streams);
    return streams;
  }

  private ClientServices clientServices(Supplier<Introduction> introduction) {
    return new ClientServices(
        new ClientServices.Parts(
            config,
            protocols,
            clock,
            metrics,
            ports,
            node,
            authorizer,
            handler,
            ClusterService.forClients(clusterParts(introduction)),
            closers.add(accessService()),
            this::fail));
  }

  private AccessService accessService() {
    return new AccessService(
        new AccessService.Parts(
            handler,
            authorizer,
            refusals,
            InitKey.write(config.dataDir(), random),
            node.headers,
            node.commonClock(),
            audit,
            config.tls().accessBypasses(),
            random));
  }

  private void fail(Throwable cause) {
    StartFailure failure = DataPermissions.explain(FailureTable.of(cause), config.dataDir());
    readiness.failed(String.valueOf(failure.getMessage()));
    if (cause instanceof StateDiverged) {
      Quarantine.mark(config.dataDir(), String.valueOf(cause.getMessage()));
    }
    if (failed.complete(failure) && failure.exitCode() != ExitCode.RESTART) {
      LoggerFactory.getLogger(RegistryServer.class)
          .error("this node stops because a part of it failed", cause);
    }
    ports.closeToClients();
  }

  /** Completes the start, unless the node has failed in the meantime. */
  private void serving() {
    synchronized (failed) {
      if (failed.isDone()) {
        throw failed.join();
      }
      isServing = true;
    }
    readiness.serving(() -> Readiness.checks(node.status(), node.registry.catchUp()));
    node.serving();
  }

  /**
   * Handles the removal of this node from the cluster: fails the start, or stops the node. The node
   * is stopped on a new thread, since the calling thread may be one of the node's own.
   */
  private void removed(NodeId self) {
    var failure =
        new StartFailure(
            ExitCode.REMOVED,
            "node %s was removed from the cluster".formatted(self),
            "its id cannot be used again; to add this machine again, start it with an empty"
                + " data-dir and --join");
    LoggerFactory.getLogger(RegistryServer.class).warn("this node stops: {}", failure.getMessage());
    readiness.failed(String.valueOf(failure.getMessage()));
    synchronized (failed) {
      if (!isServing) {
        failed.complete(failure);
        return;
      }
    }
    Thread.ofPlatform()
        .name("removed")
        .daemon(false) // The process must not end before the reason is logged.
        .start(() -> {
          close();
          failed.complete(failure);
        });
  }
}
