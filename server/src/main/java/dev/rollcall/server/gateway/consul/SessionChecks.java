package dev.rollcall.server.gateway.consul;

import dev.rollcall.wire.consul.ConsulNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The host of a session and the checks on which it depends, in Consul's three lists.
 *
 * @param namespace the folded namespace of the host
 * @param node the name of the host; empty for none
 */
record SessionChecks(
    String namespace,
    String node,
    List<String> checks,
    List<String> nodeChecks,
    List<String> serviceChecks) {
  static final SessionChecks NONE = new SessionChecks("", "", List.of(), List.of(), List.of());

  private static final List<String> DEFAULT = List.of(ConsulNames.SERF_CHECK);

  /**
   * Reads the body of a request. An empty {@code Checks} or {@code NodeChecks} clears both lists.
   *
   * @param namespace the namespace of the request
   */
  static SessionChecks of(KvJson body, String namespace, SessionOrigin origin) {
    List<String> checks = body.has("Checks") ? body.texts("Checks") : DEFAULT;
    List<String> nodeChecks = body.has("NodeChecks") ? body.texts("NodeChecks") : DEFAULT;
    String node = body.text("Node").isEmpty() ? origin.host() : body.text("Node");
    return new SessionChecks(
        origin.is(node) ? origin.namespace().orElse(namespace) : namespace,
        node,
        checks.equals(DEFAULT) || nodeChecks.isEmpty() ? List.of() : checks,
        checks.isEmpty() ? List.of() : nodeChecks,
        body.objects("ServiceChecks").stream().map(check -> check.text("ID")).toList());
  }

  /** Returns the ids of all checks. */
  List<String> ids() {
    return Stream.of(checks, nodeChecks, serviceChecks).flatMap(List::stream).distinct().toList();
  }

  /** Returns whether the host has existed since a revision. */
  boolean hasHostSince(CheckHistory history, long revision) {
    return !node.isEmpty()
        && history
            .host(namespace, node)
            .filter(it -> it.getCreateRevision() <= revision)
            .isPresent();
  }

  /** Returns a check that was missing or critical at some time since a revision. */
  Optional<String> failedSince(CheckHistory history, long revision) {
    return ids().stream()
        .filter(id -> {
          long healthySince = history.healthySince(namespace, node, id);
          return healthySince == 0 || healthySince > revision;
        })
        .findFirst();
  }
}
