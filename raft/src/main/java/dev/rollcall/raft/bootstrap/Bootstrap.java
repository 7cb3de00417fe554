package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.bootstrap.BootstrapRefused.Reason;
import dev.rollcall.raft.core.Configuration;
import dev.rollcall.raft.core.EntryId;
import dev.rollcall.raft.core.HardState;
import dev.rollcall.raft.core.LogStart;
import dev.rollcall.raft.core.Member;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.RecoveredState.ConfigurationAt;
import dev.rollcall.raft.log.Disk;
import dev.rollcall.raft.log.LogIdentity;
import dev.rollcall.raft.log.SegmentedLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Initialises the data directory of a member. An initial member of a cluster takes three steps.
 * Each step is durable before the node reports it to other nodes:
 *
 * <ol>
 *   <li>New: the node id is created with the directory.
 *   <li>Bound: all listed addresses have responded in one round, and the node binds itself to the
 *       set of ids that responded. It never binds itself to another set. Before that, it records
 *       the highest feature level that all of them support.
 *   <li>Initialised: all initial members have reported that they are bound to the same set, or one
 *       of them is initialised, which proves the same. The node first creates the log, with the
 *       initial members in entry 1, and then records in its identity file that it is initialised.
 *       After a crash in between, it continues with the existing log.
 * </ol>
 *
 * <p>A node that joins an existing cluster waits until the leader admits it. It records the cluster
 * as its next one, creates its log with the configuration in the admission, and then records the
 * cluster as its own. After a crash before the log exists, it waits again, and the leader repeats
 * the admission.
 *
 * <p>The same nodes can never form two clusters. An initial member starts only after all initial
 * members are bound to the same set, and each node is bound only once. A node with an emptied
 * directory has a new id, which is in no set. To bind itself, it needs responses from all listed
 * members, and every member that is bound or initialised makes it fail.
 *
 * <p>{@link #introduce} and {@link #admit} are thread-safe. All other methods must be called on one
 * thread, the one that starts the node.
 */
public final class Bootstrap {
  static final int GROUP_ID = 0;
  private static final long RETRY_MILLIS = 200;

  private final BootstrapConfig config;
  private final IdentityFile file;
  private final FoundingLevelFile foundingLevel;
  private final Disk logDirectory;
  private NodeIdentity identity;
  private volatile Introduction introduction;

  /**
   * The introductions received from other nodes, by the sender's address. A new introduction ends
   * the pause between two rounds early.
   */
  private final Map<String, Introduction> received = new ConcurrentHashMap<>();

  private final Semaphore wakeUps = new Semaphore(0);
  private final Optional<PendingJoin> pendingJoin;
  private volatile @Nullable BootstrapRefused refusal;

  private Bootstrap(
      BootstrapConfig config, Disk directory, Disk logDirectory, NodeIdentity identity) {
    this.config = config;
    this.file = new IdentityFile(directory);
    this.foundingLevel = new FoundingLevelFile(directory);
    this.logDirectory = logDirectory;
    this.identity = identity;
    this.introduction = introductionOf(identity);
    this.pendingJoin =
        config
            .join()
            .map(contact -> new PendingJoin(identity.nodeId(), config.peerAddress(), contact));
  }

  /**
   * Reads the identity in the directory. For a new directory, creates the node id.
   *
   * @param directory data directory of the node, which contains the identity file
   * @param logDirectory directory that contains only the log
   * @param random random numbers for the node id; must be different on each node
   * @throws BootstrapRefused when the node must not start with this directory
   */
  public static Bootstrap open(
      Disk directory, Disk logDirectory, BootstrapConfig config, RandomGenerator random) {
    IdentityFile file = new IdentityFile(directory);
    Optional<NodeIdentity> found = file.read();
    boolean hasLog = SegmentedLog.exists(logDirectory);
    if (found.isEmpty() && !hasLog) {
      NodeIdentity created = NodeIdentity.created(new NodeId(random.nextLong(), random.nextLong()));
      file.write(created);
      return new Bootstrap(config, directory, logDirectory, created);
    }
    String path = directory.path(IdentityFile.NAME);
    NodeIdentity identity = found.orElseThrow(() -> identityMissing(path));
    if (hasLog && identity.equals(NodeIdentity.created(identity.nodeId()))) {
      throw identityMissing(path);
    }
    if (identity.isRecovering()) {
      throw new BootstrapRefused(
          Reason.RECOVERY_UNFINISHED,
          "a recovery of this node was not finished, according to "
              + path
              + ": run `registryd recover --yes` again with the same data-dir");
    }
    if (!hasLog && identity.cluster().isPresent()) {
      throw new BootstrapRefused(
          Reason.LOG_MISSING,
          ("the log of this node is missing, but the node is initialised according to %s: restore"
                  + " the log, or start a new node with an empty directory, and replace this node"
                  + " with `registryctl member replace`")
              .formatted(path));
    }
    requireOwn(path, identity, config);
    if (!hasLog) {
      requireFree(path, identity, config);
    }
    return new Bootstrap(config, directory, logDirectory, identity);
  }

  /**
   * Handles another node's introduction, and returns that of this node. Thread-safe.
   *
   * @param sender introduction of the other node; ignored if one of the nodes is initialised
   */
  public Introduction introduce(Introduction sender) {
    Introduction now = introduction;
    if (now.cluster().isEmpty() && sender.cluster().isEmpty() && !isJoining(now, sender)) {
      if (!sender.listed().equals(now.listed())) {
        refusal = new Introductions(now, Map.of()).listsDiffer(sender.peerAddress(), sender);
        wakeUps.release();
      } else if (now.listed().contains(sender.peerAddress())
          && !sender.equals(received.put(sender.peerAddress(), sender))) {
        wakeUps.release();
      }
    }
    return now;
  }

  /**
   * Returns whether one of the nodes joins an existing cluster. If so, their lists of members are
   * not compared.
   */
  private static boolean isJoining(Introduction one, Introduction other) {
    return one.isWaiting() || other.isWaiting();
  }

  /**
   * Handles a leader's message that admits this node to its cluster. Thread-safe.
   *
   * @return completed once this node has durably recorded its membership; fails with an {@link
   *     AdmissionRefused} if the node rejects the admission
   */
  public CompletableFuture<Void> admit(Admission admission) {
    Introduction now = introduction;
    if (now.cluster().isPresent()) {
      boolean isOurs =
          admission.addressee().equals(now.nodeId())
              && now.cluster().get().equals(admission.cluster());
      return isOurs
          ? CompletableFuture.completedFuture(null)
          : CompletableFuture.failedFuture(
              new AdmissionRefused(
                  "node %s already belongs to cluster %s"
                      .formatted(now.nodeId(), now.cluster().get().clusterId()),
                  true));
    }
    if (pendingJoin.isEmpty()) {
      return CompletableFuture.failedFuture(
          new AdmissionRefused("the node is not waiting to join a cluster", true));
    }
    CompletableFuture<Void> taken = pendingJoin.get().offer(admission);
    wakeUps.release();
    return taken;
  }

  /**
   * Waits until this node is initialised. Returns immediately if it already is, or if it is the
   * only member.
   *
   * @param introductionClient for exchanging introductions with other nodes
   * @param progress receives a line with the reason for waiting, each time that the reason changes
   * @throws BootstrapRefused when the node can never be initialised with these settings
   * @throws InterruptedException when interrupted; the node can be started again with the same
   *     directory
   */
  public InitialisedNode run(IntroductionClient introductionClient, Consumer<String> progress)
      throws InterruptedException {
    String lastLine = "";
    while (true) {
      Map<String, Introduction> answers = exchangeIntroductions(introductionClient);
      Optional<InitialisedNode> node = step(answers);
      if (node.isPresent()) {
        return node.get();
      }
      String line = waitingFor(answers);
      if (!line.equals(lastLine)) {
        progress.accept(line);
        lastLine = line;
      }
      if (wakeUps.tryAcquire(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
        wakeUps.drainPermits();
        // If the node was admitted, it need not contact the other nodes again.
        Optional<InitialisedNode> admitted = isWaiting() ? step(answers) : Optional.empty();
        if (admitted.isPresent()) {
          return admitted.get();
        }
      }
    }
  }

  /** The addresses to which introductions must be sent before the next {@link #step}. */
  public List<String> addressesToContact() {
    if (isReady()) {
      return List.of();
    }
    return config.join().map(List::of).orElseGet(this::otherListedAddresses);
  }

  /**
   * Takes one step after a round of introductions. Decides only by these responses, without
   * waiting.
   *
   * @param answers the introductions received in response, by the address in {@link
   *     #addressesToContact}
   * @throws BootstrapRefused when the node can never be initialised with these settings
   */
  public Optional<InitialisedNode> step(Map<String, Introduction> answers) {
    if (isWaiting()) {
      return step(pendingJoin.orElseThrow(), answers);
    }
    BootstrapRefused refused = refusal;
    if (refused != null) {
      throw refused;
    }
    if (!isReady() && !isReadyWith(new Introductions(introduction, answers))) {
      return Optional.empty();
    }
    return Optional.of(initialised());
  }

  private Optional<InitialisedNode> step(PendingJoin join, Map<String, Introduction> answers) {
    join.contactResponded(Optional.ofNullable(answers.get(join.contact())));
    introduction = introduction.withWaitsFor(join.cluster());
    Optional<PendingJoin.Offer> offer = join.next();
    if (offer.isEmpty()) {
      return Optional.empty();
    }
    InitialisedNode node = admitted(offer.get().admission());
    offer.get().taken().complete(null);
    return Optional.of(node);
  }

  /** Returns whether the node waits until a leader admits it. */
  private boolean isWaiting() {
    return pendingJoin.isPresent() && !isReady();
  }

  private String waitingFor(Map<String, Introduction> answers) {
    return isWaiting()
        ? pendingJoin.orElseThrow().waitingFor()
        : new Introductions(introduction, answers).waitingFor(identity.initialMembers());
  }

  /**
   * Records the next cluster, creates the log, and then records the cluster as the node's own. Each
   * step is durable before the next one begins.
   */
  private InitialisedNode admitted(Admission admission) {
    become(identity.boundFor(admission.cluster()));
    var start = new LogStart(EntryId.NONE, new ConfigurationAt(0, admission.configuration()));
    beginLog(logIdentity(identity.destination()), start);
    InitialisedNode node = initialised();
    return new InitialisedNode(node.identity(), node.log(), true, 0);
  }

  /** The current introduction of this node. Thread-safe. */
  public Introduction introduction() {
    return introduction;
  }

  /**
   * Returns whether the node can start without contacting other nodes: if the log exists, all
   * initial members are bound.
   */
  private boolean isReady() {
    return identity.cluster().isPresent() || SegmentedLog.exists(logDirectory);
  }

  private boolean isReadyWith(Introductions answers) {
    answers.requireCompatible();
    if (answers.isAnotherInitialised()) {
      return true;
    }
    if (!identity.isBound() && !answers.areComplete()) {
      return false;
    }
    List<Member> initialMembers =
        identity.isBound() ? identity.initialMembers() : answers.initialMembers();
    List<String> conflicting = answers.conflicting(initialMembers);
    if (!conflicting.isEmpty()) {
      if (answers.areComplete()) {
        throw answers.membersDiffer(conflicting);
      }
      // A member that does not respond may be initialised, with this node as an initial member.
      return false;
    }
    if (!identity.isBound()) {
      if (config.featureLevel() > 0) {
        foundingLevel.write(answers.commonFeatureLevel());
      }
      become(identity.boundTo(initialMembers));
    }
    return answers.areAllBoundTo(initialMembers);
  }

  private InitialisedNode initialised() {
    int level = identity.isBound() ? Math.min(foundingLevel.read(), config.featureLevel()) : 0;
    LogIdentity logIdentity = logIdentity(identity.destination());
    SegmentedLog log =
        SegmentedLog.exists(logDirectory)
            ? SegmentedLog.open(logDirectory, logIdentity, config.log())
            : SegmentedLog.create(
                logDirectory,
                logIdentity,
                config.log(),
                Configuration.ofVoters(identity.initialMembers()));
    if (identity.cluster().isEmpty()) {
      try {
        become(identity.initialised());
      } catch (RuntimeException e) {
        log.close();
        throw e;
      }
    }
    return new InitialisedNode(logIdentity, log, false, level);
  }

  private void beginLog(LogIdentity logIdentity, LogStart start) {
    SegmentedLog.createFrom(logDirectory, logIdentity, config.log(), HardState.INITIAL, start)
        .close();
  }

  private LogIdentity logIdentity(ClusterIdentity cluster) {
    return new LogIdentity(cluster.clusterId(), cluster.historyId(), identity.nodeId(), GROUP_ID);
  }

  private void become(NodeIdentity next) {
    file.write(next);
    identity = next;
    introduction = introductionOf(next);
  }

  private Introduction introductionOf(NodeIdentity of) {
    return new Introduction(
        of.nodeId(),
        config.peerAddress(),
        config.clientAddress(),
        config.listed(),
        of.initialMembers(),
        of.cluster(),
        Optional.empty(),
        config.featureLevel());
  }

  private Map<String, Introduction> exchangeIntroductions(IntroductionClient introductionClient)
      throws InterruptedException {
    Map<String, CompletableFuture<Introduction>> pending = new HashMap<>();
    for (String address : addressesToContact()) {
      pending.put(address, introductionClient.introduce(address, introduction));
    }
    Map<String, Introduction> answers = new HashMap<>();
    for (Map.Entry<String, CompletableFuture<Introduction>> each : pending.entrySet()) {
      answerOf(each.getValue()).ifPresent(answer -> answers.put(each.getKey(), answer));
    }
    return answers;
  }

  private List<String> otherListedAddresses() {
    return config.listed().stream()
        .filter(address -> !address.equals(config.peerAddress()))
        .toList();
  }

  private static Optional<Introduction> answerOf(CompletableFuture<Introduction> pending)
      throws InterruptedException {
    try {
      return Optional.of(pending.get());
    } catch (ExecutionException e) {
      // There was no response. The progress line reports this.
      return Optional.empty();
    }
  }

  private static void requireOwn(String path, NodeIdentity identity, BootstrapConfig config) {
    for (Member member : identity.initialMembers()) {
      if (member.peerAddress().equals(config.peerAddress())
          && !member.id().equals(identity.nodeId())) {
        throw new BootstrapRefused(
            Reason.OTHER_NODES_DIRECTORY,
            ("%s belongs to node %s, but this node is configured with the address %s,"
                    + " which belongs to node %s")
                .formatted(path, identity.nodeId(), config.peerAddress(), member.id()));
      }
    }
    List<String> agreed =
        identity.initialMembers().stream().map(Member::peerAddress).sorted().toList();
    if (identity.isBound() && identity.cluster().isEmpty() && !agreed.equals(config.listed())) {
      throw new BootstrapRefused(
          Reason.MEMBER_LIST,
          ("this node has agreed on the members %s, according to %s, but the configured"
                  + " members are %s")
              .formatted(agreed, path, config.listed()));
    }
  }

  /**
   * Refuses to join an existing cluster if the node is already bound to the initial members of a
   * new one, and the other way round.
   */
  private static void requireFree(String path, NodeIdentity identity, BootstrapConfig config) {
    if (config.join().isPresent() && identity.isBound() && identity.cluster().isEmpty()) {
      throw new BootstrapRefused(
          Reason.MEMBER_LIST,
          path
              + " belongs to an initial member of a new cluster: to join an existing cluster, start"
              + " with an empty directory");
    }
    if (config.join().isEmpty() && identity.cluster().isEmpty() && identity.next().isPresent()) {
      throw new BootstrapRefused(
          Reason.MEMBER_LIST,
          "this node is joining a cluster, according to " + path + ": start it with --join");
    }
  }

  private static BootstrapRefused identityMissing(String path) {
    return new BootstrapRefused(
        Reason.IDENTITY_MISSING,
        ("there is a log, but no node id in %s: restore that file, or start a new node with an"
                + " empty directory, and replace this node with `registryctl member replace`")
            .formatted(path));
  }
}
