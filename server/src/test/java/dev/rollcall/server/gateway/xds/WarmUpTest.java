package dev.rollcall.server.gateway.xds;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WarmUpTest {
  @Test
  void waitsUntilTheNodeHasRunForTenSeconds() {
    var scenario = new XdsScenario();
    WarmUp.schedule(scenario.pump());

    scenario.run("wait 0");
    assertThat(scenario.pump().idleNanosMax()).isEqualTo(Duration.ofSeconds(10).toNanos());

    scenario.run("wait 10000");
    assertThat(scenario.pump().idleNanosMax()).isEqualTo(Long.MAX_VALUE);
  }
}
