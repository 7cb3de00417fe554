package dev.rollcall.server;

import static dev.rollcall.server.TestClient.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rollcall.server.config.ExitCode;
import dev.rollcall.server.config.StartFailure;
import dev.rollcall.server.gateway.Protocols;
import dev.rollcall.store.command.Features;
import dev.rollcall.testkit.node.FreePorts;
import dev.rollcall.v1.AddMemberRequest;
import dev.rollcall.v1.RaiseFeatureLevelRequest;
import dev.rollcall.v1.RaiseFeatureLevelResponse;
import dev.rollcall.v1.StatusRequest;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three nodes one after the other, with real sockets and disks. */
class UpgradeTest {
  private static final Features OLD = new Features(1, command -> 1);
  private static final Features NEW = new Features(2, command -> 1);
  private static final int JOINING = 3;
  private static final String ADVICE =
      "needs feature level 2, this version supports levels up to 1: start a newer version";

  @TempDir Path directory;

  private final List<Integer> peerPorts = FreePorts.choose(4);
  private final List<RegistryServer> servers = new ArrayList<>();

  @BeforeEach
  void start() {
    var starting = IntStream.range(0, 3).mapToObj(i -> starting(i, i == 2 ? OLD : NEW)).toList();
    starting.forEach(server -> servers.add(server.join()));
  }

  @AfterEach
  void stop() {
    servers.forEach(RegistryServer::close);
  }

  @Test
  void levelIsRaisedWhenEveryMemberSupportsItAndOlderVersionsAreThenRefused() {
    try (var client = new TestClient(servers.getFirst().clientAddress())) {
      client.register("orders", "i-1", 60_000);
      assertThat(raiseFailure(client))
          .contains("FEATURE_LEVEL_UNSUPPORTED", servers.get(2).nodeId().toString());
      assertThat(levels(servers.get(2))).containsExactly(1, 1);

      var before = servers.remove(2);
      before.close();
      assertThat(raiseFailure(client)).contains("MEMBER_UNREACHABLE", before.nodeId().toString());
      assertThat(levels(servers.get(1))).containsExactly(1, 2);

      servers.add(starting(2, NEW).join());
      assertThat(raise(client, 2)).isEqualTo(raised(2, false));
      assertThat(raise(client, 2)).isEqualTo(raised(2, true));
      assertThat(refusal(() -> raise(client, 1))).isEqualTo("FAILED_PRECONDITION INVALID_CHANGE");
      servers.forEach(server -> {
        try (var nodeClient = new TestClient(server.clientAddress())) {
          nodeClient.resolve("orders"); // waits until this node has applied the new level
        }
        assertThat(levels(server)).containsExactly(2, 2);
      });

      servers.remove(2).close();
      assertThat(failure(starting(2, OLD))).contains(ADVICE);
      servers.add(starting(2, NEW).join());
      assertThat(client.ids("orders")).containsExactly("i-1");
    }
  }

  @Test
  void newClusterBeginsAtTheLevelThatAllInitialMembersSupport() {
    stop();
    servers.clear();
    var later = new Features(3, command -> 1);
    IntStream.range(0, 3)
        .mapToObj(i ->
            starting("new" + i, i == 2 ? NEW : later, TestNode.member(peerPorts.subList(0, 3), i)))
        .toList()
        .forEach(server -> servers.add(server.join()));

    for (RegistryServer server : servers) {
      try (var client = new TestClient(server.clientAddress())) {
        client.register("orders", "i-" + servers.indexOf(server), 60_000);
        client.resolve("orders");
      }
      assertThat(server.storeStatus().featureLevel()).isEqualTo(2);
    }
  }

  @Test
  void onlyANewNodeBeginsAtTheLevelOfThisVersion() {
    int current = Features.CURRENT.supported();
    try (var fresh = TestNode.single(directory.resolve("fresh"));
        var upgraded = TestNode.atLevel(directory.resolve("upgraded"), 1)) {
      assertThat(fresh.storeStatus().foundingLevel()).isEqualTo(current);
      assertThat(levels(fresh)).containsExactly(current, current);
      assertThat(levels(upgraded)).containsExactly(1, current);
    }
  }

  @Test
  void nodeThatDoesNotSupportTheLevelIsNotAdded() {
    servers.remove(2).close();
    servers.add(starting(2, NEW).join());
    try (var client = new TestClient(servers.getFirst().clientAddress())) {
      // 0 requests the highest level that the leader supports.
      assertThat(raise(client, 0)).isEqualTo(raised(2, false));
      CompletableFuture<RegistryServer> joining = startJoining("old", OLD);
      assertThat(refusalOfMember(joining, client)).contains("FEATURE_LEVEL_UNSUPPORTED");
      assertThat(servers.getFirst().raftStatus().configuration().members()).hasSize(3);
    }
  }

  private CompletableFuture<RegistryServer> starting(int number, Features features) {
    return starting("n" + number, features, TestNode.member(peerPorts.subList(0, 3), number));
  }

  private CompletableFuture<RegistryServer> startJoining(String name, Features features) {
    return starting(
        name,
        features,
        "--peer-listen=127.0.0.1:" + peerPorts.get(JOINING),
        "--join=127.0.0.1:" + peerPorts.getFirst());
  }

  private CompletableFuture<RegistryServer> starting(
      String name, Features features, String... flags) {
    var config = TestNode.config(directory.resolve(name), flags);
    return CompletableFuture.supplyAsync(
        () ->
            TestNode.start(
                config, UnaryOperator.identity(), new Software(features, Protocols.CURRENT)),
        task -> Thread.ofPlatform().daemon().start(task));
  }

  private static String failure(CompletableFuture<RegistryServer> starting) {
    var failure =
        (StartFailure)
            starting
                .thenCompose(RegistryServer::failed)
                .handle((ended, failed) -> failed == null ? ended : failed.getCause())
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    assertThat(failure.exitCode()).isEqualTo(ExitCode.DATA_DIRECTORY);
    return failure.line();
  }

  private static RaiseFeatureLevelResponse raise(TestClient client, int level) {
    var request = RaiseFeatureLevelRequest.newBuilder().setLevel(level).build();
    return client.cluster().raiseFeatureLevel(request).toBuilder().clearHeader().build();
  }

  private static RaiseFeatureLevelResponse raised(int level, boolean already) {
    return RaiseFeatureLevelResponse.newBuilder().setLevel(level).setAlready(already).build();
  }

  private static String raiseFailure(TestClient client) {
    return String.valueOf(
        catchThrowableOfType(StatusRuntimeException.class, () -> raise(client, 2)).getMessage());
  }

  /**
   * Returns the level of the cluster and the highest level that the node supports, as the node
   * reports them.
   */
  private static List<Integer> levels(RegistryServer server) {
    try (var client = new TestClient(server.clientAddress())) {
      var status = client.cluster().status(StatusRequest.getDefaultInstance());
      return List.of(status.getFeatureLevel(), status.getFeatureLevelSupported());
    }
  }

  /** Requests to add the joining node until it accepts connections, and returns the refusal. */
  private String refusalOfMember(CompletableFuture<RegistryServer> joining, TestClient client) {
    var request =
        AddMemberRequest.newBuilder().setPeerAddress("127.0.0.1:" + peerPorts.get(JOINING)).build();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (true) {
      String refusal = refusal(() -> client.cluster().addMember(request));
      if (!refusal.endsWith("MEMBER_UNREACHABLE")
          || joining.isCompletedExceptionally()
          || System.nanoTime() - deadline > 0) {
        return refusal;
      }
    }
  }
}
