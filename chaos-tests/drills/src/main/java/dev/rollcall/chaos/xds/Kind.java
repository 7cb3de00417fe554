package dev.rollcall.chaos.xds;

import dev.rollcall.client.Locality;
import java.util.List;

/**
 * The kinds of callers: gRPC programs, and Envoys that get endpoints alone (EDS) or also clusters
 * and routes (ADS), as differences (delta) or as the state of the world (SotW).
 */
enum Kind {
  JAVA("grpc-java", "a"),
  NODE("grpc-js", "b"),
  EDS_DELTA("Envoy EDS delta", "a"),
  EDS_SOTW("Envoy EDS SotW", "b"),
  ADS_DELTA("Envoy ADS delta", "b"),
  ADS_SOTW("Envoy ADS SotW", "a");

  static final List<Kind> PROGRAMS = List.of(JAVA, NODE);
  static final List<Kind> ENVOYS = List.of(EDS_DELTA, EDS_SOTW, ADS_DELTA, ADS_SOTW);

  private final String title;
  private final String zone;

  Kind(String title, String zone) {
    this.title = title;
    this.zone = zone;
  }

  String title() {
    return title;
  }

  Locality locality() {
    return new Locality("", zone, "");
  }

  /** Returns whether it gets routes from the registry, and with them the shares of canaries. */
  boolean hasRoutes() {
    return this != EDS_DELTA && this != EDS_SOTW;
  }

  boolean isDelta() {
    return this == EDS_DELTA || this == ADS_DELTA;
  }
}
