package dev.rollcall.interop.consul;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Registers itself, looks up services, and takes a setting from Consul's keys. */
@SpringBootApplication
@RestController
public class Application {
  /** The setting of each {@link Greeter} that Spring has created. */
  private static final List<String> GREETINGS = new CopyOnWriteArrayList<>();

  private final DiscoveryClient discovery;
  private final Greeter greeter;

  /** A bean that Spring creates again after each refresh, like a pool of connections. */
  @Component
  @RefreshScope
  static class Greeter {
    Greeter(@Value("${greeting}") String greeting) {
      GREETINGS.add(greeting);
    }

    String greetings() {
      return String.join(" ", GREETINGS);
    }
  }

  Application(DiscoveryClient discovery, Greeter greeter) {
    this.discovery = discovery;
    this.greeter = greeter;
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Application.class, arguments);
  }

  @GetMapping("/greetings")
  String greetings() {
    return greeter.greetings();
  }

  @GetMapping("/instances/{service}")
  String instances(@PathVariable("service") String service) {
    return discovery.getInstances(service).stream()
        .map(ServiceInstance::getInstanceId)
        .sorted()
        .collect(Collectors.joining(" "));
  }
}
