package dev.rollcall.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;

/**
 * Responds to DNS queries for names below {@code rollcall} and {@code consul}, and to reverse
 * lookups. Thread-safe.
 */
public final class QueryHandler {
  /** The size of a UDP response that every client accepts. */
  public static final int UDP_BYTES_MIN = 512;

  /** The maximum size of a UDP datagram over IPv4. */
  public static final int UDP_BYTES_MAX = 65_507;

  private static final int TCP_BYTES_MAX = 65_535;

  private final Resolver resolver;
  private final int udpBytesMax;

  /**
   * Creates a handler for the services of a directory.
   *
   * @param udpBytesMax limits UDP responses, whatever size a client accepts
   * @param seconds the time since 1970, used as serial number of the DNS zones
   * @param random numbers from 0 to 1
   */
  public QueryHandler(
      Directory directory, int udpBytesMax, LongSupplier seconds, DoubleSupplier random) {
    resolver = new Resolver(directory, seconds, random);
    this.udpBytesMax = udpBytesMax;
  }

  /**
   * Parses a limit for UDP responses.
   *
   * @throws IllegalArgumentException when it is not a number in the valid range
   */
  public static int parseUdpBytes(String text) {
    int bytes = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
    if (bytes < UDP_BYTES_MIN || bytes > UDP_BYTES_MAX) {
      throw new IllegalArgumentException(
          "not a number of bytes from %d to %d: '%s'"
              .formatted(UDP_BYTES_MIN, UDP_BYTES_MAX, text));
    }
    return bytes;
  }

  /**
   * Returns the response to a message.
   *
   * @param client address of the client
   * @param isTcp whether the message arrived over TCP, which allows long responses
   * @return empty if the message is not a query: responding to a response could start a loop
   */
  public Optional<byte[]> respond(byte[] message, InetAddress client, boolean isTcp) {
    if (message.length < Header.LENGTH || (message[2] & 0x80) != 0) {
      return Optional.empty();
    }
    Message query;
    try {
      query = new Message(message);
    } catch (IOException | RuntimeException e) {
      int id = (message[0] & 0xff) << 8 | (message[1] & 0xff);
      return Optional.of(failed(new Message(id), Rcode.FORMERR));
    }
    return Optional.of(respond(query, client, isTcp));
  }

  private byte[] respond(Message query, InetAddress client, boolean isTcp) {
    if (query.getHeader().getOpcode() != Opcode.QUERY) {
      return failed(query, Rcode.NOTIMP);
    }
    if (query.getSection(Section.QUESTION).size() != 1) {
      return failed(query, Rcode.FORMERR);
    }
    OPTRecord options = query.getOPT();
    if (options != null && options.getVersion() != 0) {
      return failed(query, Rcode.BADVERS);
    }
    int accepted = options == null ? UDP_BYTES_MIN : options.getPayloadSize();
    int bytes = isTcp ? TCP_BYTES_MAX : Math.clamp(accepted, UDP_BYTES_MIN, udpBytesMax);
    var response = new Response(query, bytes, isTcp);
    try {
      resolver.resolve(response, client);
    } catch (IllegalStateException e) {
      return failed(query, Rcode.SERVFAIL);
    }
    return response.encode();
  }

  private static byte[] failed(Message query, int code) {
    var response = new Response(query, UDP_BYTES_MIN, /* isTcp= */ false);
    response.setCode(code);
    return response.encode();
  }
}
