package dev.rollcall.server.gateway.consul;

import com.google.protobuf.ByteString;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Consul's HTTP API for keys, and the entry point for sessions and transactions. Thread-safe. */
final class KvRoutes {
  private final KvStore store;
  private final KvQueries queries;
  private final SessionRoutes sessions;
  private final TransactionRoute transactions;

  KvRoutes(NodeParts parts) {
    store = new KvStore(parts.handler());
    queries = new KvQueries(parts);
    sessions = new SessionRoutes(parts, store, queries);
    transactions = new TransactionRoute(parts.handler(), store);
    SessionMonitor.start(parts);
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
    if (path.get(1).equals("session") && !SessionRoutes.has(call)) {
      return Optional.empty();
    }
    ConsulPaths.requireMethod(call, ConsulPaths.methodsOfKeys(path));
    ConsulQuery query = ConsulQuery.of(call);
    return switch (path.get(1)) {
      case "kv" -> Optional.of(kv(call, registryCall, query));
      case "session" -> Optional.of(sessions.answer(call, registryCall, query));
      default ->
          path.size() == 2
              ? Optional.of(transactions.answer(call, registryCall))
              : Optional.empty();
    };
  }

  /** Waits for the next change if the request is a blocking query. */
  Optional<CompletableFuture<Void>> awaitChange(
      HttpCall call, Call registryCall, ConsulQuery query) {
    if (query.index() == 0 || !call.method().equals("GET")) {
      return Optional.empty();
    }
    Optional<KvSelection> selection =
        switch (call.path().get(1)) {
          case "kv" -> Optional.of(selection(call));
          case "session" -> SessionRoutes.selection(call);
          default -> Optional.empty();
        };
    return selection.map(it -> queries.awaitChange(registryCall.caller(), it, query.index()));
  }

  private static String key(HttpCall call) {
    List<String> path = call.path();
    return String.join("/", path.subList(2, path.size()))
        + (path.size() > 2 && call.isFolder() ? "/" : "");
  }

  private static KvSelection selection(HttpCall call) {
    return new KvSelection(KvItem.VALUE + key(call), isSet(call, "recurse") || isSet(call, "keys"));
  }

  /** Returns whether a parameter is present. Consul ignores the values of these flags. */
  private static boolean isSet(HttpCall call, String name) {
    return call.query(name).isPresent();
  }

  private static String requireKey(HttpCall call) {
    String key = key(call);
    if (key.isEmpty()) {
      throw ConsulQuery.refusal(400, "Missing key name");
    }
    return key;
  }

  private static void requireAtMostOne(HttpCall call, String... names) {
    List<String> given = Stream.of(names).filter(name -> isSet(call, name)).toList();
    if (given.size() > 1) {
      throw ConsulQuery.refusal(400, "Conflicting flags: " + String.join(" and ", given));
    }
  }

  /** Returns the unsigned number in a parameter; refuses other values with Consul's status. */
  private static OptionalLong number(HttpCall call, String name) {
    try {
      return call.query(name).stream().mapToLong(Long::parseUnsignedLong).findFirst();
    } catch (NumberFormatException e) {
      throw ConsulQuery.refusal(500, "'%s' must be a number without a sign".formatted(name));
    }
  }

  private HttpAnswer kv(HttpCall call, Call registryCall, ConsulQuery query) {
    return switch (call.method()) {
      case "GET" ->
          queries.answer(
              registryCall, query, selection(call), (keys, values) -> read(call, keys, values));
      case "PUT" -> JsonAnswers.of(write(call, registryCall));
      default -> JsonAnswers.of(delete(call, registryCall));
    };
  }

  private static HttpAnswer read(HttpCall call, KeyView keys, List<KeyEntry> values) {
    boolean isPrefix = selection(call).isPrefix();
    String key = isPrefix ? key(call) : requireKey(call);
    if (isSet(call, "keys") && (key.isEmpty() || !values.isEmpty())) {
      // Consul accepts the misspelling of its first versions.
      String separator = call.query("separator").or(() -> call.query("seperator")).orElse("");
      return JsonAnswers.of(names(values, key, separator));
    }
    if (values.isEmpty()) {
      return HttpAnswer.of(404, HttpAnswer.PLAIN, "");
    }
    if (isSet(call, "raw") && !isPrefix) {
      return HttpAnswer.of(200, "text/plain", values.getFirst().value().toByteArray())
          .with("X-Content-Type-Options", "nosniff")
          .with("Content-Security-Policy", "sandbox");
    }
    KvJson.requireAnswerSize(values.stream().mapToLong(KeyEntry::bytes).sum());
    return JsonAnswers.of(values.stream().map(value -> KvItem.of(value, keys).json()).toList());
  }

  /**
   * Returns the keys, cut after the first separator that follows the prefix, without duplicates.
   */
  private static Set<String> names(List<KeyEntry> values, String prefix, String separator) {
    var names = new LinkedHashSet<String>();
    for (KeyEntry value : values) {
      String key = KvItem.key(value);
      int end = separator.isEmpty() ? -1 : key.indexOf(separator, prefix.length());
      names.add(end < 0 ? key : key.substring(0, end + separator.length()));
    }
    KvJson.requireAnswerSize(names.stream().mapToLong(String::length).sum());
    return names;
  }

  private boolean write(HttpCall call, Call registryCall) {
    String key = requireKey(call);
    requireAtMostOne(call, "cas", "acquire", "release");
    ByteString value = KvWrites.value(call.body());
    long flags = number(call, "flags").orElse(0);
    OptionalLong cas = number(call, "cas");
    Optional<String> acquire = call.query("acquire");
    Optional<String> release = call.query("release");
    if (acquire.or(() -> release).filter(String::isEmpty).isPresent()) {
      throw ConsulQuery.refusal(500, "missing session");
    }
    if (acquire.isPresent()) {
      return acquire(registryCall, key, value, flags, acquire.get());
    }
    store.skipFirstRevision(registryCall);
    return store.run(
        registryCall,
        writes -> {
          if (release.isPresent()) {
            return writes.unlock(key, value, flags, release.get());
          }
          if (cas.isPresent() && !writes.hasModifyIndex(key, cas.getAsLong())) {
            return false;
          }
          writes.set(key, value, flags);
          return true;
        });
  }

  private boolean acquire(
      Call registryCall, String key, ByteString value, long flags, String session) {
    return switch (store.run(registryCall, writes -> writes.lock(key, value, flags, session))) {
      case HELD -> true;
      case REFUSED -> false;
      case ORPHANED -> {
        store.beginDelay(registryCall, key);
        yield false;
      }
      case NO_SESSION -> throw ConsulQuery.refusal(500, KvSession.invalid(session));
    };
  }

  private boolean delete(HttpCall call, Call registryCall) {
    requireAtMostOne(call, "recurse", "cas");
    if (isSet(call, "recurse")) {
      store.deletePrefix(registryCall, key(call));
      return true;
    }
    String key = requireKey(call);
    OptionalLong cas = number(call, "cas");
    return store.run(registryCall, writes -> writes.delete(key, cas));
  }
}
