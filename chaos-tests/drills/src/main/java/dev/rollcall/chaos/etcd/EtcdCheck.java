package dev.rollcall.chaos.etcd;

import dev.rollcall.chaos.postgres.Patroni;
import dev.rollcall.chaos.process.Drill;
import dev.rollcall.chaos.process.NodeCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/drill etcd-check}: runs programs written for etcd. */
@Command(
    name = "etcd-check",
    description = {
      "Starts three nodes and Debian's etcd, and compares their responses to etcdctl,"
          + " jetcd and JSON requests; docs/etcd.md lists the allowed differences. Then"
          + " runs PostgreSQL under Patroni: its primary must not change while the"
          + " registry's leader is killed and suspended and all nodes restart, and must"
          + " fail over when it is killed itself."
    },
    exitCodeList = {
      "0:every check passed",
      "1:a check failed, or a program could not be built or started",
      "2:wrong usage"
    })
public final class EtcdCheck extends Drill {
  private static final String ETCDCTL = "etcdctl";
  private static final String JSON = "json";
  private static final String JETCD = "jetcd";
  private static final String PATRONI = "patroni";

  @Option(
      names = "--home",
      defaultValue = "${sys:rollcall.home:-.}",
      description = "The source tree with the programs; ${DEFAULT-VALUE}.")
  private Path home;

  @Option(
      names = "--only",
      paramLabel = "PROGRAM",
      split = ",",
      description = "etcdctl, json, jetcd or patroni; all when not given.")
  private List<String> only = List.of(ETCDCTL, JSON, JETCD, PATRONI);

  @Override
  protected List<String> programs() {
    var programs = new ArrayList<>(Comparison.PROGRAMS);
    if (only.contains(PATRONI)) {
      programs.addAll(Patroni.PROGRAMS);
    }
    return programs;
  }

  @Override
  protected boolean run(Path directory) throws IOException {
    try (var cluster = NodeCluster.direct(directory, 3)) {
      cluster.startAll();
      cluster.awaitServing();
      cluster.awaitLeader(cluster.nodes());
      boolean isSame = compare(cluster, directory);
      if (only.contains(PATRONI)) {
        testPatroni(cluster, directory);
      }
      return isSame;
    }
  }

  private boolean compare(NodeCluster cluster, Path directory) {
    if (only.equals(List.of(PATRONI))) {
      return true;
    }
    try (var comparison = new Comparison(cluster, directory)) {
      if (only.contains(ETCDCTL)) {
        comparison.etcdctl();
      }
      if (only.contains(JSON)) {
        comparison.json();
      }
      if (only.contains(JETCD)) {
        comparison.jetcd(home);
      }
      comparison.differences().forEach(it -> printLine("FAILED: %s", it));
      printEvent("%d responses compared".formatted(comparison.count()));
      return comparison.differences().isEmpty();
    }
  }

  private void testPatroni(NodeCluster cluster, Path directory) throws IOException {
    String hosts = String.join(",", cluster.nodes().stream().map(cluster::httpAddress).toList());
    String registry = "etcd3: {hosts: \"%s\", use_proxies: true}".formatted(hosts);
    try (var postgres = new Patroni(registry, directory)) {
      postgres.checkFailover(cluster, this::printEvent);
    }
  }
}
