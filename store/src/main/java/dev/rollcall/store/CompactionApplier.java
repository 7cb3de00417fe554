package dev.rollcall.store;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.InstanceTable;
import dev.rollcall.store.instance.ServiceKey;

/**
 * Drops the beginning of the change log (docs/adr/0012-what-outlives-the-change-log.md). A row is
 * deleted together with all data that a restart would load from it, so that every node drops this
 * data at the same entry. Creates no revision. Used only by the apply thread.
 */
final class CompactionApplier {
  private final Counters counters;
  private final InstanceTable instances;
  private final ChangeLogSize changeLog;
  private final RowWriter rows;

  CompactionApplier(
      Counters counters, InstanceTable instances, ChangeLogSize changeLog, RowWriter rows) {
    this.counters = counters;
    this.instances = instances;
    this.changeLog = changeLog;
    this.rows = rows;
  }

  Outcome apply(Command.CompactChanges command) {
    long first = counters.compactRevision;
    long end =
        Math.min(
            first + Command.CompactChanges.REVISIONS_MAX,
            Math.min(command.revision(), counters.revision + 1));
    if (end > first) {
      for (long revision = first; revision < end; revision++) {
        rows.deleteChanges(revision);
      }
      instances.dropBelow(end, new Rows());
      changeLog.dropBelow(end);
      counters.compactRevision = end;
    }
    return new Outcome.ChangesCompacted(counters.revision, counters.compactRevision);
  }

  Outcome apply(Command.AnnounceCompaction command) {
    boolean isNew = command.revision() > counters.announcedCompaction;
    counters.announcedCompaction = Math.max(counters.announcedCompaction, command.revision());
    return new Outcome.CompactionAnnounced(counters.revision, isNew);
  }

  /** Writes the revisions of services to rows. */
  private final class Rows implements InstanceTable.RevisionStore {
    @Override
    public void keep(ServiceKey service, long revision) {
      rows.putRevision(service, revision);
    }

    @Override
    public void drop(ServiceKey service) {
      rows.deleteRevision(service);
    }
  }
}
