package dev.rollcall.server.gateway.dns;

import dev.rollcall.dns.Addresses;
import dev.rollcall.dns.Directory.Names;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSummary;
import dev.rollcall.v1.Host;
import dev.rollcall.wire.ConsulMetadata;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The availability zone and the names of each address, collected from all hosts and instances. They
 * are collected again on the first query after a change, but at most every ten seconds.
 * Thread-safe.
 */
final class Hosts {
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int PAGE_SERVICES = 1_000;

  private final Supplier<ReadView> views;
  private final Clock clock;
  private Map<InetAddress, Entry> entries = Map.of(); // guarded by this
  private long revision; // guarded by this
  private long collectedNanos; // guarded by this

  /** All that is known of an address. Not changed after the collection. */
  private static final class Entry {
    final Set<String> consulServices = new TreeSet<>();
    final Set<String> otherServices = new TreeSet<>();
    Optional<String> host = Optional.empty();
    String zone = "";
  }

  Hosts(Supplier<ReadView> views, Clock clock) {
    this.views = views;
    this.clock = clock;
  }

  /** Returns the zone of the instances at an address; empty if there are none. */
  String zone(InetAddress address) {
    Entry entry = current().get(address);
    return entry == null ? "" : entry.zone;
  }

  Names names(InetAddress address) {
    Entry entry = current().get(address);
    return entry == null
        ? Names.NONE
        : new Names(
            entry.host, List.copyOf(entry.consulServices), List.copyOf(entry.otherServices));
  }

  private synchronized Map<InetAddress, Entry> current() {
    long now = clock.nanoTime();
    if (revision == 0 || now - collectedNanos > REFRESH_NANOS) {
      ReadView view = views.get();
      long changed =
          Math.max(view.servicesRevision(), view.catalog().changedAt(ServiceKey.DEFAULT_NAMESPACE));
      if (changed != revision) {
        revision = changed;
        collectedNanos = now;
        entries = collect(view);
      }
    }
    return entries;
  }

  private static Map<InetAddress, Entry> collect(ReadView view) {
    var entries = new HashMap<InetAddress, Entry>();
    Catalog catalog = view.catalog();
    var hostsOfLeases = new HashMap<Long, Optional<Host>>();
    try {
      var after = Optional.<String>empty();
      List<ServiceSummary> page;
      do {
        page = view.services(ServiceKey.DEFAULT_NAMESPACE, "", after, PAGE_SERVICES);
        for (ServiceSummary summary : page) {
          String name = summary.service().foldedName();
          after = Optional.of(name);
          for (RegisteredInstance registered : view.service(summary.service()).instances()) {
            var instance = registered.instance();
            boolean isConsul =
                instance.metadata().containsKey(ConsulMetadata.KEY)
                    || hostsOfLeases
                        .computeIfAbsent(registered.leaseId(), catalog::hostOfLease)
                        .flatMap(host -> catalog.service(host, instance.key()))
                        .isPresent();
            entry(entries, instance.mainEndpoint().host())
                .ifPresent(entry -> {
                  entry.zone = instance.locality().zone();
                  (isConsul ? entry.consulServices : entry.otherServices).add(name);
                });
          }
        }
      } while (page.size() == PAGE_SERVICES);
    } catch (Refused e) {
      return Map.of(); // the role has no rights yet
    }
    catalog
        .hosts(ServiceKey.DEFAULT_NAMESPACE, "")
        // A new machine often gets the address of a dead one.
        .sorted(Comparator.comparing(host -> host.getSilentSinceMillis() != 0))
        .forEachOrdered(host ->
            entry(entries, host.getAddress())
                .filter(entry -> entry.host.isEmpty())
                .ifPresent(entry -> entry.host = Optional.of(host.getName())));
    return entries;
  }

  private static Optional<Entry> entry(Map<InetAddress, Entry> entries, String host) {
    return Addresses.parse(host)
        .map(address -> entries.computeIfAbsent(address, it -> new Entry()));
  }
}
