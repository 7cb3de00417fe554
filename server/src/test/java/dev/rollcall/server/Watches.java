package dev.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.v1.CancelWatch;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.WatchDelta;
import dev.rollcall.v1.WatchRequest;
import dev.rollcall.v1.WatchResponse;
import java.util.ArrayList;
import java.util.List;

/** Creates the requests of watch streams, and reads their responses. */
final class Watches {
  private Watches() {}

  /**
   * Waits for the next message. Skips freshness and progress messages, whose times depend on the
   * machine.
   */
  static WatchResponse next(TestClient.Stream<WatchRequest, WatchResponse> watch) {
    WatchResponse response = watch.next();
    while (response.hasFreshness() || response.hasProgress()) {
      response = watch.next();
    }
    return response;
  }

  /**
   * Waits for the next deltas. A node puts all that are ready into one message, so the number of
   * messages depends on the machine.
   */
  static List<WatchDelta> nextDeltas(
      TestClient.Stream<WatchRequest, WatchResponse> watch, int count) {
    var deltas = new ArrayList<WatchDelta>();
    while (deltas.size() < count) {
      WatchResponse response = next(watch);
      assertThat(response.getResponseCase()).isEqualTo(WatchResponse.ResponseCase.DELTAS);
      deltas.addAll(response.getDeltas().getDeltasList());
    }
    assertThat(deltas).hasSize(count);
    return deltas;
  }

  static WatchDelta nextDelta(TestClient.Stream<WatchRequest, WatchResponse> watch) {
    return nextDeltas(watch, 1).getFirst();
  }

  static WatchRequest create(long watchId, String service) {
    return create(CreateWatch.newBuilder().setWatchId(watchId).setService(service));
  }

  static WatchRequest create(CreateWatch.Builder create) {
    return WatchRequest.newBuilder().setCreate(create).build();
  }

  static WatchRequest cancel(long watchId) {
    return WatchRequest.newBuilder()
        .setCancel(CancelWatch.newBuilder().setWatchId(watchId))
        .build();
  }
}
