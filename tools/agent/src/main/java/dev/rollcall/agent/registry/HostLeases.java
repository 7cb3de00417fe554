package dev.rollcall.agent.registry;

import dev.rollcall.agent.registry.LeaseFile.Saved;
import dev.rollcall.client.RegistryException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The leases of this host: those of this agent, and those that it has inherited from the previous
 * one. Nothing is registered under an inherited lease, so revoking it removes exactly the services
 * that this agent has not registered again. Thread-safe.
 */
final class HostLeases {
  /** The highest number of instances per lease. */
  static final int INSTANCES_PER_LEASE_MAX = 1_000;

  /**
   * The highest number of agents that inherit a lease. Otherwise an agent that fails at each start
   * would keep services registered that nothing checks.
   */
  static final int HEIRS_MAX = 3;

  private final Registry registry;
  private final Duration ttl;
  private final LeaseFile file;
  private final Runnable changed;
  private final Consumer<String> log;
  private final Set<Long> lost = ConcurrentHashMap.newKeySet();

  /** The number of instances under each own lease. Guarded by this, like the fields below. */
  private final Map<Long, Integer> own = new TreeMap<>();

  /** The number of heirs of each inherited lease, this agent included. */
  private final Map<Long, Integer> inherited = new TreeMap<>();

  /** The actions that end the renewals of inherited leases. */
  private final List<Runnable> releases = new ArrayList<>();

  /** The file of the previous agent, until it was compared with the registry. */
  private Optional<Saved> previous;

  private volatile boolean isSaved = true;

  /**
   * Reads the file of the previous agent.
   *
   * @param changed runs when {@link #begin} or {@link #save} has something to do
   */
  HostLeases(
      Registry registry, Duration ttl, LeaseFile file, Runnable changed, Consumer<String> log) {
    this.registry = registry;
    this.ttl = ttl;
    this.file = file;
    this.changed = changed;
    this.log = log;
    previous = file.read();
    file.onInvalid(() -> {
      isSaved = false;
      changed.run();
    });
  }

  /**
   * Starts to renew the leases of the previous agent, unless that was done, and saves the current
   * leases for the next one.
   *
   * @return false when no node responds, so that the call has to be repeated
   */
  synchronized boolean save() {
    if (isSaved && previous.isEmpty()) {
      return true;
    }
    Optional<String> historyId = registry.historyId();
    if (historyId.isEmpty()) {
      return false;
    }
    previous.ifPresent(saved -> inherit(saved, historyId.get()));
    previous = Optional.empty();
    isSaved = true;
    var all = new TreeMap<>(inherited);
    own.keySet().forEach(id -> all.put(id, 0));
    all.keySet().removeAll(lost);
    file.write(new Saved(historyId.get(), all));
    return true;
  }

  private void inherit(Saved saved, String historyId) {
    if (!saved.historyId().equals(historyId)) {
      log.accept("the saved leases are ignored: they are of another or a restored registry");
      return;
    }
    saved
        .leases()
        .forEach((id, heirs) -> {
          if (heirs < HEIRS_MAX) {
            releases.add(registry.keep(id, this::lose));
            inherited.put(id, heirs + 1);
          }
        });
    if (!inherited.isEmpty()) {
      log.accept("renews the leases of the previous agent");
    }
  }

  /** Takes no lock, since a slow request may hold it. */
  private void lose(long id) {
    lost.add(id);
    changed.run();
  }

  /**
   * Forgets lost leases before a round of requests.
   *
   * @param used the lease of each instance
   */
  synchronized void begin(List<Long> used) {
    for (long id : Set.copyOf(lost)) {
      own.remove(id);
      inherited.remove(id);
      lost.remove(id);
    }
    var counts = new HashMap<Long, Integer>();
    used.forEach(id -> counts.merge(id, 1, Integer::sum));
    own.replaceAll((id, before) -> counts.getOrDefault(id, 0));
  }

  /** Returns whether this agent has granted the lease, and has not lost it. */
  synchronized boolean isOwn(long id) {
    return own.containsKey(id);
  }

  /** Returns whether a lease of the previous agent is renewed, or may be soon. */
  synchronized boolean hasInherited() {
    return previous.isPresent() || !inherited.isEmpty();
  }

  /** Returns whether this agent renews the lease for the previous one. */
  synchronized boolean isInherited(long id) {
    return inherited.containsKey(id);
  }

  /**
   * Returns a lease with room for one more instance.
   *
   * @throws RegistryException when a new lease is needed and cannot be granted
   */
  synchronized long reserve() {
    for (Map.Entry<Long, Integer> lease : own.entrySet()) {
      if (lease.getValue() < INSTANCES_PER_LEASE_MAX) {
        lease.setValue(lease.getValue() + 1);
        return lease.getKey();
      }
    }
    return grant(1);
  }

  /**
   * Returns the leases of this agent, and grants one if there is none.
   *
   * @throws RegistryException when it cannot be granted
   */
  synchronized List<Long> own() {
    return own.isEmpty() ? List.of(grant(0)) : List.copyOf(own.keySet());
  }

  private long grant(int instances) {
    long id = registry.grant(ttl);
    registry.keep(id, this::lose);
    own.put(id, instances);
    isSaved = false;
    boolean unused = save(); // the next round repeats it
    return id;
  }

  /**
   * Revokes the inherited leases; returns the number of instances that were still under them.
   *
   * @throws RegistryException when the call has to be repeated
   */
  synchronized int revokeInherited() {
    releases.forEach(Runnable::run);
    releases.clear();
    int instances = 0;
    for (long id : List.copyOf(inherited.keySet())) {
      instances += lost.contains(id) ? 0 : revoke(id);
      inherited.remove(id);
      isSaved = false;
    }
    return instances;
  }

  /** An agent may renew a lease from before it had a token, but not revoke it. */
  private int revoke(long id) {
    try {
      return registry.revoke(id);
    } catch (RegistryException.Refused e) {
      log.accept("a lease of the previous agent is left to expire: " + e.getMessage());
      return 0;
    }
  }
}
