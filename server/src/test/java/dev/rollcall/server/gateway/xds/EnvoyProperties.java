package dev.rollcall.server.gateway.xds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests Envoys that reconnect at random while services, canaries and policies change. */
class EnvoyProperties {
  private static final int RUNS = 200;
  private static final int STEPS = 80;
  private static final List<String> ROUTES = List.of("a", "A", "b=http", "pay/a", "a~next");
  private static final List<String> CHANGES =
      List.of(
          "register a/1 10.0.0.1:80",
          "register a/1 10.0.0.1:80 grpc=90",
          "register a/2 10.0.0.2:80 protocol=grpc",
          "register b/1 10.0.0.3:80",
          "leave a/1",
          "leave a/2",
          "leave b/1",
          "spec a",
          "spec a balance=maglev",
          "spec a canary=next=5 next=weight_==_100",
          "spec b canary=late=100 late=weight_==_100",
          "spec b");

  @Test
  void routesLeadOnlyToActiveClustersAndEveryClusterBecomesActive() {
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
    private final ModelEnvoy envoy;

    Simulation(Random random) {
      this.random = random;
      envoy = new ModelEnvoy(scenario.pump(), random.nextBoolean(), ROUTES);
    }

    void run() {
      envoy.connect();
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(10)) {
          case 0 -> {
            steps.add("reconnect");
            envoy.connect();
            run("wait 0");
          }
          case 1, 2, 3 -> run(CHANGES.get(random.nextInt(CHANGES.size())));
          case 4, 5 -> run("wait 100");
          case 6 -> pass(envoy, random.nextInt(20));
          default -> {
            steps.add("one request arrives");
            envoy.deliverRequest();
            run("wait 0");
          }
        }
      }
      pass(envoy, 30);
      var latest = new ModelEnvoy(scenario.pump(), true, ROUTES);
      latest.connect();
      pass(latest, 0);
      assertThat(envoy.warming()).isEmpty();
      assertThat(envoy.routes()).hasSameSizeAs(ROUTES).isEqualTo(latest.routes());
      assertThat(envoy.clusters()).isEqualTo(latest.clusters());
    }

    /** Lets time pass, while all requests arrive. */
    private void pass(ModelEnvoy client, int seconds) {
      steps.add("%d s pass".formatted(seconds));
      for (int second = 0; second <= seconds; second++) {
        scenario.run(second == 0 ? "wait 0" : "wait 1000");
        while (client.deliverRequest()) {
          scenario.run("wait 0");
        }
      }
    }

    private void run(String line) {
      steps.add(line);
      scenario.run(line);
    }
  }
}
