package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.process.NodeCluster;
import dev.rollcall.chaos.process.SteadyLoad;
import dev.rollcall.testkit.node.FreePorts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An Envoy with a listener for each target, and the requests through it. Not thread-safe. */
final class EnvoyCaller implements Caller {
  /** With so many open requests to a target, the rate falls to what the machine can do. */
  private static final int OPEN_MAX = 32;

  private final Kind kind;
  private final List<Target> targets;
  private final Envoy envoy;
  private final List<ListenerClient> clients = new ArrayList<>();
  private final List<SteadyLoad<Optional<Call>>> loads = new ArrayList<>();

  /** Starts the Envoy; does not wait for it, and sends no requests yet. */
  EnvoyCaller(XdsTestbed testbed, Kind kind, List<Target> targets) {
    this.kind = kind;
    this.targets = targets;
    List<Integer> free = FreePorts.choose(targets.size());
    var ports = new LinkedHashMap<String, Integer>();
    for (int i = 0; i < targets.size(); i++) {
      ports.put(targets.get(i).name(), free.get(i));
      clients.add(new ListenerClient(kind, targets.get(i), free.get(i)));
    }
    NodeCluster cluster = testbed.cluster();
    List<String> nodes = cluster.nodes().stream().map(cluster::endpoint).toList();
    envoy = new Envoy(testbed, kind.name(), EnvoyConfig.of(testbed.page(), kind, ports, nodes));
  }

  Envoy envoy() {
    return envoy;
  }

  /** Waits until the Envoy is ready, and then calls each target at this rate. */
  void begin(int perSecond) {
    envoy.awaitReady();
    for (ListenerClient client : clients) {
      var load =
          new SteadyLoad<Optional<Call>>(
              OPEN_MAX, (number, start) -> Optional.of(client.call()), start -> Optional.empty());
      loads.add(load);
      load.add(perSecond);
    }
  }

  /** Returns the client of the first target, for requests that {@link #calls} does not list. */
  ListenerClient client() {
    return clients.getFirst();
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public List<String> names() {
    return targets.stream().map(Target::name).toList();
  }

  @Override
  public Stream<Call> calls() {
    return loads.stream().flatMap(SteadyLoad::results).flatMap(Optional::stream);
  }

  /** Also checks that the Envoy has accepted all updates, and ends it. */
  @Override
  public void stop() {
    loads.forEach(SteadyLoad::finish);
    envoy.requireUpdatesAccepted();
    close();
  }

  @Override
  public void close() {
    loads.forEach(SteadyLoad::close);
    clients.forEach(ListenerClient::close);
    envoy.close();
  }
}
