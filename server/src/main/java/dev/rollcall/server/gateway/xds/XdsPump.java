package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.raft.driver.Worker;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.FreshView;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.server.request.StreamRequests;
import dev.rollcall.server.request.WatchClient;
import dev.rollcall.server.watch.WatchCounts;
import dev.rollcall.server.watch.WatchLimits;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.instance.ServiceSummary;
import dev.rollcall.v1.ErrorReason;
import io.envoyproxy.envoy.config.core.v3.ControlPlane;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns all xDS streams and the state that they share. One thread runs it; other threads pass tasks
 * to it. A request of a client is read only after its previous request was processed.
 */
final class XdsPump implements Worker {
  static final Refusal FAULT =
      new Refusal(ErrorReason.ERROR_REASON_UNSPECIFIED, "internal error of the node, see its log");

  private static final Logger LOG = LoggerFactory.getLogger(XdsPump.class);

  /** The longest wait for a revision that a client has seen on another node. */
  private static final long REACH_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private static final long RULES_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The interval for checking rights again without a change of the rules, since tokens expire. */
  private static final long RIGHTS_CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long LINE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int REJECTION_CHARACTERS_MAX = 500;

  private final Parts parts;
  private final ControlPlane node;
  private final WatchCounts counts;
  private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final LongAdder messages = new LongAdder();
  private final LongAdder rejections = new LongAdder();
  private volatile Runnable wakeUp = () -> {};
  private volatile int open;

  // Owned by the thread.
  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(timer -> timer.sinceStart));

  private final ArrayDeque<XdsStream> due = new ArrayDeque<>();
  private final Set<XdsStream> streams = new LinkedHashSet<>();
  private final Map<ServiceKey, WatchedService> services = new HashMap<>();
  private final ClusterList clusters = new ClusterList(this);
  private final long startNanos;
  private boolean isChecking;
  private long accessEpoch;
  private long nextRightsCheckNanos;
  private long nextLineNanos;

  private record Timer(long sinceStart, Runnable task) {}

  /**
   * The dependencies of the pump.
   *
   * @param accessEpoch returns a number that increases with each change of the access rules
   * @param historyId the history that revisions belong to
   * @param node the name of the node
   * @param limits the limits for the number of subscriptions
   */
  record Parts(
      RequestHandler handler,
      LongSupplier accessEpoch,
      Clock clock,
      ByteString historyId,
      String node,
      WatchLimits limits) {}

  /** Creates a pump without streams. Only one thread at a time may run it. */
  XdsPump(Parts parts) {
    this.parts = parts;
    node = ControlPlane.newBuilder().setIdentifier("rollcall " + parts.node()).build();
    counts = new WatchCounts(parts.limits());
    startNanos = parts.clock().nanoTime();
    nextRightsCheckNanos = startNanos + RIGHTS_CHECK_NANOS;
    nextLineNanos = startNanos;
  }

  /** Opens a stream. Thread-safe. */
  StreamRequests<XdsRequest> open(
      Caller caller,
      WatchClient client,
      Optional<ResourceType> only,
      BiFunction<XdsStream, ResourceType, Subscriptions> kind) {
    var stream = new XdsStream(this, caller, client, only, kind);
    run(
        stream,
        () -> {
          view().requireCurrent();
          streams.add(stream);
          open = streams.size();
          if (!isChecking) {
            checkForChangedRights();
          }
          stream.begin();
        });
    return stream;
  }

  /** Returns the number of open streams. */
  int streams() {
    return open;
  }

  /** Returns the number of subscriptions on all streams. */
  int names() {
    return counts.total();
  }

  /** Returns the number of messages sent so far. */
  long messagesSent() {
    return messages.sum();
  }

  /** Returns the number of responses that clients have rejected. */
  long rejections() {
    return rejections.sum();
  }

  /** Ends all streams. The pump must not run afterwards. */
  void end(Refusal refusal) {
    // Streams whose tasks the thread has not run yet must end, too.
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    for (XdsStream stream : List.copyOf(streams)) {
      stream.end(refusal);
    }
  }

  @Override
  public void onWork(Runnable wakesUp) {
    wakeUp = wakesUp;
  }

  @Override
  public long idleNanosMax() {
    Timer next = timers.peek();
    return next == null ? Long.MAX_VALUE : Math.max(1, next.sinceStart - (now() - startNanos));
  }

  /**
   * Runs at most one timer, one task and one stream, so that services that change all the time do
   * not delay clients.
   */
  @Override
  public boolean runOnce() {
    Timer next = timers.peek();
    boolean isTime = next != null && next.sinceStart <= now() - startNanos;
    if (next != null && isTime) {
      timers.remove();
      next.task.run();
    }
    Runnable task = tasks.poll();
    if (task != null) {
      task.run();
    }
    XdsStream stream = due.poll();
    if (stream != null) {
      guarded(stream, stream::sendResponses);
    }
    return isTime || task != null || stream != null;
  }

  /** Runs a task for a stream on the thread. An exception ends only that stream. Thread-safe. */
  void run(XdsStream stream, Runnable task) {
    run(() -> guarded(stream, task));
  }

  /** Runs a task on the thread. Thread-safe. */
  void run(Runnable task) {
    tasks.add(task);
    wakeUp.run();
  }

  private static void guarded(XdsStream stream, Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      Optional<Refusal> refusal = Refusal.of(e);
      if (refusal.isEmpty()) {
        LOG.error("internal error in an xDS stream; the stream is closed", e);
      }
      stream.end(refusal.orElse(FAULT));
    }
  }

  /** Runs a task at the given time. */
  void runAt(long nanos, Runnable task) {
    timers.add(new Timer(nanos - startNanos, task));
  }

  /**
   * Checks periodically, while there are streams, whether the rights of their clients have changed.
   */
  private void checkForChangedRights() {
    isChecking = !streams.isEmpty();
    if (!isChecking) {
      return;
    }
    long latest = parts.accessEpoch().getAsLong();
    if (latest != accessEpoch || now() - nextRightsCheckNanos >= 0) {
      accessEpoch = latest;
      nextRightsCheckNanos = now() + RIGHTS_CHECK_NANOS;
      streams.forEach(stream -> run(stream, stream::checkRights));
    }
    runAt(now() + RULES_CHECK_NANOS, this::checkForChangedRights);
  }

  void schedule(XdsStream stream) {
    due.add(stream);
  }

  void remove(XdsStream stream) {
    streams.remove(stream);
    open = streams.size();
  }

  void sent() {
    messages.increment();
  }

  /** Counts and logs a response that a client rejected. */
  void rejected(Caller caller, ResourceType type, String rejection) {
    rejections.increment();
    String line = rejection.replaceAll("\\p{Cntrl}", " ");
    warn(
        "the xDS client at %s has rejected a response of type %s: %s"
            .formatted(
                caller.host(),
                type.url,
                line.substring(0, Math.min(REJECTION_CHARACTERS_MAX, line.length()))));
  }

  /** Logs a warning, at most one in ten seconds: most clients have the same problem. */
  void warn(String line) {
    if (now() - nextLineNanos >= 0) {
      nextLineNanos = now() + LINE_NANOS;
      LOG.warn("{}", line);
    }
  }

  long now() {
    return parts.clock().nanoTime();
  }

  RequestHandler handler() {
    return parts.handler();
  }

  WatchLimits limits() {
    return parts.limits();
  }

  WatchCounts counts() {
    return counts;
  }

  ClusterList clusters() {
    return clusters;
  }

  ControlPlane node() {
    return node;
  }

  private ReadView view() {
    return parts.handler().view(Caller.NODE);
  }

  /** Returns the revision of this node. */
  long revision() {
    return view().status().revision();
  }

  long servicesRevision() {
    return view().servicesRevision();
  }

  Version version() {
    return Version.of(revision(), parts.historyId());
  }

  List<ServiceSummary> services(String namespace, Optional<String> after, int limit) {
    return view().services(namespace, "", after, limit);
  }

  ServiceSnapshot snapshot(ServiceKey service) {
    return view().service(service);
  }

  /** Returns a service whose state is at least as new as this revision, if the node has it. */
  WatchedService service(ServiceKey key, long revision) {
    WatchedService service = services.computeIfAbsent(key, k -> new WatchedService(this, k));
    service.refreshTo(revision);
    return service;
  }

  void remove(ServiceKey service) {
    services.remove(service);
  }

  CompletableFuture<Void> changed(Optional<ServiceKey> service, long revision) {
    return parts.handler().changed(Caller.NODE, service, revision);
  }

  CompletableFuture<Caller> permit(Caller caller, Need need) {
    return parts.handler().permit(new Call(caller, now() + REACH_NANOS_MAX), need);
  }

  /** Waits until the node has this revision, for ten seconds at most. */
  CompletableFuture<FreshView> awaitRevision(long revision) {
    return parts
        .handler()
        .read(
            new Call(Caller.NODE, now() + REACH_NANOS_MAX), new Consistency.MinRevision(revision));
  }
}
