package dev.rollcall.client;

import dev.rollcall.client.internal.transport.BlockingCaller;
import dev.rollcall.client.internal.transport.OperationsCodec;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.WireCodec;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.ExplainRequest;
import dev.rollcall.v1.ExplainResponse;
import dev.rollcall.v1.GetInstanceRequest;
import dev.rollcall.v1.GetInstanceResponse;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.InstanceKey;
import dev.rollcall.v1.ListServicesRequest;
import dev.rollcall.v1.ListServicesResponse;
import dev.rollcall.v1.ResolveRequest;
import dev.rollcall.v1.ResolveResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends lookups and reads all pages of the responses. Thread-safe; all methods block. */
final class Lookups {
  /**
   * The highest number of attempts to read a service that changes between two pages. The last
   * result is accepted even if its pages are of different revisions.
   */
  private static final int ATTEMPTS_MAX = 3;

  private final BlockingCaller caller;
  private final String namespace;
  private final Duration timeout;

  /**
   * Creates lookups in one namespace.
   *
   * @param timeout timeout for each page
   */
  Lookups(BlockingCaller caller, String namespace, Duration timeout) {
    this.caller = caller;
    this.namespace = namespace;
    this.timeout = timeout;
  }

  ResolvedService resolve(Lookup lookup) {
    Rules.requireName("service", lookup.service());
    for (int attempt = 1; ; attempt++) {
      Optional<ResolvedService> resolved = attempt(lookup, attempt == ATTEMPTS_MAX);
      if (resolved.isPresent()) {
        return resolved.get();
      }
    }
  }

  /** Reads all pages once; empty when the service changed meanwhile and may be read again. */
  private Optional<ResolvedService> attempt(Lookup lookup, boolean isLast) {
    ResolveRequest.Builder request = request(lookup);
    ResolveResponse first = call(request.build());
    // A map by id removes duplicates: an instance whose locality changes between two pages may be
    // on both.
    Map<String, ServiceInstance> instances = new LinkedHashMap<>();
    add(instances, first);
    // Another node may return the next page. A minimum revision ensures that this page is not older
    // than the first, without another quorum round. Reads that accept an older state keep their
    // consistency.
    if (!acceptsLag(lookup.consistency())) {
      request.setConsistency(WireCodec.encode(Consistency.minRevision(first.getServiceRevision())));
    }
    boolean hasChanged = false;
    for (ResolveResponse page = first; !page.getNextPageToken().isEmpty(); ) {
      page = call(request.setPageToken(page.getNextPageToken()).build());
      hasChanged |= page.getRevisionMoved();
      if (hasChanged && !isLast) {
        return Optional.empty();
      }
      add(instances, page);
    }
    return Optional.of(resolved(lookup, first, instances, !hasChanged));
  }

  static ResolvedService resolved(
      Lookup lookup,
      ResolveResponse first,
      Map<String, ServiceInstance> instances,
      boolean isOneRevision) {
    return new ResolvedService(
        lookup.service(),
        List.copyOf(instances.values()),
        first.getHeader().getRevision(),
        first.getServiceRevision(),
        Duration.ofMillis(first.getLagMillis()),
        isOneRevision,
        first.hasSpec() ? Optional.of(OperationsCodec.decode(first.getSpec())) : Optional.empty(),
        first.getGuarded());
  }

  /** The namespace of the client. */
  String namespace() {
    return namespace;
  }

  /** The timeout for each page. */
  Duration timeout() {
    return timeout;
  }

  private static boolean acceptsLag(Consistency level) {
    return level instanceof Consistency.Any || level instanceof Consistency.MaxLag;
  }

  ResolveRequest.Builder request(Lookup lookup) {
    Locality near = lookup.near();
    ResolveRequest.Builder request =
        ResolveRequest.newBuilder()
            .setNamespace(namespace)
            .setService(lookup.service())
            .setFilter(lookup.filter())
            .setSubset(lookup.subset())
            .setHealthyOnly(lookup.healthyOnly())
            .setEndpoint(lookup.endpoint())
            .setLimit(lookup.limit())
            .setConsistency(WireCodec.encode(lookup.consistency()));
    return near.equals(Locality.NONE) ? request : request.setNear(WireCodec.encode(near));
  }

  private ResolveResponse call(ResolveRequest request) {
    return caller.call(
        UnaryCall.read(
            DiscoveryGrpc.getResolveMethod(), request, ResolveResponse::getHeader, timeout));
  }

  static void add(Map<String, ServiceInstance> instances, ResolveResponse page) {
    for (Instance message : page.getInstancesList()) {
      instances.put(message.getInstanceId(), WireCodec.decode(message));
    }
  }

  ServiceInstance instance(InstanceKey key, Consistency consistency) {
    GetInstanceRequest request =
        GetInstanceRequest.newBuilder()
            .setKey(key)
            .setConsistency(WireCodec.encode(consistency))
            .build();
    GetInstanceResponse answer =
        caller.call(
            UnaryCall.read(
                DiscoveryGrpc.getGetInstanceMethod(),
                request,
                GetInstanceResponse::getHeader,
                timeout));
    return WireCodec.decode(answer.getInstance());
  }

  Explanation explain(Lookup pool, InstanceKey key) {
    ExplainRequest.Builder request =
        ExplainRequest.newBuilder()
            .setKey(key)
            .setFilter(pool.filter())
            .setSubset(pool.subset())
            .setEndpoint(pool.endpoint())
            .setConsistency(WireCodec.encode(pool.consistency()));
    if (!pool.near().equals(Locality.NONE)) {
      request.setNear(WireCodec.encode(pool.near()));
    }
    return WireCodec.decode(
        caller.call(
            UnaryCall.read(
                DiscoveryGrpc.getExplainMethod(),
                request.build(),
                ExplainResponse::getHeader,
                timeout)));
  }

  List<ServiceSummary> allServices(ServiceQuery first) {
    var services = new ArrayList<ServiceSummary>();
    ServiceQuery query = first;
    while (true) {
      ServicePage page = services(query);
      services.addAll(page.services());
      if (page.nextPageToken().isEmpty()) {
        return List.copyOf(services);
      }
      query = query.after(page.nextPageToken().get());
    }
  }

  ServicePage services(ServiceQuery query) {
    ListServicesRequest request =
        ListServicesRequest.newBuilder()
            .setNamespace(namespace)
            .setPrefix(query.prefix())
            .setFilter(query.filter())
            .setPageSize(query.pageSize())
            .setPageToken(query.pageToken())
            .setConsistency(WireCodec.encode(query.consistency()))
            .build();
    ListServicesResponse answer =
        caller.call(
            UnaryCall.read(
                DiscoveryGrpc.getListServicesMethod(),
                request,
                ListServicesResponse::getHeader,
                timeout));
    String next = answer.getNextPageToken();
    return new ServicePage(
        answer.getServicesList().stream().map(WireCodec::decode).toList(),
        next.isEmpty() ? Optional.empty() : Optional.of(next),
        answer.getHeader().getRevision());
  }
}
