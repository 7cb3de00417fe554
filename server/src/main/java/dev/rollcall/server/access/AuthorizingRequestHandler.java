package dev.rollcall.server.access;

import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.server.request.PinnedRegistry;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.server.request.WatchClient;
import dev.rollcall.server.request.WatchRequests;
import dev.rollcall.store.access.AccessMode;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Executes only requests that the access rules allow. The rules of this node may be outdated, so
 * before it refuses a request it waits until it has all acknowledged changes. Without a quorum it
 * uses its current rules.
 *
 * <p>The next handler gets the name of the role as the caller's name.
 */
public final class AuthorizingRequestHandler implements RequestHandler {
  private final RequestHandler handler;
  private final Authorizer authorizer;
  private final LatestRules latestRules;

  /** Creates a handler that passes allowed requests to another one. */
  public AuthorizingRequestHandler(RequestHandler handler, Authorizer authorizer) {
    this.handler = handler;
    this.authorizer = authorizer;
    latestRules = new LatestRules(handler, authorizer);
  }

  @Override
  public CompletableFuture<Outcome> submit(Call call, Request request) {
    var needs = CommandNeeds.of(request.command());
    return authorized(call, needs, rights -> execute(call, request, rights));
  }

  private CompletableFuture<Outcome> execute(Call call, Request request, CallerRights rights) {
    var mode = rights.rules().mode();
    var caller = named(call.caller(), rights);
    // While access control is off, an entry contains its caller only if a certificate names it.
    String callerName =
        mode == AccessMode.OFF || call.caller().isNode() ? caller.name() : rights.role();
    boolean isAgreed = handler.view(Caller.NODE).status().featureLevel() >= Features.ACCESS_LEVEL;
    var named =
        isAgreed ? request.by(new Request.Caller(callerName, rights.rules().epoch())) : request;
    var signed = mode == AccessMode.ENFORCE ? signed(named, rights) : named;
    return handler
        .submit(new Call(caller, call.deadlineNanos()), signed)
        .thenCompose(outcome ->
            outcome instanceof Outcome.AccessOutdated
                ? withLatestRules(call, () -> submit(call, request))
                : CompletableFuture.completedFuture(outcome));
  }

  /** Replaces the operator's name in a request by the authenticated one. */
  private static Request signed(Request request, CallerRights rights) {
    return request.command() instanceof Command.OperatorCommand command
        ? new Request(command.by(actor(rights)), request.repeat(), request.caller())
        : request;
  }

  /** Shortens names from certificates to the 128 bytes that an operator's name may have. */
  private static String actor(CallerRights rights) {
    return rights.role().substring(0, Math.min(128, rights.role().length()));
  }

  @Override
  public CompletableFuture<List<Long>> renew(Call call, List<Long> leaseIds) {
    return authorized(
        call,
        CallerRights.TO_RENEW,
        rights -> {
          boolean isOwner = rights.rules().isEnforced() && !call.caller().isNode();
          var renewer = isOwner ? call.caller().withName(rights.role()) : Caller.NODE;
          return handler.renew(new Call(renewer, call.deadlineNanos()), leaseIds);
        });
  }

  @Override
  public void admitLookup() {
    handler.admitLookup();
  }

  @Override
  public void admitCaller(Caller caller) {
    handler.admitCaller(caller);
  }

  @Override
  public CompletableFuture<FreshView> read(Call call, Consistency level) {
    return authorized(
        call,
        List.of(),
        rights ->
            handler
                .read(new Call(named(call.caller(), rights), call.deadlineNanos()), level)
                .thenApply(reading -> seen(call.caller(), rights, reading)));
  }

  /** Limits a view to what a caller may read, by the rules of the same state. */
  private FreshView seen(Caller caller, CallerRights rights, FreshView reading) {
    return authorizer.isUnchecked(caller)
        ? reading
        : new FreshView(
            reading.view().under(authorizer.permit(caller, rights)), reading.lagMillis());
  }

  @Override
  public ReadView view(Caller caller) {
    ReadView view = handler.view(caller);
    return authorizer.isUnchecked(caller) ? view : view.under(authorizer.permit(caller));
  }

  @Override
  public CompletableFuture<Void> changed(
      Caller caller, Optional<ServiceKey> service, long revision) {
    boolean isSeen = service.isEmpty() || permits(caller, Need.of(Right.READ, service.get()));
    return isSeen
        ? handler.changed(caller, service, revision)
        : CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Void> changedInCatalog(
      Optional<ServiceKey> service, String foldedNamespace, long revision) {
    return handler.changedInCatalog(service, foldedNamespace, revision);
  }

  @Override
  public CompletableFuture<Void> overdue(Call call) {
    return handler.overdue(call);
  }

  /**
   * Does not check rights: the watch service checks each watch, and again when the rules change.
   */
  @Override
  public WatchRequests watch(Caller caller, WatchClient client) {
    return handler.watch(named(caller, authorizer.rights(caller)), client);
  }

  @Override
  public CompletableFuture<PinnedRegistry> pin(Caller caller) {
    var pinned = new CompletableFuture<PinnedRegistry>();
    var unused =
        authorized(
                authorizer.authorizationCall(caller),
                List.of(Need.BACK_UP),
                rights -> handler.pin(named(caller, rights)))
            .whenComplete((rows, thrown) -> {
              if (rows == null) {
                pinned.completeExceptionally(
                    thrown == null ? new IllegalStateException("no rows") : thrown);
              } else if (!pinned.complete(rows)) {
                rows.rows().close(); // the caller gave up waiting
              }
            });
    return pinned;
  }

  @Override
  public CompletableFuture<Caller> permit(Call call, Need need) {
    return authorized(
        call,
        List.of(need),
        rights -> CompletableFuture.completedFuture(named(call.caller(), rights)));
  }

  @Override
  public boolean permits(Caller caller, Need need) {
    return authorizer.isUnchecked(caller)
        || authorizer.refusal(caller, authorizer.rights(caller), List.of(need)).isEmpty();
  }

  @Override
  public CompletableFuture<Outcome> raiseFeatureLevel(Call call, long term, int level) {
    return handler.raiseFeatureLevel(call, term, level);
  }

  private static Caller named(Caller caller, CallerRights rights) {
    return caller.isNode() || rights.isAnonymous() ? caller : caller.withName(rights.role());
  }

  private <T> CompletableFuture<T> authorized(
      Call call, List<Need> needs, Function<CallerRights, CompletableFuture<T>> allowed) {
    CallerRights rights = authorizer.rights(call.caller());
    if (authorizer.refusal(call.caller(), rights, needs).isEmpty()) {
      return allowed.apply(rights);
    }
    return withLatestRules(
        call,
        () -> {
          CallerRights now = authorizer.rights(call.caller());
          return authorizer
              .refusal(call.caller(), now, needs)
              .map(refusal ->
                  CompletableFuture.<T>failedFuture(
                      authorizer.refused(call.caller(), needs, refusal)))
              .orElseGet(() -> allowed.apply(now));
        });
  }

  /**
   * Runs an action once this node has all acknowledged changes, or no quorum is available. Fetching
   * the latest rules counts as a request of the caller, so that a caller whose requests are always
   * refused cannot keep the cluster busy.
   */
  private <T> CompletableFuture<T> withLatestRules(Call call, Supplier<CompletableFuture<T>> then) {
    return latestRules
        .fetch(authorizer.rulesRequest(call))
        .handle((rules, thrown) ->
            Optional.ofNullable(thrown).filter(AuthorizingRequestHandler::mustRefuse))
        .thenCompose(
            refused -> refused.map(CompletableFuture::<T>failedFuture).orElseGet(() -> then.get()));
  }

  /**
   * Returns whether the request must be refused because this node could not fetch the latest rules.
   */
  private static boolean mustRefuse(Throwable thrown) {
    return Refusal.of(thrown)
        .filter(refusal ->
            refusal.reason() == ErrorReason.OVERLOADED || refusal.equals(Refusal.CATCHING_UP))
        .isPresent();
  }
}
