package dev.rollcall.dns;

import dev.rollcall.dns.Directory.Client;
import dev.rollcall.dns.Directory.Instance;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Type;

/**
 * Adds the records of instances to one response. If not all fit, a client gets the same instances
 * each time, since load balancers would otherwise keep replacing their servers. Only their order is
 * random. Not thread-safe.
 */
final class InstanceRecords {
  private static final int INSTANCES_MAX = 1_000;
  private static final int SRV_WEIGHT_MAX = 65_535;

  /** HAProxy rounds SRV weights up to multiples of this number. */
  private static final int SRV_WEIGHT_STEP = 256;

  private final Response response;
  private final Domain domain;
  private final long ttl;
  private final Name name;
  private final int type;
  private final Set<InetAddress> addresses = new HashSet<>();
  private final Set<Name> targets = new HashSet<>();
  private final Set<List<String>> tagLists = new HashSet<>();

  private record Ranked(Instance instance, Rank rank) {}

  InstanceRecords(Response response, Domain domain, long ttl) {
    this.response = response;
    this.domain = domain;
    this.ttl = ttl;
    name = response.question().getName();
    type = response.question().getType();
  }

  /**
   * Adds the requested records.
   *
   * @param instances with positive weights
   */
  void add(List<Instance> instances, Client client, DoubleSupplier random) {
    List<Instance> selected =
        instances.stream()
            .map(instance -> new Ranked(instance, Rank.stable(instance, client)))
            .sorted(Comparator.comparing(Ranked::rank))
            .limit(INSTANCES_MAX)
            .map(Ranked::instance)
            .toList();
    int weightMax = selected.stream().mapToInt(Instance::weight).max().orElse(1);
    for (int i = 0; i < selected.size() && !response.isFull(); i++) {
      Instance instance = selected.get(i);
      add(instance, Rank.of(instance, client, random.getAsDouble()), weightMax);
    }
    boolean takesAlias = type == Type.CNAME || isRequested(Type.A) || isRequested(Type.AAAA);
    if (takesAlias && !response.hasAnswers()) {
      // A name can have only one CNAME record.
      selected.stream()
          .filter(instance -> Addresses.parse(instance.host()).isEmpty())
          .map(instance -> new Ranked(instance, Rank.of(instance, client, random.getAsDouble())))
          .sorted(Comparator.comparing(Ranked::rank))
          .flatMap(ranked -> Records.alias(name, ttl, ranked.instance().host()).stream())
          .findFirst()
          .ifPresent(response::addAnswer);
    }
  }

  /** Returns whether the query requests a type. Consul responds to ANY with addresses only. */
  private boolean isRequested(int other) {
    return type == other
        || (type == Type.ANY && (domain != Domain.CONSUL || other == Type.A || other == Type.AAAA));
  }

  private void add(Instance instance, Rank rank, int weightMax) {
    Optional<InetAddress> address = Addresses.parse(instance.host());
    if (isRequested(Type.SRV)) {
      int weight = srvWeight(instance.weight(), weightMax);
      target(instance, address)
          .ifPresent(target -> {
            response.addAnswer(
                new SRVRecord(name, DClass.IN, ttl, 1, weight, instance.port(), target), rank);
            if (address.isPresent() && targets.add(target)) {
              response.addAdditional(Records.address(target, ttl, address.get()));
            }
          });
    }
    if (isRequested(Type.TXT) && tagLists.add(instance.tags())) {
      Records.text(name, ttl, instance.tags()).ifPresent(text -> response.addAnswer(text, rank));
    }
    if (address.isPresent() && addresses.add(address.get())) {
      Record record = Records.address(name, ttl, address.get());
      if (isRequested(record.getType())) {
        response.addAnswer(record, rank);
      }
    }
  }

  /**
   * Returns the SRV target of an instance. For an address it is a name that this server resolves;
   * for an invalid host name it is empty.
   */
  private Optional<Name> target(Instance instance, Optional<InetAddress> address) {
    if (address.isEmpty()) {
      return Domain.name(instance.host(), Name.root);
    }
    return Optional.of(instance.node())
        .filter(node -> domain == Domain.CONSUL && !node.isEmpty())
        .flatMap(domain::ofHost)
        .or(() ->
            Domain.name(
                HexFormat.of().formatHex(address.get().getAddress()) + ".addr", domain.apex()));
  }

  /**
   * Returns the weight of an SRV record: 256 times the instance's weight, or less if the highest
   * weight would then exceed the maximum of 65,535.
   */
  private static int srvWeight(int weight, int weightMax) {
    return Math.max(
        1,
        (int) ((long) weight * Math.min(SRV_WEIGHT_STEP * weightMax, SRV_WEIGHT_MAX) / weightMax));
  }
}
