package dev.rollcall.dns;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A parsed name in one of the server's domains, by Consul's rules. A namespace and the data center
 * may follow the kind: {@code web.service.NAMESPACE.ns.dc1}. The data center is always {@code dc1}.
 *
 * @param labels those before the kind, in lower case
 * @param namespace empty for the default namespace
 */
record QueriedName(Kind kind, List<String> labels, String namespace) {
  static final String DATACENTER = "dc1";

  /** The kinds of names. */
  enum Kind {
    /** {@code [TAG.]NAME.service}, or {@code _NAME._TAG[.service]}. */
    SERVICE,
    /** {@code HOST.node}, or {@code ADDRESS.node}. */
    NODE,
    /** {@code NAME.query}: a prepared query. */
    QUERY,
    /** {@code HEXADECIMAL.addr}. */
    ADDR
  }

  /** Parses the labels before the domain; returns empty if they are invalid. */
  static Optional<QueriedName> parse(List<String> labels) {
    List<String> all = labels.stream().map(label -> label.toLowerCase(Locale.ROOT)).toList();
    for (int i = all.size() - 1; i > 0; i--) {
      var kind = kind(all.get(i));
      var namespace = namespace(all.subList(i + 1, all.size()));
      if (kind.isPresent() && namespace.isPresent()) {
        return Optional.of(new QueriedName(kind.get(), all.subList(0, i), namespace.get()));
      }
    }
    return all.size() >= 2 && isRfc2782(all.subList(0, 2))
        ? namespace(all.subList(2, all.size()))
            .map(namespace -> new QueriedName(Kind.SERVICE, all.subList(0, 2), namespace))
        : Optional.empty();
  }

  /** Returns whether labels have the form {@code _NAME._TAG}. */
  static boolean isRfc2782(List<String> labels) {
    return labels.size() == 2 && labels.stream().allMatch(label -> label.startsWith("_"));
  }

  private static Optional<Kind> kind(String label) {
    return switch (label) {
      case "service" -> Optional.of(Kind.SERVICE);
      case "node" -> Optional.of(Kind.NODE);
      case "query" -> Optional.of(Kind.QUERY);
      case "addr" -> Optional.of(Kind.ADDR);
      default -> Optional.empty();
    };
  }

  /** Returns the namespace in the labels after the kind; empty if these labels are invalid. */
  private static Optional<String> namespace(List<String> suffix) {
    boolean hasDatacenterLabel = !suffix.isEmpty() && suffix.getLast().equals("dc");
    List<String> rest = hasDatacenterLabel ? suffix.subList(0, suffix.size() - 1) : suffix;
    if (!rest.isEmpty() && rest.getLast().equals(DATACENTER)) {
      rest = rest.subList(0, rest.size() - 1);
    } else if (hasDatacenterLabel) {
      return Optional.empty();
    }
    if (rest.isEmpty()) {
      return Optional.of("");
    }
    return rest.size() == 2 && rest.get(1).equals("ns")
        ? Optional.of(rest.get(0))
        : Optional.empty();
  }
}
