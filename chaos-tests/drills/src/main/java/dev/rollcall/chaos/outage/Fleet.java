package dev.rollcall.chaos.outage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A load process: many clients, each with a connection and a lease. It reads one {@link Order} a
 * line, and prints a {@link Tally} after each.
 */
final class Fleet {
  private static final int JOINING_MAX = 64;

  private final List<Client> clients;
  private volatile Tasks renewals = new Tasks();
  private volatile Tally tally = new Tally();

  private Fleet(IntStream numbers, List<Integer> grpcPorts, List<Integer> httpPorts) {
    clients =
        numbers
            .mapToObj(Identity::new)
            .map(identity ->
                new Client(
                    identity,
                    switch (identity.protocol()) {
                      case GRPC -> new GrpcConnection(identity, grpcPorts);
                      case EUREKA ->
                          new EurekaConnection(identity, new HttpTransport(identity, httpPorts));
                      case CONSUL ->
                          new ConsulConnection(identity, new HttpTransport(identity, httpPorts));
                    },
                    (kind, reply) -> tally.count(kind, reply)))
            .toList();
  }

  /**
   * Runs clients until the standard input ends.
   *
   * @param arguments the number of the first client, that after the last one, the nodes' gRPC
   *     ports, and their HTTP ports
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    var fleet =
        new Fleet(
            IntStream.range(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1])),
            ports(arguments[2]),
            ports(arguments[3]));
    var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String json = fleet.execute(Order.parse(line)).json();
      System.out.println(LoadProcesses.REPORT + json + LoadProcesses.END);
    }
  }

  private static List<Integer> ports(String list) {
    return Stream.of(list.split(",", -1)).map(Integer::valueOf).toList();
  }

  private Tally execute(Order order) throws InterruptedException {
    var tasks = new Tasks();
    long startNanos = System.nanoTime();
    switch (order.phase()) {
      case JOIN -> {
        var turns = new Semaphore(JOINING_MAX);
        forEach(tasks, client -> join(client, turns, tasks));
      }
      case LEAVE -> leave();
      case RETURN -> {
        forEach(tasks, client -> regainLease(client, startNanos, tasks));
        forEach(tasks, client -> firstLookup(client, startNanos, tasks));
      }
      case CLOSED_LOOP -> {
        var turns = new Semaphore((int) order.amount(), true);
        forEach(tasks, client -> takeTurns(client, turns, tasks));
      }
      case OPEN_LOOP -> {
        var period = Duration.ofNanos((long) (1e9 * clients.size() / order.amount()));
        forEach(tasks, client -> sendEach(period, client, tasks));
      }
    }
    tasks.awaitEnd(startNanos + TimeUnit.MILLISECONDS.toNanos(order.millis()));
    Tally counted = tally;
    // Late replies do not count as served, but a lost lease counts in the next phase.
    tally = new Tally();
    tasks.stop();
    tally.forgetRequests();
    return counted;
  }

  private void forEach(Tasks tasks, Consumer<Client> task) {
    clients.forEach(client -> tasks.start(() -> task.accept(client)));
  }

  private void join(Client client, Semaphore turns, Tasks tasks) {
    if (!client.isNew()) {
      turns.acquireUninterruptibly();
      boolean isRegistered = !tasks.isStopped() && client.send(Kind.REGISTRATION, tasks);
      turns.release();
      if (isRegistered) {
        keepAlive(client);
      }
    }
  }

  /** Stops the renewals, which have failed since the nodes were killed. */
  private void leave() throws InterruptedException {
    renewals.stop();
    clients.forEach(Client::disconnect);
    renewals = new Tasks();
  }

  private void regainLease(Client client, long startNanos, Tasks tasks) {
    Kind kind = client.isNew() ? Kind.REGISTRATION : Kind.RENEWAL;
    if (client.send(kind, tasks)) {
      tally.firstServed(kind, millisSince(startNanos));
      keepAlive(client);
    }
  }

  private void firstLookup(Client client, long startNanos, Tasks tasks) {
    if (client.lookUpFirst(tasks)) {
      tally.firstServed(Kind.LOOKUP, millisSince(startNanos));
    }
  }

  private void keepAlive(Client client) {
    Tasks current = renewals;
    current.start(() -> client.keepAlive(current));
  }

  private static void takeTurns(Client client, Semaphore turns, Tasks tasks) {
    while (!tasks.isStopped()) {
      turns.acquireUninterruptibly();
      if (!tasks.isStopped()) {
        client.sendNext(tasks);
      }
      turns.release();
    }
  }

  /** A request that is due while the client still waits for its last one is sent after that. */
  private static void sendEach(Duration period, Client client, Tasks tasks) {
    long dueNanos = System.nanoTime() + Client.scaled(period, 0, 1).toNanos();
    while (tasks.pause(Duration.ofNanos(dueNanos - System.nanoTime()))) {
      client.sendNext(tasks);
      dueNanos += period.toNanos();
    }
  }

  private static long millisSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }
}
