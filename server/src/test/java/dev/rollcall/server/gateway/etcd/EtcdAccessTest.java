package dev.rollcall.server.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.server.TestAccess;
import dev.rollcall.server.TestNode;
import dev.rollcall.v1.AccessMode;
import dev.rollcall.v1.Grant;
import dev.rollcall.v1.Right;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins and tokens as etcd's clients send them. */
class EtcdAccessTest {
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
  void failedLogInSaysWhetherATokenIsNeeded() {
    assertThatThrownBy(() -> logIn("ann"))
        .hasMessage("FAILED_PRECONDITION: etcdserver: authentication is not enabled");
    new TestAccess(node.client, directory.resolve("new")).setMode(AccessMode.ACCESS_MODE_ENFORCE);
    assertThatThrownBy(() -> logIn("bob"))
        .hasMessage(
            "INVALID_ARGUMENT: etcdserver: authentication failed, invalid user ID or password");
  }

  @Test
  void jsonAcceptsATokenWithoutAScheme() throws Exception {
    var access = new TestAccess(node.client, directory.resolve("new"));
    String token =
        access.allow(
            "patroni",
            Grant.newBuilder()
                .setRight(Right.RIGHT_READ_KEYS)
                .setNamespace("etcd")
                .setName("*")
                .build());
    access.setMode(AccessMode.ACCESS_MODE_ENFORCE);

    assertThat(node.post("kv/range", token, "{\"key\":\"YQ==\"}").statusCode()).isEqualTo(200);
    assertThat(node.post("kv/range", token + "0", "{\"key\":\"YQ==\"}").body())
        .contains("etcdserver: invalid auth token");
  }

  private void logIn(String name) {
    AuthGrpc.newBlockingStub(node.client.channel())
        .authenticate(AuthenticateRequest.newBuilder().setName(name).setPassword("wrong").build());
  }
}
