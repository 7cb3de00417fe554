package dev.rollcall.client;

import dev.rollcall.client.balance.Choice;
import dev.rollcall.client.balance.Outcome;
import dev.rollcall.client.cache.CacheState;
import dev.rollcall.client.registration.RegistrationState;
import java.time.Duration;
import java.util.Optional;

/**
 * Receives the events of a client and its balancers, for metrics. By default each method does
 * nothing. Implementations must be quick and never block; exceptions are logged.
 */
public interface ClientMetrics {
  /** Ignores all events. */
  ClientMetrics NONE = new ClientMetrics() {};

  /**
   * Records a finished attempt of a request to a node of the registry. Each retry is a separate
   * attempt. Called on the client's thread.
   *
   * @param method name of the gRPC method, such as {@code Register}
   * @param node host:port
   * @param failure cause of the failure; empty on success
   */
  default void asked(String method, String node, Optional<Reason> failure, Duration took) {}

  /**
   * The contents or the state of a service's cache have changed. Called on the client's thread.
   *
   * @param service name of the service, as given to the client
   * @param instances number of known instances
   */
  default void cached(String service, int instances, CacheState state) {}

  /**
   * Like {@link #cached(String, int, CacheState)}, with the filter of the cache, for programs that
   * have several caches of one service. By default calls that method.
   *
   * @param filter of the cache; empty when it has all instances of the service
   */
  default void cached(String service, String filter, int instances, CacheState state) {
    cached(service, instances, state);
  }

  /** The state of a registration has changed. Called on the client's thread. */
  default void registered(String service, String instanceId, RegistrationState state) {}

  /**
   * A call to an instance has ended. Called on the thread that reported the end of the call to the
   * balancer.
   */
  default void called(Choice choice, Outcome outcome, Duration took) {}

  /**
   * A balancer has ejected an instance for a time. Called on the thread whose report of a call
   * caused the ejection.
   */
  default void ejected(Choice choice, Duration time) {}
}
