package dev.rollcall.server.gateway.xds;

import dev.rollcall.server.gateway.spi.EurekaAddress;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** Finds the IP addresses of endpoints. Clients reject a list that contains a host name. */
final class IpAddresses {
  private IpAddresses() {}

  /** Returns the normalized address of an instance's endpoint; empty if clients cannot use it. */
  static Optional<String> of(Instance instance, Endpoint endpoint) {
    Optional<String> address = parse(endpoint.host());
    return address.isEmpty() && endpoint.host().equals(instance.mainEndpoint().host())
        ? EurekaAddress.of(instance.metadata()).flatMap(IpAddresses::parse)
        : address;
  }

  private static Optional<String> parse(String host) {
    byte[] bytes =
        NetUtil.createByteArrayFromIpAddressString(host.equals("localhost") ? "127.0.0.1" : host);
    if (bytes == null) {
      return Optional.empty();
    }
    try {
      var address = InetAddress.getByAddress(bytes);
      // Such an address needs its zone, which names an interface of another host.
      boolean needsZone = address.isLinkLocalAddress() && host.contains("%");
      return needsZone ? Optional.empty() : Optional.of(NetUtil.toAddressString(address));
    } catch (UnknownHostException e) {
      throw new IllegalStateException(
          "invalid length of an IP address: %d bytes".formatted(bytes.length), e);
    }
  }
}
