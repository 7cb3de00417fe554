package dev.rollcall.server.gateway.xds;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.watch.WatchLimits;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.Lifecycle;
import dev.rollcall.store.instance.LoadBalancing;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSpec;
import dev.rollcall.store.instance.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Runs the commands of a golden test on a registry with xDS clients, and returns what the clients
 * receive.
 *
 * <pre>
 * register SERVICE/ID HOST:PORT [grpc=PORT] [zone=REGION/ZONE] [weight=N] [version=V]
 *     [protocol=P] [name=ENDPOINT] [tls=true] [eureka=FIELDS]
 * status SERVICE/ID STATUS        sets an override
 * drain SERVICE/ID;  suspect SERVICE/ID;  leave SERVICE/ID
 * spec SERVICE [canary=SUBSET=PERCENT,…] [SUBSET=FILTER] [balance=POLICY,…] [hint=LOAD-BALANCING]
 * lists NAME [zone=REGION/ZONE] [short]       a client of the state-of-the-world variant
 *     [envoy] [rollcall.SETTING=TEXT]         its user agent, and the metadata of its node
 * differences NAME …                          a client of the delta variant
 * NAME asks TYPE [RESOURCE …] [-RESOURCE …] [has=RESOURCE=VERSION];
 *     x*N is a name of N characters, no/such/N are N names that do not exist
 * NAME refuses TYPE [RESOURCE …]            rejects the last response; the names are as in asks
 * NAME stalls;  NAME reads;  NAME goes;  NAME closes its side
 * NAME counts                     the number of different contents that it has received
 * allow SERVICE;  forbid SERVICE  for the client guest, which may read no other services
 * wait MILLIS
 * waits                           the number of pending waits for a change
 * </pre>
 *
 * With {@code COMMAND and COMMAND}, both commands run before the server sends responses.
 */
final class XdsScenario {
  private final ScenarioRequestHandler handler = new ScenarioRequestHandler();
  private final Map<String, ScenarioClient> clients = new TreeMap<>();
  private final Map<String, Long> leases = new HashMap<>();
  private long nanos = 1_000;
  private final Map<String, Long> incarnations = new HashMap<>();
  private long accessEpoch;
  private final XdsPump pump =
      new XdsPump(
          new XdsPump.Parts(
              handler,
              () -> accessEpoch,
              new ManualClock(),
              ByteString.copyFrom(new byte[16]),
              "n1",
              new WatchLimits(200, 300, 1_000, 1_000)));

  private final class ManualClock implements Clock {
    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return 1_000;
    }
  }

  /** The arguments of a command: names, and options (NAME=VALUE). */
  private record Arguments(List<String> names, Map<String, String> options) {
    static Arguments of(List<String> words) {
      var names = new ArrayList<String>();
      var options = new TreeMap<String, String>();
      for (String word : words) {
        int equals = word.indexOf('=');
        if (equals < 0) {
          names.add(word);
        } else {
          options.put(word.substring(0, equals), word.substring(equals + 1).replace('_', ' '));
        }
      }
      return new Arguments(names, options);
    }

    String option(String name, String defaultValue) {
      return options.getOrDefault(name, defaultValue);
    }
  }

  XdsPump pump() {
    return pump;
  }

  String run(String line) {
    for (String part : line.split(" and ", -1)) {
      List<String> words = List.of(part.strip().split(" +", -1));
      ScenarioClient client = clients.get(words.getFirst());
      if (client == null) {
        runCommand(words.getFirst(), Arguments.of(words.subList(1, words.size())));
      } else {
        client.runCommand(words.get(1), words.subList(2, words.size()));
      }
    }
    runPump();
    var output = new StringBuilder();
    if (line.equals("waits")) {
      output.append(handler.waitingCallers()).append('\n');
    }
    clients.forEach((name, each) -> output.append(each.recorded()));
    return output.toString();
  }

  private void runPump() {
    while (pump.runOnce()) {
      // until no task is left
    }
  }

  private void runCommand(String verb, Arguments words) {
    List<String> names = words.names();
    switch (verb) {
      case "register" -> register(names.getFirst(), names.get(1), words);
      case "status" ->
          handler.apply(
              new Command.SetOverride(
                  key(names.getFirst()), Status.valueOf(names.get(1)), "ann", "", 0));
      case "drain" ->
          handler.apply(
              new Command.SetLifecycle(
                  key(names.getFirst()), incarnation(names), Lifecycle.DRAINING, 60_000));
      case "suspect" ->
          handler.apply(
              new Command.SuspectLeases(List.of(leases.getOrDefault(names.getFirst(), 0L))));
      case "leave" ->
          handler.apply(new Command.Deregister(key(names.getFirst()), incarnation(names)));
      case "spec" -> spec(names.getFirst(), words);
      case "lists", "differences" ->
          clients.put(
              names.getFirst(),
              ScenarioClient.open(pump, caller(names), verb, words.options(), names));
      case "allow" -> {
        handler.readableByGuests.add(names.getFirst());
        accessEpoch++;
      }
      case "forbid" -> {
        handler.readableByGuests.remove(names.getFirst());
        accessEpoch++;
      }
      case "wait" -> {
        nanos += 1_000_000 * Long.parseLong(names.getFirst());
        handler.failExpiredReads(nanos);
      }
      case "waits" -> {}
      default -> throw new IllegalArgumentException("no such verb: " + verb);
    }
  }

  private static Caller caller(List<String> names) {
    return new Caller("grpc", names.getFirst(), "10.9.9.9:1");
  }

  private void register(String name, String address, Arguments words) {
    String host = address.substring(0, address.lastIndexOf(':'));
    int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    String protocol = words.option("protocol", "http");
    boolean usesTls = words.options().containsKey("tls");
    var first = new Endpoint(words.option("name", protocol), protocol, host, port, usesTls);
    var endpoints = new ArrayList<>(List.of(first));
    var metadata = new TreeMap<String, String>();
    if (words.options().containsKey("eureka")) {
      metadata.put("eureka.fields", words.option("eureka", ""));
    }
    if (words.options().containsKey("grpc")) {
      int grpc = Integer.parseInt(words.option("grpc", ""));
      endpoints.add(new Endpoint("calls", "grpc", host, grpc, false));
    }
    var instance =
        Instance.builder(key(name), incarnations.merge(name, 1L, Long::sum))
            .endpoints(endpoints)
            .metadata(metadata)
            .locality(zone(words.option("zone", "/")))
            .weight(Integer.parseInt(words.option("weight", "100")))
            .version(words.option("version", ""))
            .build();
    var outcome =
        handler.apply(new Command.Register(List.of(instance), new LeaseChoice.NewLease(60_000)));
    leases.put(name, ((Outcome.Registered) outcome).leaseId());
  }

  private long incarnation(List<String> names) {
    return incarnations.getOrDefault(names.getFirst(), 0L);
  }

  static Locality zone(String text) {
    String[] parts = text.split("/", -1);
    return new Locality(parts[0], parts[1], "");
  }

  private void spec(String service, Arguments words) {
    var subsets = new TreeMap<>(words.options());
    String canary = subsets.remove("canary");
    var labels = new TreeMap<String, String>();
    if (canary != null) {
      labels.put("rollcall.canary", canary);
    }
    String balance = subsets.remove("balance");
    if (balance != null) {
      labels.put("rollcall.balance", balance);
    }
    subsets.remove("hint");
    var hint = LoadBalancing.valueOf(words.option("hint", "UNSPECIFIED").replace('-', '_'));
    handler.apply(
        new Command.PutServiceSpec(
            new ServiceSpec(new ServiceKey("", service), labels, 0, 0, hint, subsets),
            OptionalLong.empty()));
  }

  private static InstanceKey key(String name) {
    int slash = name.indexOf('/');
    return new InstanceKey(new ServiceKey("", name.substring(0, slash)), name.substring(slash + 1));
  }
}
