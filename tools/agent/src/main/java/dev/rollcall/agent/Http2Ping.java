package dev.rollcall.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rollcall.agent.check.Check.Probe;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Sends a PING frame of HTTP/2 (RFC 9113) on a new connection, and waits for its response. */
final class Http2Ping {
  private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
  private static final int HEADER_BYTES = 9;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int ACK = 1;

  /** The limit of a peer that has not announced another one. */
  private static final int PAYLOAD_BYTES_MAX = 16 << 10;

  private Http2Ping() {}

  /**
   * Returns when the server has responded.
   *
   * @throws IOException when it has not
   */
  static void send(Probe.Http2Ping probe, Duration timeout) throws IOException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    try (var plain = new Socket(Proxy.NO_PROXY)) {
      plain.connect(new InetSocketAddress(probe.host(), probe.port()), millisUntil(deadlineNanos));
      plain.setSoTimeout(millisUntil(deadlineNanos));
      Socket socket = probe.isTls() ? secured(plain, probe) : plain;
      socket.getOutputStream().write(request());
      var in = new DataInputStream(socket.getInputStream());
      boolean isAcknowledged = false;
      while (!isAcknowledged) {
        plain.setSoTimeout(millisUntil(deadlineNanos));
        isAcknowledged = readFrame(in);
      }
    }
  }

  /** Returns the preface, empty settings and a ping. */
  private static byte[] request() {
    var bytes = ByteBuffer.allocate(PREFACE.length + 2 * HEADER_BYTES + Long.BYTES).put(PREFACE);
    bytes.putInt(SETTINGS).put((byte) 0).putInt(0);
    bytes.putInt((Long.BYTES << Byte.SIZE) | PING).put((byte) 0).putInt(0).putLong(0);
    return bytes.array();
  }

  /** Reads a frame; returns whether it acknowledges the ping. */
  private static boolean readFrame(DataInputStream in) throws IOException {
    int lengthAndType = in.readInt();
    int length = lengthAndType >>> Byte.SIZE;
    if (length > PAYLOAD_BYTES_MAX) {
      throw new IOException("does not respond in HTTP/2");
    }
    int flags = in.readUnsignedByte();
    in.skipNBytes((long) Integer.BYTES + length);
    return (lengthAndType & 0xff) == PING && (flags & ACK) != 0;
  }

  private static Socket secured(Socket plain, Probe.Http2Ping probe) throws IOException {
    String name = probe.serverName().isEmpty() ? probe.host() : probe.serverName();
    var socket =
        (SSLSocket) context(probe).getSocketFactory().createSocket(plain, name, probe.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    if (!probe.acceptsAnyCertificate()) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    socket.setSSLParameters(parameters);
    return socket;
  }

  private static SSLContext context(Probe.Http2Ping probe) throws IOException {
    try {
      if (!probe.acceptsAnyCertificate()) {
        return SSLContext.getDefault();
      }
      var context = SSLContext.getInstance("TLS");
      context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  private static int millisUntil(long deadlineNanos) throws SocketTimeoutException {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    if (millis <= 0) {
      throw new SocketTimeoutException();
    }
    return Math.clamp(millis, 1, Integer.MAX_VALUE);
  }
}
