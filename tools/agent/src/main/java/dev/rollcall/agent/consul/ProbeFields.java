package dev.rollcall.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.agent.check.Check.Probe;
import dev.rollcall.wire.HostSyntax;
import dev.rollcall.wire.InstanceRules;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the probe from the fields of a check. */
final class ProbeFields {
  /** The fields that select a probe; the first one that is set applies. */
  static final List<String> NAMES = List.of("HTTP", "TCP", "UDP", "GRPC", "OSService", "H2PING");

  /** The size of an output in Consul. */
  static final int OUTPUT_BYTES_MAX = 4_096;

  /** Go accepts any host in brackets, and fabio puts IPv4 addresses there. */
  private static final String HOST = "(?<host>[^/?#:@\\[\\]]*|\\[[^/\\[\\]]+])";

  /** A host, a port, and for gRPC the name of a service. */
  private static final Pattern ADDRESS =
      Pattern.compile(HOST + ":(?<port>[0-9]{1,5})(?:/(?<rest>.*))?");

  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?<scheme>https?)://(?:(?<user>[^/?#]*)@)?"
              + HOST
              + "(?::(?<port>[0-9]{1,5})?)?(?<path>[/?][^#]*)?(?:#.*)?");

  /** Characters that Go accepts in a path or query, and Java only when they are escaped. */
  private static final Pattern UNESCAPED =
      Pattern.compile("[ \"<>\\\\^`{|}\\[\\]]|%(?![0-9a-fA-F]{2})");

  private ProbeFields() {}

  /** Returns Consul's name for the kind of check that a field selects. */
  static String type(String name) {
    return name.equals("OSService") ? "os_service" : name.toLowerCase(Locale.ROOT);
  }

  /** Returns Consul's output for a probe that passes. */
  static String success(String name, ConsulJson fields) {
    return switch (name) {
      case "GRPC" -> "gRPC check %s: success".formatted(fields.text(name));
      case "H2PING" -> "HTTP2 ping was successful";
      case "TCP", "UDP" -> "%s connect %s: Success".formatted(name, fields.text(name));
      default -> "";
    };
  }

  /**
   * Reads the probe that a field selects.
   *
   * @throws IllegalArgumentException when it can never pass
   */
  static Probe read(String name, ConsulJson fields) {
    if (name.equals("HTTP")) {
      return http(fields);
    }
    if (name.equals("OSService")) {
      throw new IllegalArgumentException("this agent does not run checks with 'OSService'");
    }
    Matcher address = ADDRESS.matcher(fields.text(name));
    if (!address.matches()) {
      throw new IllegalArgumentException(
          "'%s' must be host:port, not '%s'".formatted(name, fields.text(name)));
    }
    String host = host(address);
    int port = port(address.group("port"));
    return switch (name) {
      case "TCP" -> new Probe.Tcp(host, port);
      case "UDP" -> new Probe.Udp(host, port);
      case "GRPC" ->
          new Probe.Grpc(
              host,
              port,
              Objects.requireNonNullElse(address.group("rest"), ""),
              fields.flag("GRPCUseTLS"),
              fields.flag("TLSSkipVerify"),
              fields.flag("GRPCUseTLS") ? fields.text("TLSServerName") : "");
      default ->
          new Probe.Http2Ping(
              host,
              port,
              fields.get("H2PingUseTLS") == null || fields.flag("H2PingUseTLS"),
              fields.flag("TLSSkipVerify"),
              fields.text("TLSServerName"));
    };
  }

  private static Probe http(ConsulJson fields) {
    Matcher url = URL.matcher(fields.text("HTTP"));
    if (!url.matches()) {
      throw new IllegalArgumentException(
          "'HTTP' must be a URL such as http://localhost:8080/health, not '%s'"
              .formatted(fields.text("HTTP")));
    }
    boolean isTls = url.group("scheme").equalsIgnoreCase("https");
    String path =
        UNESCAPED
            .matcher(Objects.requireNonNullElse(url.group("path"), ""))
            .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    int outputBytes = fields.number("OutputMaxSize", Integer.MAX_VALUE);
    return new Probe.Http(
        fields.has("Method") ? fields.text("Method") : "GET",
        isTls,
        host(url),
        url.group("port") != null ? port(url.group("port")) : isTls ? 443 : 80,
        path.startsWith("/") ? path : "/" + path,
        fields.flag("TLSSkipVerify"),
        new Probe.Http.Options(
            headers(fields, url),
            fields.text("Body"),
            isTls ? fields.text("TLSServerName") : "",
            !fields.flag("DisableRedirects"),
            outputBytes == 0 ? OUTPUT_BYTES_MAX : Math.min(OUTPUT_BYTES_MAX, outputBytes)));
  }

  /** Returns the headers with Consul's defaults, by which firewalls and logs select checks. */
  private static Map<String, List<String>> headers(ConsulJson fields, Matcher url) {
    var headers = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(fields.lists("Header"));
    headers.putIfAbsent("User-Agent", List.of("Consul Health Check"));
    headers.putIfAbsent("Accept", List.of("text/plain, text/*, */*"));
    String user = url.group("user");
    if (user != null) {
      String both =
          URLDecoder.decode(user.replace("+", "%2B"), UTF_8) + (user.contains(":") ? "" : ":");
      headers.putIfAbsent(
          "Authorization",
          List.of("Basic " + Base64.getEncoder().encodeToString(both.getBytes(UTF_8))));
    }
    return headers;
  }

  private static String host(Matcher address) {
    String host = address.group("host").replaceAll("[\\[\\]]", "");
    if (!host.isEmpty() && !HostSyntax.isHost(host)) {
      throw new IllegalArgumentException("'%s' is neither a name nor an address".formatted(host));
    }
    return host.isEmpty() ? "localhost" : host; // as in ':80'
  }

  private static int port(String digits) {
    int port = Integer.parseInt(digits);
    if (port > InstanceRules.PORT_MAX) {
      throw new IllegalArgumentException("there is no port " + port);
    }
    return port;
  }
}
