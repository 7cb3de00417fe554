package dev.rollcall.client.internal.transport;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses addresses of nodes. */
public final class Addresses {
  private static final int PORT_MAX = 65_535;

  /**
   * A host: any name that a resolver may accept, including underscores, but without the special
   * characters of URLs and shell variables, and without quotes.
   */
  private static final Pattern HOST = Pattern.compile("[^\\s/@?#\"'`${}<>]+");

  private Addresses() {}

  /**
   * Reads {@code host:port,host:port}; repeats are dropped.
   *
   * @throws IllegalArgumentException when the text has another form
   */
  public static List<String> parseAll(String text) {
    Set<String> addresses = new LinkedHashSet<>();
    for (String part : text.split(",", -1)) {
      addresses.add(parse(part.strip()));
    }
    return List.copyOf(addresses);
  }

  /**
   * Reads {@code host:port}, IPv6 in brackets.
   *
   * @throws IllegalArgumentException when the text has another form
   */
  public static String parse(String text) {
    int colon = text.lastIndexOf(':');
    String host = text.substring(0, Math.max(colon, 0));
    boolean isBracketed = host.startsWith("[") && host.endsWith("]");
    boolean isHost = HOST.matcher(host).matches() && (isBracketed || host.indexOf(':') < 0);
    if (!isHost || !isPort(text.substring(colon + 1))) {
      throw new IllegalArgumentException("an endpoint must be host:port, not '" + text + "'");
    }
    return text;
  }

  /** Returns whether the text is a port number. */
  public static boolean isPort(String text) {
    return text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= PORT_MAX;
  }
}
