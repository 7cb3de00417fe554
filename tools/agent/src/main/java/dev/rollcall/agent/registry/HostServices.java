package dev.rollcall.agent.registry;

import dev.rollcall.agent.check.Check;
import dev.rollcall.agent.check.CheckResult;
import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.check.Health;
import dev.rollcall.agent.check.TtlReports;
import dev.rollcall.v1.HealthCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Combines the services of this host, each an {@link Offer}, with their health, and passes both to
 * the registrar. Thread-safe.
 *
 * <p>A service with a check is registered after its first result, so that a restarted agent does
 * not set healthy services DOWN.
 */
public final class HostServices implements OfferListener {
  private final Registrar registrar;
  private final Checks<Offer.Key> checks;
  private final TtlReports renewals;
  private final Consumer<String> log;

  /** Offers by key; the last one is in use. Guarded by this, like all fields below. */
  private final Map<Offer.Key, List<Offer>> all = new HashMap<>();

  private final Map<Offer.Key, ServiceStatus> offers = new HashMap<>();

  /** The last reported state of offers without a check of the agent. */
  private final Map<Offer, ServiceStatus> statuses = new HashMap<>();

  /** The offers of the start that wait for the first result of their check. */
  private final Set<Offer.Key> unchecked = new HashSet<>();

  /** The states of an offer. */
  public enum State {
    /** There is no result of its check yet. */
    NOT_CHECKED,
    /** The service is healthy. */
    UP,
    /** The service is not healthy. */
    DOWN,
    /** The service was down for so long that it was deregistered. */
    REMOVED,
    /** The service is about to stop. */
    LEAVING
  }

  /**
   * An offer with its state.
   *
   * @param cause cause of the failure or the warning; empty without one
   */
  public record ServiceStatus(Offer offer, State state, String cause) {}

  /**
   * Creates an instance without offers.
   *
   * @param log receives each change of a state, one line each
   */
  public HostServices(
      Registrar registrar, Checks<Offer.Key> checks, TtlReports renewals, Consumer<String> log) {
    this.log = log;
    this.registrar = registrar;
    this.checks = checks;
    this.renewals = renewals;
  }

  @Override
  public synchronized void offered(Offer offer, boolean existedBefore) {
    all.computeIfAbsent(offer.key(), unused -> new ArrayList<>()).add(offer);
    if (!isCurrent(offer) || isLeaving(offer.key())) {
      activate(offer, existedBefore);
    }
  }

  /**
   * Adds or updates an offer whose health the caller determines.
   *
   * @param cause cause of the failure or the warning; empty without one
   */
  public synchronized void update(Offer offer, boolean isUp, String cause) {
    List<Offer> same = all.computeIfAbsent(offer.key(), unused -> new ArrayList<>());
    if (!same.contains(offer)) {
      same.add(offer);
    }
    State state = isUp ? State.UP : State.DOWN;
    statuses.put(offer, new ServiceStatus(offer, state, cause));
    setState(offer, state, cause);
  }

  private void activate(Offer offer, boolean existedBefore) {
    ServiceStatus reported = statuses.get(offer);
    if (reported != null) {
      checks.stop(offer.key());
      setState(offer, reported.state, reported.cause);
      return;
    }
    // A program with a TTL check that was up gets a whole TTL for its next report.
    boolean wasUp =
        existedBefore && offer.check().filter(Check::isRenewal).isPresent() && isUp(offer);
    Optional<Check> check = offer.check().map(it -> wasUp ? it.beginningUp() : it);
    boolean isKnown = check.map(Check::beginsUp).orElse(true);
    setState(offer, isKnown ? State.UP : State.NOT_CHECKED, "");
    check.ifPresentOrElse(
        it ->
            checks.start(
                offer.key(), it, (health, isRegistrable) -> changed(offer, health, isRegistrable)),
        () -> checks.stop(offer.key()));
  }

  /** Asks the registry only about an unknown service: it may be unreachable or out of date. */
  private boolean isUp(Offer offer) {
    ServiceStatus known = offers.get(offer.key());
    return known == null ? registrar.isUp(offer.instance()) : known.state == State.UP;
  }

  @Override
  public synchronized void leaving(Offer offer) {
    if (isCurrent(offer)) {
      checks.stop(offer.key());
      ServiceStatus current = offers.get(offer.key());
      setState(offer, State.LEAVING, current == null ? "" : current.cause);
    }
  }

  @Override
  public synchronized void ended(Offer offer) {
    statuses.remove(offer);
    List<Offer> remaining = all.get(offer.key());
    if (remaining == null || !remaining.remove(offer) || !isCurrent(offer)) {
      return;
    }
    if (remaining.contains(offer) && !isLeaving(offer.key())) {
      return; // the same offer was added again meanwhile
    }
    if (remaining.isEmpty()) {
      all.remove(offer.key());
      offers.remove(offer.key());
      checks.stop(offer.key());
      renewal(offer).ifPresent(renewals::remove);
      registrar.remove(offer.key());
      checked(offer.key());
      log.accept(name(offer) + " has ended");
    } else {
      activate(remaining.getLast(), true); // another offer with the same key takes over
    }
  }

  /**
   * Records that all services that existed at the start were offered. The registrar is told after
   * their first checks, except TTL checks: a service that was not up may never report.
   */
  public synchronized void listed() {
    offers.forEach((key, status) -> {
      if (status.state == State.NOT_CHECKED && renewal(status.offer).isEmpty()) {
        unchecked.add(key);
      }
    });
    if (unchecked.isEmpty()) {
      registrar.complete();
    }
  }

  private void checked(Offer.Key key) {
    if (unchecked.remove(key) && unchecked.isEmpty()) {
      registrar.complete();
    }
  }

  /**
   * Stores the report of a service with a TTL check.
   *
   * @param problem reported problem; empty if the service is healthy
   */
  public void renew(Offer offer, String problem) {
    renewal(offer)
        .ifPresent(key ->
            renewals.renew(key, problem.isEmpty() ? CheckResult.GOOD : CheckResult.bad(problem)));
  }

  private static Optional<String> renewal(Offer offer) {
    return offer
        .check()
        .flatMap(check ->
            check.probe() instanceof Check.Probe.Renewal(String key, Duration unused)
                ? Optional.of(key)
                : Optional.empty());
  }

  /** Returns the state of an offer; empty when there is none. */
  public synchronized Optional<ServiceStatus> status(Offer.Key key) {
    return Optional.ofNullable(offers.get(key));
  }

  /** Returns whether the registry has the latest state of an offer. */
  public boolean isRegistered(Offer.Key key) {
    return registrar.isRegistered(key);
  }

  /** Sets the checks of the whole host. While one is critical, no service of the host is UP. */
  public void setHostChecks(List<HealthCheck> hostChecks) {
    registrar.setHostChecks(hostChecks);
  }

  /** Waits until the registry has all changes so far, but not while it is unreachable. */
  public void awaitRegistry(Duration timeout) throws InterruptedException {
    registrar.awaitRegistry(timeout);
  }

  /** Returns all offers with their states. */
  public synchronized List<ServiceStatus> statuses() {
    return List.copyOf(offers.values());
  }

  private synchronized void changed(Offer offer, Health health, boolean isRegistrable) {
    if (isCurrent(offer) && !isLeaving(offer.key())) { // otherwise the result is late, and ignored
      State downState = isRegistrable ? State.DOWN : State.REMOVED;
      setState(offer, health.isUp() ? State.UP : downState, health.cause());
    }
  }

  /** Returns whether this is the latest offer with its key. */
  private boolean isCurrent(Offer offer) {
    ServiceStatus current = offers.get(offer.key());
    return current != null && current.offer.equals(offer);
  }

  private boolean isLeaving(Offer.Key key) {
    ServiceStatus current = offers.get(key);
    return current != null && current.state == State.LEAVING;
  }

  private static String name(Offer offer) {
    return offer.instance().service() + "/" + offer.instance().id();
  }

  private void setState(Offer offer, State state, String cause) {
    ServiceStatus before = offers.put(offer.key(), new ServiceStatus(offer, state, cause));
    if (state == State.NOT_CHECKED) {
      return; // the state that an earlier agent registered stays
    }
    if (before == null || before.state != state || !before.cause.equals(cause)) {
      log.accept(
          "%s is %s%s"
              .formatted(
                  name(offer),
                  state.name().toLowerCase(Locale.ROOT),
                  cause.isEmpty() ? "" : ": " + cause.replaceAll("\\p{Cntrl}+", " ")));
    }
    if (state == State.REMOVED) {
      registrar.remove(offer.key());
    } else {
      registrar.setDesired(
          offer.key(),
          new Desired(
              offer.instance(),
              state != State.DOWN,
              cause,
              state == State.LEAVING,
              offer.description()));
    }
    checked(offer.key());
  }
}
