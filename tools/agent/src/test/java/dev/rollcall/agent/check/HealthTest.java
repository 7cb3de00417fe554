package dev.rollcall.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthTest {
  private static final CheckResult GOOD = CheckResult.GOOD;
  private static final CheckResult BAD = CheckResult.bad("responds with 503");
  private static final Check CHECK =
      new Check(
          new Check.Probe.Tcp("127.0.0.1", 1),
          Duration.ofSeconds(10),
          Duration.ofSeconds(1),
          false,
          2,
          2,
          Optional.of(Duration.ofSeconds(60)));

  @Test
  void firstResultSetsTheState() {
    assertThat(Health.beginning(CHECK).isKnown()).isFalse();
    assertThat(after(GOOD).isUp()).isTrue();
    assertThat(after(BAD).isKnown()).isTrue();
    assertThat(after(BAD).isUp()).isFalse();
  }

  @Test
  void laterChangesNeedTheConfiguredNumberOfResults() {
    assertThat(after(GOOD, BAD).isUp()).isTrue();
    assertThat(after(GOOD, BAD, GOOD, BAD).isUp()).isTrue();
    assertThat(after(GOOD, BAD, BAD).isUp()).isFalse();
    assertThat(after(GOOD, BAD, BAD).cause()).isEqualTo("responds with 503");
    assertThat(after(GOOD, BAD, BAD, GOOD).isUp()).isFalse();
    assertThat(after(GOOD, BAD, BAD, GOOD, GOOD).isUp()).isTrue();
  }

  @Test
  void failuresAreWarningsBeforeTheServiceIsDown() {
    var check =
        new Check(
            CHECK.probe(), CHECK.interval(), CHECK.timeout(), true, 3, 1, 2, Optional.empty());
    Health once = Health.beginning(check).after(BAD, check, 0);
    Health twice = once.after(BAD, check, 0);
    assertThat(once.cause()).isEmpty();
    assertThat(twice.isUp()).isTrue();
    assertThat(twice.cause()).isEqualTo(BAD.cause());
    assertThat(twice.after(BAD, check, 0).isUp()).isFalse();
  }

  @Test
  void serviceThatIsDownForTooLongIsDeregistered() {
    Health down = after(BAD);
    long minute = Duration.ofSeconds(60).toNanos();
    assertThat(down.isRegistrable(CHECK, minute - 1)).isTrue();
    assertThat(down.isRegistrable(CHECK, minute + 1)).isFalse();
    assertThat(after(BAD, GOOD, GOOD).isRegistrable(CHECK, minute + 2)).isTrue();
  }

  private static Health after(CheckResult... results) {
    Health health = Health.beginning(CHECK);
    for (CheckResult result : results) {
      health = health.after(result, CHECK, 0);
    }
    return health;
  }
}
