package dev.rollcall.spring.balance;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.isAlreadyRouted;

import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Wraps Gateway's HTTP client and the filters after the load balancer, and reports their progress
 * to an {@link Attempt}.
 */
final class ReportingGlobalFilter implements GlobalFilter, Ordered {
  @Override
  public int getOrder() {
    return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER + 1;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    return Mono.deferContextual(context ->
        context
            .<BalancedCall>getOrEmpty(BalancedCall.class)
            .map(call -> filter(exchange, chain, call.attempt()))
            .orElseGet(() -> chain.filter(exchange)));
  }

  private static Mono<Void> filter(
      ServerWebExchange exchange, GatewayFilterChain chain, Attempt attempt) {
    attempt.onConnecting();
    var request = new ReportingRequest(exchange.getRequest(), attempt);
    return chain
        .filter(exchange.mutate().request(request).build())
        .doOnError(failure -> {
          if (isAlreadyRouted(exchange) && exchange.getAttribute(CLIENT_RESPONSE_ATTR) == null) {
            attempt.onFailure(failure, /* isCertain= */ true);
          } else {
            attempt.onApplicationFailure(); // another filter failed
          }
        });
  }

  /**
   * Reports when the request is sent: Gateway's client reads the body, even an empty one, after
   * connecting.
   */
  private static final class ReportingRequest extends ServerHttpRequestDecorator {
    private final Attempt attempt;

    ReportingRequest(ServerHttpRequest request, Attempt attempt) {
      super(request);
      this.attempt = attempt;
    }

    @Override
    public Flux<DataBuffer> getBody() {
      return super.getBody().doOnSubscribe(it -> attempt.onSending());
    }
  }
}
