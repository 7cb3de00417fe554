package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.bootstrap.BootstrapRefused.Reason;
import dev.rollcall.raft.log.LogConfig;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which a node starts.
 *
 * @param peerAddress host:port at which peers connect to this node; without white space
 * @param clientAddress host:port at which clients connect to this node; without white space
 * @param listed peer addresses of all initial members, including this node; must be the same on all
 *     of them. Empty for a node that joins an existing cluster. Not used after the node is
 *     initialised
 * @param join peer address of any member of the cluster to join; empty for an initial member. Not
 *     used after the node is initialised
 * @param log settings of the log
 * @param featureLevel the highest feature level that the software supports; 0 if it has none
 */
public record BootstrapConfig(
    String peerAddress,
    String clientAddress,
    List<String> listed,
    Optional<String> join,
    LogConfig log,
    int featureLevel) {
  /**
   * Checks the addresses.
   *
   * @throws BootstrapRefused when an address is invalid, or when the list does not contain this
   *     node or contains an address twice
   */
  public BootstrapConfig {
    listed = listed.stream().sorted().toList();
    requireAddress(peerAddress);
    requireAddress(clientAddress);
    listed.forEach(BootstrapConfig::requireAddress);
    join.ifPresent(BootstrapConfig::requireAddress);
    if (join.isPresent()) {
      requireJoinable(listed, join.get(), peerAddress);
    } else if (!listed.contains(peerAddress)) {
      throw new BootstrapRefused(
          Reason.MEMBER_LIST,
          "this node's peer address %s is not among the listed members %s"
              .formatted(peerAddress, listed));
    }
    if (listed.stream().distinct().count() < listed.size()) {
      throw new BootstrapRefused(Reason.MEMBER_LIST, "a member is listed twice: " + listed);
    }
  }

  /** Returns the settings of an initial member of a new cluster. */
  public static BootstrapConfig initialMember(
      String peerAddress, String clientAddress, List<String> listed, LogConfig log) {
    return new BootstrapConfig(peerAddress, clientAddress, listed, Optional.empty(), log, 0);
  }

  /**
   * Returns the settings of a node that joins the cluster to which the member at {@code join}
   * belongs.
   */
  public static BootstrapConfig joining(
      String peerAddress, String clientAddress, String join, LogConfig log) {
    return new BootstrapConfig(peerAddress, clientAddress, List.of(), Optional.of(join), log, 0);
  }

  /** Returns a copy with the highest feature level that the software supports. */
  public BootstrapConfig supporting(int level) {
    return new BootstrapConfig(peerAddress, clientAddress, listed, join, log, level);
  }

  private static void requireJoinable(List<String> listed, String join, String peerAddress) {
    if (!listed.isEmpty()) {
      throw new BootstrapRefused(
          Reason.MEMBER_LIST,
          "a node that joins a cluster must not have a list of members, but has " + listed);
    }
    if (join.equals(peerAddress)) {
      throw new BootstrapRefused(Reason.MEMBER_LIST, "a node cannot join itself: " + peerAddress);
    }
  }

  private static void requireAddress(String address) {
    if (address.isEmpty() || address.chars().anyMatch(Character::isWhitespace)) {
      throw new BootstrapRefused(Reason.MEMBER_LIST, "not an address: \"" + address + "\"");
    }
  }
}
