package dev.rollcall.agent.registry;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.v1.PutHostRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;

/** Records all requests. Tests change it only between the rounds of the registrar. */
final class RecordedRegistry implements Registry {
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Map<Long, LongConsumer> kept = new TreeMap<>();
  private long lastLeaseId;
  private String historyId = "a1";
  private Runnable duringRegistration = () -> {};
  private boolean isUnreachable;
  private boolean areResponsesLost;
  private boolean isOwnedByOther;
  private String refusedId = "";
  private Reason refusal = Reason.DISK_LOW;
  private boolean isUp;
  private int refusedCount;
  private boolean hasHosts;
  private boolean isHostInUse;
  private boolean isReadOnly;
  private Map<String, String> lastMetadata = Map.of();

  void setUnreachable(boolean value) {
    isUnreachable = value;
  }

  /** Sets whether registrations are executed without a response. */
  void setResponsesLost(boolean value) {
    areResponsesLost = value;
  }

  /** Sets whether another host has registered the instances. */
  void setOwnedByOther(boolean value) {
    isOwnedByOther = value;
  }

  /** Sets whether all instances are UP, as registered by an earlier agent. */
  void setUp(boolean value) {
    isUp = value;
  }

  /** Refuses the registration of this instance, or the description of this service. */
  void setRefused(String instanceId) {
    refusedId = instanceId;
  }

  /** Sets the reason of refusals; {@code NOT_PERMITTED} also refuses to revoke leases. */
  void setRefusal(Reason value) {
    refusal = value;
  }

  /** Sets whether the feature level of the cluster allows hosts. */
  void setHasHosts(boolean value) {
    hasHosts = value;
  }

  /** Sets whether leases are refused. */
  void setReadOnly(boolean value) {
    isReadOnly = value;
  }

  void setHostInUse(boolean value) {
    isHostInUse = value;
  }

  /** Returns the metadata in the last registration. */
  Map<String, String> lastMetadata() {
    return lastMetadata;
  }

  void setHistoryId(String value) {
    historyId = value;
  }

  void setDuringRegistration(Runnable action) {
    duringRegistration = action;
  }

  /** Returns the leases whose renewal has begun since the last call, and has not ended. */
  Set<Long> newlyKept() {
    var ids = Set.copyOf(kept.keySet());
    kept.clear();
    return ids;
  }

  /** Returns the number of refused requests. */
  int refusedCount() {
    return refusedCount;
  }

  /** Reports the loss of the first lease. */
  void loseLease() {
    Objects.requireNonNull(kept.get(1L)).accept(1);
  }

  private void recordCall(String call) {
    if (isUnreachable) {
      refusedCount++;
      throw new RegistryException.Unavailable(Reason.NO_QUORUM, "no quorum", null);
    }
    calls.add(call);
  }

  /** Returns the requests since the last call. */
  List<String> requests() {
    var requests = List.copyOf(calls);
    calls.clear();
    return requests;
  }

  @Override
  public String namespace() {
    return "default";
  }

  @Override
  public long grant(Duration ttl) {
    if (isReadOnly) {
      refusedCount++;
      throw new RegistryException.Refused(Reason.NOT_PERMITTED, "it may only read", 0, null);
    }
    recordCall("lease");
    return ++lastLeaseId;
  }

  @Override
  public Runnable keep(long leaseId, LongConsumer lost) {
    kept.put(leaseId, lost);
    return () -> kept.remove(leaseId);
  }

  @Override
  public int revoke(long leaseId) {
    recordCall("revoke " + leaseId);
    if (refusal == Reason.NOT_PERMITTED) {
      throw new RegistryException.Refused(refusal, "another role has created it", 0, null);
    }
    return 0;
  }

  @Override
  public Optional<String> historyId() {
    return isUnreachable ? Optional.empty() : Optional.of(historyId);
  }

  @Override
  public boolean mayRecordHosts() {
    return hasHosts;
  }

  @Override
  public void putHost(PutHostRequest request) {
    if (request.getServicesList().stream().anyMatch(it -> it.getId().equals(refusedId))) {
      throw new RegistryException.Unavailable(refusal, "the disk is nearly full", null);
    }
    if (isHostInUse) {
      throw new RegistryException.Refused(Reason.HOST_IN_USE, "10.0.0.8 has this name", 0, null);
    }
    recordCall(
        "host %s%s%s%s"
            .formatted(
                request.getHost().getLeaseIdsList(),
                request.getServicesCount() == 0
                    ? ""
                    : " describes " + request.getServices(0).getId(),
                request.getComplete() ? " complete" : "",
                request.getHost().getLeaving() ? " leaving" : ""));
  }

  @Override
  public void register(long leaseId, ServiceInstance instance) {
    if (instance.id().equals(refusedId)) {
      throw new RegistryException.Unavailable(refusal, "the disk is nearly full", null);
    }
    recordCall("register %s %s under %d".formatted(instance.id(), instance.status(), leaseId));
    lastMetadata = instance.metadata();
    duringRegistration.run();
    if (areResponsesLost) {
      throw new RegistryException.Indeterminate("no response in time", null);
    }
  }

  @Override
  public boolean update(long leaseId, ServiceInstance instance, boolean withWeight) {
    recordCall("%s %s %s".formatted(instance.id(), instance.status(), instance.metadata()));
    return !isOwnedByOther;
  }

  @Override
  public void drain(long leaseId, ServiceInstance instance, Duration grace) {
    recordCall("drain " + instance.id());
  }

  @Override
  public void deregister(long leaseId, ServiceInstance instance) {
    recordCall("deregister " + instance.id());
  }

  @Override
  public Optional<ServiceInstance> registered(ServiceInstance instance) {
    return isOwnedByOther
        ? Optional.of(
            ServiceInstance.builder(instance.service())
                .id(instance.id())
                .endpoint("main", "http", "10.0.0.8", 80)
                .registered(new ServiceInstance.Registered(1, Long.MAX_VALUE, 1, 1))
                .build())
        : Optional.empty();
  }

  @Override
  public boolean isUp(ServiceInstance instance) {
    return isUp;
  }
}
