package dev.rollcall.server.gateway.eureka;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpErrors;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.server.gateway.http.HttpRoutes;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Eureka's HTTP API, below {@code /eureka}, {@code /eureka/v2} and {@code /v2}, since clients are
 * configured with any of these base paths. docs/eureka.md lists the paths and the differences from
 * Netflix' server.
 *
 * <p>Lookups return the state of this node and need no quorum. Writes are replicated before they
 * are answered. Thread-safe; methods may block.
 */
public final class EurekaRoutes implements HttpRoutes {
  /**
   * The time that clients may take to connect to another node when theirs does not respond.
   * Spring's client waits three minutes for a response, pauses, and tries the same node once more.
   */
  private static final Duration FAILOVER_MAX = Duration.ofMinutes(5);

  /**
   * The longest wait of a heartbeat without a quorum. It is shorter than that of other requests: a
   * client that has tried three nodes without success should know it before its next heartbeat is
   * due; otherwise it makes a longer pause.
   */
  private static final long HEARTBEAT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1_500);

  private static final String GET = "GET";
  private static final String POST = "POST";
  private static final String PUT = "PUT";
  private static final String DELETE = "DELETE";

  /**
   * The longest wait of other requests: Eureka's clients give up after 8 s, and then do not log the
   * node's error.
   */
  private static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  /**
   * The largest response that is sent on the thread of the connection: copying a longer list takes
   * a while, and would delay other requests.
   */
  private static final int UNBLOCKED_BYTES_MAX = 64 << 10;

  private final Clock clock;
  private final RequestHandler handler;
  private final ReadView view;
  private final ListEncoder lists;
  private final RegistryViews views;
  private final WireEncoder encoder;
  private final EurekaRegistrations registrations;
  private final Heartbeats heartbeats;

  /** Creates the routes. */
  public EurekaRoutes(NodeParts parts) {
    clock = parts.clock();
    handler = parts.handler();
    // Lists are created once for all callers; permissions are checked for each call.
    view = handler.view(Caller.NODE);
    heartbeats =
        new Heartbeats(
            (leaseIds, deadlineNanos, done) ->
                renew(parts.handler(), leaseIds, deadlineNanos, done),
            (nanos, task) -> schedule(parts.timer(), nanos, task),
            clock);
    encoder = new WireEncoder(new InstanceWriter(view::ttlMillis));
    lists = new ListEncoder(parts.answers(), clock);
    views = new RegistryViews(view, encoder, lists);
    registrations = new EurekaRegistrations(parts.handler(), view, clock);
  }

  /**
   * Renews leases. The result is processed on a separate thread, since a response has to be sent
   * for each lease.
   */
  private static void renew(
      RequestHandler handler,
      List<Long> leaseIds,
      long deadlineNanos,
      Consumer<Optional<List<Long>>> done) {
    // Each caller's right to its instance is already checked, and the lease ids come from the
    // registry.
    var call = new Call(Caller.NODE, deadlineNanos);
    var unused =
        handler
            .renew(call, leaseIds)
            .handleAsync(
                (ttlMillis, thrown) -> {
                  done.accept(Optional.ofNullable(ttlMillis));
                  return true;
                },
                task -> Thread.ofVirtual().name("renewed").start(task));
  }

  /**
   * Returns how long a client of Eureka may take to connect to another node; zero for other
   * clients.
   */
  public static Duration failoverMax(RegisteredInstance registered) {
    return registered.instance().metadata().containsKey(EurekaFields.OTHER)
        ? FAILOVER_MAX
        : Duration.ZERO;
  }

  @Override
  public Optional<HttpAnswer> answer(HttpCall call) {
    return belowBasePath(call.path())
        .map(path -> {
          try {
            return answer(call.within(clock.nanoTime() + ANSWER_NANOS_MAX), path);
          } catch (InvalidRequest e) {
            // The error is a line of text, since Eureka's clients do not parse error codes.
            return badRequest(String.valueOf(e.getMessage()));
          }
        });
  }

  /**
   * Answers heartbeats of leases in this node's state, and lists that are already encoded. While
   * the registry does not change, these are nearly all requests.
   */
  @Override
  public Optional<CompletableFuture<Optional<HttpAnswer>>> answerWithoutBlocking(HttpCall call) {
    var path = belowBasePath(call.path()).orElse(List.of());
    if (path.isEmpty()
        || !path.getFirst().equals("apps")
        || !handler.permits(
            call.registryCall(EurekaRegistrations.PROTOCOL).caller(), need(call, path))) {
      return Optional.empty();
    }
    return switch (call.method()) {
      case GET ->
          listWithoutBlocking(call, path)
              .map(answer -> CompletableFuture.completedFuture(Optional.of(answer)));
      case PUT ->
          path.size() == 3
              ? heartbeatWithoutBlocking(call, key(path.get(1), path.get(2)))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private Optional<HttpAnswer> listWithoutBlocking(HttpCall call, List<String> path) {
    view.requireCurrent();
    boolean isDelta = path.size() == 2 && path.get(1).equals("delta");
    if (path.size() > 1 && !isDelta) {
      return Optional.empty();
    }
    return views
        .currentIfCreated()
        .map(view -> isDelta ? view.changes() : view.all())
        .flatMap(list ->
            list.answerWithoutBlocking(format(call), call.acceptsGzip(), UNBLOCKED_BYTES_MAX))
        .map(EurekaRoutes::withVaryHeader);
  }

  /**
   * Renews a lease in this node's state. Empty for other leases, and for a lease that has just
   * ended: then the node has to fetch the latest state from the cluster.
   */
  private Optional<CompletableFuture<Optional<HttpAnswer>>> heartbeatWithoutBlocking(
      HttpCall call, Optional<InstanceKey> key) {
    long deadlineNanos = clock.nanoTime() + HEARTBEAT_NANOS_MAX;
    return key.flatMap(known -> registrations.lease(known, call))
        .map(lease ->
            heartbeats.renew(lease, deadlineNanos).thenApply(EurekaRoutes::heartbeatResponse));
  }

  private static Optional<HttpAnswer> heartbeatResponse(Optional<Long> ttlMillis) {
    if (ttlMillis.isEmpty()) {
      return Optional.of(HttpAnswer.empty(503));
    }
    return ttlMillis.get() > 0 ? Optional.of(HttpAnswer.empty(200)) : Optional.empty();
  }

  /** Returns the path below the base path; empty if it begins with none of the base paths. */
  private static Optional<List<String>> belowBasePath(List<String> path) {
    if (path.isEmpty()) {
      return Optional.empty();
    }
    int base =
        switch (path.getFirst()) {
          case "eureka" -> path.size() > 1 && path.get(1).equals("v2") ? 2 : 1;
          case "v2" -> 1;
          default -> 0;
        };
    return base == 0 ? Optional.empty() : Optional.of(path.subList(base, path.size()));
  }

  private static void schedule(ScheduledExecutorService timer, long nanos, Runnable task) {
    ScheduledFuture<?> unused = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  private HttpAnswer answer(HttpCall call, List<String> path) {
    if (path.isEmpty()) {
      return HttpAnswer.empty(404);
    }
    if (call.method().equals(GET)) {
      handler.admitLookup();
      view.requireCurrent();
    }
    List<String> rest = path.subList(1, path.size());
    try {
      Answers.await(
          handler.permit(call.registryCall(EurekaRegistrations.PROTOCOL), need(call, path)));
    } catch (Refused e) {
      if (isHeartbeat(call, path)) {
        return HttpAnswer.empty(HttpErrors.status(e.refusal().reason())); // see heartbeat
      }
      throw e;
    }
    return switch (path.getFirst()) {
      case "apps" -> apps(call, rest);
      case "instances" -> instances(call, rest);
      case "vips" -> vips(call, rest, false);
      case "svips" -> vips(call, rest, true);
      case "peerreplication" ->
          HttpAnswer.of(
              403,
              HttpAnswer.PLAIN,
              "this node is not a peer of Eureka servers: its cluster replicates by itself\n");
      default -> HttpAnswer.empty(404);
    };
  }

  private static boolean isHeartbeat(HttpCall call, List<String> path) {
    return call.method().equals(PUT) && path.size() == 3;
  }

  /**
   * Returns the permission that a path needs. Lists of all apps are created once for all callers,
   * so they need the right to read the whole namespace.
   */
  private static Need need(HttpCall call, List<String> path) {
    // An app may be named delta, too; only a GET of this path means the list of changes.
    boolean isDelta = path.size() == 2 && path.get(1).equals("delta") && call.method().equals(GET);
    boolean isOfApp = path.getFirst().equals("apps") && path.size() > 1 && !isDelta;
    if (!isOfApp) {
      return Need.all(Right.READ, ServiceKey.DEFAULT_NAMESPACE, "");
    }
    boolean isStatus = path.size() == 4 && path.getLast().equals("status");
    Right right =
        call.method().equals(GET) ? Right.READ : isStatus ? Right.OPERATE : Right.REGISTER;
    var need = Need.ofName(right, ServiceKey.DEFAULT_NAMESPACE, path.get(1));
    return isHeartbeat(call, path) ? need.toRenew() : need;
  }

  private HttpAnswer apps(HttpCall call, List<String> path) {
    return switch (path.size()) {
      case 0 -> read(call, () -> list(call, RegistryView::all));
      case 1 ->
          path.getFirst().equals("delta") && call.method().equals(GET)
              ? list(call, RegistryView::changes)
              : app(call, path.getFirst());
      case 2 -> instance(call, path.get(0), path.get(1));
      case 3 ->
          switch (path.get(2)) {
            case "status" -> status(call, path.get(0), path.get(1));
            case "metadata" -> metadata(call, path.get(0), path.get(1));
            default -> HttpAnswer.empty(404);
          };
      default -> HttpAnswer.empty(404);
    };
  }

  private HttpAnswer app(HttpCall call, String app) {
    return switch (call.method()) {
      case POST -> {
        try {
          registrations.register(app, call);
          yield HttpAnswer.empty(204);
        } catch (MalformedBody e) {
          yield badRequest(String.valueOf(e.getMessage()));
        }
      }
      case GET -> {
        var format = format(call);
        var found = key(app, "any").map(key -> views.current().apps().get(foldedName(key)));
        yield found
            .map(view -> answer(out -> WireEncoder.app(out, view), format))
            .orElseGet(() -> HttpAnswer.empty(404));
      }
      default -> throw HttpRefusal.methodNotAllowed(call, GET, POST);
    };
  }

  private HttpAnswer instance(HttpCall call, String app, String id) {
    var key = key(app, id);
    return switch (call.method()) {
      case GET -> instanceResponse(call, key.flatMap(view::instance));
      case PUT -> heartbeat(call, key);
      case DELETE -> okOrNotFound(key.isPresent() && registrations.cancel(key.get(), call));
      default -> throw HttpRefusal.methodNotAllowed(call, GET, PUT, DELETE);
    };
  }

  /**
   * Renews a lease. The response has no body: clients would try to parse it as an instance, fail,
   * and then not register again.
   */
  private HttpAnswer heartbeat(HttpCall call, Optional<InstanceKey> key) {
    try {
      return okOrNotFound(
          key.isPresent()
              && registrations.renew(
                  key.get(), call.within(clock.nanoTime() + HEARTBEAT_NANOS_MAX)));
    } catch (Refused e) {
      return HttpAnswer.empty(HttpErrors.status(e.refusal().reason()));
    }
  }

  private HttpAnswer status(HttpCall call, String app, String id) {
    var key = key(app, id);
    return switch (call.method()) {
      case PUT -> {
        String value = call.query("value").orElse("");
        if (WireStatus.of(value).isEmpty() && !value.equals(Wire.UNKNOWN)) {
          yield badRequest("value must be UP, DOWN, STARTING, OUT_OF_SERVICE or UNKNOWN");
        }
        yield okOrNotFound(
            key.isPresent() && registrations.override(key.get(), WireStatus.of(value), call));
      }
      case DELETE -> {
        var value = call.query("value").flatMap(WireStatus::of);
        yield okOrNotFound(key.isPresent() && registrations.clearOverride(key.get(), value, call));
      }
      default -> throw HttpRefusal.methodNotAllowed(call, PUT, DELETE);
    };
  }

  private HttpAnswer metadata(HttpCall call, String app, String id) {
    if (!call.method().equals(PUT)) {
      throw HttpRefusal.methodNotAllowed(call, PUT);
    }
    var key = key(app, id);
    return okOrNotFound(key.isPresent() && registrations.putMetadata(key.get(), call));
  }

  private HttpAnswer instances(HttpCall call, List<String> path) {
    return path.size() == 1
        ? read(call, () -> instanceResponse(call, views.current().instance(path.getFirst())))
        : HttpAnswer.empty(404);
  }

  private HttpAnswer vips(HttpCall call, List<String> path, boolean isSecure) {
    if (path.size() != 1) {
      return HttpAnswer.empty(404);
    }
    var format = format(call);
    return read(
        call, () -> answer(views.current().vip(path.getFirst(), isSecure, encoder), format));
  }

  private HttpAnswer instanceResponse(HttpCall call, Optional<RegisteredInstance> instance) {
    var format = format(call);
    return instance
        .map(found -> encoder.whole(found, format))
        .map(bytes -> answer(out -> WireEncoder.alone(out, bytes), format))
        .orElseGet(() -> HttpAnswer.empty(404));
  }

  private static HttpAnswer read(HttpCall call, Supplier<HttpAnswer> answer) {
    if (!call.method().equals(GET)) {
      throw HttpRefusal.methodNotAllowed(call, GET);
    }
    return answer.get();
  }

  /** Returns one of the shared lists in its current state. */
  private HttpAnswer list(HttpCall call, Function<RegistryView, SharedList> which) {
    Optional<HttpAnswer> answer = Optional.empty();
    while (answer.isEmpty()) {
      answer = which.apply(views.current()).answer(format(call), call.acceptsGzip());
    }
    return withVaryHeader(answer.get());
  }

  private HttpAnswer answer(Piece content, WireFormat format) {
    return withVaryHeader(lists.answer(content, format));
  }

  private static HttpAnswer withVaryHeader(HttpAnswer answer) {
    return answer.with("Vary", "Accept, Accept-Encoding, X-Eureka-Accept");
  }

  private static WireFormat format(HttpCall call) {
    return WireFormat.of(call.header("Accept"), call.header("X-Eureka-Accept"));
  }

  private static HttpAnswer okOrNotFound(boolean isFound) {
    return HttpAnswer.empty(isFound ? 200 : 404);
  }

  private static HttpAnswer badRequest(String line) {
    return HttpAnswer.of(400, HttpAnswer.PLAIN, line + "\n");
  }

  private static String foldedName(InstanceKey key) {
    return key.service().foldedName();
  }

  /** Returns the key of an instance; empty if the names are invalid. */
  private static Optional<InstanceKey> key(String app, String id) {
    try {
      return Optional.of(new InstanceKey(InstanceReader.service(app), id));
    } catch (InvalidRequest e) {
      return Optional.empty();
    }
  }
}
