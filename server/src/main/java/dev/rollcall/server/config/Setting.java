package dev.rollcall.server.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All settings. A setting has one name in three spellings: {@code data-dir} in the file, {@code
 * ROLLCALL_DATA_DIR} in the environment, {@code --data-dir} as a flag. The documentation describes
 * its purpose, its trade-offs, and what operators must know.
 */
public enum Setting {
  /** The file with the other settings. */
  CONFIG(
      "config",
      "FILE",
      "",
      "YAML file with any of the other settings, one 'name: value' per line.",
      "",
      "A file that cannot be read is refused; it is never skipped."),

  /** The directory where the node keeps its identity, log and state. */
  DATA_DIR(
      "data-dir",
      "DIR",
      "./data",
      "Directory with the node's identity, log and state; created if it is missing.",
      "On a separate disk, writes do not wait for other programs.",
      "It is the node's identity: never copy it to another node, and never delete it while its"
          + " cluster exists."),

  /** The address where clients connect. */
  CLIENT_LISTEN(
      "client-listen",
      "HOST:PORT",
      "127.0.0.1:7400",
      "Address to listen on for clients (gRPC).",
      "Port 0 chooses any free port.",
      "Until access is enforced (docs/access.md), every program that reaches this port can register"
          + " and deregister instances. Outside a trusted network, enforce access and set"
          + " client-tls."),

  /** The address by which clients reach this node. */
  CLIENT_ADVERTISE(
      "client-advertise",
      "HOST:PORT",
      "",
      "Address by which clients reach this node; client-listen when not set.",
      "",
      "Part of the cluster's configuration from the first start on. Must be set when client-listen"
          + " is a wildcard such as 0.0.0.0."),

  /** The address where the other members connect. */
  PEER_LISTEN(
      "peer-listen",
      "HOST:PORT",
      "127.0.0.1:7401",
      "Address to listen on for the other members (gRPC).",
      "Port 0 chooses any free port; only for a single node.",
      "Unless peer-tls is required, every program that reaches this port can act as a member."),

  /** The address by which the other members reach this node. */
  PEER_ADVERTISE(
      "peer-advertise",
      "HOST:PORT",
      "",
      "Address by which the other members reach this node, written as in members; peer-listen when"
          + " not set.",
      "",
      "Part of the cluster's configuration from the first start on. Must be set when peer-listen"
          + " is a wildcard such as 0.0.0.0."),

  /** The address for metrics, health and protocols over HTTP. */
  HTTP_LISTEN(
      "http-listen",
      "HOST:PORT",
      "127.0.0.1:7402",
      "Address to listen on for HTTP: /metrics, /livez, /readyz, and the protocols in http-apis.",
      "Port 0 chooses any free port.",
      "Until access is enforced (docs/access.md), every program that reaches this port can register"
          + " and deregister instances. Outside a trusted network, enforce access and set"
          + " http-tls."),

  /** The protocols that are served besides the registry's own gRPC API. */
  PROTOCOLS(
      "protocols",
      "NAME,...",
      "all",
      "Protocols that this node serves in addition to its own gRPC API, such as rest, console,"
          + " eureka, consul, etcd, prometheus, xds, dns; all; or none. DNS also needs dns-listen.",
      "",
      ""),

  /** The protocols that are served over HTTP. */
  HTTP_APIS(
      "http-apis",
      "NAME,...",
      "all",
      "Protocols that are served over HTTP, in addition to metrics and health, such as rest,"
          + " console, eureka, consul, etcd, prometheus; all; or none.",
      "",
      ""),

  /** The web pages that may call the node. */
  HTTP_ORIGINS(
      "http-origins",
      "ORIGIN,...",
      "",
      "Origins whose web pages may call the node from a browser (CORS), such as"
          + " https://console.example.com. Browsers may use the node by an address, by the"
          + " hosts of its listen and advertise settings, and by the hosts of these origins.",
      "",
      "Such a page has all the rights of the user who visits it."),

  /** The proxies in front of the HTTP port. */
  HTTP_PROXIES(
      "http-proxies",
      "ADDRESS[/BITS],...",
      "",
      "Addresses or networks of proxies in front of the HTTP port. For their requests, limits and"
          + " the audit file use the caller's address from the header X-Forwarded-For.",
      "Without it, all callers behind a proxy share the limits of one address.",
      "Every program at these addresses can claim any address."),

  /** The address of the DNS server. */
  DNS_LISTEN(
      "dns-listen",
      "HOST:PORT",
      "",
      "Address of the DNS server, for UDP and TCP: SERVICE.service.rollcall or"
          + " SERVICE.service.consul resolves to the addresses of the instances that are up. When"
          + " not set, the node has no DNS server.",
      "",
      "Every program that reaches this port can find the services that dns-role may read."),

  /** The role whose rights apply to DNS queries. */
  DNS_ROLE(
      "dns-role",
      "ROLE",
      "",
      "Role of DNS clients while access is enforced: DNS shows the services that this role may"
          + " read. When not set, the role is anonymous.",
      "",
      ""),

  /** The maximum size of a DNS response over UDP. */
  DNS_UDP_SIZE(
      "dns-udp-size",
      "BYTES",
      "65507",
      "Maximum size of a DNS response over UDP, from 512, whatever size a client accepts. Set"
          + " 1232 in a network that drops fragments.",
      "",
      ""),

  /** Whether the port for clients accepts TLS, plain text, or both. */
  CLIENT_TLS(
      "client-tls",
      "MODE",
      "off",
      "TLS on client-listen. off: plain text only. both: TLS and plain text on the same port."
          + " required: TLS only.",
      "TLS costs CPU on each connection and message.",
      "With both, clients that do not use TLS still send their data and tokens in plain text."),

  /** Whether the port for HTTP accepts TLS, plain text, or both. */
  HTTP_TLS(
      "http-tls",
      "MODE",
      "off",
      "TLS on http-listen. off: plain text only. both: TLS and plain text on the same port."
          + " required: TLS only.",
      "",
      "With required, health probes and Prometheus must use https."),

  /** The certificate of this node. */
  TLS_CERT_FILE(
      "tls-cert-file",
      "FILE",
      "",
      "PEM file with the node's certificate, followed by the intermediate CA certificates. The node"
          + " checks its TLS files every 10 s, and loads changed ones without a restart.",
      "",
      "The certificate must contain every host name and address by which clients reach this node."),

  /** The private key of that certificate. */
  TLS_KEY_FILE(
      "tls-key-file",
      "FILE",
      "",
      "PEM file with the private key of tls-cert-file; not needed when that file also contains the"
          + " key.",
      "",
      "A user who can read the file can impersonate this node: only the user of registryd should"
          + " have access."),

  /** The CAs of clients' certificates. */
  TLS_CA_FILE(
      "tls-ca-file",
      "FILE",
      "",
      "PEM file with the certificates of the CAs that sign clients' certificates.",
      "",
      ""),

  /** Whether clients must present a certificate. */
  TLS_CLIENT_CERTS(
      "tls-client-certs",
      "MODE",
      "optional",
      "Client certificates (mTLS) on client-listen and http-listen: optional or required. They must"
          + " be signed by a CA in tls-ca-file.",
      "",
      ""),

  /** How members connect to each other. */
  PEER_TLS(
      "peer-tls",
      "MODE",
      "off",
      "TLS between members. off: plain text. accept: accepts TLS and plain text, connects in plain"
          + " text. dial: accepts both, connects by TLS. required: TLS only. To enable TLS in a"
          + " running cluster, set these modes in this order, with a rolling restart for each"
          + " (docs/tls.md).",
      "",
      "A member can only connect to members with the same or a neighbouring mode: finish one"
          + " rolling restart before the next."),

  /** The certificate of this node for other members. */
  PEER_TLS_CERT_FILE(
      "peer-tls-cert-file",
      "FILE",
      "",
      "PEM file with the certificate that this node presents to members; tls-cert-file when not"
          + " set.",
      "",
      "The certificate must contain the host of peer-advertise."),

  /** The private key of that certificate. */
  PEER_TLS_KEY_FILE(
      "peer-tls-key-file",
      "FILE",
      "",
      "PEM file with the private key of peer-tls-cert-file; tls-key-file when peer-tls-cert-file is"
          + " not set.",
      "",
      ""),

  /** The CAs of members' certificates. */
  PEER_TLS_CA_FILE(
      "peer-tls-ca-file",
      "FILE",
      "",
      "PEM file with the certificate of the CA that signs members' certificates; tls-ca-file when"
          + " not set.",
      "",
      "Every holder of a certificate from this CA can act as a member, unless peer-tls-name is"
          + " set."),

  /** The name that all members' certificates have in common. */
  PEER_TLS_NAME(
      "peer-tls-name",
      "NAME",
      "",
      "Name that every member's certificate must contain in addition to its host. Needed if the CA"
          + " also signs other certificates.",
      "",
      "Set the same value on every node."),
  /** The audit log of changes to the cluster. */
  AUDIT_FILE(
      "audit-file",
      "FILE",
      "",
      "File to which this node appends a line of JSON for each change of overrides, specs, guards,"
          + " members and the feature level, and each snapshot saved: who made it, from where, and"
          + " its outcome (docs/audit.md).",
      "",
      ""),

  /** Whether the node refuses other machines until the access rules are enforced. */
  ACCESS_REQUIRED(
      "access-required",
      "true|false",
      "false",
      "Whether this node serves only 127.0.0.1, ::1 and administrators while access is not enforced"
          + " (docs/access.md), such as after a first start or a restore.",
      "",
      "Requests through a proxy on this machine come from 127.0.0.1 too. Other members are always"
          + " served: see peer-tls. Set the same value on every node."),

  /** The initial members of the cluster. */
  MEMBERS(
      "members",
      "HOST:PORT,...",
      "",
      "The peer-advertise addresses of the cluster's initial members, including this node; a list"
          + " in the file, separated by commas elsewhere. When not set, this node creates a cluster"
          + " with one member.",
      "A cluster of 3 members tolerates the loss of 1, a cluster of 5 the loss of 2. Each further"
          + " member makes writes slower.",
      "Used at the first start only, and must be the same on every node; a directory that belongs"
          + " to other members is refused."),

  /** The cluster to join. */
  JOIN(
      "join",
      "HOST:PORT",
      "",
      "The peer-advertise address of any member of a running cluster, which this node will join."
          + " The node waits until an operator admits it, and prints the registryctl command for"
          + " that. Cannot be combined with members.",
      "",
      "Used at the first start only; a node that belongs to a cluster ignores it."),

  /** The unit of the timing settings. */
  TICK(
      "tick",
      "DURATION",
      "20ms",
      "Unit of heartbeat-interval and election-timeout, which must be multiples of it.",
      "Shorter ticks wake an idle node more often.",
      ""),

  /** The time between two heartbeats of a leader. */
  HEARTBEAT_INTERVAL(
      "heartbeat-interval",
      "DURATION",
      "100ms",
      "Time between two heartbeats of the leader.",
      "Longer intervals cause less traffic, but followers and lease time are less up to date.",
      "If it is close to election-timeout, a single lost heartbeat causes an election. Set the same"
          + " value on every node."),

  /** The minimum election timeout. */
  ELECTION_TIMEOUT(
      "election-timeout",
      "DURATION",
      "800ms",
      "Minimum time without a message from the leader after which a follower starts an election."
          + " The actual time is random, between one and two times this value.",
      "Shorter timeouts replace a failed leader sooner, but cause more needless elections.",
      "Must be at least 5 heartbeat intervals. If it is shorter than the pauses of the process or"
          + " the slowest disk writes, it causes needless elections. Set the same value on every"
          + " node."),

  /** The maximum number of requests in progress. */
  REQUESTS_IN_FLIGHT_MAX(
      "requests-in-flight-max",
      "COUNT",
      "50000",
      "Maximum number of clients' requests in progress on this node; further requests are answered"
          + " with OVERLOADED.",
      "A higher limit refuses fewer requests under load, but takes more memory, and requests wait"
          + " longer.",
      "If it is too high, a burst makes all requests miss their deadlines instead of refusing"
          + " some."),

  /** The maximum number of requests of one caller in a second. */
  CALLER_REQUESTS_MAX(
      "caller-requests-max",
      "COUNT",
      "0",
      "Maximum number of writes and lookups per second from one caller, identified by its token,"
          + " certificate or address. Further requests are answered with OVERLOADED and the time to"
          + " wait. Keepalives and watches do not count. 0 for no limit.",
      "A lower limit protects other callers, but refuses more requests of busy ones.",
      "All callers without a token or certificate at the same address count as one caller."),

  /** The maximum number of watches of one caller. */
  CALLER_WATCHES_MAX(
      "caller-watches-max",
      "COUNT",
      "0",
      "Maximum number of watches of one caller on this node, over all its connections; further"
          + " watches are canceled with TOO_MANY_WATCHES. 0 for no limit except those in"
          + " docs/errors.md.",
      "A lower limit protects the node's memory, but refuses more watches.",
      "All callers without a token or certificate at the same address count as one caller."),

  /** The maximum number of instances in one namespace. */
  NAMESPACE_INSTANCES_MAX(
      "namespace-instances-max",
      "COUNT",
      "0",
      "Maximum number of instances in one namespace; registrations of further instances are refused"
          + " with NAMESPACE_FULL. 0 for no limit.",
      "A lower limit prevents a single namespace from using up the memory of all others.",
      "Each node checks the limit by its own state, so concurrent registrations may exceed it"
          + " slightly. Set the same value on every node."),

  /** The maximum number of keys in one namespace. */
  NAMESPACE_KEYS_MAX(
      "namespace-keys-max",
      "COUNT",
      "0",
      "Maximum number of keys in one namespace; writes of further keys are refused with"
          + " NAMESPACE_FULL. 0 for no limit.",
      "A lower limit prevents a single namespace from using up the memory of all others.",
      "Each node checks the limit by its own state, so concurrent writes may exceed it slightly."
          + " Set the same value on every node."),

  /** The size of one file of the log. */
  LOG_SEGMENT_SIZE(
      "log-segment-size",
      "BYTES",
      "64MiB",
      "Size of one segment file of the Raft log. Each file is preallocated.",
      "With larger files the log has fewer of them, but each one takes more space and more time to"
          + " preallocate.",
      "Must be at least 1MiB. With less than 4MiB the node constantly preallocates files."),

  /** The time for which silent hosts are kept. */
  SILENT_HOST_RETENTION(
      "silent-host-retention",
      "DURATION",
      "",
      "Time for which Consul's clients see the instances of a host as critical after the lease of"
          + " its agent has expired. Default: 72h, but 0s in a cluster that began below feature"
          + " level 6.",
      "With 0s, alerts on dead targets cannot fire. Otherwise programs that ask without 'passing'"
          + " get dead instances too, as with Consul.",
      "Set the same value on every node."),

  /** The time for which the change log is kept. */
  CHANGE_LOG_AGE(
      "change-log-age",
      "DURATION",
      "600s",
      "Time for which the change log keeps each change, so that watches (mode CHANGES) can resume"
          + " after an interruption. The leader's clock counts.",
      "A longer time allows watches to resume after a longer break, but takes more disk space.",
      "A watch that resumes later fails with COMPACTED. Set the same value on every node."),

  /** The number of revisions that the change log keeps. */
  CHANGE_LOG_REVISIONS(
      "change-log-revisions",
      "COUNT",
      "1000000",
      "Number of latest revisions that the change log keeps even if they are older than"
          + " change-log-age.",
      "A higher number allows watches to resume after a longer interruption, but takes more disk"
          + " space.",
      "Set the same value on every node."),

  /** The maximum size of the change log. */
  CHANGE_LOG_BYTES(
      "change-log-bytes",
      "BYTES",
      "1GiB",
      "Maximum size of the change log. Above it the oldest changes are dropped, even if they are"
          + " younger than change-log-age.",
      "A larger size allows watches to resume after a longer break, but snapshots and starts take"
          + " longer.",
      "If there are many changes, they may be dropped before change-log-age has passed. Set the"
          + " same value on every node."),

  /** The free disk space below which registrations are refused. */
  DISK_LOW(
      "disk-low",
      "BYTES",
      "256MiB",
      "Free disk space below which this node hands over the leadership. If no voter has room, it"
          + " refuses registrations with DISK_LOW."
          + " It accepts them again when the free space is a quarter above this value.",
      "A higher value leaves more time to react before the disk is full, but more space stays"
          + " unused.",
      "The space must be sufficient for a flush of the store and a file of log-segment-size."),

  /** The disk space that is reserved for a full disk. */
  DISK_RESERVE(
      "disk-reserve",
      "BYTES",
      "128MiB",
      "Size of a file in data-dir that is deleted when the disk is nearly full, so that"
          + " deregistrations, expiry and compaction can still be written. 0 for none.",
      "",
      "If it is less than twice log-segment-size, a full disk may stop the node."),

  /** The lowest level of logged lines. */
  LOG_LEVEL(
      "log-level",
      "LEVEL",
      "info",
      "Lowest level of the lines in the node's log on standard error: error, warn, info, debug or"
          + " trace.",
      "",
      "debug and trace reduce the throughput."),

  /** The format of the node's log. */
  LOG_FORMAT(
      "log-format",
      "FORMAT",
      "plain",
      "Format of the node's log: plain (text) or json (one object in each line).",
      "",
      "");

  private static final String ENVIRONMENT_PREFIX = "ROLLCALL_";

  private final String key;
  private final String label;
  private final String fallback;
  private final String what;
  private final String trade;
  private final String note;

  Setting(String key, String label, String fallback, String what, String trade, String note) {
    this.key = key;
    this.label = label;
    this.fallback = fallback;
    this.what = what;
    this.trade = trade;
    this.note = note;
  }

  private static String labelled(String label, String text) {
    return text.isEmpty() ? "" : label + text;
  }

  /** The setting with this name in the file. */
  public static Optional<Setting> ofKey(String key) {
    return Arrays.stream(values()).filter(setting -> setting.key.equals(key)).findFirst();
  }

  /** Name in the file. */
  public String key() {
    return key;
  }

  /** Name in the environment. */
  public String environmentName() {
    return ENVIRONMENT_PREFIX + key.replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** Name as a flag, with its dashes. */
  public String flag() {
    return "--" + key;
  }

  /** The kind of value that the setting takes. */
  public String label() {
    return label;
  }

  /** Default value; empty when a missing value has a meaning of its own. */
  public String fallback() {
    return fallback;
  }

  /** The description of the setting, followed by its trade-off and its note, if it has them. */
  public List<String> documentation() {
    return Stream.of(what, labelled("Trade-off: ", trade), labelled("Note: ", note))
        .filter(text -> !text.isEmpty())
        .toList();
  }
}
