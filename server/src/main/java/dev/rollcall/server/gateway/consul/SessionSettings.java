package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonElement;
import dev.rollcall.settings.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a session, apart from its host and checks.
 *
 * @param name a name for people
 * @param ttl the time to live as the client requested it; empty or zero for none
 * @param deletesKeys whether the keys that it has locked are deleted when it ends
 * @param lockDelay for how long its locks cannot be acquired after its end, as requested
 */
record SessionSettings(String name, String ttl, boolean deletesKeys, Duration lockDelay) {
  /** The shortest TTL of a lease, and so of a session and of a lock-delay. */
  private static final Duration TTL_MIN = Duration.ofSeconds(1);

  private static final Duration TTL_MAX = Duration.ofHours(24);
  private static final Duration DELAY_DEFAULT = Duration.ofSeconds(15);
  private static final Duration DELAY_MAX = Duration.ofMinutes(1);

  /** A numeric lock-delay below this value is in seconds, a larger one in nanoseconds. */
  private static final long SECONDS_MAX = 1_000;

  /**
   * Reads the body of a request.
   *
   * @throws dev.rollcall.server.gateway.http.HttpRefusal for an invalid value
   */
  static SessionSettings of(KvJson body) {
    String behavior = body.text("Behavior");
    if (!behavior.matches("|release|delete")) {
      throw ConsulQuery.refusal(
          500, "Invalid Behavior setting '%s': use release or delete".formatted(behavior));
    }
    if (body.find("TTL").filter(ttl -> ttl.isJsonPrimitive() && !isString(ttl)).isPresent()) {
      throw KvJson.invalid("'TTL' must be a string, such as \"15s\"");
    }
    var settings =
        new SessionSettings(
            body.text("Name"), body.text("TTL"), behavior.equals("delete"), lockDelay(body));
    Duration ttl = settings.timeToLive().orElse(TTL_MIN);
    if (ttl.compareTo(TTL_MIN) < 0 || ttl.compareTo(TTL_MAX) > 0) {
      throw ConsulQuery.refusal(
          500, "Invalid Session TTL '%d', must be between [1s=24h0m0s]".formatted(ttl.toNanos()));
    }
    return settings;
  }

  private static boolean isString(JsonElement primitive) {
    return primitive.getAsJsonPrimitive().isString();
  }

  private static Duration lockDelay(KvJson body) {
    String text = body.text("LockDelay");
    try {
      if (body.find("LockDelay").filter(value -> !isString(value)).isPresent()) {
        long number = Math.max(0, (long) Double.parseDouble(text));
        return number < SECONDS_MAX ? Duration.ofSeconds(number) : Duration.ofNanos(number);
      }
      return text.isEmpty() ? DELAY_DEFAULT : duration(text);
    } catch (IllegalArgumentException e) {
      throw KvJson.invalid("'LockDelay' must be a duration, such as \"15s\"");
    }
  }

  private static Duration duration(String text) {
    return text.equals("0") ? Duration.ZERO : Durations.parse(text);
  }

  /** Returns the TTL; empty if the client need not renew the session. */
  Optional<Duration> timeToLive() {
    try {
      return Optional.of(duration(ttl.isEmpty() ? "0" : ttl)).filter(it -> !it.isZero());
    } catch (IllegalArgumentException e) {
      // In Consul's words, since clients examine the errors about TTLs.
      String cause = ttl.matches("[0-9.]+") ? "missing unit in duration" : "invalid duration";
      throw ConsulQuery.refusal(
          500, "Session TTL '%s' invalid: time: %s \"%s\"".formatted(ttl, cause, ttl));
    }
  }

  /** Returns the lock-delay that applies. */
  long delayMillis() {
    return lockDelay.compareTo(TTL_MIN) < 0
        ? 0
        : Math.min(lockDelay.toMillis(), DELAY_MAX.toMillis());
  }
}
