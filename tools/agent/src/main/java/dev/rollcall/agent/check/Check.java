package dev.rollcall.agent.check;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A health check of a service.
 *
 * @param probe the request to send
 * @param interval time from a result to the next probe
 * @param timeout timeout of a probe
 * @param beginsUp whether the service counts as up until the first result
 * @param downAfter failures in a row after which the service is down
 * @param upAfter successes in a row after which the service is up again
 * @param warnsAfter failures in a row after which a service that is still up has a warning
 * @param removedAfter time for which the service may be down before it is deregistered
 */
public record Check(
    Probe probe,
    Duration interval,
    Duration timeout,
    boolean beginsUp,
    int downAfter,
    int upAfter,
    int warnsAfter,
    Optional<Duration> removedAfter) {
  /** Creates a check whose failures are no warnings. */
  public Check(
      Probe probe,
      Duration interval,
      Duration timeout,
      boolean beginsUp,
      int downAfter,
      int upAfter,
      Optional<Duration> removedAfter) {
    this(probe, interval, timeout, beginsUp, downAfter, upAfter, downAfter, removedAfter);
  }

  /** Returns the protocol of services with this kind of probe. */
  public String protocol() {
    return probe instanceof Probe.Http ? "http" : probe instanceof Probe.Grpc ? "grpc" : "tcp";
  }

  /** Returns whether the service itself reports its health (a TTL check). */
  public boolean isRenewal() {
    return probe instanceof Probe.Renewal;
  }

  /** Returns a copy for a service that was up before. */
  public Check beginningUp() {
    return beginning(true);
  }

  /** Returns a copy with this initial state. */
  public Check beginning(boolean isUp) {
    return new Check(probe, interval, timeout, isUp, downAfter, upAfter, warnsAfter, removedAfter);
  }

  /** Returns a copy that deregisters a service after this time, unless the check has its own. */
  public Check removingAfter(Duration defaultTime) {
    return new Check(
        probe,
        interval,
        timeout,
        beginsUp,
        downAfter,
        upAfter,
        warnsAfter,
        Optional.of(removedAfter.orElse(defaultTime)));
  }

  /** The kinds of probes. */
  public sealed interface Probe {
    /**
     * An HTTP request. Status 200 to 299 is a success, 429 a warning.
     *
     * @param acceptsAnyCertificate whether to accept any certificate
     */
    record Http(
        String method,
        boolean isTls,
        String host,
        int port,
        String path,
        boolean acceptsAnyCertificate,
        Options options)
        implements Probe {
      /**
       * The less common settings of a request.
       *
       * @param headers additional headers with their values
       * @param serverName name that TLS sends and verifies; empty for the host
       * @param outputBytesMax how much of the content the result keeps; 0 for no output
       */
      public record Options(
          Map<String, List<String>> headers,
          String body,
          String serverName,
          boolean followsRedirects,
          int outputBytesMax) {
        /** Copies the headers. */
        public Options {
          headers = Map.copyOf(headers);
        }
      }

      /** A request with the usual headers. */
      public Http(
          String method,
          boolean isTls,
          String host,
          int port,
          String path,
          boolean acceptsAnyCertificate) {
        this(
            method,
            isTls,
            host,
            port,
            path,
            acceptsAnyCertificate,
            new Options(Map.of(), "", "", true, 0));
      }

      /** Returns the URL of the request. May resolve the host. */
      public String url() {
        return "%s://%s:%d%s".formatted(isTls ? "https" : "http", UrlHost.of(host), port, path);
      }
    }

    /** A TCP connection, which must succeed. */
    record Tcp(String host, int port) implements Probe {}

    /** A datagram with an empty line, which fails only if the port is closed. */
    record Udp(String host, int port) implements Probe {}

    /**
     * A PING frame of HTTP/2, to which the server must respond.
     *
     * @param serverName name that TLS sends and verifies; empty for the host
     */
    record Http2Ping(
        String host, int port, boolean isTls, boolean acceptsAnyCertificate, String serverName)
        implements Probe {}

    /**
     * The standard health service of gRPC, which must return SERVING.
     *
     * @param service name of the service there; empty for the whole server
     * @param serverName name that TLS sends and verifies; empty for the host
     */
    record Grpc(
        String host,
        int port,
        String service,
        boolean isTls,
        boolean acceptsAnyCertificate,
        String serverName)
        implements Probe {
      /** A call to a server whose name is the host. */
      public Grpc(
          String host, int port, String service, boolean isTls, boolean acceptsAnyCertificate) {
        this(host, port, service, isTls, acceptsAnyCertificate, "");
      }
    }

    /** A command in the container. Exit code 0 is a success, 1 a warning. */
    record InContainer(String containerId, String command) implements Probe {}

    /** A command on this host. Exit code 0 is a success, 1 a warning. */
    record OnHost(String command) implements Probe {}

    /**
     * A TTL check: the service must report its health in time.
     *
     * @param key key of the service in {@link TtlReports}
     */
    record Renewal(String key, Duration ttl) implements Probe {}
  }
}
