package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonNull;
import com.google.protobuf.ByteString;
import dev.rollcall.server.discovery.PreparedQuery;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.keys.KeyTransaction;
import dev.rollcall.server.keys.KeyTransactions;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers the requests about prepared queries. Thread-safe; each method waits for its result. */
final class QueryRoutes {
  private static final int QUERIES_MAX = 1_000;
  private static final int QUERY_CHARACTERS_MAX = 8 << 10;
  private static final int NAME_CHARACTERS_MAX = 253;

  private final NodeParts parts;
  private final CatalogReads reads;
  private final KeyTransactions transactions;

  QueryRoutes(NodeParts parts, CatalogReads reads) {
    this.parts = parts;
    this.reads = reads;
    transactions = new KeyTransactions(parts.handler(), PreparedQuery.NAMESPACE, false);
  }

  /**
   * Answers a call.
   *
   * @param path the rest of the path after {@code /v1/query/}
   */
  HttpAnswer answer(String path, ConsulQuery query, HttpCall call, Call registryCall) {
    for (String action : List.of("/execute", "/explain")) {
      if (path.endsWith(action)) {
        ConsulPaths.requireMethod(call, "GET");
        String name = path.substring(0, path.length() - action.length());
        return action.equals("/execute")
            ? execute(name, query, call, registryCall)
            : explain(name, query, registryCall);
      }
    }
    return switch (call.method()) {
      case "GET" -> list(path, query, registryCall);
      case "POST" -> {
        String id = UUID.randomUUID().toString();
        write(registryCall, id, Optional.of(parse(id, call)), true);
        yield JsonAnswers.of(Map.of("ID", id));
      }
      default -> {
        boolean isPut = call.method().equals("PUT");
        write(registryCall, path, isPut ? Optional.of(parse(path, call)) : Optional.empty(), false);
        yield HttpAnswer.empty(200);
      }
    };
  }

  private HttpAnswer list(String id, ConsulQuery query, Call registryCall) {
    FreshView reading = reads.read(query, registryCall);
    KeyView keys = reading.view().keys(KvStore.READ);
    List<KeyEntry> entries =
        id.isEmpty()
            ? all(keys)
            : List.of(
                keys.key(PreparedQuery.NAMESPACE, PreparedQuery.BY_ID + id)
                    .orElseThrow(QueryRoutes::notFound));
    var json = entries.stream().flatMap(entry -> json(entry).stream()).toList();
    return reads.withIndex(JsonAnswers.of(json), Math.max(1, keys.revision()), reading);
  }

  private HttpAnswer explain(String name, ConsulQuery query, Call registryCall) {
    FreshView reading = reads.read(query, registryCall);
    KeyView keys = reading.view().keys(KvStore.READ);
    var json =
        PreparedQuery.find(reading.view(), name)
            .flatMap(found -> keys.key(PreparedQuery.NAMESPACE, PreparedQuery.BY_ID + found.id()))
            .flatMap(QueryRoutes::json)
            .orElseThrow(QueryRoutes::notFound);
    return reads.withIndex(
        JsonAnswers.of(Map.of("Query", json)), Math.max(1, keys.revision()), reading);
  }

  private HttpAnswer execute(String name, ConsulQuery query, HttpCall call, Call registryCall) {
    parts.handler().admitLookup();
    Answers.await(parts.handler().permit(registryCall, Need.someOf(Right.READ, query.namespace())));
    FreshView reading = reads.read(query, registryCall);
    PreparedQuery found =
        PreparedQuery.find(reading.view(), name).orElseThrow(QueryRoutes::notFound);
    var key = new ServiceKey(query.namespace(), ConsulNames.service(found.service()));
    long index = ConsulView.index(reading.view(), query.namespace(), Optional.of(key));
    var view = new ConsulView(reading.view(), query.namespace(), ConsulView.Cluster.of(parts));
    Supplier<Stream<ConsulEntry>> all = view.entries(key);
    reading.view().countLookup(key);
    var entries = new ArrayList<>(all.get().filter(entry -> selects(found, entry)).toList());
    Collections.shuffle(entries);
    query
        .near()
        .or(() -> ConsulQuery.near(call, found.selection().near()))
        .ifPresent(near -> entries.sort(Nearness.of(near, all.get(), view)));
    var json = new LinkedHashMap<String, Object>();
    json.put("Service", found.service());
    json.put(
        "Nodes",
        entries.stream()
            .limit(limit(call))
            .map(it -> it.health(ConsulEntry::withNullForNoTags))
            .toList());
    json.put("DNS", Map.of("TTL", found.ttl()));
    json.put("Datacenter", ConsulNames.DATACENTER);
    json.put("PeerName", "");
    json.put("Failovers", 0);
    json.put("Index", index);
    json.put("LastContact", 0);
    json.put("KnownLeader", true);
    json.put("ConsistencyLevel", "leader");
    json.put("NotModified", false);
    json.put("Backend", 0);
    json.put("ResultsFilteredByACLs", false);
    HttpAnswer answer = reads.withIndex(JsonAnswers.of(json), index, reading);
    return call.query("cached").isPresent() ? answer.with("X-Cache", "MISS") : answer;
  }

  private static boolean selects(PreparedQuery query, ConsulEntry entry) {
    CheckStatus status = entry.status(query.selection().ignoredChecks());
    return !entry.isLost()
        && status != CheckStatus.CHECK_STATUS_CRITICAL
        && !(query.onlyPassing() && status == CheckStatus.CHECK_STATUS_WARNING)
        && query.matchesTags(entry.service().getTagsList())
        && query.matchesMeta(entry.node().metadata(), entry.service().getMetadataMap());
  }

  private static long limit(HttpCall call) {
    String text = call.query("limit").orElse("");
    if (!text.matches("[0-9]{0,9}")) {
      throw ConsulQuery.refusal(400, "Bad limit: it must be a number without a sign");
    }
    return text.isEmpty() || Long.parseLong(text) == 0 ? Long.MAX_VALUE : Long.parseLong(text);
  }

  /** Creates, replaces or deletes a query, with the key of its name. */
  private void write(Call registryCall, String id, Optional<PreparedQuery> next, boolean isNew) {
    if (!id.matches("[0-9a-f-]{36}")) {
      throw notFound();
    }
    Answers.await(
        transactions.run(
            registryCall,
            KvStore.READ,
            transaction -> {
              Optional<KeyEntry> before = transaction.dependOn(PreparedQuery.BY_ID + id);
              if (before.isEmpty() && !isNew) {
                throw ConsulQuery.refusal(
                    500, "Cannot modify non-existent prepared query: '%s'".formatted(id));
              }
              if (isNew && all(transaction.view()).size() == QUERIES_MAX) {
                throw ConsulQuery.refusal(
                    409, "there are %d prepared queries: delete some".formatted(QUERIES_MAX));
              }
              before
                  .flatMap(PreparedQuery::decode)
                  .filter(old -> !old.name().isEmpty())
                  .ifPresent(old -> transaction.delete(PreparedQuery.nameKey(old.name())));
              next.ifPresentOrElse(
                  query -> put(transaction, query),
                  () -> transaction.delete(PreparedQuery.BY_ID + id));
              return revision -> true;
            }));
  }

  private static void put(KeyTransaction transaction, PreparedQuery query) {
    if (!query.name().isEmpty()) {
      String key = PreparedQuery.nameKey(query.name());
      if (transaction.dependOn(key).isPresent()) {
        throw ConsulQuery.refusal(
            500, "name '%s' aliases an existing query name".formatted(query.name()));
      }
      transaction.put(key, ByteString.copyFromUtf8(query.id()), 0);
    }
    transaction.put(PreparedQuery.BY_ID + query.id(), ByteString.copyFromUtf8(query.encode()), 0);
  }

  private static PreparedQuery parse(String id, HttpCall call) {
    var body = new KvJson(KvJson.parse(call), "the body");
    KvJson service =
        body.object("Service")
            .filter(it -> !it.text("Service").isEmpty())
            .orElseThrow(() -> ConsulQuery.refusal(500, "Must provide a Service name to query"));
    if (body.object("Template").filter(it -> !it.text("Type").isEmpty()).isPresent()
        || !body.text("Session").isEmpty()
        || service.flag("Connect")) {
      throw ConsulQuery.refusal(
          400, "Template, Session and Connect are not supported: save a query for each service");
    }
    var criteria =
        new PreparedQuery.Criteria(
            service.text("Service"),
            service.flag("OnlyPassing"),
            service.texts("Tags"),
            service.pairs("NodeMeta"),
            service.pairs("ServiceMeta"),
            service.texts("IgnoreCheckIDs"),
            service.text("Near"));
    String ttl = body.object("DNS").map(it -> it.text("TTL")).orElse("");
    PreparedQuery query;
    try {
      query = new PreparedQuery(id, body.text("Name"), criteria, ttl);
    } catch (IllegalArgumentException e) {
      throw ConsulQuery.refusal(500, "Bad DNS TTL: " + e.getMessage());
    }
    if (query.name().length() > NAME_CHARACTERS_MAX
        || query.encode().length() > QUERY_CHARACTERS_MAX) {
      throw ConsulQuery.refusal(
          400, "a prepared query has at most 8 KiB, and its name 253 characters");
    }
    return query;
  }

  private static Optional<Map<String, Object>> json(KeyEntry entry) {
    return PreparedQuery.decode(entry)
        .map(query -> {
          var json = new LinkedHashMap<String, Object>();
          json.put("ID", query.id());
          json.put("Name", query.name());
          json.put("Session", "");
          json.put("Token", "");
          json.put("Template", Map.of("Type", "", "Regexp", "", "RemoveEmptyTags", false));
          json.put("Service", json(query.selection()));
          json.put("DNS", Map.of("TTL", query.ttl()));
          json.put("CreateIndex", entry.createRevision());
          json.put("ModifyIndex", entry.modRevision());
          return json;
        });
  }

  private static Map<String, Object> json(PreparedQuery.Criteria criteria) {
    JsonNull none = JsonNull.INSTANCE;
    var json = new LinkedHashMap<String, Object>();
    json.put("Service", criteria.service());
    json.put("Failover", Map.of("NearestN", 0, "Datacenters", none, "Targets", none));
    json.put("OnlyPassing", criteria.onlyPassing());
    json.put(
        "IgnoreCheckIDs", criteria.ignoredChecks().isEmpty() ? none : criteria.ignoredChecks());
    json.put("Near", criteria.near());
    json.put("Tags", criteria.tags().isEmpty() ? none : criteria.tags());
    json.put("NodeMeta", criteria.nodeMeta().isEmpty() ? none : criteria.nodeMeta());
    json.put("ServiceMeta", criteria.serviceMeta().isEmpty() ? none : criteria.serviceMeta());
    json.put("Connect", false);
    json.put("Peer", "");
    return json;
  }

  private static List<KeyEntry> all(KeyView keys) {
    return keys.keys(PreparedQuery.NAMESPACE, PreparedQuery.BY_ID, Optional.empty(), QUERIES_MAX)
        .entries();
  }

  private static HttpRefusal notFound() {
    return ConsulQuery.refusal(404, "Query not found");
  }
}
