package dev.rollcall.agent;

import dev.rollcall.agent.check.Check;
import dev.rollcall.agent.check.Check.Probe;
import dev.rollcall.agent.check.CheckResult;
import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.check.TtlReports;
import dev.rollcall.agent.docker.Engine;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.EOFException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Executes health checks of all kinds in {@link Check}. Thread-safe. */
final class Probes implements Checks.Prober, AutoCloseable {
  private static final String TIMED_OUT = "does not respond in time";
  private static final String CLOSED = "closes the connection without a response";

  private final Engine engine;
  private final TtlReports renewals;
  private final boolean mayRunCommands;
  private final HttpProbes http;

  /**
   * Creates probes.
   *
   * @param mayRunCommands whether checks may run commands on this host
   */
  Probes(Engine engine, TtlReports renewals, boolean mayRunCommands) {
    this(engine, renewals, mayRunCommands, host -> List.of(InetAddress.getAllByName(host)));
  }

  Probes(Engine engine, TtlReports renewals, boolean mayRunCommands, HttpProbes.Resolver resolver) {
    this.engine = engine;
    this.renewals = renewals;
    this.mayRunCommands = mayRunCommands;
    http = new HttpProbes(resolver);
  }

  @Override
  public CheckResult probe(Check check) throws InterruptedException {
    try {
      return switch (check.probe()) {
        case Probe.Http request -> http.probe(request, check.timeout());
        case Probe.Http2Ping ping -> ping(ping, check.timeout());
        case Probe.Udp(String host, int port) -> udp(host, port, check.timeout());
        case Probe.Tcp(String host, int port) -> tcp(host, port, check.timeout());
        case Probe.Grpc grpc -> grpc(grpc, check.timeout());
        case Probe.InContainer(String id, String command) ->
            exitCode(engine.execute(id, command, check.timeout()));
        case Probe.OnHost(String command) -> onHost(command, check.timeout());
        case Probe.Renewal(String of, Duration ttl) -> renewals.await(of, ttl);
      };
    } catch (IOException e) {
      return failure(e);
    }
  }

  private static CheckResult ping(Probe.Http2Ping ping, Duration timeout) throws IOException {
    Http2Ping.send(ping, timeout);
    return CheckResult.GOOD;
  }

  private static CheckResult udp(String host, int port, Duration timeout) throws IOException {
    try (var socket = new DatagramSocket()) {
      socket.connect(InetAddress.getAllByName(host)[0], port);
      socket.setSoTimeout(Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
      // A connected socket of Java does not send an empty datagram.
      socket.send(new DatagramPacket(new byte[] {'\n'}, 1));
      socket.receive(new DatagramPacket(new byte[1], 1));
      return CheckResult.GOOD;
    } catch (SocketTimeoutException e) {
      return CheckResult.GOOD; // a service need not respond; a closed port is reported by its host
    }
  }

  private static CheckResult tcp(String host, int port, Duration timeout) throws IOException {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(host, port), Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
      return CheckResult.GOOD;
    }
  }

  private static CheckResult grpc(Probe.Grpc grpc, Duration timeout) {
    ChannelCredentials credentials =
        !grpc.isTls()
            ? InsecureChannelCredentials.create()
            : grpc.acceptsAnyCertificate()
                ? TlsChannelCredentials.newBuilder()
                    .trustManager(InsecureTrustManagerFactory.INSTANCE.getTrustManagers())
                    .build()
                : TlsChannelCredentials.create();
    ManagedChannelBuilder<?> builder =
        Grpc.newChannelBuilderForAddress(grpc.host(), grpc.port(), credentials)
            .proxyDetector(address -> null); // health checks do not use the JVM's proxy
    if (!grpc.serverName().isEmpty()) {
      builder.overrideAuthority(grpc.serverName());
    }
    ManagedChannel channel = builder.build();
    try {
      ServingStatus status =
          HealthGrpc.newBlockingStub(channel)
              .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
              .check(HealthCheckRequest.newBuilder().setService(grpc.service()).build())
              .getStatus();
      return status == ServingStatus.SERVING ? CheckResult.GOOD : CheckResult.bad("is " + status);
    } catch (StatusRuntimeException e) {
      boolean isLate = e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
      return CheckResult.bad(isLate ? TIMED_OUT : String.valueOf(e.getMessage()));
    } finally {
      channel.shutdownNow();
    }
  }

  private CheckResult onHost(String command, Duration timeout)
      throws IOException, InterruptedException {
    if (!mayRunCommands) {
      return CheckResult.bad("may not run commands on this host: see --run-scripts");
    }
    Process process =
        new ProcessBuilder("sh", "-c", command)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
    try {
      return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)
          ? exitCode(process.exitValue())
          : CheckResult.bad("does not exit in time");
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /** Returns the same text for the same failure, because each new text is sent to the registry. */
  static CheckResult failure(Throwable failure) {
    return CheckResult.bad(
        switch (failure) {
          case UnknownHostException e -> "cannot resolve the host " + e.getMessage();
          case TimeoutException e -> TIMED_OUT;
          case SocketTimeoutException e -> TIMED_OUT;
          case PortUnreachableException e -> "the port is closed";
          case EOFException e -> CLOSED;
          case ClosedChannelException e -> CLOSED;
          default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        });
  }

  /** Reads an exit code; 1 is a warning, as in Nagios and Consul. */
  private static CheckResult exitCode(int code) {
    String cause = "exits with " + code;
    return code == 0
        ? CheckResult.GOOD
        : code == 1 ? CheckResult.warning(cause) : CheckResult.bad(cause);
  }

  @Override
  public void close() throws IOException {
    http.close();
  }
}
