package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.kv.KeyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Consul's HTTP API for sessions. Thread-safe. */
final class SessionRoutes {
  private final RequestHandler handler;
  private final KvStore store;
  private final KvQueries queries;
  private final SessionCreation creation;

  SessionRoutes(NodeParts parts, KvStore store, KvQueries queries) {
    handler = parts.handler();
    this.store = store;
    this.queries = queries;
    creation = new SessionCreation(parts, store);
  }

  /** Returns the sessions that a request reads; empty if it is not a query. */
  static Optional<KvSelection> selection(HttpCall call) {
    return switch (verb(call)) {
      case "info" -> Optional.of(new KvSelection(KvSession.PREFIX + argument(call), false));
      case "list", "node" -> Optional.of(KvSelection.SESSIONS);
      default -> Optional.empty();
    };
  }

  private static String verb(HttpCall call) {
    return call.path().size() > 2 ? call.path().get(2) : "";
  }

  /** Returns the id or the host in the path. */
  private static String argument(HttpCall call) {
    List<String> path = call.path();
    return path.size() > 3 ? String.join("/", path.subList(3, path.size())) : "";
  }

  /** Returns whether the path of a call exists. */
  static boolean has(HttpCall call) {
    return List.of("create", "renew", "destroy", "info", "list", "node").contains(verb(call));
  }

  HttpAnswer answer(HttpCall call, Call registryCall, ConsulQuery query) {
    return switch (verb(call)) {
      case "create" -> JsonAnswers.of(Map.of("ID", creation.create(call, registryCall, query)));
      case "renew" -> renew(registryCall, requireId(call));
      case "destroy" -> destroy(registryCall, requireId(call));
      default -> list(call, registryCall, query, selection(call).orElseThrow());
    };
  }

  private static String requireId(HttpCall call) {
    String id = argument(call);
    if (id.isEmpty()) {
      throw ConsulQuery.refusal(400, "Missing session");
    }
    return id;
  }

  private HttpAnswer list(
      HttpCall call, Call registryCall, ConsulQuery query, KvSelection selection) {
    boolean isForHost = verb(call).equals("node");
    String argument = selection.isPrefix() ? argument(call) : requireId(call);
    if (isForHost && argument.isEmpty()) {
      throw ConsulQuery.refusal(400, "Missing node name");
    }
    return queries.answer(
        registryCall,
        query,
        selection,
        (keys, entries) -> {
          var sessions = new ArrayList<Map<String, Object>>();
          long bytes = 0;
          for (KeyEntry entry : entries) {
            Optional<KvSession> session =
                KvSession.of(entry)
                    .filter(it -> !isForHost || it.checks().node().equalsIgnoreCase(argument));
            bytes += session.isPresent() ? entry.bytes() : 0;
            KvJson.requireAnswerSize(bytes);
            session.ifPresent(it -> sessions.add(it.json()));
          }
          return JsonAnswers.of(sessions);
        });
  }

  private HttpAnswer destroy(Call registryCall, String id) {
    find(registryCall, id).ifPresent(session -> store.revoke(registryCall, session.leaseId()));
    return JsonAnswers.of(true);
  }

  private HttpAnswer renew(Call registryCall, String id) {
    return find(registryCall, id)
        .filter(session ->
            Answers.await(handler.renew(registryCall, List.of(session.leaseId()))).getFirst() > 0)
        .map(session -> JsonAnswers.of(List.of(session.json())))
        .orElseThrow(() -> ConsulQuery.refusal(404, "Session id '%s' not found".formatted(id)));
  }

  /** Finds a session, which may have ended meanwhile. */
  private Optional<KvSession> find(Call registryCall, String id) {
    return find(handler.view(registryCall.caller()), id)
        // This node may not have applied the creation yet.
        .or(() ->
            find(
                Answers.await(handler.read(registryCall, new Consistency.Linearizable())).view(),
                id));
  }

  private static Optional<KvSession> find(ReadView view, String id) {
    return view.keys(KvStore.READ)
        .key(KvStore.NAMESPACE, KvSession.PREFIX + id)
        .flatMap(KvSession::of);
  }
}
