package dev.rollcall.dns;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.xbill.DNS.Address;

/** Parses IP addresses. Compare the results, not the texts: an IPv6 address has many spellings. */
public final class Addresses {
  private Addresses() {}

  /** Parses an address without resolving names; returns empty for a host name. */
  public static Optional<InetAddress> parse(String host) {
    boolean hasBrackets = host.startsWith("[") && host.endsWith("]");
    String text = hasBrackets ? host.substring(1, host.length() - 1) : host;
    byte[] bytes = Address.toByteArray(text, text.contains(":") ? Address.IPv6 : Address.IPv4);
    return Optional.ofNullable(bytes).map(Addresses::of);
  }

  /** Returns the address that has these 4 or 16 bytes. */
  static InetAddress of(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("an address has 4 or 16 bytes", e);
    }
  }
}
