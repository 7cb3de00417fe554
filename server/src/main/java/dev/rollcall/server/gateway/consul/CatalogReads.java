package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonNull;
import dev.rollcall.server.config.HostPort;
import dev.rollcall.server.gateway.consul.ConsulQuery.Freshness;
import dev.rollcall.server.gateway.consul.ConsulResource.Kind;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.gateway.spi.Members;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.filter.JsonFilter;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.wire.consul.ConsulNames;
import dev.rollcall.wire.consul.ConsulObjects;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers the requests that read services, nodes, checks and the cluster. Thread-safe. */
final class CatalogReads {
  /** The longest wait for a quorum in the default mode. */
  private static final long QUORUM_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** The memory for the name of an address that a list has already written. */
  private static final long ADDRESS_BYTES = 64;

  /** The memory for the same, and for the place of an instance among the entries of its node. */
  private static final long GROUPED_BYTES = 256;

  private static final Set<Kind> CACHEABLE =
      Set.of(Kind.HEALTH_OF_SERVICE, Kind.SERVICE, Kind.SERVICES, Kind.DATACENTERS);

  private final NodeParts parts;
  private final RequestHandler handler;
  private final ResponseMemory memory;
  private final ServiceLists lists;

  /** An element of a list, and the instance that it describes. */
  record Row(Map<String, Object> json, Optional<RegisteredInstance> instance) {
    static Row of(Map<String, Object> json) {
      return new Row(json, Optional.empty());
    }
  }

  CatalogReads(NodeParts parts, ResponseMemory memory, ServiceLists lists) {
    this.parts = parts;
    handler = parts.handler();
    this.memory = memory;
    this.lists = lists;
  }

  /** Returns the right to read a resource. */
  static Need need(ConsulResource resource, ConsulQuery query) {
    return resource
        .service(query.namespace())
        .map(key -> Need.of(Right.READ, key))
        .orElseGet(() -> Need.someOf(Right.READ, query.namespace()));
  }

  /** Returns the checks of a node and of its services. */
  static Stream<Row> checks(ConsulView.NodeEntries found) {
    return Stream.concat(
            found.node().checksJson().stream().map(Row::of),
            found.entries().stream().flatMap(CatalogReads::checks))
        .sorted(
            Comparator.comparing(
                row -> String.valueOf(row.json().get("CheckID")), ConsulNode.CHECK_ORDER));
  }

  private static Stream<Row> checks(ConsulEntry entry) {
    return entry.checksJson().stream().map(json -> new Row(json, entry.instance()));
  }

  private static Row inFull(ConsulView.NodeEntries found) {
    return Row.of(
        found
            .node()
            .json(
                found.entries().stream().map(ConsulEntry::serviceJson).toList(),
                checks(found).map(Row::json).toList()));
  }

  HttpAnswer answer(ConsulResource resource, ConsulQuery query, HttpCall call, Call registryCall) {
    boolean hasIndex = resource.kind().scope() != ConsulResource.Scope.NONE;
    // Blocking queries are not shed: they are the watches of Consul's clients.
    if (hasIndex && query.index() == 0) {
      handler.admitLookup();
    }
    Answers.await(handler.permit(registryCall, need(resource, query)));
    FreshView reading = read(query, registryCall);
    var request = new Reading(resource, query, registryCall, reading.view());
    HttpAnswer answer = request.answer(call);
    if (CACHEABLE.contains(resource.kind()) && call.query("cached").isPresent()) {
      answer = answer.with("X-Cache", "MISS");
    }
    return hasIndex ? withIndex(answer, request.index, reading) : answer;
  }

  /** Adds the headers of a response that blocking queries can wait for. */
  HttpAnswer withIndex(HttpAnswer answer, long index, FreshView reading) {
    return answer
        .with("X-Consul-Index", Long.toString(index))
        .with("X-Consul-KnownLeader", Boolean.toString(parts.members().get().leader().isPresent()))
        .with("X-Consul-LastContact", Long.toString(reading.lagMillis()));
  }

  /**
   * Reads with the requested consistency. In the default mode, it falls back to the state of this
   * node if there is no quorum: that serves clients better than an error.
   */
  FreshView read(ConsulQuery query, Call registryCall) {
    boolean isFresh = query.freshness() == Freshness.CONSISTENT;
    if (isFresh || (query.freshness() == Freshness.DEFAULT && query.index() == 0)) {
      var soon = new Call(registryCall.caller(), parts.clock().nanoTime() + QUORUM_NANOS_MAX);
      try {
        return Answers.await(
            handler.read(isFresh ? registryCall : soon, new Consistency.Linearizable()));
      } catch (Refused e) {
        if (isFresh) {
          throw e;
        }
      }
    }
    return Answers.await(handler.read(registryCall, new Consistency.Any()));
  }

  /**
   * Returns the fields that Consul's clients need at their start, with the name and the address of
   * the node.
   */
  private Map<String, Object> self() {
    Members known = parts.members().get();
    HostPort own =
        HostPort.parse(
            known.address().isEmpty() ? parts.config().peer().bind().toString() : known.address());
    var config = new LinkedHashMap<String, Object>();
    config.put("Datacenter", ConsulNames.DATACENTER);
    config.put("PrimaryDatacenter", ConsulNames.DATACENTER);
    config.put("NodeName", known.self());
    config.put("NodeID", known.self());
    config.put("Revision", "");
    config.put("Server", true);
    config.put("Version", ConsulNames.VERSION);
    var self = new LinkedHashMap<String, Object>();
    self.put("Config", config);
    self.put(
        "Member",
        ConsulObjects.member(known.self(), own.host(), own.port(), true, ConsulObjects.ALIVE));
    self.put("Stats", Map.of());
    self.put("Meta", Map.of());
    return self;
  }

  /** One request with the state that it reads. */
  private final class Reading {
    private final ConsulResource resource;
    private final ConsulQuery query;
    private final Call registryCall;
    private final ReadView state;
    private final ConsulView view;
    private long index;

    Reading(ConsulResource resource, ConsulQuery query, Call registryCall, ReadView state) {
      this.resource = resource;
      this.query = query;
      this.registryCall = registryCall;
      this.state = state;
      // The index is read first, so that the response contains at least this state.
      index = ConsulView.index(state, query.namespace(), resource.service(query.namespace()));
      view = new ConsulView(state, query.namespace(), ConsulView.Cluster.of(parts));
    }

    HttpAnswer answer(HttpCall call) {
      return switch (resource.kind()) {
        case HEALTH_OF_SERVICE ->
            entries(ConsulFilter.HEALTH, it -> Stream.of(new Row(it.health(), it.instance())));
        case SERVICE ->
            entries(ConsulFilter.CATALOG, it -> Stream.of(new Row(it.catalog(), it.instance())));
        case CHECKS_OF_SERVICE -> entries(ConsulFilter.CHECK, CatalogReads::checks);
        case CHECKS_OF_NODE -> {
          var found = view.node(resource.name());
          yield list(ConsulFilter.CHECK, () -> found.stream().flatMap(CatalogReads::checks));
        }
        case CHECKS_IN_STATE -> list(ConsulFilter.CHECK, this::checksInState);
        case HEALTH_IN_MESH, HEALTH_OF_INGRESS, SERVICE_IN_MESH, PEERINGS ->
            JsonAnswers.of(List.of());
        case CONFIG_ENTRIES ->
            resource.name().contains("/")
                ? HttpAnswer.of(404, HttpAnswer.PLAIN, "Config entry not found: there is no mesh")
                : JsonAnswers.of(List.of());
        case SERVICES -> services();
        case NODES -> list(ConsulFilter.NODE, () -> nodes().map(node -> Row.of(node.json())));
        case NODE, SERVICES_OF_NODE -> node();
        case NODES_IN_FULL ->
            list(
                ConsulFilter.NODE_IN_FULL, () -> view.nodesWithEntries().map(CatalogReads::inFull));
        case SERVER_HEALTH ->
            ServerHealth.answer(
                Answers.await(parts.node().checkup().apply(registryCall)).getMembersList(),
                view::serverName);
        case MEMBERS -> {
          boolean isWan = !call.query("wan").orElse("").isEmpty();
          yield list(ConsulFilter.MEMBER, () -> view.members(isWan).map(Row::of));
        }
        case DATACENTERS -> JsonAnswers.of(List.of(ConsulNames.DATACENTER));
        case SELF -> JsonAnswers.of(self());
        case LEADER -> JsonAnswers.of(parts.members().get().leader().orElse(""));
        case PEERS -> JsonAnswers.of(parts.members().get().addresses());
        default -> throw new IllegalArgumentException("not a read of the catalog: " + resource);
      };
    }

    private HttpAnswer entries(ConsulFilter fields, Function<ConsulEntry, Stream<Row>> rows) {
      ServiceKey key = resource.service(query.namespace()).orElseThrow();
      Supplier<Stream<ConsulEntry>> all = view.entries(key);
      state.countLookup(key);
      Optional<Comparator<ConsulEntry>> order =
          query.near().map(near -> Nearness.of(near, all.get(), view));
      return list(
          fields,
          () -> {
            Stream<ConsulEntry> found = all.get().filter(query::selects);
            return order.map(found::sorted).orElse(found).flatMap(rows);
          });
    }

    private Stream<ConsulNode> nodes() {
      Stream<ConsulNode> found = view.nodes().filter(node -> node.hasMetadata(query.nodeMeta()));
      return query
          .near()
          .map(near -> found.sorted(Comparator.comparing(node -> !node.isAt(near))))
          .orElse(found);
    }

    private Stream<Row> checksInState() {
      String wanted = resource.name();
      return Stream.concat(
              nodes().flatMap(node -> node.checksJson().stream()).map(Row::of),
              view.entries().filter(query::isOnSelectedNode).flatMap(CatalogReads::checks))
          .filter(row -> wanted.equals("any") || wanted.equals(row.json().get("Status")));
    }

    private HttpAnswer node() {
      Optional<ConsulView.NodeEntries> found = view.node(resource.name());
      if (found.isEmpty() && resource.kind() == Kind.NODE) {
        return JsonAnswers.of(JsonNull.INSTANCE);
      }
      var services = new LinkedHashMap<String, Object>();
      matching(
              ConsulFilter.SERVICE,
              () ->
                  found.stream()
                      .flatMap(it -> it.entries().stream())
                      .map(entry -> new Row(entry.serviceJson(), entry.instance())))
          .get()
          .forEach(row -> services.put(String.valueOf(row.json().get("ID")), row.json()));
      var json = new LinkedHashMap<String, Object>();
      json.put("Node", found.<Object>map(it -> it.node().json()).orElse(JsonNull.INSTANCE));
      Object shown = resource.kind() == Kind.NODE ? services : List.copyOf(services.values());
      json.put("Services", found.isEmpty() ? JsonNull.INSTANCE : shown);
      return JsonAnswers.of(json);
    }

    /** Returns the tags of each service by its name. Clients select services by their tags. */
    private HttpAnswer services() {
      var tags = new LinkedHashMap<String, Collection<?>>();
      if (query.selectsNodesOrFields()) {
        var found = new TreeMap<String, Set<Object>>();
        matching(
                ConsulFilter.CATALOG,
                () ->
                    view.entries()
                        .filter(query::isOnSelectedNode)
                        .map(it -> new Row(it.catalog(), it.instance())))
            .get()
            .map(Row::json)
            .forEach(json ->
                found
                    .computeIfAbsent(
                        String.valueOf(json.get("ServiceName")), name -> new LinkedHashSet<>())
                    .addAll((List<?>) json.getOrDefault("ServiceTags", List.of())));
        tags.putAll(found);
      } else {
        ServiceLists.Listing listing = lists.current(query.namespace(), query.index());
        index = listing.index();
        tags.put(ConsulView.REGISTRY, List.of());
        listing
            .services()
            .forEach((key, service) -> {
              if (state.shows(key)) {
                tags.put(service.name(), service.tags());
              }
            });
      }
      return JsonAnswers.lists(tags);
    }

    private HttpAnswer list(ConsulFilter fields, Supplier<Stream<Row>> rows) {
      Supplier<Stream<Row>> matching = matching(fields, rows);
      return JsonAnswers.list(() -> matching.get().map(Row::json), this::reserve);
    }

    /**
     * Applies the filter. It runs before the response begins, since it may exceed its budget, and
     * keeps one bit for each row.
     */
    private Supplier<Stream<Row>> matching(ConsulFilter fields, Supplier<Stream<Row>> rows) {
      JsonFilter filter = fields.parse(query.filter());
      if (filter.isAll()) {
        return rows;
      }
      BitSet matches =
          Answers.await(
              parts
                  .filtered()
                  .compute(
                      registryCall,
                      work -> {
                        var bits = new BitSet();
                        var position = new AtomicInteger();
                        rows.get()
                            .forEachOrdered(row ->
                                bits.set(
                                    position.getAndIncrement(),
                                    filter.matches(row.json(), row.instance(), work)));
                        return bits;
                      }));
      return () -> {
        var position = new AtomicInteger();
        return rows.get().filter(row -> matches.get(position.getAndIncrement()));
      };
    }

    /** Reserves the memory for what a list of all nodes keeps until the client has read it. */
    private Runnable reserve() {
      boolean isOfAll = resource.kind().scope() == ConsulResource.Scope.NAMESPACE;
      long each = resource.kind() == Kind.NODES_IN_FULL ? GROUPED_BYTES : ADDRESS_BYTES;
      long bytes = isOfAll ? each * state.status().instances() : 0;
      if (!memory.reserve(bytes)) {
        throw new Refused(ErrorReason.OVERLOADED, "too many lists of all hosts are being read");
      }
      return () -> memory.release(bytes);
    }
  }
}
