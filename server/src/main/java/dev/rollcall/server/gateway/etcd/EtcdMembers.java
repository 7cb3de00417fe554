package dev.rollcall.server.gateway.etcd;

import dev.rollcall.server.gateway.spi.NodeMessages;
import dev.rollcall.server.request.Call;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import java.util.concurrent.CompletableFuture;

/** The services {@code etcdserverpb.Cluster} and {@code Maintenance}. Thread-safe. */
final class EtcdMembers {
  /**
   * The etcd version that the node reports. Clients refuse older servers. The features of this
   * version that clients use are supported.
   */
  static final String VERSION = "3.6.0";

  private final EtcdHeaders headers;
  private final NodeMessages node;

  EtcdMembers(EtcdHeaders headers, NodeMessages node) {
    this.headers = headers;
    this.node = node;
  }

  CompletableFuture<MemberListResponse> list(Call call, MemberListRequest request) {
    return node.members()
        .apply(call)
        .thenApply(known -> {
          var answer =
              MemberListResponse.newBuilder()
                  .setHeader(headers.at(known.getHeader().getRevision()));
          for (dev.rollcall.v1.Member member : known.getMembersList()) {
            answer.addMembers(
                Member.newBuilder()
                    .setID(EtcdHeaders.number(member.getNodeId()))
                    .setName(member.getClientAddress())
                    .addPeerURLs("http://" + member.getPeerAddress())
                    .addClientURLs(
                        (node.hasTls() ? "https" : "http") + "://" + member.getClientAddress())
                    .setIsLearner(!member.getVoter()));
          }
          return answer.build();
        });
  }

  CompletableFuture<StatusResponse> status(Call call, StatusRequest request) {
    // etcdctl divides by the size.
    long bytes = Math.max(1, node.stateBytes().getAsLong());
    return node.status()
        .apply(call)
        .thenApply(known ->
            StatusResponse.newBuilder()
                .setHeader(headers.at(known.getHeader().getRevision()))
                .setVersion(VERSION)
                .setDbSize(bytes)
                .setDbSizeInUse(bytes)
                .setLeader(
                    known.getLeaderId().isEmpty() ? 0 : EtcdHeaders.number(known.getLeaderId()))
                .setRaftIndex(known.getCommitIndex())
                .setRaftTerm(known.getTerm())
                .setRaftAppliedIndex(known.getAppliedIndex())
                .build());
  }

  /**
   * Returns no alarms. In etcd, this list contains conditions that stop writes; the registry
   * reports its alarms as metrics.
   */
  CompletableFuture<AlarmResponse> alarms(Call call, AlarmRequest request) {
    return node.status().apply(call).thenApply(known -> AlarmResponse.getDefaultInstance());
  }

  /** Does nothing: the store needs no defragmentation. */
  CompletableFuture<DefragmentResponse> defragment(Call call, DefragmentRequest request) {
    return node.status()
        .apply(call)
        .thenApply(known ->
            DefragmentResponse.newBuilder()
                .setHeader(headers.at(known.getHeader().getRevision()))
                .build());
  }
}
