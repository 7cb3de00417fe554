package dev.rollcall.agent.consul;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Delays the creation of a session until the nodes have the host and its checks, without which they
 * refuse it. Programs that start with the agent would often be first.
 */
final class SessionDelay extends Handler.Wrapper {
  private final ConsulServices services;

  SessionDelay(ConsulServices services, Handler proxy) {
    super(proxy);
    this.services = services;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (request.getHttpURI().getPath().equals("/v1/session/create")) {
      services.awaitRegistry();
    }
    return super.handle(request, response, callback);
  }
}
