package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.Optional;

/**
 * The agent that has forwarded a request for a session.
 *
 * @param host the name of its host; empty if it is unknown
 * @param namespace the folded namespace in which the agent records its host; empty if it does not
 * @param isAgent false if the program has sent the request to this node
 */
record SessionOrigin(String host, Optional<String> namespace, boolean isAgent) {
  /** Agents of earlier versions do not name their host; they add only the headers of a proxy. */
  static SessionOrigin of(HttpCall call) {
    Optional<String> host = call.header(ConsulNames.HOST_HEADER);
    return new SessionOrigin(
        host.orElse(""),
        call.header(ConsulNames.HOST_NAMESPACE_HEADER).map(ServiceKey::foldedNamespace),
        host.isPresent()
            || (call.header("Via").isPresent() && call.header("Forwarded").isPresent()));
  }

  /** Returns whether this is the agent of a host. */
  boolean is(String name) {
    return !host.isEmpty() && host.equalsIgnoreCase(name);
  }

  /** Returns whether this is an agent whose host and checks the registry will not get. */
  boolean isUnrecorded() {
    return isAgent && namespace.isEmpty();
  }
}
