package dev.rollcall.agent.registry;

import dev.rollcall.agent.registry.LastRequest.Outcome;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.wire.consul.CheckStatuses;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Registers the services of this host, each an {@link Offer}: compares the desired with the
 * registered instances, and retries the missing requests until they succeed. All instances are
 * under leases of the host, so that they expire when it fails. The leases of the previous agent are
 * renewed until its services are registered again.
 *
 * <p>{@link #run} is called on one thread; the other public methods are thread-safe.
 */
public final class Registrar implements Runnable {
  /**
   * The time after which the leases of the previous agent are revoked if no further service of them
   * was registered again, for example because the container engine is gone.
   */
  static final Duration TAKEOVER_TIMEOUT = Duration.ofMinutes(1);

  /** The highest number of concurrent requests. */
  static final int REQUESTS_MAX = 32;

  /** Reasons for which all other requests would fail too. */
  private static final Set<Reason> UNREACHABLE_REASONS =
      EnumSet.of(Reason.NO_QUORUM, Reason.NOT_READY, Reason.UNREACHABLE, Reason.OUTCOME_UNKNOWN);

  private static final String CONFLICT_ADVICE =
      "if both run, start one agent with another --host-name, or change the id of one service";

  private static final Duration GRACE = Duration.ofMinutes(5);
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** The interval of checks for other hosts that have registered the same instances. */
  private static final Duration OWNER_CHECK = Duration.ofSeconds(30);

  private final Registry registry;
  private final Host host;
  private final HostLeases leases;
  private final HostRecord hostRecord;
  private final LongSupplier nanoTime;
  private final Consumer<String> log;

  private final Map<Offer.Key, Desired> desired = new ConcurrentHashMap<>();
  private final Rounds rounds = new Rounds();

  /** Whether the last lookup failed. */
  private volatile boolean isLookupFailing;

  /** Whether all services that existed at the start have a desired state. */
  private volatile boolean isComplete;

  private volatile long takeoverDeadlineNanos;

  /** Changed only by the thread that runs this, and by the threads of its current round. */
  private final Map<Offer.Key, LastRequest> lastRequests = new ConcurrentHashMap<>();

  /** Messages since the last success, each logged once. */
  private final Set<String> problems = ConcurrentHashMap.newKeySet();

  /** Belongs to the thread that runs this. */
  private boolean isUnreachable;

  /** The requests that are missing at one moment, at most one for each offer. Thread-safe. */
  private static final class Round {
    private final Queue<Change> missing = new ConcurrentLinkedQueue<>();
    private volatile boolean hasFailure;
    private volatile boolean hasResponse;

    /** The failure after which all other requests would fail too. */
    private volatile @Nullable RegistryException unreachable;
  }

  /**
   * A missing request.
   *
   * @param next null to remove the offer
   */
  private record Change(Offer.Key key, @Nullable Desired next) {}

  /**
   * Creates a registrar.
   *
   * @param endpoints returns the configured nodes
   * @param ttl time after which all services expire when this host fails
   * @param log receives messages for the operator, one line each
   */
  public Registrar(
      RegistryClient client,
      Supplier<List<String>> endpoints,
      Host host,
      Duration ttl,
      LeaseFile file,
      Consumer<String> log) {
    this(new Registry.OfClient(client, endpoints), host, ttl, file, System::nanoTime, log);
  }

  Registrar(
      Registry registry,
      Host host,
      Duration ttl,
      LeaseFile file,
      LongSupplier nanoTime,
      Consumer<String> log) {
    this.registry = registry;
    this.host = host;
    this.nanoTime = nanoTime;
    this.log = log;
    leases = new HostLeases(registry, ttl, file, rounds::request, log);
    hostRecord = new HostRecord(host, registry, leases, nanoTime, log);
    host.setRecordNamespace(Optional.of(registry.namespace()));
    takeoverDeadlineNanos = nanoTime.getAsLong() + TAKEOVER_TIMEOUT.toNanos();
  }

  /**
   * Starts to renew the leases of the previous agent. Blocks until a node responds or the request
   * times out; {@link #run} repeats it then.
   */
  public void inherit() {
    boolean unused = leases.save();
  }

  /**
   * Takes a lease and looks an instance up, so that the first service is registered as fast as
   * later ones. Blocks until a node responds or the requests time out.
   */
  public void prepare() {
    try {
      var unusedLeases = leases.own();
      var unused =
          registry.registered(
              ServiceInstance.builder("rollcall-agent")
                  .id("none")
                  .endpoint("main", "tcp", "localhost", 1)
                  .build());
    } catch (RegistryException e) {
      return; // the first round reports it
    }
  }

  /**
   * Tells the registry that the agent stops in order. The services stay until their leases expire,
   * and are then removed for Consul's clients too.
   */
  public void leave() {
    try {
      hostRecord.leave();
    } catch (RegistryException e) {
      log.accept("the registry may take this stop for a failure of the host: " + e.getMessage());
    }
  }

  /** Waits until the registry has all changes so far, but not while it is unreachable. */
  public void awaitRegistry(Duration timeout) throws InterruptedException {
    rounds.awaitEnd(timeout);
  }

  /** Sets the checks of the whole host. */
  void setHostChecks(List<HealthCheck> checks) {
    if (!checks.equals(host.checks())) {
      host.setChecks(checks);
      rounds.request();
    }
  }

  /** Records that all services that existed at the start have a desired state. */
  void complete() {
    isComplete = true;
    rounds.request();
  }

  /** Sets the desired state of an offer. */
  void setDesired(Offer.Key key, Desired state) {
    if (!state.equals(desired.put(key, state))) {
      rounds.request();
    }
  }

  /** Removes an offer. */
  public void remove(Offer.Key key) {
    if (desired.remove(key) != null) {
      rounds.request();
    }
  }

  /** Returns whether the registry has the latest state of an offer. */
  boolean isRegistered(Offer.Key key) {
    LastRequest last = lastRequests.get(key);
    return last != null && last.leaseId() != 0 && last.outcome() == Outcome.CONFIRMED;
  }

  /**
   * Returns whether the registry has an instance as UP. Returns true without waiting while the
   * registry is unreachable.
   */
  boolean isUp(ServiceInstance instance) {
    if (isLookupFailing) {
      return true;
    }
    try {
      return registry.isUp(instance);
    } catch (RegistryException e) {
      isLookupFailing = true;
      return true;
    }
  }

  /** Runs until the thread is interrupted. Registered instances stay until their leases expire. */
  @Override
  public void run() {
    try {
      long ownerCheckNanos = nanoTime.getAsLong() + OWNER_CHECK.toNanos();
      while (!Thread.currentThread().isInterrupted()) {
        rounds.begin();
        boolean isDone = synchronizeRegistry();
        rounds.end(isUnreachable);
        if (isDone && nanoTime.getAsLong() - ownerCheckNanos >= 0) {
          checkOwners();
          ownerCheckNanos = nanoTime.getAsLong() + OWNER_CHECK.toNanos();
        } else {
          rounds.awaitRequest(isDone ? HostRecord.RETRY : RETRY);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Finds instances that another host has registered since, for example one with the same name, and
   * those that it has released.
   */
  void checkOwners() {
    try {
      lastRequests.replaceAll((key, last) -> {
        if (last.outcome() == Outcome.CONFIRMED
            && last.leaseId() != 0
            && !last.sent().isLeaving()) {
          return hasOtherOwner(key, last)
              ? new LastRequest(last.sent(), 0, Outcome.OWNED_BY_OTHER)
              : last;
        }
        boolean isFree =
            last.outcome() == Outcome.OWNED_BY_OTHER
                && registry.registered(last.sent().instance()).isEmpty();
        return isFree ? new LastRequest(last.sent(), 0, Outcome.LEASE_LOST) : last;
      });
    } catch (RegistryException e) {
      return; // the next check finds them
    }
  }

  /** Returns whether another host has registered the instance since, and logs that. */
  private boolean hasOtherOwner(Offer.Key key, LastRequest last) {
    Optional<ServiceInstance> other =
        registry
            .registered(last.sent().instance())
            .filter(it -> it.registered().leaseId() != last.leaseId());
    other.ifPresent(it ->
        logProblem(
            key,
            "another host, %s, has registered the instance since; %s"
                .formatted(host(it), CONFLICT_ADVICE)));
    return other.isPresent();
  }

  /** Warns when a new instance replaces that of another host. */
  private void warnOfReplacement(Offer.Key key, ServiceInstance instance) {
    Optional<ServiceInstance> existing;
    try {
      existing = registry.registered(instance);
    } catch (RegistryException.Refused e) {
      return; // the token may lack the right to read
    }
    if (existing.filter(it -> leases.isInherited(it.registered().leaseId())).isPresent()) {
      extendTakeover();
      return;
    }
    existing
        .filter(it -> !host(it).equals(host(instance)))
        .ifPresent(it ->
            logProblem(
                key,
                "replaces the registration of another host, %s; %s"
                    .formatted(host(it), CONFLICT_ADVICE)));
  }

  private static String host(ServiceInstance instance) {
    return instance.endpoints().getFirst().host();
  }

  /** Sends all missing requests; returns whether nothing is left to do. */
  boolean synchronizeRegistry() {
    boolean wasComplete = isComplete; // read before the desired states
    if (!leases.save()) {
      extendTakeover();
    }
    var round = new Round();
    forgetLostLeases();
    if (recordHost(round)) {
      addChanges(round);
      send(round);
    }
    RegistryException unreachable = round.unreachable;
    if (unreachable != null && !isUnreachable) {
      log.accept(
          "the registry is unreachable; services are registered later: "
              + unreachable.getMessage());
    } else if (unreachable == null && round.hasResponse && isUnreachable) {
      log.accept("the registry is reachable again");
    }
    isUnreachable = unreachable != null || (isUnreachable && !round.hasResponse);
    if (unreachable != null) {
      return false;
    }
    boolean isTakenOver = endTakeover(wasComplete && !round.hasFailure);
    return isTakenOver && leases.save() && !round.hasFailure;
  }

  private void forgetLostLeases() {
    leases.begin(lastRequests.values().stream().map(LastRequest::leaseId).toList());
    lastRequests.replaceAll((key, each) ->
        each.leaseId() == 0 || leases.isOwn(each.leaseId()) ? each : each.with(Outcome.LEASE_LOST));
  }

  /** Updates the record of the host; returns whether services can be registered. */
  private boolean recordHost(Round round) {
    try {
      if (hostRecord.begin()) {
        lastRequests.replaceAll((key, each) ->
            each.canBeUpdatedTo(each.sent()) && each.sent().description().isPresent()
                ? each.with(Outcome.UNCONFIRMED)
                : each);
      }
      round.hasResponse = hostRecord.isRecorded();
    } catch (RegistryException e) {
      failed(round, "the host cannot be recorded", e);
    }
    if (round.unreachable != null) {
      return false;
    }
    host.setRecordNamespace(
        hostRecord.isRecorded() ? Optional.of(registry.namespace()) : Optional.empty());
    return true;
  }

  private void addChanges(Round round) {
    Optional<HealthCheck> critical =
        host.checks().stream().filter(CheckStatuses::isCritical).findFirst();
    var missing = new LinkedHashMap<Offer.Key, Change>();
    for (Offer.Key key : lastRequests.keySet()) {
      if (!desired.containsKey(key)) {
        missing.put(key, new Change(key, null));
      }
    }
    desired.forEach((key, own) -> {
      Desired next = critical.map(own::during).orElse(own);
      LastRequest last = lastRequests.get(key);
      if (last == null || last.isDifferent(next)) {
        missing.put(key, new Change(key, next));
      }
    });
    round.missing.addAll(missing.values());
  }

  /** Sends the first request alone, since it shows whether the registry is reachable. */
  private void send(Round round) {
    if (!sendNext(round)) {
      return;
    }
    // Not virtual threads: they would block their carriers while a lease is granted.
    try (var senders =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("registrar-request").factory())) {
      for (int count = Math.min(REQUESTS_MAX, round.missing.size()); count > 0; count--) {
        senders.execute(() -> {
          boolean hasNext = true;
          while (hasNext) {
            hasNext = sendNext(round);
          }
        });
      }
    }
  }

  /** Sends a request, if the round has one; returns whether to continue. */
  private boolean sendNext(Round round) {
    Change change = round.unreachable == null ? round.missing.poll() : null;
    if (change == null) {
      return false;
    }
    try {
      synchronizeRegistry(change.key, change.next);
      problems.clear();
    } catch (RegistryException.InvalidRequest e) {
      logProblem(change.key, "cannot be registered: " + e.getMessage());
      recordRefusal(change.key, change.next);
    } catch (RegistryException.NotFound e) {
      // The instance or its lease is gone: the next round registers it again.
      lastRequests.remove(change.key);
      round.hasFailure = true;
    } catch (RegistryException e) {
      failed(round, name(change.key), e);
      if (round.unreachable != null) {
        return false;
      }
    }
    round.hasResponse = true;
    return true;
  }

  private void failed(Round round, String subject, RegistryException failure) {
    round.hasFailure = true;
    // Ended services count towards the limit of a namespace until the takeover removes them.
    if (!(failure instanceof RegistryException.Refused)
        && failure.reason() != Reason.NAMESPACE_FULL) {
      extendTakeover();
    }
    if (UNREACHABLE_REASONS.contains(failure.reason())) {
      round.unreachable = failure;
    } else {
      logOnce(subject + ": " + failure.getMessage());
    }
  }

  private void extendTakeover() {
    takeoverDeadlineNanos = nanoTime.getAsLong() + TAKEOVER_TIMEOUT.toNanos();
  }

  /**
   * Removes what an earlier agent has left, when it is time; returns whether nothing is left to do.
   */
  private boolean endTakeover(boolean isAllRegistered) {
    if (!isAllRegistered && nanoTime.getAsLong() - takeoverDeadlineNanos < 0) {
      return !leases.hasInherited();
    }
    try {
      if (leases.hasInherited()) {
        int removed = leases.revokeInherited();
        if (leases.hasInherited()) {
          return false;
        }
        log.accept("has taken over from the previous agent; services removed: " + removed);
      }
      hostRecord.complete();
      return true;
    } catch (RegistryException e) {
      logOnce("the services of the previous agent cannot be removed: " + e.getMessage());
      return false;
    }
  }

  private static String name(Offer.Key key) {
    return key.service() + "/" + key.id();
  }

  private void logProblem(Offer.Key key, String message) {
    logOnce(name(key) + ": " + message);
  }

  private void logOnce(String problem) {
    if (problems.add(problem)) {
      log.accept(problem);
    }
  }

  private void recordRefusal(Offer.Key key, @Nullable Desired next) {
    LastRequest last = lastRequests.get(key);
    if (next != null) {
      lastRequests.put(
          key, new LastRequest(next, last == null ? 0 : last.leaseId(), Outcome.REFUSED));
    }
  }

  private void synchronizeRegistry(Offer.Key key, @Nullable Desired next) {
    LastRequest last = lastRequests.get(key);
    long lease = last == null ? 0 : last.leaseId();
    if (next == null) {
      if (last != null && lease != 0) {
        registry.deregister(lease, last.sent().instance());
      }
      lastRequests.remove(key);
    } else if (next.isLeaving()) {
      if (lease != 0) { // otherwise it was never registered
        registry.drain(lease, next.instance(), GRACE);
      }
      lastRequests.put(key, new LastRequest(next, lease, Outcome.CONFIRMED));
    } else if (last != null && last.canBeUpdatedTo(next)) {
      if (update(key, last, next)) {
        lastRequests.put(key, new LastRequest(next, lease, Outcome.CONFIRMED));
      } else {
        hasOtherOwner(key, last);
        lastRequests.put(key, new LastRequest(next, 0, Outcome.OWNED_BY_OTHER));
      }
    } else if (last != null && last.outcome() == Outcome.LEASE_LOST && hasOtherOwner(key, last)) {
      lastRequests.put(key, new LastRequest(next, 0, Outcome.OWNED_BY_OTHER));
    } else {
      if (last == null) {
        warnOfReplacement(key, next.instance());
      }
      lease = leases.isOwn(lease) ? lease : leases.reserve();
      // Set before the request, since the response may be lost.
      lastRequests.put(key, new LastRequest(next, lease, Outcome.UNCONFIRMED));
      hostRecord.include(lease);
      next.description().map(Description::service).ifPresent(hostRecord::describe);
      registry.register(lease, next.registered(hostRecord.isRecorded()));
      lastRequests.put(key, new LastRequest(next, lease, Outcome.CONFIRMED));
    }
  }

  /** Sends what has changed; returns false when another host has registered the instance since. */
  private boolean update(Offer.Key key, LastRequest last, Desired next) {
    // If a response is lost, the registry may have either state.
    lastRequests.put(key, last.with(Outcome.UPDATING));
    boolean isKnown = last.outcome() == Outcome.CONFIRMED;
    boolean isRecorded = hostRecord.isRecorded();
    ServiceInstance before = last.sent().registered(isRecorded);
    ServiceInstance after = next.registered(isRecorded);
    BooleanSupplier updateInstance =
        () ->
            (isKnown && after.equals(before))
                || registry.update(
                    last.leaseId(), after, !isKnown || after.weight() != before.weight());
    try {
      if (!isKnown || !next.description().equals(last.sent().description())) {
        next.description().map(Description::service).ifPresent(hostRecord::describe);
      }
    } catch (RegistryException e) {
      if (!UNREACHABLE_REASONS.contains(e.reason())) {
        // A registry that is too full for the description must still stop calls to the instance.
        boolean unused = updateInstance.getAsBoolean();
      }
      throw e;
    }
    return updateInstance.getAsBoolean();
  }
}
