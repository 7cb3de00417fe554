package dev.rollcall.dns;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A fake {@link Directory}. Tests set its contents. */
final class FakeDirectory implements Directory {
  final Map<String, List<Instance>> instances = new HashMap<>();
  final Map<String, String> zones = new HashMap<>();
  final Map<String, QueryResult> queries = new HashMap<>();
  final Map<InetAddress, Names> names = new HashMap<>();
  boolean isUnavailable;

  static Instance up(String host, int port, String... tags) {
    return new Instance(host, port, 100, "", List.of(tags), true);
  }

  @Override
  public Optional<List<Instance>> service(String namespace, String name, boolean needsNodes) {
    if (isUnavailable) {
      throw new IllegalStateException("no data yet");
    }
    return Optional.ofNullable(instances.get(namespace + "/" + name.toLowerCase(Locale.ROOT)));
  }

  @Override
  public Optional<QueryResult> query(String name) {
    return Optional.ofNullable(queries.get(name));
  }

  @Override
  public Optional<Host> host(String name) {
    return Optional.of(self()).filter(host -> host.name().equals(name));
  }

  @Override
  public Host self() {
    return new Host("host1", "10.0.0.5", Map.of("zone", "z1"));
  }

  @Override
  public Names namesAt(InetAddress address) {
    return names.getOrDefault(address, Names.NONE);
  }

  @Override
  public Client client(InetAddress address) {
    String text = address.getHostAddress();
    return new Client(text, zones.getOrDefault(text, ""));
  }
}
