package dev.rollcall.store;

import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.catalog.CatalogEditor;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InstanceTable;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.Tombstone;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.store.lease.LeaseTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies registrations, updates and removals of instances, and requests for leases
 * (docs/architecture.md, decision 13). Each command is atomic and has one revision. Used only by
 * the apply thread.
 */
final class RegistrationApplier {
  private final Counters counters;
  private final InstanceTable instances;
  private final LeaseTable leases;
  private final UsableLeases usableLeases;
  private final RevisionWriter writer;
  private final CatalogEditor catalog;

  RegistrationApplier(
      Counters counters,
      InstanceTable instances,
      LeaseTable leases,
      UsableLeases usableLeases,
      RevisionWriter writer,
      CatalogEditor catalog) {
    this.counters = counters;
    this.instances = instances;
    this.leases = leases;
    this.usableLeases = usableLeases;
    this.writer = writer;
    this.catalog = catalog;
  }

  Outcome apply(Command.Register command) {
    Lease given = null;
    if (command.lease() instanceof LeaseChoice.ExistingLease(long leaseId)) {
      var found = usableLeases.find(leaseId);
      if (found.isEmpty()) {
        return new Outcome.LeaseNotFound(counters.revision, leaseId);
      }
      given = found.get();
      if (!given.foldedNamespace().equals(command.foldedNamespace())) {
        return new Outcome.LeaseOfOtherNamespace(counters.revision, leaseId);
      }
    }
    var newRegistrations = new ArrayList<NewRegistration>(command.instances().size());
    var repeated = new ArrayList<RegisteredInstance>(0);
    for (Instance instance : command.instances()) {
      var live = instances.live(instance.key());
      var refused = refusal(instance, live);
      if (refused.isPresent()) {
        return refused.get();
      }
      if (live != null && live.instance().incarnation() == instance.incarnation()) {
        repeated.add(live);
      } else {
        newRegistrations.add(new NewRegistration(instance, live));
      }
    }
    if (!repeated.isEmpty()) {
      // A response contains one lease, so the instances that are registered already must have the
      // lease of the new ones. If they do not, this is not a repeated request, but another one that
      // reuses incarnations.
      long leaseId = given != null ? given.id() : repeated.getFirst().leaseId();
      for (var live : repeated) {
        if (live.leaseId() != leaseId || (given == null && !newRegistrations.isEmpty())) {
          return new Outcome.IncarnationReused(counters.revision, live.instance().key());
        }
      }
    }
    return newRegistrations.isEmpty()
        ? repeatedOutcome(repeated)
        : register(command, given, newRegistrations);
  }

  Outcome apply(Command.Update command) {
    var live = instances.live(command.key());
    if (live == null) {
      return new Outcome.InstanceNotFound(counters.revision, command.key());
    }
    if (command.incarnation() != 0 && command.incarnation() != live.instance().incarnation()) {
      return new Outcome.StaleIncarnation(
          counters.revision, command.key(), live.instance().incarnation());
    }
    if (command.expectedRevision() != 0 && command.expectedRevision() != live.modRevision()) {
      return new Outcome.RevisionMismatch(counters.revision, live.modRevision());
    }
    var content = updated(live.instance(), command);
    if (content.equals(live.instance())) {
      return new Outcome.Updated(live.modRevision(), live);
    }
    var registered = writer.update(live, content);
    return new Outcome.Updated(writer.commit(), registered);
  }

  Outcome apply(Command.Deregister command) {
    var live = instances.live(command.key());
    if (live == null) {
      var tombstone = instances.tombstone(command.key());
      return tombstone != null && tombstone.incarnation() == command.incarnation()
          ? new Outcome.Deregistered(tombstone.revision())
          : new Outcome.InstanceNotFound(counters.revision, command.key());
    }
    long incarnation = live.instance().incarnation();
    if (command.incarnation() != 0 && command.incarnation() < incarnation) {
      return new Outcome.StaleIncarnation(counters.revision, command.key(), incarnation);
    }
    if (command.incarnation() > incarnation) {
      return new Outcome.InstanceNotFound(counters.revision, command.key());
    }
    catalog.deregistered(live);
    writer.deregister(live);
    return new Outcome.Deregistered(writer.commit());
  }

  Outcome apply(Command.GrantLease command) {
    if (leases.contains(command.chosenId())) {
      return new Outcome.LeaseExists(counters.revision, command.chosenId());
    }
    var lease =
        writer.grantLease(command.ttlMillis(), command.foldedNamespace(), command.chosenId());
    return new Outcome.LeaseGranted(counters.revision, lease.id(), lease.ttlMillis());
  }

  Outcome apply(Command.RevokeLease command) {
    var lease = usableLeases.find(command.leaseId());
    if (lease.isEmpty()) {
      return new Outcome.LeaseNotFound(counters.revision, command.leaseId());
    }
    catalog.ending(lease.get(), Change.Cause.DEREGISTERED);
    writer.endLease(lease.get(), Change.Cause.DEREGISTERED);
    return new Outcome.LeaseRevoked(writer.commitIfChanged(), lease.get().instances().size());
  }

  private Optional<Outcome> refusal(Instance instance, @Nullable RegisteredInstance live) {
    InstanceKey key = instance.key();
    if (live == null) {
      Tombstone tombstone = instances.tombstone(key);
      return tombstone != null && instance.incarnation() <= tombstone.incarnation()
          ? Optional.of(
              new Outcome.StaleIncarnation(counters.revision, key, tombstone.incarnation()))
          : Optional.empty();
    }
    long incarnation = live.instance().incarnation();
    if (instance.incarnation() < incarnation) {
      return Optional.of(new Outcome.StaleIncarnation(counters.revision, key, incarnation));
    }
    // The instance may have been updated since its registration: then a repeated request has the
    // earlier content.
    if (instance.incarnation() == incarnation
        && !instance.equals(live.instance())
        && !instance.equals(instances.registeredContent(live))) {
      return Optional.of(new Outcome.IncarnationReused(counters.revision, key));
    }
    return Optional.empty();
  }

  private Outcome repeatedOutcome(List<RegisteredInstance> repeated) {
    long revision = 0;
    for (var live : repeated) {
      revision = Math.max(revision, live.createRevision());
    }
    long leaseId = repeated.getFirst().leaseId();
    return new Outcome.Registered(
        revision, leaseId, leases.find(leaseId).orElseThrow().ttlMillis());
  }

  private Outcome register(
      Command.Register command, @Nullable Lease given, List<NewRegistration> newRegistrations) {
    var keys =
        newRegistrations.stream()
            .map(registration -> registration.instance().key())
            .sorted()
            .toList();
    Lease lease;
    if (given == null) {
      lease = writer.createLease(ttlMillis(command), command.foldedNamespace(), keys);
    } else {
      lease = given;
      long added =
          newRegistrations.stream()
              .filter(registration -> registration.leaseIdBefore() != given.id())
              .count();
      if (given.instances().size() + added > Lease.INSTANCES_MAX) {
        return new Outcome.LeaseFull(counters.revision, given.id(), Lease.INSTANCES_MAX);
      }
      leases.attach(given.id(), keys);
    }
    for (var registration : newRegistrations) {
      writer.register(registration.instance(), lease.id(), registration.before());
    }
    return new Outcome.Registered(writer.commit(), lease.id(), lease.ttlMillis());
  }

  private long ttlMillis(Command.Register command) {
    return switch (command.lease()) {
      case LeaseChoice.NewLease(long ttlMillis) -> ttlMillis;
      case LeaseChoice.DefaultLease() ->
          command.instances().stream()
              .map(instance -> instances.spec(instance.key().service()))
              .filter(spec -> spec != null && spec.spec().defaultTtlMillis() > 0)
              .mapToLong(spec -> spec.spec().defaultTtlMillis())
              .min()
              .orElse(Lease.TTL_MILLIS_DEFAULT);
      case LeaseChoice.ExistingLease(long leaseId) ->
          throw new Invariant.Violation("lease %d exists already".formatted(leaseId));
    };
  }

  private static Instance updated(Instance live, Command.Update update) {
    return live.toBuilder()
        .weight(update.weight().orElse(live.weight()))
        .tags(update.tags().orElse(live.tags()))
        .metadata(update.metadata().orElse(live.metadata()))
        .status(update.status().orElse(live.status()))
        .build();
  }

  /** A new registration, and the registration that it replaces. */
  private record NewRegistration(Instance instance, @Nullable RegisteredInstance before) {
    /** The lease of the replaced registration; 0 if there was none. */
    long leaseIdBefore() {
      return before == null ? 0 : before.leaseId();
    }
  }
}
