package dev.rollcall.server.gateway.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.request.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests random clients, which connect and disconnect, read slowly and change their subscriptions.
 */
class XdsProperties {
  private static final int RUNS = 300;
  private static final int STEPS = 60;
  private static final List<ResourceType> TYPES = List.of(ResourceType.values());
  private static final List<String> NAMES =
      List.of("a", "A", "b", "c", "a@next", "a@next+", "pay/a", "no/such/name");

  @Test
  void resourcesOfAClientAreThoseOfANewClient() {
    long first = System.nanoTime();
    for (long seed = first; seed < first + RUNS; seed++) {
      var simulation = new Simulation(new Random(seed));
      try {
        simulation.run();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "seed %d: %s%n%s".formatted(seed, e.getMessage(), String.join("\n", simulation.steps)),
            e);
      }
    }
  }

  private static final class Simulation {
    final List<String> steps = new ArrayList<>();
    private final Random random;
    private final XdsScenario scenario = new XdsScenario();
    private final List<ReferenceXdsClient> clients = new ArrayList<>();

    Simulation(Random random) {
      this.random = random;
      for (int i = 0; i < 5; i++) {
        clients.add(client(i));
      }
    }

    private ReferenceXdsClient client(int number) {
      // The last client has the right to read only some services.
      String name = number == 4 ? "guest" : "c" + number;
      return new ReferenceXdsClient(
          scenario.pump(), new Caller("grpc", name, "10.9.9.9:1"), number > 1);
    }

    void run() {
      run("allow c");
      for (int step = 0; step < STEPS; step++) {
        if (random.nextBoolean()) {
          changeRegistry();
        } else {
          changeClient(random.nextInt(clients.size()));
        }
      }
      clients.forEach(ReferenceXdsClient::continueReading);
      for (int i = 0; i < 5; i++) {
        run("wait 10000");
      }
      for (int i = 0; i < clients.size(); i++) {
        if (clients.get(i).isConnected()) {
          compare(clients.get(i), client(i));
        }
      }
      clients.forEach(ReferenceXdsClient::disconnect);
      run("wait 0");
      assertThat(scenario.run("waits")).isEqualTo("0\n");
      assertThat(scenario.pump().names()).isZero();
      assertThat(scenario.pump().streams()).isZero();
    }

    private void changeRegistry() {
      switch (random.nextInt(7)) {
        case 0, 1 -> run("register %s/%d 10.0.0.%d:80".formatted(service(), digit(), digit()));
        case 2 -> run("leave %s/%d".formatted(service(), digit()));
        case 3 -> run("spec a");
        case 4 -> run("spec a canary=next=5 next=weight_==_100");
        case 5 -> run((random.nextBoolean() ? "allow " : "forbid ") + service());
        default -> run("wait " + random.nextInt(1_500));
      }
    }

    private void compare(ReferenceXdsClient old, ReferenceXdsClient latest) {
      latest.connect();
      run("wait 0");
      for (ResourceType type : old.resources().keySet()) {
        if (latest.isConnected() && !old.subscriptions(type).isEmpty()) {
          latest.subscribe(type, old.subscriptions(type));
          run("wait 0");
        }
      }
      run("wait 5000"); // routes wait for endpoints that the client may never request
      // The server disconnects a client that has no right to any name in its first request.
      if (latest.isConnected()) {
        assertThat(old.resources()).containsAllEntriesOf(latest.resources());
      }
      latest.disconnect();
    }

    private void run(String line) {
      steps.add(line);
      scenario.run(line);
      for (ReferenceXdsClient client : clients) {
        while (client.canSend() && !client.unsentTypes().isEmpty()) {
          ResourceType type = client.unsentTypes().getFirst();
          client.subscribe(type, Set.copyOf(client.subscriptions(type)));
          scenario.run("wait 0");
        }
      }
    }

    private void changeClient(int number) {
      ReferenceXdsClient client = clients.get(number);
      int action = random.nextInt(10);
      if (!client.isConnected() || action == 0) {
        steps.add(number + " connects");
        client.connect();
      } else if (action == 1) {
        steps.add(number + " stalls");
        client.stopReading();
      } else if (action == 2) {
        steps.add(number + " reads");
        client.continueReading();
      } else if (client.canSend()) {
        ResourceType type = TYPES.get(random.nextInt(TYPES.size()));
        var names = new TreeSet<String>();
        NAMES.stream().filter(name -> random.nextInt(3) == 0).forEach(names::add);
        if (type == ResourceType.CLUSTER && random.nextInt(3) == 0) {
          names.add(Subscriptions.ALL);
        } else if (client.subscriptions(type).isEmpty()) {
          names.add("c"); // a first request without names would subscribe to all resources
        }
        steps.add("%d subscribes to %s %s".formatted(number, type, names));
        client.subscribe(type, names);
      }
      run("wait 0");
    }

    private char service() {
      return "abc".charAt(random.nextInt(3));
    }

    private int digit() {
      return 1 + random.nextInt(4);
    }
  }
}
