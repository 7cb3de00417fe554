package dev.rollcall.store.model;

import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.command.RevisionChanges;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InstanceState;
import dev.rollcall.store.instance.Lifecycle;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.RegisteredSpec;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.lease.Guard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rules of the registry, implemented as simply as possible (docs/architecture.md, decisions 7
 * and 13), without indexes and storage. Shares only values and the catalog's rules with the store.
 */
public final class ModelRegistry {
  private static final Limits LIMITS = new Limits(1_000, 1_024, 3_600_000);

  /**
   * The limits, which are repeated here on purpose instead of using those of the store.
   *
   * @param instancesPerLease maximum number of instances of a lease
   * @param outcomesPerSession maximum number of stored outcomes of a session
   * @param sessionMillis time after the last write at which a session ends
   */
  private record Limits(int instancesPerLease, int outcomesPerSession, long sessionMillis) {}

  private record Removal(long incarnation, long revision) {}

  private final TreeMap<InstanceKey, RegisteredInstance> live = new TreeMap<>();
  private final Map<InstanceKey, Instance> asRegistered = new HashMap<>();
  private final Map<InstanceKey, Removal> removals = new HashMap<>();
  private final ModelLeases leases = new ModelLeases();
  private final ModelSessions sessions =
      new ModelSessions(LIMITS.outcomesPerSession, LIMITS.sessionMillis);

  private final ModelOverrides overrides = new ModelOverrides();
  private final ModelSpecs specs = new ModelSpecs();
  private final ModelLevels levels = new ModelLevels();
  private final ModelKeys keys = new ModelKeys(levels);
  private final ModelCatalog catalog = new ModelCatalog(this, leases, keys);
  private final ModelAccess access = new ModelAccess();
  private final ModelChanges changes = new ModelChanges();

  private final Features features;
  private List<RevisionChanges> changesOfEntry = List.of();
  private final List<Long> leasesEnded = new ArrayList<>();
  private long revision;
  private long wallMillis;

  /** Creates an empty registry. Commands need the levels of these features. */
  public ModelRegistry(Features features) {
    this.features = features;
  }

  /**
   * All changes of the last entry, in order of revision. The entry can have two revisions: the
   * first for passed deadlines, the second for its command.
   */
  public List<RevisionChanges> changes() {
    return changesOfEntry;
  }

  /** Returns the change log, from the compact revision on, without the links between revisions. */
  public Collection<RevisionChanges> changeLog() {
    return changes.log();
  }

  /** Returns the revision of the last change of each known service. */
  public Map<ServiceKey, Long> serviceRevisions() {
    return changes.serviceRevisions();
  }

  /** Returns the guards that were ever engaged, by folded namespace. */
  public Map<String, Guard> guards() {
    return leases.guards();
  }

  /** The ids of the suspect leases. */
  public Set<Long> suspects() {
    return leases.suspects();
  }

  /** The current overrides, by key. */
  public Map<InstanceKey, StatusOverride> overrides() {
    return overrides.all();
  }

  /** All specs. */
  public Map<ServiceKey, RegisteredSpec> specs() {
    return specs.all();
  }

  /** All keys, by folded namespace, in order of key. */
  public Map<String, List<KeyEntry>> keys() {
    return keys.byNamespace();
  }

  /** The leases that the last command ended. */
  public List<Long> leasesEnded() {
    return List.copyOf(leasesEnded);
  }

  /** Returns the revision of the last change. */
  public long revision() {
    return revision;
  }

  /** Returns the revision at which the change log begins. */
  public long compactRevision() {
    return changes.compactRevision();
  }

  /** Returns whether the service has instances or a spec. */
  private boolean exists(ServiceKey service) {
    return specs.of(service).isPresent()
        || live.keySet().stream().anyMatch(key -> key.service().equals(service));
  }

  /** Returns the agreed feature level. */
  public int featureLevel() {
    return levels.agreed();
  }

  /** Returns the level with which the cluster began; 0 if that was below 6. */
  public int foundingLevel() {
    return levels.founding();
  }

  /** Returns the registered instances, in order of key. */
  public Map<InstanceKey, RegisteredInstance> live() {
    return live;
  }

  /** The ids of all leases, in order. */
  public List<Long> leases() {
    return leases.ids();
  }

  /** Returns the TTL of an existing lease. */
  public long ttlMillis(long leaseId) {
    return leases.get(leaseId).ttlMillis();
  }

  /** Returns the access rules. */
  public ModelAccess access() {
    return access;
  }

  /** Returns whether a lease has keys. */
  public boolean hasKeys(long leaseId) {
    return keys.hasKeys(leaseId);
  }

  /** Returns the number of open sessions. */
  public int sessions() {
    return sessions.size();
  }

  /** The replicated wall clock. */
  public long wallMillis() {
    return wallMillis;
  }

  /**
   * Applies the next entry of the log; returns its outcome.
   *
   * @param entryMillis wall clock timestamp of the entry
   * @param request empty for an entry without a command
   */
  public Outcome apply(long entryMillis, Optional<Request> request) {
    wallMillis = Math.max(wallMillis, entryMillis);
    changes.begin();
    leasesEnded.clear();
    sessions.advanceTo(wallMillis);
    passDeadlines();
    var outcome = executeRequest(request);
    changesOfEntry = changes.end(wallMillis, this::exists);
    return outcome;
  }

  private Outcome executeRequest(Optional<Request> request) {
    if (request.isEmpty()) {
      return new Outcome.Nothing(revision);
    }
    if (access.isOutdated(request.get())) {
      return new Outcome.AccessOutdated(revision, access.epoch());
    }
    String caller = request.get().caller().name();
    access.setCaller(caller);
    changes.setCaller(caller);
    sessions.setCaller(caller, access.isEnforced());
    var outcome = executeInSession(request.get());
    access.setOwner(leases.ids());
    return outcome;
  }

  private Outcome executeInSession(Request request) {
    var command = request.command();
    return request
        .repeat()
        .map(repeat -> sessions.executeOnce(repeat, revision, () -> execute(command)))
        .orElseGet(() -> execute(command));
  }

  private Outcome execute(Command command) {
    int needed = features.needed(command);
    if (needed > levels.agreed()) {
      return new Outcome.FeatureLevelTooLow(revision, needed, levels.agreed());
    }
    catalog.begin(revision);
    return switch (command) {
      case Command.Register register -> register(register);
      case Command.Update update -> update(update);
      case Command.Deregister deregister -> deregister(deregister);
      case Command.ExpireLeases expire -> expire(expire);
      case Command.GrantLease grant -> leases.grant(grant, revision);
      case Command.RevokeLease revoke -> revoke(revoke.leaseId());
      case Command.EngageGuard engage -> {
        leases.engage(engage.foldedNamespace(), wallMillis, keys::hasKeys);
        yield new Outcome.GuardEngaged(revision);
      }
      case Command.ReleaseGuard release ->
          leases.release(release, revision, wallMillis, keys::hasKeys);
      case Command.PutHost put -> catalog.editor().apply(put);
      case Command.RemoveHost remove -> catalog.editor().apply(remove);
      case Command.SuspectLeases suspect -> mark(suspect.leaseIds(), true);
      case Command.TrustLeases trust -> mark(trust.leaseIds(), false);
      case Command.EditAccess(var edit) -> access.apply(edit, revision, wallMillis);
      case Command.OpenSession open -> new Outcome.SessionOpened(revision, sessions.open());
      case Command.SetLifecycle set -> setLifecycle(set);
      case Command.SetOverride set -> setOverride(set);
      case Command.ClearOverride clear -> {
        boolean existed = overrides.remove(clear.key());
        yield new Outcome.OverrideCleared(
            setInstanceOverride(clear.key(), Optional.empty()), existed);
      }
      case Command.PutServiceSpec put -> commit(specs.apply(put, revision));
      case Command.DeleteServiceSpec delete -> commit(specs.apply(delete, revision));
      case Command.PutKey put -> commit(keys.apply(put, revision, this::leaseRefusal));
      case Command.DeleteKeys delete -> commit(keys.apply(delete, revision));
      case Command.Transact transact -> commit(keys.apply(transact, revision, this::leaseRefusal));
      case Command.PassDeadlines pass -> new Outcome.Nothing(revision);
      case Command.RaiseFeatureLevel raise -> levels.apply(raise, revision);
      case Command.AnnounceCompaction announce -> keys.apply(announce, revision);
      case Command.CompactChanges(long first) -> {
        long from = changes.compact(first, revision);
        // The record of a removed instance is dropped together with the change that removed it.
        removals.values().removeIf(each -> each.revision() < from);
        yield new Outcome.ChangesCompacted(revision, from);
      }
    };
  }

  /** Assigns a revision to the changes of a command, if there are any, and ends empty leases. */
  private Outcome commit(ModelResult result) {
    revision += result.changes().isEmpty() ? 0 : 1;
    result.changes().forEach(this::addChange);
    endEmptyLeases();
    return result.outcome();
  }

  private Optional<Outcome> leaseRefusal(String namespace, long leaseId) {
    if (leaseId != 0 && !isUsable(leaseId)) {
      return Optional.of(new Outcome.LeaseNotFound(revision, leaseId));
    }
    return leaseId != 0 && !leases.get(leaseId).foldedNamespace().equals(namespace)
        ? Optional.of(new Outcome.LeaseOfOtherNamespace(revision, leaseId))
        : Optional.empty();
  }

  boolean isUsable(long leaseId) {
    return leases.has(leaseId) && access.mayUse(leaseId);
  }

  private void passDeadlines() {
    var withPassedDeadline = ModelOverrides.withPassedDeadline(live, wallMillis);
    overrides.removeExpired(wallMillis);
    if (!withPassedDeadline.isEmpty()) {
      revision++;
      withPassedDeadline.forEach(each -> setState(each, ModelOverrides.at(each, wallMillis)));
    }
  }

  private Outcome setLifecycle(Command.SetLifecycle command) {
    var current = live.get(command.key());
    if (current == null) {
      return new Outcome.InstanceNotFound(revision, command.key());
    }
    long incarnation = current.instance().incarnation();
    if (command.incarnation() != 0 && command.incarnation() != incarnation) {
      return new Outcome.StaleIncarnation(revision, command.key(), incarnation);
    }
    boolean isDrain = command.lifecycle() == Lifecycle.DRAINING;
    long deadline = isDrain ? wallMillis + command.graceMillis() : 0;
    var state = current.state().with(command.lifecycle(), deadline);
    if (state.equals(current.state())) {
      return new Outcome.Updated(current.modRevision(), current);
    }
    revision++;
    return new Outcome.Updated(revision, setState(current, state));
  }

  private Outcome setOverride(Command.SetOverride command) {
    long expires = command.ttlMillis() == 0 ? 0 : wallMillis + command.ttlMillis();
    var override = new StatusOverride(command.status(), command.actor(), command.reason(), expires);
    overrides.put(command.key(), override);
    return new Outcome.OverrideSet(
        setInstanceOverride(command.key(), Optional.of(override)), override);
  }

  /** Sets the override of an instance, if it is registered; returns the revision of the change. */
  private long setInstanceOverride(InstanceKey key, Optional<StatusOverride> override) {
    var current = live.get(key);
    if (current == null) {
      return revision;
    }
    var state = current.state().with(override);
    if (state.equals(current.state())) {
      return current.modRevision();
    }
    revision++;
    setState(current, state);
    return revision;
  }

  private RegisteredInstance setState(RegisteredInstance current, InstanceState state) {
    var now =
        new RegisteredInstance(
            current.instance(), state, current.leaseId(), current.createRevision(), revision);
    live.put(current.instance().key(), now);
    addChange(new Change.Upserted(now, Optional.of(current)));
    return now;
  }

  void addChange(long next, Change change) {
    revision = next;
    addChange(change);
  }

  private void addChange(Change change) {
    changes.add(revision, change);
  }

  private Outcome register(Command.Register command) {
    long given = command.lease() instanceof LeaseChoice.ExistingLease(long id) ? id : 0;
    var refusedLease = leaseRefusal(command.foldedNamespace(), given);
    if (refusedLease.isPresent()) {
      return refusedLease.get();
    }
    var alreadyRegistered = new ArrayList<RegisteredInstance>();
    var newInstances = new ArrayList<Instance>();
    for (Instance each : command.instances()) {
      var refused = refusal(each);
      if (refused.isPresent()) {
        return refused.get();
      }
      var current = live.get(each.key());
      if (current != null && current.instance().incarnation() == each.incarnation()) {
        alreadyRegistered.add(current);
      } else {
        newInstances.add(each);
      }
    }
    if (!alreadyRegistered.isEmpty()) {
      long leaseId = given != 0 ? given : alreadyRegistered.getFirst().leaseId();
      for (RegisteredInstance each : alreadyRegistered) {
        if (each.leaseId() != leaseId || (given == 0 && !newInstances.isEmpty())) {
          return new Outcome.IncarnationReused(revision, each.instance().key());
        }
      }
      if (newInstances.isEmpty()) {
        long first =
            alreadyRegistered.stream()
                .mapToLong(RegisteredInstance::createRevision)
                .max()
                .orElse(0);
        return new Outcome.Registered(first, leaseId, ttlMillis(leaseId));
      }
    }
    return register(command, given, newInstances);
  }

  private Outcome register(Command.Register command, long given, List<Instance> newInstances) {
    long leaseId = given;
    if (given == 0) {
      long ttlMillis =
          command.lease() instanceof LeaseChoice.NewLease(long requested)
              ? requested
              : specs.ttlMillis(command.instances());
      leaseId = leases.add(ttlMillis, command.foldedNamespace(), false);
    } else {
      long added = newInstances.stream().filter(each -> leaseOf(each.key()) != given).count();
      if (instancesOf(given).size() + added > LIMITS.instancesPerLease) {
        return new Outcome.LeaseFull(revision, given, LIMITS.instancesPerLease);
      }
    }
    revision++;
    for (Instance each : newInstances) {
      var state = InstanceState.ofNewRegistration(overrides.of(each.key()));
      var now = new RegisteredInstance(each, state, leaseId, revision, revision);
      var before = Optional.ofNullable(live.put(each.key(), now));
      asRegistered.put(each.key(), each);
      removals.remove(each.key());
      addChange(new Change.Upserted(now, before));
    }
    endEmptyLeases();
    return new Outcome.Registered(revision, leaseId, ttlMillis(leaseId));
  }

  private Optional<Outcome> refusal(Instance instance) {
    var key = instance.key();
    var current = live.get(key);
    long last =
        current != null
            ? current.instance().incarnation()
            : Optional.ofNullable(removals.get(key)).map(Removal::incarnation).orElse(0L);
    boolean isRepeat = current != null && instance.incarnation() == last;
    if (instance.incarnation() <= last && !isRepeat) {
      return Optional.of(new Outcome.StaleIncarnation(revision, key, last));
    }
    boolean isSame =
        current != null
            && (instance.equals(current.instance()) || instance.equals(asRegistered.get(key)));
    return isRepeat && !isSame
        ? Optional.of(new Outcome.IncarnationReused(revision, key))
        : Optional.empty();
  }

  private Outcome update(Command.Update command) {
    var current = live.get(command.key());
    if (current == null) {
      return new Outcome.InstanceNotFound(revision, command.key());
    }
    var old = current.instance();
    if (command.incarnation() != 0 && command.incarnation() != old.incarnation()) {
      return new Outcome.StaleIncarnation(revision, command.key(), old.incarnation());
    }
    if (command.expectedRevision() != 0 && command.expectedRevision() != current.modRevision()) {
      return new Outcome.RevisionMismatch(revision, current.modRevision());
    }
    var content =
        old.toBuilder()
            .weight(command.weight().orElse(old.weight()))
            .tags(command.tags().orElse(old.tags()))
            .metadata(command.metadata().orElse(old.metadata()))
            .status(command.status().orElse(old.status()))
            .build();
    if (content.equals(old)) {
      return new Outcome.Updated(current.modRevision(), current);
    }
    var now =
        new RegisteredInstance(
            content, current.state(), current.leaseId(), current.createRevision(), ++revision);
    live.put(command.key(), now);
    addChange(new Change.Upserted(now, Optional.of(current)));
    return new Outcome.Updated(revision, now);
  }

  private Outcome deregister(Command.Deregister command) {
    var current = live.get(command.key());
    if (current == null) {
      var before = removals.get(command.key());
      return before != null && before.incarnation == command.incarnation()
          ? new Outcome.Deregistered(before.revision)
          : new Outcome.InstanceNotFound(revision, command.key());
    }
    long incarnation = current.instance().incarnation();
    if (command.incarnation() != 0 && command.incarnation() != incarnation) {
      return command.incarnation() < incarnation
          ? new Outcome.StaleIncarnation(revision, command.key(), incarnation)
          : new Outcome.InstanceNotFound(revision, command.key());
    }
    revision++;
    catalog.editor().deregistered(current);
    remove(current, Change.Cause.DEREGISTERED);
    endEmptyLeases();
    return new Outcome.Deregistered(revision);
  }

  /**
   * Ends leases in order. The instances of an ended lease no longer count for the floor when the
   * next lease is checked.
   */
  private Outcome expire(Command.ExpireLeases command) {
    long next = revision + 1;
    int expired = 0;
    int removed = 0;
    for (long id : command.leaseIds().stream().distinct().filter(leases::has).toList()) {
      var instances = instancesOf(id);
      if (!keys.hasKeys(id) && specs.areNeededForFloor(live.keySet(), instances)) {
        leases.toMark(List.of(id), true).forEach(kept -> setSuspect(kept, true, next));
      } else {
        revision = instances.isEmpty() && !keys.hasKeys(id) ? revision : next;
        end(id, Change.Cause.EXPIRED);
        expired++;
        removed += instances.size();
      }
    }
    return new Outcome.LeasesExpired(revision, expired, removed);
  }

  /** Marks a lease and its instances; returns the number of changed instances. */
  private int setSuspect(long leaseId, boolean isSuspect, long next) {
    leases.mark(leaseId, isSuspect);
    catalog.editor().suspicionChanged(leaseId);
    var changed =
        instancesOf(leaseId).stream().filter(it -> it.state().isSuspect() != isSuspect).toList();
    revision = changed.isEmpty() ? revision : next;
    changed.forEach(each -> setState(each, each.state().suspect(isSuspect)));
    return changed.size();
  }

  private Outcome revoke(long leaseId) {
    if (!isUsable(leaseId)) {
      return new Outcome.LeaseNotFound(revision, leaseId);
    }
    var instances = instancesOf(leaseId);
    // An empty lease ends without a revision.
    revision += instances.isEmpty() && !keys.hasKeys(leaseId) ? 0 : 1;
    end(leaseId, Change.Cause.DEREGISTERED);
    return new Outcome.LeaseRevoked(revision, instances.size());
  }

  private Outcome mark(List<Long> leaseIds, boolean areSuspect) {
    long next = revision + 1;
    var marked =
        leases.toMark(leaseIds, areSuspect).stream()
            .filter(id -> !(areSuspect && keys.hasKeys(id)))
            .toList();
    int changed = marked.stream().mapToInt(id -> setSuspect(id, areSuspect, next)).sum();
    return new Outcome.LeasesMarked(revision, marked.size(), changed);
  }

  void end(long leaseId, Change.Cause cause) {
    catalog.editor().ending(catalog.lease(leaseId).orElseThrow(), cause);
    instancesOf(leaseId).forEach(each -> remove(each, cause));
    keys.removeKeysOfLease(leaseId).forEach(this::addChange);
    leases.remove(leaseId);
    leasesEnded.add(leaseId);
  }

  private void remove(RegisteredInstance instance, Change.Cause cause) {
    var key = instance.instance().key();
    long incarnation = instance.instance().incarnation();
    live.remove(key);
    removals.put(key, new Removal(incarnation, revision));
    addChange(new Change.Removed(instance, cause));
  }

  private void endEmptyLeases() {
    var leasesWithInstances = new HashSet<Long>();
    live.values().forEach(each -> leasesWithInstances.add(each.leaseId()));
    for (long id : leases()) {
      if (!leasesWithInstances.contains(id) && !keys.hasKeys(id) && !leases.get(id).isGranted()) {
        leases.remove(id);
        leasesEnded.add(id);
      }
    }
  }

  List<RegisteredInstance> instancesOf(long leaseId) {
    return live.values().stream().filter(each -> each.leaseId() == leaseId).toList();
  }

  /** Returns the lease of an instance; 0 if it is not registered. */
  private long leaseOf(InstanceKey key) {
    var current = live.get(key);
    return current == null ? 0 : current.leaseId();
  }
}
