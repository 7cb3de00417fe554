package dev.rollcall.cli.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;

/** The frequent requests of clients that use a node's HTTP port. Thread-safe. */
final class HttpRequests {
  private static final int TIMEOUT_MILLIS = 60_000;

  private final String address;

  HttpRequests(String address) {
    this.address = address;
  }

  void eurekaClient(String app, int number) {
    String path = "/eureka/apps/" + app;
    String dirty = Long.toString(System.currentTimeMillis());
    send(
        "POST",
        path,
        """
        {"instance": {"instanceId": "i-%1$d", "app": "%2$s", "hostName": "host-%1$d",
         "ipAddr": "127.0.0.1", "status": "UP", "vipAddress": "%2$s",
         "homePageUrl": "http://host-%1$d:8080/", "lastDirtyTimestamp": "%3$s",
         "port": {"$": 8080, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"},
         "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo",
          "name": "MyOwn"},
         "leaseInfo": {"renewalIntervalInSecs": 30, "durationInSecs": 600},
         "metadata": {"zone": "zone"}}}
        """
            .formatted(number, app, dirty));
    send("PUT", path + "/i-" + number + "?status=UP&lastDirtyTimestamp=" + dirty, "");
    send("GET", path, "");
    send("GET", number % 2 == 0 ? "/eureka/apps/" : "/eureka/apps/delta", "");
  }

  void consulClient(String service, int number) {
    String created = send("PUT", "/v1/session/create", "{\"TTL\": \"600s\"}");
    String session = JsonParser.parseString(created).getAsJsonObject().get("ID").getAsString();
    send("PUT", "/v1/session/renew/" + session, "");
    send("PUT", "/v1/kv/" + service + "/" + number, "value");
    send("GET", "/v1/health/service/" + service + "?passing", "");
  }

  void restClient(String service, int number) {
    String instances = "/v1/services/" + service + "/instances";
    String registered =
        send(
            "PUT",
            instances + "/i-" + number + "?ttl_millis=600000",
            """
            {"endpoints": [{"name": "http", "protocol": "http", "host": "127.0.0.1", "port": 80}]}
            """);
    String lease =
        JsonParser.parseString(registered).getAsJsonObject().get("leaseId").getAsString();
    send("POST", "/v1/leases/" + lease + "/renew", "");
    send("GET", instances, "");
  }

  /** Sends a request on a new connection. Only Eureka's responses are compressed. */
  private String send(String method, String target, String body) {
    try {
      var url = URI.create("http://" + address + target).toURL();
      var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      connection.setRequestMethod(method);
      connection.setRequestProperty("Connection", "close");
      connection.setRequestProperty("Accept", "application/json");
      if (target.startsWith("/eureka/")) {
        connection.setRequestProperty("Accept-Encoding", "gzip");
      }
      if (!body.isEmpty()) {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        try (OutputStream out = connection.getOutputStream()) {
          out.write(body.getBytes(UTF_8));
        }
      }
      try (InputStream in = connection.getInputStream()) {
        return new String(in.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
