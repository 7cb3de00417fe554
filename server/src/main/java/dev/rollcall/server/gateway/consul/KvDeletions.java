package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.ChangeLogReader;
import dev.rollcall.store.ChangedPaths;
import dev.rollcall.store.LoggedRevision;
import dev.rollcall.store.command.Change;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The revisions at which Consul's keys and sessions were last deleted, since a deletion must raise
 * the index of a query too. They are read from the change log on demand, and old ones are
 * forgotten, as in Consul. Thread-safe; may wait for a disk.
 */
final class KvDeletions {
  /** Limits the time that the first request after a start or a long pause waits. */
  private static final int REVISIONS_MAX = 100_000;

  /** The memory of an entry, apart from its name. */
  private static final int ENTRY_BYTES = 160;

  private static final ChangedPaths ALL = ChangedPaths.keys(KvStore.NAMESPACE, "");

  private final long bytesMax;

  /** Not a monitor, which would pin a virtual thread to its carrier. Guards the other fields. */
  private final ReentrantLock lock = new ReentrantLock();

  private final NavigableMap<String, Long> revisions = new TreeMap<>();
  private final SequencedSet<String> oldestFirst = new LinkedHashSet<>();
  private long bytes;
  private long readRevision;

  /** Creates an empty list that takes at most this much memory. */
  KvDeletions(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Returns the revision of the last deletion of the selected keys or their locks; 0 if none is
   * known.
   *
   * @param revision later deletions are ignored
   */
  long last(ReadView view, KvSelection selection, long revision) {
    lock.lock();
    try {
      if (readRevision < revision) {
        readRevision = view.readKeyLog(KvStore.NAMESPACE, this::read);
      }
      long last = 0;
      for (var deletion : revisions.tailMap(selection.name(), true).entrySet()) {
        if (!selection.contains(deletion.getKey())) {
          break;
        }
        last = deletion.getValue() <= revision ? Math.max(last, deletion.getValue()) : last;
      }
      return last;
    } finally {
      lock.unlock();
    }
  }

  private long read(ChangeLogReader log) {
    long last = log.lastRevision();
    long from = Math.max(log.firstRevision(), Math.max(readRevision, last - REVISIONS_MAX) + 1);
    return log.search(ALL, from, last, Integer.MAX_VALUE, this::addAll);
  }

  private boolean addAll(LoggedRevision logged) {
    for (Change change : logged.changes().changes()) {
      if (change instanceof Change.KeyDeleted deleted
          && deleted.namespace().equals(KvStore.NAMESPACE)
          && !deleted.key().startsWith(KvItem.DELAY)) {
        add(KvItem.valueName(deleted.key()), logged.revision());
      }
    }
    return true;
  }

  private void add(String name, long revision) {
    if (revisions.put(name, revision) == null) {
      bytes += bytes(name);
    }
    oldestFirst.addLast(name);
    while (bytes > bytesMax) {
      String oldest = oldestFirst.removeFirst();
      revisions.remove(oldest);
      bytes -= bytes(oldest);
    }
  }

  private static long bytes(String name) {
    return ENTRY_BYTES + 2L * name.length();
  }
}
