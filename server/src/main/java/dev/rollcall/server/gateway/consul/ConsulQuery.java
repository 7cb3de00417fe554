package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.settings.Durations;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.wire.consul.ConsulFlags;
import dev.rollcall.wire.consul.ConsulNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a request. Unknown parameters are ignored, as Consul does, and so are
 * parameters of Consul that do not apply to the registry.
 *
 * @param namespace the parameter {@code ns}, or the default namespace; case-folded
 * @param index a blocking query waits for a change after this index; 0 to respond immediately
 * @param waitMax how long a blocking query waits at most
 * @param passing whether to return only instances whose checks all pass
 * @param tags the tags that an instance must have, all of them
 * @param nodeMeta pairs such as {@code zone:z1}, which the node must all have
 * @param near the name or address of the host from which distances are measured for sorting
 * @param filter an expression over the fields of the response; empty for none
 * @param freshness the consistency that the response must have
 */
record ConsulQuery(
    String namespace,
    long index,
    Duration waitMax,
    boolean passing,
    List<String> tags,
    List<String> nodeMeta,
    Optional<String> near,
    String filter,
    Freshness freshness) {
  private static final Duration WAIT_DEFAULT = Duration.ofMinutes(5);
  private static final Duration WAIT_MAX = Duration.ofMinutes(10);

  /** Consul's consistency modes. */
  enum Freshness {
    /** A linearizable read; without a quorum, the state of this node. */
    DEFAULT,
    /** A linearizable read. */
    CONSISTENT,
    /** The state of this node. */
    STALE
  }

  /**
   * Reads the parameters.
   *
   * @throws HttpRefusal for values that Consul refuses, too
   * @throws dev.rollcall.store.instance.InvalidRequest for a malformed namespace
   */
  static ConsulQuery of(HttpCall call) {
    requireDatacenter(call.query("dc").orElse(""));
    return new ConsulQuery(
        ServiceKey.foldedNamespace(call.query("ns").orElse("")),
        index(call),
        wait(call),
        passing(call),
        call.queries("tag"),
        call.queries("node-meta"),
        near(call, call.query("near").orElse("")),
        call.query("filter").orElse(""),
        freshness(call));
  }

  /** Refuses another data center than the only one; an empty name stands for it. */
  static void requireDatacenter(String name) {
    if (!name.isEmpty() && !name.equals(ConsulNames.DATACENTER)) {
      throw refusal(500, "No path to datacenter: there is one, " + ConsulNames.DATACENTER);
    }
  }

  /** Returns the host that a value of {@code near} stands for. */
  static Optional<String> near(HttpCall call, String value) {
    return value.equals("_agent") || value.equals("_ip")
        ? call.header(ConsulNames.HOST_HEADER)
            .or(() -> Optional.of(call.registryCall(ConsulRoutes.PROTOCOL).caller().host()))
        : Optional.of(value).filter(name -> !name.isEmpty());
  }

  /** Returns whether a list of services depends on more than their names and tags. */
  boolean selectsNodesOrFields() {
    return !nodeMeta.isEmpty() || !filter.isBlank();
  }

  /** Returns whether an entry has the tags, the node and the status; ignores the case of tags. */
  boolean selects(ConsulEntry entry) {
    List<String> own = entry.service().getTagsList();
    return tags.stream().allMatch(tag -> own.stream().anyMatch(tag::equalsIgnoreCase))
        && isOnSelectedNode(entry)
        && (!passing || entry.status(List.of()) == CheckStatus.CHECK_STATUS_PASSING);
  }

  /** Returns whether the node has the metadata. The instance's own location counts too. */
  boolean isOnSelectedNode(ConsulEntry entry) {
    Locality place = Nearness.locality(entry);
    return nodeMeta.stream()
        .allMatch(pair ->
            pair.equals("region:" + place.region())
                || pair.equals("zone:" + place.zone())
                || entry.node().hasMetadata(List.of(pair)));
  }

  /** Returns an error response in Consul's form: one line of text. */
  static HttpRefusal refusal(int status, String message) {
    return new HttpRefusal(HttpAnswer.of(status, HttpAnswer.PLAIN, message));
  }

  /**
   * Returns whether a flag is set. A flag without a value is set; one with {@code false} or {@code
   * 0} is not.
   */
  private static boolean isSet(HttpCall call, String name) {
    return call.query(name)
        .filter(value -> !value.equals("false") && !value.equals("0"))
        .isPresent();
  }

  private static boolean passing(HttpCall call) {
    return call.query("passing")
        .map(value ->
            value.isEmpty()
                || ConsulFlags.parse(value)
                    .orElseThrow(
                        () -> refusal(400, "Invalid value for ?passing: use true or false")))
        .orElse(false);
  }

  private static Freshness freshness(HttpCall call) {
    boolean isStale = isSet(call, "stale");
    boolean isConsistent = isSet(call, "consistent");
    if (isStale && isConsistent) {
      throw refusal(400, "Cannot specify ?stale with ?consistent, conflicting semantics.");
    }
    return isStale ? Freshness.STALE : isConsistent ? Freshness.CONSISTENT : Freshness.DEFAULT;
  }

  private static long index(HttpCall call) {
    String text = call.query("index").orElse("");
    try {
      return text.isEmpty() ? 0 : Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw refusal(400, "Invalid index");
    }
  }

  private static Duration wait(HttpCall call) {
    String text = call.query("wait").orElse("");
    try {
      Duration requested = text.isEmpty() ? Duration.ZERO : Durations.parse(text);
      return requested.isZero()
          ? WAIT_DEFAULT
          : requested.compareTo(WAIT_MAX) > 0 ? WAIT_MAX : requested;
    } catch (IllegalArgumentException e) {
      throw refusal(400, "Invalid wait time");
    }
  }
}
