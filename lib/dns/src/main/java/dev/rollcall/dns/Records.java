package dev.rollcall.dns;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.TXTRecord;

/** Creates resource records. */
final class Records {
  /** The TTL of all records but those of prepared queries: instances change at any time. */
  static final int TTL = 0;

  private static final int TEXT_BYTES_MAX = 255;

  private Records() {}

  /** Returns an A or AAAA record. */
  static Record address(Name name, long ttl, InetAddress address) {
    return address instanceof Inet4Address
        ? new ARecord(name, DClass.IN, ttl, address)
        : new AAAARecord(name, DClass.IN, ttl, address);
  }

  /** Returns a CNAME record; empty if the host name is not valid in DNS. */
  static Optional<Record> alias(Name name, long ttl, String host) {
    return Domain.name(host, Name.root).map(to -> new CNAMERecord(name, DClass.IN, ttl, to));
  }

  /** Returns a TXT record with those texts that fit into one; empty if there are none. */
  static Optional<Record> text(Name name, long ttl, List<String> texts) {
    List<String> escaped =
        texts.stream()
            .filter(text -> text.getBytes(UTF_8).length <= TEXT_BYTES_MAX)
            .map(text -> text.replace("\\", "\\\\")) // dnsjava reads the syntax of zone files
            .toList();
    return escaped.isEmpty()
        ? Optional.empty()
        : Optional.of(new TXTRecord(name, DClass.IN, ttl, escaped));
  }

  /** Returns the SOA record of a domain. */
  static Record soa(Domain domain, long serial) {
    return new SOARecord(
        domain.apex(),
        DClass.IN,
        TTL,
        Domain.name("ns", domain.apex()).orElseThrow(),
        Domain.name("hostmaster", domain.apex()).orElseThrow(),
        serial & 0xffffffffL,
        3_600,
        600,
        86_400,
        TTL);
  }
}
