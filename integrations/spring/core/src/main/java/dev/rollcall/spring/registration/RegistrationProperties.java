package dev.rollcall.spring.registration;

import dev.rollcall.spring.WrongSetting;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * The registration of this application.
 *
 * @param register whether the application registers itself
 * @param serviceName the service name; by default spring.application.name
 * @param instanceId the id of the instance within the service; by default host:port
 * @param tags labels without a value
 * @param metadata labels with a value
 * @param metadataMap further labels with a value, under the property name that Eureka's starter
 *     uses
 * @param preferIpAddress whether to register the IP address instead of the host name; by default
 *     true, unless the web server uses TLS, because its certificate contains the host name
 * @param hostname the host name to register
 * @param ipAddress the IP address to register
 * @param port the port to register, if it is not the port on which the web server listens. An
 *     application without a web server is registered only if this is set
 * @param managementPort the port of Actuator to register, if it is not the port on which its server
 *     listens
 * @param scheme the protocol, such as http, https, grpc or tcp; by default http, or https if the
 *     web server uses TLS
 * @param ttl time for which the application stays registered after its last keepalive: 1 s to 24 h
 * @param version version of the application; by default spring.application.version
 * @param weight share of traffic relative to the other instances, 0 to 65535
 * @param zone zone of the application; by default spring.cloud.rollcall.zone
 * @param drainWait time for which the application still serves requests after it was drained and
 *     before it stops, up to 30 s; by default 3 s, or 0 s with Spring Boot's devtools
 */
@ConfigurationProperties(RegistrationProperties.PREFIX)
public record RegistrationProperties(
    @DefaultValue("true") boolean register,
    @Nullable String serviceName,
    @Nullable String instanceId,
    @DefaultValue List<String> tags,
    @DefaultValue Map<String, String> metadata,
    @DefaultValue Map<String, String> metadataMap,
    @Nullable Boolean preferIpAddress,
    @Nullable String hostname,
    @Nullable String ipAddress,
    @Nullable Integer port,
    @Nullable Integer managementPort,
    @Nullable String scheme,
    @DefaultValue("10s") @DurationUnit(ChronoUnit.SECONDS) Duration ttl,
    @Nullable String version,
    @DefaultValue("100") int weight,
    @Nullable String zone,
    @Nullable @DurationUnit(ChronoUnit.SECONDS) Duration drainWait) {
  static final String PREFIX = "spring.cloud.rollcall.discovery";
  private static final Duration DRAIN_WAIT_MAX = Duration.ofSeconds(30);

  /** Checks the values that the registry does not check. */
  public RegistrationProperties {
    if (drainWait != null && (drainWait.isNegative() || drainWait.compareTo(DRAIN_WAIT_MAX) > 0)) {
      throw new WrongSetting(
          PREFIX + ".drain-wait", "must be 0 s to 30 s, not " + drainWait.toSeconds() + " s");
    }
  }
}
