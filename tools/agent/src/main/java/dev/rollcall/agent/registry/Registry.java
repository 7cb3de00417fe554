package dev.rollcall.agent.registry;

import dev.rollcall.client.Consistency;
import dev.rollcall.client.Hosts;
import dev.rollcall.client.InstancePatch;
import dev.rollcall.client.InstanceStatus;
import dev.rollcall.client.Member;
import dev.rollcall.client.NodeStatus;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.ServiceInstance;
import dev.rollcall.v1.PutHostRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The requests of the registrar to the registry. All methods block, throw {@link
 * RegistryException}, and can be repeated.
 */
interface Registry {
  /** Returns the namespace of the requests; does not block. */
  String namespace();

  /** Grants a lease; returns its id. */
  long grant(Duration ttl);

  /**
   * Starts to renew a lease; does not block.
   *
   * @param lost gets the id when the lease no longer exists
   * @return ends the renewals; can be repeated
   */
  Runnable keep(long leaseId, LongConsumer lost);

  /** Revokes a lease, if it exists; returns the number of instances that were under it. */
  int revoke(long leaseId);

  /** Returns the id of the registry's history; empty when no node with a leader responds. */
  Optional<String> historyId();

  /** Returns false if the feature level of the cluster is known to be too low for hosts. */
  boolean mayRecordHosts();

  /** Records this host, and describes services on it. */
  void putHost(PutHostRequest request);

  /** Registers an instance under a lease, and replaces an existing registration. */
  void register(long leaseId, ServiceInstance instance);

  /**
   * Updates the status and the metadata of an instance.
   *
   * @param withWeight whether to update the weight too, which an operator may have changed
   * @return false when it is under another lease, because another host has registered it since
   * @throws RegistryException.NotFound when it is not registered
   */
  boolean update(long leaseId, ServiceInstance instance, boolean withWeight);

  /** Drains an instance, if it is under this lease. */
  void drain(long leaseId, ServiceInstance instance, Duration grace);

  /** Deregisters an instance, if it is under this lease. */
  void deregister(long leaseId, ServiceInstance instance);

  /** Returns the registered instance with the same service and id; empty when there is none. */
  Optional<ServiceInstance> registered(ServiceInstance instance);

  /** Returns whether an instance with the same service and id is registered and UP. */
  boolean isUp(ServiceInstance instance);

  /**
   * Sends the requests with the Java client.
   *
   * @param endpoints returns the configured nodes
   */
  record OfClient(RegistryClient client, Supplier<List<String>> endpoints) implements Registry {
    @Override
    public String namespace() {
      return client.namespace();
    }

    @Override
    public long grant(Duration ttl) {
      return client.leases().grant(ttl).id();
    }

    @Override
    public Runnable keep(long leaseId, LongConsumer lost) {
      return client.leases().keep(leaseId, () -> lost.accept(leaseId))::close;
    }

    @Override
    public int revoke(long leaseId) {
      try {
        return client.leases().revoke(leaseId);
      } catch (RegistryException.NotFound e) {
        return 0;
      }
    }

    @Override
    public Optional<String> historyId() {
      return status().map(NodeStatus::historyId);
    }

    @Override
    public boolean mayRecordHosts() {
      return status().map(status -> status.featureLevel() >= Hosts.FEATURE_LEVEL).orElse(true);
    }

    @Override
    public void putHost(PutHostRequest request) {
      client.leases().hosts().put(request);
    }

    /** Returns the status of a node with a leader; empty when none responds. */
    private Optional<NodeStatus> status() {
      try {
        return status(endpoints.get())
            .or(() -> status(client.members().stream().map(Member::clientAddress).toList()));
      } catch (RegistryException e) {
        return Optional.empty();
      }
    }

    /** Asks all nodes at once, so that a dead one causes no delay. */
    private Optional<NodeStatus> status(List<String> nodes) {
      var first = new CompletableFuture<Optional<NodeStatus>>();
      var responses =
          nodes.stream()
              .filter(node -> !node.isEmpty())
              .map(node ->
                  client
                      .statusAsync(node)
                      .thenAccept(status -> {
                        // A node that was left out of a recovery still has the old history.
                        if (!status.leaderId().isEmpty()) {
                          first.complete(Optional.of(status));
                        }
                      }))
              .toArray(CompletableFuture<?>[]::new);
      var unused =
          CompletableFuture.allOf(responses)
              .whenComplete((none, failure) -> first.complete(Optional.empty()));
      return first.join();
    }

    @Override
    public void register(long leaseId, ServiceInstance instance) {
      client.registerUnder(leaseId, instance);
    }

    @Override
    public boolean update(long leaseId, ServiceInstance instance, boolean withWeight) {
      Optional<InstanceStatus> status = Optional.of(instance.status());
      Optional<Map<String, String>> metadata = Optional.of(instance.metadata());
      OptionalInt weight = withWeight ? OptionalInt.of(instance.weight()) : OptionalInt.empty();
      var patch = new InstancePatch(status, weight, metadata, Optional.empty(), 0);
      Optional<ServiceInstance> own = own(leaseId, instance);
      own.ifPresent(registered -> client.operations().update(registered, patch));
      return own.isPresent();
    }

    @Override
    public void drain(long leaseId, ServiceInstance instance, Duration grace) {
      ifOwn(leaseId, instance, registered -> client.operations().drain(registered, grace));
    }

    @Override
    public void deregister(long leaseId, ServiceInstance instance) {
      ifOwn(leaseId, instance, client::deregister);
    }

    @Override
    public Optional<ServiceInstance> registered(ServiceInstance instance) {
      try {
        return Optional.of(
            client.instance(instance.service(), instance.id(), Consistency.linearizable()));
      } catch (RegistryException.NotFound e) {
        return Optional.empty();
      }
    }

    @Override
    public boolean isUp(ServiceInstance instance) {
      try {
        return client.instance(instance.service(), instance.id(), Consistency.any()).status()
            == InstanceStatus.UP;
      } catch (RegistryException.NotFound e) {
        return false;
      }
    }

    /**
     * Returns the instance if it is still under this host's lease; another host may have replaced
     * it.
     */
    private Optional<ServiceInstance> own(long leaseId, ServiceInstance instance) {
      ServiceInstance existing =
          client.instance(instance.service(), instance.id(), Consistency.linearizable());
      return Optional.of(existing).filter(it -> it.registered().leaseId() == leaseId);
    }

    private void ifOwn(long leaseId, ServiceInstance instance, Consumer<ServiceInstance> change) {
      try {
        own(leaseId, instance).ifPresent(change);
      } catch (RegistryException.NotFound e) {
        // Already deregistered, or expired with its lease.
        return;
      }
    }
  }
}
