package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.Optional;

/**
 * A resource of Consul's HTTP API, apart from keys, sessions and transactions.
 *
 * @param name the rest of the path, such as a service or a node; empty for other resources
 */
record ConsulResource(Kind kind, String name) {
  /** What a blocking query for a resource waits for. */
  enum Scope {
    /** A change of the service in the path. */
    SERVICE,
    /** A change of any service or host. */
    NAMESPACE,
    /** Nothing: the resource has no index of the catalog. */
    NONE
  }

  /** The supported resources. A path that ends with a slash is followed by a name. */
  enum Kind {
    HEALTH_OF_SERVICE("health/service/", Scope.SERVICE),
    CHECKS_OF_SERVICE("health/checks/", Scope.SERVICE),
    CHECKS_OF_NODE("health/node/", Scope.NAMESPACE),
    CHECKS_IN_STATE("health/state/", Scope.NAMESPACE),
    HEALTH_IN_MESH("health/connect/", Scope.SERVICE),
    HEALTH_OF_INGRESS("health/ingress/", Scope.SERVICE),
    SERVICES("catalog/services", Scope.NAMESPACE),
    SERVICE("catalog/service/", Scope.SERVICE),
    SERVICE_IN_MESH("catalog/connect/", Scope.SERVICE),
    NODES("catalog/nodes", Scope.NAMESPACE),
    NODE("catalog/node/", Scope.NAMESPACE),
    SERVICES_OF_NODE("catalog/node-services/", Scope.NAMESPACE),
    NODES_IN_FULL("internal/ui/nodes", Scope.NAMESPACE),
    CONFIG_ENTRIES("config/", Scope.NAMESPACE),
    PEERINGS("peerings", Scope.NAMESPACE),
    DATACENTERS("catalog/datacenters", Scope.NONE),
    SELF("agent/self", Scope.NONE),
    MEMBERS("agent/members", Scope.NONE),
    LEADER("status/leader", Scope.NONE),
    PEERS("status/peers", Scope.NONE),
    SERVER_HEALTH("operator/autopilot/health", Scope.NONE),
    REGISTER("catalog/register", "PUT"),
    DEREGISTER("catalog/deregister", "PUT"),
    FORCE_LEAVE("agent/force-leave/", "PUT"),
    QUERIES("query", "GET,POST"),
    QUERY("query/", "GET,PUT,DELETE"),
    FIRE_EVENT("event/fire/", "PUT"),
    EVENTS("event/list", "GET"),
    KEYRING("operator/keyring", "GET,POST,PUT,DELETE"),
    MESH("connect/", "GET,POST,PUT,DELETE"),
    COORDINATES("coordinate/", "GET,PUT"),
    ACL_LOGIN("acl/login", "POST"),
    ACL("acl/", "GET,POST,PUT,DELETE");

    private final String path;
    private final Scope scope;
    private final String methods;

    Kind(String path, Scope scope) {
      this(path, scope, "GET");
    }

    Kind(String path, String methods) {
      this(path, Scope.NONE, methods);
    }

    Kind(String path, Scope scope, String methods) {
      this.path = "v1/" + path;
      this.scope = scope;
      this.methods = methods;
    }

    Scope scope() {
      return scope;
    }

    /** Returns the allowed methods, separated by commas. */
    String methods() {
      return methods;
    }

    boolean isNamed() {
      return path.endsWith("/");
    }
  }

  /** Returns the resource that a call requests. */
  static Optional<ConsulResource> find(HttpCall call) {
    if (call.path().size() < 2 || !call.path().getFirst().equals("v1")) {
      return Optional.empty();
    }
    String path = String.join("/", call.path()) + (call.isFolder() ? "/" : "");
    for (Kind kind : Kind.values()) {
      if (kind.isNamed() ? path.startsWith(kind.path) : path.equals(kind.path)) {
        String name = path.substring(kind.path.length());
        return Optional.of(
            new ConsulResource(
                kind, name.endsWith("/") ? name.substring(0, name.length() - 1) : name));
      }
    }
    return Optional.empty();
  }

  /** Returns the service in the path, in the registry's spelling. */
  Optional<ServiceKey> service(String namespace) {
    return kind.scope == Scope.SERVICE
        ? Optional.of(new ServiceKey(namespace, ConsulNames.service(name)))
        : Optional.empty();
  }
}
