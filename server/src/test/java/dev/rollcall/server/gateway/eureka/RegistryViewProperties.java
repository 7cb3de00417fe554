package dev.rollcall.server.gateway.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.codec.CommandCodec;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.LogEntry;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.fake.MemoryOrderedStore;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.Status;
import dev.rollcall.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Applies random changes, and checks that clients which apply the deltas of several nodes have the
 * correct instances.
 */
class RegistryViewProperties {
  private static final int RUNS = 200;
  private static final int STEPS = 120;

  @Test
  void clientThatAppliesDeltasHasTheCorrectInstances() {
    Seeds.each(
        RUNS,
        random -> {
          var simulation = new Simulation(random);
          for (int step = 0; step < STEPS; step++) {
            simulation.step();
          }
        });
  }

  @Test
  void viewIsReusedWhileTheRegistryIsUnchanged() {
    Seeds.one(
        1,
        random -> {
          var simulation = new Simulation(random);
          simulation.apply(simulation.register("orders", "i-1", Status.UP));
          var node = simulation.node();
          var view = node.current();
          byte[] bytes = bytes(view.all(), WireFormat.JSON);
          // Changes of keys increase the revision, but do not change the view.
          simulation.apply(
              new Command.PutKey(
                  "default", "k", ByteString.copyFromUtf8("v"), 0, OptionalLong.empty()));
          simulation.advance(1);
          assertThat(node.current()).isSameAs(view);
          assertThat(bytes(node.current().all(), WireFormat.JSON)).isSameAs(bytes);

          simulation.apply(simulation.register("billing", "b-1", Status.UP));
          simulation.advance(1);
          var next = node.current();
          assertThat(next).isNotSameAs(view);
          assertThat(next.apps().get("orders"))
              .as("the unchanged app is reused")
              .isSameAs(view.apps().get("orders"));
        });
  }

  @Test
  void deltaContainsTheChangesOfThreeMinutes() {
    Seeds.one(
        1,
        random -> {
          var simulation = new Simulation(random);
          simulation.apply(simulation.register("orders", "i-1", Status.UP));
          var node = simulation.node();
          assertThat(changed(node.current()))
              .as("the first delta contains all instances")
              .hasSize(1);
          simulation.advance(180);
          simulation.apply(simulation.register("billing", "b-1", Status.UP));
          assertThat(changed(node.current())).hasSize(2);
          simulation.advance(11);
          assertThat(changed(node.current()))
              .as("old changes are removed even without a new change")
              .containsExactly("b-1");
          simulation.advance(191);
          assertThat(node.current().delta().apps()).isEmpty();
          assertThat(node.current().hash()).isEqualTo("UP_2_");
        });
  }

  @Test
  void deltaReusesThePiecesOfUnchangedApps() {
    Seeds.one(
        1,
        random -> {
          var simulation = new Simulation(random);
          simulation.apply(simulation.register("orders", "i-1", Status.UP));
          var node = simulation.node();
          AppView orders = node.current().apps().get("orders");
          simulation.advance(1);
          simulation.apply(simulation.register("billing", "b-1", Status.UP));

          assertThat(node.current().delta().apps()).hasSize(2).last().isSameAs(orders);
        });
  }

  /** Returns the ids of the instances in a view's delta. */
  private static List<String> changed(RegistryView view) {
    var ids = new ArrayList<String>();
    Client.each(
        view.changes(), (name, instance) -> ids.add(instance.get("instanceId").getAsString()));
    return ids;
  }

  @Test
  void pauseIsProportionalToTheEncodingTime() {
    Seeds.one(
        1,
        random -> {
          var simulation = new Simulation(random);
          long instanceNanos = TimeUnit.MILLISECONDS.toNanos(5);
          var slow =
              new WireEncoder(
                  new InstanceWriter(lease -> {
                    simulation.nanos += instanceNanos;
                    return OptionalLong.empty();
                  }));
          var node = new RegistryViews(new ReadView(simulation.store), slow, lists(simulation));
          for (int i = 0; i < 20; i++) {
            simulation.apply(simulation.register("orders", "i-" + i, Status.UP));
          }
          var view = node.current();
          assertThat(node.pauseNanos())
              .as("no client fetches a list")
              .isEqualTo(10 * instanceNanos);

          view.all().answer(WireFormat.JSON, true);
          // The time of the encoding itself counts towards the pause.
          assertThat(node.pauseNanos()).isEqualTo((4 - 1) * 20 * instanceNanos);
          view.changes().answer(WireFormat.XML, false);
          view.all().answer(WireFormat.JSON_COMPACT, false);
          assertThat(node.pauseNanos())
              .as("the pause is limited to a second")
              .isEqualTo(TimeUnit.SECONDS.toNanos(1) - 60 * instanceNanos);
        });
  }

  @Test
  void viewContainsAllChangesAppliedBeforeTheCall() throws InterruptedException {
    var simulation = new Simulation(Seeds.generator(1));
    var node =
        new RegistryViews(new ReadView(simulation.store), Simulation.ENCODER, lists(Clock.SYSTEM));
    var done = new CountDownLatch(8);
    var failures = new ArrayList<Throwable>();
    try (var readers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int reader = 0; reader < 8; reader++) {
        readers.execute(() -> {
          try {
            for (int i = 0; i < 5; i++) {
              int before = simulation.store.status().instances();
              assertThat(instances(node.current())).isGreaterThanOrEqualTo(before);
            }
          } catch (Throwable e) {
            synchronized (failures) {
              failures.add(e);
            }
          } finally {
            done.countDown();
          }
        });
      }
      for (int i = 0; done.getCount() > 0; i++) {
        simulation.apply(simulation.register("orders", "i-" + i % 2_000, Status.UP));
      }
      assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(failures).isEmpty();
  }

  private static ListEncoder lists(Clock clock) {
    return new ListEncoder(ResponseMemory.ofThisProcess(), clock);
  }

  private static byte[] bytes(SharedList list, WireFormat format) {
    return list.answer(format, false).orElseThrow().body();
  }

  private static int instances(RegistryView view) {
    return view.apps().values().stream().mapToInt(app -> app.snapshot().size()).sum();
  }

  /** Simulates a registry, nodes with views of it, and clients that use different nodes. */
  private static final class Simulation implements Clock {
    static final WireEncoder ENCODER =
        new WireEncoder(new InstanceWriter(lease -> OptionalLong.of(90_000)));

    final RegistryStore store = RegistryStore.open(new MemoryOrderedStore());
    private final RandomGenerator random;
    private final List<RegistryViews> nodes = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private long nanos = TimeUnit.DAYS.toNanos(1);
    private long incarnation = 1_700_000_000_000_000L;

    Simulation(RandomGenerator random) {
      this.random = random;
    }

    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    RegistryViews node() {
      return new RegistryViews(new ReadView(store), ENCODER, lists(this));
    }

    void step() {
      switch (random.nextInt(10)) {
        case 0 -> {
          // Starts or restarts a node, which then has no earlier view.
          if (nodes.size() < 3) {
            nodes.add(node());
          } else {
            nodes.set(random.nextInt(3), node());
          }
        }
        case 1 -> clients.add(new Client());
        case 2, 3, 4, 5 -> {
          if (!nodes.isEmpty() && !clients.isEmpty()) {
            advance(1 + random.nextInt(40));
            var node = nodes.get(random.nextInt(nodes.size()));
            clients.get(random.nextInt(clients.size())).fetch(node.current(), nanos);
          }
        }
        default -> apply(change());
      }
    }

    void advance(int seconds) {
      nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    void apply(Command command) {
      long index = store.status().lastApplied() + 1;
      store.apply(
          List.of(new LogEntry(index, wallMillis(), CommandCodec.encode(Request.of(command)))));
    }

    Command register(String service, String id, Status status) {
      var instance =
          Instance.builder(key(service, id), incarnation++)
              .endpoints(List.of(new Endpoint("http", "http", "h", 80, false)))
              .status(status)
              .build();
      return new Command.Register(List.of(instance), new Command.LeaseChoice.NewLease(90_000));
    }

    private Command change() {
      String service = "s-" + random.nextInt(4);
      String id = "i-" + random.nextInt(5);
      var status = Seeds.oneOf(random, Status.values());
      return switch (random.nextInt(6)) {
        case 0, 1 -> register(service, id, status);
        case 2, 3 -> new Command.Deregister(key(service, id), 0);
        case 4 -> new Command.SetOverride(key(service, id), status, "op", "", 0);
        default ->
            new Command.Update(
                key(service, id),
                0,
                0,
                Optional.of(status),
                OptionalInt.of(random.nextInt(100)),
                Optional.empty(),
                Optional.empty());
      };
    }

    private static InstanceKey key(String service, String id) {
      return new InstanceKey(new ServiceKey("", service), id);
    }
  }

  /**
   * A client that fetches all instances once, and then applies the deltas of any node. Like some of
   * Eureka's clients, it does not check the hash.
   */
  private static final class Client {
    private SortedMap<String, JsonObject> instancesByName = new TreeMap<>();
    private long fetchedNanos = Long.MIN_VALUE / 2;

    void fetch(RegistryView view, long nowNanos) {
      if (nowNanos - fetchedNanos > Delta.WINDOW_NANOS) {
        instancesByName = all(view);
      } else {
        each(
            view.changes(),
            (name, instance) -> {
              if (instance.remove("actionType").getAsString().equals("DELETED")) {
                instancesByName.remove(name);
              } else {
                instancesByName.put(name, instance);
              }
            });
      }
      fetchedNanos = nowNanos;
      assertThat(instancesByName).isEqualTo(all(view));
      assertThat(hash()).isEqualTo(view.hash());
    }

    private static SortedMap<String, JsonObject> all(RegistryView view) {
      var all = new TreeMap<String, JsonObject>();
      each(
          view.all(),
          (name, instance) -> {
            instance.remove("actionType");
            all.put(name, instance);
          });
      return all;
    }

    private String hash() {
      var counts = new TreeMap<String, Integer>();
      instancesByName
          .values()
          .forEach(each -> counts.merge(each.get("status").getAsString(), 1, Integer::sum));
      var hash = new StringBuilder();
      counts.forEach((status, count) -> hash.append(status).append('_').append(count).append('_'));
      return hash.toString();
    }

    private static void each(SharedList list, BiConsumer<String, JsonObject> visitor) {
      var apps =
          JsonParser.parseString(new String(bytes(list, WireFormat.JSON), UTF_8))
              .getAsJsonObject()
              .getAsJsonObject("applications")
              .getAsJsonArray("application");
      for (var app : apps) {
        for (var each : app.getAsJsonObject().getAsJsonArray("instance")) {
          var instance = each.getAsJsonObject();
          visitor.accept(
              instance.get("app").getAsString() + "/" + instance.get("instanceId").getAsString(),
              instance);
        }
      }
    }
  }
}
