package dev.rollcall.client;

import dev.rollcall.client.internal.transport.BlockingCaller;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.ListHostsRequest;
import dev.rollcall.v1.ListHostsResponse;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.PutHostResponse;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.v1.RemoveHostResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The hosts of the client's namespace, for agents and operators. {@code hosts.proto} describes the
 * messages. All methods block, for the call timeout at most for each request. Returned by {@link
 * Leases#hosts}; thread-safe.
 */
public final class Hosts {
  /** The feature level from which a cluster records hosts. */
  public static final int FEATURE_LEVEL = 6;

  private final BlockingCaller caller;
  private final String namespace;
  private final Duration timeout;

  Hosts(BlockingCaller caller, String namespace, Duration timeout) {
    this.caller = caller;
    this.namespace = namespace;
    this.timeout = timeout;
  }

  /** Records a host in the client's namespace, and describes instances on it. */
  public void put(PutHostRequest request) {
    PutHostRequest.Builder own = request.toBuilder();
    own.getHostBuilder().setNamespace(namespace);
    caller.call(
        UnaryCall.write(
            HostsGrpc.getPutHostMethod(), own.build(), PutHostResponse::getHeader, timeout));
  }

  /** Removes a host with its leases and instances; returns whether it existed. */
  public boolean remove(String name) {
    var request = RemoveHostRequest.newBuilder().setNamespace(namespace).setName(name).build();
    return caller
        .call(
            UnaryCall.write(
                HostsGrpc.getRemoveHostMethod(), request, RemoveHostResponse::getHeader, timeout))
        .getRemoved();
  }

  /** Returns the host of a name; empty when there is none. */
  public Optional<Host> find(String name) {
    return name.isEmpty()
        ? Optional.empty()
        : page(ListHostsRequest.newBuilder().setName(name)).getHostsList().stream().findFirst();
  }

  /** Returns all hosts, or the silent ones, in order of name. */
  public List<Host> list(boolean isSilentOnly) {
    var request = ListHostsRequest.newBuilder().setSilentOnly(isSilentOnly);
    var hosts = new ArrayList<Host>();
    while (true) {
      ListHostsResponse page = page(request);
      hosts.addAll(page.getHostsList());
      if (!page.getMore()) {
        return hosts;
      }
      request.setAfter(hosts.get(hosts.size() - 1).getName());
    }
  }

  /** Returns the states of the hosts that {@link #list} returns. */
  public List<HostStatus> statuses(boolean isSilentOnly) {
    return list(isSilentOnly).stream().map(HostStatus::of).toList();
  }

  private ListHostsResponse page(ListHostsRequest.Builder request) {
    return caller.call(
        UnaryCall.read(
            HostsGrpc.getListHostsMethod(),
            request.setNamespace(namespace).build(),
            ListHostsResponse::getHeader,
            timeout));
  }
}
