package dev.rollcall.chaos.simulation;

import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.instance.InstanceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The clients of the cluster. */
final class Load {
  private static final int CLIENTS = 12;
  private static final int FLEETS = 3;
  private static final int KEY_CLIENTS = 2;
  private static final int LOCKERS = 3;
  private static final int NOT_SUSPENDED_EVERY = 8;

  /** {@link #killSome} stops one in this many programs. */
  private static final int KILLED_EVERY = 4;

  /** One in this many clusters enforces access rules at some time during the run. */
  private static final int ACCESS_RULES_EVERY = 4;

  /**
   * One in this many clusters begins at the highest feature level of its nodes. The others begin at
   * the first, like upgraded ones.
   */
  private static final int FOUNDED_EVERY = 3;

  private final List<SimClient> clients = new ArrayList<>();
  private final List<SimFleet> fleets = new ArrayList<>();

  private final SimInstanceOperator instanceOperator;
  private final List<SimKeyClient> keyClients = new ArrayList<>();
  private final List<SimLocker> lockers = new ArrayList<>();
  private final SimOverloadClient overloadClient;

  /** All clients but the lock clients. */
  private final List<SimUser> users = new ArrayList<>();

  /**
   * @param seed the seed of the run: the fleets have their own random generator, so that they do
   *     not change the other clients
   */
  Load(SimCluster cluster, RandomGenerator random, long seed) {
    for (int number = 0; number < CLIENTS; number++) {
      clients.add(new SimClient(cluster, random, number));
    }
    RandomGenerator fleetRandom = new SplittableRandom(seed * 31 + 11);
    for (int number = CLIENTS; number < CLIENTS + FLEETS; number++) {
      fleets.add(new SimFleet(cluster, fleetRandom, number));
    }
    var instances = new ArrayList<InstanceKey>();
    clients.forEach(client -> instances.add(client.key()));
    fleets.forEach(fleet -> instances.addAll(fleet.keys()));
    instanceOperator = new SimInstanceOperator(cluster, fleetRandom, CLIENTS + FLEETS, instances);
    RandomGenerator keyRandom = new SplittableRandom(seed * 31 + 17);
    for (int number = 0; number < KEY_CLIENTS; number++) {
      keyClients.add(new SimKeyClient(cluster, keyRandom, CLIENTS + FLEETS + 1 + number));
    }
    users.addAll(clients);
    users.addAll(fleets);
    users.add(instanceOperator);
    users.addAll(keyClients);
    for (int number = 0; number < LOCKERS; number++) {
      lockers.add(new SimLocker(cluster, keyRandom, CLIENTS + FLEETS + 1 + KEY_CLIENTS + number));
    }
    RandomGenerator accessRandom = new SplittableRandom(seed * 31 + 35);
    overloadClient = new SimOverloadClient(cluster, new SplittableRandom(accessRandom.nextLong()));
    if (accessRandom.nextInt(ACCESS_RULES_EVERY) == 0) {
      users.add(
          new SimAccessAdmin(cluster, accessRandom, CLIENTS + FLEETS + 1 + KEY_CLIENTS + LOCKERS));
    }
    if (new SplittableRandom(seed * 31 + 53).nextInt(FOUNDED_EVERY) == 0) {
      cluster.agreeOnFoundingLevel();
    }
  }

  void start() {
    users.forEach(SimUser::start);
    lockers.forEach(SimLocker::start);
    overloadClient.start();
  }

  /** Returns the number of operations that shows that the cluster responds to clients. */
  long someOperations() {
    return 2L * CLIENTS;
  }

  /** Stops new operations of the clients; they still renew their leases. */
  void pause() {
    users.forEach(SimUser::pause);
    lockers.forEach(SimLocker::pause);
  }

  /** Ends a {@link #pause}. */
  void resume() {
    users.forEach(SimUser::resume);
    lockers.forEach(SimLocker::resume);
  }

  /**
   * Removes all specs while clients are paused, and with them the minimum instance counts that keep
   * expired instances.
   */
  void removeSpecs() {
    instanceOperator.removeSpecs();
  }

  /** Ends all keepalives. */
  void stopRenewals() {
    users.forEach(SimUser::stopRenewals);
  }

  /** Suspends most of the clients for a while; returns their number. */
  int suspend(RandomGenerator random, long nanos) {
    int suspended = 0;
    for (SimClient client : clients) {
      if (random.nextInt(NOT_SUSPENDED_EVERY) > 0) {
        client.suspend(nanos);
        suspended++;
      }
    }
    for (SimFleet fleet : fleets) {
      fleet.suspend(nanos);
      suspended++;
    }
    return suspended;
  }

  /**
   * Stops some of the programs for ever, while clients are paused.
   *
   * @return the instances that they had registered
   */
  List<InstanceKey> killSome(RandomGenerator random) {
    var orphans = new ArrayList<InstanceKey>();
    for (SimClient client : clients) {
      if (client.isIdle && random.nextInt(KILLED_EVERY) == 0) {
        client.stop();
        orphans.add(client.key());
      }
    }
    return orphans;
  }

  /** Informs the clients that a new history has begun. */
  void historyChanged() {
    users.forEach(SimUser::historyChanged);
  }

  /**
   * Returns the number of programs whose last registration was acknowledged, while clients are
   * paused.
   */
  long registeredPrograms() {
    return clients.stream().filter(client -> client.acknowledged().isPresent()).count();
  }

  /** Checks, while clients are paused, that all acknowledged registrations exist. */
  void requireRegistered(RegistryStore store) {
    for (SimClient client : clients) {
      client.acknowledged().ifPresent(incarnation -> require(store, client.key(), incarnation));
    }
    for (SimFleet fleet : fleets) {
      fleet.acknowledged().forEach((key, incarnation) -> require(store, key, incarnation));
    }
  }

  private static void require(RegistryStore store, InstanceKey key, long incarnation) {
    var registered = store.instance(key);
    if (registered.isEmpty() || registered.get().instance().incarnation() != incarnation) {
      throw new Invariant.Broken(
          "AcknowledgedIsKept",
          key + " was registered with incarnation " + incarnation + ", found " + registered);
    }
  }
}
