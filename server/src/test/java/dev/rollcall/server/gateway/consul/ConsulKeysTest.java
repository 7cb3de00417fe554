package dev.rollcall.server.gateway.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rollcall.server.HttpNode;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.TestClient;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.PutKeyRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests keys, sessions and transactions with Consul's HTTP API. */
class ConsulKeysTest {
  @TempDir private Path directory;

  private RegistryServer server;
  private HttpNode node;

  @BeforeEach
  void start() {
    server = TestNode.single(directory);
    node = new HttpNode(server.httpAddress());
  }

  @AfterEach
  void stop() {
    node.close();
    server.close();
  }

  private String put(String target, String body) {
    return node.send("PUT", "/v1/" + target, body).body();
  }

  private JsonObject get(String key) {
    HttpResponse<String> response = node.get("/v1/kv/" + key);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JsonParser.parseString(response.body()).getAsJsonArray().get(0).getAsJsonObject();
  }

  private static long index(HttpResponse<String> response) {
    return response.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
  }

  private String session(String fields) {
    return JsonParser.parseString(put("session/create", fields))
        .getAsJsonObject()
        .get("ID")
        .getAsString();
  }

  @Test
  void keysAreWrittenReadAndListed() {
    HttpResponse<String> missing = node.get("/v1/kv/config/app/a");
    assertThat(missing.statusCode()).isEqualTo(404);
    assertThat(index(missing)).isPositive();
    assertThat(put("kv/config/app/a?flags=18446744073709551615", "one")).isEqualTo("true");
    assertThat(put("kv/config/app/b", "")).isEqualTo("true");
    assertThat(put("kv/config/application/c", "three")).isEqualTo("true");
    JsonObject found = get("config/app/a");
    assertThat(found.get("Value").getAsString()).isEqualTo("b25l");
    assertThat(found.get("Flags").toString()).isEqualTo("18446744073709551615");
    assertThat(found.has("Session")).isFalse();
    assertThat(get("config/app/b").get("Value").isJsonNull()).isTrue();
    assertThat(node.get("/v1/kv/config/app/a?raw").body()).isEqualTo("one");
    assertThat(node.get("/v1/kv/config/app/?keys").body())
        .isEqualTo("[\"config/app/a\",\"config/app/b\"]");
    assertThat(node.get("/v1/kv/config/?keys&separator=/").body())
        .isEqualTo("[\"config/app/\",\"config/application/\"]");
    assertThat(node.send("DELETE", "/v1/kv/config/app/?recurse", "").body()).isEqualTo("true");
    assertThat(node.get("/v1/kv/?keys").body()).isEqualTo("[\"config/application/c\"]");
  }

  @Test
  void writeWithCasDependsOnTheModifyIndex() {
    assertThat(put("kv/a?cas=0", "1")).isEqualTo("true");
    assertThat(put("kv/a?cas=0", "2")).isEqualTo("false");
    long index = get("a").get("ModifyIndex").getAsLong();
    assertThat(put("kv/a?cas=" + index, "2")).isEqualTo("true");
    assertThat(node.send("DELETE", "/v1/kv/a?cas=" + index, "").body()).isEqualTo("false");
    assertThat(node.get("/v1/kv/a?raw").body()).isEqualTo("2");
  }

  /** Patroni sends some field names in lower case. */
  @Test
  void onlyOneSessionCanHoldALock() {
    String first = session("{\"name\": \"one\", \"ttl\": \"15.0s\", \"lockdelay\": \"0.001s\"}");
    String second = session("{\"TTL\": \"15s\", \"LockDelay\": \"0s\", \"Behavior\": \"delete\"}");
    assertThat(put("kv/leader?acquire=" + first, "one")).isEqualTo("true");
    assertThat(put("kv/leader?acquire=" + first, "one")).isEqualTo("true");
    assertThat(put("kv/leader?acquire=" + second, "other")).isEqualTo("false");
    assertThat(get("leader").get("Session").getAsString()).isEqualTo(first);
    assertThat(get("leader").get("LockIndex").getAsLong()).isEqualTo(1);
    assertThat(put("kv/leader?release=" + second, "")).isEqualTo("false");
    assertThat(put("session/renew/" + first, "")).contains(first, "15.0s");
    assertThat(put("session/destroy/" + first, "")).isEqualTo("true");
    assertThat(get("leader").has("Session")).isFalse();
    assertThat(put("kv/leader?acquire=" + second, "other")).isEqualTo("true");
    assertThat(get("leader").get("LockIndex").getAsLong()).isEqualTo(2);
    assertThat(put("session/destroy/" + second, "")).isEqualTo("true");
    assertThat(node.get("/v1/kv/leader").statusCode()).isEqualTo(404);
    HttpResponse<String> refused = node.send("PUT", "/v1/kv/leader?acquire=" + first, "one");
    assertThat(refused.statusCode()).isEqualTo(500);
    assertThat(refused.body()).startsWith("invalid session");
    assertThat(node.send("PUT", "/v1/session/renew/" + first, "").statusCode()).isEqualTo(404);
  }

  @Test
  void lockOfAnEndedSessionIsAvailableAfterTheLockDelay() {
    String ended = session("{\"TTL\": \"15s\", \"LockDelay\": \"1s\"}");
    String waiting = session("{\"TTL\": \"15s\"}");
    assertThat(put("kv/lock?acquire=" + ended, "")).isEqualTo("true");
    assertThat(put("session/destroy/" + ended, "")).isEqualTo("true");
    assertThat(put("kv/lock?acquire=" + waiting, "")).isEqualTo("false");
    long start = System.nanoTime();
    while (!put("kv/lock?acquire=" + waiting, "").equals("true")) {
      assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(20));
    }
    assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(500));
  }

  private JsonObject transact(String verb, String fields) {
    String operation = "[{\"KV\":{\"Verb\":\"%s\",\"Key\":\"t\"%s}}]".formatted(verb, fields);
    return JsonParser.parseString(put("txn", operation)).getAsJsonObject();
  }

  @Test
  void otherKeysAreNotListedAsSessions() {
    try (var client = new TestClient(server.clientAddress())) {
      var other = PutKeyRequest.newBuilder().setNamespace("consul").setKey("session/x");
      var unused = KeysGrpc.newBlockingStub(client.channel()).putKey(other.build());
    }
    String id = session("{}");
    assertThat(JsonParser.parseString(node.get("/v1/session/list").body()).getAsJsonArray())
        .singleElement()
        .satisfies(it -> assertThat(it.toString()).contains(id));
  }

  /** Terraform treats a write without a result as a failure. */
  @Test
  void transactionReturnsTheWrittenKeys() {
    var results = transact("set", ",\"Value\":\"b25l\"").getAsJsonArray("Results");
    assertThat(results).hasSize(1);
    JsonObject written = results.get(0).getAsJsonObject().getAsJsonObject("KV");
    assertThat(written.get("Value").isJsonNull()).isTrue();
    assertThat(written.get("ModifyIndex")).isEqualTo(get("t").get("ModifyIndex"));
    assertThat(transact("delete", "").getAsJsonArray("Results")).isEmpty();
    String invalid = "[{\"KV\":{\"Verb\":\"set\",\"Key\":\"t\",\"Value\":\"!\"}}]";
    assertThat(node.send("PUT", "/v1/txn", invalid).statusCode()).isEqualTo(400);
    assertThat(node.send("PUT", "/v1/kv/", "x").statusCode()).isEqualTo(400);
    assertThat(node.get("/v1/session/create").statusCode()).isEqualTo(405);
  }

  @Test
  void transactionAcquiresTheLockOfAnEndedSessionAfterTheLockDelay() {
    String ended = session("{\"TTL\": \"15s\", \"LockDelay\": \"1s\"}");
    String waiting = session("{\"TTL\": \"15s\"}");
    assertThat(put("kv/t?acquire=" + ended, "")).isEqualTo("true");
    assertThat(put("session/destroy/" + ended, "")).isEqualTo("true");
    long start = System.nanoTime();
    while (transact("lock", ",\"Session\":\"" + waiting + "\"").get("Results").isJsonNull()) {
      assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(20));
    }
    assertThat(get("t").get("Session").getAsString()).isEqualTo(waiting);
  }

  @Test
  void blockingQueryIgnoresChangesOfOtherKeys() throws Exception {
    put("kv/watched/a", "1");
    long lastIndex = index(node.get("/v1/kv/watched/?recurse"));
    var waiting =
        CompletableFuture.supplyAsync(
            () -> node.get("/v1/kv/watched/?recurse&wait=60s&index=" + lastIndex));
    put("kv/other", "2");
    Assertions.assertThatThrownBy(() -> waiting.get(300, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    put("kv/watched/b", "3");
    HttpResponse<String> response = waiting.get(20, TimeUnit.SECONDS);
    assertThat(response.body()).contains("watched/b");
    assertThat(index(response)).isGreaterThan(lastIndex);
  }

  private long indexOf(String target) {
    return index(node.get("/v1/" + target));
  }

  /** Spring Cloud Consul rebuilds its beans for each new index. */
  @Test
  void indexChangesOnlyWithTheSelectedKeys() {
    long never = indexOf("kv/app/a");
    put("kv/app/a", "1");
    assertThat(indexOf("kv/app/a")).isGreaterThan(never);
    put("kv/app/b", "2");
    var targets = List.of("kv/app/a", "kv/app/?recurse", "kv/app/?keys", "kv/no", "session/list");
    List<Long> before = targets.stream().map(this::indexOf).toList();
    assertThat(before.getFirst()).isEqualTo(get("app/a").get("ModifyIndex").getAsLong());

    put("kv/other", "3");
    node.send("DELETE", "/v1/kv/other", "");
    try (var client = new TestClient(server.clientAddress())) {
      client.register("orders", "o-1", 60_000);
    }

    assertThat(targets.stream().map(this::indexOf)).isEqualTo(before);
    assertThat(indexOf("kv/app/?recurse&wait=10ms&index=" + before.get(1)))
        .isEqualTo(before.get(1));
  }

  @Test
  void deletionRaisesTheIndexAlsoAfterARestart() {
    put("kv/app/a", "1");
    put("kv/app/b", "2");
    long before = indexOf("kv/app/?recurse");
    node.send("DELETE", "/v1/kv/app/a", "");
    long after = indexOf("kv/app/?recurse&index=" + before);
    assertThat(after).isGreaterThan(before);
    put("kv/other", "3");

    stop();
    start();

    assertThat(indexOf("kv/app/?recurse")).isEqualTo(after);
    assertThat(indexOf("kv/app/a")).isEqualTo(after);
  }

  @Test
  void endOfASessionRaisesTheIndexOfItsLocksAndOfTheSessions() {
    String session = session("{}");
    put("kv/lock?acquire=" + session, "");
    long lock = indexOf("kv/lock");
    long sessions = indexOf("session/list");

    put("session/destroy/" + session, "");

    assertThat(indexOf("kv/lock?index=" + lock)).isGreaterThan(lock);
    assertThat(indexOf("session/list?index=" + sessions)).isGreaterThan(sessions);
  }

  @Test
  void blockingQueryForSessionsWaits() throws Exception {
    long seen = indexOf("session/list");
    var waiting = CompletableFuture.supplyAsync(() -> node.get("/v1/session/list?index=" + seen));
    put("kv/other", "2");
    Assertions.assertThatThrownBy(() -> waiting.get(300, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);

    String session = session("{}");

    HttpResponse<String> response = waiting.get(20, TimeUnit.SECONDS);
    assertThat(response.body()).contains(session);
    assertThat(response.headers().firstValue("X-Consul-KnownLeader")).contains("true");
  }

  @Test
  void indexOfAForgottenDeletionIsKeptButNotOneFromBeforeARestore() {
    put("kv/a", "1");
    put("kv/other", "2");
    long later = indexOf("kv/other");

    assertThat(indexOf("kv/a?wait=10ms&index=" + later)).isEqualTo(later);
    assertThat(indexOf("kv/a?index=999999")).isEqualTo(indexOf("kv/a"));
  }

  @Test
  void unusualRequestsAreAnsweredAsByConsul() {
    assertThat(node.get("/v1/kv/?keys").body()).isEqualTo("[]");
    assertThat(node.send("DELETE", "/v1/kv/none?cas=5", "").body()).isEqualTo("true");
    put("kv/t/a", "1");
    assertThat(node.get("/v1/kv/t/?recurse&raw").body()).startsWith("[{");
    assertThat(put("kv/?recurse", "")).isEqualTo("Missing key name");
    assertThat(put("kv/t/a?cas=0&release=x", "")).startsWith("Conflicting flags");
    assertThat(node.send("PUT", "/v1/kv/big", "x".repeat((512 << 10) + 1)).statusCode())
        .isEqualTo(413);
    assertThat(node.get("/v1/session/info/").statusCode()).isEqualTo(400);
  }

  private static String operation(String verb, String key, String session) {
    return "{\"KV\":{\"Verb\":\"%s\",\"Key\":\"%s\",\"Flags\":1,\"Session\":\"%s\"}}"
        .formatted(verb, key, session);
  }

  private HttpResponse<String> transact(String... operations) {
    return node.send("PUT", "/v1/txn", "[" + String.join(",", operations) + "]");
  }

  private HttpResponse<String> transact(int count, String verb, String session) {
    return transact(
        IntStream.range(0, count)
            .mapToObj(i -> operation(verb, "k" + i, session))
            .collect(Collectors.joining(",")));
  }

  @Test
  void transactionHas128OperationsOfAnyKind() {
    String session = session("{}");
    for (String verb : List.of("get-or-empty", "set", "lock", "unlock", "get", "delete")) {
      assertThat(transact(128, verb, session).statusCode()).as(verb).isEqualTo(200);
    }
    assertThat(transact(129, "get-or-empty", "").statusCode()).isEqualTo(413);
  }

  @Test
  void readsOfATransactionSeeOnlyItsEarlierWrites() {
    var results =
        JsonParser.parseString(
                transact(
                        operation("get-or-empty", "t/a", ""),
                        operation("set", "t/a", ""),
                        operation("get-tree", "t/", ""))
                    .body())
            .getAsJsonObject()
            .getAsJsonArray("Results");

    long written = get("t/a").get("ModifyIndex").getAsLong();
    assertThat(results)
        .extracting(it -> it.getAsJsonObject().getAsJsonObject("KV").get("ModifyIndex").getAsLong())
        .containsExactly(0L, written, written);
  }

  @Test
  void transactionReportsAllFailedOperations() {
    HttpResponse<String> response =
        transact(
            operation("set", "a", ""),
            operation("lock", "b", "8b081cb9-31c7-0748-f816-99c4bdcb1391"),
            operation("set", "", ""));

    assertThat(response.statusCode()).isEqualTo(409);
    assertThat(response.body())
        .contains("\"OpIndex\":1,\"What\":\"invalid session", "\"OpIndex\":2,\"What\":\"Must");
    assertThat(node.get("/v1/kv/a").statusCode()).isEqualTo(404);
    assertThat(transact(operation("get", "a", "")).body()).contains("\"KnownLeader\":true");
  }

  @Test
  void transactionIsAtomic() {
    put("kv/a", "1");
    String transaction =
        """
        [{"KV": {"Verb": "check-not-exists", "Key": "b"}},
         {"KV": {"Verb": "set", "Key": "b", "Value": "Mg=="}},
         {"KV": {"Verb": "get", "Key": "a"}}]
        """;
    assertThat(node.send("PUT", "/v1/txn", transaction).body())
        .contains("\"Value\":\"MQ==\"", "\"Errors\":null");
    HttpResponse<String> second = node.send("PUT", "/v1/txn", transaction);
    assertThat(second.statusCode()).isEqualTo(409);
    assertThat(second.body()).contains("\"OpIndex\":0", "key \\\"b\\\" exists");
  }
}
