package dev.rollcall.server.gateway.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import dev.rollcall.server.TestNode;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ids, refusals and progress of watches. */
class EtcdWatchTest {
  private static final WatchRequest PROGRESS =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  @TempDir private Path directory;

  private EtcdNode node;

  @BeforeEach
  void start() {
    node = new EtcdNode(TestNode.single(directory.resolve("new")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void progressHasTheRevisionOfTheLastWriteToAnyKey() {
    var watches = node.watches();
    watches.send(create(watch("a")));
    watches.next();
    // More requests than a stream reads in advance.
    for (int i = 0; i < 100; i++) {
      long revision = node.put("other", "" + i);
      watches.send(PROGRESS);
      WatchResponse progress = watches.next();
      assertThat(List.of(progress.getWatchId(), progress.getHeader().getRevision()))
          .containsExactly(-1L, revision);
    }
  }

  @Test
  void progressFollowsThePastEventsOfANewWatch() {
    long first = node.put("a", "");
    long last = node.put("other", "");
    var watches = node.watches();
    watches.send(create(watch("a").setStartRevision(first)));
    watches.send(PROGRESS);

    assertThat(watches.next().getCreated()).isTrue();
    assertThat(watches.next().getEventsCount()).isEqualTo(1);
    assertThat(watches.next().getHeader().getRevision()).isEqualTo(last);
  }

  @Test
  void thereIsNoProgressBeforeTheStartOfAWatch() {
    var watches = node.watches();
    watches.send(create(watch("a").setStartRevision(50)));
    watches.send(PROGRESS);
    assertThat(watches.next().getCreated()).isTrue();

    watches.send(create(watch("b")));
    assertThat(watches.next().getCreated()).isTrue();
  }

  @Test
  void invalidWatchIsRefusedAlone() {
    var watches = node.watches();
    watches.send(create(watch("a")));
    watches.next();
    for (var invalid :
        List.of(
            watch("x\ty"),
            watch("k".repeat(2_000) + "a").setRangeEnd(copyFromUtf8("k".repeat(2_000) + "b")))) {
      watches.send(create(invalid));
      assertRefused(watches.next(), "key");
    }
    node.put("a", "");
    assertThat(watches.next().getEventsCount()).isEqualTo(1);
  }

  @Test
  void watchHasTheIdThatItsClientChooses() {
    var watches = node.watches();
    watches.send(create(withId(1, watch("a"))));
    assertThat(watches.next().getWatchId()).isEqualTo(1);
    watches.send(create(withId(1, watch("b"))));
    assertRefused(watches.next(), "duplicate watch ID");
    for (long assigned : List.of(0L, 2L)) {
      watches.send(create(watch("c")));
      assertThat(watches.next().getWatchId()).isEqualTo(assigned);
    }

    watches.send(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(1))
            .build());
    WatchResponse canceled = watches.next();
    assertThat(canceled.getCanceled()).isTrue();
    assertThat(canceled.getWatchId()).isEqualTo(1);
  }

  /** The node closes the response when it finds that the client has closed its side. */
  @Test
  void silentJsonWatchSendsNothingAndEndsWithItsClient() throws IOException {
    String body = "{\"create_request\":{\"key\":\"YQ==\",\"watch_id\":5}}";
    var address = node.server.httpAddress();
    try (var socket = new Socket(address.host(), address.port())) {
      socket.setSoTimeout(60_000);
      String head =
          "POST /v3/watch HTTP/1.0\r\nHost: " + address + "\r\nContent-Length: " + body.length();
      socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(UTF_8));
      socket.shutdownOutput();

      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .endsWith("\"watch_id\":\"5\",\"created\":true}}\n");
    }
  }

  private static void assertRefused(WatchResponse response, String reason) {
    assertThat(response.getCreated() && response.getCanceled()).isTrue();
    assertThat(response.getWatchId()).isEqualTo(-1);
    assertThat(response.getCancelReason()).contains(reason);
  }

  private static WatchCreateRequest.Builder watch(String key) {
    return WatchCreateRequest.newBuilder().setKey(copyFromUtf8(key));
  }

  private static WatchCreateRequest.Builder withId(long id, WatchCreateRequest.Builder watch) {
    var field = UnknownFieldSet.Field.newBuilder().addVarint(id).build();
    return watch.setUnknownFields(UnknownFieldSet.newBuilder().addField(7, field).build());
  }

  private static WatchRequest create(WatchCreateRequest.Builder watch) {
    return WatchRequest.newBuilder().setCreateRequest(watch).build();
  }
}
