package dev.rollcall.client.internal.dns;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException.Unavailable;
import dev.rollcall.client.internal.transport.Addresses;
import dev.rollcall.client.internal.transport.NodeDirectory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Finds nodes in DNS. For the name {@code example.com} and a client in the zone z1:
 *
 * <ol>
 *   <li>SRV records of {@code _rollcall._tcp.z1.example.com} (nodes of that zone, which are
 *       preferred) and of {@code _rollcall._tcp.example.com} (all nodes). Lower priority values
 *       come first; weights are ignored. A name that begins with an underscore is used as it is:
 *       {@code _x._tcp.example.com}.
 *   <li>If there are no SRV records, TXT records of {@code txt.example.com}. Each word is the
 *       host:port of a node or the name of a zone. For each zone, such as {@code z1.example.com},
 *       the TXT records of {@code txt.z1.example.com} contain its nodes, as host or host:port
 *       (default port 7400). The nodes of a zone are preferred if its first label is the client's
 *       zone.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class DnsDirectory implements NodeDirectory {
  static final int NODES_MAX = 64;
  static final int ZONES_MAX = 16;

  private static final String SERVICE = "_rollcall._tcp.";
  private static final String TXT_PREFIX = "txt.";
  private static final String PORT_DEFAULT = ":7400";
  private static final int OWN_ZONE = 0;
  private static final int OTHER_ZONE = 1;

  /** The number of possible priorities of an SRV record: the field has 16 bits. */
  private static final int PRIORITIES = 1 << 16;

  private final DnsName name;
  private final String zone;
  private final DnsRecords records;

  /**
   * Creates the directory. Does not query DNS yet.
   *
   * @param zone zone of the client; empty when unknown
   * @throws IllegalArgumentException when the zone is not a valid DNS label
   */
  public DnsDirectory(DnsName name, String zone) {
    this(name, zone, new JndiDns(name.server()));
  }

  DnsDirectory(DnsName name, String zone, DnsRecords records) {
    if (!zone.isEmpty() && !DnsName.isLabel(zone)) {
      throw new IllegalArgumentException(
          "the zone '"
              + zone
              + "' cannot be part of a DNS name: use 1 to 63 characters of [A-Za-z0-9_-]");
    }
    this.name = name;
    this.zone = zone.toLowerCase(Locale.ROOT);
    this.records = records;
  }

  @Override
  public CompletableFuture<List<ListedNode>> lookUp() {
    var found = new CompletableFuture<List<ListedNode>>();
    var thread =
        new Thread(
            () -> {
              try {
                found.complete(find());
              } catch (RuntimeException e) {
                found.completeExceptionally(e);
              }
            },
            "rollcall-dns");
    thread.setDaemon(true);
    thread.start();
    return found;
  }

  /**
   * Looks up the nodes as {@link #lookUp} does, on this thread.
   *
   * @throws Unavailable when there is no response, no node, or an invalid record
   */
  List<ListedNode> find() {
    var nodes = new NodeList();
    if (!zone.isEmpty()) {
      addServices(serviceName(zone + "."), OWN_ZONE, nodes);
    }
    addServices(serviceName(""), OTHER_ZONE, nodes);
    if (nodes.tiers.isEmpty()) {
      addTexts(nodes);
    }
    if (nodes.tiers.isEmpty()) {
      throw new Unavailable(
          Reason.UNREACHABLE,
          "%s lists no nodes: there are no SRV records of %s and no TXT records of %s%s"
              .formatted(name, serviceName(""), TXT_PREFIX, name.name()),
          null);
    }
    return nodes.list();
  }

  private String serviceName(String zonePart) {
    if (!name.name().startsWith("_")) {
      return SERVICE + zonePart + name.name();
    }
    String[] parts = name.name().split("\\.", 3);
    return parts.length < 3 ? name.name() : parts[0] + "." + parts[1] + "." + zonePart + parts[2];
  }

  private void addServices(String service, int zoneTier, NodeList nodes) {
    for (String record : records.find(DnsRecords.Type.SRV, service)) {
      // priority weight port target
      String[] fields = record.strip().split("\\s+", -1);
      if (fields.length != 4 || !Addresses.isPort(fields[0]) || !Addresses.isPort(fields[2])) {
        throw invalidRecord(DnsRecords.Type.SRV, service, record, "valid");
      }
      String target = fields[3].endsWith(".") ? withoutFinalDot(fields[3]) : fields[3];
      // The target "." means that the service is not available at this domain (RFC 2782).
      if (!target.isEmpty()) {
        int tier = zoneTier * PRIORITIES + Integer.parseInt(fields[0]);
        nodes.add(DnsRecords.Type.SRV, service, target + ":" + fields[2], tier);
      }
    }
  }

  private void addTexts(NodeList nodes) {
    String txtName = TXT_PREFIX + name.name();
    var zones = new ArrayList<String>();
    for (String word : words(txtName)) {
      if (word.contains(":")) {
        nodes.add(DnsRecords.Type.TXT, txtName, word, OTHER_ZONE);
      } else {
        zones.add(word.endsWith(".") ? withoutFinalDot(word) : word);
      }
    }
    if (zones.size() > ZONES_MAX) {
      throw tooMany(zones.size() + " zones", ZONES_MAX);
    }
    for (String zoneName : zones) {
      boolean isOwn = zoneName.toLowerCase(Locale.ROOT).startsWith(zone + ".");
      String zoneTxtName = TXT_PREFIX + zoneName;
      for (String word : words(zoneTxtName)) {
        String address = word.contains(":") ? word : word + PORT_DEFAULT;
        nodes.add(DnsRecords.Type.TXT, zoneTxtName, address, isOwn ? OWN_ZONE : OTHER_ZONE);
      }
    }
  }

  /** Returns the words of all TXT strings of a name. */
  private List<String> words(String txtName) {
    return records.find(DnsRecords.Type.TXT, txtName).stream()
        .flatMap(text -> Arrays.stream(text.replace('"', ' ').strip().split("\\s+", -1)))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private static String withoutFinalDot(String text) {
    return text.substring(0, text.length() - 1);
  }

  private Unavailable invalidRecord(
      DnsRecords.Type type, String recordName, String found, String expected) {
    return new Unavailable(
        Reason.OTHER,
        "%s: the %s record of %s has '%s', which is not %s"
            .formatted(name, type, recordName, found, expected),
        null);
  }

  private Unavailable tooMany(String what, int limit) {
    return new Unavailable(
        Reason.OTHER, "%s lists %s; the limit is %d".formatted(name, what, limit), null);
  }

  /**
   * Collects nodes in the order in which they are found. A node in several tiers belongs to the
   * lowest one.
   */
  private final class NodeList {
    final Map<String, Integer> tiers = new LinkedHashMap<>();

    void add(DnsRecords.Type type, String recordName, String address, int tier) {
      try {
        tiers.merge(Addresses.parse(address), tier, Math::min);
      } catch (IllegalArgumentException e) {
        throw invalidRecord(type, recordName, address, "host:port");
      }
      if (tiers.size() > NODES_MAX) {
        throw tooMany("more than " + NODES_MAX + " nodes", NODES_MAX);
      }
    }

    List<ListedNode> list() {
      return tiers.entrySet().stream()
          .map(node -> new ListedNode(node.getKey(), node.getValue()))
          .toList();
    }
  }
}
