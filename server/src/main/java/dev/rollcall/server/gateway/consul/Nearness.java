package dev.rollcall.server.gateway.consul;

import dev.rollcall.store.instance.Locality;
import java.util.Comparator;
import java.util.stream.Stream;

/** Sorts entries by distance: first those on a host, then those in its zone, then in its region. */
final class Nearness {
  private Nearness() {}

  /**
   * Returns the order from a host.
   *
   * @param place name or address of the host
   * @param entries those to sort, from which the location of an unrecorded host is taken
   */
  static Comparator<ConsulEntry> of(String place, Stream<ConsulEntry> entries, ConsulView view) {
    Locality here =
        entries
            .filter(entry -> isOn(entry, place))
            .findFirst()
            .map(Nearness::locality)
            .orElseGet(() -> view.locality(place));
    return Comparator.comparingInt(entry -> {
      Locality other = locality(entry);
      boolean isInRegion = !here.region().isEmpty() && here.region().equals(other.region());
      boolean isInZone = !here.zone().isEmpty() && here.zone().equals(other.zone());
      return isOn(entry, place) ? 0 : isInZone ? 1 : isInRegion ? 2 : 3;
    });
  }

  static Locality locality(ConsulEntry entry) {
    return entry.instance().map(it -> it.instance().locality()).orElse(Locality.UNKNOWN);
  }

  private static boolean isOn(ConsulEntry entry, String place) {
    return entry.node().isAt(place)
        || entry.instance().stream()
            .flatMap(it -> it.instance().endpoints().stream())
            .anyMatch(endpoint -> endpoint.host().equalsIgnoreCase(place));
  }
}
