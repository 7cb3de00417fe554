package dev.rollcall.chaos.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** The gRPC service of all instances: request and response are lines of text. */
public final class TextService {
  private static final int STOP_SECONDS = 5;

  /** The only method, with a text as request and response. */
  public static final MethodDescriptor<String, String> METHOD =
      MethodDescriptor.newBuilder(new Text(), new Text())
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("application.Service/Request")
          .build();

  private TextService() {}

  /**
   * Starts a server on loopback.
   *
   * @param port the port; 0 for any free port
   * @param threads the executor for responses
   */
  public static Server start(int port, UnaryOperator<String> handler, Executor threads)
      throws IOException {
    var method =
        ServerCalls.<String, String>asyncUnaryCall((request, call) -> {
          try {
            call.onNext(handler.apply(request));
            call.onCompleted();
          } catch (StatusRuntimeException e) {
            call.onError(e);
          }
        });
    return NettyServerBuilder.forAddress(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
        .executor(threads)
        .addService(
            ServerServiceDefinition.builder("application.Service")
                .addMethod(METHOD, method)
                .build())
        .build()
        .start();
  }

  /** Stops a server when the pending calls are answered. */
  public static void stop(Server server) {
    server.shutdown();
    try {
      server.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static final class Text implements MethodDescriptor.Marshaller<String> {
    @Override
    public InputStream stream(String text) {
      return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    @Override
    public String parse(InputStream stream) {
      try {
        return new String(stream.readAllBytes(), UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
