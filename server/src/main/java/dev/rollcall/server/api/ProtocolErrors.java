package dev.rollcall.server.api;

import dev.rollcall.server.request.Refusal;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import java.io.InputStream;
import java.util.function.Function;

/**
 * Gives a method of another product's protocol its own errors for requests that are refused before
 * they reach the service. It wraps the marshaller, since interceptors hide the handler.
 */
public record ProtocolErrors<Q>(Marshaller<Q> requests, Function<Refusal, Status> status)
    implements Marshaller<Q> {
  /** Returns the method with these errors. */
  public static <Q, A> MethodDescriptor<Q, A> of(
      MethodDescriptor<Q, A> method, Function<Refusal, Status> status) {
    var requests = new ProtocolErrors<>(method.getRequestMarshaller(), status);
    return method.toBuilder(requests, method.getResponseMarshaller()).build();
  }

  @Override
  public InputStream stream(Q request) {
    return requests.stream(request);
  }

  @Override
  public Q parse(InputStream stream) {
    return requests.parse(stream);
  }
}
