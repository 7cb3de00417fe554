package dev.rollcall.spring.metrics;

import dev.rollcall.client.ClientMetrics;
import dev.rollcall.micrometer.MicrometerMetrics;
import dev.rollcall.spring.RollcallAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Adds metrics to the application's client, if there is a meter registry. */
@AutoConfiguration(
    before = RollcallAutoConfiguration.class,
    // The auto-configuration of the meter registry is in a different package in Boot 4.
    afterName = {
      "org.springframework.boot.actuate.autoconfigure.metrics."
          + "CompositeMeterRegistryAutoConfiguration",
      "org.springframework.boot.micrometer.metrics.autoconfigure."
          + "CompositeMeterRegistryAutoConfiguration"
    })
@ConditionalOnClass({MeterRegistry.class, MicrometerMetrics.class})
@ConditionalOnBean(MeterRegistry.class)
public class RollcallMetricsAutoConfiguration {
  /** Creates the metrics for the client. */
  @Bean
  @ConditionalOnMissingBean
  ClientMetrics rollcallClientMetrics(MeterRegistry meters) {
    return new MicrometerMetrics(meters);
  }
}
