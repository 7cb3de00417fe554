package dev.rollcall.bench.systems;

import dev.rollcall.bench.Bench;
import dev.rollcall.bench.Scratch;
import dev.rollcall.bench.systems.Connections.Response;
import dev.rollcall.testkit.node.NodeProcess;
import dev.rollcall.testkit.node.NodeProgram;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.RevokeLeaseRequest;
import dev.rollcall.v1.RevokeLeaseResponse;
import java.io.File;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bin/bench steady}: shows whether nodes grow or slow down with the number of changes. */
@Command(
    name = "steady",
    mixinStandardHelpOptions = true,
    description = {
      "Replaces the 100,000 instances of three nodes again and again, a service of 100 at a time,"
          + " always with new names. Prints memory, disk space and latency after the first million"
          + " changes and at the end.",
      "The change log is limited to 64 MiB, so that it is full at both times."
    })
public final class SteadyCommand implements Callable<Integer> {
  private static final int SERVICES = 1_000;
  private static final int INSTANCES = 100;

  /** Each replacement registers the instances of a service, and removes those of another. */
  private static final int REPLACEMENTS_PER_MILLION = 1_000_000 / (2 * INSTANCES);

  private static final int IN_FLIGHT = 16;
  private static final int PROBES_PER_SECOND = 200;
  private static final int PROBE_SECONDS = 10;

  /** G1 checks once a minute whether it has been idle for a minute, and then returns memory. */
  private static final int IDLE_SECONDS = 125;

  private static final double MEBIBYTE = 1 << 20;

  @Option(
      names = "--millions",
      defaultValue = "50",
      description = "Millions of changes; ${DEFAULT-VALUE}.")
  private int millions;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "Directory for the data of the nodes.")
  private String directory = "target/bench-data";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    try (var scratch = Scratch.below(directory);
        var churn =
            new Churn(
                NodeProcess.startCluster(
                    NodeProgram.registryd(Bench.home()),
                    scratch.directory(),
                    Product.NODES,
                    "--change-log-bytes=64MiB"))) {
      churn.fill();
      churn.writeMillion(out);
      Map<String, Double> first = churn.measure();
      for (int written = 1; written < millions; written++) {
        churn.writeMillion(out);
      }
      Map<String, Double> last = churn.measure();
      out.printf("%n%-40s%12s%12s%8s%n", "changes", "1 million", millions + " million", "ratio");
      first.forEach((name, before) -> {
        double after = last.getOrDefault(name, Double.NaN);
        out.printf("%-40s%,12.1f%,12.1f%8.2f%n", name, before, after, after / before);
      });
    }
    return 0;
  }

  /** The nodes and their load. */
  private static final class Churn implements AutoCloseable {
    private final List<NodeProcess> nodes;
    private final RollcallClient client;
    private final Connections connections;
    private final Load load = new Load();
    private final AtomicLongArray leases = new AtomicLongArray(SERVICES);
    private long services;

    Churn(List<NodeProcess> nodes) {
      this.nodes = nodes;
      List<String> addresses = nodes.stream().map(NodeProcess::clientAddress).toList();
      client = new RollcallClient(addresses);
      connections = new Connections(addresses);
    }

    void fill() {
      nodes.forEach(NodeProcess::awaitReady);
      replace(SERVICES);
    }

    void writeMillion(PrintWriter out) {
      long begin = System.nanoTime();
      replace(REPLACEMENTS_PER_MILLION);
      out.printf(
          "%3d million changes, %,7.0f a second; %,.0f MiB resident, %,.0f MiB on disk%n",
          services / REPLACEMENTS_PER_MILLION,
          1e15 / (System.nanoTime() - begin),
          residentMebibytes(),
          diskMebibytes());
    }

    /** Returns the figures by name. Sizes are those of the largest node. */
    Map<String, Double> measure() throws InterruptedException {
      var figures = new LinkedHashMap<String, Double>();
      String service = "service-" + (services - 1);
      double[] lookups =
          load.atRate(
                  PROBES_PER_SECOND,
                  PROBE_SECONDS,
                  number -> client.lookup(Requests.nodeOf(number), service))
              .millis(0.5, 0.99);
      double[] writes =
          load.atRate(PROBES_PER_SECOND, PROBE_SECONDS, this::registerAndRemove).millis(0.5, 0.99);
      figures.put("lookup of 100 instances, p50, ms", lookups[0]);
      figures.put("lookup of 100 instances, p99, ms", lookups[1]);
      figures.put("registration and removal, p50, ms", writes[0]);
      figures.put("registration and removal, p99, ms", writes[1]);
      TimeUnit.SECONDS.sleep(IDLE_SECONDS);
      figures.put("instances", largest(node -> node.metric("rollcall_registry_instances")));
      figures.put("resident memory when idle, MiB", residentMebibytes());
      figures.put(
          "heap and code in use, MiB",
          largest(node -> node.metric("jvm_memory_used_bytes") / MEBIBYTE));
      figures.put("data directory, MiB", diskMebibytes());
      figures.put("open files", largest(node -> node.metric("process_files_open_files")));
      figures.put("threads", largest(node -> node.metric("jvm_threads_live_threads")));
      return figures;
    }

    private void replace(int count) {
      long first = services;
      load.run(IN_FLIGHT, count, number -> replaceService(first + number));
      services += count;
    }

    private CompletionStage<?> replaceService(long number) {
      int node = Requests.nodeOf(number);
      return client
          .register(node, "service-" + number, number * INSTANCES, INSTANCES)
          .thenCompose(lease -> {
            long replaced = leases.getAndSet((int) (number % SERVICES), lease);
            // A retried registration returns its own lease again.
            return replaced == 0 || replaced == lease
                ? CompletableFuture.completedFuture(RevokeLeaseResponse.getDefaultInstance())
                : revoke(node, replaced);
          });
    }

    private CompletionStage<?> registerAndRemove(long number) {
      int node = Requests.nodeOf(number);
      return client
          .register(node, "probe-" + services, number, 1)
          .thenCompose(lease -> revoke(node, lease));
    }

    private CompletionStage<RevokeLeaseResponse> revoke(int node, long lease) {
      var response = new Response<RevokeLeaseResponse>();
      RegistrationGrpc.newStub(connections.to(node))
          .revokeLease(RevokeLeaseRequest.newBuilder().setLeaseId(lease).build(), response);
      return response;
    }

    private double residentMebibytes() {
      return largest(node -> node.process().residentBytes() / MEBIBYTE);
    }

    private double diskMebibytes() {
      return largest(node -> bytes(node.directory().toFile()) / MEBIBYTE);
    }

    private double largest(ToDoubleFunction<NodeProcess> figure) {
      return nodes.stream().mapToDouble(figure).max().orElseThrow();
    }

    /** Uses {@link File}, for which a file that the node has just deleted is no error. */
    private static long bytes(File file) {
      File[] children = file.listFiles();
      return children == null ? file.length() : Stream.of(children).mapToLong(Churn::bytes).sum();
    }

    @Override
    public void close() {
      client.close();
      connections.close();
      nodes.forEach(NodeProcess::close);
    }
  }
}
