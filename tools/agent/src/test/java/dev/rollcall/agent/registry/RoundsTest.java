package dev.rollcall.agent.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RoundsTest {
  private static final Duration BRIEF = Duration.ofMillis(20);
  private static final Duration ENDLESS = Duration.ofDays(1);

  private final Rounds rounds = new Rounds();

  @Test
  void changeDuringARoundWaitsForTheNextOne() throws InterruptedException {
    rounds.begin();
    rounds.request();
    rounds.end(false);
    assertThat(waitingTime(BRIEF)).isGreaterThanOrEqualTo(BRIEF);
    rounds.awaitRequest(ENDLESS);
    rounds.begin();
    rounds.end(false);
    assertThat(waitingTime(ENDLESS)).isLessThan(ENDLESS);
  }

  @Test
  void nobodyWaitsForAnUnreachableRegistry() throws InterruptedException {
    rounds.begin();
    rounds.end(true);
    rounds.request();
    assertThat(waitingTime(ENDLESS)).isLessThan(ENDLESS);
  }

  private Duration waitingTime(Duration timeout) throws InterruptedException {
    long startNanos = System.nanoTime();
    rounds.awaitEnd(timeout);
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
