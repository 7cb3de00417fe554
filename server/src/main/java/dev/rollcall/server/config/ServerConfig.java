package dev.rollcall.server.config;

import dev.rollcall.store.ChangeLogRetention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The checked settings of a node. {@link Setting} describes each of them.
 *
 * @param client address for clients
 * @param peer address for members
 * @param http address for metrics, health and httpApis
 * @param protocols names of the protocols that are served; absent for all
 * @param httpApis names of the protocols that are also served over HTTP; absent for all
 * @param httpOrigins origins of web pages that may call the node, in addition to the node's own
 * @param httpProxies proxies whose header X-Forwarded-For is believed
 * @param auditFile file of the audit log
 * @param isAccessRequired whether other machines are served only while the access rules are
 *     enforced
 * @param members peer addresses of the initial members; empty for a cluster with only this node
 * @param join peer address of any member of the cluster to join; empty for an initial member
 * @param limits limits for clients
 * @param logSegmentBytes size of one file of the Raft log
 * @param changeLog how much of the change log is kept
 * @param silentHostRetention absent when the default depends on the cluster
 * @param diskRoom free space below which the disk counts as nearly full, and the reserved space
 * @param written all settings as text, including defaults
 */
public record ServerConfig(
    Path dataDir,
    Listener client,
    Listener peer,
    HostPort http,
    Optional<Set<String>> protocols,
    Optional<Set<String>> httpApis,
    Set<String> httpOrigins,
    List<Subnet> httpProxies,
    Dns dns,
    TlsConfig tls,
    Optional<Path> auditFile,
    boolean isAccessRequired,
    List<HostPort> members,
    Optional<HostPort> join,
    Timing timing,
    Limits limits,
    long logSegmentBytes,
    ChangeLogRetention changeLog,
    Optional<Duration> silentHostRetention,
    DiskRoom diskRoom,
    Output output,
    Map<Setting, String> written) {

  private static final long SEGMENT_BYTES_MIN = 1 << 20;

  public ServerConfig {
    members = List.copyOf(members);
    protocols = protocols.map(Set::copyOf);
    httpApis = httpApis.map(Set::copyOf);
    httpOrigins = Set.copyOf(httpOrigins);
    httpProxies = List.copyOf(httpProxies);
    written = Map.copyOf(written);
    require(
        logSegmentBytes >= SEGMENT_BYTES_MIN && logSegmentBytes <= 1 << 30,
        Setting.LOG_SEGMENT_SIZE,
        "must be 1MiB to 1GiB");
    require(
        client.advertised().isPresent() || !client.bind().isWildcard(),
        Setting.CLIENT_ADVERTISE,
        "must be set, because clients cannot connect to client-listen " + client.bind());
    require(
        peer.advertised().isPresent() || !peer.bind().isWildcard(),
        Setting.PEER_ADVERTISE,
        "must be set, because members cannot connect to peer-listen " + peer.bind());
    if (!members.isEmpty()) {
      requireMembersFit(members, peer);
    }
  }

  private static void requireMembersFit(List<HostPort> members, Listener peer) {
    require(
        new HashSet<>(members).size() == members.size(),
        Setting.MEMBERS,
        "contains an address twice: " + members);
    require(
        members.stream().allMatch(member -> member.port() != 0),
        Setting.MEMBERS,
        "must have a port other than 0 for each address: " + members);
    HostPort own = peer.advertised().orElse(peer.bind());
    require(
        members.contains(own),
        Setting.MEMBERS,
        "does not contain this node's own peer-advertise address " + own + ": " + members);
  }

  private static void require(boolean holds, Setting setting, String fault) {
    if (!holds) {
      throw new StartFailure(ExitCode.USAGE, setting.key() + " " + fault, "see registryd --help");
    }
  }

  /**
   * An address to listen on, and the address at which clients or members connect.
   *
   * @param advertised absent when it is the same
   */
  public record Listener(HostPort bind, Optional<HostPort> advertised) {
    /** The advertised address, once the port is known. */
    public HostPort advertisedAt(int boundPort) {
      return advertised.orElse(bind.withPort(boundPort));
    }
  }

  /**
   * The DNS server.
   *
   * @param bind absent when it is off
   * @param role role whose rights determine the visible services; empty for anonymous callers
   * @param udpBytesMax maximum size of a response over UDP
   */
  public record Dns(Optional<HostPort> bind, String role, int udpBytesMax) {}

  /**
   * The limits for clients; 0 means no limit, except for {@code requestsInFlight}.
   *
   * @param requestsInFlight maximum number of requests in progress
   * @param callerRequests requests of one caller in a second
   * @param callerWatches watches of one caller
   * @param namespaceInstances instances of one namespace
   * @param namespaceKeys keys of one namespace
   */
  public record Limits(
      int requestsInFlight,
      int callerRequests,
      int callerWatches,
      int namespaceInstances,
      int namespaceKeys) {
    public Limits {
      require(requestsInFlight >= 1, Setting.REQUESTS_IN_FLIGHT_MAX, "must be at least 1");
    }
  }

  /**
   * The timing of elections.
   *
   * @param tick unit of the other two durations
   * @param heartbeatInterval a multiple of tick
   * @param electionTimeout a multiple of tick, at least 5 heartbeats
   */
  public record Timing(Duration tick, Duration heartbeatInterval, Duration electionTimeout) {
    public Timing {
      require(
          tick.compareTo(Duration.ofMillis(1)) >= 0 && tick.compareTo(Duration.ofSeconds(1)) <= 0,
          Setting.TICK,
          "must be 1ms to 1s");
      requireMultiple(Setting.HEARTBEAT_INTERVAL, heartbeatInterval, tick);
      requireMultiple(Setting.ELECTION_TIMEOUT, electionTimeout, tick);
      require(
          electionTimeout.compareTo(heartbeatInterval.multipliedBy(5)) >= 0,
          Setting.ELECTION_TIMEOUT,
          "must be at least 5 times heartbeat-interval");
    }

    private static void requireMultiple(Setting setting, Duration duration, Duration tick) {
      require(
          duration.toNanos() % tick.toNanos() == 0 && duration.compareTo(tick) >= 0,
          setting,
          "must be a multiple of tick");
    }

    /** heartbeatInterval in ticks. */
    public int heartbeatTicks() {
      return (int) (heartbeatInterval.toNanos() / tick.toNanos());
    }

    /** electionTimeout in ticks. */
    public int electionTimeoutTicks() {
      return (int) (electionTimeout.toNanos() / tick.toNanos());
    }
  }

  /**
   * The limits for a nearly full disk.
   *
   * @param lowBytes free space under which registrations are refused
   * @param reserveBytes size of a file that is deleted when the disk is nearly full
   */
  public record DiskRoom(long lowBytes, long reserveBytes) {}

  /** The level and the format of the node's log. */
  public record Output(Level level, Format format) {
    /** The levels, from the fewest lines to the most. */
    public enum Level {
      /** Lines that require action by an operator now. */
      ERROR,
      /** Lines that may require action by an operator. */
      WARN,
      /** Important events: starts, stops, changes of leader. */
      INFO,
      /** Lines for developers. */
      DEBUG,
      /** Everything. */
      TRACE
    }

    /** The format of a line. */
    public enum Format {
      /** Plain text. */
      PLAIN,
      /** One JSON object in each line. */
      JSON
    }
  }
}
