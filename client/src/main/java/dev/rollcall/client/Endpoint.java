package dev.rollcall.client;

import dev.rollcall.wire.InstanceRules;
import java.net.URI;
import java.util.Locale;
import java.util.Set;

/**
 * One address of an instance.
 *
 * @param name within the instance, such as "http" or "admin": 1 to 64 characters of [A-Za-z0-9._-];
 *     empty becomes "default"
 * @param protocol application protocol, such as "http", "grpc" or "tcp"; may be empty
 * @param host host name or literal IP address, IPv6 without brackets
 * @param port 1 to 65535
 * @param tls whether callers must use TLS
 */
public record Endpoint(String name, String protocol, String host, int port, boolean tls) {
  /** URL schemes that mean a protocol over TLS. */
  private static final Set<String> SECURED = Set.of("https", "grpcs");

  /**
   * Checks the parts.
   *
   * @throws RegistryException.InvalidRequest when a part breaks a rule
   */
  public Endpoint {
    if (name.isEmpty()) {
      name = "default";
    }
    Rules.require(InstanceRules.endpoint(name, protocol, host, port));
  }

  /** Returns an endpoint without TLS. */
  public static Endpoint of(String name, String protocol, String host, int port) {
    return new Endpoint(name, protocol, host, port, false);
  }

  /**
   * Reads {@code [name=]protocol://host:port}; IPv6 in brackets. Without a name the protocol is the
   * name. {@code https} and {@code grpcs} mean http and grpc with TLS.
   *
   * @throws RegistryException.InvalidRequest when the text has another form
   */
  public static Endpoint parse(String text) {
    int scheme = text.indexOf("://");
    int equals = text.lastIndexOf('=', Math.max(scheme, 0));
    int colon = text.lastIndexOf(':');
    if (scheme <= 0 || colon <= scheme + 2) {
      throw invalid(text);
    }
    String protocol = text.substring(equals + 1, scheme).toLowerCase(Locale.ROOT);
    boolean tls = SECURED.contains(protocol);
    if (tls) {
      protocol = protocol.substring(0, protocol.length() - 1);
    }
    String name = equals < 0 ? protocol : text.substring(0, equals);
    String host = text.substring(scheme + 3, colon);
    boolean bracketed = host.startsWith("[") && host.endsWith("]");
    if (bracketed) {
      host = host.substring(1, host.length() - 1);
    }
    String port = text.substring(colon + 1);
    if (host.isEmpty() || (!bracketed && host.indexOf(':') >= 0) || !port.matches("[0-9]{1,5}")) {
      throw invalid(text);
    }
    return new Endpoint(name, protocol, host, Integer.parseInt(port), tls);
  }

  /** {@code host:port}, IPv6 in brackets. */
  public String hostAndPort() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }

  /**
   * {@code protocol://host:port}, with {@code https} and {@code grpcs} for http and grpc over TLS;
   * an empty protocol is written as {@code tcp}.
   */
  public String url() {
    String secured = protocol + "s";
    String scheme = tls && SECURED.contains(secured) ? secured : protocol;
    return (scheme.isEmpty() ? "tcp" : scheme) + "://" + hostAndPort();
  }

  /**
   * {@link #url} as a URI. Java does not accept host names with an underscore, which Docker Compose
   * uses: {@link URI#getHost} is null then, and {@code java.net.http} refuses the URI. {@link
   * URI#toURL}, {@link #host} and {@link #port} still work.
   *
   * @throws IllegalArgumentException when the protocol or the host cannot be part of a URI at all
   */
  public URI uri() {
    return URI.create(url());
  }

  private static RegistryException invalid(String text) {
    return Rules.invalid(
        Reason.INVALID_ENDPOINT,
        "endpoint must be [name=]protocol://host:port, not '" + text + "'");
  }
}
