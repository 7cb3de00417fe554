package dev.rollcall.server.gateway.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.HttpNode;
import dev.rollcall.server.RegistryServer;
import dev.rollcall.server.TestNode;
import dev.rollcall.server.gateway.Protocols;
import dev.rollcall.server.gateway.spi.Protocol;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what takes hours or very many keys over HTTP, with the request handler of a node. */
class KvPartsTest {
  private RegistryServer server;
  private HttpNode node;
  private RequestHandler handler;

  @BeforeEach
  void start(@TempDir Path directory) {
    var opened = new CompletableFuture<RequestHandler>();
    Protocol consul =
        Protocol.overHttp(
            "consul",
            parts -> {
              opened.complete(parts.handler());
              return new ConsulRoutes(parts);
            });
    server = TestNode.start(TestNode.config(directory), new Protocols(List.of(consul)));
    handler = opened.join();
    node = new HttpNode(server.httpAddress());
  }

  @AfterEach
  void stop() {
    node.close();
    server.close();
  }

  @Test
  void leaseOfASessionWithoutTtlIsRenewedEachHour() {
    node.json("PUT", "/v1/session/create", "{\"TTL\": \"1h\"}");
    String id = node.json("PUT", "/v1/session/create", "").get("ID").getAsString();
    long lease = handler.view(Caller.NODE).key("consul", "session/" + id).orElseThrow().leaseId();
    var renewals = new ArrayList<Object>();
    var recording =
        (RequestHandler)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RequestHandler.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("renew")) {
                    renewals.add(arguments[1]);
                  }
                  return method.invoke(handler, arguments);
                });
    var minutes = new AtomicLong();
    var monitor = new SessionMonitor(recording, aheadBy(minutes::get));

    for (int minute : List.of(0, 30, 61)) {
      minutes.set(minute);
      monitor.pass();
    }

    assertThat(renewals).containsExactly(List.of(lease), List.of(lease));
  }

  @Test
  void stopOfTheProcessDuringAPassDoesNotDelayTheNextOne() {
    // A minute passes between any two readings of the clock.
    var monitor = new SessionMonitor(handler, aheadBy(new AtomicLong()::incrementAndGet));
    monitor.pass();
    node.json("PUT", "/v1/session/create", "");

    assertThat(monitor.isDue()).isTrue();
  }

  private static Clock aheadBy(LongSupplier minutes) {
    return new Clock() {
      @Override
      public long nanoTime() {
        return Clock.SYSTEM.nanoTime() + TimeUnit.MINUTES.toNanos(minutes.getAsLong());
      }

      @Override
      public long wallMillis() {
        return Clock.SYSTEM.wallMillis();
      }
    };
  }

  @Test
  void oldestDeletionsAreForgotten() {
    ReadView view = handler.view(Caller.NODE);
    var revisions = new ArrayList<Long>();
    for (String key : List.of("a", "b", "c")) {
      node.send("PUT", "/v1/kv/" + key, "");
      node.send("DELETE", "/v1/kv/" + key, "");
      revisions.add(view.status().revision());
    }
    var deletions = new KvDeletions(/* bytesMax= */ 400);
    var all = new KvSelection("kv/", true);

    assertThat(deletions.last(view, all, revisions.get(2))).isEqualTo(revisions.get(2));
    assertThat(deletions.last(view, all, revisions.get(1))).isEqualTo(revisions.get(1));
    assertThat(deletions.last(view, new KvSelection("kv/a", false), revisions.get(2))).isZero();
  }
}
