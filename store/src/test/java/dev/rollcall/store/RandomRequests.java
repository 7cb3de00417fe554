package dev.rollcall.store;

import dev.rollcall.store.codec.CommandCodec;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.LogEntry;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.Lifecycle;
import dev.rollcall.store.instance.LoadBalancing;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSpec;
import dev.rollcall.store.instance.Status;
import dev.rollcall.store.lease.Lease;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Creates random logs for a {@link LaterVersion}. The commands affect each other often: they use
 * few keys, incarnations, leases and sessions, names in both cases, and clocks that jump.
 */
public final class RandomRequests {
  private final RandomGenerator random;
  private long index;
  private long wallMillis = 1_000_000;

  /** Creates a log that begins with entry 1. */
  public RandomRequests(RandomGenerator random) {
    this.random = random;
  }

  /** Returns the next entries with their requests; some entries have no request. */
  public List<Given> next(int entries) {
    var given = new ArrayList<Given>();
    for (int i = 0; i < entries; i++) {
      index++;
      wallMillis += wallStep();
      var request = random.nextInt(20) == 0 ? Optional.<Request>empty() : Optional.of(request());
      byte[] command = request.map(CommandCodec::encode).orElseGet(() -> new byte[0]);
      given.add(new Given(new LogEntry(index, wallMillis, command), request));
    }
    return given;
  }

  /** An entry and its request. */
  public record Given(LogEntry entry, Optional<Request> request) {
    /** The entries without the requests. */
    public static List<LogEntry> entries(List<Given> given) {
      return given.stream().map(Given::entry).toList();
    }
  }

  private long wallStep() {
    return switch (random.nextInt(40)) {
      case 0 -> SessionTable.IDLE_MILLIS_MAX / 2;
      case 1 -> -1_000;
      default -> random.nextInt(100);
    };
  }

  private Request request() {
    var command = command();
    if (random.nextInt(4) != 0) {
      return Request.of(command).by(caller());
    }
    long sequence = 1 + random.nextLong(10);
    return new Request(
        command,
        Optional.of(
            new Request.Repeat(1 + random.nextInt(6), sequence, random.nextLong(sequence + 1))),
        caller());
  }

  /** Usually a caller whose rights were checked by the latest rules. */
  private Request.Caller caller() {
    return switch (random.nextInt(6)) {
      case 0 -> Request.Caller.NOBODY;
      case 1 -> new Request.Caller("bob", random.nextInt(5));
      default -> new Request.Caller(random.nextBoolean() ? "ann" : "bob", 1_000);
    };
  }

  private Command command() {
    return switch (random.nextInt(38)) {
      case 0, 1, 2, 3, 4 -> register();
      case 5, 6 -> update();
      case 7, 8 -> new Command.Deregister(key(), random.nextInt(6));
      case 9, 10 ->
          new Command.ExpireLeases(
              random.longs(1 + random.nextInt(3), 1, 2 + index / 3).boxed().toList());
      case 11 -> grant();
      case 12 -> new Command.RevokeLease(1 + random.nextLong(1 + index / 3));
      case 13 -> setLifecycle();
      case 14 ->
          new Command.SetOverride(
              key(),
              random.nextBoolean() ? Status.DOWN : Status.UP,
              "carol",
              "",
              random.nextBoolean() ? 0 : 1_000 + random.nextInt(500));
      case 15 -> new Command.ClearOverride(key());
      case 16, 17 ->
          new Command.PutServiceSpec(
              new ServiceSpec(
                  key().service(),
                  Collections.emptySortedMap(),
                  1_000L * random.nextInt(3),
                  random.nextInt(2),
                  LoadBalancing.UNSPECIFIED,
                  Collections.emptySortedMap()),
              expectedRevision());
      case 18 ->
          random.nextBoolean()
              ? new Command.DeleteServiceSpec(key().service(), expectedRevision())
              : new Command.PassDeadlines();
      case 20 ->
          random.nextBoolean()
              ? new Command.EngageGuard(namespace())
              : new Command.ReleaseGuard(namespace(), "ann");
      case 21, 22 -> new Command.SuspectLeases(leases());
      case 23 -> new Command.TrustLeases(leases());
      case 24 -> new Command.RaiseFeatureLevel(1 + random.nextInt(6), random.nextBoolean());
      case 25, 26, 27, 28, 29, 30 ->
          new RandomKeys(random, 1 + index / 3, 1 + index / 2)
              .next(random.nextInt(3) == 0 ? "etcd" : namespace());
      case 31 ->
          random.nextInt(4) == 0
              ? new Command.AnnounceCompaction(random.nextLong(1 + index))
              : new Command.CompactChanges(1 + random.nextLong(1 + index));
      case 32, 33 -> new RandomAccess(random).next(wallMillis);
      case 35, 36, 37 ->
          new RandomHosts(random, () -> 1 + random.nextLong(1 + index / 3)).next(namespace());
      default -> new Command.OpenSession();
    };
  }

  /** Few ids are chosen: after that, the assigned ids are beyond those of the other commands. */
  private Command grant() {
    long ttlMillis = random.nextInt(8) == 0 ? Lease.TTL_MILLIS_MAX : 1_000 + random.nextInt(3);
    long chosenId = random.nextInt(8) == 0 ? 1 + random.nextLong(1 + index / 3) : 0;
    return new Command.GrantLease(namespace(), ttlMillis, chosenId);
  }

  private String namespace() {
    return random.nextBoolean() ? "shop" : "default";
  }

  private List<Long> leases() {
    return random.longs(1 + random.nextInt(3), 1, 2 + index / 3).boxed().toList();
  }

  private OptionalLong expectedRevision() {
    return random.nextInt(3) == 0
        ? OptionalLong.of(random.nextLong(1 + index / 2))
        : OptionalLong.empty();
  }

  private Command setLifecycle() {
    var lifecycle = List.of(Lifecycle.values()).get(random.nextInt(3));
    long grace = lifecycle == Lifecycle.DRAINING ? 1_000 + random.nextInt(500) : 0;
    return new Command.SetLifecycle(key(), random.nextInt(6), lifecycle, grace);
  }

  private Command update() {
    var update = StoreUnderTest.weight(key(), random.nextInt(5), random.nextInt(3));
    return random.nextInt(4) != 0
        ? update
        : new Command.Update(
            update.key(),
            update.incarnation(),
            random.nextLong(1 + index / 2),
            update.status(),
            update.weight(),
            update.metadata(),
            update.tags());
  }

  private Command register() {
    var keys = new TreeSet<InstanceKey>();
    String namespace = random.nextBoolean() ? "shop" : "default";
    for (int i = random.nextInt(4); i >= 0; i--) {
      keys.add(key(namespace));
    }
    var instances = new ArrayList<Instance>();
    for (var key : keys) {
      instances.add(Instances.instance(key, 1 + random.nextInt(6), random.nextInt(3)));
    }
    return new Command.Register(
        instances,
        random.nextInt(3) == 0
            ? new LeaseChoice.ExistingLease(1 + random.nextLong(1 + index / 3))
            : random.nextInt(4) == 0
                ? new LeaseChoice.DefaultLease()
                : new LeaseChoice.NewLease(1_000 + random.nextInt(3)));
  }

  private InstanceKey key() {
    return key(random.nextBoolean() ? "shop" : "default");
  }

  private InstanceKey key(String namespace) {
    String service = random.nextBoolean() ? "pay" : random.nextBoolean() ? "Stock" : "stock";
    return new InstanceKey(new ServiceKey(namespace, service), "i-" + random.nextInt(4));
  }
}
