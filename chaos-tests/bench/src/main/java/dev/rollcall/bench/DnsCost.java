package dev.rollcall.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rollcall.testkit.load.KeptConnection;
import dev.rollcall.testkit.node.FreePorts;
import dev.rollcall.testkit.node.NodeProcess;
import dev.rollcall.testkit.node.NodeProgram;
import dev.rollcall.v1.Any;
import dev.rollcall.v1.Consistency;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ResolveRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bin/bench dns}: the cost of a DNS query for a node, compared with lookups of the same
 * service over gRPC and HTTP. The node answers all of them from its own state. They are measured
 * alternately.
 */
@Command(
    name = "dns",
    mixinStandardHelpOptions = true,
    description = "CPU cost of a DNS query, compared with other lookups of the same service.")
final class DnsCost implements Callable<Integer> {
  private static final String SERVICE = "orders";
  private static final int CONNECTIONS = 16;
  private static final int WARM_UP_ROUNDS = 6;
  private static final long TTL_MILLIS = 86_400_000;

  @Option(
      names = "--instances",
      defaultValue = "10",
      description = "Instances of the service; ${DEFAULT-VALUE}.")
  private int instances;

  @Option(
      names = "--rounds",
      defaultValue = "15",
      description = "Rounds for each protocol; ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(
      names = "--calls",
      defaultValue = "20000",
      description = "Queries in a round; ${DEFAULT-VALUE}.")
  private int calls;

  @Option(names = "--directory", defaultValue = "target/bench-data")
  private String directory;

  /** Sends this many requests. */
  private interface Requests {
    void run(int times);
  }

  /** A protocol, with the CPU time per request in each round, in microseconds. */
  private record Protocol(String name, Requests requests, List<Double> micros) {
    Protocol(String name, Requests requests) {
      this(name, requests, new ArrayList<>());
    }
  }

  /** A connection with at most one request at a time. */
  private interface Connection extends AutoCloseable {
    void call() throws IOException;

    @Override
    void close() throws IOException;
  }

  /** Opens a connection. */
  private interface Connector {
    Connection open() throws IOException;
  }

  @Override
  public Integer call() throws IOException {
    var dns = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.choose(1).get(0));
    try (var scratch = Scratch.below(directory);
        NodeProcess node =
            NodeProcess.startCluster(
                    NodeProgram.registryd(Bench.home()),
                    scratch.directory().toAbsolutePath(),
                    1,
                    "--dns-listen=127.0.0.1:" + dns.getPort())
                .getFirst()) {
      node.awaitReady();
      register(node);
      String resolve = DiscoveryGrpc.getResolveMethod().getFullMethodName();
      byte[] request =
          ResolveRequest.newBuilder()
              .setService(SERVICE)
              .setConsistency(Consistency.newBuilder().setAny(Any.getDefaultInstance()))
              .build()
              .toByteArray();
      try (var grpc = new InFlight(node.clientAddress(), resolve)) {
        measure(
            node,
            List.of(
                new Protocol("gRPC", times -> grpc.run(CONNECTIONS, times, number -> request)),
                new Protocol("HTTP", times -> sendAll(times, () -> new Http(node.httpPort()))),
                new Protocol("DNS, A", times -> sendAll(times, () -> new Dns(dns, 1))),
                new Protocol("DNS, SRV", times -> sendAll(times, () -> new Dns(dns, 33)))));
      }
    }
    return 0;
  }

  private void register(NodeProcess node) {
    var request = RegisterRequest.newBuilder().setTtlMillis(TTL_MILLIS);
    for (int number = 0; number < instances; number++) {
      request.addInstances(Instances.message(SERVICE, number));
    }
    String register = RegistrationGrpc.getRegisterMethod().getFullMethodName();
    try (var client = new InFlight(node.clientAddress(), register)) {
      var unused = client.call(request.build().toByteArray());
    }
  }

  private void measure(NodeProcess node, List<Protocol> protocols) {
    for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
      for (Protocol protocol : round % 2 == 0 ? protocols : protocols.reversed()) {
        var before = node.process().cpu();
        protocol.requests().run(calls);
        double micros = node.process().cpu().minus(before).toNanos() / 1e3 / calls;
        if (round >= 0) {
          protocol.micros().add(micros);
        }
      }
    }
    double grpc = Spread.of(protocols.getFirst().micros()).median();
    for (Protocol protocol : protocols) {
      Spread spread = Spread.of(protocol.micros());
      System.out.printf(
          "dns: %d instances by %s: %s us of the node's CPU, %.2f times gRPC%n",
          instances, protocol.name(), spread.show("%.1f"), spread.median() / grpc);
    }
  }

  private static void sendAll(int times, Connector connector) {
    try (var threads = Executors.newFixedThreadPool(CONNECTIONS)) {
      var all = new ArrayList<CompletableFuture<Void>>();
      for (int i = 0; i < CONNECTIONS; i++) {
        all.add(CompletableFuture.runAsync(() -> call(times / CONNECTIONS, connector), threads));
      }
      all.forEach(CompletableFuture::join);
    }
  }

  private static void call(int times, Connector connector) {
    try (Connection connection = connector.open()) {
      for (int i = 0; i < times; i++) {
        connection.call();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends requests over a persistent connection. */
  private static final class Http implements Connection {
    private final KeptConnection connection;

    Http(int port) throws IOException {
      connection = new KeptConnection(port);
    }

    @Override
    public void call() throws IOException {
      String target = "/v1/services/" + SERVICE + "/instances?consistency=any";
      int status = connection.send("GET", target).status();
      if (status != 200) {
        throw new IOException("HTTP status " + status);
      }
    }

    @Override
    public void close() throws IOException {
      connection.close();
    }
  }

  /** Sends queries over UDP with EDNS, like resolvers. */
  private static final class Dns implements Connection {
    private static final int ANSWER_BYTES_MAX = 1_232;
    private static final int TIMEOUT_MILLIS = 10_000;

    private final DatagramSocket socket = new DatagramSocket();
    private final DatagramPacket response =
        new DatagramPacket(new byte[ANSWER_BYTES_MAX], ANSWER_BYTES_MAX);
    private final DatagramPacket query;

    Dns(InetSocketAddress server, int type) throws IOException {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(server);
      byte[] bytes = query(type);
      query = new DatagramPacket(bytes, bytes.length);
    }

    private static byte[] query(int type) {
      var bytes = new ByteArrayOutputStream();
      // Id, recursion flag, one question, and an EDNS record with the buffer size
      bytes.writeBytes(new byte[] {0, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 1});
      for (String label : List.of(SERVICE, "service", "rollcall", "")) {
        bytes.write(label.length());
        bytes.writeBytes(label.getBytes(US_ASCII));
      }
      bytes.writeBytes(new byte[] {0, (byte) type, 0, 1});
      bytes.writeBytes(
          ByteBuffer.allocate(11)
              .put((byte) 0)
              .putShort((short) 41)
              .putShort((short) ANSWER_BYTES_MAX)
              .array());
      return bytes.toByteArray();
    }

    @Override
    public void call() throws IOException {
      socket.send(query);
      response.setLength(ANSWER_BYTES_MAX);
      socket.receive(response);
      var header = ByteBuffer.wrap(response.getData());
      if ((header.get(3) & 15) != 0 || header.getShort(6) == 0) {
        throw new IOException("the response contains no instance");
      }
    }

    @Override
    public void close() {
      socket.close();
    }
  }
}
