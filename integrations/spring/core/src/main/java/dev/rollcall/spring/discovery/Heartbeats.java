package dev.rollcall.spring.discovery;

import dev.rollcall.spring.Background;
import dev.rollcall.spring.ServiceChangedEvent;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;

/**
 * Publishes heartbeat events of Spring Cloud when services have changed. Gateway, for example, then
 * refreshes its routes. Changes that arrive while listeners are busy are merged into one event.
 */
final class Heartbeats implements ApplicationListener<ServiceChangedEvent> {
  private final Background background;
  private final ApplicationEventPublisher events;
  private final AtomicLong count = new AtomicLong();

  Heartbeats(Background background, ApplicationEventPublisher events) {
    this.background = background;
    this.events = events;
  }

  @Override
  public void onApplicationEvent(ServiceChangedEvent event) {
    changed();
  }

  void changed() {
    background.run(
        "publishing a heartbeat event",
        () -> events.publishEvent(new HeartbeatEvent(this, count.incrementAndGet())));
  }
}
