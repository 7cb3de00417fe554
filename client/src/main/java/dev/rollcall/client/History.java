package dev.rollcall.client;

import dev.rollcall.client.changes.Change;
import dev.rollcall.client.internal.transport.BlockingCaller;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.WireCodec;
import dev.rollcall.client.internal.watch.ChangeCodec;
import dev.rollcall.v1.ChangedRevision;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.ListChangesRequest;
import dev.rollcall.v1.ListChangesResponse;
import dev.rollcall.v1.ResolveAtRequest;
import dev.rollcall.v1.ResolveResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Past states and changes, as far back as the registry's change log reaches. Returned by {@link
 * RegistryClient#history}; thread-safe. All methods block, for at most the call timeout per
 * response.
 */
public final class History {
  private final BlockingCaller caller;
  private final Lookups lookups;

  History(BlockingCaller caller, Lookups lookups) {
    this.caller = caller;
    this.lookups = lookups;
  }

  /**
   * Returns the instances of a service as of a past moment.
   *
   * @param lookup selects the instances, like a lookup at that time
   * @param moment the moment, by the cluster's clock
   * @throws RegistryException with {@link Reason#COMPACTED} when the change log no longer reaches
   *     back so far
   */
  public PastService resolveAt(Lookup lookup, Instant moment) {
    Rules.requireName("service", lookup.service());
    var lookupRequest = lookups.request(lookup);
    var request =
        ResolveAtRequest.newBuilder().setLookup(lookupRequest).setAtMillis(moment.toEpochMilli());
    ResolveResponse first = call(request.build());
    Map<String, ServiceInstance> instances = new LinkedHashMap<>();
    Lookups.add(instances, first);
    // Request the other pages at the revision of the first, because another node may return them.
    request.setAtRevision(first.getAsOfRevision());
    lookupRequest.setConsistency(
        WireCodec.encode(Consistency.minRevision(first.getAsOfRevision())));
    for (ResolveResponse page = first; !page.getNextPageToken().isEmpty(); ) {
      page = call(request.setLookup(lookupRequest.setPageToken(page.getNextPageToken())).build());
      Lookups.add(instances, page);
    }
    return new PastService(
        Lookups.resolved(lookup, first, instances, true),
        first.getAsOfRevision(),
        time(first.getAsOfMillis()));
  }

  private ResolveResponse call(ResolveAtRequest request) {
    return caller.call(
        UnaryCall.read(
            DiscoveryGrpc.getResolveAtMethod(),
            request,
            ResolveResponse::getHeader,
            lookups.timeout()));
  }

  /** Returns a page of changes in services. A short or empty page need not be the last. */
  public HistoryPage changes(HistoryQuery query) {
    var request =
        ListChangesRequest.newBuilder()
            .setNamespace(lookups.namespace())
            .setService(query.service())
            .setPrefix(query.prefix())
            .setFromMillis(query.from().map(Instant::toEpochMilli).orElse(0L))
            .setToMillis(query.to().map(Instant::toEpochMilli).orElse(0L))
            .setOldestFirst(query.isOldestFirst())
            .setPreviousValues(true)
            .setPageSize(query.pageSize())
            .setPageToken(query.pageToken())
            .setConsistency(WireCodec.encode(query.consistency()))
            .build();
    ListChangesResponse answer =
        caller.call(
            UnaryCall.read(
                DiscoveryGrpc.getListChangesMethod(),
                request,
                ListChangesResponse::getHeader,
                lookups.timeout()));
    String next = answer.getNextPageToken();
    return new HistoryPage(
        revisions(answer),
        next.isEmpty() ? Optional.empty() : Optional.of(next),
        answer.getOldestRevision(),
        time(answer.getOldestMillis()));
  }

  /** Joins the parts of each revision. */
  private static List<PastRevision> revisions(ListChangesResponse answer) {
    var revisions = new ArrayList<PastRevision>();
    var changes = new ArrayList<Change>();
    for (int i = 0; i < answer.getRevisionsCount(); i++) {
      ChangedRevision part = answer.getRevisions(i);
      part.getChangesList().forEach(each -> ChangeCodec.decode(each).ifPresent(changes::add));
      if (!part.getMore() || i + 1 == answer.getRevisionsCount()) {
        revisions.add(
            new PastRevision(
                part.getRevision(),
                Instant.ofEpochMilli(part.getWallMillis()),
                part.getCaller(),
                changes,
                part.getMore()));
        changes.clear();
      }
    }
    return revisions;
  }

  private static Optional<Instant> time(long millis) {
    return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
  }
}
