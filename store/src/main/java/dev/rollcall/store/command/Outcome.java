package dev.rollcall.store.command;

import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.RegisteredSpec;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyResult;
import java.util.List;
import java.util.Optional;

/** The outcome of a command. Every node computes the same one. */
public sealed interface Outcome {
  /**
   * The revision of the registry after the command; for a repeated command, after its first
   * execution.
   */
  long revision();

  /** The command was refused and had no effect. An earlier attempt may have had one. */
  sealed interface Refused extends Outcome {}

  /**
   * The command was refused before its session was checked for a stored outcome. So even in a
   * session, an earlier attempt may have been executed.
   */
  sealed interface RefusedBeforeSessionLookup extends Refused {}

  /** The instances are registered under this lease. */
  record Registered(long revision, long leaseId, long ttlMillis) implements Outcome {}

  /** The instance was updated; the revision is that of its last change. */
  record Updated(long revision, RegisteredInstance instance) implements Outcome {}

  /** The instance was removed. */
  record Deregistered(long revision) implements Outcome {}

  /**
   * {@code leases} leases were ended, with {@code instances} instances. Leases that did not exist,
   * or that a service needs for its floor, are not counted.
   */
  record LeasesExpired(long revision, int leases, int instances) implements Outcome {}

  /** The lease was created, without instances and keys. */
  record LeaseGranted(long revision, long leaseId, long ttlMillis) implements Outcome {}

  /** The lease was ended, with {@code instances} instances. */
  record LeaseRevoked(long revision, int instances) implements Outcome {}

  /** The override was set; the revision is that of the instance's change, if it is registered. */
  record OverrideSet(long revision, StatusOverride override) implements Outcome {}

  /**
   * The override was removed; the revision is that of the instance's change, if there was one.
   *
   * @param existed whether there was an override
   */
  record OverrideCleared(long revision, boolean existed) implements Outcome {}

  /** The spec was set; the revision is that of its last change. */
  record SpecPut(long revision, RegisteredSpec spec) implements Outcome {}

  /** The spec was deleted. */
  record SpecDeleted(long revision) implements Outcome {}

  /** The guard of the namespace is engaged. */
  record GuardEngaged(long revision) implements Outcome {}

  /** The guard of the namespace is released; its {@code suspects} suspect leases may expire. */
  record GuardReleased(long revision, int suspects) implements Outcome {}

  /**
   * {@code leases} leases and {@code instances} of their instances were marked as suspect, or as no
   * longer suspect.
   */
  record LeasesMarked(long revision, int leases, int instances) implements Outcome {}

  /** The cluster has this feature level. */
  record FeatureLevelRaised(long revision, int level) implements Outcome {}

  /**
   * The key was set; the revision is that of its last change.
   *
   * @param entry without its value
   * @param previous the key before, without its value
   */
  record KeyPut(long revision, KeyEntry entry, Optional<KeyEntry> previous) implements Outcome {}

  /** {@code keys} keys were deleted; if this is 0, the revision is that of the last change. */
  record KeysDeleted(long revision, int keys) implements Outcome {}

  /**
   * The transaction was executed; if it changed nothing, the revision is that of the last change.
   *
   * @param succeeded whether all conditions held
   * @param results one for each executed operation
   */
  record Transacted(long revision, boolean succeeded, List<KeyResult> results) implements Outcome {
    public Transacted {
      results = List.copyOf(results);
    }
  }

  /**
   * The change log begins with {@code compactRevision}, which is the next revision if the log is
   * empty.
   */
  record ChangesCompacted(long revision, long compactRevision) implements Outcome {}

  /**
   * The compaction was recorded.
   *
   * @param isNew whether its revision is higher than all that were announced before
   */
  record CompactionAnnounced(long revision, boolean isNew) implements Outcome {}

  /** The session was opened. */
  record SessionOpened(long revision, long sessionId) implements Outcome {}

  /** The outcome of a change of the access rules. */
  sealed interface OfAccess extends Outcome {}

  /**
   * The access rules are as requested.
   *
   * @param isChanged whether they were different before
   */
  record AccessEdited(long revision, boolean isChanged) implements OfAccess {}

  /** The edit would remove the last administrator. */
  record LastAdministrator(long revision) implements OfAccess, Refused {}

  /** There would be too many roles, grants or tokens. */
  record TooManyRules(long revision) implements OfAccess, Refused {}

  /**
   * A right was revoked after the command had been allowed and before it was applied; it was not
   * executed.
   *
   * @param epoch current epoch of the rules
   */
  record AccessOutdated(long revision, long epoch)
      implements OfAccess, RefusedBeforeSessionLookup {}

  /** The entry has no command. */
  record Nothing(long revision) implements Outcome {}

  /** The instance does not exist. */
  record InstanceNotFound(long revision, InstanceKey key) implements Refused {}

  /** The service has no spec. */
  record SpecNotFound(long revision) implements Refused {}

  /**
   * The object has another revision than expected.
   *
   * @param actual revision of its last change; 0 if it does not exist
   */
  record RevisionMismatch(long revision, long actual) implements Refused {}

  /** The guard of the namespace is not engaged. */
  record GuardNotEngaged(long revision) implements Outcome {}

  /** The cluster has a higher feature level, which cannot be lowered. */
  record FeatureLevelHigher(long revision, int agreed) implements Refused {}

  /** The command needs a higher feature level than the cluster has; it was not executed. */
  record FeatureLevelTooLow(long revision, int needed, int agreed)
      implements RefusedBeforeSessionLookup {}

  /** The lease does not exist. */
  record LeaseNotFound(long revision, long leaseId) implements Refused {}

  /** The id that the client has chosen belongs to an existing lease. */
  record LeaseExists(long revision, long leaseId) implements Refused {}

  /** A host was recorded or removed, unless the catalog was as requested already. */
  record HostEdited(long revision, boolean isChanged) implements Outcome {}

  /** A live host of another machine or role has the name, or another host has the lease. */
  record HostInUse(long revision) implements Refused {}

  /** The descriptions on the host would exceed the limit in number or size. */
  record HostFull(long revision) implements Refused {}

  /** The lease would have more instances than allowed. */
  record LeaseFull(long revision, long leaseId, int instancesMax) implements Refused {}

  /** The keys of the lease would exceed the limit in number or size. */
  record LeaseKeysFull(long revision, long leaseId) implements Refused {}

  /** The command would delete or read more keys than allowed. */
  record TooManyKeys(long revision) implements Refused {}

  /**
   * The incarnation in the command is lower than {@code incarnation}, that of the registered
   * instance, or not higher than that of the last removed registration.
   */
  record StaleIncarnation(long revision, InstanceKey key, long incarnation) implements Refused {}

  /** The instance is registered with the same incarnation and other content. */
  record IncarnationReused(long revision, InstanceKey key) implements Refused {}

  /** The lease belongs to another namespace than the instances or keys in the command. */
  record LeaseOfOtherNamespace(long revision, long leaseId) implements Refused {}

  /** The session does not exist; the command was not executed. */
  record SessionExpired(long revision, long sessionId) implements RefusedBeforeSessionLookup {}

  /**
   * The outcome of this sequence number was acknowledged or dropped; the command was not executed
   * again.
   */
  record RequestTooOld(long revision, long sequence) implements RefusedBeforeSessionLookup {}
}
