package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.calls.TextService;
import dev.rollcall.chaos.clients.Cluster;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Sends requests to one listener of an Envoy. Thread-safe. */
final class ListenerClient implements AutoCloseable {
  private final Kind kind;
  private final Target target;
  private final ManagedChannel channel;
  private final HttpRequest request;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build();

  ListenerClient(Kind kind, Target target, int port) {
    this.kind = kind;
    this.target = target;
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port)
            .usePlaintext()
            .directExecutor()
            .disableRetry()
            .build();
    // HttpClient would repeat a GET after a broken connection.
    request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
            .POST(HttpRequest.BodyPublishers.noBody())
            .timeout(Cluster.TIMEOUT)
            .build();
  }

  /** Sends a request, and waits for the response. */
  Call call() {
    long start = System.currentTimeMillis();
    Response response = target.isGrpc() ? callGrpc() : callHttp();
    long took = System.currentTimeMillis() - start;
    return new Call(kind, target.name(), start, took, response.status(), response.text());
  }

  private Response callGrpc() {
    try {
      var options = CallOptions.DEFAULT.withDeadlineAfter(Cluster.TIMEOUT);
      return new Response(
          Call.OK, ClientCalls.blockingUnaryCall(channel, TextService.METHOD, options, "who"));
    } catch (StatusRuntimeException e) {
      return new Response(
          e.getStatus().getCode().name(), String.valueOf(e.getStatus().getDescription()));
    }
  }

  private Response callHttp() {
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      int status = response.statusCode();
      return new Response(status == 200 ? Call.OK : Integer.toString(status), response.body());
    } catch (IOException e) {
      return new Response("no response", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Response("no response", "interrupted");
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
    http.shutdownNow();
  }

  private record Response(String status, String text) {}
}
