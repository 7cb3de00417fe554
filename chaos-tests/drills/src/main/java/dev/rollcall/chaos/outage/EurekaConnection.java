package dev.rollcall.chaos.outage;

import dev.rollcall.testkit.load.EurekaBodies;
import java.time.Duration;
import java.util.Locale;

/** A client of Eureka's protocol, with Eureka's default timing. */
final class EurekaConnection implements Connection {
  private final Identity identity;
  private final HttpTransport http;
  private final String app;

  /** The lastDirtyTimestamp of the last registration that was served. */
  private volatile long dirtyMillis;

  EurekaConnection(Identity identity, HttpTransport http) {
    this.identity = identity;
    this.http = http;
    app = identity.service().toUpperCase(Locale.ROOT);
  }

  @Override
  public Duration renewalPeriod() {
    return Duration.ofSeconds(30);
  }

  @Override
  public Reply register() {
    long millis = Math.max(dirtyMillis + 1, System.currentTimeMillis());
    byte[] body = EurekaBodies.registration(app, identity.instanceId(), millis, identity.number());
    Reply reply = http.send("POST", "/eureka/apps/" + app, body, HttpTransport::reply);
    if (reply instanceof Reply.Served) {
      dirtyMillis = millis;
    }
    return reply;
  }

  @Override
  public Reply renew() {
    return http.renew(
        "/eureka/apps/%s/%s?status=UP&lastDirtyTimestamp=%d"
            .formatted(app, identity.instanceId(), dirtyMillis));
  }

  @Override
  public Reply lookUp() {
    return http.get("/eureka/apps/" + app);
  }

  @Override
  public Reply lookUpFirst(boolean isNewClient) {
    return http.get(isNewClient ? "/eureka/apps/" : "/eureka/apps/delta");
  }

  @Override
  public void moveToNextNode() {
    http.moveToNextNode();
  }
}
