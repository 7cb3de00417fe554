package dev.rollcall.server.gateway.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.rollcall.server.gateway.consul.ConsulQuery.Freshness;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.BodyMemory;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.keys.KeyTransactions;
import dev.rollcall.server.keys.KeyWait;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.settings.Durations;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.WatchedChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Consul's HTTP API for keys, sessions and transactions. Thread-safe. */
final class KvRoutes {
  static final String NAMESPACE = "consul";

  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  private static final int SESSIONS_MAX = 10_000;
  private static final long ANSWER_BYTES_MAX = 4 << 20;
  private static final Duration TTL_MIN = Duration.ofSeconds(1);
  private static final Duration TTL_MAX = Duration.ofHours(12);
  private static final Duration DELAY_DEFAULT = Duration.ofSeconds(15);
  private static final Duration DELAY_MAX = Duration.ofMinutes(1);

  /** A numeric lock-delay below this value is in seconds, a larger one in nanoseconds. */
  private static final long SECONDS_MAX = 1_000;

  private final RequestHandler handler;
  private final KeyTransactions attempts;
  private final ByteString historyId;

  KvRoutes(NodeParts parts) {
    handler = parts.handler();
    attempts = new KeyTransactions(handler, NAMESPACE, false);
    historyId = parts.node().historyId();
  }

  /** Returns whether a path belongs to these routes. */
  static boolean isKvPath(List<String> path) {
    return path.size() >= 2
        && path.getFirst().equals("v1")
        && List.of("kv", "session", "txn").contains(path.get(1));
  }

  /** Answers a call; empty if there is no such resource. */
  Optional<HttpAnswer> answer(HttpCall call, Call registryCall) {
    List<String> path = call.path();
    return switch (path.get(1)) {
      case "kv" -> Optional.of(kv(call, registryCall, key(call)));
      case "session" -> path.size() < 3 ? Optional.empty() : session(call, registryCall);
      default -> path.size() == 2 ? Optional.of(transaction(call, registryCall)) : Optional.empty();
    };
  }

  private static String key(HttpCall call) {
    List<String> path = call.path();
    return String.join("/", path.subList(2, path.size()))
        + (path.size() > 2 && call.isFolder() ? "/" : "");
  }

  /** Waits for the next change if the request is a blocking query. */
  Optional<CompletableFuture<Void>> awaitChange(
      HttpCall call, Call registryCall, ConsulQuery query) {
    if (query.index() == 0 || !call.method().equals("GET") || !call.path().get(1).equals("kv")) {
      return Optional.empty();
    }
    boolean isPrefix = isSet(call, "recurse") || isSet(call, "keys");
    String key = key(call);
    var from =
        CreateWatch.newBuilder()
            .setNamespace(NAMESPACE)
            .setStartRevision(query.index() + 1)
            .setHistoryId(historyId);
    return Optional.of(
        KeyWait.begin(
            handler, registryCall.caller(), from, change -> isForKeys(change, key, isPrefix)));
  }

  private static boolean isForKeys(WatchedChange change, String key, boolean isPrefix) {
    String name =
        change.hasKeyPut() ? change.getKeyPut().getKey() : change.getKeyDeleted().getKey();
    String changedKey = name.substring(name.indexOf('/') + 1); // without the prefix, such as "kv/"
    return isPrefix ? changedKey.startsWith(key) : changedKey.equals(key);
  }

  private static boolean isSet(HttpCall call, String name) {
    return call.query(name).isPresent();
  }

  private static Need readNeed() {
    return Need.allKeys(Right.READ_KEYS, NAMESPACE, "");
  }

  private HttpAnswer kv(HttpCall call, Call registryCall, String key) {
    if (key.isEmpty() && !isSet(call, "recurse") && !isSet(call, "keys")) {
      throw ConsulQuery.refusal(400, "Missing key name");
    }
    return switch (call.method()) {
      case "GET" -> read(call, registryCall, key);
      case "PUT" -> json(write(call, registryCall, key));
      case "DELETE" -> json(delete(call, registryCall, key));
      default -> throw ConsulQuery.refusal(405, "method not allowed");
    };
  }

  private FreshView reading(HttpCall call, Call registryCall) {
    boolean isStale = ConsulQuery.of(call).freshness() == Freshness.STALE;
    return Answers.await(
        handler.read(
            registryCall, isStale ? new Consistency.Any() : new Consistency.Linearizable()));
  }

  private HttpAnswer read(HttpCall call, Call registryCall, String key) {
    KeyView view = reading(call, registryCall).view().keys(List.of(readNeed()));
    boolean isList = isSet(call, "keys");
    List<KvItem> items =
        isList || isSet(call, "recurse")
            ? KvItem.withPrefix(view, key)
            : KvItem.of(key, find(view)).stream().toList();
    HttpAnswer answer;
    if (items.isEmpty()) {
      answer = HttpAnswer.of(404, HttpAnswer.PLAIN, "");
    } else if (isList) {
      answer = json(names(items, key, call.query("separator").orElse("")));
    } else if (isSet(call, "raw")) {
      answer = HttpAnswer.of(200, HttpAnswer.PLAIN, items.getFirst().value().value().toByteArray());
    } else {
      answer = json(list(items));
    }
    return answer
        .with("X-Consul-Index", Long.toString(Math.max(1, view.revision())))
        .with("X-Consul-KnownLeader", "true")
        .with("X-Consul-LastContact", "0");
  }

  private static Function<String, Optional<KeyEntry>> find(KeyView view) {
    return name -> view.key(NAMESPACE, name);
  }

  private static JsonArray list(List<KvItem> items) {
    requireSize(items.stream().mapToLong(item -> item.value().bytes()).sum());
    var list = new JsonArray();
    items.forEach(item -> list.add(item.json(true)));
    return list;
  }

  private static void requireSize(long bytes) {
    if (bytes > ANSWER_BYTES_MAX) {
      throw ConsulQuery.refusal(
          413, "a response is limited to %d bytes of keys and values".formatted(ANSWER_BYTES_MAX));
    }
  }

  /**
   * Returns the keys, cut after the first separator that follows the prefix, without duplicates.
   */
  private static JsonArray names(List<KvItem> items, String prefix, String separator) {
    var names = new TreeSet<String>();
    for (KvItem item : items) {
      int end = separator.isEmpty() ? -1 : item.key().indexOf(separator, prefix.length());
      names.add(end < 0 ? item.key() : item.key().substring(0, end + separator.length()));
    }
    requireSize(names.stream().mapToLong(String::length).sum());
    var json = new JsonArray();
    names.forEach(json::add);
    return json;
  }

  private static HttpAnswer json(Object value) {
    return HttpAnswer.of(200, HttpAnswer.JSON, GSON.toJson(value));
  }

  private boolean write(HttpCall call, Call registryCall, String key) {
    ByteString value = ByteString.copyFrom(call.body());
    long flags = KvWrites.number(call.query("flags")).orElse(0);
    OptionalLong cas = KvWrites.number(call.query("cas"));
    Optional<String> acquire = call.query("acquire");
    if (acquire.isPresent()) {
      return acquire(registryCall, key, value, flags, acquire.get());
    }
    return run(
        registryCall,
        writes -> {
          if (cas.isPresent() && !writes.hasModifyIndex(key, cas.getAsLong())) {
            return false;
          }
          if (call.query("release").isPresent()) {
            return writes.unlock(key, value, flags, call.query("release").get());
          }
          writes.set(key, value, flags);
          return true;
        });
  }

  private <A> A run(Call registryCall, Function<KvWrites, A> work) {
    return runWithRevision(
        registryCall,
        writes -> {
          A answer = work.apply(writes);
          return revision -> answer;
        });
  }

  private <A> A runWithRevision(Call registryCall, Function<KvWrites, LongFunction<A>> work) {
    return Answers.await(
        attempts.run(
            registryCall, List.of(readNeed()), attempt -> work.apply(new KvWrites(attempt))));
  }

  private boolean acquire(
      Call registryCall, String key, ByteString value, long flags, String session) {
    KvWrites.Lock lock = run(registryCall, writes -> writes.lock(key, value, flags, session));
    if (lock == KvWrites.Lock.ORPHANED) {
      beginDelay(registryCall, key);
    }
    return lock == KvWrites.Lock.HELD;
  }

  /**
   * Starts the lock-delay of a key whose holder's session has ended. The first attempt to acquire
   * the lock does this.
   */
  private void beginDelay(Call registryCall, String key) {
    KvState orphaned = run(registryCall, writes -> writes.state(key));
    if (!orphaned.holder().isEmpty()) {
      long lease = grant(registryCall, Math.max(TTL_MIN.toMillis(), orphaned.delayMillis()));
      run(
          registryCall,
          writes -> {
            writes.delay(key, orphaned, lease);
            return true;
          });
    }
  }

  private long grant(Call registryCall, long millis) {
    return Answers.await(
            handler.submit(
                registryCall,
                Request.of(new Command.GrantLease(NAMESPACE, millis)),
                Outcome.LeaseGranted.class))
        .leaseId();
  }

  private boolean delete(HttpCall call, Call registryCall, String key) {
    if (isSet(call, "recurse")) {
      return run(
          registryCall,
          writes -> {
            writes.deletePrefix(key);
            return true;
          });
    }
    OptionalLong cas = KvWrites.number(call.query("cas"));
    return run(
        registryCall,
        writes -> {
          if (cas.isPresent() && !writes.hasModifyIndex(key, cas.getAsLong())) {
            return false;
          }
          writes.delete(key);
          return true;
        });
  }

  private Optional<HttpAnswer> session(HttpCall call, Call registryCall) {
    String id = call.path().size() > 3 ? call.path().get(3) : "";
    if (List.of("create", "renew", "destroy").contains(call.path().get(2))) {
      requirePut(call);
    }
    return switch (call.path().get(2)) {
      case "create" -> Optional.of(json(create(call, registryCall)));
      case "renew" -> Optional.of(renew(registryCall, id));
      case "destroy" -> {
        OptionalLong lease = KvSession.leaseId(id);
        if (lease.isPresent() && sessions(call, registryCall, id).size() > 0) {
          Answers.await(
              handler.submit(
                  registryCall,
                  Request.of(new Command.RevokeLease(lease.getAsLong())),
                  Outcome.LeaseRevoked.class));
        }
        yield Optional.of(json(true));
      }
      case "info" -> Optional.of(json(sessions(call, registryCall, id)));
      case "list", "node" -> Optional.of(json(sessions(call, registryCall, "")));
      default -> Optional.empty();
    };
  }

  private JsonArray sessions(HttpCall call, Call registryCall, String id) {
    KeyView view = reading(call, registryCall).view().keys(List.of(readNeed()));
    var all = new JsonArray();
    view.keys(NAMESPACE, KvSession.PREFIX + id, Optional.empty(), SESSIONS_MAX).entries().stream()
        .flatMap(entry -> KvSession.of(entry).stream())
        .forEach(session -> all.add(session.json()));
    return all;
  }

  private JsonObject create(HttpCall call, Call registryCall) {
    Map<String, JsonElement> fields = fields(call);
    String ttl = text(fields, "TTL");
    Duration requested = ttl.isEmpty() ? TTL_MAX : duration(ttl);
    if (requested.compareTo(TTL_MIN) < 0 || requested.compareTo(TTL_MAX) > 0) {
      throw ConsulQuery.refusal(
          400,
          "Invalid Session TTL '%d', must be between [1s=12h0m0s]".formatted(requested.toNanos()));
    }
    // Consul keeps sessions for up to twice the requested time, and clients rely on that.
    long lease = grant(registryCall, 2 * requested.toMillis());
    long delay = delay(fields.get("LockDelay")).toMillis();
    var session =
        new KvSession(
            lease,
            text(fields, "Name"),
            ttl,
            text(fields, "Behavior").equals("delete"),
            delay < TTL_MIN.toMillis() ? 0 : Math.min(delay, DELAY_MAX.toMillis()),
            0);
    var command =
        new Command.PutKey(
            NAMESPACE,
            KvSession.PREFIX + session.id(),
            session.encode(),
            lease,
            OptionalLong.empty());
    Answers.await(handler.submit(registryCall, Request.of(command), Outcome.KeyPut.class));
    var json = new JsonObject();
    json.addProperty("ID", session.id());
    return json;
  }

  /** Returns the fields of the body; the case of their names does not matter. */
  private static Map<String, JsonElement> fields(HttpCall call) {
    var fields = new TreeMap<String, JsonElement>(String.CASE_INSENSITIVE_ORDER);
    if (call.body().length > 0) {
      JsonElement json = parseBody(call);
      if (!json.isJsonObject()) {
        throw ConsulQuery.refusal(400, "Request decode failed: the body must be an object");
      }
      fields.putAll(json.getAsJsonObject().asMap());
    }
    return fields;
  }

  private static JsonElement parseBody(HttpCall call) {
    BodyMemory.reserveJson(call);
    try {
      return JsonParser.parseString(new String(call.body(), UTF_8));
    } catch (JsonParseException e) {
      throw ConsulQuery.refusal(400, "Request decode failed: the body is not JSON");
    }
  }

  private static String text(Map<String, JsonElement> fields, String name) {
    JsonElement value = fields.get(name);
    return value == null || !value.isJsonPrimitive() ? "" : value.getAsString();
  }

  private static Duration duration(String text) {
    try {
      return Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw ConsulQuery.refusal(400, "Request decode failed: " + e.getMessage());
    }
  }

  private static Duration delay(@Nullable JsonElement value) {
    if (value == null || !value.isJsonPrimitive()) {
      return DELAY_DEFAULT;
    }
    if (value.getAsJsonPrimitive().isNumber()) {
      long number = value.getAsLong();
      return number < SECONDS_MAX ? Duration.ofSeconds(number) : Duration.ofNanos(number);
    }
    return value.getAsString().isEmpty() ? DELAY_DEFAULT : duration(value.getAsString());
  }

  private HttpAnswer renew(Call registryCall, String id) {
    OptionalLong lease = KvSession.leaseId(id);
    if (lease.isPresent()
        && Answers.await(handler.renew(registryCall, List.of(lease.getAsLong()))).getFirst() > 0) {
      // This node may not have applied the creation of the session yet.
      Optional<KvSession> session =
          findSession(handler.view(registryCall.caller()), id)
              .or(() ->
                  findSession(
                      Answers.await(handler.read(registryCall, new Consistency.Linearizable()))
                          .view(),
                      id));
      if (session.isPresent()) {
        var json = new JsonArray();
        json.add(session.get().json());
        return json(json);
      }
    }
    throw ConsulQuery.refusal(404, "Session id '%s' not found".formatted(id));
  }

  private static Optional<KvSession> findSession(ReadView view, String id) {
    return view.keys(List.of(readNeed()))
        .key(NAMESPACE, KvSession.PREFIX + id)
        .flatMap(KvSession::of);
  }

  /** Refuses methods other than PUT, as Consul does for all changes. */
  private static void requirePut(HttpCall call) {
    if (!call.method().equals("PUT")) {
      throw ConsulQuery.refusal(405, "method not allowed");
    }
  }

  private HttpAnswer transaction(HttpCall call, Call registryCall) {
    requirePut(call);
    JsonElement body = parseBody(call);
    if (!body.isJsonArray()) {
      throw ConsulQuery.refusal(400, "Failed to parse body: it must be a list of operations");
    }
    try {
      List<KvItem> results =
          runWithRevision(
              registryCall,
              writes -> {
                List<KvItem> items = new KvTransaction(writes).run(body.getAsJsonArray());
                return revision ->
                    items.stream().map(item -> item.withCommitRevision(revision)).toList();
              });
      var json = new JsonObject();
      var list = new JsonArray();
      for (KvItem item : results) {
        var result = new JsonObject();
        result.add("KV", item.json(true));
        list.add(result);
      }
      json.add("Results", list);
      json.add("Errors", JsonNull.INSTANCE);
      return json(json);
    } catch (KvTransaction.Failed e) {
      e.orphan().ifPresent(key -> beginDelay(registryCall, key));
      var error = new JsonObject();
      error.addProperty("OpIndex", e.operation());
      error.addProperty("What", e.getMessage());
      var errors = new JsonArray();
      errors.add(error);
      var json = new JsonObject();
      json.add("Results", JsonNull.INSTANCE);
      json.add("Errors", errors);
      return HttpAnswer.of(409, HttpAnswer.JSON, GSON.toJson(json));
    }
  }
}
