package dev.rollcall.chaos.simulation;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.core.Configuration;
import dev.rollcall.raft.core.EntryId;
import dev.rollcall.raft.core.Member;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.core.Role;
import dev.rollcall.raft.driver.RaftStatus;
import dev.rollcall.store.HistoryStart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** All nodes of a run, including removed ones, their network, and the observers. */
final class SimCluster implements DurableLogs {
  /** The maximum number of nodes in one run, including removed ones. */
  static final int NODES_MAX = 24;

  /** The number of spare nodes that only repairs use. */
  private static final int NODES_FOR_REPAIRS = 8;

  /** The address of all clients on the network. */
  static final int CLIENTS = NODES_MAX;

  /** More than the number of incarnations of an instance in one run. */
  private static final long INCARNATIONS_MAX = 1_000_000;

  private static final int HISTORY_ID_BYTES = 16;

  private final VirtualTime time;
  private final RandomGenerator random;
  private final SimConfig config;
  private final SimNetwork network;
  private World world;
  private Configuration first;
  private long firstIndex = 1;
  private final List<SimNode> nodes = new ArrayList<>();
  private final FaultBudget budget = new FaultBudget(this);
  private List<SimNode> reachable = List.of();
  private boolean clientsKnowMembers;
  private long incarnationsUsed;
  private int histories = 1;
  private int foundingLevel;

  /** All configurations that were in force on any node, by the index of their entry. */
  private final TreeMap<Long, List<Configuration>> configurations = new TreeMap<>();

  SimCluster(VirtualTime time, RandomGenerator random, SimConfig config, World world) {
    this(time, random, config, world, config.nodes());
    nodes.forEach(node -> node.startAsInitialMember(first));
  }

  private SimCluster(
      VirtualTime time, RandomGenerator random, SimConfig config, World world, int nodesFirst) {
    this.time = time;
    this.random = random;
    this.config = config;
    this.world = world;
    this.network =
        new SimNetwork(
            time, new SplittableRandom(random.nextLong()), config.network(), NODES_MAX + 1);
    network.whenConnectionsEnd(this::connectionLost);
    var members = new ArrayList<Member>();
    for (int number = 0; number < nodesFirst; number++) {
      members.add(add().member());
    }
    first = Configuration.ofVoters(members);
  }

  /** Returns a cluster of one node without data; {@link #begin} starts it. */
  static SimCluster ofOne(VirtualTime time, RandomGenerator random, SimConfig config, World world) {
    var cluster = new SimCluster(time, random, config, world, 1);
    cluster.incarnationsUsed = INCARNATIONS_MAX;
    return cluster;
  }

  /** Begins the first history of a cluster of one node. */
  void begin(RestoreSource backup, HistoryStart start) {
    firstIndex = backup.lastIndex();
    nodes.getFirst().begin(backup, start);
  }

  /**
   * Begins a new history on a new machine, its only member. All other nodes are lost for ever; the
   * clients continue.
   *
   * @param next the observers of the new history, with the same rows
   */
  SimNode beginHistory(RestoreSource source, HistoryStart start, World next) {
    nodes.forEach(SimNode::retire);
    world = next;
    configurations.clear();
    histories++;
    SimNode only = add();
    first = Configuration.ofVoters(List.of(only.member()));
    firstIndex = source.lastIndex();
    only.begin(source, start);
    return only;
  }

  /**
   * Returns the number of the member that runs on a host; without one, the number of the first
   * node.
   */
  int memberAt(int host) {
    var members = nodes.stream().filter(node -> !node.isRetired()).toList();
    return host < members.size() ? members.get(host).number() : nodes.getFirst().number();
  }

  /** Returns the id of the current history. */
  ByteString historyId() {
    return ByteString.copyFrom(ByteBuffer.allocate(HISTORY_ID_BYTES).putInt(histories).array());
  }

  /**
   * Returns whether the registry may have lost the record of an instance that a client has
   * registered or removed.
   */
  boolean mayLoseRecords() {
    return histories > 1 || config.dropsRecords();
  }

  /** Returns the configuration that the history began with. */
  Configuration first() {
    return first;
  }

  /** Returns the index of the first configuration. */
  long firstIndex() {
    return firstIndex;
  }

  static NodeId idOf(int number) {
    return new NodeId(0x5eed, number + 1L);
  }

  /** Returns the highest incarnation that clients may have used before this run. */
  long incarnationsUsed() {
    return incarnationsUsed;
  }

  SimConfig config() {
    return config;
  }

  /** Returns the limit on disks that may be lost. */
  FaultBudget budget() {
    return budget;
  }

  /**
   * Lets the cluster begin at the level that all nodes support. Called before their first start.
   */
  void agreeOnFoundingLevel() {
    foundingLevel = nodes.stream().mapToInt(SimNode::supportedLevel).min().orElseThrow();
  }

  int foundingLevel() {
    return foundingLevel;
  }

  VirtualTime time() {
    return time;
  }

  SimNetwork network() {
    return network;
  }

  World world() {
    return world;
  }

  /** Returns all nodes, including removed ones, in the order in which they were added. */
  List<SimNode> nodes() {
    return nodes;
  }

  SimNode node(NodeId id) {
    return nodes.get(number(id));
  }

  /** Records that this configuration is in force on a node. */
  void configurationSeen(long index, Configuration configuration) {
    List<Configuration> seen = configurations.computeIfAbsent(index, none -> new ArrayList<>());
    if (!seen.contains(configuration)) {
      seen.add(configuration);
    }
  }

  /**
   * Returns the configurations that were in force on any node and are after this index in its log.
   */
  List<Configuration> configurationsBehind(long index) {
    return configurations.tailMap(index, false).values().stream().flatMap(List::stream).toList();
  }

  /** Returns one line for each node, with its role and its progress. */
  String describe() {
    var text = new StringBuilder(System.lineSeparator()).append("  ").append(config);
    for (SimNode node : nodes) {
      var process = node.process();
      text.append(System.lineSeparator()).append("  node ").append(node.number()).append(": ");
      text.append(
          node.isRetired() ? "retired" : process == null ? "down" : describe(process.status()));
      text.append(node.isPaused() ? ", paused" : "");
    }
    return text.toString();
  }

  private String describe(RaftStatus status) {
    Configuration now = status.configuration();
    return String.format(
        "%s of term %d, leader %s, applied %d, committed %d, last %d,"
            + " voters %s, outgoing %s, learners %s at %d",
        status.role(),
        status.term(),
        status.leader().map(this::number).map(String::valueOf).orElse("unknown"),
        status.lastApplied(),
        status.commitIndex(),
        status.lastIndex(),
        numbers(now.voters()),
        numbers(now.outgoing()),
        numbers(now.learners()),
        status.configurationIndex());
  }

  private List<Integer> numbers(List<Member> members) {
    return members.stream().map(it -> number(it.id())).toList();
  }

  /** Adds another machine with an empty disk. */
  SimNode add() {
    var node = new SimNode(this, nodes.size(), random);
    nodes.add(node);
    return node;
  }

  /** Returns whether there is a spare machine beyond those for repairs. */
  boolean canGrow() {
    return nodes.size() < NODES_MAX - NODES_FOR_REPAIRS;
  }

  /** Returns whether there is any spare machine. */
  boolean hasMachines() {
    return nodes.size() < NODES_MAX;
  }

  /** Returns the running leader with the highest term. */
  Optional<SimNode> leader() {
    SimNode leader = null;
    long term = 0;
    for (SimNode node : nodes) {
      var process = node.process();
      if (process != null
          && process.status().role() == Role.LEADER
          && process.status().term() > term) {
        leader = node;
        term = process.status().term();
      }
    }
    return Optional.ofNullable(leader);
  }

  private void connectionLost(int at, int peer) {
    var process = at < nodes.size() ? nodes.get(at).process() : null;
    if (process != null) {
      process.registry().node().peerLost(idOf(peer));
    }
  }

  /**
   * Returns the nodes that a client may call. During faults, these are all current and former
   * members, since a client may not know the latest membership change.
   */
  List<SimNode> knownToClients() {
    if (!reachable.isEmpty()) {
      return reachable;
    }
    Optional<SimNode> leader = clientsKnowMembers ? leader() : Optional.empty();
    return leader
        .map(this::membersAsSeenBy)
        .orElseGet(
            () -> nodes.stream().filter(node -> node.hasLog() && !node.isRetired()).toList());
  }

  /** Limits clients to these nodes until {@link #clientsKnowTheMembers}. */
  void clientsKnowOnly(List<SimNode> some) {
    reachable = some;
  }

  /** Limits clients to current members from now on. */
  void clientsKnowTheMembers() {
    reachable = List.of();
    clientsKnowMembers = true;
  }

  /** Returns the members of the cluster in the configuration of one node. */
  List<SimNode> membersAsSeenBy(SimNode observer) {
    return observer.requireProcess().status().configuration().members().stream()
        .map(member -> node(member.id()))
        .toList();
  }

  @Override
  public int number(NodeId id) {
    return (int) id.low() - 1;
  }

  @Override
  public long lastIndex(int node) {
    return nodes.get(node).hasLog() ? nodes.get(node).log().lastIndex() : 0;
  }

  @Override
  public EntryId last(int node) {
    long index = lastIndex(node);
    return index == 0 ? EntryId.NONE : new EntryId(nodes.get(node).log().term(index), index);
  }

  @Override
  public boolean holds(int node, EntryId id) {
    return nodes.get(node).holds(id); // also entries before the log, which are in the state
  }
}
