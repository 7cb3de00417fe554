package dev.rollcall.client.internal.dns;

import dev.rollcall.client.internal.transport.Addresses;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The DNS name of the list of nodes: {@code dns:NAME}, or {@code dns://SERVER[:PORT]/NAME} to use a
 * certain DNS server instead of the system's.
 *
 * @param server host or host:port of the DNS server; empty for the system's servers
 * @param name fully qualified name, without the final dot
 */
public record DnsName(String server, String name) {
  // Leaves room for the prefixes `_rollcall._tcp.` and a zone.
  private static final int NAME_CHARACTERS_MAX = 170;

  private static final String SCHEME = "dns:";
  private static final String LABEL = "[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?";
  private static final Pattern NAME = Pattern.compile(LABEL + "(\\." + LABEL + ")*");
  private static final Pattern SYNTAX =
      Pattern.compile(
          "dns:(//(?<server>[A-Za-z0-9._-]+(:[0-9]{1,5})?|\\[[0-9A-Fa-f:.]+](:[0-9]{1,5})?)/)?"
              + "(?<name>[^/:]*)");

  /**
   * Returns whether the text uses the {@code dns:} scheme. A host named {@code dns} with a port,
   * such as {@code dns:7400}, does not count.
   */
  public static boolean isSpelled(String text) {
    String first = text.split(",", 2)[0];
    return first.startsWith(SCHEME) && !Addresses.isPort(first.substring(SCHEME.length()));
  }

  /**
   * Reads a name.
   *
   * @throws IllegalArgumentException when the text has another form
   */
  public static DnsName parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    String name = matcher.matches() ? matcher.group("name") : "";
    if (name.endsWith(".")) {
      name = name.substring(0, name.length() - 1);
    }
    if (name.length() > NAME_CHARACTERS_MAX || !NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' must be dns:NAME or dns://SERVER[:PORT]/NAME, without other endpoints or a port"
              + " after NAME, which has at most "
              + NAME_CHARACTERS_MAX
              + " characters");
    }
    String server = matcher.group("server");
    return new DnsName(server == null ? "" : server, name);
  }

  /** Returns whether a text is a valid DNS label. */
  static boolean isLabel(String text) {
    return text.matches(LABEL);
  }

  @Override
  public String toString() {
    return server.isEmpty() ? SCHEME + name : SCHEME + "//" + server + "/" + name;
  }
}
