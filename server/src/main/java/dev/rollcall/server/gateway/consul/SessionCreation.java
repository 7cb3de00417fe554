package dev.rollcall.server.gateway.consul;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.consul.KvSession.Supervision;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.spi.Members;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.wire.consul.ConsulNames;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Creates sessions. Thread-safe. */
final class SessionCreation {
  /** Consul keeps a session for up to twice its TTL, and clients rely on that. */
  private static final int TTL_FACTOR = 2;

  /** The longest TTL below the feature level that allows leases of more than a day. */
  private static final Duration OLD_TTL_MAX = Duration.ofHours(12);

  private static final long CLEANUP_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  /** The bits of a random UUID that give its version and its variant. */
  private static final long UUID_VERSION = 0x4000L;

  private static final long UUID_VARIANT = 1L << 63;

  private final RequestHandler handler;
  private final Clock clock;
  private final Supplier<Members> members;
  private final KvStore store;

  SessionCreation(NodeParts parts, KvStore store) {
    handler = parts.handler();
    clock = parts.clock();
    members = parts.members();
    this.store = store;
  }

  /** Creates a session, and returns its id. */
  String create(HttpCall call, Call registryCall, ConsulQuery query) {
    var body = new KvJson(KvJson.parse(call), "the body");
    var settings = SessionSettings.of(body);
    var origin = SessionOrigin.of(call);
    var checks = SessionChecks.of(body, query.namespace(), origin);
    // First of all, since the refusals below tell which hosts and checks exist.
    Answers.await(
        handler.permit(
            registryCall, Need.allKeys(Right.WRITE_KEYS, KvStore.NAMESPACE, KvSession.PREFIX)));
    ReadView view =
        Answers.await(handler.read(registryCall, new Consistency.Linearizable())).view();
    boolean hasHosts = view.status().featureLevel() >= Features.HOSTS_LEVEL;
    Optional<Duration> ttl = settings.timeToLive();
    if (!hasHosts && ttl.filter(it -> it.compareTo(OLD_TTL_MAX) > 0).isPresent()) {
      throw ConsulQuery.refusal(
          500,
          "Invalid Session TTL '%s': more than 12h needs feature level %d of the cluster"
              .formatted(settings.ttl(), Features.HOSTS_LEVEL));
    }
    Supervision supervision =
        hasHosts ? supervision(origin, checks, ttl.isPresent(), view.catalog()) : Supervision.NONE;
    ByteString value =
        KvWrites.value(KvSession.encode(settings, checks, supervision).toByteArray());
    store.skipFirstRevision(registryCall);
    long lease =
        store.grant(
            registryCall,
            ttl.map(it -> it.multipliedBy(TTL_FACTOR)).orElse(SessionMonitor.LEASE_TTL).toMillis());
    // A random id is unknown to a registry that was set up anew. But members of an earlier version,
    // which a cluster may have below this level, find the lease in the id.
    UUID id = hasHosts ? UUID.randomUUID() : new UUID(UUID_VERSION, UUID_VARIANT | lease);
    record(registryCall, KvSession.PREFIX + id, value, lease);
    return id.toString();
  }

  private Supervision supervision(
      SessionOrigin origin, SessionChecks checks, boolean hasTtl, Catalog catalog) {
    boolean isOnOrigin = origin.is(checks.node());
    if (isOnOrigin && origin.isUnrecorded()) {
      return Supervision.NONE; // a host of this name is another machine
    }
    var history = new CheckHistory(catalog);
    if (checks.hasHostSince(history, Long.MAX_VALUE)) {
      checks
          .failedSince(history, Long.MAX_VALUE)
          .ifPresent(
              id -> refuse(id, catalog.check(checks.namespace(), checks.node(), id).isEmpty()));
      return hasTtl ? Supervision.CHECK : Supervision.RENEW_AND_CHECK;
    }
    if (origin.isUnrecorded()) {
      return Supervision.NONE;
    }
    if (isOnOrigin || !(checks.node().isEmpty() || checks.node().equals(members.get().self()))) {
      throw ConsulQuery.refusal(
          500, "Missing node registration: there is no host '%s'".formatted(checks.node()));
    }
    checks.ids().stream()
        .filter(id -> !id.equals(ConsulNames.SERF_CHECK))
        .findFirst()
        .ifPresent(id -> refuse(id, true));
    return hasTtl ? Supervision.NONE : Supervision.RENEW;
  }

  private static void refuse(String check, boolean isMissing) {
    throw ConsulQuery.refusal(
        500,
        isMissing && !check.equals(ConsulNames.SERF_CHECK)
            ? "Missing check '%s' registration".formatted(check)
            : "Check '%s' is in critical state".formatted(check));
  }

  /** Writes the key of a session. If that fails, the lease is revoked. */
  private void record(Call registryCall, String key, ByteString value, long lease) {
    try {
      store.submit(
          registryCall,
          new Command.PutKey(KvStore.NAMESPACE, key, value, lease, OptionalLong.empty()),
          Outcome.KeyPut.class);
    } catch (RuntimeException e) {
      try {
        // As the node, since the caller's deadline or its limit of requests may be the cause.
        store.revoke(new Call(Caller.NODE, clock.nanoTime() + CLEANUP_NANOS_MAX), lease);
      } catch (Refused notRevoked) {
        e.addSuppressed(notRevoked); // the lease expires
      }
      throw e;
    }
  }
}
