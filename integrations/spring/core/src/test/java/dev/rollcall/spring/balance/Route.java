package dev.rollcall.spring.balance;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.springframework.cloud.gateway.config.GatewayLoadBalancerProperties;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The part of a Spring Cloud Gateway route that chooses an instance and calls it. */
final class Route {
  private volatile String answer = "";

  private Route() {}

  static String post(ApplicationContext application, String service, String body) {
    var exchange = MockServerWebExchange.from(MockServerHttpRequest.post("/").body(body));
    exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, URI.create("lb://" + service + "/"));
    var filters = new ArrayList<GlobalFilter>();
    filters.add(
        new ReactiveLoadBalancerClientFilter(
            application.getBean(LoadBalancerClientFactory.class),
            new GatewayLoadBalancerProperties()));
    filters.add(application.getBean(FailoverGlobalFilter.class));
    filters.add(application.getBean(ReportingGlobalFilter.class));
    AnnotationAwareOrderComparator.sort(filters);
    var route = new Route();
    filters.add((call, next) -> route.send(call));
    filter(filters, exchange).block();
    if (route.answer.startsWith("busy")) {
      throw new IllegalStateException("503");
    }
    return route.answer;
  }

  private static Mono<Void> filter(List<GlobalFilter> filters, ServerWebExchange exchange) {
    return Mono.defer(() ->
        filters.get(0).filter(exchange, next -> filter(filters.subList(1, filters.size()), next)));
  }

  /** Sends a request once, like Spring Cloud Gateway. */
  private Mono<Void> send(ServerWebExchange exchange) {
    if (ServerWebExchangeUtils.isAlreadyRouted(exchange)) {
      return Mono.empty();
    }
    ServerWebExchangeUtils.setAlreadyRouted(exchange);
    return WebClient.create()
        .post()
        .uri(exchange.<URI>getRequiredAttribute(GATEWAY_REQUEST_URL_ATTR))
        .body(BodyInserters.fromDataBuffers(exchange.getRequest().getBody()))
        .exchangeToMono(response -> {
          exchange.getResponse().setStatusCode(response.statusCode());
          return response.bodyToMono(String.class);
        })
        .doOnNext(text -> answer = text)
        .then();
  }
}
