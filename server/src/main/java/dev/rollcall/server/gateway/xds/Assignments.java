package dev.rollcall.server.gateway.xds;

import com.google.protobuf.UInt32Value;
import dev.rollcall.server.gateway.xds.ResourceName.Choice;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.RegisteredInstance;
import io.envoyproxy.envoy.config.core.v3.Address;
import io.envoyproxy.envoy.config.core.v3.SocketAddress;
import io.envoyproxy.envoy.config.endpoint.v3.ClusterLoadAssignment;
import io.envoyproxy.envoy.config.endpoint.v3.LbEndpoint;
import io.envoyproxy.envoy.config.endpoint.v3.LocalityLbEndpoints;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Creates the endpoints of a cluster: the instances to call, by locality and priority.
 *
 * <p>gRPC uses only the weights of localities, and does not distinguish localities with the same
 * name. So instances with different weights are in different localities, whose names differ in the
 * sub-zone. Clients reconnect to an instance whose locality changes, so its name does not depend on
 * the weights of other instances.
 */
final class Assignments {
  /** The sum of the weights of a priority, which its localities share. */
  private static final int ALL_CALLS = 1_000_000;

  /** gRPC clients refuse messages over 4 MiB. */
  private static final int BYTES_MAX = (4 << 20) - (64 << 10);

  /** The size of the tag and the length before a nested message. */
  private static final int LENGTH_BYTES_MAX = 5;

  /**
   * The minimum number of instances for which calls are kept in their zone. With fewer instances,
   * adding or removing one would move too many calls between zones.
   */
  private static final int ZONED_MIN = 6;

  private final Choice choice;
  private final ServiceState service;
  private final Locality caller;
  private final boolean isEnvoy;

  private Assignments(Choice choice, ServiceState service, ClientProfile client) {
    this.choice = choice;
    this.service = service;
    caller = client.place();
    isEnvoy = client.isEnvoy();
  }

  /**
   * The ranks of instances, which determine their priorities. The instances of a rank are called
   * only while too few instances of the previous ranks are available.
   */
  private enum Rank {
    FIRST(""),
    REGION(""),
    ELSEWHERE(""),
    SUSPECT("?"),
    OTHER("+");

    private final String mark;

    Rank(String mark) {
      this.mark = mark;
    }
  }

  /**
   * An instance to call.
   *
   * @param calls its share of the calls, relative to others of the same rank
   */
  private record Callee(
      RegisteredInstance registered, Address address, boolean usesTls, Rank rank, double calls) {
    Instance instance() {
      return registered.instance();
    }

    Callee at(Rank other, double share) {
      return new Callee(registered, address, usesTls, other, calls * share);
    }
  }

  /** A locality whose instances all get the same share of calls. */
  private record Group(Rank rank, String region, String zone, String subZone)
      implements Comparable<Group> {
    private static final Comparator<Group> ORDER =
        Comparator.comparing(Group::rank)
            .thenComparing(Group::region)
            .thenComparing(Group::zone)
            .thenComparing(Group::subZone);

    static Group of(Callee callee) {
      Locality place = callee.instance().locality();
      int weight = callee.instance().weight();
      String weightMark = weight == Instance.WEIGHT_DEFAULT ? "" : "#" + weight;
      return new Group(
          callee.rank(),
          place.region(),
          place.zone(),
          place.subZone() + weightMark + callee.rank().mark);
    }

    @Override
    public int compareTo(Group other) {
      return ORDER.compare(this, other);
    }

    io.envoyproxy.envoy.config.core.v3.Locality locality() {
      return io.envoyproxy.envoy.config.core.v3.Locality.newBuilder()
          .setRegion(region)
          .setZone(zone)
          .setSubZone(subZone)
          .build();
    }
  }

  /**
   * Creates the endpoints, without the name of their cluster.
   *
   * @param client its locality is unknown if the service has no instances in its zone
   */
  static ClusterLoadAssignment of(Choice choice, ServiceState service, ClientProfile client) {
    return new Assignments(choice, service, client).create();
  }

  private ClusterLoadAssignment create() {
    List<Callee> callees = rank(callees());
    boolean isWeighted =
        callees.stream().mapToInt(each -> each.instance().weight()).distinct().count() > 1;
    var groups = new TreeMap<Group, List<Callee>>();
    for (Callee each : callees) {
      groups.computeIfAbsent(Group.of(each), key -> new ArrayList<>()).add(each);
    }
    List<Rank> priorities = groups.keySet().stream().map(Group::rank).distinct().toList();
    var calls = new HashMap<Rank, Double>();
    callees.forEach(each -> calls.merge(each.rank(), each.calls(), Double::sum));
    var assignment = ClusterLoadAssignment.newBuilder();
    int bytes = 0;
    for (var group : groups.entrySet()) {
      Rank rank = group.getKey().rank();
      var locality =
          LocalityLbEndpoints.newBuilder()
              .setLocality(group.getKey().locality())
              .setPriority(priorities.indexOf(rank))
              .setLoadBalancingWeight(weight(group.getValue(), calls.getOrDefault(rank, 1.0)));
      bytes += locality.build().getSerializedSize() + LENGTH_BYTES_MAX;
      for (Callee each : group.getValue()) {
        LbEndpoint endpoint = endpoint(each, isWeighted);
        bytes += endpoint.getSerializedSize() + LENGTH_BYTES_MAX;
        if (bytes > BYTES_MAX) {
          return assignment.addEndpoints(locality).build();
        }
        locality.addLbEndpoints(endpoint);
      }
      assignment.addEndpoints(locality);
    }
    return assignment.build();
  }

  private static UInt32Value weight(Collection<Callee> group, double all) {
    double calls = group.stream().mapToDouble(Callee::calls).sum();
    return UInt32Value.of((int) Math.max(1, Math.round(calls / all * ALL_CALLS)));
  }

  /**
   * Creates an endpoint. Envoy also uses the weights of endpoints; without one, the weight is 1.
   */
  private LbEndpoint endpoint(Callee callee, boolean isWeighted) {
    var endpoint =
        LbEndpoint.newBuilder()
            .setEndpoint(
                io.envoyproxy.envoy.config.endpoint.v3.Endpoint.newBuilder()
                    .setAddress(callee.address()));
    if (isWeighted) {
      endpoint.setLoadBalancingWeight(UInt32Value.of(callee.instance().weight()));
    }
    if (isEnvoy && callee.usesTls()) {
      endpoint.setMetadata(InstanceTls.MARK);
    }
    return endpoint.build();
  }

  /**
   * Returns the instances that have an IP address. Each address occurs once, since clients refuse
   * duplicates.
   */
  private Collection<Callee> callees() {
    Set<String> members = service.members(choice.subset());
    var byAddress = new LinkedHashMap<String, Callee>();
    for (RegisteredInstance each : service.callable()) {
      Optional<Endpoint> endpoint = ServiceProtocols.endpoint(each.instance(), choice.endpoint());
      Optional<String> host = endpoint.flatMap(it -> IpAddresses.of(each.instance(), it));
      if (endpoint.isEmpty() || host.isEmpty()) {
        continue;
      }
      boolean isSelected =
          choice.subset().isEmpty() ? !isCanary(each.id()) : members.contains(each.id());
      if (isSelected || choice.hasOthers()) {
        int port = endpoint.get().port();
        var callee =
            new Callee(
                each,
                address(host.get(), port),
                InstanceTls.isUsedBy(endpoint.get()),
                isSelected ? Rank.FIRST : Rank.OTHER,
                each.instance().weight());
        byAddress.merge(host.get() + " " + port, callee, Assignments::newer);
      }
    }
    Collection<Callee> callees = byAddress.values();
    if (isEnvoy
        && choice.subset().isEmpty()
        && callees.stream().anyMatch(each -> each.rank() == Rank.FIRST)) {
      // Envoy would call the canaries as soon as it has ejected 29 % of the other instances.
      callees.removeIf(each -> each.rank() == Rank.OTHER);
    }
    return callees;
  }

  private boolean isCanary(String id) {
    return service.canaries().keySet().stream()
        .anyMatch(subset -> service.members(subset).contains(id));
  }

  private static Callee newer(Callee one, Callee other) {
    return one.registered().createRevision() > other.registered().createRevision() ? one : other;
  }

  private static Address address(String host, int port) {
    return Address.newBuilder()
        .setSocketAddress(SocketAddress.newBuilder().setAddress(host).setPortValue(port))
        .build();
  }

  /**
   * Ranks the instances. Suspect ones are last, unless at least half are suspect, and calls are
   * kept in the caller's zone.
   */
  private List<Callee> rank(Collection<Callee> callees) {
    var selected = callees.stream().filter(each -> each.rank() == Rank.FIRST).toList();
    long suspects = selected.stream().filter(each -> each.registered().state().isSuspect()).count();
    boolean areSuspectsLast = 2 * suspects < selected.size();
    var notSuspect =
        selected.stream()
            .filter(each -> !areSuspectsLast || !each.registered().state().isSuspect())
            .toList();
    var ranked = new ArrayList<>(near(notSuspect));
    for (Callee each : callees) {
      if (each.rank() == Rank.OTHER) {
        ranked.add(each);
      } else if (areSuspectsLast && each.registered().state().isSuspect()) {
        ranked.add(each.at(Rank.SUSPECT, 1));
      }
    }
    return ranked;
  }

  /**
   * Keeps calls in the caller's zone as far as the capacity of its instances allows, assuming that
   * each zone has the same number of callers. Only the surplus goes to zones with spare capacity.
   */
  private List<Callee> near(List<Callee> callees) {
    Map<Locality, Double> shares = new HashMap<>();
    double all = callees.stream().mapToDouble(Callee::calls).sum();
    callees.forEach(each -> shares.merge(zone(each), each.calls() / all, Double::sum));
    double shareHere =
        shares.entrySet().stream()
            .filter(zone -> isHere(zone.getKey()))
            .mapToDouble(Map.Entry::getValue)
            .sum();
    if (caller.zone().isEmpty() || callees.size() < ZONED_MIN || shareHere == 0) {
      return callees;
    }
    double neededShare = 1.0 / shares.size();
    if (shareHere >= neededShare) {
      return callees.stream().map(each -> each.at(distance(each), 1)).toList();
    }
    double keptPart = shareHere / neededShare;
    double spareCapacity =
        shares.values().stream().mapToDouble(share -> Math.max(0, share - neededShare)).sum();
    return callees.stream()
        .map(each -> {
          double share = shares.getOrDefault(zone(each), 1.0);
          double part =
              isHere(zone(each))
                  ? keptPart
                  : (1 - keptPart) * Math.max(0, share - neededShare) / spareCapacity;
          return part > 0 ? each.at(Rank.FIRST, part / share) : each.at(distance(each), 1);
        })
        .toList();
  }

  private static Locality zone(Callee callee) {
    Locality place = callee.instance().locality();
    return new Locality(place.region(), place.zone(), "");
  }

  private boolean isHere(Locality zone) {
    return zone.zone().equals(caller.zone())
        && (caller.region().isEmpty() || zone.region().equals(caller.region()));
  }

  private Rank distance(Callee callee) {
    if (isHere(zone(callee))) {
      return Rank.FIRST;
    }
    boolean isNear = callee.instance().locality().region().equals(caller.region());
    return isNear && !caller.region().isEmpty() ? Rank.REGION : Rank.ELSEWHERE;
  }
}
