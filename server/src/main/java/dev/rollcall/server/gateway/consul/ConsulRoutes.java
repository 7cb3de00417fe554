package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.consul.ConsulResource.Kind;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpErrors;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.server.gateway.http.HttpRoutes;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Credential;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.Refused;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Consul's HTTP API: finds the resource and the caller of a request, and passes it on.
 * docs/consul.md lists the supported resources.
 */
public final class ConsulRoutes implements HttpRoutes {
  static final String PROTOCOL = "consul";

  private static final Pattern UUID =
      Pattern.compile("[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

  private static final Pattern BEARER_UUID =
      Pattern.compile("(?i)Bearer\\s+(" + UUID.pattern() + ")\\s*");

  private final KvRoutes keys;
  private final CatalogReads reads;
  private final CatalogWrites writes;
  private final QueryRoutes queries;
  private final EventRoutes events;
  private final BlockingQueries waits;

  /** Creates the routes of a node. */
  public ConsulRoutes(NodeParts parts) {
    var memory = ResponseMemory.ofThisProcess();
    var lists = new ServiceLists(parts);
    keys = new KvRoutes(parts);
    reads = new CatalogReads(parts, memory, lists);
    writes = new CatalogWrites(parts);
    queries = new QueryRoutes(parts, reads);
    events = new EventRoutes(parts, reads);
    waits = new BlockingQueries(parts, memory, lists);
  }

  @Override
  public Optional<HttpAnswer> answer(HttpCall call) {
    try {
      return ConsulPaths.redirect(call)
          .or(() -> route(call).map(answer -> JsonAnswers.asRequested(answer, call)));
    } catch (Refused e) {
      throw new HttpRefusal(error(e.refusal()));
    } catch (InvalidRequest e) {
      throw ConsulQuery.refusal(400, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Waits for the change of a blocking query without a thread. The response is created afterwards,
   * on a thread that may block.
   */
  @Override
  public Optional<CompletableFuture<Optional<HttpAnswer>>> answerWithoutBlocking(HttpCall call) {
    if (call.query("index").isEmpty() || !call.method().equals("GET") || call.path().contains("")) {
      return Optional.empty();
    }
    return change(call).map(changed -> waits.within(changed, ConsulQuery.of(call)));
  }

  @Override
  public Optional<Call> registryCall(HttpCall call) {
    return isOwn(call) ? Optional.of(withToken(call)) : Optional.empty();
  }

  @Override
  public Optional<HttpAnswer> refusal(HttpCall call, Refusal refusal) {
    return isOwn(call) ? Optional.of(error(refusal)) : Optional.empty();
  }

  private static boolean isOwn(HttpCall call) {
    return KvRoutes.isKvPath(call.path()) || ConsulResource.find(call).isPresent();
  }

  private Optional<CompletableFuture<Void>> change(HttpCall call) {
    if (KvRoutes.isKvPath(call.path())) {
      return keys.awaitChange(call, withToken(call), ConsulQuery.of(call));
    }
    return ConsulResource.find(call)
        .flatMap(resource -> {
          Caller caller = withToken(call).caller();
          if (resource.kind() == Kind.EVENTS) {
            return events.change(ConsulQuery.of(call), call, caller);
          }
          return resource.kind().scope() == ConsulResource.Scope.NONE
              ? Optional.empty()
              : waits.change(resource, ConsulQuery.of(call), caller);
        });
  }

  private Optional<HttpAnswer> route(HttpCall call) {
    boolean isOptions = call.method().equals("OPTIONS");
    if (KvRoutes.isKvPath(call.path())) {
      return isOptions
          ? Optional.of(ConsulPaths.options(ConsulPaths.methodsOfKeys(call.path())))
          : keys.answer(call, withToken(call));
    }
    return ConsulResource.find(call)
        .map(it -> isOptions ? ConsulPaths.options(it.kind().methods()) : answer(it, call));
  }

  private HttpAnswer answer(ConsulResource resource, HttpCall call) {
    ConsulPaths.requireMethod(call, resource.kind().methods());
    if (resource.kind().isNamed() && resource.name().isEmpty()) {
      throw ConsulQuery.refusal(400, "Missing name: add it to the path");
    }
    ConsulQuery query = ConsulQuery.of(call);
    Call registryCall = withToken(call);
    return switch (resource.kind()) {
      case REGISTER -> writes.register(call, registryCall, query.namespace());
      case DEREGISTER -> writes.deregister(call, registryCall, query.namespace());
      case FORCE_LEAVE -> writes.forceLeave(resource.name(), registryCall, query.namespace());
      case QUERIES, QUERY -> queries.answer(resource.name(), query, call, registryCall);
      case FIRE_EVENT -> events.fire(resource.name(), call, registryCall);
      case EVENTS -> events.list(query, call, registryCall);
      case KEYRING -> throw ConsulQuery.refusal(500, "Keyring is empty: there is no gossip");
      case MESH -> throw ConsulQuery.refusal(500, ConsulNames.NO_MESH);
      case COORDINATES -> throw ConsulQuery.refusal(401, "Coordinate support disabled");
      // Programs look for these words, and then work without Consul's ACLs.
      case ACL, ACL_LOGIN -> throw ConsulQuery.refusal(401, "ACL support disabled");
      default -> reads.answer(resource, query, call, registryCall);
    };
  }

  /** Returns the caller. Its token may also be in Consul's header or parameter. */
  private static Call withToken(HttpCall call) {
    Call registryCall = call.registryCall(PROTOCOL);
    return call.header("X-Consul-Token")
        .or(() -> call.query("token"))
        .or(() -> call.header("Authorization").flatMap(ConsulRoutes::uuid))
        .map(String::strip)
        .filter(token -> !token.isEmpty())
        .map(token ->
            new Call(
                registryCall.caller().withCredential(credential(token)),
                registryCall.deadlineNanos()))
        .orElse(registryCall);
  }

  private static Optional<String> uuid(String authorization) {
    Matcher bearer = BEARER_UUID.matcher(authorization);
    return bearer.matches() ? Optional.of(bearer.group(1)) : Optional.empty();
  }

  /**
   * Returns the credential for a token. Some clients require UUIDs as tokens; the first part of a
   * UUID is the name of the token.
   */
  private static Credential credential(String token) {
    return UUID.matcher(token).matches()
        ? new Credential.Token(token.substring(0, token.indexOf('-')), Credential.hash(token))
        : Credential.ofToken(token);
  }

  /** Returns an error response, with Consul's text where clients compare it. */
  private static HttpAnswer error(Refusal refusal) {
    int status = HttpErrors.status(refusal.reason());
    return switch (refusal.reason()) {
      case UNAUTHENTICATED, NOT_PERMITTED ->
          HttpAnswer.of(status, HttpAnswer.PLAIN, "Permission denied: " + refusal.message());
      case NO_QUORUM ->
          HttpAnswer.of(500, HttpAnswer.PLAIN, "No cluster leader: " + refusal.message());
      default ->
          HttpErrors.withRetryAfter(
              HttpAnswer.of(status, HttpAnswer.PLAIN, refusal.message()), refusal);
    };
  }
}
