package dev.rollcall.spring.balance;

import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;

/**
 * Sends the calls of WebClient, and retries them at another instance when the connection was
 * refused.
 */
final class FailoverExchange extends ReactorLoadBalancerExchangeFilterFunction {
  /** Runs the attempts of a call, including the retries. */
  private final ReactiveCalls calls;

  FailoverExchange(
      ReactiveLoadBalancer.Factory<ServiceInstance> balancers,
      List<LoadBalancerClientRequestTransformer> transformers,
      ReactiveCalls calls) {
    super(balancers, transformers);
    this.calls = calls;
  }

  @Override
  public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
    String service = request.url().getHost();
    // The last argument, partialOutcome, returns null: a canceled call has no response to report.
    return service == null
        ? super.filter(request, next)
        : calls.call(service, () -> super.filter(request, new ReportingExchange(next)), () -> null);
  }
}
