package dev.rollcall.spring.balance;

import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.loadbalancer.LoadBalancedRetryFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;

/**
 * Replaces Feign's load-balancing client by one that retries calls when the connection was refused.
 * A subclass that the application defines is not replaced, and its calls are not retried.
 */
final class FeignClients implements BeanPostProcessor {
  private final BeanFactory beans;

  /**
   * Takes the bean factory instead of the beans themselves, because post-processors are created
   * before other beans.
   */
  FeignClients(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean.getClass() == FeignBlockingLoadBalancerClient.class) {
      return new FailoverFeignClient(
          ((FeignBlockingLoadBalancerClient) bean).getDelegate(),
          beans.getBean(LoadBalancerClient.class),
          beans.getBean(LoadBalancerClientFactory.class),
          transformers(),
          calls());
    }
    if (bean.getClass() == RetryableFeignBlockingLoadBalancerClient.class) {
      return new RetryingFeignClient(
          ((RetryableFeignBlockingLoadBalancerClient) bean).getDelegate(),
          beans.getBean(LoadBalancerClient.class),
          beans.getBean(LoadBalancedRetryFactory.class),
          beans.getBean(LoadBalancerClientFactory.class),
          transformers(),
          calls());
    }
    return bean;
  }

  private List<LoadBalancerFeignRequestTransformer> transformers() {
    return beans
        .getBeanProvider(LoadBalancerFeignRequestTransformer.class)
        .orderedStream()
        .toList();
  }

  private FeignCalls calls() {
    return new FeignCalls(beans.getBean(BalancedServices.class));
  }
}
