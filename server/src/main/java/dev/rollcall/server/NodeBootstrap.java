package dev.rollcall.server;

import dev.rollcall.raft.bootstrap.Bootstrap;
import dev.rollcall.raft.bootstrap.BootstrapConfig;
import dev.rollcall.raft.bootstrap.InitialisedNode;
import dev.rollcall.raft.log.LogConfig;
import dev.rollcall.raft.transport.GrpcIntroductionClient;
import dev.rollcall.server.config.HostPort;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.store.command.Features;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps the node: it creates a cluster with other new nodes, joins an existing cluster, or
 * continues as a member.
 */
record NodeBootstrap(ServerConfig config, Ports ports, Readiness readiness) {
  /** The settings for the bootstrap: the node's addresses, and the members to contact. */
  BootstrapConfig settings(Features features) {
    return addresses().supporting(features.supported());
  }

  private BootstrapConfig addresses() {
    String peer = config.peer().advertisedAt(ports.peerPort()).toString();
    String client = config.client().advertisedAt(ports.clientPort()).toString();
    var log = new LogConfig(config.logSegmentBytes(), LogConfig.DEFAULT.batchBytesMax());
    if (config.join().isPresent()) {
      return BootstrapConfig.joining(peer, client, config.join().get().toString(), log);
    }
    List<String> listed = config.members().stream().map(HostPort::toString).toList();
    return BootstrapConfig.initialMember(
        peer, client, listed.isEmpty() ? List.of(peer) : listed, log);
  }

  /** Waits until the node is a member. */
  InitialisedNode run(Bootstrap bootstrap) throws InterruptedException {
    try (var introductionClient = new GrpcIntroductionClient(ports.peerLoops::peerChannel)) {
      return bootstrap.run(
          introductionClient,
          line -> {
            LoggerFactory.getLogger(RegistryServer.class).info("{}", line);
            readiness.starting(line);
          });
    }
  }
}
