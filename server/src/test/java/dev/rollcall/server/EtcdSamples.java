package dev.rollcall.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import dev.rollcall.server.MethodSamples.AccessNeed;
import dev.rollcall.server.MethodSamples.Sample;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Sample requests for each method of etcd's API that nodes support, with the access that each
 * needs.
 */
final class EtcdSamples {
  private static final MethodDescriptor<RangeRequest, BytesValue> RANGE_STREAM =
      KVGrpc.getRangeMethod().toBuilder(
              KVGrpc.getRangeMethod().getRequestMarshaller(),
              ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
          .setFullMethodName("etcdserverpb.KV/RangeStream")
          .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
          .build();

  /** The services of etcd's API of which nodes support at least some methods. */
  static final List<ServiceDescriptor> SERVICES =
      List.of(
          new ServiceDescriptor(
              KVGrpc.SERVICE_NAME,
              Stream.concat(
                      KVGrpc.getServiceDescriptor().getMethods().stream(), Stream.of(RANGE_STREAM))
                  .toList()),
          WatchGrpc.getServiceDescriptor(),
          LeaseGrpc.getServiceDescriptor(),
          ClusterGrpc.getServiceDescriptor(),
          MaintenanceGrpc.getServiceDescriptor(),
          AuthGrpc.getServiceDescriptor(),
          LockGrpc.getServiceDescriptor(),
          ElectionGrpc.getServiceDescriptor());

  private static final ByteString KEY = copyFromUtf8("a");

  private EtcdSamples() {}

  /** Returns a sample for each method. */
  static Map<MethodDescriptor<?, ?>, Sample> all() {
    var delete = DeleteRangeRequest.newBuilder().setKey(KEY).build();
    var leader = LeaderKey.newBuilder().setName(KEY).setKey(KEY).setRev(2).build();
    var methods = new LinkedHashMap<MethodDescriptor<?, ?>, Sample>();
    methods.putAll(
        refused(
            Map.of(
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder().setKey(KEY).build(),
                KVGrpc.getPutMethod(),
                PutRequest.newBuilder().setKey(KEY).build(),
                KVGrpc.getDeleteRangeMethod(),
                delete,
                KVGrpc.getTxnMethod(),
                TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete))
                    .build(),
                WatchGrpc.getWatchMethod(),
                WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                    .build(),
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setTTL(60).build(),
                LeaseGrpc.getLeaseRevokeMethod(),
                LeaseRevokeRequest.newBuilder().setID(99).build(),
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(1).build())));
    methods.putAll(
        refused(
            Map.of(
                RANGE_STREAM,
                RangeRequest.newBuilder().setKey(KEY).build(),
                KVGrpc.getCompactMethod(),
                CompactionRequest.getDefaultInstance(),
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseTimeToLiveRequest.newBuilder().setID(99).build(),
                LockGrpc.getLockMethod(),
                LockRequest.newBuilder().setName(KEY).setLease(99).build(),
                LockGrpc.getUnlockMethod(),
                UnlockRequest.newBuilder().setKey(KEY).build(),
                ElectionGrpc.getCampaignMethod(),
                CampaignRequest.newBuilder().setName(KEY).setLease(99).build(),
                ElectionGrpc.getProclaimMethod(),
                ProclaimRequest.newBuilder().setLeader(leader).build(),
                ElectionGrpc.getLeaderMethod(),
                LeaderRequest.newBuilder().setName(KEY).build(),
                ElectionGrpc.getResignMethod(),
                ResignRequest.newBuilder().setLeader(leader).build())));
    Map.<MethodDescriptor<?, ?>, Message>of(
            ClusterGrpc.getMemberListMethod(),
            MemberListRequest.getDefaultInstance(),
            MaintenanceGrpc.getStatusMethod(),
            StatusRequest.getDefaultInstance(),
            MaintenanceGrpc.getAlarmMethod(),
            AlarmRequest.getDefaultInstance(),
            MaintenanceGrpc.getDefragmentMethod(),
            DefragmentRequest.getDefaultInstance())
        .forEach((method, request) -> methods.put(method, new Sample(request, AccessNeed.ALLOWED)));
    methods.put(
        AuthGrpc.getAuthenticateMethod(),
        new Sample(AuthenticateRequest.newBuilder().setName("ann").build(), AccessNeed.OPEN));
    return methods;
  }

  private static Map<MethodDescriptor<?, ?>, Sample> refused(
      Map<MethodDescriptor<?, ?>, Message> requests) {
    var methods = new LinkedHashMap<MethodDescriptor<?, ?>, Sample>();
    requests.forEach(
        (method, request) -> methods.put(method, new Sample(request, AccessNeed.REFUSED)));
    return methods;
  }
}
