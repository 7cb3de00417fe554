package dev.rollcall.agent.consul;

import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_CRITICAL;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_PASSING;
import static dev.rollcall.v1.CheckStatus.CHECK_STATUS_WARNING;

import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.check.Health;
import dev.rollcall.agent.consul.CheckDefinition.Kind;
import dev.rollcall.settings.Durations;
import dev.rollcall.v1.CheckStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs the checks of this host and its services, and keeps their results. Callers hold the lock
 * that the constructor gets; probes and timers take it too.
 */
final class LocalChecks implements AutoCloseable {
  private final Object lock;
  private final Listener listener;
  private final ConsulServices.Times times;
  private final Checks<String> probes;
  private final Timers<Timer> timers;
  private final Map<String, LocalCheck> byId = new HashMap<>();
  private final Map<String, Map<String, LocalCheck>> byService = new HashMap<>();

  /** Receives the changes that probes, reports and timers cause, while the lock is held. */
  interface Listener {
    /** The status of a check has changed. */
    void statusChanged(String serviceId);

    /** The registry is to get another output of a check. */
    void outputChanged(String serviceId);

    /** A check has been critical for longer than its definition allows. */
    void expired(String serviceId);
  }

  private enum Purpose {
    /** Ends when the next report is overdue. */
    REPORT,
    /** Ends when the service is to be deregistered. */
    REMOVAL,
    /** Ends when another output may be sent. */
    OUTPUT
  }

  private record Timer(String checkId, Purpose purpose) {}

  LocalChecks(Object lock, Checks.Prober prober, ConsulServices.Times times, Listener listener) {
    this.lock = lock;
    this.listener = listener;
    this.times = times;
    probes = new Checks<>(prober);
    timers = new Timers<>(lock);
  }

  Optional<LocalCheck> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns the checks of a service or of the host, in order of id. */
  List<LocalCheck> of(String serviceId) {
    return List.copyOf(byService.getOrDefault(serviceId, Map.of()).values());
  }

  Collection<LocalCheck> all() {
    return byId.values();
  }

  /** Adds a check, in place of one with its id. If only the service differs, probes continue. */
  void put(LocalCheck check) {
    LocalCheck before = byId.get(check.id());
    boolean continues = before != null && before.definition().equals(check.definition());
    if (before != null) {
      unlink(before);
    }
    if (!continues) {
      stop(check.id());
    }
    store(check);
    switch (check.definition().kind()) {
      case Kind.Reported reported -> expectReport(check.id(), reported.ttl());
      case Kind.Failing failing -> store(check.with(CHECK_STATUS_CRITICAL, failing.cause()));
      case Kind.Probed probed when !continues ->
          probes.start(
              check.id(),
              probed.check().beginning(check.status() == CHECK_STATUS_PASSING),
              (health, isRegistrable) -> probed(check.id(), probed, health));
      default -> {}
    }
  }

  void remove(String id) {
    find(id).ifPresent(this::unlink);
    stop(id);
  }

  private void stop(String id) {
    probes.stop(id);
    for (Purpose purpose : Purpose.values()) {
      timers.cancel(new Timer(id, purpose));
    }
  }

  private void unlink(LocalCheck check) {
    byId.remove(check.id());
    byService.computeIfPresent(
        check.serviceId(),
        (serviceId, checks) -> {
          checks.remove(check.id());
          return checks.isEmpty() ? null : checks;
        });
  }

  private void store(LocalCheck check) {
    byId.put(check.id(), check);
    byService.computeIfAbsent(check.serviceId(), unused -> new TreeMap<>()).put(check.id(), check);
    var removal = new Timer(check.id(), Purpose.REMOVAL);
    Optional<Duration> after = check.definition().removedAfter();
    if (!check.isCritical() || after.isEmpty()) {
      timers.cancel(removal);
    } else if (!timers.isSet(removal)) {
      timers.set(
          removal,
          after.get().compareTo(times.criticalMin()) < 0 ? times.criticalMin() : after.get(),
          () -> find(check.id()).ifPresent(it -> listener.expired(it.serviceId())));
    }
  }

  /** Stores the report of a program for a check with this TTL. */
  void report(String id, Duration ttl, CheckStatus status, String output) {
    expectReport(id, ttl);
    setResult(id, status, output);
  }

  private void expectReport(String id, Duration ttl) {
    timers.set(
        new Timer(id, Purpose.REPORT),
        ttl,
        () ->
            setResult(
                id,
                CHECK_STATUS_CRITICAL,
                "TTL expired: not renewed within " + Durations.text(ttl)));
  }

  private void probed(String id, Kind.Probed probed, Health health) {
    synchronized (lock) {
      if (find(id).filter(it -> it.definition().kind().equals(probed)).isEmpty()) {
        return; // a late result of a removed check
      }
      String own = health.cause().isEmpty() ? probed.success() : health.cause();
      setResult(
          id,
          !health.isUp()
              ? CHECK_STATUS_CRITICAL
              : health.cause().isEmpty() ? CHECK_STATUS_PASSING : CHECK_STATUS_WARNING,
          health.output().isEmpty() ? own : health.output());
    }
  }

  /**
   * Stores a result. Outputs may differ each time, so without another status the registry gets one
   * in each interval.
   */
  void setResult(String id, CheckStatus status, String text) {
    LocalCheck before = byId.get(id);
    String output = Descriptions.shortened(text, ProbeFields.OUTPUT_BYTES_MAX);
    if (before == null) {
      return;
    }
    if (before.status() != status) {
      store(before.with(status, output));
      listener.statusChanged(before.serviceId());
    } else if (!before.output().equals(output)) {
      store(before.withUnsent(output));
      if (!timers.isSet(new Timer(id, Purpose.OUTPUT))) {
        sendOutput(id);
      }
    }
  }

  private void sendOutput(String id) {
    LocalCheck check = byId.get(id);
    if (check != null && !check.output().equals(check.sentOutput())) {
      store(check.with(check.status(), check.output()));
      timers.set(new Timer(id, Purpose.OUTPUT), times.outputInterval(), () -> sendOutput(id));
      listener.outputChanged(check.serviceId());
    }
  }

  @Override
  public void close() {
    probes.close();
    timers.close();
  }
}
