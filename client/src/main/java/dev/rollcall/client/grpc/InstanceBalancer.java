package dev.rollcall.client.grpc;

import dev.rollcall.client.balance.Balancer;
import dev.rollcall.client.balance.Target;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to each instance, and lets a balancer choose among the ready ones. Runs in the
 * channel's synchronization context, except for {@link #pick}.
 */
final class InstanceBalancer extends LoadBalancer {
  private static final int ATTEMPTS = 3;

  private final Helper helper;
  private final Map<String, Connection> connections = new HashMap<>();
  private volatile Ready ready = new Ready(Map.of(), Map.of());
  private @Nullable BalancerFactory factory;
  private String emptyReason = "";
  private volatile @Nullable Balancer balancer;

  InstanceBalancer(Helper helper) {
    this.helper = helper;
  }

  /**
   * The state of all connections.
   *
   * @param ids whether each instance can be reached, by id
   * @param pickers pickers of the instances that can be reached, by id
   */
  private record Ready(Map<String, Boolean> ids, Map<String, SubchannelPicker> pickers) {}

  /**
   * Accepts an empty list of addresses, so that this balancer can report why there is no instance.
   * Before gRPC 1.85, a balancer gets empty lists only if it returns true here.
   */
  @Override
  @SuppressWarnings("deprecation")
  public boolean canHandleEmptyAddressListFromNameResolution() {
    return true;
  }

  @Override
  public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
    BalancerFactory now = resolved.getAttributes().get(ServiceResolver.BALANCER);
    if (now == null) {
      Status status =
          Status.UNAVAILABLE.withDescription(
              "the policy 'rollcall' supports only targets that begin with registry:///");
      handleNameResolutionError(status);
      return status;
    }
    if (!now.equals(factory)) {
      factory = now;
      balancer = now.among(() -> ready.ids());
    }
    emptyReason = String.valueOf(resolved.getAttributes().get(ServiceResolver.EMPTY_REASON));
    var removed = new HashSet<>(connections.keySet());
    for (EquivalentAddressGroup group : resolved.getAddresses()) {
      String id = group.getAttributes().get(ServiceResolver.INSTANCE);
      if (id != null) {
        removed.remove(id);
        connections
            .computeIfAbsent(id, key -> new Connection(helper, this::updatePicker))
            .connectTo(group);
      }
    }
    for (String id : removed) {
      Connection closing = connections.remove(id);
      if (closing != null) {
        closing.close();
      }
    }
    updatePicker();
    return Status.OK;
  }

  @Override
  public void handleNameResolutionError(Status error) {
    if (connections.isEmpty()) {
      updateChannel(ConnectivityState.TRANSIENT_FAILURE, PickResult.withError(error));
    }
  }

  @Override
  public void requestConnection() {
    connections.values().forEach(Connection::requestConnection);
  }

  @Override
  public void shutdown() {
    connections.values().forEach(Connection::close);
    connections.clear();
  }

  private void updatePicker() {
    var ids = new HashMap<String, Boolean>();
    var pickers = new HashMap<String, SubchannelPicker>();
    @Nullable Connection failed = null;
    boolean isConnecting = false;
    for (var each : connections.entrySet()) {
      ids.put(each.getKey(), each.getValue().state() == ConnectivityState.READY);
      switch (each.getValue().state()) {
        case READY -> pickers.put(each.getKey(), each.getValue().picker());
        case TRANSIENT_FAILURE, SHUTDOWN -> failed = each.getValue();
        case CONNECTING, IDLE -> isConnecting = true;
      }
    }
    ready = new Ready(ids.equals(ready.ids()) ? ready.ids() : ids, Map.copyOf(pickers));
    if (!pickers.isEmpty()) {
      // A new object each time, so that gRPC picks again for waiting calls.
      helper.updateBalancingState(ConnectivityState.READY, new CallPicker(this));
    } else if (isConnecting) {
      updateChannel(ConnectivityState.CONNECTING, PickResult.withNoResult());
    } else if (failed != null) {
      helper.updateBalancingState(ConnectivityState.TRANSIENT_FAILURE, failed.picker());
    } else {
      updateChannel(
          ConnectivityState.TRANSIENT_FAILURE,
          PickResult.withError(Status.UNAVAILABLE.withDescription(emptyReason)));
    }
  }

  private void updateChannel(ConnectivityState state, PickResult result) {
    helper.updateBalancingState(
        state,
        new SubchannelPicker() {
          @Override
          public PickResult pickSubchannel(PickSubchannelArgs call) {
            return result;
          }
        });
  }

  /** Picks a connection for a call. Thread-safe. */
  PickResult pick(PickSubchannelArgs call) {
    try {
      return pickReady(call);
    } catch (RuntimeException e) { // after an exception here, gRPC would shut down the channel
      return PickResult.withError(
          Status.UNAVAILABLE
              .withDescription("the balancer failed to pick an instance")
              .withCause(e));
    }
  }

  private PickResult pickReady(PickSubchannelArgs call) {
    Ready now = ready;
    Balancer currentBalancer = balancer;
    Long key = call.getCallOptions().getOption(RegistryChannels.KEY);
    @Nullable Target target = null;
    for (int attempt = 0; attempt < ATTEMPTS && currentBalancer != null; attempt++) {
      target = key == null ? currentBalancer.pick(target) : currentBalancer.pick(key, target);
      SubchannelPicker readyPicker =
          target == null ? null : now.pickers().get(target.choice().instance().id());
      if (readyPicker != null && target != null) {
        PickResult result = readyPicker.pickSubchannel(call);
        Subchannel connection = result.getSubchannel();
        return connection == null
            ? result
            : PickResult.withSubchannel(connection, new CallReport(target));
      }
    }
    // The picked instances are no longer connected, because the connections have just changed: use
    // any ready one.
    return now.pickers().isEmpty()
        ? PickResult.withNoResult()
        : now.pickers().values().iterator().next().pickSubchannel(call);
  }

  /** The picker that gRPC calls. A new one is created whenever the connections change. */
  private static final class CallPicker extends SubchannelPicker {
    private final InstanceBalancer balancer;

    CallPicker(InstanceBalancer balancer) {
      this.balancer = balancer;
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs call) {
      return balancer.pick(call);
    }
  }
}
