package dev.rollcall.store.lease;

import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.kv.KeyEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All leases. Used only by the apply thread.
 *
 * <p>A lease that was created by a registration ends when it has neither instances nor keys left. A
 * lease that a client has requested may be empty. Both kinds end when they expire or are revoked.
 *
 * <p>Designed for a million leases: each property is in one array for all leases, so there is no
 * object for each lease. A lease with a single instance refers directly to the key of that
 * instance.
 */
public final class LeaseTable implements Leases {
  private static final byte ENDS_WITH_LAST_INSTANCE = 1;
  private static final byte SUSPECT = 2;
  private static final byte HAS_KEYS = 4;
  private static final String NO_OWNER = "";

  private final SlotIndex index = new SlotIndex();
  private final Map<String, NamespaceLeases> namespaces = new HashMap<>();
  // The keys by lease id. Few leases have keys.
  private final Map<Long, KeysOfLease> keysByLease = new HashMap<>();

  // The index of the following arrays is the slot of the lease.
  private long[] ttlMillis = new long[index.capacity()];
  private byte[] flags = new byte[index.capacity()];
  private @Nullable NamespaceLeases[] namespaceOfSlot = new NamespaceLeases[index.capacity()];
  // An empty text if the owner is unknown. Many leases share the same text object.
  private String[] owners = noOwners(index.capacity());
  // The instances of each lease: null, an InstanceKey, or an InstanceKey[] with two or more keys in
  // order.
  private @Nullable Object[] instances = new Object[index.capacity()];
  private int suspects;

  /**
   * The namespaces whose numbers of leases may have changed since the last call of {@link
   * #drainCounted}.
   */
  private final List<NamespaceLeases> changedNamespaces = new ArrayList<>();

  @Override
  public Optional<Lease> find(long leaseId) {
    int slot = index.find(leaseId);
    return slot == SlotIndex.NONE ? Optional.empty() : Optional.of(lease(slot));
  }

  @Override
  public void forEach(Consumer<Lease> visitor) {
    for (long id : index.sortedIds()) {
      visitor.accept(lease(index.find(id)));
    }
  }

  @Override
  public void forEachTtl(TtlVisitor visitor) {
    for (long id : index.sortedIds()) {
      int slot = index.find(id);
      visitor.accept(id, ttlMillis[slot], has(slot, SUSPECT));
    }
  }

  @Override
  public int size() {
    return index.size();
  }

  @Override
  public int size(String foldedNamespace) {
    var namespace = namespaces.get(foldedNamespace);
    return namespace == null ? 0 : namespace.guarded;
  }

  @Override
  public int withInstances(String foldedNamespace) {
    var namespace = namespaces.get(foldedNamespace);
    return namespace == null ? 0 : namespace.withInstances;
  }

  @Override
  public int suspects(String foldedNamespace) {
    var namespace = namespaces.get(foldedNamespace);
    return namespace == null ? 0 : namespace.suspects;
  }

  @Override
  public int suspects() {
    return suspects;
  }

  @Override
  public boolean isSuspect(long leaseId) {
    int slot = index.find(leaseId);
    return slot != SlotIndex.NONE && has(slot, SUSPECT);
  }

  @Override
  public boolean hasKeys(long leaseId) {
    int slot = index.find(leaseId);
    return slot != SlotIndex.NONE && has(slot, HAS_KEYS);
  }

  @Override
  public String owner(long leaseId) {
    int slot = index.find(leaseId);
    return slot == SlotIndex.NONE ? NO_OWNER : owners[slot];
  }

  @Override
  public KeyUsage keyUsage(long leaseId) {
    var keys = keysByLease.get(leaseId);
    return keys == null ? KeyUsage.NONE : keys.size();
  }

  /** Returns whether a lease exists. */
  public boolean contains(long leaseId) {
    return index.find(leaseId) != SlotIndex.NONE;
  }

  /** The keys of a lease, in order. */
  public List<String> keys(long leaseId) {
    var keys = keysByLease.get(leaseId);
    return keys == null ? List.of() : keys.sorted();
  }

  /** Returns the namespaces whose numbers of leases may have changed since the last call. */
  public Set<String> drainCounted() {
    var drained = new HashSet<String>();
    for (NamespaceLeases namespace : changedNamespaces) {
      drained.add(namespace.foldedNamespace);
      namespace.isChanged = false;
    }
    changedNamespaces.clear();
    return drained;
  }

  /** Adds or replaces a lease without keys. */
  public void put(Lease lease) {
    int before = index.find(lease.id());
    if (before != SlotIndex.NONE) {
      end(before);
    }
    int slot = index.add(lease.id());
    if (slot >= ttlMillis.length) {
      grow(index.capacity());
    }
    var namespace = namespaces.computeIfAbsent(lease.foldedNamespace(), NamespaceLeases::new);
    namespace.leases++;
    namespaceOfSlot[slot] = namespace;
    ttlMillis[slot] = lease.ttlMillis();
    flags[slot] = lease.endsWithLastInstance() ? ENDS_WITH_LAST_INSTANCE : 0;
    owners[slot] = lease.owner();
    instances[slot] = packed(lease.instances());
    count(slot, 1);
    set(slot, SUSPECT, lease.isSuspect());
  }

  /** Marks an existing lease as suspect or not. */
  public void setSuspect(long leaseId, boolean isSuspect) {
    set(existing(leaseId), SUSPECT, isSuspect);
  }

  /**
   * Adds instances to a lease. If the lease already has an instance, the given key object replaces
   * the old one, so that equal keys share one object.
   */
  public void attach(long leaseId, Collection<InstanceKey> keys) {
    int slot = existing(leaseId);
    var all = new ArrayList<>(keys);
    all.sort(null);
    int givenCount = all.size();
    for (var key : keys(slot)) {
      if (Collections.binarySearch(all.subList(0, givenCount), key) < 0) {
        all.add(key);
      }
    }
    all.sort(null);
    setInstances(slot, all);
  }

  /**
   * Removes an instance from a lease.
   *
   * @return whether the lease has ended, because it was empty
   */
  public boolean detach(long leaseId, InstanceKey key) {
    int slot = existing(leaseId);
    var remaining = new ArrayList<>(keys(slot));
    Invariant.check(remaining.remove(key), "lease %d does not have instance %s", leaseId, key);
    setInstances(slot, remaining);
    return endIfEmpty(leaseId);
  }

  /** Adds a key to its lease. */
  public void attach(KeyEntry entry) {
    int slot = existing(entry.leaseId());
    keysByLease.computeIfAbsent(entry.leaseId(), leaseId -> new KeysOfLease()).add(entry);
    set(slot, HAS_KEYS, true);
  }

  /** Removes a key from its lease, without ending the lease; see {@link #endIfEmpty}. */
  public void detach(KeyEntry entry) {
    int slot = existing(entry.leaseId());
    var keys = keysByLease.get(entry.leaseId());
    if (keys == null) {
      throw new Invariant.Violation("lease %d has no keys".formatted(entry.leaseId()));
    }
    keys.remove(entry);
    if (keys.isEmpty()) {
      keysByLease.remove(entry.leaseId());
      set(slot, HAS_KEYS, false);
    }
  }

  /**
   * Ends a lease if it is empty and was created by a registration.
   *
   * @return whether it has ended
   */
  public boolean endIfEmpty(long leaseId) {
    int slot = existing(leaseId);
    boolean isEmpty =
        instances[slot] == null && has(slot, ENDS_WITH_LAST_INSTANCE) && !has(slot, HAS_KEYS);
    if (isEmpty) {
      end(slot);
    }
    return isEmpty;
  }

  /** Ends an existing lease. */
  public void remove(long leaseId) {
    end(existing(leaseId));
  }

  private void set(int slot, byte flag, boolean value) {
    if (value != has(slot, flag)) {
      count(slot, -1);
      flags[slot] ^= flag;
      count(slot, 1);
    }
  }

  private void setInstances(int slot, List<InstanceKey> keys) {
    count(slot, -1);
    instances[slot] = packed(keys);
    count(slot, 1);
  }

  /**
   * Adds a lease to the counts, or removes it from them before a change. Leases with keys are not
   * subject to the guard, so they are not counted in their namespace.
   *
   * @param difference 1 to add, -1 to remove
   */
  private void count(int slot, int difference) {
    suspects += has(slot, SUSPECT) ? difference : 0;
    if (!has(slot, HAS_KEYS)) {
      var namespace = namespace(slot);
      namespace.guarded += difference;
      namespace.withInstances += instances[slot] == null ? 0 : difference;
      namespace.suspects += has(slot, SUSPECT) ? difference : 0;
      if (!namespace.isChanged) {
        namespace.isChanged = true;
        changedNamespaces.add(namespace);
      }
    }
  }

  private boolean has(int slot, byte flag) {
    return (flags[slot] & flag) != 0;
  }

  private void end(int slot) {
    count(slot, -1);
    keysByLease.remove(index.id(slot));
    var namespace = namespace(slot);
    namespace.leases--;
    if (namespace.leases == 0) {
      namespaces.remove(namespace.foldedNamespace);
    }
    namespaceOfSlot[slot] = null;
    owners[slot] = NO_OWNER;
    instances[slot] = null;
    index.remove(slot);
  }

  private int existing(long leaseId) {
    int slot = index.find(leaseId);
    if (slot == SlotIndex.NONE) {
      throw new Invariant.Violation("there is no lease " + leaseId);
    }
    return slot;
  }

  private Lease lease(int slot) {
    return new Lease(
        index.id(slot),
        ttlMillis[slot],
        namespace(slot).foldedNamespace,
        has(slot, ENDS_WITH_LAST_INSTANCE),
        has(slot, SUSPECT),
        keys(slot),
        owners[slot]);
  }

  private NamespaceLeases namespace(int slot) {
    var namespace = namespaceOfSlot[slot];
    if (namespace == null) {
      throw new Invariant.Violation("slot %d has no lease".formatted(slot));
    }
    return namespace;
  }

  private List<InstanceKey> keys(int slot) {
    return switch (instances[slot]) {
      case null -> List.of();
      case InstanceKey single -> List.of(single);
      case InstanceKey[] several -> List.of(several);
      default ->
          throw new Invariant.Violation("slot %d has an invalid list of instances".formatted(slot));
    };
  }

  private static @Nullable Object packed(List<InstanceKey> keys) {
    return switch (keys.size()) {
      case 0 -> null;
      case 1 -> keys.getFirst();
      default -> keys.toArray(new InstanceKey[0]);
    };
  }

  private void grow(int capacity) {
    ttlMillis = Arrays.copyOf(ttlMillis, capacity);
    flags = Arrays.copyOf(flags, capacity);
    namespaceOfSlot = Arrays.copyOf(namespaceOfSlot, capacity);
    instances = Arrays.copyOf(instances, capacity);
    int before = owners.length;
    owners = Arrays.copyOf(owners, capacity);
    Arrays.fill(owners, before, capacity, NO_OWNER);
  }

  private static String[] noOwners(int capacity) {
    var owners = new String[capacity];
    Arrays.fill(owners, NO_OWNER);
    return owners;
  }

  /** A namespace with leases. */
  private static final class NamespaceLeases {
    private final String foldedNamespace;
    private int leases;
    // The number of leases without keys, which are subject to the guard.
    private int guarded;
    private int withInstances;
    private int suspects;
    private boolean isChanged;

    private NamespaceLeases(String foldedNamespace) {
      this.foldedNamespace = foldedNamespace;
    }
  }
}
