package dev.rollcall.spring.balance;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The load balancer of each service. The application's own configuration takes precedence. */
@Configuration(proxyBeanMethods = false)
public class ServiceConfiguration {
  private static final Log LOG = LogFactory.getLog(ServiceConfiguration.class);

  /** The bean names of this package's instance supplier, and of Spring's wrapper around it. */
  private static final Set<String> DEFAULT_SUPPLIERS =
      Set.of("rollcallInstances", "retryAwareDiscoveryClientServiceInstanceListSupplier");

  /**
   * Returns the balancer of this package, or Spring's own if the application selects instances
   * itself: with a {@link ServiceInstanceListSupplier}, or with {@code
   * spring.cloud.loadbalancer.configurations}. This is decided here, not by a condition, because a
   * condition would depend on the order in which Spring reads configurations.
   */
  @Bean
  @Fallback
  @ConditionalOnMissingBean(ReactorLoadBalancer.class)
  @ConditionalOnProperty(
      value = "spring.cloud.rollcall.balance.enabled",
      havingValue = "true",
      matchIfMissing = true)
  ReactorServiceInstanceLoadBalancer rollcallLoadBalancer(
      BalancedServices services,
      LoadBalancerClientFactory balancers,
      ConfigurableApplicationContext context) {
    String name = LoadBalancerClientFactory.getName(context.getEnvironment());
    Optional<String> selection =
        Stream.of(
                BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                    context, ServiceInstanceListSupplier.class, true, false))
            .filter(supplier -> !DEFAULT_SUPPLIERS.contains(supplier))
            .findFirst();
    if (selection.isPresent()) {
      LOG.info(
          "the application selects the instances of %s by the bean %s; %s.* does not apply to them"
              .formatted(name, selection.get(), BalanceProperties.PREFIX));
      return new RoundRobinLoadBalancer(
          balancers.getLazyProvider(name, ServiceInstanceListSupplier.class), name);
    }
    return new RollcallLoadBalancer(
        services.of(name), services.otherRegistries(instances(context).build(context)));
  }

  /**
   * Provides the current instances for other load balancers. Spring's cache is not used, because
   * the registry's client has a cache.
   */
  @Bean
  @Fallback
  @ConditionalOnMissingBean(ServiceInstanceListSupplier.class)
  @Conditional(UsesDefaultSupplier.class)
  ServiceInstanceListSupplier rollcallInstances(ConfigurableApplicationContext context) {
    return instances(context).build(context);
  }

  private static ServiceInstanceListSupplierBuilder instances(
      ConfigurableApplicationContext context) {
    var builder = ServiceInstanceListSupplier.builder();
    return context.getBeanProvider(ReactiveDiscoveryClient.class).getIfAvailable() == null
        ? builder.withBlockingDiscoveryClient()
        : builder.withDiscoveryClient();
  }

  /**
   * Matches unless the application selects one of Spring's other suppliers, such as the one for
   * zones.
   */
  static final class UsesDefaultSupplier implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return LoadBalancerEnvironmentPropertyUtils.equalToOrMissingForClientOrDefault(
          context.getEnvironment(), "configurations", "default");
    }
  }
}
