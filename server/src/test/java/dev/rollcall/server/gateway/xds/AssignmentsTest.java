package dev.rollcall.server.gateway.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.server.gateway.xds.ResourceName.Choice;
import dev.rollcall.server.request.Caller;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Command.LeaseChoice;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.ServiceKey;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AssignmentsTest {
  private static final int INSTANCES_PER_REQUEST = 1_000;
  private static final ServiceKey ORDERS = new ServiceKey("", "orders");

  @Test
  void endpointsAreLimitedToTheMessageSizeOfGrpc() {
    var service = service(60_000, number -> "europe-west-1-b");

    var assignment = Assignments.of(new Choice("", "", true), service, ClientProfile.UNKNOWN);

    assertThat(assignment.getSerializedSize()).isBetween(7 << 19, 4 << 20);
  }

  @Test
  void clientsShareResourcesIfThereAreTooManyZones() {
    var client = new Locality("europe-west-1", "zone-7", "");

    assertThat(service(100, number -> "zone-" + number).place(client)).isEqualTo(client);
    assertThat(service(101, number -> "zone-" + number).place(client)).isEqualTo(Locality.UNKNOWN);
  }

  private static ServiceState service(int count, IntFunction<String> zone) {
    var handler = new ScenarioRequestHandler();
    for (int i = 0; i < count; i += INSTANCES_PER_REQUEST) {
      var instances =
          IntStream.range(i, Math.min(count, i + INSTANCES_PER_REQUEST))
              .mapToObj(number -> instance(number, zone.apply(number)))
              .toList();
      assertThat(handler.apply(new Command.Register(instances, new LeaseChoice.NewLease(60_000))))
          .isInstanceOf(Outcome.Registered.class);
    }
    return new ServiceState(handler.view(Caller.NODE).service(ORDERS));
  }

  /**
   * Returns an instance with its own weight. Instances of different weights have separate
   * localities in xDS.
   */
  private static Instance instance(int number, String zone) {
    String host = "10.1.%d.%d".formatted(number >> 8, number & 255);
    return Instance.builder(new InstanceKey(ORDERS, "i" + number), 1)
        .endpoints(List.of(new Endpoint("http", "http", host, 8080, false)))
        .locality(new Locality("europe-west-1", zone, "rack-17"))
        .weight(number + 1)
        .build();
  }
}
