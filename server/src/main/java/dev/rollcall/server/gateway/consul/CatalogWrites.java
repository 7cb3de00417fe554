package dev.rollcall.server.gateway.consul;

import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.OutcomeRefusals;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.lease.Lease;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.wire.consul.ConsulInstance;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Answers {@code catalog/register}, {@code catalog/deregister} and {@code agent/force-leave}. A
 * node without an agent is a host whose lease never expires, so every protocol sees its instances.
 * Thread-safe; each method waits for its result.
 */
final class CatalogWrites {
  /** Other callers may change the same node again and again. */
  private static final int ATTEMPTS_MAX = 50;

  private final NodeParts parts;
  private final RequestHandler handler;

  CatalogWrites(NodeParts parts) {
    this.parts = parts;
    handler = parts.handler();
  }

  HttpAnswer register(HttpCall call, Call registryCall, String namespace) {
    var change = CatalogChange.of(body(call), namespace);
    Answers.await(handler.permit(registryCall, Need.someOf(Right.REGISTER, namespace)));
    write(registryCall, change.node(), change::applyTo);
    return JsonAnswers.of(true);
  }

  HttpAnswer deregister(HttpCall call, Call registryCall, String namespace) {
    KvJson body = body(call);
    String name = body.text("Node");
    if (name.isEmpty()) {
      throw ConsulQuery.refusal(500, "Must provide node");
    }
    Answers.await(handler.permit(registryCall, toRemove(namespace, Need.Extent.SOME)));
    ReadView view = latest(registryCall);
    Optional<Host> host = view.catalog().host(namespace, name);
    if (!body.text("ServiceID").isEmpty()) {
      new ConsulView(view, namespace, ConsulView.Cluster.of(parts))
          .node(name).stream()
              .flatMap(found -> found.entries().stream())
              .filter(entry -> entry.service().getId().equals(body.text("ServiceID")))
              .forEach(entry -> remove(registryCall, entry));
    } else if (!body.text("CheckID").isEmpty()) {
      String id = body.text("CheckID");
      host.ifPresent(
          it -> write(registryCall, it, (now, services) -> withoutCheck(now, services, id)));
    } else {
      host.ifPresent(it -> remove(registryCall, it));
    }
    return JsonAnswers.of(true);
  }

  /** Removes a silent host. As in Consul, a live one stays. */
  HttpAnswer forceLeave(String name, Call registryCall, String namespace) {
    var request = RemoveHostRequest.newBuilder().setNamespace(namespace).setName(name);
    var command = new Command.RemoveHost(request.setSilentSinceMillis(Long.MAX_VALUE).build());
    if (!submit(registryCall, command, Outcome.HostEdited.class).isChanged()
        && latest(registryCall).catalog().host(namespace, name).isEmpty()) {
      throw ConsulQuery.refusal(500, "agent: No node found with name '%s'".formatted(name));
    }
    return HttpAnswer.empty(200);
  }

  private static KvJson body(HttpCall call) {
    var body = new KvJson(KvJson.parse(call), "the body");
    ConsulQuery.requireDatacenter(body.text("Datacenter"));
    return body;
  }

  /**
   * Changes a host and its descriptions, unless another caller has done so since they were read.
   */
  private void write(
      Call call, Host named, BiFunction<Host, List<ConsulService>, PutHostRequest.Builder> change) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Catalog catalog = latest(call).catalog();
      Optional<Host> before = catalog.host(named.getNamespace(), named.getName());
      if (before.filter(host -> !host.getExternal()).isPresent()) {
        throw ConsulQuery.refusal(
            409,
            "node '%s' has an agent: change it there, or use another name"
                .formatted(named.getName()));
      }
      List<ConsulService> described = before.stream().flatMap(catalog::services).toList();
      PutHostRequest.Builder request =
          change.apply(before.orElse(Host.getDefaultInstance()), described);
      if (request.getHost().getName().isEmpty()) {
        return; // It was removed meanwhile.
      }
      List<InstanceKey> keys = changedInstances(call, request, before, described);
      if (put(call, request.setUnchangedSinceRevision(Math.max(1, catalog.revision())))) {
        follow(call, request.getHost(), keys);
        removeRenamed(call, request.getHost(), request.getServicesList(), described);
        return;
      }
    }
    throw contended();
  }

  /** Returns the instances that a request affects, and refuses it now if it cannot write them. */
  private List<InstanceKey> changedInstances(
      Call call,
      PutHostRequest.Builder request,
      Optional<Host> before,
      List<ConsulService> described) {
    Host host = request.getHost();
    var changed = new TreeMap<InstanceKey, ConsulService>();
    described.stream()
        .filter(
            it -> !ConsulInstance.of(host, it).equals(ConsulInstance.of(before.orElse(host), it)))
        .forEach(it -> changed.put(Catalog.instanceKey(host, it), it));
    request.getServicesList().forEach(it -> changed.put(Catalog.instanceKey(host, it), it));
    if (described.size() >= Lease.INSTANCES_MAX
        && !described.stream()
            .map(it -> Catalog.instanceKey(host, it))
            .toList()
            .containsAll(changed.keySet())) {
      throw ConsulQuery.refusal(
          409, "a node has at most %d services".formatted(Lease.INSTANCES_MAX));
    }
    changed.forEach((key, service) -> {
      var unused = instance(host, service, 1);
      Answers.await(handler.permit(call, Need.of(Right.REGISTER, key.service())));
    });
    return List.copyOf(changed.keySet());
  }

  /** Executes a request, with a new lease for a new host; returns false after a conflict. */
  private boolean put(Call call, PutHostRequest.Builder request) {
    boolean isNew = request.getHost().getLeaseIdsCount() == 0;
    if (isNew) {
      var unused = new Command.PutHost(withLease(request, 1)); // A refusal must not leave a lease.
      var grant = new Command.GrantLease(request.getHost().getNamespace(), Lease.TTL_MILLIS_MAX);
      request
          .getHostBuilder()
          .addLeaseIds(submit(call, grant, Outcome.LeaseGranted.class).leaseId());
    }
    Outcome outcome =
        Answers.await(handler.submit(call, Request.of(new Command.PutHost(request.build()))));
    if (outcome instanceof Outcome.Refused && isNew) {
      submit(call, new Command.RevokeLease(request.getHost().getLeaseIds(0)), Outcome.class);
    }
    return switch (outcome) {
      case Outcome.HostEdited edited -> true;
      case Outcome.RevisionMismatch mismatch -> false;
      case Outcome.HostInUse inUse -> false;
      case Outcome.LeaseNotFound missing ->
          throw ConsulQuery.refusal(
              403, "Permission denied: the node is of another role, or was just removed");
      default -> throw new Refused(OutcomeRefusals.of(outcome));
    };
  }

  /**
   * Makes instances agree with their descriptions. Each writer compares again after its own writes,
   * so the last one corrects what concurrent writers have written out of order.
   */
  private void follow(Call call, Host named, List<InstanceKey> keys) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      ReadView view = latest(call);
      List<Command> commands =
          view.catalog().host(named.getNamespace(), named.getName()).stream()
              .flatMap(host -> keys.stream().flatMap(key -> correction(view, host, key).stream()))
              .toList();
      if (commands.isEmpty()) {
        return;
      }
      // The next comparison finds what a concurrent writer has caused to be refused.
      commands.stream()
          .map(it -> handler.submit(call, Request.of(it)))
          .toList()
          .forEach(Answers::await);
    }
    throw contended();
  }

  private Optional<Command> correction(ReadView view, Host host, InstanceKey key) {
    long lease = host.getLeaseIdsCount() == 0 ? 0 : host.getLeaseIds(0);
    Optional<Instance> live =
        view.instance(key).filter(it -> it.leaseId() == lease).map(RegisteredInstance::instance);
    Optional<ConsulService> service = view.catalog().service(host, key);
    if (service.isEmpty() || !host.getExternal()) {
      return live.filter(it -> host.getExternal())
          .map(it -> new Command.Deregister(key, it.incarnation()));
    }
    if (live.filter(it -> it.equals(instance(host, service.get(), it.incarnation()))).isPresent()) {
      return Optional.empty();
    }
    long incarnation =
        Math.max(
            view.lastIncarnation(key) + 1,
            TimeUnit.MILLISECONDS.toMicros(parts.clock().wallMillis()));
    return Optional.of(
        new Command.Register(
            List.of(instance(host, service.get(), incarnation)),
            new Command.LeaseChoice.ExistingLease(lease)));
  }

  /** Removes the instances whose ids now belong to services of other names. */
  private void removeRenamed(
      Call call, Host host, List<ConsulService> written, List<ConsulService> before) {
    var keys = new HashMap<String, InstanceKey>();
    written.forEach(service -> keys.put(service.getId(), Catalog.instanceKey(host, service)));
    for (ConsulService old : before) {
      InstanceKey key = Catalog.instanceKey(host, old);
      if (!keys.getOrDefault(old.getId(), key).equals(key)) {
        submit(call, new Command.Deregister(key, 0), Outcome.class);
      }
    }
  }

  private void remove(Call call, ConsulEntry entry) {
    Optional<Instance> instance = entry.instance().map(RegisteredInstance::instance);
    if (entry.isLost()) {
      var request = removal(entry.node().host()).setLostServiceId(entry.service().getId());
      submit(call, new Command.RemoveHost(request.build()), Outcome.HostEdited.class);
    } else {
      instance.ifPresent(it -> submit(call, new Command.Deregister(it.key(), 0), Outcome.class));
    }
  }

  /** A role that may register only some services removes its own node by revoking the lease. */
  private void remove(Call call, Host host) {
    if (host.getExternal()
        && host.getLeaseIdsCount() > 0
        && !handler.permits(call.caller(), toRemove(host.getNamespace(), Need.Extent.ALL))
        && submit(call, new Command.RevokeLease(host.getLeaseIds(0)), Outcome.class)
            instanceof Outcome.LeaseRevoked) {
      return;
    }
    submit(call, new Command.RemoveHost(removal(host).build()), Outcome.HostEdited.class);
  }

  private static PutHostRequest.Builder withoutCheck(
      Host host, List<ConsulService> services, String id) {
    UnaryOperator<List<HealthCheck>> others =
        checks -> checks.stream().filter(check -> !check.getId().equals(id)).toList();
    var request =
        PutHostRequest.newBuilder()
            .setHost(
                host.toBuilder().clearChecks().addAllChecks(others.apply(host.getChecksList())));
    for (ConsulService service : services) {
      List<HealthCheck> kept = others.apply(service.getChecksList());
      if (kept.size() < service.getChecksCount()) {
        request.addServices(service.toBuilder().clearChecks().addAllChecks(kept));
      }
    }
    return request;
  }

  private static PutHostRequest withLease(PutHostRequest.Builder request, long leaseId) {
    return request.clone().setHost(request.getHost().toBuilder().addLeaseIds(leaseId)).build();
  }

  private static Instance instance(Host host, ConsulService service, long incarnation) {
    return InstanceCodec.fromMessage(
        ConsulInstance.of(host, service).toBuilder().setIncarnation(incarnation).build());
  }

  private static RemoveHostRequest.Builder removal(Host host) {
    return RemoveHostRequest.newBuilder().setNamespace(host.getNamespace()).setName(host.getName());
  }

  private static Need toRemove(String namespace, Need.Extent extent) {
    return new Need(List.of(Right.OPERATE, Right.REGISTER), namespace, "", extent);
  }

  private static Refused contended() {
    return new Refused(
        ErrorReason.OUTCOME_UNKNOWN,
        "other clients repeatedly changed the same node: repeat the request");
  }

  /** Returns the latest state. The right to write is enough, since the caller sees none of it. */
  private ReadView latest(Call call) {
    Answers.await(handler.read(call, new Consistency.Linearizable()));
    return handler.view(Caller.NODE);
  }

  private <O extends Outcome> O submit(Call call, Command command, Class<O> success) {
    return Answers.await(handler.submit(call, Request.of(command), success));
  }
}
