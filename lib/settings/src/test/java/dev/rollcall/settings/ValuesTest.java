package dev.rollcall.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValuesTest {
  private enum Level {
    INFO,
    DEBUG
  }

  @ParameterizedTest
  @CsvSource({
    "20ms, 20",
    "0s, 0",
    "1.5s, 1500",
    "0.001s, 1",
    "1.0620000000296875s, 1062",
    "10m, 600000",
    "10M, 600000",
    "5h, 18000000",
    "1h30m, 5400000",
    "1m 30s, 90000",
    "'10 s', 10000",
    "10S, 10000",
    "2 Minutes, 120000",
    "1sec, 1000",
    "1d, 86400000",
    "2000us, 2",
    "1500µs 500000ns, 2",
  })
  void durationsAreParsed(String text, long millis) {
    assertThat(Durations.parse(text)).hasMillis(millis);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", " ", "10", "s", "1,5s", "-1s", "1s5", "PT1S", "١s", "1 s x", "1fortnight"})
  void ambiguousDurationIsRefused(String text) {
    assertThatThrownBy(() -> Durations.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("'" + text + "'", "such as");
  }

  @Test
  void durationHasLimits() {
    assertThatThrownBy(() -> Durations.parse("999999999999d")).hasMessageContaining("too long");
    assertThatThrownBy(() -> Durations.parse("100000d 100000d")).hasMessageContaining("too long");
  }

  @Test
  void formattedDurationCanBeParsed() {
    for (long millis : new long[] {0, 1, 999, 1_000, 1_500, 60_000, 86_400_000}) {
      var duration = Duration.ofMillis(millis);
      assertThat(Durations.parse(Durations.text(duration))).isEqualTo(duration);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "1048576, 1048576",
    "12B, 12",
    "64MiB, 67108864",
    "64mib, 67108864",
    "64Mi, 67108864",
    "64m, 67108864",
    "64M, 67108864",
    "'64 MiB', 67108864",
    "512MB, 512000000",
    "512mb, 512000000",
    "1KB, 1000",
    "1K, 1024",
    "1.5GiB, 1610612736",
    "2TiB, 2199023255552",
  })
  void sizesAreParsed(String text, long bytes) {
    assertThat(Sizes.parse(text)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "MiB", "1,5GiB", "-1", "0x10", "8e6", "1 0", "64MiBs", "64Mbit"})
  void ambiguousSizeIsRefused(String text) {
    assertThatThrownBy(() -> Sizes.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("'" + text + "'", "such as");
  }

  @Test
  void sizeHasALimit() {
    assertThatThrownBy(() -> Sizes.parse("999999999999TiB")).hasMessageContaining("too large");
  }

  @Test
  void choiceIgnoresCase() {
    assertThat(Choices.parse(Level.class, "info")).isEqualTo(Level.INFO);
    assertThat(Choices.parse(Level.class, "Debug")).isEqualTo(Level.DEBUG);
    assertThatThrownBy(() -> Choices.parse(Level.class, "loud"))
        .hasMessage("not one of [info, debug]: 'loud'");
  }
}
