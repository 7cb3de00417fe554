package dev.rollcall.dns;

import dev.rollcall.dns.Directory.Host;
import dev.rollcall.dns.Directory.Instance;
import dev.rollcall.dns.Directory.Names;
import dev.rollcall.dns.Directory.QueryResult;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Type;

/** Finds the records for a question in a directory. Thread-safe. */
final class Resolver {
  private static final Name IPV4_REVERSE = Name.fromConstantString("in-addr.arpa.");
  private static final Name IPV6_REVERSE = Name.fromConstantString("ip6.arpa.");

  private final Directory directory;
  private final LongSupplier seconds;
  private final DoubleSupplier random;

  Resolver(Directory directory, LongSupplier seconds, DoubleSupplier random) {
    this.directory = directory;
    this.seconds = seconds;
    this.random = random;
  }

  /**
   * Fills a response.
   *
   * @throws IllegalStateException if the directory is temporarily unavailable
   */
  void resolve(Response response, InetAddress client) {
    Record question = response.question();
    Name name = question.getName();
    boolean isInternet = question.getDClass() == DClass.IN || question.getDClass() == DClass.ANY;
    // Consul ignores the class.
    Optional<Domain> domain = Domain.of(name).filter(it -> isInternet || it == Domain.CONSUL);
    if (domain.isPresent()) {
      response.setFlag(Flags.AA);
      resolve(response, domain.get(), client);
    } else if (isInternet && (name.subdomain(IPV4_REVERSE) || name.subdomain(IPV6_REVERSE))) {
      reverseLookup(response);
    } else {
      response.setCode(Rcode.REFUSED);
    }
  }

  private void resolve(Response response, Domain domain, InetAddress client) {
    Name name = response.question().getName();
    int type = response.question().getType();
    boolean isApex = name.equals(domain.apex());
    // Consul returns the SOA and NS records of its domain for every name in it.
    boolean isForDomain = domain == Domain.CONSUL ? type == Type.SOA || type == Type.NS : isApex;
    if (isForDomain) {
      describe(response, domain);
      return;
    }
    Optional<QueriedName> queried =
        isApex ? Optional.empty() : QueriedName.parse(labels(name.relativize(domain.apex())));
    if (queried.isEmpty() || !addRecords(response, domain, queried.get(), client)) {
      response.setCode(Rcode.NXDOMAIN);
      response.addAuthority(soa(domain));
    }
  }

  private static List<String> labels(Name relative) {
    return IntStream.range(0, relative.labels()).mapToObj(relative::getLabelString).toList();
  }

  private Record soa(Domain domain) {
    return Records.soa(domain, seconds.getAsLong());
  }

  /** Adds the records of the domain itself. Each name server names only itself. */
  private void describe(Response response, Domain domain) {
    int type = response.question().getType();
    if (type == Type.SOA || type == Type.ANY) {
      response.addAnswer(soa(domain));
    }
    Host self = directory.self();
    Optional<Name> server = domain.ofHost(self.name());
    if (server.isPresent() && (type == Type.NS || response.hasAnswers())) {
      var record = new NSRecord(domain.apex(), DClass.IN, Records.TTL, server.get());
      if (type == Type.SOA) {
        response.addAuthority(record);
      } else {
        response.addAnswer(record);
      }
      Addresses.parse(self.address())
          .map(address -> Records.address(server.get(), Records.TTL, address))
          .ifPresent(response::addAdditional);
    }
    if (!response.hasAnswers()) {
      response.addAuthority(soa(domain));
    }
  }

  /** Adds the records of a name; returns false if the name does not exist. */
  private boolean addRecords(
      Response response, Domain domain, QueriedName queried, InetAddress client) {
    String name = String.join(".", queried.labels());
    return switch (queried.kind()) {
      case SERVICE ->
          addInstances(
              response,
              domain,
              service(queried, domain, response)
                  .map(instances -> new QueryResult(instances, Records.TTL)),
              client);
      case QUERY -> addInstances(response, domain, directory.query(name), client);
      case NODE -> addHost(response, domain, hostWithAddress(name).or(() -> directory.host(name)));
      case ADDR -> addHost(response, domain, hostInTarget(name));
    };
  }

  private Optional<List<Instance>> service(QueriedName queried, Domain domain, Response response) {
    boolean needsNodes = domain == Domain.CONSUL && response.question().getType() == Type.SRV;
    List<String> labels = queried.labels();
    if (QueriedName.isRfc2782(labels)) {
      String tag = labels.get(1).substring(1);
      var instances =
          directory.service(queried.namespace(), labels.get(0).substring(1), needsNodes);
      boolean isProtocol = tag.equals("tcp") || (tag.equals("udp") && domain != Domain.CONSUL);
      return isProtocol ? instances : instances.map(all -> tagged(all, tag));
    }
    // Either the name of the service or the tag may have dots.
    for (int tagLabels :
        IntStream.of(0, 1, labels.size() - 1).distinct().filter(n -> n < labels.size()).toArray()) {
      String name = String.join(".", labels.subList(tagLabels, labels.size()));
      String tag = String.join(".", labels.subList(0, tagLabels));
      var instances = directory.service(queried.namespace(), name, needsNodes);
      if (instances.isPresent()) {
        return tag.isEmpty() ? instances : Optional.of(tagged(instances.get(), tag));
      }
    }
    return Optional.empty();
  }

  private static List<Instance> tagged(List<Instance> instances, String tag) {
    return instances.stream()
        .filter(instance -> instance.tags().stream().anyMatch(tag::equalsIgnoreCase))
        .toList();
  }

  private boolean addInstances(
      Response response, Domain domain, Optional<QueryResult> found, InetAddress client) {
    if (found.isEmpty()) {
      return false;
    }
    List<Instance> usable =
        found.get().instances().stream()
            .filter(instance -> instance.isUp() && instance.weight() > 0)
            .toList();
    if (usable.isEmpty() && domain == Domain.CONSUL) {
      return false;
    }
    new InstanceRecords(response, domain, found.get().ttlSeconds())
        .add(usable, directory.client(client), random);
    if (!response.hasAnswers()) {
      response.addAuthority(soa(domain));
    }
    return true;
  }

  private static Optional<Host> hostWithAddress(String text) {
    return Addresses.parse(text).map(address -> new Host(text, text, Map.of()));
  }

  /** Parses an address from the SRV target that this server generated for it. */
  private static Optional<Host> hostInTarget(String hexadecimal) {
    return hexadecimal.matches("[0-9a-f]{8}|[0-9a-f]{32}")
        ? hostWithAddress(Addresses.of(HexFormat.of().parseHex(hexadecimal)).getHostAddress())
        : Optional.empty();
  }

  private boolean addHost(Response response, Domain domain, Optional<Host> found) {
    if (found.isEmpty()) {
      return false;
    }
    Name name = response.question().getName();
    int type = response.question().getType();
    String address = found.get().address();
    if (type == Type.A || type == Type.AAAA || type == Type.ANY) {
      Addresses.parse(address)
          .map(parsed -> Records.address(name, Records.TTL, parsed))
          .or(() -> Records.alias(name, Records.TTL, address))
          .filter(it -> it.getType() == type || it.getType() == Type.CNAME || type == Type.ANY)
          .ifPresent(response::addAnswer);
      if (type != Type.ANY) {
        metadata(name, found.get()).forEach(response::addAdditional);
      }
    }
    if (type == Type.TXT || type == Type.ANY) {
      metadata(name, found.get()).forEach(response::addAnswer);
    }
    if (!response.hasAnswers() && domain != Domain.CONSUL) {
      response.addAuthority(soa(domain));
    }
    return true;
  }

  /** Returns a TXT record for each pair of metadata, in the form of RFC 1464. */
  private static List<Record> metadata(Name name, Host host) {
    return new TreeMap<>(host.metadata())
        .entrySet().stream()
            .map(pair -> pair.getKey() + "=" + pair.getValue().replace("`", "``"))
            .flatMap(text -> Records.text(name, Records.TTL, List.of(text)).stream())
            .toList();
  }

  /**
   * Responds to a reverse lookup. An unknown address gets Consul's response, that of a failed
   * recursion: after NXDOMAIN, a resolver would not query its next server, which may know the
   * address.
   */
  private void reverseLookup(Response response) {
    Name name = response.question().getName();
    List<Name> targets;
    try {
      targets = targets(directory.namesAt(ReverseMap.fromName(name)));
    } catch (IOException e) {
      targets = List.of(); // not the name of a whole address
    }
    if (targets.isEmpty()) {
      response.setCode(Rcode.SERVFAIL);
      response.setFlag(Flags.RA);
      return;
    }
    response.setFlag(Flags.AA);
    int type = response.question().getType();
    if (type == Type.PTR || type == Type.ANY) {
      targets.forEach(to -> response.addAnswer(new PTRRecord(name, DClass.IN, Records.TTL, to)));
    }
  }

  /**
   * Returns each name in the domain by which its clients know it. Consul names a host in place of
   * its services.
   */
  private static List<Name> targets(Names names) {
    var targets = new ArrayList<Name>();
    if (!names.consulServices().isEmpty() || names.otherServices().isEmpty()) {
      names.host().flatMap(Domain.CONSUL::ofHost).ifPresent(targets::add);
    }
    if (targets.isEmpty()) {
      names.consulServices().forEach(it -> Domain.CONSUL.ofService(it).ifPresent(targets::add));
    }
    names.otherServices().forEach(it -> Domain.ROLLCALL.ofService(it).ifPresent(targets::add));
    return targets;
  }
}
