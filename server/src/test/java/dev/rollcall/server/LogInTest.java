package dev.rollcall.server;

import static dev.rollcall.server.TestAccess.grant;
import static dev.rollcall.server.TestClient.refusal;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.request.Credential;
import dev.rollcall.store.access.AccessTable;
import dev.rollcall.store.access.AccessToken;
import dev.rollcall.store.base.OrderedStore;
import dev.rollcall.store.codec.AccessCodec;
import dev.rollcall.store.rocks.RocksOrderedStore;
import dev.rollcall.v1.AccessGrpc;
import dev.rollcall.v1.AccessMode;
import dev.rollcall.v1.EditAccessRequest;
import dev.rollcall.v1.EditAccessResponse;
import dev.rollcall.v1.GetAccessRequest;
import dev.rollcall.v1.InitAccessRequest;
import dev.rollcall.v1.LogInRequest;
import dev.rollcall.v1.Right;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins, logouts and {@code access init} at a running node. */
@SuppressWarnings("NullAway.Init") // Each test starts the node with its own settings.
class LogInTest {
  private static final String PASSWORD = "the first password of ann";

  @TempDir Path directory;

  private RegistryServer server;
  private TestClient anonymous;
  private HttpNode http;
  private TestAccess access;

  private void start(String... flags) {
    connect(TestNode.single(directory, flags));
  }

  private void connect(RegistryServer started) {
    server = started;
    anonymous = new TestClient(server.clientAddress());
    http = new HttpNode(server.httpAddress());
  }

  private void startClosed(String... flags) {
    start(flags);
    access = new TestAccess(anonymous, directory);
    access.allow("ann", grant(Right.RIGHT_READ, "*"));
    setPassword(access.stub(), PASSWORD);
    access.setMode(AccessMode.ACCESS_MODE_ENFORCE);
  }

  @AfterEach
  void stop() {
    http.close();
    anonymous.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"another password of ann", ""})
  void changedOrClearedPasswordEndsItsLogInsButNoOtherToken(String password) {
    startClosed();
    String ofLogIn = logIn();
    String given = access.createToken("ann", 60_000);
    assertThat(lookUp(ofLogIn)).isEqualTo(200);

    assertThat(setPassword(access.stub(), password).getWarningsList()).isEmpty();

    assertThat(lookUp(ofLogIn)).isEqualTo(401);
    stop();
    start();
    assertThat(Stream.of(ofLogIn, given).map(this::lookUp)).containsExactly(401, 200);
  }

  @Test
  void logOutEndsOnlyItsOwnLogIn() {
    startClosed();
    String first = logIn();
    String second = logIn();
    String given = access.createToken("ann", 0);

    assertThat(logOut(first).body()).contains("\"revoked\":true");
    assertThat(logOut(given).body()).doesNotContain("\"revoked\":true");

    assertThat(Stream.of(first, second, given).map(this::lookUp)).containsExactly(401, 200, 200);
    String withoutSecret = second.substring(0, "rct_".length() + 13) + "a".repeat(43);
    assertThat(logOut(withoutSecret).statusCode()).isEqualTo(200);
    assertThat(lookUp(second)).isEqualTo(200);
  }

  @Test
  void rulesShowWhenATokenWasCreatedAndUsed() {
    startClosed();
    String id = logIn().split("_", -1)[1];
    String used = access.createToken("ann", 0);
    lookUp(used);

    var tokens = access.stub().getAccess(GetAccessRequest.getDefaultInstance()).getTokensList();

    assertThat(tokens).allMatch(token -> token.getCreatedMillis() > 0);
    assertThat(tokens)
        .filteredOn(token -> token.getRole().equals("ann") && token.getLastUsedMillis() > 0)
        .singleElement()
        .matches(token -> used.contains(token.getId()));
    assertThat(tokens)
        .filteredOn(token -> token.getLogInAddress().equals("127.0.0.1"))
        .singleElement()
        .matches(token -> token.getId().equals(id));
  }

  @Test
  void newPasswordWarnsOfLogInsAtAnOlderFeatureLevel() {
    var admin = administratorAtLevel(4);
    setPassword(admin, PASSWORD);
    String id = logIn().split("_", -1)[1];

    assertThat(setPassword(admin, "").getWarningsList()).singleElement().asString().contains(id);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5})
  void accessInitWorksWhenTheRulesAreFull(int level) {
    var unused = administratorAtLevel(level);
    stop();
    // At level 5 no token has to make room, so these need not expire.
    fillTokens(level == 5 ? 0 : System.currentTimeMillis() + 3_600_000);
    start();

    String token = TestAccess.createAdministrator(anonymous, directory);

    assertThat(as(token).getAccess(GetAccessRequest.getDefaultInstance()).getTokensCount())
        .isEqualTo(AccessTable.TOKENS_MAX + (level == 5 ? 1 : 0));
  }

  @Test
  void wrongKeysAndPasswordsCountAsRequestsAndGetOneLineEach() throws IOException {
    Path audit = directory.resolve("audit.jsonl");
    start("--audit-file=" + audit, "--caller-requests-max=1");
    var stranger = AccessGrpc.newBlockingStub(anonymous.channel());
    var wrongKey = InitAccessRequest.newBuilder().setKey("wrong").build();

    assertThat(refusal(() -> stranger.logIn(password("wrong")))).contains("UNAUTHENTICATED");
    var answers = new ArrayList<String>();
    while (!answers.contains("UNAUTHENTICATED UNAUTHENTICATED")
        || !answers.contains("RESOURCE_EXHAUSTED OVERLOADED")) {
      answers.add(refusal(() -> stranger.initAccess(wrongKey)));
    }

    server.close();
    assertThat(Files.readAllLines(audit))
        .satisfiesExactly(
            line -> assertThat(line).contains("\"login\"", "\"target\":\"ann\"", "\"caller\":\"\""),
            line -> assertThat(line).contains("\"access.init\"", "UNAUTHENTICATED"));
  }

  @Test
  void wrongPasswordsBehindAProxyDelayOnlyTheirOwnCaller() throws IOException {
    Path audit = directory.resolve("audit.jsonl");
    startClosed("--http-proxies=127.0.0.1", "--audit-file=" + audit);
    while (logInFrom("192.0.2.66", "wrong") != 503) {
      // The fifth wrong password starts the delay.
    }

    assertThat(logInFrom("192.0.2.7", PASSWORD)).isEqualTo(200);

    server.close();
    assertThat(Files.readString(audit)).contains("\"192.0.2.66:0\"", "\"192.0.2.7:0\"");
  }

  @Test
  void strangerCannotTellWhichNamesHaveAPassword() {
    startClosed();
    assertThat(check("ann")).isEqualTo(check("bob").replace("bob", "ann"));
  }

  private String check(String name) {
    String basic = Base64.getEncoder().encodeToString((name + ":wrong").getBytes(UTF_8));
    var request = http.request("/v1/access/check").header("Authorization", "Basic " + basic);
    return http.exchange(request.GET()).body();
  }

  private void fillTokens(long expiresMillis) {
    var rows = new ArrayList<OrderedStore.Operation>();
    for (int i = 1; i < AccessTable.TOKENS_MAX; i++) {
      var token = new AccessToken("t" + i, Credential.hash(""), "ann", expiresMillis);
      rows.add(
          new OrderedStore.Operation.Put(
              ("t" + token.id()).getBytes(UTF_8), AccessCodec.toMessage(token).toByteArray()));
    }
    try (var store = RocksOrderedStore.open(directory.resolve("state"))) {
      store.write(new OrderedStore.Batch(rows));
      store.flush();
    }
  }

  private AccessGrpc.AccessBlockingStub administratorAtLevel(int level) {
    connect(TestNode.atLevel(directory, level));
    return as(TestAccess.createAdministrator(anonymous, directory));
  }

  private AccessGrpc.AccessBlockingStub as(String token) {
    return AccessGrpc.newBlockingStub(TestAccess.withToken(anonymous.channel(), token));
  }

  private static EditAccessResponse setPassword(AccessGrpc.AccessBlockingStub admin, String text) {
    return admin.editAccess(EditAccessRequest.newBuilder().setPassword(password(text)).build());
  }

  private static LogInRequest password(String text) {
    return LogInRequest.newBuilder().setName("ann").setPassword(text).build();
  }

  private String logIn() {
    return AccessGrpc.newBlockingStub(anonymous.channel()).logIn(password(PASSWORD)).getToken();
  }

  private int logInFrom(String address, String password) {
    String body = "{\"name\": \"ann\", \"password\": \"%s\"}".formatted(password);
    var request = http.request("/v1/login").header("X-Forwarded-For", address);
    return http.exchange(request.POST(BodyPublishers.ofString(body))).statusCode();
  }

  private HttpResponse<String> logOut(String token) {
    var request = http.request("/v1/logout").header("Authorization", "Bearer " + token);
    return http.exchange(request.POST(BodyPublishers.noBody()));
  }

  private int lookUp(String token) {
    var request = http.request("/v1/services").header("Authorization", "Bearer " + token);
    return http.exchange(request.GET()).statusCode();
  }
}
