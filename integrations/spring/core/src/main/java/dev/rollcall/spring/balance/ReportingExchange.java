package dev.rollcall.spring.balance;

import java.net.URI;
import java.util.Objects;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.http.client.reactive.ClientHttpRequestDecorator;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Wraps the HTTP client of a WebClient, and the filters after the load balancer, and reports their
 * progress to an {@link Attempt}.
 */
final class ReportingExchange implements ExchangeFunction {
  private final ExchangeFunction next;

  ReportingExchange(ExchangeFunction next) {
    this.next = next;
  }

  @Override
  public Mono<ClientResponse> exchange(ClientRequest request) {
    return Mono.deferContextual(context -> {
      Attempt attempt =
          context
              .<BalancedCall>getOrEmpty(BalancedCall.class)
              .map(BalancedCall::attempt)
              .orElseGet(Attempt::new);
      attempt.onConnecting();
      return next.exchange(reporting(request, attempt))
          .doOnNext(response -> attempt.onResponse(response.statusCode().value()))
          .doOnError(failure -> {
            if (isFromInstance(failure, request.url())) {
              attempt.onFailure(failure, /* isCertain= */ true);
            } else {
              attempt.onApplicationFailure(); // another filter failed
            }
          });
    });
  }

  private static ClientRequest reporting(ClientRequest request, Attempt attempt) {
    boolean isSafe = ReportingRequests.isSafe(request.method());
    return ClientRequest.from(request)
        .body((message, context) ->
            request.body().insert(new ReportingRequest(message, attempt, isSafe), context))
        .build();
  }

  /**
   * Returns whether the call to the instance failed. WebClient adds the address to each failure,
   * and filters may have called other hosts.
   */
  private static boolean isFromInstance(Throwable failure, URI instance) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(it ->
            it instanceof WebClientRequestException requestFailure
                && instance.getRawAuthority().equals(requestFailure.getUri().getRawAuthority()));
  }

  /** Reports when the request is sent. */
  private static final class ReportingRequest extends ClientHttpRequestDecorator {
    private final Attempt attempt;
    private final boolean isSafe;

    ReportingRequest(ClientHttpRequest request, Attempt attempt, boolean isSafe) {
      super(request);
      this.attempt = attempt;
      this.isSafe = isSafe;
      if (hasConnection(request)) {
        attempt.onSending();
      }
    }

    /**
     * Returns whether the connection is already open: Netty's client creates the request after
     * connecting, all other clients before.
     */
    private static boolean hasConnection(ClientHttpRequest request) {
      return request.getClass().getSimpleName().startsWith("Reactor");
    }

    /** Reports the request as sent when its body is read, which all clients do after connecting. */
    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
      return super.writeWith(
          body instanceof Mono<? extends DataBuffer> single
              ? single.doOnSubscribe(it -> attempt.onSending())
              : Flux.from(body).doOnSubscribe(it -> attempt.onSending()));
    }

    @Override
    public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
      return super.writeAndFlushWith(Flux.from(body).doOnSubscribe(it -> attempt.onSending()));
    }

    /**
     * Reports a request without a body as sent right away, unless its method is safe, because the
     * actual time of sending is not known.
     */
    @Override
    public Mono<Void> setComplete() {
      if (!isSafe) {
        attempt.onSending();
      }
      return super.setComplete();
    }
  }
}
