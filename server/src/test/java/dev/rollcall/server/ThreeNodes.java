package dev.rollcall.server;

import dev.rollcall.raft.core.Role;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.config.ServerConfig;
import dev.rollcall.testkit.node.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster of three nodes in this process. The data directories are n0, n1 and n2 in one
 * directory.
 */
public final class ThreeNodes implements AutoCloseable {
  private final List<RegistryServer> servers = new ArrayList<>();

  public ThreeNodes(Path directory) {
    this(directory, number -> Stream.empty());
  }

  /**
   * Starts the nodes.
   *
   * @param furtherFlags returns additional flags for a node's number
   */
  public ThreeNodes(Path directory, IntFunction<Stream<String>> furtherFlags) {
    this(directory, furtherFlags, number -> Clock.SYSTEM);
  }

  /**
   * Starts the nodes.
   *
   * @param furtherFlags returns additional flags for a node's number
   * @param clocks returns the clock for a node's number
   */
  public ThreeNodes(
      Path directory, IntFunction<Stream<String>> furtherFlags, IntFunction<Clock> clocks) {
    this(directory, furtherFlags, (number, config) -> TestNode.start(config, clocks.apply(number)));
  }

  /** Starts nodes whose disks are wrapped, in the order of their numbers. */
  public static ThreeNodes withDisks(Path directory, List<BlockingDisk> disks) {
    return new ThreeNodes(
        directory,
        number -> Stream.empty(),
        (number, config) -> TestNode.start(config, disks.get(number)::wrap));
  }

  private ThreeNodes(
      Path directory,
      IntFunction<Stream<String>> furtherFlags,
      BiFunction<Integer, ServerConfig, RegistryServer> start) {
    var ports = FreePorts.choose(3);
    IntStream.range(0, 3)
        .mapToObj(number ->
            CompletableFuture.supplyAsync(
                () ->
                    start.apply(
                        number,
                        config(
                            directory.resolve("n" + number),
                            Stream.concat(
                                Stream.of(TestNode.member(ports, number)),
                                furtherFlags.apply(number)))),
                task -> Thread.ofPlatform().start(task)))
        .toList()
        .forEach(starting -> servers.add(starting.join()));
  }

  public RegistryServer get(int number) {
    return servers.get(number);
  }

  public Stream<RegistryServer> stream() {
    return servers.stream();
  }

  /** Returns the number of the leader. */
  public int leader() {
    return IntStream.range(0, 3)
        .filter(number -> servers.get(number).raftStatus().role() == Role.LEADER)
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    servers.forEach(RegistryServer::close);
  }

  private static ServerConfig config(Path directory, Stream<String> furtherFlags) {
    // Pauses of a busy machine must be shorter than the election timeout.
    String[] flags =
        Stream.concat(Stream.of("--election-timeout=1200ms"), furtherFlags).toArray(String[]::new);
    return TestNode.config(directory, flags);
  }
}
