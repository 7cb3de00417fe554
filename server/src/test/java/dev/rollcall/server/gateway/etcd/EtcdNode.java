package dev.rollcall.server.gateway.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.TestClient;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** A node with a client of etcd's API. */
final class EtcdNode implements AutoCloseable {
  final RegistryServer server;
  final TestClient client;
  final KVGrpc.KVBlockingStub keys;

  EtcdNode(RegistryServer server) {
    this.server = server;
    client = new TestClient(server.clientAddress());
    keys = KVGrpc.newBlockingStub(client.channel()).withMaxInboundMessageSize(Integer.MAX_VALUE);
  }

  static PutRequest.Builder putOf(String key, String value) {
    return PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
  }

  static RangeRequest.Builder range(String key, String end) {
    return RangeRequest.newBuilder().setKey(copyFromUtf8(key)).setRangeEnd(copyFromUtf8(end));
  }

  /** Returns the revision of the put. */
  long put(String key, String value) {
    return keys.put(putOf(key, value).build()).getHeader().getRevision();
  }

  TestClient.Stream<WatchRequest, WatchResponse> watches() {
    return new TestClient.Stream<>(WatchGrpc.newStub(client.channel())::watch);
  }

  HttpResponse<String> post(String path, String token, String body)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + server.httpAddress() + "/v3/" + path))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", token);
    }
    try (var http = HttpClient.newHttpClient()) {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  @Override
  public void close() {
    client.close();
    server.close();
  }
}
