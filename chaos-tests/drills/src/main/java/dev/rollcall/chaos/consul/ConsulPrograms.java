package dev.rollcall.chaos.consul;

import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.process.LeaderFault;
import dev.rollcall.chaos.process.Timing;
import dev.rollcall.testkit.node.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * An application with npm's consul, and simulated requests of other programs, which all watch one
 * service. Not thread-safe.
 */
final class ConsulPrograms implements AutoCloseable {
  private static final String SERVICE = "articles";
  private static final String JS = "js-1";
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final ConsulTestbed testbed;
  private final Consumer<String> progress;
  private final ChildProcess js;
  private final List<BlockingQueryClient> queries;
  private int count;

  /** Starts the programs, with a registered service. */
  ConsulPrograms(ConsulTestbed testbed, Path home, Path directory, Consumer<String> progress) {
    this.testbed = testbed;
    this.progress = progress;
    register();
    queries =
        ProgramRequests.of(SERVICE).stream()
            .map(reader -> new BlockingQueryClient(reader, testbed.port()))
            .toList();
    var program = home.resolve("chaos-tests/programs/consul-js/application.js").toString();
    js =
        ChildProcess.start(
            new ProcessBuilder("node", program, "" + testbed.port(), JS, SERVICE),
            directory.resolve("js.log"));
    awaitInstance("all programs watch a service");
  }

  /** Registers an instance, like Registrator for a container. */
  private void register() {
    count++;
    testbed.http().get("/v1/status/leader");
    testbed
        .http()
        .require(
            "PUT",
            "/v1/agent/service/register?replace-existing-checks=false",
            """
            {"ID":"%s","Name":"%s","Tags":[],"Port":8080,"Address":"127.0.0.1",
            "Check":{"TTL":"600s","Status":"passing"},"Checks":null}
            """
                .formatted(latest(), SERVICE));
  }

  private String latest() {
    return "host:%s:%d".formatted(SERVICE, count);
  }

  private void awaitInstance(String event) {
    Duration slowest = Duration.ZERO;
    for (BlockingQueryClient query : queries) {
      Duration took = query.awaitText('"' + latestOrName(query) + '"', TIMEOUT);
      slowest = slowest.compareTo(took) > 0 ? slowest : took;
    }
    js.await(() -> js.lines().stream().anyMatch(it -> it.contains(latest())), "see " + latest());
    progress.accept("%s: received within %s".formatted(event, Timing.seconds(slowest)));
  }

  /**
   * Returns the id of the latest instance, or the name of the service for a query that returns no
   * instances.
   */
  private String latestOrName(BlockingQueryClient query) {
    return query.returnsInstances() ? latest() : SERVICE;
  }

  /** Checks that a new instance is found during a fault. */
  void checkDuring(LeaderFault fault) {
    fault.during(
        testbed.cluster(),
        () -> {
          register();
          awaitInstance(fault.title());
        });
  }

  /** Restarts the agent: its services must stay registered, and accept further heartbeats. */
  void restartAgent() {
    queries.forEach(BlockingQueryClient::close);
    String before = testbed.http().get("/v1/agent/services");
    testbed.restartAgent();
    if (!testbed.http().get("/v1/agent/services").equals(before)) {
      throw new ChaosFailure("the agent has lost services");
    }
    String passing = testbed.http().get("/v1/health/service/js?passing");
    if (!passing.contains(JS)) {
      throw new ChaosFailure("the application of npm's consul is not passing: " + passing);
    }
    progress.accept("the agent was killed and restarted: all registrations still exist");
  }

  /** Returns the problems that the programs had. */
  List<String> problems() {
    var all = new ArrayList<String>();
    queries.forEach(query -> all.addAll(query.problems()));
    js.lines().stream()
        .filter(line -> line.startsWith("failed "))
        .forEach(line -> all.add("npm's consul: " + line));
    return all;
  }

  @Override
  public void close() {
    queries.forEach(BlockingQueryClient::close);
    js.close();
  }
}
