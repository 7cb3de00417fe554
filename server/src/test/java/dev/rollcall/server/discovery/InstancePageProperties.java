package dev.rollcall.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.filter.Filter;
import dev.rollcall.store.filter.FilterWork;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.store.instance.InstanceTable;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.v1.Endpoint;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.Locality;
import dev.rollcall.v1.ResolveRequest;
import dev.rollcall.v1.ResolveResponse;
import dev.rollcall.v1.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares random lookups, page by page, with a sorted list of the instances. */
class InstancePageProperties {
  private static final int RUNS = 400;
  private static final int HISTORY = 77;
  private static final ServiceKey SERVICE = new ServiceKey("", "orders");

  @Test
  void pagesOfAnUnchangedServiceFormTheWholeResponse() {
    forEachSeed((random, service) -> {
      var request = request(random);
      var received = new ArrayList<String>();
      for (ResolveResponse page = service.page(request); ; page = service.page(request)) {
        assertThat(page.getRevisionMoved()).isFalse();
        page.getInstancesList().forEach(instance -> received.add(instance.getInstanceId()));
        if (page.getNextPageToken().isEmpty()) {
          break;
        }
        assertThat(page.getInstancesCount()).isEqualTo(request.getPageSize());
        request.setPageToken(page.getNextPageToken());
      }

      assertThat(received).isEqualTo(service.expected(request.build()));
    });
  }

  @Test
  void unchangedInstanceIsOnExactlyOnePageWhenOthersChange() {
    forEachSeed((random, service) -> {
      var request = request(random).setLimit(0);
      var received = new ArrayList<String>();
      var unchanged = service.expected(request.build());
      boolean isChanged = false;
      for (ResolveResponse page = service.page(request); ; page = service.page(request)) {
        assertThat(page.getRevisionMoved()).isEqualTo(isChanged);
        page.getInstancesList().forEach(instance -> received.add(instance.getInstanceId()));
        if (page.getNextPageToken().isEmpty()) {
          break;
        }
        request.setPageToken(page.getNextPageToken());
        if (random.nextInt(3) == 0) {
          unchanged.remove(service.change(random));
          isChanged = true;
        }
      }

      assertThat(received.stream().filter(unchanged::contains).toList()).isEqualTo(unchanged);
    });
  }

  private static void forEachSeed(BiConsumer<Random, TestService> property) {
    long first = System.nanoTime();
    for (long seed = first; seed < first + RUNS; seed++) {
      var random = new Random(seed);
      try {
        var service = new TestService();
        for (int i = random.nextInt(60); i >= 0; i--) {
          service.change(random);
        }
        property.accept(random, service);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static ResolveRequest.Builder request(Random random) {
    return ResolveRequest.newBuilder()
        .setService("Orders")
        .setFilter(random.nextInt(3) == 0 ? "weight > 1" : "")
        .setHealthyOnly(random.nextBoolean())
        .setEndpoint(random.nextInt(3) == 0 ? "admin" : "")
        .setNear(random.nextBoolean() ? locality(random) : Locality.getDefaultInstance())
        .setLimit(random.nextInt(3) == 0 ? 1 + random.nextInt(20) : 0)
        .setPageSize(random.nextInt(13));
  }

  private static Locality locality(Random random) {
    return Locality.newBuilder()
        .setRegion(pick(random, "", "r1", "r2"))
        .setZone(pick(random, "", "z1", "z2"))
        .setSubZone(pick(random, "", "s1", "s2"))
        .build();
  }

  private static String pick(Random random, String... from) {
    return from[random.nextInt(from.length)];
  }

  /** A service, and a model of its instances. */
  private static final class TestService {
    private final InstanceTable table = new InstanceTable();
    private final TreeMap<String, Instance> instances = new TreeMap<>();
    private long revision;

    /** Registers or removes a random instance, and returns its id. */
    String change(Random random) {
      String id = "i-" + random.nextInt(80);
      revision++;
      var existing = instances.remove(id);
      if (existing != null && random.nextInt(3) == 0) {
        table.remove(InstanceCodec.registeredFromMessage(existing), revision);
      } else {
        var instance =
            Instance.newBuilder()
                .setService("orders")
                .setInstanceId(id)
                .setIncarnation(revision)
                .setWeight(random.nextInt(4))
                .setLocality(locality(random))
                .setStatus(random.nextInt(3) == 0 ? Status.STATUS_DOWN : Status.STATUS_UP)
                .addEndpoints(
                    Endpoint.newBuilder()
                        .setName(pick(random, "web", "admin"))
                        .setHost("h")
                        .setPort(1))
                .setLeaseId(1)
                .setCreateRevision(revision)
                .setModRevision(revision)
                .build();
        RegisteredInstance registered = InstanceCodec.registeredFromMessage(instance);
        table.register(registered);
        instances.put(id, registered.message());
      }
      table.publish();
      return id;
    }

    ResolveResponse page(ResolveRequest.Builder request) {
      var page =
          InstancePage.of(request.build()).from(table.service(SERVICE), HISTORY, new FilterWork());
      // Both parts hold instances of this page: head() decoded ones, further() pre-encoded ones.
      return new ResolveResult(page.head().build(), page.further()).message();
    }

    List<String> expected(ResolveRequest request) {
      Locality near = request.getNear();
      Comparator<Instance> closest =
          Comparator.comparing(instance -> !isNear(near, instance.getLocality(), 3));
      closest = closest.thenComparing(instance -> !isNear(near, instance.getLocality(), 2));
      closest = closest.thenComparing(instance -> !isNear(near, instance.getLocality(), 1));
      var filter = Filter.parse(request.getFilter());
      return instances.values().stream()
          .filter(instance -> !request.getHealthyOnly() || instance.getStatus() == Status.STATUS_UP)
          .filter(instance ->
              request.getEndpoint().isEmpty()
                  || instance.getEndpoints(0).getName().equals(request.getEndpoint()))
          .filter(instance -> filter.matches(InstanceCodec.registeredFromMessage(instance)))
          .sorted(closest)
          .limit(request.getLimit() == 0 ? Long.MAX_VALUE : request.getLimit())
          .map(Instance::getInstanceId)
          .collect(Collectors.toCollection(ArrayList::new));
    }

    /**
     * Returns whether the localities match down to this depth: 1 is the region, 2 the zone, 3 the
     * sub-zone. The client's part at that depth must be set. Its wider parts match anything if they
     * are empty.
     */
    private static boolean isNear(Locality client, Locality instance, int parts) {
      List<String> expected = List.of(client.getRegion(), client.getZone(), client.getSubZone());
      List<String> actual =
          List.of(instance.getRegion(), instance.getZone(), instance.getSubZone());
      boolean isNear = !expected.get(parts - 1).isEmpty();
      for (int i = 0; i < parts; i++) {
        isNear &= expected.get(i).isEmpty() || expected.get(i).equals(actual.get(i));
      }
      return isNear;
    }
  }
}
