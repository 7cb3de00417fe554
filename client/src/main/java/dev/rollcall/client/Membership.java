package dev.rollcall.client;

import com.google.protobuf.ByteString;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.WireCodec;
import dev.rollcall.v1.AddMemberRequest;
import dev.rollcall.v1.ClusterGrpc;
import dev.rollcall.v1.MembershipResponse;
import dev.rollcall.v1.MoveMemberRequest;
import dev.rollcall.v1.PromoteMemberRequest;
import dev.rollcall.v1.RemoveMemberRequest;
import dev.rollcall.v1.ReplaceMemberRequest;
import dev.rollcall.v1.TransferLeadershipRequest;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Changes the members of the cluster; for operators. Returned by {@link RegistryClient#membership}.
 * Every method blocks, for the call timeout at most, and returns once the change is committed;
 * repeating it is safe. Node ids are 32 hexadecimal digits.
 */
public final class Membership {
  private final Function<UnaryCall<?, MembershipResponse>, MembershipResponse> call;
  private final Duration timeout;

  Membership(
      Function<UnaryCall<?, MembershipResponse>, MembershipResponse> call, Duration timeout) {
    this.call = call;
    this.timeout = timeout;
  }

  /**
   * Adds a node that waits to join. It is a learner on return, and becomes a voter once it has
   * caught up.
   *
   * @param peerAddress host:port where its peers reach it
   */
  public MemberChanged add(String peerAddress) {
    return change(
        ClusterGrpc.getAddMemberMethod(),
        AddMemberRequest.newBuilder().setPeerAddress(peerAddress).build());
  }

  /**
   * Adds a node that waits to join, in place of another member. It is a learner on return. Once it
   * has caught up, it becomes a voter and the other member is removed, in one step.
   */
  public MemberChanged replace(String oldNodeId, String peerAddress) {
    return change(
        ClusterGrpc.getReplaceMemberMethod(),
        ReplaceMemberRequest.newBuilder()
            .setOldNodeId(WireCodec.bytes(oldNodeId))
            .setPeerAddress(peerAddress)
            .build());
  }

  /** Removes a member permanently. */
  public MemberChanged remove(String nodeId) {
    return change(
        ClusterGrpc.getRemoveMemberMethod(),
        RemoveMemberRequest.newBuilder().setNodeId(WireCodec.bytes(nodeId)).build());
  }

  /** Makes a learner a voter. */
  public MemberChanged promote(String nodeId) {
    return change(
        ClusterGrpc.getPromoteMemberMethod(),
        PromoteMemberRequest.newBuilder().setNodeId(WireCodec.bytes(nodeId)).build());
  }

  /**
   * Changes the addresses of a member. Call this before the member starts with the new addresses.
   *
   * @param peerAddress host:port where its peers will reach it
   * @param clientAddress host:port where clients will reach it
   */
  public MemberChanged move(String nodeId, String peerAddress, String clientAddress) {
    return change(
        ClusterGrpc.getMoveMemberMethod(),
        MoveMemberRequest.newBuilder()
            .setNodeId(WireCodec.bytes(nodeId))
            .setPeerAddress(peerAddress)
            .setClientAddress(clientAddress)
            .build());
  }

  /**
   * Transfers the leadership to another voter.
   *
   * @param nodeId empty for the voter with the longest log
   */
  public MemberChanged transferLeadership(Optional<String> nodeId) {
    return change(
        ClusterGrpc.getTransferLeadershipMethod(),
        TransferLeadershipRequest.newBuilder()
            .setNodeId(nodeId.map(WireCodec::bytes).orElse(ByteString.EMPTY))
            .build());
  }

  private <Q> MemberChanged change(MethodDescriptor<Q, MembershipResponse> method, Q request) {
    MembershipResponse answer =
        call.apply(UnaryCall.write(method, request, MembershipResponse::getHeader, timeout));
    return new MemberChanged(WireCodec.decode(answer.getMember()), answer.getAlready());
  }
}
