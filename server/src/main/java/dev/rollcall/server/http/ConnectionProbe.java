package dev.rollcall.server.http;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Detects that the client of a streamed response has gone, without sending it anything. Used only
 * by the thread that writes the response.
 */
public final class ConnectionProbe {
  private static final int KEEPALIVE_SECONDS = 20;

  private final Request request;
  private boolean isPrepared;

  /** Creates a probe for the connection of a request. */
  public ConnectionProbe(Request request) {
    this.request = request;
  }

  /**
   * Returns whether the client has disconnected. After the first call, the connection has no idle
   * timeout while the response is silent.
   */
  public boolean isGone() throws IOException {
    EndPoint endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
    if (!isPrepared) {
      isPrepared = true;
      request.addIdleTimeoutListener(timeout -> false);
      enableKeepalives(endPoint);
    }
    // Jetty does not read during a response, so it does not notice the end of the input. A client
    // that sends its next request during an endless response is not waiting for this one either.
    return endPoint.fill(BufferUtil.allocate(1)) != 0;
  }

  /** TCP's keepalives find a host that has disappeared without closing the connection. */
  private static void enableKeepalives(EndPoint endPoint) throws IOException {
    if (endPoint instanceof EndPoint.Wrapper tls) {
      enableKeepalives(tls.unwrap());
    } else if (endPoint.getTransport() instanceof NetworkChannel socket) {
      socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_SECONDS);
      }
    }
  }
}
