package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.instance.ServiceKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Lets requests with an {@code index} wait for a change, without a thread. Afterwards they are
 * answered like any other request. Thread-safe; no method blocks.
 */
final class BlockingQueries {
  /**
   * The longest wait for this node to reach the index of another. After it the client gets the
   * lower index, and need not wait for minutes to learn of a restore.
   */
  private static final long CATCH_UP_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  /**
   * The wait time is extended by up to this fraction of it at random, so that equal waits do not
   * all end at the same time.
   */
  private static final int JITTER_DIVISOR = 16;

  /**
   * The memory counted for a waiting request: its headers, which may be 8 KiB, and the node's own
   * objects.
   */
  private static final int WAITING_BYTES = 32 << 10;

  private static final HttpAnswer TOO_MANY =
      HttpAnswer.of(503, HttpAnswer.PLAIN, "too many blocking queries are waiting on this node\n")
          .with("Retry-After", "1");

  private final NodeParts parts;
  private final RequestHandler handler;
  private final ResponseMemory memory;
  private final ServiceLists lists;

  BlockingQueries(NodeParts parts, ResponseMemory memory, ServiceLists lists) {
    this.parts = parts;
    handler = parts.handler();
    this.memory = memory;
    this.lists = lists;
  }

  /** Returns a future for the next change of a resource; empty if the client lacks a change. */
  Optional<CompletableFuture<Void>> change(
      ConsulResource resource, ConsulQuery query, Caller caller) {
    if (query.index() == 0 || !handler.permits(caller, CatalogReads.need(resource, query))) {
      return Optional.empty();
    }
    Optional<ServiceKey> service = resource.service(query.namespace());
    ReadView known = handler.view(Caller.NODE);
    long seen = query.index() - 1;
    if (seen > known.status().revision()) {
      // The client has the index from another node, and this node will soon catch up; or it is from
      // before a restore.
      var soon = new Call(caller, parts.clock().nanoTime() + CATCH_UP_NANOS_MAX);
      return Optional.of(
          handler.read(soon, new Consistency.MinRevision(seen)).handle((reading, thrown) -> null));
    }
    if (resource.kind() == ConsulResource.Kind.SERVICES && !query.selectsNodesOrFields()) {
      var changed = new CompletableFuture<Void>();
      awaitNames(query, 0, changed);
      return Optional.of(changed);
    }
    return query.index() < ConsulView.index(known, query.namespace(), service)
        ? Optional.empty()
        : Optional.of(handler.changedInCatalog(service, query.namespace(), seen));
  }

  /**
   * Waits until the future completes or the client's wait time ends. Completes without a response,
   * unless too many requests are waiting.
   */
  CompletableFuture<Optional<HttpAnswer>> within(
      CompletableFuture<Void> changed, ConsulQuery query) {
    if (!memory.reserve(WAITING_BYTES)) {
      changed.complete(null);
      return CompletableFuture.completedFuture(Optional.of(TOO_MANY));
    }
    long millis = query.waitMax().toMillis();
    var end =
        parts
            .timer()
            .schedule(
                () -> changed.complete(null),
                millis + ThreadLocalRandom.current().nextLong(1 + millis / JITTER_DIVISOR),
                TimeUnit.MILLISECONDS);
    return changed.handle((nothing, thrown) -> {
      memory.release(WAITING_BYTES);
      end.cancel(false);
      return Optional.empty();
    });
  }

  /** Completes a future when the names or tags of services differ from those of the client. */
  private void awaitNames(ConsulQuery query, long checkedIndex, CompletableFuture<Void> changed) {
    var unused =
        CompletableFuture.supplyAsync(
                () -> lists.current(query.namespace(), query.index()), Thread::startVirtualThread)
            .whenComplete((listing, thrown) -> {
              // A wait also ends without a change, when the node stops.
              if (thrown != null
                  || listing.index() > query.index()
                  || listing.checkedIndex() == checkedIndex) {
                changed.complete(null);
              } else if (!changed.isDone()) {
                awaitNext(query, listing.checkedIndex(), changed);
              }
            });
  }

  private void awaitNext(ConsulQuery query, long checkedIndex, CompletableFuture<Void> changed) {
    var next = handler.changedInCatalog(Optional.empty(), query.namespace(), checkedIndex - 1);
    // The callback of applyToEither is unlinked from 'changed' when 'next' completes first.
    var unused =
        next.applyToEither(changed, nothing -> true)
            .whenComplete((nothing, thrown) -> {
              next.complete(null);
              awaitNames(query, checkedIndex, changed);
            });
  }
}
