package dev.rollcall.chaos.released;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.process.LeaderFault;
import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.chaos.process.Timing;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.client.keys.KeyEntry;
import dev.rollcall.client.keys.KeyQuery;
import dev.rollcall.client.lock.Lock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Services with clients of several releases in one registry. The first group registers before a
 * backup, two other groups after it. After each restore, all running services must be registered,
 * each with its own lease; keys written since the restore must exist; and the lock must have one
 * holder at a time, with growing fencing tokens. Not thread-safe.
 */
final class ReleasedClientsRun implements AutoCloseable {
  private static final int NODES = 3;

  /** Few enough to kill a group without engaging the guard against mass expiry. */
  private static final int SERVICES = 2;

  private static final String SERVICE = "fleet";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Longer than a restore takes. */
  private static final Duration LOCK_TTL = Duration.ofMinutes(10);

  private final Path directory;
  private final List<Release> releases;
  private final Consumer<String> progress;
  private final NodeCluster cluster;
  private final RegistryClient operator;
  private final Path backup;
  private final List<ServiceProcess> started = new ArrayList<>();
  private final List<ServiceProcess> running = new ArrayList<>();
  private final Set<String> keys = new HashSet<>();
  private int rounds;

  /** Creates a cluster in this directory. */
  ReleasedClientsRun(Path directory, List<Release> releases, Consumer<String> progress)
      throws IOException {
    this.directory = directory;
    this.releases = releases;
    this.progress = progress;
    cluster = NodeCluster.direct(directory, NODES);
    operator = cluster.client(cluster.nodes(), NodeCluster.TIMEOUT);
    backup = directory.resolve("backup");
  }

  /**
   * Runs the check.
   *
   * @throws ChaosFailure at the first violation
   */
  void run() throws IOException, InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    start("early");
    runOperations("services register, find each other, put keys and take a lock");
    LeaderFault.KILLED.during(
        cluster, () -> runOperations("the same operations without the leader"));

    Lock.Held gate = operator.lock("gate", LOCK_TTL).acquire();
    var unused = operator.saveSnapshot(backup, false, progress -> {});
    List<ServiceProcess> second = start("second");
    List<ServiceProcess> third = start("third");
    runOperations("services register after the backup");

    restore();
    runOperations("all running services are registered after a restore");

    // The second and the third group are not in the backup. The second group gets new leases while
    // the third is paused.
    Path file = Files.createFile(directory.resolve("gate"));
    Map<ServiceProcess, Integer> turns = sendAll("turn", file.toString());
    third.forEach(ServiceProcess::pause);
    running.removeAll(third);
    restore();
    runOperations("the same backup is restored again, and the running services are registered");
    third.forEach(ServiceProcess::resume);
    running.addAll(third);
    runOperations("all running services are registered");
    // The holder lost its lease in the restores, but the key from the backup exists until its lease
    // expires.
    operator.keys().delete(gate.key());
    awaitAll(turns);
    requireGrowing(file);
    progress.accept("the services that waited for a lock got it one after the other");

    second.forEach(ServiceProcess::close);
    running.removeAll(second);
    progress.accept(awaitFleet("a killed group is removed"));
    deregisterAll();
  }

  private List<ServiceProcess> start(String group) {
    String nodes = String.join(",", cluster.nodes().stream().map(cluster::endpoint).toList());
    List<ServiceProcess> processes =
        releases.stream()
            .map(release -> ServiceProcess.start(release, group, SERVICES, nodes, directory))
            .toList();
    started.addAll(processes);
    running.addAll(processes);
    processes.forEach(process -> process.await(0));
    return processes;
  }

  /** Restores the cluster from the backup, while all services run. */
  private void restore() throws IOException {
    cluster.destroyAll();
    var unused = cluster.restore(0, backup);
    cluster.start(0);
    cluster.awaitServing();
    for (int node : cluster.others(0)) {
      cluster.addMember(node, 0);
    }
    keys.clear();
  }

  /** Runs the usual operations in all running services. */
  private void runOperations(String event) {
    rounds++;
    String registered = awaitFleet(event);
    runAll("see", states("UP"));
    keys.addAll(runAll("put", "round-" + rounds));
    Set<String> found =
        operator.keys().rangeAll(KeyQuery.prefix(SERVICE + "/")).stream()
            .map(KeyEntry::key)
            .collect(Collectors.toSet());
    var lost = new TreeSet<>(keys);
    lost.removeAll(found);
    require(lost.isEmpty(), "acknowledged keys are LOST: " + lost);
    try {
      Path turns = directory.resolve("turns");
      if (!Files.exists(turns)) {
        Files.createFile(turns);
      }
      runAll("turn", turns.toString());
      requireGrowing(turns);
    } catch (IOException e) {
      throw new ChaosFailure(e.toString(), e);
    }
    progress.accept(registered);
  }

  /** Changes the status of services, drains and deregisters them. */
  private void deregisterAll() {
    for (String status : List.of("DOWN", "UP")) {
      runAll("status", status);
      runAll("see", states(status));
    }
    runAll("drain", "-");
    runAll("see", states("OUT_OF_SERVICE"));
    runAll("leave", "-");
    running.forEach(ServiceProcess::close);
    running.clear();
    progress.accept(awaitFleet("all services have changed their status, drained and deregistered"));
  }

  private String states(String status) {
    return running.stream()
        .flatMap(process -> process.ids().stream())
        .sorted()
        .map(id -> id + "=" + status)
        .collect(Collectors.joining(","));
  }

  private List<String> runAll(String verb, String argument) {
    return awaitAll(sendAll(verb, argument));
  }

  private Map<ServiceProcess, Integer> sendAll(String verb, String argument) {
    var commands = new HashMap<ServiceProcess, Integer>();
    running.forEach(process -> commands.put(process, process.send(verb, argument)));
    return commands;
  }

  private static List<String> awaitAll(Map<ServiceProcess, Integer> commands) {
    var results = new ArrayList<String>();
    commands.forEach((process, command) -> results.addAll(process.await(command)));
    return results;
  }

  /**
   * Waits until exactly the running services are registered, each under its own lease.
   *
   * @return the event, with the number of services and the time
   */
  private String awaitFleet(String event) {
    Set<String> expected =
        running.stream().flatMap(process -> process.ids().stream()).collect(Collectors.toSet());
    long start = System.nanoTime();
    while (true) {
      List<ServiceInstance> found = operator.resolve(SERVICE).instances();
      Set<String> ids = found.stream().map(ServiceInstance::id).collect(Collectors.toSet());
      if (ids.equals(expected)) {
        long leases = found.stream().map(it -> it.registered().leaseId()).distinct().count();
        require(leases == found.size(), found.size() + " services have " + leases + " leases");
        return "%s: %d registered, after %s".formatted(event, ids.size(), seconds(start));
      }
      require(
          Timing.since(start).compareTo(TIMEOUT) < 0,
          "%s: timeout after %s; missing: %s; still registered: %s"
              .formatted(event, seconds(start), without(expected, ids), without(ids, expected)));
      Timing.pass(POLL_INTERVAL);
    }
  }

  private static String seconds(long start) {
    return Timing.seconds(Timing.since(start));
  }

  private static Set<String> without(Collection<String> runAll, Set<String> removed) {
    return runAll.stream()
        .filter(it -> !removed.contains(it))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Checks the file that the lock protects, with a fencing token and an id per line: tokens must
   * grow.
   */
  private static void requireGrowing(Path file) throws IOException {
    long last = 0;
    for (String line : Files.readAllLines(file)) {
      long token = Long.parseLong(line.substring(0, line.indexOf(' ')));
      require(token > last, "the fencing token after %d is '%s'".formatted(last, line));
      last = token;
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new ChaosFailure(message);
    }
  }

  /** Kills all processes. */
  @Override
  public void close() {
    started.forEach(ServiceProcess::close);
    operator.close();
    cluster.close();
  }
}
