package dev.rollcall.server;

import com.google.protobuf.ByteString;
import dev.rollcall.raft.log.FileDisk;
import dev.rollcall.raft.log.LogConfig;
import dev.rollcall.raft.log.LogIdentity;
import dev.rollcall.raft.log.SegmentedLog;
import dev.rollcall.server.replication.LogReplay;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.rocks.RocksOrderedStore;
import dev.rollcall.v1.AccessGrpc;
import dev.rollcall.v1.AccessMode;
import dev.rollcall.v1.AccessRole;
import dev.rollcall.v1.AccessToken;
import dev.rollcall.v1.DeleteKeysRequest;
import dev.rollcall.v1.DeregisterRequest;
import dev.rollcall.v1.EditAccessRequest;
import dev.rollcall.v1.GetAccessRequest;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.KeyValue;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.ListOverridesRequest;
import dev.rollcall.v1.LogInRequest;
import dev.rollcall.v1.OperationsGrpc;
import dev.rollcall.v1.PutKeyRequest;
import dev.rollcall.v1.PutServiceSpecRequest;
import dev.rollcall.v1.RangeKeysRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegisterResponse;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResolveRequest;
import dev.rollcall.v1.Right;
import dev.rollcall.v1.ServiceSpec;
import dev.rollcall.v1.SetOverrideRequest;
import dev.rollcall.v1.Status;
import dev.rollcall.v1.StatusRequest;
import dev.rollcall.v1.UpdateRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Files that a version has written, which all later versions must be able to read: a data
 * directory, whose log has entries that are not in its rows yet; a backup; and a text that
 * describes their contents.
 */
final class FormatFixture {
  private static final long TTL_MILLIS = 86_400_000;

  private FormatFixture() {}

  /** Creates the files of a fixture: {@code data.zip}, {@code backup.zip}, {@code expected.txt}. */
  static void make(Path target, Path scratch, LogIdentityOf identity) throws IOException {
    Files.createDirectories(target);
    Path data = scratch.resolve("data");
    Path saved = Files.createDirectories(scratch.resolve("saved"));
    try (var node = TestNode.single(data);
        var client = new TestClient(node.clientAddress())) {
      addFirstData(client);
    }
    try (var node = TestNode.single(data);
        var client = new TestClient(node.clientAddress())) {
      addSecondData(client);
      addDataOfLevel2(client, data);
      addDataOfLevel4(client);
      addDataOfLevel5(client, data);
      HostsLevelFixture.add(client);
      LargeRegistration.createLongRow(client);
      client.save(saved.resolve("backup"));
      zip(saved, target.resolve("backup.zip"));
      // The directory is as after a power failure: rows up to the last flush, and the whole log.
      zip(data, target.resolve("data.zip"));
    }
    Path copy = scratch.resolve("copy");
    unzip(target.resolve("data.zip"), copy);
    String state = state(copy, identity.of(copy));
    Files.writeString(target.resolve("expected.txt"), state + contents(copy));
  }

  /**
   * Returns the backup of a fixture. It is not compressed in the oldest fixtures, which are small.
   */
  static Path backup(Path fixture, Path scratch) throws IOException {
    Path plain = fixture.resolve("backup");
    if (Files.exists(plain)) {
      return plain;
    }
    unzip(fixture.resolve("backup.zip"), scratch);
    return scratch.resolve("backup");
  }

  /** Reads the identity of the log from a data directory. */
  @FunctionalInterface
  interface LogIdentityOf {
    LogIdentity of(Path data) throws IOException;
  }

  /** Applies the whole log without a running node, and describes the resulting state. */
  static String state(Path data, LogIdentity identity) throws IOException {
    try (var disk = FileDisk.open(data.resolve("log"));
        var log = SegmentedLog.open(disk, identity, LogConfig.DEFAULT);
        var store = RegistryStore.open(RocksOrderedStore.open(data.resolve("state")))) {
      LogReplay.applyAll(log, store);
      StoreStatus status = store.status();
      return """
      cluster %s history %s
      applied %d revision %d compact %d
      digest %s
      instances %d leases %d sessions %d feature level %d
      """
          .formatted(
              identity.clusterId(),
              identity.historyId(),
              status.lastApplied(),
              status.revision(),
              status.compactRevision(),
              status.digest(),
              status.instances(),
              status.leases(),
              status.sessions(),
              status.featureLevel());
    }
  }

  /** Starts a node with this directory, and describes everything that it returns. */
  static String contents(Path data) {
    var lines = new ArrayList<String>();
    // A silent host must stay, however old the fixture is.
    try (var node = TestNode.single(data, "--silent-host-retention=876000h");
        var client = new TestClient(node.clientAddress())) {
      for (String service : List.of("orders", "payments", "emptied")) {
        var resolved =
            client.discovery().resolve(ResolveRequest.newBuilder().setService(service).build());
        resolved.getInstancesList().forEach(instance -> lines.add(line(instance)));
        if (resolved.hasSpec()) {
          lines.add(line(resolved.getSpec()));
        }
      }
      OperationsGrpc.newBlockingStub(client.channel())
          .listOverrides(ListOverridesRequest.getDefaultInstance())
          .getOverridesList()
          .forEach(each ->
              lines.add(
                  "override %s/%s %s by %s: %s"
                      .formatted(
                          each.getKey().getService(),
                          each.getKey().getInstanceId(),
                          each.getOverride().getStatus(),
                          each.getOverride().getActor(),
                          each.getOverride().getReason())));
      for (String namespace : List.of("", "etcd")) {
        var page = RangeKeysRequest.newBuilder().setNamespace(namespace);
        do {
          var found = KeysGrpc.newBlockingStub(client.channel()).rangeKeys(page.build());
          found.getKeysList().forEach(key -> lines.add(line(key)));
          page.setPageToken(found.getNextPageToken());
        } while (!page.getPageToken().isEmpty());
      }
      lines.addAll(describeAccess(client, data));
      int foundingLevel = node.storeStatus().foundingLevel();
      if (foundingLevel != 0) {
        lines.add("founded at level " + foundingLevel);
        lines.addAll(HostsLevelFixture.describe(client));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  static void unzip(Path zip, Path target) throws IOException {
    try (var in = new ZipInputStream(Files.newInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = target.resolve(entry.getName());
        Files.createDirectories(file.resolveSibling(""));
        Files.copy(in, file);
      }
    }
  }

  /** Adds data before the restart. */
  private static void addFirstData(TestClient client) {
    RegisterResponse registered = client.register("orders", "i-1", TTL_MILLIS);
    client.register("orders", "i-2", TTL_MILLIS);
    client.register("emptied", "i-1", TTL_MILLIS);
    client
        .registration()
        .deregister(
            DeregisterRequest.newBuilder().setKey(TestClient.key("emptied", "i-1")).build());
    client.openSession();
    OperationsGrpc.newBlockingStub(client.channel())
        .putServiceSpec(
            PutServiceSpecRequest.newBuilder()
                .setSpec(
                    ServiceSpec.newBuilder()
                        .setService("orders")
                        .putLabels("team", "pay")
                        .putSubsets("heavy", "weight > 5"))
                .build());
    put(client, "config/a", "one", 0);
    put(client, "config/leased", "with the instance", registered.getLeaseId());
  }

  /** Adds data after the restart. */
  private static void addSecondData(TestClient client) {
    client.register("payments", "i-1", TTL_MILLIS);
    client
        .registration()
        .update(
            UpdateRequest.newBuilder()
                .setKey(TestClient.key("orders", "i-2"))
                .setWeight(7)
                .build());
    OperationsGrpc.newBlockingStub(client.channel())
        .setOverride(
            SetOverrideRequest.newBuilder()
                .setKey(TestClient.key("orders", "i-1"))
                .setStatus(Status.STATUS_OUT_OF_SERVICE)
                .setActor("an operator")
                .setReason("to be kept")
                .build());
    put(client, "config/a", "two", 0);
    put(client, "config/b", "", 0);
    KeysGrpc.newBlockingStub(client.channel())
        .deleteKeys(DeleteKeysRequest.newBuilder().setKey("config/b").build());
    client.openSession();
  }

  /** Adds data that needs feature level 2. */
  private static void addDataOfLevel2(TestClient client, Path data) {
    var access = new TestAccess(client, data);
    String token =
        access.allow(
            "orders",
            TestAccess.grant(Right.RIGHT_REGISTER, "orders"),
            TestAccess.grant(Right.RIGHT_WRITE_KEYS, "orders/*"));
    access.setMode(AccessMode.ACCESS_MODE_OBSERVE);
    RegistrationGrpc.newBlockingStub(TestAccess.withToken(client.channel(), token))
        .register(
            RegisterRequest.newBuilder()
                .addInstances(TestClient.instance("orders", "i-3"))
                .setTtlMillis(TTL_MILLIS)
                .build());
  }

  /** Adds data that needs feature level 4: puts of the current value that create a revision. */
  private static void addDataOfLevel4(TestClient client) {
    var put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("leader"))
            .setValue(ByteString.copyFromUtf8("n1"))
            .build();
    for (int i = 0; i < 3; i++) {
      KVGrpc.newBlockingStub(client.channel()).put(put);
    }
  }

  /** Adds data that needs feature level 5: the token of a login. */
  private static void addDataOfLevel5(TestClient client, Path data) {
    var logIn = LogInRequest.newBuilder().setName("orders").setPassword("of the fixture").build();
    new TestAccess(client, data)
        .stub()
        .editAccess(EditAccessRequest.newBuilder().setPassword(logIn).build());
    AccessGrpc.newBlockingStub(client.channel()).logIn(logIn);
  }

  /**
   * Describes the access mode, the roles and the tokens. The administrator's token is omitted,
   * because each run creates a new one.
   */
  private static List<String> describeAccess(TestClient client, Path data) {
    if (client.cluster().status(StatusRequest.getDefaultInstance()).getFeatureLevel() < 2) {
      return List.of();
    }
    var access = new TestAccess(client, data);
    var rules = access.stub().getAccess(GetAccessRequest.getDefaultInstance());
    var lines = new ArrayList<String>();
    lines.add("access " + rules.getMode());
    for (AccessRole role : rules.getRolesList()) {
      role.getGrantsList()
          .forEach(grant ->
              lines.add(
                  "role %s %s %s/%s"
                      .formatted(
                          role.getName(),
                          grant.getRight(),
                          grant.getNamespace(),
                          grant.getName())));
    }
    rules.getTokensList().stream()
        .filter(token -> !token.getRole().equals("admin"))
        .forEach(token -> lines.add(line(token)));
    return lines;
  }

  private static void put(TestClient client, String key, String value, long leaseId) {
    KeysGrpc.newBlockingStub(client.channel())
        .putKey(
            PutKeyRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFromUtf8(value))
                .setLeaseId(leaseId)
                .build());
  }

  private static void zip(Path directory, Path zip) throws IOException {
    try (Stream<Path> files = Files.walk(directory);
        var out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = directory.relativize(file).toString();
        boolean isNeeded =
            !name.startsWith("lib/")
                && !name.endsWith("lock")
                && !name.contains("/LOG")
                && !name.equals("access.key");
        if (isNeeded && !name.equals("lock") && !name.startsWith("reserve")) {
          out.putNextEntry(new ZipEntry(name));
          Files.copy(file, out);
          out.closeEntry();
        }
      }
    }
  }

  private static String line(Instance instance) {
    return ("instance %s/%s incarnation %d lease %d created %d modified %d %s (%s) weight %d"
            + " at %s:%d")
        .formatted(
            instance.getService(),
            instance.getInstanceId(),
            instance.getIncarnation(),
            instance.getLeaseId(),
            instance.getCreateRevision(),
            instance.getModRevision(),
            instance.getStatus(),
            instance.getEffectiveStatus(),
            instance.getWeight(),
            instance.getEndpoints(0).getHost(),
            instance.getEndpoints(0).getPort());
  }

  private static String line(AccessToken token) {
    String line = "token %s of %s".formatted(token.getId(), token.getRole());
    return token.getCreatedMillis() == 0
        ? line
        : "%s created %d by login from '%s'"
            .formatted(line, token.getCreatedMillis(), token.getLogInAddress());
  }

  private static String line(ServiceSpec spec) {
    return "spec %s modified %d labels %s subsets %s"
        .formatted(
            spec.getService(),
            spec.getModRevision(),
            new TreeMap<>(spec.getLabelsMap()),
            new TreeMap<>(spec.getSubsetsMap()));
  }

  private static String line(KeyValue key) {
    return "key %s '%s' created %d modified %d version %d lease %d"
        .formatted(
            key.getKey(),
            key.getValue().size() > 100
                ? key.getValue().size() + " bytes"
                : key.getValue().toStringUtf8(),
            key.getCreateRevision(),
            key.getModRevision(),
            key.getVersion(),
            key.getLeaseId());
  }
}
