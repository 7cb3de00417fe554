package dev.rollcall.bench;

import dev.rollcall.testkit.load.EurekaBodies;
import dev.rollcall.testkit.load.KeptConnection;
import dev.rollcall.testkit.load.KeptConnection.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Simulates a fleet of Eureka clients. Each one registers, fetches the whole registry, and then
 * sends a heartbeat and fetches the delta once per period, on its own connection to one of the
 * servers. Sometimes a client registers again with changed metadata.
 */
final class EurekaFleet implements AutoCloseable {
  private static final int APP_INSTANCES = 20;
  private static final Pattern HASH = Pattern.compile("\"apps__hashcode\":\"([^\"]*)\"");

  private final List<Integer> ports;
  private final long arrivalNanos;
  private final double changeChance;
  private final CountDownLatch registered;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicInteger failedConnections = new AtomicInteger();
  private final LongAdder heartbeats = new LongAdder();
  private final LongAdder fetches = new LongAdder();
  private final LongAdder changes = new LongAdder();
  private final LongAdder bytes = new LongAdder();
  private final LongAdder errorResponses = new LongAdder();
  private volatile long periodNanos;
  private volatile boolean isClosed;

  /** The numbers of requests and response bytes so far. */
  record Counts(long heartbeats, long fetches, long changes, long bytes, long errorResponses) {
    Counts minus(Counts before) {
      return new Counts(
          heartbeats - before.heartbeats,
          fetches - before.fetches,
          changes - before.changes,
          bytes - before.bytes,
          errorResponses - before.errorResponses);
    }

    long requests() {
      return heartbeats + fetches + changes;
    }
  }

  /**
   * Starts the clients.
   *
   * @param ports of the servers on this machine; client {@code i} uses number {@code i %
   *     ports.size()}
   * @param arrivalNanos time within which all clients start
   * @param changesPerSecond repeated registrations per second, of all clients together
   */
  EurekaFleet(
      List<Integer> ports,
      int clients,
      long arrivalNanos,
      long periodNanos,
      double changesPerSecond,
      long seed) {
    this.ports = ports;
    this.arrivalNanos = arrivalNanos;
    this.periodNanos = periodNanos;
    this.changeChance = changesPerSecond * periodNanos / 1e9 / clients;
    this.registered = new CountDownLatch(clients);
    for (int i = 0; i < clients; i++) {
      int number = i;
      threads.add(Thread.ofVirtual().start(() -> run(number, new SplittableRandom(seed + number))));
    }
  }

  /**
   * Sets the heartbeat period of all clients. A shorter period also causes more re-registrations
   * per second.
   */
  void setPeriod(long newPeriodNanos) {
    periodNanos = newPeriodNanos;
  }

  /** Waits until all clients have registered and fetched the registry. */
  void awaitRegistered() throws InterruptedException {
    if (!registered.await(5, TimeUnit.MINUTES)) {
      throw new IllegalStateException(registered.getCount() + " clients could not register");
    }
  }

  Counts counts() {
    return new Counts(
        heartbeats.sum(), fetches.sum(), changes.sum(), bytes.sum(), errorResponses.sum());
  }

  /** Returns the number of failed connections. */
  int failedConnections() {
    return failedConnections.get();
  }

  private void run(int number, SplittableRandom random) {
    var client = new Client(number, random);
    long dueNanos = System.nanoTime() + (long) (random.nextDouble() * arrivalNanos);
    boolean isRegistered = false;
    while (!isClosed) {
      sleepUntil(dueNanos);
      try (var connection = new KeptConnection(ports.get(number % ports.size()))) {
        if (!isRegistered) {
          client.register(connection);
          count(sendUntilAdmitted(connection, "GET", "/eureka/apps/", new byte[0]), fetches);
          isRegistered = true;
          registered.countDown();
        }
        while (!isClosed) {
          sleepUntil(dueNanos += periodNanos / 2);
          client.sendHeartbeat(connection);
          sleepUntil(dueNanos += periodNanos / 2);
          count(connection.send("GET", "/eureka/apps/delta"), fetches);
        }
      } catch (IOException | RuntimeException e) {
        // Like a real client, retries with the next heartbeat, on another connection.
        if (!isClosed && failedConnections.getAndIncrement() == 0) {
          System.err.println("a connection failed: " + e);
        }
        dueNanos = System.nanoTime() + periodNanos;
      }
    }
  }

  /** Sends a request again whenever an overloaded node names a retry delay. */
  private Response sendUntilAdmitted(
      KeptConnection connection, String method, String target, byte[] body) throws IOException {
    Response response = connection.send(method, target, body);
    while (response.retryAfter().isPositive() && !isClosed) {
      sleepUntil(System.nanoTime() + response.retryAfter().toNanos());
      response = connection.send(method, target, body);
    }
    return response;
  }

  private void count(Response response, LongAdder counter) {
    counter.increment();
    bytes.add(response.body().length);
    if (response.status() != 200) {
      errorResponses.increment();
    }
  }

  /** One client of the fleet. */
  private final class Client {
    private final int number;
    private final SplittableRandom random;
    private final String app;
    private final String id;
    private long lastDirty = System.currentTimeMillis();

    Client(int number, SplittableRandom random) {
      this.number = number;
      this.random = random;
      app = "LOAD-" + number / APP_INSTANCES;
      id = "host-" + number + ":" + app + ":8080";
    }

    void sendHeartbeat(KeptConnection connection) throws IOException {

      String target =
          "/eureka/apps/" + app + "/" + id + "?status=UP&lastDirtyTimestamp=" + lastDirty;
      count(connection.send("PUT", target), heartbeats);
      if (random.nextDouble() < changeChance) {
        lastDirty = Math.max(lastDirty + 1, System.currentTimeMillis());
        register(connection);
        changes.increment();
      }
    }

    void register(KeptConnection connection) throws IOException {
      byte[] body = EurekaBodies.registration(app, id, lastDirty, number);
      Response response = sendUntilAdmitted(connection, "POST", "/eureka/apps/" + app, body);
      if (response.status() != 204) {
        throw new IOException("registration failed with status " + response.status());
      }
    }
  }

  /**
   * Returns the server's hash of its registry, with the number of instances per status, such as
   * {@code UP_1000_}.
   */
  static String hash(int port) throws IOException {
    try (var connection = new KeptConnection(port)) {
      byte[] body = connection.send("GET", "/eureka/apps/").body();
      String text =
          new String(
              new GZIPInputStream(new ByteArrayInputStream(body)).readAllBytes(),
              StandardCharsets.UTF_8);
      Matcher hash = HASH.matcher(text);
      return hash.find() ? hash.group(1) : "";
    }
  }

  private static void sleepUntil(long nanos) {
    while (nanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(nanos - System.nanoTime());
    }
  }

  @Override
  public void close() {
    isClosed = true;
    for (Thread thread : threads) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
