package dev.rollcall.server.gateway.consul;

import com.google.gson.Gson;
import com.google.gson.JsonNull;
import com.google.protobuf.ByteString;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.keys.KeyTransactions;
import dev.rollcall.server.keys.KeyWait;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.filter.JsonFilter;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.wire.consul.ConsulNames;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Answers the requests about events. As in Consul, the last 256 are kept: each in one of 256 keys,
 * which a counter selects in turn. Thread-safe.
 */
final class EventRoutes {
  private static final String EVENTS = "event/";
  private static final String COUNT = "event-count";
  private static final int KEPT = 256;

  /** As in Consul, for the name, the filters and the payload together. */
  private static final int BYTES_MAX = 512;

  private static final Gson GSON = new Gson();

  private final NodeParts parts;
  private final RequestHandler handler;
  private final CatalogReads reads;

  /**
   * An event as it is stored.
   *
   * @param payload in Base64
   * @param node regular expression for the hosts that see it; likewise for their services and tags
   * @param number its position among all events, from 1
   */
  private record Event(
      String id,
      String name,
      String payload,
      String node,
      String service,
      String tag,
      long number) {
    Event {
      var unused = List.of(UUID.fromString(id), name, payload, node, service, tag);
    }

    /** Consul's clients compute the same from the id, to find the events that are new. */
    long index() {
      UUID uuid = UUID.fromString(id);
      return uuid.getMostSignificantBits() ^ uuid.getLeastSignificantBits();
    }

    Map<String, Object> json() {
      var json = new LinkedHashMap<String, Object>();
      json.put("ID", id);
      json.put("Name", name);
      json.put("Payload", payload.isEmpty() ? JsonNull.INSTANCE : payload);
      json.put("NodeFilter", node);
      json.put("ServiceFilter", service);
      json.put("TagFilter", tag);
      json.put("Version", 1);
      json.put("LTime", number);
      return json;
    }
  }

  EventRoutes(NodeParts parts, CatalogReads reads) {
    this.parts = parts;
    handler = parts.handler();
    this.reads = reads;
  }

  HttpAnswer fire(String name, HttpCall call, Call registryCall) {
    String node = call.query("node").orElse("");
    String service = call.query("service").orElse("");
    String tag = call.query("tag").orElse("");
    if (call.body().length + (name + node + service + tag).getBytes(StandardCharsets.UTF_8).length
        > BYTES_MAX) {
      throw ConsulQuery.refusal(
          500, "user event exceeds the limit of %d bytes".formatted(BYTES_MAX));
    }
    if (!tag.isEmpty() && service.isEmpty()) {
      throw ConsulQuery.refusal(500, "Cannot provide tag filter without service filter");
    }
    List.of(node, service, tag).forEach(EventRoutes::pattern);
    String id = UUID.randomUUID().toString();
    String payload = Base64.getEncoder().encodeToString(call.body());
    Answers.await(
        new KeyTransactions(handler, KvStore.NAMESPACE, false)
            .run(
                registryCall,
                KvStore.READ,
                transaction -> {
                  long number = transaction.dependOn(COUNT).map(KeyEntry::version).orElse(0L) + 1;
                  var event = new Event(id, name, payload, node, service, tag, number);
                  transaction.put(COUNT, ByteString.copyFromUtf8(Long.toString(number)), 0);
                  transaction.put(
                      EVENTS + number % KEPT, ByteString.copyFromUtf8(GSON.toJson(event)), 0);
                  return revision -> true;
                }));
    return JsonAnswers.of(new Event(id, name, payload, node, service, tag, 0).json());
  }

  HttpAnswer list(ConsulQuery query, HttpCall call, Call registryCall) {
    List<Event> events =
        visible(reads.read(query, registryCall).view().keys(KvStore.READ), query, call);
    return JsonAnswers.of(events.stream().map(Event::json).toList())
        .with("X-Consul-Index", Long.toUnsignedString(index(events)));
  }

  /** Returns a future for the next event, which completes at once if the client lacks one. */
  Optional<CompletableFuture<Void>> change(ConsulQuery query, HttpCall call, Caller caller) {
    if (query.index() == 0 || !KvStore.READ.stream().allMatch(it -> handler.permits(caller, it))) {
      return Optional.empty();
    }
    KeyView keys = handler.view(Caller.NODE).keys(List.of());
    var from =
        CreateWatch.newBuilder()
            .setNamespace(KvStore.NAMESPACE)
            .setKey(EVENTS)
            .setStartRevision(keys.revision() + 1)
            .setHistoryId(parts.node().historyId());
    CompletableFuture<Void> next = KeyWait.begin(handler, caller, from, change -> true);
    var unused =
        CompletableFuture.supplyAsync(
                () -> index(visible(keys, query, call)), Thread::startVirtualThread)
            .whenComplete((index, thrown) -> {
              if (thrown != null || index != query.index()) {
                next.complete(null);
              }
            });
    return Optional.of(next);
  }

  private static long index(List<Event> events) {
    return events.isEmpty() ? 1 : events.getLast().index();
  }

  /** Returns the events of the requested name whose filters select the caller's host. */
  private List<Event> visible(KeyView keys, ConsulQuery query, HttpCall call) {
    String name = call.query("name").orElse("");
    List<Event> events =
        keys.keys(KvStore.NAMESPACE, EVENTS, Optional.empty(), KEPT).entries().stream()
            .flatMap(entry -> decode(entry).stream())
            .filter(event -> name.isEmpty() || event.name().equals(name))
            .sorted(Comparator.comparingLong(Event::number))
            .toList();
    Optional<String> host = call.header(ConsulNames.HOST_HEADER);
    if (host.isEmpty()) {
      return events;
    }
    Catalog catalog = new Catalog(keys);
    List<ConsulService> services =
        events.stream().allMatch(event -> event.service().isEmpty())
            ? List.of()
            : catalog.host(query.namespace(), host.get()).stream()
                .flatMap(catalog::services)
                .toList();
    return events.stream().filter(event -> selects(event, host.get(), services)).toList();
  }

  private static boolean selects(Event event, String host, List<ConsulService> services) {
    Predicate<String> isService = pattern(event.service());
    Predicate<String> isTag = pattern(event.tag());
    return pattern(event.node()).test(host)
        && (event.service().isEmpty()
            || services.stream()
                .anyMatch(service ->
                    isService.test(service.getName())
                        && (event.tag().isEmpty()
                            || service.getTagsList().stream().anyMatch(isTag))));
  }

  /** Compiles a regular expression as a filter, which limits its size and its work. */
  private static Predicate<String> pattern(String expression) {
    if (expression.isEmpty()) {
      return text -> true;
    }
    String quoted = expression.replace("\\", "\\\\").replace("\"", "\\\"");
    JsonFilter filter = JsonFilter.parse("text matches \"" + quoted + "\"", Map.of("text", ""));
    return text -> filter.test(Map.of("text", text));
  }

  /** Reads an event; empty if a client of another protocol has written something else. */
  private static Optional<Event> decode(KeyEntry entry) {
    try {
      return Optional.ofNullable(GSON.fromJson(entry.value().toStringUtf8(), Event.class));
    } catch (RuntimeException e) { // Gson wraps the exceptions of constructors in a plain one.
      return Optional.empty();
    }
  }
}
