package dev.rollcall.bench;

import dev.rollcall.testkit.node.NodeProcess;
import dev.rollcall.v1.ClusterGrpc;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.GrantLeaseResponse;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.StatusRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bin/bench leases}: one node with many leases. Measures renewals per second and their CPU
 * cost, the delay of expirations at a fixed rate, and the duration and side effects of many
 * simultaneous expirations. Each namespace has only 20 leases, so that their simultaneous
 * expiration does not activate the expiry guard.
 */
@Command(name = "leases", mixinStandardHelpOptions = true)
final class LeaseLoad implements Callable<Integer> {
  private static final int LEASES_PER_NAMESPACE = 20;
  private static final int IDS_PER_FRAME = 1_000;
  private static final Duration LONG_TTL = Duration.ofHours(6);
  private static final Duration SHORT_TTL = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @Option(
      names = "--held",
      defaultValue = "1000000",
      description = "Renewed leases; ${DEFAULT-VALUE}.")
  private int heldLeases;

  @Option(
      names = "--lapsing",
      defaultValue = "100000",
      description = "Leases that expire simultaneously; ${DEFAULT-VALUE}.")
  private int expiringLeases;

  @Option(names = "--rounds", defaultValue = "5", description = "${DEFAULT-VALUE}.")
  private int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "3",
      description = "Length of a round; ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--directory", defaultValue = "target/bench-data")
  private String directory;

  private long granted;

  @Override
  public Integer call() {
    try (var scratch = Scratch.below(directory)) {
      List<NodeProcess> nodes = Bench.startNodes(scratch.directory().toAbsolutePath(), 1);
      try (NodeProcess node = nodes.getFirst()) {
        ManagedChannel channel =
            Grpc.newChannelBuilder(
                    "dns:///" + node.clientAddress(), InsecureChannelCredentials.create())
                .build();
        try {
          measure(node, channel);
        } finally {
          channel.shutdownNow();
        }
      }
    }
    return 0;
  }

  private void measure(NodeProcess node, ManagedChannel channel) {
    long start = System.nanoTime();
    long[] ids = grant(channel, heldLeases, LONG_TTL);
    System.out.printf(
        "%,d leases, granted in %.1f s; the node has %,d MiB resident%n",
        leases(channel), since(start) / 1e9, node.process().residentBytes() >> 20);
    measureRenewals(node, channel, ids, IDS_PER_FRAME);
    measureRenewals(node, channel, ids, 1);
    measureDelay(channel);
    measureMassExpiry(channel, ids);
  }

  private void measureRenewals(NodeProcess node, ManagedChannel channel, long[] ids, int perFrame) {
    var rates = new ArrayList<Double>();
    var cpu = new ArrayList<Double>();
    try (var stream = new Renewals(channel)) {
      for (int round = -1; round < rounds; round++) {
        Duration before = node.process().cpu();
        long from = System.nanoTime();
        long renewed = stream.run(ids, perFrame, TimeUnit.SECONDS.toNanos(seconds));
        double nanos = since(from);
        if (round >= 0) { // after a warm-up
          rates.add(renewed * 1e9 / nanos);
          cpu.add(node.process().cpu().minus(before).toNanos() / 1e3 / renewed);
        }
      }
    }
    System.out.printf(
        "renewals, %,d ids per frame: %s per second, each with %s us of the node's CPU%n",
        perFrame, Spread.of(rates).show("%,.0f"), Spread.of(cpu).show("%.3f"));
  }

  /**
   * Measures the delay of expirations at 1,000 deadlines per second: compares the k-th expiration
   * with the k-th deadline.
   */
  private void measureDelay(ManagedChannel channel) {
    int perSecond = 1_000;
    int perFrame = 20;
    long others = leases(channel);
    long[] ids = grant(channel, 20 * perSecond, SHORT_TTL);
    var deadlines = new long[ids.length];
    try (var stream = new Renewals(channel)) {
      long first = System.nanoTime();
      for (int i = 0; i < ids.length; i += perFrame) {
        sleepUntil(first + i * 1_000_000_000L / perSecond);
        stream.renew(ids, i, perFrame);
        for (int k = i; k < i + perFrame; k++) {
          deadlines[k] = System.nanoTime() + SHORT_TTL.toNanos();
        }
      }
    }
    var delays = new ArrayList<Double>();
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (delays.size() < ids.length && System.nanoTime() < end) {
      long removed = ids.length - (leases(channel) - others);
      long now = System.nanoTime();
      while (delays.size() < removed) {
        delays.add((now - deadlines[delays.size()]) / 1e6);
      }
      LockSupport.parkNanos(5_000_000);
    }
    delays.sort(null);
    System.out.printf(
        "delay at %,d expirations per second: p50 %.0f ms, p99 %.0f ms, maximum %.0f ms, of %,d%n",
        perSecond,
        delays.get(delays.size() / 2),
        delays.get(delays.size() * 99 / 100),
        delays.getLast(),
        delays.size());
  }

  private void measureMassExpiry(ManagedChannel channel, long[] others) {
    long before = leases(channel);
    long[] ids = grant(channel, expiringLeases, SHORT_TTL);
    var beforeExpiry = new ArrayList<Double>();
    var duringExpiry = new ArrayList<Double>();
    try (var stream = new Renewals(channel);
        var otherRenewals = new Renewals(channel)) {
      for (int i = 0; i < ids.length; i += IDS_PER_FRAME) {
        stream.renew(ids, i, Math.min(IDS_PER_FRAME, ids.length - i));
      }
      long due = System.nanoTime() + SHORT_TTL.toNanos();
      long removedNanos = 0;
      long end = due + TIMEOUT.toNanos();
      for (int i = 0; removedNanos == 0 && System.nanoTime() < end; i++) {
        long sent = System.nanoTime();
        otherRenewals.renew(
            others, i * IDS_PER_FRAME % (others.length - IDS_PER_FRAME), IDS_PER_FRAME);
        (sent < due ? beforeExpiry : duringExpiry).add(since(sent) / 1e6);
        if (sent > due && leases(channel) <= before) {
          removedNanos = System.nanoTime() - due;
        }
        LockSupport.parkNanos(5_000_000);
      }
      System.out.printf(
          "%,d simultaneous expirations: all removed %.2f s after the deadline, %,d other leases"
              + " lost%n",
          ids.length, removedNanos / 1e9, otherRenewals.lost());
      System.out.printf(
          "latency of a frame with %,d renewals: %s ms during the expirations, %s ms before%n",
          IDS_PER_FRAME,
          Spread.of(duringExpiry).show("%.1f"),
          Spread.of(beforeExpiry).show("%.1f"));
    }
  }

  private long[] grant(ManagedChannel channel, int count, Duration ttl) {
    var stub = RegistrationGrpc.newStub(channel).withWaitForReady();
    var ids = new long[count];
    var open = new Semaphore(256);
    for (int i = 0; i < count; i++) {
      open.acquireUninterruptibly();
      int at = i;
      var request =
          GrantLeaseRequest.newBuilder()
              .setNamespace("n-" + granted++ / LEASES_PER_NAMESPACE)
              .setTtlMillis(ttl.toMillis())
              .build();
      stub.grantLease(
          request,
          new StreamObserver<>() {
            @Override
            public void onNext(GrantLeaseResponse response) {
              ids[at] = response.getLeaseId();
            }

            @Override
            public void onError(Throwable failure) {
              open.release();
            }

            @Override
            public void onCompleted() {
              open.release();
            }
          });
    }
    open.acquireUninterruptibly(256);
    if (LongStream.of(ids).anyMatch(id -> id == 0)) {
      throw new IllegalStateException("a lease was not granted");
    }
    return ids;
  }

  private static long leases(ManagedChannel channel) {
    return ClusterGrpc.newBlockingStub(channel)
        .status(StatusRequest.getDefaultInstance())
        .getLeases();
  }

  private static long since(long nanos) {
    return System.nanoTime() - nanos;
  }

  private static void sleepUntil(long nanos) {
    while (nanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(nanos - System.nanoTime());
    }
  }
}
