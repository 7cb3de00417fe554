package dev.rollcall.server;

import static dev.rollcall.server.TestClient.instance;
import static dev.rollcall.server.TestClient.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rollcall.v1.AckRevision;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.DeleteKeysRequest;
import dev.rollcall.v1.DeregisterRequest;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.PutKeyRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RemoveCause;
import dev.rollcall.v1.UpdateRequest;
import dev.rollcall.v1.WatchDelta;
import dev.rollcall.v1.WatchRequest;
import dev.rollcall.v1.WatchScope;
import dev.rollcall.v1.WatchSnapshot;
import org.junit.jupiter.api.Test;

/** Tests watches in mode STATE with a filter, or with another scope than one service, over gRPC. */
class WatchScopesTest extends OnOneNode {

  @Test
  void instanceThatNoLongerMatchesTheFilterIsRemovedAndCanReturn() {
    long first = client.register("fits", "i-1", 60_000).getHeader().getRevision();
    client.register("fits", "i-2", 60_000);
    setWeight("fits", "i-2", 2);
    var watch = client.watch();
    watch.send(Watches.create(create("fits").setFilter("weight != 2")));
    Watches.next(watch);
    assertThat(Watches.next(watch).getSnapshot().getInstancesList())
        .extracting(Instance::getInstanceId)
        .containsExactly("i-1");

    setWeight("fits", "i-2", 2);
    setWeight("fits", "i-1", 2);
    WatchDelta removal = Watches.nextDelta(watch);
    assertThat(removal.getPreviousRevision()).isGreaterThan(first);
    assertThat(removal.getRemoves(0).getInstanceId()).isEqualTo("i-1");
    assertThat(removal.getRemoves(0).getCause()).isEqualTo(RemoveCause.REMOVE_CAUSE_FILTERED);
    setWeight("fits", "i-2", 3);
    WatchDelta addition = Watches.nextDelta(watch);
    assertThat(addition.getPreviousRevision()).isEqualTo(removal.getRevision());
    assertThat(addition.getUpserts(0).getInstanceId()).isEqualTo("i-2");
    watch.end();
  }

  @Test
  void singleInstanceIsWatched() {
    client.register("one", "i-1", 60_000);
    var watch = client.watch();
    watch.send(
        Watches.create(
            create("one").setScope(WatchScope.WATCH_SCOPE_INSTANCE).setInstanceId("i-2")));
    Watches.next(watch);
    assertThat(Watches.next(watch).getSnapshot().getInstancesList()).isEmpty();
    client.register("one", "i-3", 60_000);
    long second = client.register("one", "i-2", 60_000).getHeader().getRevision();

    WatchDelta delta = Watches.nextDelta(watch);
    assertThat(delta.getRevision()).isEqualTo(second);
    assertThat(delta.getUpserts(0).getInstanceId()).isEqualTo("i-2");
    watch.end();
  }

  @Test
  void watchOfManyServicesReturnsEachServiceAndThenTheirChanges() {
    client.register("wide-a", "i-1", 60_000);
    client.register("wide-b", "i-1", 60_000);
    client.register("narrow", "i-1", 60_000);
    var watch = client.watch();
    watch.send(Watches.create(create("WIDE-").setScope(WatchScope.WATCH_SCOPE_SERVICES)));
    Watches.next(watch);
    WatchSnapshot a = Watches.next(watch).getSnapshot();
    assertThat(a.getService()).isEqualTo("wide-a");
    assertThat(a.getLast()).isFalse();
    WatchSnapshot b = Watches.next(watch).getSnapshot();
    assertThat(b.getService()).isEqualTo("wide-b");
    assertThat(b.getInstances(0).getInstanceId()).isEqualTo("i-1");
    WatchSnapshot last = Watches.next(watch).getSnapshot();
    assertThat(last.getLast()).isTrue();
    assertThat(last.getRevision()).isGreaterThanOrEqualTo(b.getRevision());

    // A revision that changes two services has two deltas. The first one has the flag `more`.
    long revision =
        client
            .registration()
            .register(
                RegisterRequest.newBuilder()
                    .addInstances(instance("wide-b", "i-2"))
                    .addInstances(instance("wide-c", "i-1"))
                    .setTtlMillis(60_000)
                    .build())
            .getHeader()
            .getRevision();
    var deltas = Watches.nextDeltas(watch, 2);
    assertThat(deltas).extracting(WatchDelta::getService).containsExactly("wide-b", "wide-c");
    assertThat(deltas).extracting(WatchDelta::getMore).containsExactly(true, false);
    assertThat(deltas).extracting(WatchDelta::getRevision).containsOnly(revision);
    assertThat(deltas)
        .extracting(WatchDelta::getPreviousRevision)
        .containsExactly(b.getRevision(), 0L);
    watch.end();
  }

  @Test
  void namesAreAddedWithTheFirstAndRemovedWithTheLastInstance() {
    client.register("name-a", "i-1", 60_000);
    var watch = client.watch();
    watch.send(Watches.create(create("name-").setScope(WatchScope.WATCH_SCOPE_SERVICE_NAMES)));
    Watches.next(watch);
    assertThat(Watches.next(watch).getSnapshot().getNamesList()).containsExactly("name-a");
    client.register("name-B", "i-1", 60_000);
    client.register("name-b", "i-2", 60_000);
    deregister("name-a", "i-1");

    var deltas = Watches.nextDeltas(watch, 2);
    assertThat(deltas.getFirst().getNamesAddedList()).containsExactly("name-B");
    assertThat(deltas.getLast().getNamesRemovedList()).containsExactly("name-a");
    watch.end();
  }

  @Test
  void keysCanBeWatchedInModeState() {
    put("cfg/a", "1");
    put("cfg/b", "1");
    var watch = client.watch();
    watch.send(Watches.create(create("").setScope(WatchScope.WATCH_SCOPE_KEYS).setKey("cfg/")));
    Watches.next(watch);
    WatchSnapshot snapshot = Watches.next(watch).getSnapshot();
    assertThat(snapshot.getKeysList())
        .extracting(key -> key.getKey())
        .containsExactly("cfg/a", "cfg/b");
    assertThat(snapshot.getLast()).isTrue();
    watch.send(
        Watches.create(
            create("").setWatchId(2).setScope(WatchScope.WATCH_SCOPE_KEY).setKey("cfg/c")));
    Watches.next(watch);
    assertThat(Watches.next(watch).getSnapshot().getKeysList()).isEmpty();

    keys().deleteKeys(DeleteKeysRequest.newBuilder().setKey("cfg/a").build());
    WatchDelta deleted = Watches.nextDelta(watch);
    assertThat(deleted.getKeysDeleted(0).getKey()).isEqualTo("cfg/a");
    assertThat(deleted.getPreviousRevision()).isEqualTo(snapshot.getRevision());
    put("cfg/c", "2");
    for (int i = 0; i < 2; i++) {
      assertThat(Watches.nextDelta(watch).getKeysPut(0).getKey()).isEqualTo("cfg/c");
    }
    watch.end();
  }

  @Test
  void propagationTimeIsMeasuredFromAcknowledgements() {
    var watch = client.watch();
    watch.send(Watches.create(create("measured")));
    Watches.next(watch);
    Watches.next(watch);
    double before = Scrape.value(server, "rollcall_watch_propagation_seconds_count");
    client.register("measured", "i-1", 60_000);
    long revision = Watches.nextDelta(watch).getRevision();
    for (int i = 0; i < 2; i++) {
      // Repeating an acknowledgement adds no measurement.
      watch.send(
          WatchRequest.newBuilder()
              .setAck(AckRevision.newBuilder().setRevision(revision).setAppliedMicrosAgo(1))
              .build());
    }

    Scrape.await(server, "rollcall_watch_propagation_seconds_count", before + 1);
    watch.end();
  }

  private KeysGrpc.KeysBlockingStub keys() {
    return KeysGrpc.newBlockingStub(client.channel());
  }

  private void put(String key, String value) {
    var unused =
        keys()
            .putKey(
                PutKeyRequest.newBuilder()
                    .setKey(key)
                    .setValue(ByteString.copyFromUtf8(value))
                    .build());
  }

  private void setWeight(String service, String id, int weight) {
    var unused =
        client
            .registration()
            .update(UpdateRequest.newBuilder().setKey(key(service, id)).setWeight(weight).build());
  }

  private void deregister(String service, String id) {
    var unused =
        client
            .registration()
            .deregister(DeregisterRequest.newBuilder().setKey(key(service, id)).build());
  }

  private static CreateWatch.Builder create(String service) {
    return CreateWatch.newBuilder().setWatchId(1).setService(service);
  }
}
