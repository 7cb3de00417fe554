package dev.rollcall.chaos.consul.programs;

import dev.rollcall.chaos.postgres.Patroni;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The programs of the drill. */
public enum Program {
  TRAEFIK,
  PROMETHEUS,
  CONSUL_TEMPLATE,
  HAPROXY,
  SPRING,
  PATRONI,
  GO,
  NPM,
  PYTHON,
  VAULT;

  /**
   * Returns the programs with these names, or all for no name.
   *
   * @throws IllegalArgumentException if a name is unknown
   */
  public static List<Program> named(List<String> names) {
    List<String> known = Arrays.stream(values()).map(Program::optionName).toList();
    if (!known.containsAll(names)) {
      throw new IllegalArgumentException("the programs are " + String.join(", ", known));
    }
    return Arrays.stream(values())
        .filter(program -> names.isEmpty() || names.contains(program.optionName()))
        .toList();
  }

  private String optionName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the programs of Debian's packages that it needs. */
  public List<String> requirements() {
    return switch (this) {
      case HAPROXY -> List.of("haproxy");
      case PATRONI -> Patroni.PROGRAMS;
      default -> List.of();
    };
  }

  /** Starts the program on the hosts, and returns what it shows. */
  List<Row> start(Site site) throws IOException {
    return switch (this) {
      case TRAEFIK -> Proxies.traefik(site);
      case PROMETHEUS -> Prometheus.start(site);
      case CONSUL_TEMPLATE -> Applications.consulTemplate(site);
      case HAPROXY -> Proxies.haproxy(site);
      case SPRING -> Applications.spring(site);
      case PATRONI -> Databases.start(site);
      case GO -> Applications.go(site);
      case NPM -> Applications.npm(site);
      case PYTHON -> Applications.python(site);
      case VAULT -> Vault.start(site);
    };
  }
}
