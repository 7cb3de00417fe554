package dev.rollcall.client.internal.transport;

import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;

/**
 * Records whether a request was sent. If not, it was certainly not executed, so a write that
 * reached no node fails as not executed, instead of indeterminate.
 */
final class SentTracer extends ClientStreamTracer.Factory {
  private volatile boolean wasSent;

  boolean wasSent() {
    return wasSent;
  }

  @Override
  public ClientStreamTracer newClientStreamTracer(
      ClientStreamTracer.StreamInfo info, Metadata headers) {
    return new ClientStreamTracer() {
      @Override
      public void outboundHeaders() {
        wasSent = true;
      }

      @Override
      public void outboundMessage(int sequence) {
        wasSent = true;
      }
    };
  }
}
