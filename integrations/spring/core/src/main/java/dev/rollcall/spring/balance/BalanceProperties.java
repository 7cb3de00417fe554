package dev.rollcall.spring.balance;

import dev.rollcall.client.RegistryException;
import dev.rollcall.client.balance.Balancer;
import dev.rollcall.client.balance.BalancerBuilder;
import dev.rollcall.client.balance.Policy;
import dev.rollcall.spring.RollcallProperties;
import dev.rollcall.spring.WrongSetting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Load balancing: settings for all services, and for individual ones.
 *
 * @param enabled whether to use this load balancer instead of Spring's own; by default true
 * @param policy the policy; by default that of the service's spec
 * @param subset number of instances that this application calls; each caller has a different
 *     subset; by default all
 * @param near the zone whose instances are preferred, or region and zone as eu/a; by default {@code
 *     spring.cloud.rollcall.zone}; empty for no preference
 * @param slowStart the time after which a new instance gets its full share of calls; by default 30
 *     s
 * @param keyHeader name of the request header with the user or session: {@code ring_hash} and
 *     {@code maglev} send requests with the same value to the same instance
 * @param ejection ejection of failing instances
 * @param services settings for individual services, by name
 */
@ConfigurationProperties(BalanceProperties.PREFIX)
public record BalanceProperties(
    @Nullable Boolean enabled,
    @Nullable Policy policy,
    @Nullable Integer subset,
    @Nullable String near,
    @Nullable Duration slowStart,
    @Nullable String keyHeader,
    @Nullable Ejection ejection,
    @Nullable Map<String, Service> services) {
  static final String PREFIX = "spring.cloud.rollcall.balance";

  /** The settings for one service. For missing values, the settings for all services apply. */
  public record Service(
      @Nullable Policy policy,
      @Nullable Integer subset,
      @Nullable String near,
      @Nullable Duration slowStart,
      @Nullable String keyHeader,
      @Nullable Ejection ejection) {

    /**
     * Applies these settings.
     *
     * @param prefix prefix of the properties, for messages
     * @throws WrongSetting when a value is invalid
     */
    void apply(String prefix, BalancerBuilder builder) {
      set(prefix + ".policy", policy, builder::policy);
      set(prefix + ".subset", subset, builder::subset);
      set(prefix + ".near", near, place -> builder.near(RollcallProperties.locality(place)));
      set(prefix + ".slow-start", slowStart, builder::slowStart);
      set(prefix + ".ejection", ejection, it -> builder.ejection(it.rule()));
    }
  }

  /**
   * Ejection of failing instances.
   *
   * @param enabled whether failing instances are ejected; by default true
   * @param failures number of consecutive failures after which an instance is ejected; by default 5
   * @param base duration of the first ejection, doubled each time; by default 30 s
   * @param max longest ejection; by default 5 min
   * @param ramp time after an ejection in which the instance's share of calls grows back to normal;
   *     by default 10 s
   * @param shareMax the highest share of instances that are ejected at the same time, 0 to 1; by
   *     default 0.1
   */
  public record Ejection(
      @Nullable Boolean enabled,
      @Nullable Integer failures,
      @Nullable Duration base,
      @Nullable Duration max,
      @Nullable Duration ramp,
      @Nullable Double shareMax) {

    dev.rollcall.client.balance.Ejection rule() {
      var defaults = dev.rollcall.client.balance.Ejection.DEFAULT;
      return Boolean.FALSE.equals(enabled)
          ? dev.rollcall.client.balance.Ejection.OFF
          : new dev.rollcall.client.balance.Ejection(
              or(failures, defaults.failures()),
              or(base, defaults.base()),
              or(max, defaults.max()),
              or(ramp, defaults.ramp()),
              or(shareMax, defaults.shareMax()));
    }
  }

  private static <T> void set(String property, @Nullable T value, Consumer<T> setter) {
    if (value != null) {
      try {
        setter.accept(value);
      } catch (IllegalArgumentException | RegistryException.InvalidRequest e) {
        var failure = new WrongSetting(property, String.valueOf(e.getMessage()));
        failure.addSuppressed(e);
        throw failure;
      }
    }
  }

  /**
   * Validates all settings when the application starts, instead of at the first call.
   *
   * @throws WrongSetting when a value is invalid
   */
  void check() {
    all().apply(PREFIX, Balancer.over(List::of));
    if (services != null) {
      services.forEach(
          (name, own) -> own.apply(PREFIX + ".services." + name, Balancer.over(List::of)));
    }
  }

  private Service all() {
    return new Service(policy, subset, near, slowStart, keyHeader, ejection);
  }

  private static <T> T or(@Nullable T value, T defaults) {
    return Optional.ofNullable(value).orElse(defaults);
  }

  private static <T> @Nullable T first(@Nullable T value, @Nullable T defaults) {
    return value == null ? defaults : value;
  }

  /** Returns the settings for a service. */
  Service of(String service) {
    Service own =
        services == null
            ? null
            : services.entrySet().stream()
                .filter(it -> it.getKey().equalsIgnoreCase(service))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    return own == null
        ? all()
        : new Service(
            first(own.policy, policy),
            first(own.subset, subset),
            first(own.near, near),
            first(own.slowStart, slowStart),
            first(own.keyHeader, keyHeader),
            first(own.ejection, ejection));
  }
}
