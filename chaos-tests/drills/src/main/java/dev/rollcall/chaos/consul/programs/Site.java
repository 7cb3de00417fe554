package dev.rollcall.chaos.consul.programs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rollcall.chaos.clients.ChaosFailure;
import dev.rollcall.chaos.consul.deployment.InstalledPrograms;
import dev.rollcall.chaos.consul.deployment.LocalHttp;
import dev.rollcall.chaos.consul.deployment.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** Two hosts, with the service and the key that the programs watch. Thread-safe. */
record Site(Host host1, Host host2, InstalledPrograms programs) {
  static final String WEB = "web";

  /** The key in which Spring finds the setting {@code greeting} of its application. */
  static final String KEY = "config/shop/greeting";

  static final String REGISTER = "/v1/agent/service/register";

  /** Makes the changes of a stage, as soon as the servers accept them. */
  void change(Stage stage) {
    switch (stage) {
      case START -> {
        startInstance("web-1", host1);
        startInstance("web-2", host2);
      }
      case LEADER_KILLED -> startInstance("web-3", host1);
      case RESTART -> startInstance("web-4", host1);
      case HOST_DEAD -> {}
    }
    host1.agent().retry("PUT", "/v1/kv/" + KEY, stage.value());
  }

  /** Changes a service and a key that no program uses. No program should react. */
  void changeUnrelated(int count) {
    LocalHttp agent = host1.agent();
    try {
      agent.send("PUT", REGISTER, "{\"Name\": \"other\", \"Tags\": [\"%d\"]}".formatted(count));
      agent.send("PUT", "/v1/kv/other", Integer.toString(count));
    } catch (ChaosFailure e) {
      // Writes may time out during a fault, and the next one follows soon.
    }
  }

  private static void startInstance(String id, Host host) {
    int port = Ports.next();
    try {
      var server = HttpServer.create(new InetSocketAddress(host.address(), port), 0);
      server.createContext("/", exchange -> respond(exchange, id));
      server.createContext("/metrics", exchange -> respond(exchange, "orders_total 1\n"));
      server.start();
      host.onDeath(() -> server.stop(0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String service =
        """
        {"ID": "%s", "Name": "%s", "Port": %d, "Meta": {"team": "shop"},
         "Tags": ["metrics", "traefik.enable=true"],
         "Check": {"HTTP": "http://%s:%3$d/", "Interval": "2s", "Timeout": "20s"}}
        """
            .formatted(id, WEB, port, host.address());
    host.agent().retry("PUT", REGISTER, service);
  }

  private static void respond(HttpExchange exchange, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
