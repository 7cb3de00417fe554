package dev.rollcall.spring.balance;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_SCHEME_PREFIX_ATTR;

import dev.rollcall.client.balance.Outcome;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Retries calls of Gateway's routes, such as {@code lb://orders}, at another instance when the
 * connection was refused. Runs just before the filter that chooses an instance.
 */
final class FailoverGlobalFilter implements GlobalFilter, Ordered {
  private final ReactiveCalls calls;

  FailoverGlobalFilter(ReactiveCalls calls) {
    this.calls = calls;
  }

  @Override
  public int getOrder() {
    return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER - 1;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    URI url = exchange.getAttribute(GATEWAY_REQUEST_URL_ATTR);
    boolean isBalanced =
        url != null
            && url.getHost() != null
            && ("lb".equals(url.getScheme())
                || "lb".equals(exchange.getAttribute(GATEWAY_SCHEME_PREFIX_ATTR)));
    if (!isBalanced) {
      return chain.filter(exchange);
    }
    return calls.call(
        url.getHost(),
        () -> {
          if (!url.equals(exchange.getAttribute(GATEWAY_REQUEST_URL_ATTR))) {
            // The exchange still has the URL of the instance that refused the connection.
            ServerWebExchangeUtils.reset(exchange);
            exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, url);
          }
          return chain.filter(exchange);
        },
        () -> partialOutcome(exchange));
  }

  private static @Nullable Outcome partialOutcome(ServerWebExchange exchange) {
    HttpStatusCode status = exchange.getResponse().getStatusCode();
    return exchange.getAttribute(CLIENT_RESPONSE_ATTR) == null || status == null
        ? null
        : Outcome.ofStatus(status.value());
  }
}
