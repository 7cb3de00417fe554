package dev.rollcall.client.grpc;

import dev.rollcall.client.Endpoint;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Resolves the hosts of endpoints, of which most are IP addresses already. Thread-safe. */
final class HostAddresses {
  private final DnsLookup lookup;
  private final Map<String, List<InetAddress>> resolved = new ConcurrentHashMap<>();

  HostAddresses(DnsLookup lookup) {
    this.lookup = lookup;
  }

  /** Looks up a host name. Blocks. */
  interface DnsLookup {
    InetAddress[] find(String host) throws UnknownHostException;
  }

  /** The addresses of an endpoint; none until its host has been resolved. */
  List<SocketAddress> of(Endpoint endpoint) {
    return resolved(endpoint.host()).stream()
        .<SocketAddress>map(address -> new InetSocketAddress(address, endpoint.port()))
        .toList();
  }

  private List<InetAddress> resolved(String host) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
    if (address == null) {
      return resolved.getOrDefault(host, List.of());
    }
    try {
      return List.of(InetAddress.getByAddress(host, address));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address of 4 or 16 bytes is always valid", e);
    }
  }

  /** The hosts that were resolved. */
  Set<String> resolved() {
    return Set.copyOf(resolved.keySet());
  }

  /** Removes the addresses of all hosts except these. */
  void retainOnly(Set<String> hosts) {
    resolved.keySet().retainAll(hosts);
  }

  /**
   * Resolves hosts. Blocks. If a lookup fails, the host keeps its previous addresses.
   *
   * @return the hosts without an address
   */
  Set<String> resolve(Set<String> hosts) {
    var missing = new HashSet<String>();
    for (String host : hosts) {
      try {
        resolved.put(host, Arrays.asList(lookup.find(host)));
      } catch (UnknownHostException e) {
        if (!resolved.containsKey(host)) {
          missing.add(host);
        }
      }
    }
    return missing;
  }
}
