package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.StreamRequests;
import dev.rollcall.server.request.WatchClient;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.ErrorReason;
import io.envoyproxy.envoy.config.core.v3.ControlPlane;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One xDS stream and its subscriptions. Requests arrive on an event loop; the pump's thread owns
 * all state.
 */
final class XdsStream implements StreamRequests<XdsRequest> {
  /** If a request has at most this many new names, the next request is read without a delay. */
  private static final int NAMES_FREE = 100;

  /**
   * The delay for each new name. It is ten times the cost of a name, so that one client uses at
   * most a tenth of the thread.
   */
  private static final long NAME_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  private final XdsPump pump;
  private final Caller caller;
  private final WatchClient client;
  private final Object connection;
  private final Optional<ResourceType> only;
  private final BiFunction<XdsStream, ResourceType, Subscriptions> kind;
  private final Map<ResourceType, Subscriptions> byType = new EnumMap<>(ResourceType.class);
  private final RoutedClusters routed;
  private final ResponseOrder order;
  private ClientProfile profile = ClientProfile.UNKNOWN;

  /** The number of checks that must end before the next response. */
  private int pendingChecks;

  /** The revision that the client has seen on another stream. */
  private long seenRevision;

  /** The version of the list of all clusters that the client has. */
  private int clustersVersion;

  /** The version of the routes' clusters in that list. */
  private int routedVersion;

  /** The number of subscriptions. */
  private int names;

  /** The number of new names since the last request was read. */
  private int newNames;

  /** Whether the last request was processed, so that the next one may be read. */
  private boolean isRequestDone;

  /** Whether the client has ended its side of the stream. */
  private boolean isComplete;

  private boolean isAwaitingRules;
  private boolean isScheduled;
  private boolean isClosed;

  /**
   * Creates a stream.
   *
   * @param only the type that the stream is for; empty for one of all types
   * @param kind creates subscriptions of the client's variant of xDS
   */
  XdsStream(
      XdsPump pump,
      Caller caller,
      WatchClient client,
      Optional<ResourceType> only,
      BiFunction<XdsStream, ResourceType, Subscriptions> kind) {
    this.pump = pump;
    this.caller = caller;
    this.client = client;
    connection = client.connection();
    this.only = only;
    this.kind = kind;
    routed = new RoutedClusters(pump, this);
    order = new ResponseOrder(pump, this, byType, routed);
  }

  @Override
  public void take(XdsRequest request) {
    pump.run(this, () -> handle(request));
  }

  @Override
  public void ready() {
    pump.run(this, this::schedule);
  }

  @Override
  public void complete() {
    pump.run(
        this,
        () -> {
          isComplete = true;
          schedule();
        });
  }

  @Override
  public void cancel() {
    pump.run(this, this::close);
  }

  /** Begins the stream, unless the client has no rights. */
  void begin() {
    requireAnyRight();
    client.request(1);
  }

  private void requireAnyRight() {
    beginCheck();
    var unused =
        pump.permit(caller, Need.ANY_RIGHT)
            .whenComplete((known, thrown) ->
                pump.run(
                    this,
                    () -> {
                      if (thrown == null) {
                        endCheck();
                      } else {
                        end(refusal(thrown));
                      }
                    }));
  }

  private static Refusal refusal(Throwable thrown) {
    return Refusal.of(thrown).orElse(XdsPump.FAULT);
  }

  private void beginCheck() {
    pendingChecks++;
  }

  private void endCheck() {
    pendingChecks--;
    schedule();
  }

  private void handle(XdsRequest request) {
    if (isClosed) {
      return;
    }
    request.node().ifPresent(node -> profile = ClientProfile.of(node));
    // Envoy also requests types that the registry does not have.
    only.or(() -> ResourceType.of(request.type())).ifPresent(type -> handle(request, type));
    isRequestDone = true;
    schedule();
  }

  private void handle(XdsRequest request, ResourceType type) {
    if (Math.max(request.names().size(), request.versions().size()) > pump.limits().streamMax()) {
      throw new Refused(ErrorReason.TOO_MANY_WATCHES, pump.limits().rule());
    }
    Subscriptions known = byType.get(type);
    Subscriptions subscriptions = known == null ? kind.apply(this, type) : known;
    if (known == null) {
      byType.put(type, subscriptions);
      awaitSeenRevision(
          request.versions().values().stream().mapToLong(this::revision).max().orElse(0));
      if (type == ResourceType.CLUSTER && profile.isEnvoy() && request.hasVersions()) {
        order.resume();
      }
    }
    if (subscriptions.isLast(request.nonce())) {
      request.rejection().ifPresent(rejection -> pump.rejected(caller, type, rejection));
    }
    subscriptions.take(request);
    order.afterRequest();
  }

  /** Returns the revision in a version that a client sends; 0 if it belongs to another history. */
  private long revision(String version) {
    return Version.parse(version)
        .filter(shown -> shown.history().equals(version().history()))
        .map(Version::revision)
        .orElse(0L);
  }

  /**
   * Waits for a revision that the client has seen on another node, so that the client never gets an
   * older state.
   */
  private void awaitSeenRevision(long revision) {
    if (revision <= pump.revision()) {
      seenRevision = Math.max(seenRevision, revision);
      return;
    }
    beginCheck();
    var unused =
        pump.awaitRevision(revision)
            .whenComplete((reading, thrown) ->
                pump.run(
                    this,
                    () -> {
                      if (thrown == null) {
                        resumeAt(revision);
                      } else {
                        end(refusal(thrown)); // another node may have this revision
                      }
                    }));
  }

  /** Continues after the node has reached the revision that the client has seen. */
  private void resumeAt(long revision) {
    seenRevision = Math.max(seenRevision, revision);
    for (Subscriptions list : byType.values()) {
      for (Subscription each : list.byName.values()) {
        if (each.service != null) {
          each.service.refreshTo(seenRevision);
        }
      }
    }
    pump.clusters().refreshTo(seenRevision);
    checkRights();
    endCheck();
  }

  /** Queues the stream to be run. */
  void schedule() {
    if (!isScheduled && !isClosed) {
      isScheduled = true;
      pump.schedule(this);
    }
  }

  /** Sends responses until the connection accepts no more data. */
  void sendResponses() {
    isScheduled = false;
    while (!isClosed && pendingChecks == 0 && client.isReady()) {
      updateClusters();
      List<ByteString> message = next();
      if (message == null) {
        readNextRequest();
        return;
      }
      client.send(message);
      pump.sent();
    }
  }

  private void updateClusters() {
    Subscriptions clusters = byType.get(ResourceType.CLUSTER);
    if (clusters == null || !clusters.isWildcard()) {
      return;
    }
    Subscriptions routes = byType.get(ResourceType.ROUTES);
    if (routes != null) {
      routed.update(routes);
    }
    if (clustersVersion != pump.clusters().version() || routedVersion != routed.version()) {
      updateAll(clusters);
    }
  }

  /**
   * Reads the next request, after all responses are sent. So no more requests are read from a
   * client that does not read its responses.
   */
  private void readNextRequest() {
    if (isRequestDone) {
      isRequestDone = false;
      if (newNames <= NAMES_FREE) {
        client.request(1);
      } else {
        pump.runAt(pump.now() + newNames * NAME_NANOS, () -> client.request(1));
      }
      newNames = 0;
    } else if (isComplete) {
      close();
      client.end();
    }
  }

  private @Nullable List<ByteString> next() {
    for (Subscriptions each : byType.values()) {
      List<ByteString> message = order.delays(each.type) ? null : each.next();
      if (message != null) {
        return message;
      }
    }
    return null;
  }

  /** Returns the current version of responses. */
  Version version() {
    return pump.version();
  }

  /** Returns the description of the node in responses. */
  ControlPlane node() {
    return pump.node();
  }

  /** Returns whether the stream is for all types. */
  boolean isAggregated() {
    return only.isEmpty();
  }

  ResponseOrder order() {
    return order;
  }

  /** Counts names that a request subscribes to, which delay the next request. */
  void countNames(int count) {
    newNames += count;
  }

  /** Counts a new subscription. */
  void begin(Subscription subscription) {
    boolean isRoom = pump.counts().hasRoom(caller, connection);
    pump.counts().changed(caller, connection, 1);
    names++;
    countNames(1);
    if (!isRoom || names > pump.limits().streamMax()) {
      throw new Refused(ErrorReason.TOO_MANY_WATCHES, pump.limits().rule());
    }
    checkRight(
        subscription,
        subscription.isNamed
            ? service -> pump.handler().permits(caller, Need.of(Right.READ, service))
            : service -> true); // the list of all clusters has only those that the client may see
    if (subscription.service == null && !isAwaitingRules) {
      subscription.name.ifPresent(name -> awaitLatestRules(Need.of(Right.READ, name.service())));
    }
  }

  /**
   * Waits for the latest access rules, since the client may just have got the right to a name. A
   * client without a right to any of its names is refused; other clients get the resources that
   * they may see.
   */
  private void awaitLatestRules(Need need) {
    isAwaitingRules = true;
    beginCheck();
    var unused =
        pump.permit(caller, need)
            .whenComplete((known, thrown) ->
                pump.run(
                    this,
                    () -> {
                      isAwaitingRules = false;
                      checkRights();
                      if (thrown != null && !seesAnything()) {
                        end(refusal(thrown));
                      }
                      endCheck();
                    }));
  }

  private boolean seesAnything() {
    return byType.values().stream()
        .anyMatch(list ->
            list.isWildcard()
                || list.byName.values().stream().anyMatch(each -> each.service != null));
  }

  /** Ends a subscription. */
  void end(Subscription subscription) {
    pump.counts().changed(caller, connection, -1);
    names--;
    detach(subscription);
  }

  private static void detach(Subscription subscription) {
    WatchedService service = subscription.service;
    if (service != null) {
      subscription.service = null;
      service.remove(subscription);
    }
  }

  /** Checks the client's rights again. */
  void checkRights() {
    if (isClosed) {
      return;
    }
    if (!pump.handler().permits(caller, Need.ANY_RIGHT)) {
      requireAnyRight();
    }
    ReadView view = pump.handler().view(caller);
    for (Subscriptions list : byType.values()) {
      list.byName.values().forEach(each -> checkRight(each, view::shows));
      updateAll(list);
    }
  }

  private void checkRight(Subscription subscription, Predicate<ServiceKey> isPermitted) {
    ResourceName name = subscription.name.orElse(null);
    boolean isSeen = name != null && isPermitted.test(name.service());
    if (name != null && isSeen && subscription.service == null) {
      WatchedService service = pump.service(name.service(), seenRevision);
      subscription.service = service;
      service.add(subscription);
    } else if (!isSeen && subscription.service != null) {
      detach(subscription);
      subscription.update(Resource.NONE);
    }
  }

  /** Subscribes to all clusters. No other type has such a list. */
  void subscribeToAll(Subscriptions list) {
    if (list.type == ResourceType.CLUSTER) {
      pump.clusters().add(list);
      pump.clusters().refreshTo(seenRevision);
      updateAll(list);
    }
  }

  /** Updates the subscriptions of a client that subscribes to all clusters. */
  void updateAll(Subscriptions list) {
    if (list.isWildcard() && list.type == ResourceType.CLUSTER) {
      clustersVersion = pump.clusters().version();
      routedVersion = routed.version();
      ReadView view = pump.handler().view(caller);
      var all = new LinkedHashSet<String>();
      pump.clusters().names().stream()
          .filter(name -> view.shows(name.service()))
          .forEach(name -> all.add(name.text()));
      routed.addTo(all, name -> view.shows(name.service()), clustersMax());
      list.updateAll(all);
    }
  }

  /**
   * Returns how many clusters fit into the stream's limit, with their endpoints and some routes.
   */
  private int clustersMax() {
    return pump.limits().streamMax() / 100 * 49;
  }

  /** Ends the subscription to all clusters. */
  void unsubscribeFromAll(Subscriptions list) {
    pump.clusters().remove(list);
  }

  /** Returns what the client has stated about itself. */
  ClientProfile profile() {
    return profile;
  }

  /** Ends the stream with an error. */
  void end(Refusal refusal) {
    if (!isClosed) {
      close();
      client.end(refusal);
    }
  }

  private void close() {
    if (!isClosed) {
      isClosed = true;
      for (Subscriptions list : byType.values()) {
        pump.clusters().remove(list);
        list.byName.values().forEach(this::end);
      }
      byType.clear();
      pump.remove(this);
    }
  }
}
