package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import dev.rollcall.server.gateway.consul.KvTransaction.Failure;
import dev.rollcall.server.gateway.consul.KvTransaction.Lookup;
import dev.rollcall.server.gateway.consul.KvTransaction.OnKey;
import dev.rollcall.server.gateway.consul.KvTransaction.Operation;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Consul's {@code /v1/txn}: all operations on keys, and reads of nodes, services and checks.
 * Thread-safe.
 */
final class TransactionRoute {
  private static final int OPERATIONS_MAX = 128;

  private final RequestHandler handler;
  private final KvStore store;

  TransactionRoute(RequestHandler handler, KvStore store) {
    this.handler = handler;
    this.store = store;
  }

  HttpAnswer answer(HttpCall call, Call registryCall) {
    List<Operation> operations = operations(KvJson.parse(call), registryCall);
    boolean isRead = operations.stream().noneMatch(it -> it instanceof OnKey on && on.isWrite());
    if (!isRead) {
      store.skipFirstRevision(registryCall);
    }
    JsonObject body;
    int status = 200;
    try {
      body =
          store.runWithRevision(
              registryCall,
              writes -> {
                LongFunction<List<JsonObject>> results = new KvTransaction(writes).run(operations);
                return revision -> body(array(results.apply(revision)), JsonNull.INSTANCE);
              });
    } catch (KvTransaction.Failed e) {
      e.failures().forEach(it -> it.orphan().ifPresent(key -> store.beginDelay(registryCall, key)));
      status = 409;
      body =
          body(
              JsonNull.INSTANCE,
              array(e.failures().stream().map(TransactionRoute::error).toList()));
    }
    return isRead
        ? answerOfRead(status, body)
        : HttpAnswer.of(status, HttpAnswer.JSON, body.toString());
  }

  /** Adds the fields and headers that Consul has for a transaction without writes. */
  private static HttpAnswer answerOfRead(int status, JsonObject body) {
    body.addProperty("Index", 1); // always: a transaction cannot be a blocking query
    body.addProperty("LastContact", 0);
    body.addProperty("KnownLeader", true);
    body.addProperty("ConsistencyLevel", "");
    body.addProperty("NotModified", false);
    body.addProperty("Backend", 0);
    body.addProperty("ResultsFilteredByACLs", false);
    return HttpAnswer.of(status, HttpAnswer.JSON, body.toString())
        .with("X-Consul-KnownLeader", "true")
        .with("X-Consul-LastContact", "0");
  }

  private List<Operation> operations(JsonElement body, Call registryCall) {
    if (!body.isJsonArray()) {
      throw KvJson.invalid("the body must be a list of operations");
    }
    List<JsonElement> all = body.getAsJsonArray().asList();
    if (all.size() > OPERATIONS_MAX) {
      throw ConsulQuery.refusal(
          413,
          "Transaction contains too many operations (%d > %d)"
              .formatted(all.size(), OPERATIONS_MAX));
    }
    // Consul skips an object of no known kind.
    return all.stream()
        .flatMap(json -> operation(new KvJson(json, "an operation"), registryCall).stream())
        .toList();
  }

  private Optional<Operation> operation(KvJson json, Call registryCall) {
    return json.object("KV")
        .map(TransactionRoute::onKey)
        .or(() ->
            Stream.of("Node", "Service", "Check")
                .flatMap(
                    kind -> json.object(kind).map(it -> lookup(kind, it, registryCall)).stream())
                .findFirst());
  }

  private static Operation onKey(KvJson json) {
    byte[] value;
    try {
      value = Base64.getDecoder().decode(json.text("Value"));
    } catch (IllegalArgumentException e) {
      throw KvJson.invalid("'Value' must be base64");
    }
    return new OnKey(
        json.text("Verb"),
        json.text("Key"),
        KvWrites.value(value),
        json.number("Flags"),
        json.number("Index"),
        json.text("Session"));
  }

  private Operation lookup(String kind, KvJson json, Call registryCall) {
    if (!json.text("Verb").equals("get")) {
      throw ConsulQuery.refusal(
          400,
          "a transaction can only get a %s: write it with /v1/catalog/register".formatted(kind));
    }
    KvJson subject = json.object(kind).orElseThrow(() -> KvJson.invalid(kind + " is missing"));
    String node = (kind.equals("Service") ? json : subject).text("Node");
    String id = subject.text(kind.equals("Check") ? "CheckID" : "ID");
    ReadView view =
        Answers.await(handler.read(registryCall, new Consistency.Linearizable())).view();
    String onNode = "\"%s\" on node \"%s\"".formatted(id, node);
    return switch (kind) {
      case "Node" -> new Lookup(kind, "node \"" + node + "\"", ConsulLookups.node(view, node));
      case "Service" ->
          new Lookup(kind, "service " + onNode, ConsulLookups.service(view, node, id));
      default -> new Lookup(kind, "check " + onNode, ConsulLookups.check(view, node, id));
    };
  }

  private static JsonObject body(JsonElement results, JsonElement errors) {
    var body = new JsonObject();
    body.add("Results", results);
    body.add("Errors", errors);
    return body;
  }

  private static JsonObject error(Failure failure) {
    var error = new JsonObject();
    error.addProperty("OpIndex", failure.operation());
    error.addProperty("What", failure.why());
    return error;
  }

  private static JsonArray array(List<JsonObject> elements) {
    var array = new JsonArray();
    elements.forEach(array::add);
    return array;
  }
}
