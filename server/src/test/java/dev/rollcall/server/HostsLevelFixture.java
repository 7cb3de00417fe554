package dev.rollcall.server;

import com.google.protobuf.ByteString;
import dev.rollcall.v1.CheckStatus;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.ListHostsRequest;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.wire.consul.ConsulInstance;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The part of a {@link FormatFixture} that needs feature level 6. */
final class HostsLevelFixture {
  private static final long CHOSEN_LEASE = 77;
  private static final ByteString LARGE_KEY = ByteString.copyFromUtf8("large");
  private static final CompactionRequest COMPACTION =
      CompactionRequest.newBuilder().setRevision(3).build();

  private HostsLevelFixture() {}

  static void add(TestClient client) {
    LeaseGrpc.newBlockingStub(client.channel())
        .leaseGrant(
            LeaseGrantRequest.newBuilder().setID(CHOSEN_LEASE).setTTL(9_000_000_000L).build());
    var keys = KVGrpc.newBlockingStub(client.channel());
    var large =
        PutRequest.newBuilder()
            .setKey(LARGE_KEY)
            .setValue(ByteString.copyFrom(new byte[1_200_000]))
            .setLease(CHOSEN_LEASE);
    keys.put(large.build());
    keys.txn(TxnRequest.newBuilder().addSuccess(puts("a")).addSuccess(puts("b")).build());
    keys.deleteRange(
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("many/"))
            .setRangeEnd(ByteString.copyFromUtf8("many0"))
            .build());
    keys.compact(COMPACTION);

    addHost(client, "live", 86_400_000);
    addHost(client, "silent", 10_000);
    addHost(client, "removed", 10_000);
    var hosts = HostsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(2, TimeUnit.MINUTES);
    var silent = ListHostsRequest.newBuilder().setSilentOnly(true).build();
    while (hosts.listHosts(silent).getHostsCount() < 2) {
      Thread.onSpinWait();
    }
    hosts.removeHost(RemoveHostRequest.newBuilder().setName("removed").build());
  }

  /** Describes the data; call it last, since it repeats the compaction. */
  static List<String> describe(TestClient client) {
    var lines = new ArrayList<String>();
    var lease = LeaseTimeToLiveRequest.newBuilder().setID(CHOSEN_LEASE).build();
    lines.add(
        "chosen lease ttl "
            + LeaseGrpc.newBlockingStub(client.channel()).leaseTimeToLive(lease).getGrantedTTL());
    for (Host host :
        HostsGrpc.newBlockingStub(client.channel())
            .listHosts(ListHostsRequest.getDefaultInstance())
            .getHostsList()) {
      lines.add(
          "host %s at %s checks %s leases %s silent since %d lost %d created %d modified %d"
              .formatted(
                  host.getName(),
                  host.getAddress(),
                  host.getChecksList().stream()
                      .map(it -> it.getId() + " " + it.getStatus())
                      .toList(),
                  host.getLeaseIdsList(),
                  host.getSilentSinceMillis(),
                  host.getLostInstances(),
                  host.getCreateRevision(),
                  host.getModRevision()));
    }
    try {
      KVGrpc.newBlockingStub(client.channel()).compact(COMPACTION);
    } catch (StatusRuntimeException e) {
      lines.add("second compaction " + e.getStatus().getCode());
    }
    return lines;
  }

  /** A nested transaction; two of them have more operations than lower levels allow. */
  private static RequestOp puts(String name) {
    var puts = TxnRequest.newBuilder();
    for (int i = 0; i < 100; i++) {
      var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("many/" + name + i));
      puts.addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }
    return RequestOp.newBuilder().setRequestTxn(puts).build();
  }

  /** Adds a host with a check, and a service with a check and an instance. */
  private static void addHost(TestClient client, String name, long ttlMillis) {
    long lease =
        client
            .registration()
            .grantLease(GrantLeaseRequest.newBuilder().setTtlMillis(ttlMillis).build())
            .getLeaseId();
    Host host =
        Host.newBuilder()
            .setName(name)
            .setAddress("10.0.0." + name.length())
            .addChecks(check("disk"))
            .addLeaseIds(lease)
            .build();
    ConsulService service =
        ConsulService.newBuilder()
            .setId("web")
            .setName("web")
            .setPort(80)
            .setPassingWeight(1)
            .setWarningWeight(1)
            .addChecks(check("service:web"))
            .build();
    HostsGrpc.newBlockingStub(client.channel())
        .putHost(PutHostRequest.newBuilder().setHost(host).addServices(service).build());
    var instance = ConsulInstance.of(host, service).toBuilder().setIncarnation(1);
    client
        .registration()
        .register(RegisterRequest.newBuilder().addInstances(instance).setLeaseId(lease).build());
  }

  private static HealthCheck check(String id) {
    return HealthCheck.newBuilder()
        .setId(id)
        .setName(id)
        .setStatus(CheckStatus.CHECK_STATUS_PASSING)
        .build();
  }
}
