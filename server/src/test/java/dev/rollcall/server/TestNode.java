package dev.rollcall.server;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.raft.log.Disk;
import dev.rollcall.server.backup.BackupCommands;
import dev.rollcall.server.config.ConfigReader;
import dev.rollcall.server.config.Invocation;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.server.gateway.Protocols;
import dev.rollcall.store.command.Features;
import dev.rollcall.testkit.node.NodeProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Starts nodes on loopback, with small log files. */
public final class TestNode {
  private TestNode() {}

  /**
   * Returns the program of a node that runs in another process.
   *
   * @param javaOptions JVM options, which must select the heap size and the garbage collector
   */
  public static NodeProgram program(String... javaOptions) {
    return NodeProgram.onClassPath(RegistryServer.class.getName(), javaOptions);
  }

  /** Starts a cluster of one node on free ports. */
  public static RegistryServer single(Path directory, String... flags) {
    return start(config(directory, flags), UnaryOperator.identity());
  }

  /**
   * Starts a cluster of one node that an older version has founded, and whose feature level was not
   * raised after the upgrade.
   */
  public static RegistryServer atLevel(Path directory, int level, String... flags) {
    var older = new Software(new Features(level, Features.CURRENT.levels()), Protocols.CURRENT);
    ServerConfig config = config(directory, flags);
    start(config, UnaryOperator.identity(), older).close();
    return start(config, UnaryOperator.identity());
  }

  public static RegistryServer start(ServerConfig config, UnaryOperator<Disk> disks) {
    return start(config, disks, Software.CURRENT);
  }

  public static RegistryServer start(ServerConfig config, Clock clock) {
    try {
      return RegistryServer.start(config, UnaryOperator.identity(), clock);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Starts a node that supports only these protocols. */
  public static RegistryServer start(ServerConfig config, Protocols protocols) {
    return start(config, UnaryOperator.identity(), new Software(Features.CURRENT, protocols));
  }

  static RegistryServer start(ServerConfig config, UnaryOperator<Disk> disks, Software software) {
    try {
      return RegistryServer.start(config, disks, Clock.SYSTEM, software);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Restores a backup into an empty directory. */
  public static void restore(Path backup, Path directory, Clock clock) {
    Invocation invocation =
        ConfigReader.read(
            List.of("snapshot", "restore", backup.toString(), "--data-dir=" + directory), Map.of());
    BackupCommands.run(
        (Invocation.RestoreSnapshot) invocation,
        Features.CURRENT,
        RandomGenerator.of("SecureRandom"),
        clock);
  }

  public static ServerConfig config(Path directory, String... flags) {
    var defaults =
        List.of(
            "--data-dir=" + directory,
            "--client-listen=127.0.0.1:0",
            "--peer-listen=127.0.0.1:0",
            "--http-listen=127.0.0.1:0",
            "--log-segment-size=1MiB");
    var given = List.of(flags);
    var arguments = new ArrayList<>(given);
    for (String flag : defaults) {
      String name = flag.substring(0, flag.indexOf('='));
      if (given.stream().noneMatch(other -> other.startsWith(name + "="))) {
        arguments.add(flag);
      }
    }
    return ((Invocation.Run) ConfigReader.read(arguments, Map.of())).config();
  }

  /**
   * Returns the flags of one initial member. The list of ports has the peer port of each member.
   */
  public static String[] member(List<Integer> peerPorts, int number) {
    String members = String.join(",", peerPorts.stream().map(port -> "127.0.0.1:" + port).toList());
    return Stream.of("--peer-listen=127.0.0.1:" + peerPorts.get(number), "--members=" + members)
        .toArray(String[]::new);
  }
}
