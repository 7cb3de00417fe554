package dev.rollcall.server.hosts;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Request;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.RemoveHostRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Removes silent hosts when their retention has passed, and the oldest ones when there are too
 * many. Only the leader does so. A removal names the time of the silence, so it cannot hit a host
 * that has returned meanwhile. Thread-safe.
 */
public final class SilentHosts {
  /** The interval in which {@link #sweep} is to be called. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  static final int HOSTS_MAX = 10_000;
  static final int INSTANCES_MAX = 100_000;

  /** As in Consul. */
  private static final Duration RETENTION_DEFAULT = Duration.ofDays(3);

  private static final int REMOVALS_MAX = 500;
  private static final long REMOVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final RequestHandler handler;
  private final Optional<Duration> setting;
  private final BooleanSupplier isLeader;
  private final Clock clock;
  private final AtomicBoolean isSweeping = new AtomicBoolean();

  /**
   * Creates the task of a node.
   *
   * @param setting see {@link #retention}
   * @param clock the cluster's clock
   */
  public SilentHosts(
      RequestHandler handler, Optional<Duration> setting, BooleanSupplier isLeader, Clock clock) {
    this.handler = handler;
    this.setting = setting;
    this.isLeader = isLeader;
    this.clock = clock;
  }

  /**
   * Returns how long silent hosts stay. Without a setting, only clusters that began with hosts keep
   * them: the programs of an upgraded one do not expect dead instances.
   */
  public static Duration retention(Optional<Duration> setting, StoreStatus status) {
    return setting.orElse(
        status.foundingLevel() >= Features.HOSTS_LEVEL ? RETENTION_DEFAULT : Duration.ZERO);
  }

  /** Starts the removals that are due, unless earlier ones are in progress. Does not block. */
  public void sweep() {
    if (isLeader.getAsBoolean()
        && view().catalog().silentHosts().findAny().isPresent()
        && isSweeping.compareAndSet(false, true)) {
      // The next sweep repeats a removal that has failed.
      var unused =
          CompletableFuture.supplyAsync(this::findDue, Thread::startVirtualThread)
              .thenCompose(due ->
                  CompletableFuture.allOf(
                      due.stream().map(this::remove).toArray(CompletableFuture<?>[]::new)))
              .whenComplete((nothing, thrown) -> isSweeping.set(false));
    }
  }

  private List<Host> findDue() {
    Duration retention = retention(setting, view().status());
    long keptSince =
        retention.isZero() ? Long.MAX_VALUE : clock.wallMillis() - retention.toMillis();
    return due(view().catalog(), keptSince, HOSTS_MAX, INSTANCES_MAX);
  }

  /** Returns the oldest hosts, up to the first that is recent and leaves the rest in bounds. */
  static List<Host> due(Catalog catalog, long keptSinceMillis, int hostsMax, int instancesMax) {
    long hosts = catalog.silentCount();
    long instances = catalog.lostCount();
    var due = new ArrayList<Host>();
    for (Host host : (Iterable<Host>) catalog.silentHosts().limit(REMOVALS_MAX)::iterator) {
      if (host.getSilentSinceMillis() >= keptSinceMillis
          && hosts <= hostsMax
          && instances <= instancesMax) {
        break;
      }
      due.add(host);
      hosts--;
      instances -= host.getLostInstances();
    }
    return due;
  }

  private CompletableFuture<?> remove(Host host) {
    var request =
        RemoveHostRequest.newBuilder()
            .setNamespace(host.getNamespace())
            .setName(host.getName())
            .setSilentSinceMillis(host.getSilentSinceMillis());
    return handler.submit(
        new Call(Caller.NODE, clock.nanoTime() + REMOVAL_NANOS),
        Request.of(new Command.RemoveHost(request.build())));
  }

  private ReadView view() {
    return handler.view(Caller.NODE);
  }
}
