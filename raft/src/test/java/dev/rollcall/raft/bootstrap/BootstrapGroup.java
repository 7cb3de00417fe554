package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.bootstrap.BootstrapRefused.Reason;
import dev.rollcall.raft.log.ClusterId;
import dev.rollcall.raft.log.LogConfig;
import dev.rollcall.raft.log.LogFailure;
import dev.rollcall.raft.log.fake.MemoryDisk;
import dev.rollcall.raft.log.fake.MemoryDisk.Loss;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Nodes in their first start. They run on one thread, with disks that lose unforced data in a
 * crash.
 */
final class BootstrapGroup {
  private static final LogConfig LOG = new LogConfig(4096, 1024);

  private final RandomGenerator random;
  private final Map<String, Host> hosts = new TreeMap<>();
  private final Map<String, String> aliases = new HashMap<>();

  BootstrapGroup(RandomGenerator random, String... addresses) {
    this.random = random;
    for (String address : addresses) {
      add(address, addresses);
    }
  }

  /** Starts the node at this address with this list of members. */
  void add(String address, String... listed) {
    Host host = hosts.get(address);
    if (host == null) {
      host = new Host(address, List.of(listed));
      hosts.put(address, host);
    } else {
      host.listed = List.of(listed);
    }
    host.start();
  }

  /** Restarts a node with a version that supports this feature level. */
  void install(String address, int featureLevel) {
    host(address).featureLevel = featureLevel;
    start(address);
  }

  void alias(String alias, String address) {
    aliases.put(alias, address);
  }

  List<String> addresses() {
    return List.copyOf(hosts.keySet());
  }

  void start(String address) {
    host(address).start();
  }

  void stop(String address) {
    host(address).stop();
  }

  void restart(String address, Loss loss) {
    host(address).crash(loss);
    start(address);
  }

  void wipe(String address) {
    host(address).wipe();
    start(address);
  }

  void wipeLog(String address) {
    stop(address);
    host(address).logDirectory = new MemoryDisk(random);
  }

  void wipeIdentity(String address) {
    stop(address);
    host(address).directory = new MemoryDisk(random);
  }

  /** Copies a directory; the target node stays stopped. */
  void copyDirectory(String from, String to) {
    stop(to);
    host(to).directory = host(from).directory.copy(random);
    host(to).logDirectory = host(from).logDirectory.copy(random);
  }

  /** Runs one step of one node, with the responses of all running nodes. */
  void step(String address) {
    Host host = host(address);
    host.act(answersFor(host));
  }

  /** Runs this many steps of every running node. */
  void stepAll(int rounds) {
    for (int i = 0; i < rounds; i++) {
      hosts.values().stream()
          .filter(host -> host.bootstrap != null)
          .forEach(host -> host.act(answersFor(host)));
    }
  }

  void runUntilInitialised() {
    for (int i = 0; i < 10; i++) {
      stepAll(1);
      if (hosts.values().stream().allMatch(host -> host.initialised != null)) {
        return;
      }
    }
    throw new AssertionError("not initialised after 10 steps");
  }

  boolean isInitialised(String address) {
    return host(address).initialised != null;
  }

  InitialisedNode initialised(String address) {
    return Objects.requireNonNull(host(address).initialised);
  }

  Introduction introduction(String address) {
    return host(address).running().introduction();
  }

  String waitingFor(String address) {
    Introduction self = introduction(address);
    return new Introductions(self, answersFor(host(address))).waitingFor(self.agreed());
  }

  /** The clusters to which the current directories belong. */
  Set<ClusterId> clusters() {
    Set<ClusterId> clusters = new HashSet<>();
    for (Host host : hosts.values()) {
      host.storedCluster().ifPresent(cluster -> clusters.add(cluster.clusterId()));
    }
    return clusters;
  }

  /**
   * Starts a cluster. One disk of the victim, which is empty at the beginning, fails after this
   * many operations; then the machine crashes and starts again.
   *
   * @return whether the disk reached that number of operations
   */
  boolean runWithCrash(String victim, boolean inLog, int operations, Loss loss) {
    Host host = host(victim);
    host.wipe();
    (inLog ? host.logDirectory : host.directory).endPowerAfter(operations);
    boolean crashed = survives(host, loss, host::start);
    for (int i = 0; i < 10; i++) {
      for (Host each : hosts.values()) {
        crashed |= survives(each, loss, () -> each.act(answersFor(each)));
      }
    }
    return crashed;
  }

  /** Makes a random operation on a random node. */
  void randomStep() {
    List<Host> all = List.copyOf(hosts.values());
    Host host = all.get(random.nextInt(all.size()));
    try {
      switch (random.nextInt(12)) {
        case 0 -> host.stop();
        case 1 -> restart(host.address, Loss.SOME);
        case 2 -> {
          if (random.nextInt(3) == 0) {
            wipe(host.address);
          }
        }
        case 3 -> host.logDirectory.endPowerAfter(random.nextInt(6));
        case 4 -> host.directory.endPowerAfter(random.nextInt(6));
        case 5, 6, 7 -> {
          if (host.bootstrap != null) {
            host.collected = answersFor(host);
          }
        }
        default -> {
          if (host.bootstrap == null) {
            host.start();
          }
          host.act(random.nextBoolean() ? host.collected : answersFor(host));
        }
      }
    } catch (BootstrapRefused | LogFailure e) {
      host.crash(Loss.SOME);
    }
  }

  private static boolean survives(Host host, Loss loss, Runnable step) {
    try {
      step.run();
      return false;
    } catch (LogFailure e) {
      host.crash(loss);
    } catch (BootstrapRefused e) {
      if (e.reason() != Reason.DISK) {
        throw e;
      }
      host.crash(loss);
    }
    host.start();
    return true;
  }

  private Map<String, Introduction> answersFor(Host asker) {
    Map<String, Introduction> answers = new HashMap<>();
    for (String address : asker.listed) {
      Host other = hosts.get(aliases.getOrDefault(address, address));
      if (other != null && other != asker && other.bootstrap != null) {
        answers.put(address, other.bootstrap.introduce(asker.running().introduction()));
      }
    }
    return answers;
  }

  private Host host(String address) {
    return Objects.requireNonNull(hosts.get(address));
  }

  /** A machine with a data directory. The node on it may be running or not. */
  private final class Host {
    private final String address;
    private List<String> listed;
    private int featureLevel = 6;
    private MemoryDisk directory = new MemoryDisk(random);
    private MemoryDisk logDirectory = new MemoryDisk(random);
    private @Nullable Bootstrap bootstrap;
    private @Nullable InitialisedNode initialised;
    private Map<String, Introduction> collected = Map.of();

    private Host(String address, List<String> listed) {
      this.address = address;
      this.listed = listed;
    }

    private void start() {
      stop();
      BootstrapConfig config =
          BootstrapConfig.initialMember(address, "client-" + address, listed, LOG)
              .supporting(featureLevel);
      bootstrap = Bootstrap.open(directory, logDirectory, config, random);
    }

    private void stop() {
      bootstrap = null;
      initialised = null;
      collected = Map.of();
    }

    private void crash(Loss loss) {
      stop();
      directory.crash(loss);
      logDirectory.crash(loss);
    }

    private void wipe() {
      stop();
      directory = new MemoryDisk(random);
      logDirectory = new MemoryDisk(random);
    }

    private Bootstrap running() {
      return Objects.requireNonNull(bootstrap);
    }

    private void act(Map<String, Introduction> answers) {
      if (initialised == null) {
        initialised = running().step(answers).orElse(null);
      }
    }

    private Optional<ClusterIdentity> storedCluster() {
      try {
        return new IdentityFile(directory).read().flatMap(NodeIdentity::cluster);
      } catch (BootstrapRefused e) {
        return Optional.empty();
      }
    }
  }
}
