package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonElement;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.wire.HostRules;
import dev.rollcall.wire.consul.CheckStatuses;
import dev.rollcall.wire.consul.ConsulInstance;
import dev.rollcall.wire.consul.ConsulNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The body of {@code catalog/register}: a node without an agent, a service on it, and checks.
 *
 * @param keepsNode whether an existing node stays as it is
 * @param checks by the id of their service; the empty id stands for the node
 */
record CatalogChange(
    Host node,
    boolean keepsNode,
    Optional<ConsulService> service,
    Map<String, List<HealthCheck>> checks) {

  /**
   * Reads a body.
   *
   * @throws HttpRefusal with the status that Consul has for the fault
   */
  static CatalogChange of(KvJson body, String namespace) {
    if (body.text("Node").isEmpty()) {
      throw ConsulQuery.refusal(500, "Must provide node");
    }
    InvalidRequest.throwIf(HostRules.name(body.text("Node")));
    boolean keepsNode = body.flag("SkipNodeUpdate");
    if (body.text("Address").isEmpty() && !keepsNode) {
      throw ConsulQuery.refusal(500, "Must provide address if SkipNodeUpdate is not set");
    }
    Host node =
        Host.newBuilder()
            .setNamespace(namespace)
            .setName(body.text("Node"))
            .setId(body.text("ID"))
            .setAddress(body.text("Address"))
            .putAllMetadata(body.pairs("NodeMeta"))
            .putAllTaggedAddresses(body.pairs("TaggedAddresses"))
            .setExternal(true)
            .build();
    var checks = new LinkedHashMap<String, List<HealthCheck>>();
    Stream.concat(body.objects("Checks").stream(), body.object("Check").stream())
        .forEach(it ->
            checks.computeIfAbsent(it.text("ServiceID"), id -> new ArrayList<>()).add(check(it)));
    return new CatalogChange(
        node, keepsNode, body.object("Service").map(CatalogChange::service), checks);
  }

  /** Returns the request that makes this change to a host with its leases and descriptions. */
  PutHostRequest.Builder applyTo(Host before, List<ConsulService> described) {
    Host.Builder host =
        keepsNode && !before.getName().isEmpty()
            ? before.toBuilder()
            : node.toBuilder().addAllLeaseIds(before.getLeaseIdsList());
    if (!before.getName().isEmpty()) {
      host.setName(before.getName()); // The ids of its instances contain this spelling.
    }
    host.clearChecks().addAllChecks(merged(before.getChecksList(), ""));
    var byId = new LinkedHashMap<String, ConsulService>();
    described.forEach(it -> byId.put(it.getId(), it));
    service.ifPresent(given ->
        byId.merge(
            given.getId(),
            given,
            (old, next) -> next.toBuilder().addAllChecks(old.getChecksList()).build()));
    for (String id : checks.keySet()) {
      if (!id.isEmpty() && !byId.containsKey(id)) {
        throw ConsulQuery.refusal(
            500, "Missing service registration: the node has no service '%s'".formatted(id));
      }
    }
    var request = PutHostRequest.newBuilder().setHost(host);
    byId.forEach((id, old) -> {
      var next =
          old.toBuilder().clearChecks().addAllChecks(merged(old.getChecksList(), id)).build();
      if (!next.equals(old) || service.filter(given -> given.getId().equals(id)).isPresent()) {
        request.addServices(next);
      }
    });
    return request;
  }

  /** Replaces checks by id. A check moves if it now belongs to another service. */
  private Collection<HealthCheck> merged(List<HealthCheck> before, String serviceId) {
    var byId = new LinkedHashMap<String, HealthCheck>();
    before.forEach(check -> byId.put(check.getId(), check));
    checks.forEach((owner, given) -> {
      if (!owner.equals(serviceId)) {
        given.forEach(check -> byId.remove(check.getId()));
      }
    });
    checks.getOrDefault(serviceId, List.of()).forEach(check -> byId.put(check.getId(), check));
    return byId.values();
  }

  private static ConsulService service(KvJson json) {
    String name = json.text("Service");
    if (name.isEmpty()) {
      throw ConsulQuery.refusal(500, "Must provide service name (Service.Service)");
    }
    Optional<KvJson> weights = json.object("Weights");
    var service =
        ConsulService.newBuilder()
            .setId(json.text("ID").isEmpty() ? name : json.text("ID"))
            .setName(name)
            .addAllTags(json.texts("Tags"))
            .putAllMetadata(json.pairs("Meta"))
            .setAddress(json.text("Address"))
            .setPort(json.shortNumber("Port"))
            .setSocketPath(json.text("SocketPath"))
            .setKind(json.text("Kind"))
            .setEnableTagOverride(json.flag("EnableTagOverride"))
            .setPassingWeight(weights.map(it -> it.shortNumber("Passing")).orElse(1))
            .setWarningWeight(weights.map(it -> it.shortNumber("Warning")).orElse(1));
    if (json.object("TaggedAddresses").isPresent()) {
      service.putAllTaggedAddresses(
          ConsulFields.addresses(json.find("TaggedAddresses").orElseThrow()));
    }
    ConsulInstance.problem(service.build())
        .ifPresent(problem -> {
          throw ConsulQuery.refusal(400, problem);
        });
    return service.build();
  }

  private static HealthCheck check(KvJson json) {
    String status = json.text("Status").isEmpty() ? "critical" : json.text("Status");
    Optional<KvJson> definition = json.object("Definition");
    String type =
        Stream.of("HTTP", "TCP", "UDP", "GRPC", "H2PING")
            .filter(kind -> definition.filter(it -> !it.text(kind).isEmpty()).isPresent())
            .map(ConsulNames::folded)
            .findFirst()
            .orElse("");
    return HealthCheck.newBuilder()
        .setId(json.text("CheckID").isEmpty() ? json.text("Name") : json.text("CheckID"))
        .setName(json.text("Name"))
        .setStatus(
            CheckStatuses.parse(status)
                .orElseThrow(() -> KvJson.invalid("'Status' must be passing, warning or critical")))
        .setNotes(json.text("Notes"))
        .setOutput(json.text("Output"))
        .setType(json.text("Type").isEmpty() ? type : json.text("Type"))
        .setInterval(json.text("Interval"))
        .setTimeout(json.text("Timeout"))
        .setDefinition(json.find("Definition").map(JsonElement::toString).orElse(""))
        .build();
  }
}
