package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.bootstrap.BootstrapRefused.Reason;
import dev.rollcall.raft.core.Member;
import dev.rollcall.raft.core.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The introductions that this node has received from the other listed nodes in one round, with
 * methods that decide what to do next. Used while this node is not initialised. Immutable.
 */
final class Introductions {
  private final Introduction self;
  private final SortedMap<String, Introduction> answers;

  /**
   * @param answers introductions of the other nodes, by the address to which this node sent its own
   */
  Introductions(Introduction self, Map<String, Introduction> answers) {
    this.self = self;
    this.answers = new TreeMap<>(answers);
  }

  boolean areComplete() {
    return missing().isEmpty();
  }

  /**
   * Checks whether the nodes can form a cluster.
   *
   * @throws BootstrapRefused when this node can never form a cluster with another listed node
   */
  void requireCompatible() {
    answers.forEach((address, other) -> {
      if (other.nodeId().equals(self.nodeId())) {
        throw copied("the node at " + address + " has the same id as this node:", self.nodeId());
      }
      if (other.cluster().isPresent()) {
        requireSameCluster(address, other.cluster().get());
      } else {
        requireSameList(address, other);
        requireListed(address, other);
      }
    });
    Set<NodeId> ids = new HashSet<>();
    for (Introduction other : answers.values()) {
      if (!ids.add(other.nodeId())) {
        throw copied("two listed members have the same id:", other.nodeId());
      }
    }
  }

  /**
   * Returns whether another node is initialised. This proves that all initial members are bound.
   * {@link #requireCompatible} has checked that this node is one of them.
   */
  boolean isAnotherInitialised() {
    return answers.values().stream().anyMatch(other -> other.cluster().isPresent());
  }

  /**
   * The initial members to which this node binds itself once all nodes have responded. If another
   * node is already bound, these are the initial members of that node.
   */
  List<Member> initialMembers() {
    return answers.values().stream()
        .map(Introduction::agreed)
        .filter(agreed -> !agreed.isEmpty())
        .findFirst()
        .orElseGet(this::allMembers);
  }

  /**
   * The addresses at which another node than the expected initial member has responded, or a node
   * that is bound to a different set.
   */
  List<String> conflicting(List<Member> initialMembers) {
    Map<String, NodeId> byAddress =
        initialMembers.stream().collect(Collectors.toMap(Member::peerAddress, Member::id));
    return answers.entrySet().stream()
        .filter(answer -> answer.getValue().cluster().isEmpty())
        .filter(answer ->
            !answer.getValue().nodeId().equals(byAddress.get(answer.getKey()))
                || isBoundToDifferentMembers(answer.getValue(), initialMembers))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns whether all initial members have reported that they are bound to this set. */
  boolean areAllBoundTo(List<Member> initialMembers) {
    return areComplete()
        && answers.values().stream().allMatch(other -> other.agreed().equals(initialMembers));
  }

  /** The highest feature level that this node and all that have responded support. */
  int commonFeatureLevel() {
    return answers.values().stream()
        .mapToInt(Introduction::featureLevel)
        .reduce(self.featureLevel(), Math::min);
  }

  /** The progress line for operators. */
  String waitingFor(List<Member> initialMembers) {
    int members = self.listed().size();
    List<String> missing = missing();
    if (missing.isEmpty()) {
      List<String> unbound =
          answers.entrySet().stream()
              .filter(answer -> answer.getValue().agreed().isEmpty())
              .map(Map.Entry::getKey)
              .toList();
      return "all %d members have responded; waiting until these have agreed on the members: %s"
          .formatted(members, String.join(", ", unbound));
    }
    String line =
        "waiting for %d of %d members: %s"
            .formatted(missing.size(), members, String.join(", ", missing));
    List<String> conflicting = initialMembers.isEmpty() ? List.of() : conflicting(initialMembers);
    return conflicting.isEmpty()
        ? line
        : line + "; these have agreed on different members: " + String.join(", ", conflicting);
  }

  /** Creates the exception for another node with a different list of members. */
  BootstrapRefused listsDiffer(String address, Introduction other) {
    return new BootstrapRefused(
        Reason.MEMBER_LIST,
        "the lists of members differ: %s on this node, %s at %s"
            .formatted(self.listed(), other.listed(), address));
  }

  /**
   * Creates the exception for a bound node that can never be initialised: all nodes have responded,
   * none is initialised, and some are bound to a different set.
   */
  BootstrapRefused membersDiffer(List<String> conflicting) {
    return new BootstrapRefused(
        Reason.INITIAL_MEMBERS_DIFFER,
        ("this node and %s have agreed on different initial members, because a data directory was"
                + " emptied or replaced: empty the data directories of all listed members and start"
                + " them again (no data is lost, since none of them is initialised)")
            .formatted(String.join(", ", conflicting)));
  }

  private List<String> missing() {
    return self.listed().stream()
        .filter(address -> !address.equals(self.peerAddress()) && !answers.containsKey(address))
        .toList();
  }

  private List<Member> allMembers() {
    return Stream.concat(Stream.of(self), answers.values().stream())
        .map(each -> new Member(each.nodeId(), each.peerAddress(), each.clientAddress()))
        .sorted()
        .toList();
  }

  private static boolean isBoundToDifferentMembers(
      Introduction other, List<Member> initialMembers) {
    return !other.agreed().isEmpty() && !other.agreed().equals(initialMembers);
  }

  private void requireSameCluster(String address, ClusterIdentity cluster) {
    if (self.agreed().isEmpty()) {
      throw new BootstrapRefused(
          Reason.PEERS_INITIALISED,
          ("the data directory of this node is new, but %s already belongs to cluster %s: if the"
               + " directory was emptied or is the wrong one, restore the right one, or replace the"
               + " old node with this one with `registryctl member replace`")
              .formatted(address, cluster.clusterId()));
    }
    if (!cluster.equals(ClusterIdentity.ofInitialMembers(self.agreed()))) {
      throw new BootstrapRefused(
          Reason.INITIAL_MEMBERS_DIFFER,
          ("%s belongs to cluster %s, but this node's data directory belongs to a cluster"
                  + " with other initial members: %s")
              .formatted(address, cluster.clusterId(), describe(self.agreed())));
    }
  }

  private void requireSameList(String address, Introduction other) {
    if (!other.peerAddress().equals(address)) {
      throw new BootstrapRefused(
          Reason.MEMBER_LIST,
          ("%s is in the list of members, but the node at that address has the peer"
                  + " address %s: use that address in the list")
              .formatted(address, other.peerAddress()));
    }
    if (!other.listed().equals(self.listed())) {
      throw listsDiffer(address, other);
    }
  }

  /**
   * Refuses to continue if this node is new and another node is bound to a set without it. This
   * node has no data, so nothing is lost. If this node is bound too, it waits until all nodes have
   * responded.
   */
  private void requireListed(String address, Introduction other) {
    boolean isMissing =
        self.agreed().isEmpty()
            && !other.agreed().isEmpty()
            && other.agreed().stream().noneMatch(member -> member.id().equals(self.nodeId()));
    if (isMissing) {
      throw new BootstrapRefused(
          Reason.INITIAL_MEMBERS_DIFFER,
          ("%s has agreed on initial members without this node: %s. This node's data directory was"
                  + " emptied or replaced: restore it, or, if none of the listed members was ever"
                  + " initialised, empty the data directories of all of them")
              .formatted(address, describe(other.agreed())));
    }
  }

  private static BootstrapRefused copied(String finding, NodeId id) {
    return new BootstrapRefused(
        Reason.COPIED_DIRECTORY,
        finding + " " + id + "; one data directory is a copy of the other");
  }

  private static String describe(List<Member> members) {
    return members.stream()
        .map(member -> member.id().brief() + " at " + member.peerAddress())
        .collect(Collectors.joining(", "));
  }
}
