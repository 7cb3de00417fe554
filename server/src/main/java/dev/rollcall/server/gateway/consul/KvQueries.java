package dev.rollcall.server.gateway.consul;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.consul.ConsulQuery.Freshness;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.spi.Members;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.keys.KeyWait;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.WatchedChange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Reads keys and sessions, and waits for their changes. The index of a query is the revision of the
 * last change of what it selects, since clients take each new index for a change. Thread-safe.
 */
final class KvQueries {
  /** The index of keys that never existed. Clients do not wait with an index of 0. */
  private static final long FIRST_INDEX = 1;

  private static final long DELETIONS_BYTES_MAX = 8 << 20;
  private static final long CATCH_UP_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final RequestHandler handler;
  private final Clock clock;
  private final Supplier<Members> members;
  private final ByteString historyId;
  private final KvDeletions deletions = new KvDeletions(DELETIONS_BYTES_MAX);

  KvQueries(NodeParts parts) {
    handler = parts.handler();
    clock = parts.clock();
    members = parts.members();
    historyId = parts.node().historyId();
  }

  /**
   * Answers a query, with the headers of a blocking query.
   *
   * @param body creates the response from all keys and the selected ones
   */
  HttpAnswer answer(
      Call call,
      ConsulQuery query,
      KvSelection selection,
      BiFunction<KeyView, List<KeyEntry>, HttpAnswer> body) {
    boolean isStale = query.freshness() == Freshness.STALE;
    FreshView reading =
        Answers.await(
            handler.read(call, isStale ? new Consistency.Any() : new Consistency.Linearizable()));
    KeyView keys = reading.view().keys(KvStore.READ);
    List<KeyEntry> entries = selection.entries(keys);
    long index = index(reading.view(), keys, selection, entries);
    if (query.index() <= keys.revision()) {
      // The client's index may be that of a deletion which this node has forgotten.
      index = Math.max(index, query.index());
    }
    return body.apply(keys, entries)
        .with("X-Consul-Index", Long.toString(index))
        .with("X-Consul-KnownLeader", Boolean.toString(members.get().leader().isPresent()))
        .with("X-Consul-LastContact", Long.toString(reading.lagMillis()));
  }

  private long index(ReadView view, KeyView keys, KvSelection selection, List<KeyEntry> entries) {
    long index = FIRST_INDEX;
    boolean needsDeletions = selection.isPrefix() || entries.isEmpty();
    for (KeyEntry entry : entries) {
      if (entry.key().startsWith(KvItem.VALUE)) {
        KvItem item = KvItem.of(entry, keys);
        index = Math.max(index, item.modifyIndex());
        needsDeletions = needsDeletions || item.isOrphaned();
      } else {
        index = Math.max(index, entry.modRevision());
      }
    }
    return needsDeletions
        ? Math.max(index, deletions.last(view, selection, keys.revision()))
        : index;
  }

  /**
   * Waits until the index of a selection exceeds the client's. Does not block.
   *
   * @return a future that the caller may complete to give up
   */
  CompletableFuture<Void> awaitChange(Caller caller, KvSelection selection, long seen) {
    var changed = new CompletableFuture<Void>();
    var unused =
        CompletableFuture.runAsync(
                () -> watch(caller, selection, seen, changed), Thread::startVirtualThread)
            .exceptionally(thrown -> {
              changed.completeExceptionally(thrown);
              return null;
            });
    return changed;
  }

  private void watch(
      Caller caller, KvSelection selection, long seen, CompletableFuture<Void> changed) {
    ReadView view = handler.view(caller);
    if (seen > Math.max(FIRST_INDEX, view.status().revision())) {
      // The index is from a node that is ahead of this one. If it is from before a restore, the
      // read fails, and the client gets a lower index.
      var soon = new Call(caller, clock.nanoTime() + CATCH_UP_NANOS_MAX);
      view = Answers.await(handler.read(soon, new Consistency.MinRevision(seen))).view();
    }
    KeyView keys = view.keys(KvStore.READ);
    if (index(view, keys, selection, selection.entries(keys)) > seen) {
      changed.complete(null);
      return;
    }
    var from =
        CreateWatch.newBuilder()
            .setNamespace(KvStore.NAMESPACE)
            .setStartRevision(keys.revision() + 1)
            .setHistoryId(historyId);
    CompletableFuture<Void> watch =
        KeyWait.begin(handler, caller, from, change -> selection.contains(valueName(change)));
    var unused = watch.whenComplete((nothing, thrown) -> changed.complete(null));
    unused = changed.whenComplete((nothing, thrown) -> watch.complete(null));
  }

  private static String valueName(WatchedChange change) {
    return KvItem.valueName(
        change.hasKeyPut() ? change.getKeyPut().getKey() : change.getKeyDeleted().getKey());
  }
}
