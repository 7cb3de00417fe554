package dev.rollcall.store.command;

import com.google.protobuf.ByteString;
import dev.rollcall.store.access.AccessEdit;
import dev.rollcall.store.filter.Filter;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;
import dev.rollcall.store.instance.Lifecycle;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSpec;
import dev.rollcall.store.instance.Status;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.Compare;
import dev.rollcall.store.kv.KeyLimits;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.store.kv.KeyRules;
import dev.rollcall.store.lease.Guard;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.wire.HostRules;
import dev.rollcall.wire.InstanceRules;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A change of the registry that a client, an operator or the leader requests. The constructors
 * check all limits; whether the command can be executed depends on the state.
 */
public sealed interface Command {
  /**
   * A command that only the leader creates. It is proposed only in the leader's own term, and never
   * forwarded. Clients cannot send it.
   */
  sealed interface LeaderCommand extends Command {}

  /** A command that contains the operator who requested it. */
  sealed interface OperatorCommand extends Command {
    /** The name of the operator, up to 128 bytes. */
    String actor();

    /** Returns the same command with another operator. */
    OperatorCommand by(String actor);
  }

  /**
   * Registers instances under one lease, all or none.
   *
   * @param instances 1 to 1,000 instances of one namespace, with distinct keys
   * @param lease lease of the instances
   */
  record Register(List<Instance> instances, LeaseChoice lease) implements Command {
    public Register {
      instances = List.copyOf(instances);
      if (instances.isEmpty() || instances.size() > Lease.INSTANCES_MAX) {
        throw new InvalidRequest(
            Rule.OTHER, "a request registers 1 to 1000 instances, not " + instances.size());
      }
      requireDistinctOfOneNamespace(instances);
    }

    /** The folded namespace of all instances. */
    public String foldedNamespace() {
      return instances.getFirst().key().service().foldedNamespace();
    }

    private static void requireDistinctOfOneNamespace(List<Instance> instances) {
      if (instances.size() == 1) {
        return;
      }
      String namespace = instances.getFirst().key().service().foldedNamespace();
      var keys = new HashSet<InstanceKey>();
      for (Instance instance : instances) {
        if (!keys.add(instance.key())) {
          throw new InvalidRequest(
              Rule.OTHER, "the request contains an instance twice: " + instance.key());
        }
        if (!instance.key().service().foldedNamespace().equals(namespace)) {
          throw new InvalidRequest(
              Rule.OTHER,
              "the instances of a request must have the same namespace, not '%s' and '%s'"
                  .formatted(namespace, instance.key().service().namespace()));
        }
      }
    }
  }

  /**
   * Changes fields of a registered instance; absent fields keep their values.
   *
   * @param incarnation incarnation that the instance must have; 0 means any
   * @param expectedRevision revision of the last change that the instance must have; 0 means any
   * @param weight 0 to 65535
   * @param metadata the complete metadata, in order of key
   * @param tags all tags, distinct
   */
  record Update(
      InstanceKey key,
      long incarnation,
      long expectedRevision,
      Optional<Status> status,
      OptionalInt weight,
      Optional<SortedMap<String, String>> metadata,
      Optional<List<String>> tags)
      implements Command {
    public Update {
      requireIncarnation(incarnation);
      requireRevision(expectedRevision);
      weight.ifPresent(value -> InvalidRequest.throwIf(InstanceRules.weight(value)));
      metadata = metadata.map(Instance::sorted);
      metadata.ifPresent(value -> InvalidRequest.throwIf(InstanceRules.metadata(value)));
      tags = tags.map(Instance::withoutRepeats);
      tags.ifPresent(value -> InvalidRequest.throwIf(InstanceRules.tags(value)));
    }
  }

  /** Removes a registered instance, if it has this incarnation; 0 means any. */
  record Deregister(InstanceKey key, long incarnation) implements Command {
    public Deregister {
      requireIncarnation(incarnation);
    }
  }

  /**
   * Ends leases, with their instances and keys. Leases whose instances a service needs for its
   * floor become suspect instead.
   */
  record ExpireLeases(List<Long> leaseIds) implements LeaderCommand {
    public ExpireLeases {
      leaseIds = List.copyOf(leaseIds);
    }
  }

  /**
   * Creates a lease without instances.
   *
   * @param foldedNamespace namespace of the lease's instances and keys; converted to lower case
   * @param ttlMillis 1,000 to {@link Lease#TTL_MILLIS_MAX}
   * @param chosenId id that the client has chosen; 0 if the registry assigns one
   */
  record GrantLease(String foldedNamespace, long ttlMillis, long chosenId) implements Command {
    /** Creates a lease whose id the registry assigns. */
    public GrantLease(String foldedNamespace, long ttlMillis) {
      this(foldedNamespace, ttlMillis, 0);
    }

    public GrantLease {
      foldedNamespace = ServiceKey.foldedNamespace(foldedNamespace);
      Lease.requireGrantableTtl(ttlMillis);
      if (chosenId != 0) {
        requireLeaseId(chosenId);
      }
    }
  }

  /** Ends a lease with its instances and keys, because a client requests it. */
  record RevokeLease(long leaseId) implements Command {
    public RevokeLease {
      requireLeaseId(leaseId);
    }
  }

  /**
   * Changes the lifecycle stage of a registered instance.
   *
   * @param incarnation incarnation that the instance must have; 0 means any
   * @param graceMillis with DRAINING, time until the deadline of the drain, 1,000 to 86,400,000;
   *     else 0
   */
  record SetLifecycle(InstanceKey key, long incarnation, Lifecycle lifecycle, long graceMillis)
      implements Command {
    private static final long GRACE_MILLIS_MAX = 86_400_000;

    public SetLifecycle {
      requireIncarnation(incarnation);
      boolean isDraining = lifecycle == Lifecycle.DRAINING;
      if (isDraining && (graceMillis < 1_000 || graceMillis > GRACE_MILLIS_MAX)) {
        throw new InvalidRequest(
            Rule.OTHER,
            "the grace period of a drain must be 1000 to 86400000 ms, not " + graceMillis);
      }
      if (!isDraining && graceMillis != 0) {
        throw new InvalidRequest(
            Rule.OTHER,
            "only a drain has a grace period, which must otherwise be 0, not " + graceMillis);
      }
    }
  }

  /**
   * Overrides the status of an instance, which need not be registered.
   *
   * @param ttlMillis time until the override expires, 1,000 to 31,622,400,000; 0 means never
   */
  record SetOverride(InstanceKey key, Status status, String actor, String reason, long ttlMillis)
      implements OperatorCommand {
    private static final long TTL_MILLIS_MAX = 31_622_400_000L;

    public SetOverride {
      StatusOverride.requireActor(actor);
      StatusOverride.requireReason(reason);
      if (ttlMillis != 0 && (ttlMillis < 1_000 || ttlMillis > TTL_MILLIS_MAX)) {
        throw new InvalidRequest(
            Rule.OTHER,
            "the TTL of an override must be 1000 to 31622400000 ms, or 0 for none, not "
                + ttlMillis);
      }
    }

    @Override
    public SetOverride by(String other) {
      return new SetOverride(key, status, other, reason, ttlMillis);
    }
  }

  /** Removes an override. */
  record ClearOverride(InstanceKey key) implements Command {}

  /**
   * Sets the spec of a service.
   *
   * @param expectedRevision revision of the last change that the spec must have; 0 if there must be
   *     no spec
   */
  record PutServiceSpec(ServiceSpec spec, OptionalLong expectedRevision) implements Command {
    public PutServiceSpec {
      expectedRevision.ifPresent(Command::requireRevision);
      if (spec.defaultTtlMillis() != 0) {
        Lease.requireTtl(spec.defaultTtlMillis());
      }
      spec.subsets().values().forEach(Filter::requireLogged);
    }
  }

  /**
   * Deletes the spec of a service.
   *
   * @param expectedRevision see {@link PutServiceSpec}
   */
  record DeleteServiceSpec(ServiceKey service, OptionalLong expectedRevision) implements Command {
    public DeleteServiceSpec {
      expectedRevision.ifPresent(Command::requireRevision);
    }
  }

  /**
   * Only advances the replicated clock, to the timestamp of the entry. This ends overrides, drains
   * and sessions whose deadline has passed.
   */
  record PassDeadlines() implements LeaderCommand {}

  /**
   * Engages the guard of a namespace against mass expiry.
   *
   * @param foldedNamespace namespace; converted to lower case
   */
  record EngageGuard(String foldedNamespace) implements LeaderCommand {
    public EngageGuard {
      foldedNamespace = ServiceKey.foldedNamespace(foldedNamespace);
    }
  }

  /**
   * Releases the guard of a namespace, so that its suspect leases may expire.
   *
   * @param foldedNamespace namespace; converted to lower case
   * @param actor the operator, up to 128 bytes; empty when the leader releases the guard
   */
  record ReleaseGuard(String foldedNamespace, String actor) implements OperatorCommand {
    public ReleaseGuard {
      foldedNamespace = ServiceKey.foldedNamespace(foldedNamespace);
      Guard.requireActor(actor);
    }

    @Override
    public ReleaseGuard by(String other) {
      return new ReleaseGuard(foldedNamespace, other);
    }
  }

  /**
   * Marks leases that were not renewed in time, and their instances, as suspect, because a guard
   * keeps them from expiring.
   */
  record SuspectLeases(List<Long> leaseIds) implements LeaderCommand {
    public SuspectLeases {
      leaseIds = List.copyOf(leaseIds);
    }
  }

  /** Removes the mark of {@link SuspectLeases} from leases that were renewed. */
  record TrustLeases(List<Long> leaseIds) implements LeaderCommand {
    public TrustLeases {
      leaseIds = List.copyOf(leaseIds);
    }
  }

  /**
   * Raises the feature level of the cluster, which cannot be lowered. The leader creates this
   * command after it has checked that the software of every member supports the level.
   *
   * @param level 1 or more; see {@link Features}
   * @param isFounding whether the cluster is new, and begins with this level
   */
  record RaiseFeatureLevel(int level, boolean isFounding) implements LeaderCommand {
    /** Creates an operator's raise. */
    public RaiseFeatureLevel(int level) {
      this(level, false);
    }

    public RaiseFeatureLevel {
      if (level < Features.FIRST_LEVEL) {
        throw new InvalidRequest(Rule.OTHER, "feature levels begin with 1, not " + level);
      }
    }
  }

  /**
   * Sets a key.
   *
   * @param foldedNamespace namespace; converted to lower case
   * @param leaseId lease of the key, in the same namespace; 0 for none
   * @param expectedRevision revision of the last change that the key must have; 0 if the key must
   *     not exist
   * @param putOfSameValueCreatesRevision see {@link CommandRules#putOfSameValueCreatesRevision}
   */
  record PutKey(
      String foldedNamespace,
      String key,
      ByteString value,
      long leaseId,
      OptionalLong expectedRevision,
      boolean putOfSameValueCreatesRevision)
      implements Command {
    /** Creates a put that changes nothing if the key already has this value and lease. */
    public PutKey(
        String foldedNamespace,
        String key,
        ByteString value,
        long leaseId,
        OptionalLong expectedRevision) {
      this(foldedNamespace, key, value, leaseId, expectedRevision, false);
    }

    public PutKey {
      foldedNamespace = ServiceKey.foldedNamespace(foldedNamespace);
      KeyRules.requireKey(key);
      KeyRules.requireStorable(value);
      if (leaseId != 0) {
        requireLeaseId(leaseId);
      }
      expectedRevision.ifPresent(Command::requireRevision);
    }
  }

  /**
   * Deletes a key, or all keys with a prefix.
   *
   * @param foldedNamespace namespace; converted to lower case
   * @param expectedRevision see {@link PutKey}; only for a single key
   */
  record DeleteKeys(
      String foldedNamespace, String key, boolean isPrefix, OptionalLong expectedRevision)
      implements Command {
    public DeleteKeys {
      foldedNamespace = ServiceKey.foldedNamespace(foldedNamespace);
      if (isPrefix) {
        KeyRules.requirePrefix(key);
      } else {
        KeyRules.requireKey(key);
      }
      expectedRevision.ifPresent(Command::requireRevision);
      if (isPrefix && expectedRevision.isPresent()) {
        throw new InvalidRequest(
            Rule.OTHER, "only the deletion of a single key can have an expected revision");
      }
    }
  }

  /**
   * Executes one of two lists of operations on keys, depending on conditions, atomically.
   *
   * @param foldedNamespace namespace of all keys; converted to lower case
   * @param compares the conditions; see {@link KeyLimits#operations} for the length of each list
   * @param success operations to execute if all conditions hold, in order
   * @param failure operations to execute if a condition does not hold, in order
   * @param putOfSameValueCreatesRevision see {@link CommandRules#putOfSameValueCreatesRevision}
   */
  record Transact(
      String foldedNamespace,
      List<Compare> compares,
      List<KeyOperation> success,
      List<KeyOperation> failure,
      boolean putOfSameValueCreatesRevision)
      implements Command {

    /**
     * Creates a transaction whose puts change nothing if the key already has this value and lease.
     */
    public Transact(
        String foldedNamespace,
        List<Compare> compares,
        List<KeyOperation> success,
        List<KeyOperation> failure) {
      this(foldedNamespace, compares, success, failure, false);
    }

    public Transact {
      foldedNamespace = ServiceKey.foldedNamespace(foldedNamespace);
      compares = List.copyOf(compares);
      success = List.copyOf(success);
      failure = List.copyOf(failure);
      requireLengths(KeyLimits.RAISED, compares, success, failure);
      requireDistinctPuts("success", success);
      requireDistinctPuts("failure", failure);
    }

    /** The values that the transaction compares or sets. */
    public Stream<ByteString> values() {
      return Stream.concat(
              compares.stream().map(Compare::target),
              Stream.concat(success.stream(), failure.stream()))
          .mapMulti((part, values) -> {
            if (part instanceof Compare.Target.Value(var value)) {
              values.accept(value);
            } else if (part instanceof KeyOperation.Put put) {
              values.accept(put.value());
            }
          });
    }

    /** Checks the lists of a transaction against these limits. */
    public static void requireLengths(
        KeyLimits limits, List<?> compares, List<?> success, List<?> failure) {
      requireLength("compares", compares, limits);
      requireLength("success", success, limits);
      requireLength("failure", failure, limits);
    }

    /** Returns whether neither list of operations changes anything. */
    public boolean isReadOnly() {
      return Stream.concat(success.stream(), failure.stream())
          .allMatch(step -> step instanceof KeyOperation.Get || step instanceof KeyOperation.Range);
    }

    private static void requireDistinctPuts(String what, List<KeyOperation> operations) {
      var keys = new HashSet<String>();
      for (var operation : operations) {
        if (operation instanceof KeyOperation.Put put && !keys.add(put.key())) {
          throw new InvalidRequest(Rule.OTHER, what + " sets a key twice: " + put.key());
        }
      }
    }

    private static void requireLength(String what, List<?> list, KeyLimits limits) {
      if (list.size() > limits.operations()) {
        throw new InvalidRequest(
            Rule.OTHER,
            "a transaction has at most %d %s, not %d"
                .formatted(limits.operations(), what, list.size()));
      }
    }
  }

  /**
   * Drops the oldest revisions of the change log, up to {@link #REVISIONS_MAX} at a time.
   *
   * @param revision the first revision to keep, 1 or more; may be a future revision, to drop all
   */
  record CompactChanges(long revision) implements LeaderCommand {
    /** The maximum number of revisions that one command drops. */
    public static final int REVISIONS_MAX = 1_000;

    public CompactChanges {
      if (revision < 1) {
        throw new InvalidRequest(Rule.OTHER, "revisions begin with 1, not " + revision);
      }
    }
  }

  /**
   * Records the highest revision below which clients need no history. Drops nothing.
   *
   * @param revision in the numbers of the client's protocol
   */
  record AnnounceCompaction(long revision) implements Command {}

  /** Records a host, and describes instances on it. The namespace is converted to lower case. */
  record PutHost(PutHostRequest request) implements Command {
    public PutHost {
      var folded = request.toBuilder();
      folded
          .getHostBuilder()
          .setNamespace(ServiceKey.foldedNamespace(request.getHost().getNamespace()));
      request = folded.build();
      // Only now: members check the folded request, which may be larger, and stop if it is invalid.
      InvalidRequest.throwIf(HostRules.request(request));
    }
  }

  /** Removes a host, or an instance that it has lost. The namespace is converted to lower case. */
  record RemoveHost(RemoveHostRequest request) implements Command {
    public RemoveHost {
      InvalidRequest.throwIf(HostRules.name(request.getName()));
      request =
          request.toBuilder()
              .setNamespace(ServiceKey.foldedNamespace(request.getNamespace()))
              .build();
    }
  }

  /** Opens a client session. */
  record OpenSession() implements Command {}

  /** Changes the access rules. */
  record EditAccess(AccessEdit edit) implements Command {}

  /** The lease that a registration requests. */
  sealed interface LeaseChoice {
    /**
     * A new lease, which ends once it has neither instances nor keys.
     *
     * @param ttlMillis 1,000 to 86,400,000
     */
    record NewLease(long ttlMillis) implements LeaseChoice {
      public NewLease {
        Lease.requireTtl(ttlMillis);
      }
    }

    /**
     * A {@link NewLease} with the default TTL: the shortest default TTL in the specs of the
     * services, or {@link Lease#TTL_MILLIS_DEFAULT} if they have none.
     */
    record DefaultLease() implements LeaseChoice {}

    /**
     * An existing lease.
     *
     * @param leaseId positive
     */
    record ExistingLease(long leaseId) implements LeaseChoice {
      public ExistingLease {
        requireLeaseId(leaseId);
      }
    }
  }

  private static void requireLeaseId(long leaseId) {
    if (leaseId <= 0) {
      throw new InvalidRequest(Rule.OTHER, "the lease id must be positive, not " + leaseId);
    }
  }

  private static void requireRevision(long revision) {
    if (revision < 0) {
      throw new InvalidRequest(
          Rule.OTHER, "the expected revision must not be negative: " + revision);
    }
  }

  private static void requireIncarnation(long incarnation) {
    if (incarnation < 0) {
      throw new InvalidRequest(Rule.OTHER, "the incarnation must not be negative: " + incarnation);
    }
  }
}
