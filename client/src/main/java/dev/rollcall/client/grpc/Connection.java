package dev.rollcall.client.grpc;

import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.ResolvedAddresses;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.util.ForwardingLoadBalancerHelper;
import java.util.List;
import java.util.Objects;

/**
 * The connection to one instance. gRPC's {@code pick_first} connects to the first of the instance's
 * addresses that accepts a connection. The connection is opened immediately, reopened when it
 * fails, and never idle, so that it is ready for the next call.
 */
final class Connection {
  private final Runnable changed;
  private final LoadBalancer policy;
  private ConnectivityState state = ConnectivityState.CONNECTING;
  private SubchannelPicker picker = new Waiting();
  private boolean isClosed;

  Connection(LoadBalancer.Helper helper, Runnable changed) {
    this.changed = changed;
    LoadBalancerProvider pickFirst =
        Objects.requireNonNull(
            LoadBalancerRegistry.getDefaultRegistry().getProvider("pick_first"),
            "gRPC has no policy pick_first: add grpc-core to the class path");
    policy = pickFirst.newLoadBalancer(new PolicyChannel(helper));
  }

  ConnectivityState state() {
    return state;
  }

  SubchannelPicker picker() {
    return picker;
  }

  void connectTo(EquivalentAddressGroup addresses) {
    var unused =
        policy.acceptResolvedAddresses(
            ResolvedAddresses.newBuilder()
                .setAddresses(List.of(addresses))
                // Without this, newer versions of pick_first ignore health checks and outlier
                // detection.
                .setAttributes(
                    Attributes.newBuilder().set(LoadBalancer.IS_PETIOLE_POLICY, true).build())
                .build());
  }

  void requestConnection() {
    policy.requestConnection();
  }

  void close() {
    isClosed = true;
    policy.shutdown();
  }

  private void update(ConnectivityState next, SubchannelPicker nextPicker) {
    if (isClosed) {
      return;
    }
    if (next == ConnectivityState.IDLE) {
      requestConnection();
    }
    // After a failure the state stays TRANSIENT_FAILURE until the connection is ready again, so
    // that calls without wait-for-ready fail fast.
    boolean isRetrying =
        state == ConnectivityState.TRANSIENT_FAILURE && next != ConnectivityState.READY;
    if (!isRetrying) {
      state = next;
    }
    if (!isRetrying || next == ConnectivityState.TRANSIENT_FAILURE) {
      picker = nextPicker;
    }
    changed.run();
  }

  /** The helper that gRPC's {@code pick_first} gets. */
  private final class PolicyChannel extends ForwardingLoadBalancerHelper {
    private final LoadBalancer.Helper helper;

    PolicyChannel(LoadBalancer.Helper helper) {
      this.helper = helper;
    }

    @Override
    protected LoadBalancer.Helper delegate() {
      return helper;
    }

    @Override
    public void updateBalancingState(ConnectivityState next, SubchannelPicker nextPicker) {
      update(next, nextPicker);
    }
  }

  /** The picker until the connection has a state: calls wait. */
  private static final class Waiting extends SubchannelPicker {
    @Override
    public PickResult pickSubchannel(LoadBalancer.PickSubchannelArgs call) {
      return PickResult.withNoResult();
    }
  }
}
