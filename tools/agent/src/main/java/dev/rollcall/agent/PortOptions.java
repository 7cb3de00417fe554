package dev.rollcall.agent;

import dev.rollcall.agent.http.OwnNames;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.dns.QueryHandler;
import dev.rollcall.wire.HostSyntax;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for the ports that the agent opens for programs on this host. */
final class PortOptions {
  private static final String NONE = "none";
  private static final String DEFAULT_LISTEN = "127.0.0.1:8078";
  private static final int NODE_HTTP_PORT = 7402;
  private static final Pattern ADDRESS = Pattern.compile("(.+):([0-9]{1,5})");
  private static final Pattern NODE = Pattern.compile("(https?://)?([^/]+:[0-9]{1,5})/?");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description =
          "Address for programs on this host that register and look up over HTTP, or 'none'; "
              + DEFAULT_LISTEN
              + ", but 'none' with a token, since these programs would get its rights.")
  private @Nullable String listen;

  @Option(
      names = "--consul-listen",
      paramLabel = "HOST:PORT",
      description =
          "Address of the interface of Consul's agent, such as 127.0.0.1:8500; by default none. "
              + "Programs there have the rights of the agent's token.")
  private @Nullable String consul;

  @Option(
      names = "--allowed-names",
      paramLabel = "NAME,...",
      split = ",",
      description =
          "Names of the public DNS by which programs address --listen or --consul-listen. Other "
              + "such names than the host's are refused, since web pages can use them.")
  private List<String> allowedNames = List.of();

  @Option(
      names = "--http-nodes",
      paramLabel = "HOST:PORT,...",
      split = ",",
      description =
          "HTTP addresses of nodes, for requests to --consul-listen; by default port "
              + NODE_HTTP_PORT
              + " of all members. Write https:// before a node for TLS, which --tls implies.")
  private List<String> httpNodes = List.of();

  @Option(
      names = "--dns-listen",
      paramLabel = "HOST:PORT",
      description =
          "Address of the DNS server, such as 127.0.0.1:8600; by default none. It returns services"
              + " that the agent may read.")
  private @Nullable String dns;

  @Option(
      names = "--dns-udp-size",
      paramLabel = "BYTES",
      defaultValue = "" + QueryHandler.UDP_BYTES_MAX,
      description =
          "Maximum size of a DNS response over UDP; ${DEFAULT-VALUE}. Set 1232 in a network that"
              + " drops fragments.")
  private String dnsUdpSize = "" + QueryHandler.UDP_BYTES_MAX;

  @Option(
      names = "--xds-listen",
      paramLabel = "HOST:PORT",
      description =
          "Address for gRPC programs and Envoys on this host that use xDS, such as "
              + "127.0.0.1:7405; by default none. They get services that the agent may read.")
  private @Nullable String xds;

  /**
   * Returns the address to listen at. Programs have the agent's rights there, so with a token the
   * port is closed unless the option is set.
   */
  static String listenAddress(Optional<String> value, boolean hasToken) {
    return value.orElse(hasToken ? NONE : DEFAULT_LISTEN);
  }

  /** The address of the agent's own HTTP interface. */
  Optional<InetSocketAddress> sidecar(boolean hasToken) {
    return address("--listen", listenAddress(Optional.ofNullable(listen), hasToken));
  }

  /** The address of the Consul interface. */
  Optional<InetSocketAddress> consul() {
    return Optional.ofNullable(consul).flatMap(text -> address("--consul-listen", text));
  }

  /** The names by which programs may address the HTTP ports. */
  OwnNames names(Host host) {
    for (String name : allowedNames) {
      if (!HostSyntax.isHost(name)) {
        throw invalid("--allowed-names must be names without a port, not '%s'".formatted(name));
      }
    }
    // In the background, since the resolver may be slow.
    var fullName = CompletableFuture.supplyAsync(PortOptions::fullName, Thread::startVirtualThread);
    return new OwnNames(() ->
        Stream.concat(
                allowedNames.stream(), Stream.of(host.name(), host.address(), fullName.join()))
            .toList());
  }

  private static String fullName() {
    try {
      return InetAddress.getLocalHost().getCanonicalHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }

  /** The address of the name server. */
  Optional<InetSocketAddress> dns() {
    return Optional.ofNullable(dns).flatMap(text -> address("--dns-listen", text));
  }

  /** The maximum size of a DNS response over UDP. */
  int dnsUdpBytes() {
    try {
      return QueryHandler.parseUdpBytes(dnsUdpSize);
    } catch (IllegalArgumentException e) {
      throw invalid("--dns-udp-size: " + e.getMessage());
    }
  }

  /** The address of the xDS port. */
  Optional<InetSocketAddress> xds() {
    return Optional.ofNullable(xds).flatMap(text -> address("--xds-listen", text));
  }

  private Optional<InetSocketAddress> address(String option, String text) {
    if (text.equals(NONE)) {
      return Optional.empty();
    }
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) >= 1 << 16) {
      throw invalid("%s must be HOST:PORT or none, not '%s'".formatted(option, text));
    }
    return Optional.of(
        new InetSocketAddress(
            parts.group(1).replaceAll("^\\[|]$", ""), Integer.parseInt(parts.group(2))));
  }

  private ParameterException invalid(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /**
   * Returns a supplier of the nodes' HTTP addresses: those of the option, else those of all
   * members.
   */
  Supplier<List<URI>> httpNodes(RegistryClient client, boolean isTls) {
    String defaultScheme = isTls ? "https://" : "http://";
    if (httpNodes.isEmpty()) {
      return () ->
          client.members().stream()
              .map(member -> host(member.clientAddress()))
              .map(host -> URI.create(defaultScheme + host + ":" + NODE_HTTP_PORT))
              .toList();
    }
    List<URI> configured = httpNodes.stream().map(node -> uri(node, defaultScheme)).toList();
    return () -> configured;
  }

  private URI uri(String node, String defaultScheme) {
    Matcher parts = NODE.matcher(node.strip());
    String host = parts.matches() ? host(parts.group(2)) : "";
    if (!HostSyntax.isHost(host.replaceAll("[\\[\\]]", ""))) {
      throw invalid("--http-nodes must be HOST:PORT,..., not '%s'".formatted(node));
    }
    return URI.create((parts.group(1) == null ? defaultScheme : parts.group(1)) + parts.group(2));
  }

  private static String host(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }
}
