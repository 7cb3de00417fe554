package dev.rollcall.agent.consul;

import static dev.rollcall.agent.consul.LocalCheck.HOST;

import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.consul.CheckDefinition.Kind;
import dev.rollcall.agent.files.SavedTexts;
import dev.rollcall.agent.http.HttpError;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.HostServices;
import dev.rollcall.agent.registry.Offer;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.wire.consul.ConsulInstance;
import dev.rollcall.wire.consul.ConsulNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The services and checks that programs on this host have registered through Consul's interface.
 * Saved on disk, because programs register only once. Thread-safe.
 */
public final class ConsulServices implements AutoCloseable {
  private static final int SERVICES_MAX = 1_000;
  private static final int CHECKS_MAX = 10_000;

  /** The bytes of the checks of a service or the host, without their outputs. */
  private static final int CHECKS_BYTES_MAX = 96 << 10;

  /** The first port for sidecars without one, as in Consul. */
  private static final int SIDECAR_PORT_MIN = 21_000;

  /** The longest time for which a request waits until lookups see its change. */
  private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(2);

  private final SavedTexts saved;
  private final Host host;
  private final HostServices services;
  private final Consumer<String> log;

  /** Guarded by this, like the fields below. */
  private final LocalChecks checks;

  private final Aliases aliases;
  private final Map<String, Entry> all = new TreeMap<>();
  private final Map<String, Offer> offers = new HashMap<>();

  /**
   * The times that apply to all checks.
   *
   * @param criticalMin minimum time for which a service must be critical before it is deregistered,
   *     since its program may still be starting and would not register again
   * @param outputInterval minimum time between two outputs of a check with the same status in the
   *     registry
   */
  public record Times(Duration criticalMin, Duration outputInterval) {
    /** The times of Consul. */
    public static final Times DEFAULT = new Times(Duration.ofMinutes(1), Duration.ofMinutes(5));
  }

  /**
   * A registration.
   *
   * @param ended opens when the registration is replaced or removed
   */
  record Entry(Registration registration, CountDownLatch ended) {}

  /** A service with its checks and those of the host, at one moment. */
  record Service(Entry entry, List<LocalCheck> checks, List<LocalCheck> hostChecks) {
    ConsulService message() {
      return entry.registration.service();
    }
  }

  /**
   * Loads the saved services.
   *
   * @param directory directory for saved services; created if missing
   * @param prober executes the checks
   * @param log receives messages for the operator, one line each
   */
  public ConsulServices(
      Path directory,
      Host host,
      HostServices services,
      Checks.Prober prober,
      Times times,
      Consumer<String> log)
      throws IOException {
    saved = new SavedTexts(directory, log);
    this.host = host;
    this.services = services;
    this.log = log;
    checks = new LocalChecks(this, prober, times, new Changes());
    aliases = new Aliases(host.name(), checks, all::containsKey);
    restore();
    host.onMove(this::publishAll);
  }

  private synchronized void restore() throws IOException {
    saved.readAll(text -> {
      SavedService service = SavedService.parse(text);
      service
          .registration()
          .ifPresent(it -> {
            var unused = Descriptions.offer(host, it.service(), service.checks()); // may throw
            all.put(it.id(), new Entry(it, new CountDownLatch(1)));
          });
      service.checks().forEach(checks::put);
    });
    aliases.update();
    publishAll();
  }

  Host host() {
    return host;
  }

  /**
   * Registers a service, or replaces it. Checks that it has keep their results.
   *
   * @param replacesChecks whether to remove its checks that the registration does not have
   * @throws HttpError when it is invalid, or over a limit
   */
  synchronized void register(Registration registration, boolean replacesChecks) {
    var both = new ArrayList<>(List.of(registration));
    registration.sidecar(() -> sidecarPort(registration)).ifPresent(both::add);
    for (Registration each : both) {
      Optional<String> problem = ConsulInstance.problem(each.service());
      if (problem.isPresent()) {
        throw new HttpError(HttpError.BAD_REQUEST, problem.get());
      }
    }
    if (all.size() + both.stream().filter(it -> !all.containsKey(it.id())).count() > SERVICES_MAX) {
      throw new HttpError(
          HttpError.TOO_MANY_REQUESTS,
          "this host has %d registered services, which is the limit".formatted(SERVICES_MAX));
    }
    for (Registration each : both) {
      List<LocalCheck> kept =
          checks.of(each.id()).stream()
              .filter(check -> !replacesChecks || check.definition().isMaintenance())
              .toList();
      put(Optional.of(each), kept, each.checks());
    }
  }

  private int sidecarPort(Registration registration) {
    Set<Integer> used =
        all.values().stream()
            .map(Entry::registration)
            .filter(it -> !registration.sidecarId().equals(Optional.of(it.id())))
            .map(it -> it.service().getPort())
            .collect(Collectors.toSet());
    return IntStream.iterate(SIDECAR_PORT_MIN, port -> port + 1)
        .filter(port -> !used.contains(port))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Adds a check to a service or the host, or replaces it.
   *
   * @throws HttpError when there is no such service, or a limit is reached
   */
  synchronized void addCheck(String serviceId, CheckDefinition check) {
    put(registration(serviceId), checks.of(serviceId), List.of(check));
  }

  /**
   * Removes a check.
   *
   * @throws HttpError when there is none, or the change cannot be saved
   */
  synchronized void removeCheck(String id) {
    String serviceId = check(id).serviceId();
    List<LocalCheck> kept =
        checks.of(serviceId).stream().filter(it -> !it.id().equals(id)).toList();
    put(registration(serviceId), kept, List.of());
  }

  /**
   * Turns the maintenance mode of a service or the host on or off. The first reason stays.
   *
   * @param reason reason for the maintenance; empty to end it
   * @throws HttpError when there is no such service
   */
  synchronized void maintain(String serviceId, Optional<String> reason) {
    var unused = registration(serviceId);
    String id = CheckDefinition.maintenanceId(serviceId);
    if (reason.isPresent() && checks.find(id).isEmpty()) {
      addCheck(serviceId, CheckDefinition.maintenance(serviceId, reason.get()));
    } else if (reason.isEmpty() && checks.find(id).isPresent()) {
      removeCheck(id);
    }
  }

  /** Returns the registration of a service; empty for the host. */
  private Optional<Registration> registration(String serviceId) {
    Optional<Entry> entry = Optional.ofNullable(all.get(serviceId));
    if (entry.isEmpty() && !serviceId.equals(HOST)) {
      throw unknown(serviceId);
    }
    return entry.map(Entry::registration);
  }

  /** Returns the error for a service that is not registered, with Consul's message. */
  static HttpError unknown(String serviceId) {
    return new HttpError(
        HttpError.NOT_FOUND,
        "Unknown service ID \"%s\". Ensure that the service ID is passed, not the service name."
            .formatted(serviceId));
  }

  private LocalCheck check(String id) {
    return checks
        .find(id)
        .orElseThrow(() ->
            new HttpError(
                HttpError.NOT_FOUND, "Unknown check ID \"%s\": %s".formatted(id, withoutTtl(id))));
  }

  /** Returns Consul's message, which clients compare. */
  private static String withoutTtl(String checkId) {
    return "CheckID \"%s\" does not have associated TTL".formatted(checkId);
  }

  /**
   * Sets a service, or the host, and all its checks. Changes nothing if that cannot be saved.
   *
   * @param registration empty for the host
   * @param kept checks that continue, unless one is defined again
   */
  private void put(
      Optional<Registration> registration, List<LocalCheck> kept, List<CheckDefinition> defined) {
    String id = registration.map(Registration::id).orElse(HOST);
    var next = new LinkedHashMap<String, LocalCheck>();
    kept.forEach(check -> next.put(check.id(), check));
    defined.forEach(definition -> next.put(definition.id(), continued(id, definition)));
    var service = new SavedService(registration, List.copyOf(next.values()));
    requireValid(service);
    if (!saved.save(id, service.text())) {
      throw new HttpError(
          HttpError.INTERNAL_ERROR, "the registration cannot be saved: see the agent's log");
    }
    registration.ifPresent(this::replace);
    checks.of(id).stream()
        .map(LocalCheck::id)
        .filter(it -> !next.containsKey(it))
        .forEach(checks::remove);
    for (CheckDefinition definition : defined) {
      Optional<LocalCheck> before = checks.find(definition.id());
      checks.put(Objects.requireNonNull(next.get(definition.id())));
      before.filter(it -> !it.serviceId().equals(id)).ifPresent(it -> moved(it, service));
    }
    aliases.update();
    publish(id);
  }

  private void replace(Registration registration) {
    Entry before = all.put(registration.id(), new Entry(registration, new CountDownLatch(1)));
    if (before != null) {
      before.ended.countDown();
    }
  }

  /** Returns a check with the result that its id has, unless it has another initial status. */
  private LocalCheck continued(String serviceId, CheckDefinition definition) {
    var first = LocalCheck.of(serviceId, definition);
    return checks
        .find(definition.id())
        .filter(before -> before.definition().message().getStatus() == first.status())
        .map(before ->
            new LocalCheck(
                serviceId, definition, before.status(), before.output(), before.sentOutput()))
        .orElse(first);
  }

  private void requireValid(SavedService service) {
    long added = service.checks().stream().filter(it -> checks.find(it.id()).isEmpty()).count();
    if (added > 0 && checks.all().size() + added > CHECKS_MAX) {
      throw new HttpError(
          HttpError.TOO_MANY_REQUESTS, "a host has at most %d checks".formatted(CHECKS_MAX));
    }
    if (service.checks().stream()
            .mapToLong(it -> it.definition().message().getSerializedSize())
            .sum()
        > CHECKS_BYTES_MAX) {
      throw new HttpError(
          HttpError.BAD_REQUEST,
          "the ids, names and notes of the checks of a service or host have at most %d bytes"
              .formatted(CHECKS_BYTES_MAX));
    }
    if (service.checks().stream().anyMatch(it -> it.id().equals(ConsulNames.SERF_CHECK))) {
      throw new HttpError(
          HttpError.BAD_REQUEST,
          "'%s' is the agent's own check: use another id".formatted(ConsulNames.SERF_CHECK));
    }
    service
        .registration()
        .ifPresent(it -> {
          var unused = Descriptions.offer(host, it.service(), service.checks()); // may throw
        });
  }

  /**
   * Updates the service that has lost a check to another one. If the check had failed and the names
   * are equal, a program has restarted with another id: without its check, the old service would
   * pass for ever.
   */
  private void moved(LocalCheck check, SavedService to) {
    Optional<String> from = registration(check.serviceId()).map(it -> it.service().getName());
    log.accept(
        "the check '%s' moves from %s to %s"
            .formatted(check.id(), subject(check.serviceId()), subject(to.id())));
    boolean hasFailed = check.isCritical() && !check.output().isEmpty();
    if (hasFailed
        && from.isPresent()
        && from.equals(to.registration().map(it -> it.service().getName()))) {
      removeOrLog(check.serviceId());
    } else {
      save(check.serviceId());
      publish(check.serviceId());
    }
  }

  private static String subject(String serviceId) {
    return serviceId.equals(HOST) ? "the host" : "the service '%s'".formatted(serviceId);
  }

  /** If this fails, a restart loads the previous state. */
  private void save(String id) {
    boolean unused = saved.save(id, new SavedService(registration(id), checks.of(id)).text());
  }

  private synchronized void publishAll() {
    services.setHostChecks(Descriptions.checks(checks.of(HOST)));
    all.keySet().forEach(this::publish);
  }

  /** Passes a service to the registrar, or the host with the services that follow its checks. */
  private void publish(String id) {
    Entry entry = all.get(id);
    if (entry == null) {
      publishAll();
      return;
    }
    List<LocalCheck> own = checks.of(id);
    Offer offer = Descriptions.offer(host, entry.registration.service(), own);
    Offer before = offers.put(id, offer);
    String cause =
        Descriptions.cause(Stream.concat(checks.of(HOST).stream(), own.stream()).toList());
    services.update(offer, offer.instance().status() != InstanceStatus.DOWN, cause);
    if (before != null && !before.equals(offer)) {
      services.ended(before);
    }
  }

  /**
   * Deregisters a service with its checks and its sidecar.
   *
   * @throws HttpError when it is not registered, or its file cannot be deleted
   */
  synchronized void deregister(String id) {
    Entry entry = all.get(id);
    if (entry == null) {
      throw unknown(id);
    }
    try {
      saved.delete(id);
    } catch (IOException e) {
      throw new HttpError(
          HttpError.INTERNAL_ERROR,
          "the service cannot be deregistered, because its file cannot be deleted: " + e);
    }
    all.remove(id);
    entry.ended.countDown();
    checks.of(id).forEach(check -> checks.remove(check.id()));
    Optional.ofNullable(offers.remove(id)).ifPresent(services::ended);
    entry.registration.sidecarId().filter(all::containsKey).ifPresent(this::deregister);
    aliases.update();
  }

  private void removeOrLog(String id) {
    try {
      deregister(id);
    } catch (HttpError e) {
      log.accept("%s: %s".formatted(subject(id), e.getMessage()));
    }
  }

  /**
   * Stores a report for a TTL check.
   *
   * @throws HttpError when there is no such check
   */
  synchronized void report(String checkId, CheckStatus status, String output) {
    if (!(check(checkId).definition().kind() instanceof Kind.Reported reported)) {
      throw new HttpError(HttpError.INTERNAL_ERROR, withoutTtl(checkId));
    }
    checks.report(checkId, reported.ttl(), status, output);
  }

  /** Waits a short time until lookups see all changes so far, since programs expect that. */
  void awaitRegistry() throws InterruptedException {
    services.awaitRegistry(REGISTRY_TIMEOUT);
  }

  /** Returns all services, in order of id. */
  synchronized List<Service> all() {
    List<LocalCheck> ofHost = hostChecks();
    return all.values().stream()
        .map(it -> new Service(it, checks.of(it.registration.id()), ofHost))
        .toList();
  }

  /** Returns a service; empty when it is not registered. */
  synchronized Optional<Service> find(String id) {
    return Optional.ofNullable(all.get(id)).map(it -> new Service(it, checks.of(id), hostChecks()));
  }

  /** Returns the checks of the whole host, in order of id. */
  synchronized List<LocalCheck> hostChecks() {
    return checks.of(HOST);
  }

  /** Stops the checks; the services stay registered until the host's lease expires. */
  @Override
  public synchronized void close() {
    checks.close();
  }

  private final class Changes implements LocalChecks.Listener {
    @Override
    public void statusChanged(String serviceId) {
      save(serviceId);
      publish(serviceId);
      aliases.update();
    }

    @Override
    public void outputChanged(String serviceId) {
      publish(serviceId);
    }

    @Override
    public void expired(String serviceId) {
      if (!serviceId.equals(HOST)) {
        log.accept(subject(serviceId) + " was critical for too long");
        removeOrLog(serviceId);
      }
    }
  }
}
