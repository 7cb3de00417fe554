package dev.rollcall.server;

import dev.rollcall.raft.core.Member;
import dev.rollcall.server.access.AccessService;
import dev.rollcall.server.cluster.ClusterService;
import dev.rollcall.server.gateway.spi.Members;
import dev.rollcall.server.gateway.spi.NodeMessages;

/** The node's ids and members, for protocols that report them. Thread-safe. */
record NodeDescription(Node node) {
  /** Returns the members of the cluster, as the node knows them. */
  Members members() {
    var status = node.status();
    var all = status.configuration();
    return new Members(
        status.self().toString(),
        all.member(status.self()).map(Member::peerAddress).orElse(""),
        status.leader().flatMap(all::member).map(Member::peerAddress),
        all.members().stream().map(Member::peerAddress).toList());
  }

  /** Returns the description of the node as messages of the registry's own protocol. */
  NodeMessages messages(ClusterService cluster, AccessService access, boolean hasTls) {
    var ids = node.headers.at(0);
    return new NodeMessages(
        ids.getClusterId(),
        ids.getNodeId(),
        ids.getHistoryId(),
        () -> node.status().term(),
        node.stateSize::bytes,
        cluster::status,
        cluster::members,
        cluster::checkup,
        access::logIn,
        access::logOut,
        access::check,
        hasTls);
  }
}
