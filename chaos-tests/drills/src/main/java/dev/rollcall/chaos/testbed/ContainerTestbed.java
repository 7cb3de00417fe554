package dev.rollcall.chaos.testbed;

import com.github.dockerjava.api.exception.NotFoundException;
import dev.rollcall.chaos.clients.Cluster;
import dev.rollcall.client.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;

/**
 * Nodes as containers of the shipped image on a private network, each with its own address and
 * disk. {@link Pod} describes their structure.
 */
public final class ContainerTestbed implements Testbed {
  /** The image with the tools, which {@code dist/deploy/chaos-image} builds. */
  public static final String TOOLS = "rollcall-chaos:latest";

  private static final String PAUSE_APPLY =
      """
      for thread in /proc/[0-9]*/task/*; do
        read -r name < "$thread/comm" && [ "$name" = apply ] || continue
        strace -q -o /dev/null -p "${thread##*/}" -e %s < /dev/null > /dev/null 2>&1 &
        echo $! > /run/held
        while kill -0 $!; do
          while read -r key value; do
            [ "$key$value" = TracerPid:0 ] && continue 2
          done < "$thread/status"
          exit 0
        done
      done 2> /dev/null
      exit 1\
      """
          .formatted(SuspendedThread.DELAY);

  private static final String RESUME_APPLY =
      "read -r held < /run/held && kill \"$held\"; rm /run/held";

  private final Network network = Network.newNetwork();
  private final List<Pod> pods = new ArrayList<>();
  private final List<String> images = new ArrayList<>();
  private final Pods cluster = new Pods();
  private final Images versions;
  private final String membership;

  /**
   * The images of a run.
   *
   * @param current the image of this version
   * @param released the image of the initial version, in runs with an upgrade
   */
  public record Images(String current, Optional<String> released) {
    /** Returns an image that the container engine does not have, if any. */
    public Optional<String> missing() {
      return Stream.concat(Stream.of(current, TOOLS), released.stream())
          .filter(image -> !exists(image))
          .findFirst();
    }

    private static boolean exists(String image) {
      try {
        DockerClientFactory.lazyClient().inspectImageCmd(image).exec();
        return true;
      } catch (NotFoundException e) {
        return false;
      }
    }
  }

  /** Creates the pods of the nodes; no node is started. */
  public ContainerTestbed(Path directory, int initialMembers, Images versions) {
    this.versions = versions;
    for (int number = 0; number <= initialMembers; number++) {
      String name = "n" + number;
      pods.add(new Pod(name, network, TOOLS, directory.resolve(name + ".log")));
      images.add(versions.released().orElse(versions.current()));
    }
    membership =
        IntStream.range(0, initialMembers)
            .mapToObj(this::peerAddress)
            .collect(Collectors.joining(",", "--members=", ""));
    cluster.connect();
  }

  /** Returns whether a container engine is available. */
  public static boolean isEngineAvailable() {
    return DockerClientFactory.instance().isDockerAvailable();
  }

  /** The cluster, at the ports that are published on this machine. */
  private final class Pods extends Cluster {
    void connect() {
      createObservers();
    }

    @Override
    public int size() {
      return pods.size();
    }

    @Override
    public String endpoint(int node) {
      return pods.get(node).clientAddress();
    }
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public String description() {
    return "containers of " + versions.current();
  }

  @Override
  public Set<FaultKind> faults() {
    return versions.released().isPresent()
        ? EnumSet.complementOf(EnumSet.of(FaultKind.LEAP))
        : EnumSet.complementOf(EnumSet.of(FaultKind.LEAP, FaultKind.UPGRADE));
  }

  @Override
  public String peerAddress(int node) {
    return pods.get(node).peerAddress();
  }

  @Override
  public void start(int node) {
    Pod pod = pods.get(node);
    if (pod.wasStarted()) {
      pod.restart();
    } else {
      pod.start(images.get(node), membership);
    }
  }

  @Override
  public void startJoining(int node, int contact) {
    images.set(node, images.get(contact));
    pods.get(node).start(images.get(node), "--join=" + peerAddress(contact));
  }

  @Override
  public void kill(int node) {
    pods.get(node).kill();
  }

  @Override
  public void awaitRemoved(int node) {
    pods.get(node).awaitEnd();
  }

  @Override
  public void pause(int node) {
    pods.get(node).pause();
  }

  @Override
  public void resume(int node) {
    pods.get(node).resume();
  }

  @Override
  public void cut(int from, int to) {
    pods.get(to).run("iptables -A INPUT -s %s -j DROP".formatted(pods.get(from).ip()));
  }

  @Override
  public void dropPackets(int node, int percent) {
    for (int other : cluster.others(node)) {
      pods.get(node)
          .run(
              "iptables -A INPUT -s %s -m statistic --mode random --probability 0.%02d -j DROP"
                  .formatted(pods.get(other).ip(), percent));
    }
  }

  /** Delays the packets of a node in a queue, since some kernels lack netem. */
  @Override
  public void slow(int node) {
    pods.get(node).run("tc qdisc replace dev eth0 root tbf rate 500kbit burst 16kb latency 1s");
  }

  @Override
  public void heal() {
    pods.forEach(
        pod -> pod.run("iptables -F INPUT; tc qdisc del dev eth0 root 2> /dev/null || true"));
  }

  @Override
  public void fillDisk(int node) {
    pods.get(node)
        .run(
            "free=$(stat -f -c '%a * %S' /data); fallocate -l $((free - (4 << 20))) /data/ballast");
  }

  @Override
  public void freeDisk(int node) {
    pods.get(node).run("rm -f /data/ballast");
  }

  @Override
  public void setWallClock(int node, Duration ahead) {
    pods.get(node).run("echo %+d > /clock/ahead".formatted(ahead.toSeconds()));
  }

  @Override
  public void jumpClocks(int node, Duration by) {
    throw new UnsupportedOperationException("containers share the machine's monotonic clock");
  }

  @Override
  public long recordedCommit(int node, NodeStatus before) {
    return 0;
  }

  @Override
  public void pauseApply(int node) {
    pods.get(node).run(PAUSE_APPLY);
  }

  @Override
  public void resumeApply(int node) {
    pods.get(node).run(RESUME_APPLY);
  }

  @Override
  public void upgrade(int node) {
    images.set(node, versions.current());
    pods.get(node).upgrade(versions.current());
  }

  @Override
  public void close() {
    cluster.close();
    pods.forEach(Pod::close);
    network.close();
  }
}
